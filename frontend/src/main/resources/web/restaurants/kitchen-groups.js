// Option groups that dishes share, such as Heat or Toppings: their list, where cooks mark choices as sold out, and their form.

import {variantsOf} from '../dishes/dish-terms.js';
import {post, put, remove} from '../shared/api.js';
import {button, confirmed, fill, h, notice, setText, trying} from '../shared/dom.js';
import {labelled, t} from '../shared/i18n.js';
import {may} from '../shared/rights.js';
import {address, go} from '../shared/router.js';
import {choiceSearch} from './choice-search.js';
import {dishPicker} from './dish-picker.js';
import {ALLERGEN_SETS} from './kitchen-allergens.js';
import {fold, saving} from './kitchen-form.js';
import {choiceSwitches, menuPath, reporter, staffMenu} from './kitchen-menu-parts.js';
import {optionEditor} from './kitchen-options.js';
import {unratedNotice} from './kitchen-vat.js';

const hasGroup = (dish, groupId) => Boolean(dish.optionGroupIds?.includes(groupId));

export async function groupsView({argument: id, leaving}) {
  const {items, optionGroups} = await staffMenu(id, leaving);
  const isManager = may('MANAGE', id);
  const said = reporter();
  const card = group => h('li', {class: 'panel', 'data-group': group.name},
    h('div', {class: 'title-row'}, h('h2', {}, h('bdi', {}, group.name), ' ',
      h('span', {class: 'tag'}, t('{{count}} dishes', {count: items.filter(dish => hasGroup(dish, group.id)).length}))),
    isManager && h('a', {class: 'button quiet', href: address('group', id, {group: group.id}), 'aria-label': t('Edit {{name}}', {name: group.name})}, t('Edit'))),
    choiceSwitches(menuPath(id, 'option-groups', group.id), group, said, () => search.show()));
  const cards = h('ul', {class: 'plain group-cards'}, optionGroups.map(card));
  const search = choiceSearch(id, {items, optionGroups}, said, () => fill(cards, optionGroups.map(card)));
  return [
    h('h1', {}, t('Option groups')),
    isManager && unratedNotice(id, leaving),
    h('p', {class: 'soft'}, t('Many dishes can share a group, such as Heat or Extra toppings. A choice that is sold out here is sold out on all of them.')),
    isManager && h('p', {class: 'actions'}, h('a', {class: 'button main', id: 'new-group', href: address('group', id)}, t('Add an option group'))), said, search,
    optionGroups.length === 0 ? h('p', {class: 'none'}, t('There are no option groups yet.')) : cards,
  ];
}

export async function groupView(context) {
  const {argument: id, query, leaving} = context;
  const menu = await staffMenu(id, leaving);
  const back = address('groups', id);
  // Known after the first save, so that a second one, for the dishes' sake, adds no second group.
  let groupId = query.get('group');
  const group = menu.optionGroups.find(each => each.id === groupId);
  if (groupId && !group) {
    return [h('h1', {}, t('Option group not found')), notice('warn', h('p', {}, t('This group has been deleted.'), ' ', h('a', {href: back}, t('View all option groups'))))];
  }
  const categories = new Set(menu.items.filter(dish => dish.onMenu || hasGroup(dish, groupId)).map(dish => dish.category));
  const entries = menu.items.filter(dish => categories.has(dish.category)).map(dish =>
    ({dish, category: dish.category, name: dish.name, had: hasGroup(dish, groupId), isChosen: hasGroup(dish, groupId)}));
  const sizes = () => entries.filter(entry => entry.isChosen).flatMap(entry => variantsOf(entry.dish)).map(variant => variant.name);
  const option = optionEditor(sizes, group);
  const dishes = fold({title: t('Dishes with this group'), id: 'group-dishes', open: !group, gist: () => t('{{count}} dishes', {count: entries.filter(entry => entry.isChosen).length})},
    h('p', {class: 'hint'}, t('Tick a whole category, or open it to tick single dishes.')), dishPicker(entries));
  dishes.addEventListener('change', option.refresh);
  const progress = h('p', {class: 'hint', role: 'status'});
  const said = h('div', {});
  const erase = async () => {
    if (await confirmed(t('Delete {{name}}?', {name: group.name}), t('All dishes will lose this option. You cannot undo this.'), t('Delete group'), t('Keep it'), {noFirst: true})) {
      await remove(menuPath(id, 'option-groups', groupId));
      form.settle();
      go(back);
    }
  };
  const form = saving({
    id: 'group', label: t('Save group'), fields: option.fields, read: option.read, current: group && (() => groupView(context)), wordSets: ALLERGEN_SETS,
    beside: [h('a', {class: 'button quiet', href: back}, t('Cancel')), group && button(t('Delete'), () => trying(said, erase), {class: 'quiet', id: 'delete-group'})],
    async save(edited, key) {
      if (groupId) {
        await put(menuPath(id, 'option-groups', groupId), edited, group ? {key} : {});
      } else {
        groupId = (await post(menuPath(id, 'option-groups'), edited, {key})).id;
      }
      await attach(id, groupId, entries, progress);
      go(back);
    },
  }, dishes, option, progress, said);
  return [h('h1', {}, group?.name ?? t('Add an option group')), form];
}

/** Changes the dishes whose tick has changed. After a failure, the next call goes on with those that are left. */
async function attach(id, groupId, entries, progress) {
  const changed = entries.filter(entry => entry.isChosen !== entry.had);
  // Somebody may have given the dishes other groups since the form was opened.
  const {items} = changed.length > 0 ? await staffMenu(id) : {};
  for (const [index, entry] of changed.entries()) {
    setText(progress, t('The group is saved. Dishes updated: {{number}} of {{total}}.', {number: index, total: changed.length}));
    const {dish, isChosen} = entry;
    const others = (items.find(each => each.id === dish.id)?.optionGroupIds ?? []).filter(each => each !== groupId);
    await put(menuPath(id, 'items', dish.id), {optionGroupIds: isChosen ? [...others, groupId] : others}).catch(problem => {
      throw new Error(labelled(dish.name, problem.message));
    });
    entry.had = isChosen;
  }
}
