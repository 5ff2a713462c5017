// @ts-check
// Finds a choice, such as mushrooms, in all groups and dishes, and gives it one switch for all of them.

import {field, fill, h} from '../shared/dom.js';
import {t} from '../shared/i18n.js';
import {finds, wordsOf} from '../shared/search-words.js';
import {keyOf, menuPath, stockText, switchChoice, turning} from './kitchen-menu-parts.js';

/** @typedef {{path: string, choice: Api<'Choice'>, dishIds: string[]}} Place */

const SHOWN_MAX = 20;

/**
 * @param {string} id the restaurant's
 * @param {{items: Api<'KitchenDish'>[], optionGroups: Api<'Option'>[]}} menu
 * @param {{report: (work: () => Promise<void>, done: string) => Promise<void>}} said
 * @param {() => void} changed is called after choices have been switched
 */
export function choiceSearch(id, menu, said, changed) {
  const all = [...placesByName(id, menu, false).values()];
  const search = field(t('Find a choice'), {id: 'find-choice', type: 'search', autocomplete: 'off'},
    t('For example, mushrooms. One switch marks it as sold out in all dishes.'));
  const list = h('ul', {class: 'plain choice-stock', id: 'found-choices'});
  const show = () => {
    const wanted = wordsOf(search.input.value);
    const found = wanted.length === 0 ? [] : all.filter(places => places.some(({choice}) => finds(wanted, wordsOf(choice.name))));
    fill(list, found.slice(0, SHOWN_MAX).map(places => row(places, said, changed)),
      found.length > SHOWN_MAX && h('li', {class: 'soft'}, t('And {{number}} more.', {number: found.length - SHOWN_MAX})),
      wanted.length > 0 && found.length === 0 && h('li', {class: 'soft'}, t('No matching choices.')));
  };
  search.input.addEventListener('input', show);
  return Object.assign(h('section', {class: 'panel'}, search, list), {show});
}

/**
 * "Mushroom" and "Mushrooms" run out together.
 *
 * @param {Api<'Choice'>} choice
 */
export const nameOf = choice => keyOf(choice.name).replace(/s$/, '');

/**
 * A dish of a meal deal has that dish's switch, so it is left out.
 *
 * @param {string} id
 * @param {Parameters<typeof choiceSearch>[1]} menu
 * @param {boolean} ofVariants whether to list variants or the other choices
 */
export function placesByName(id, {items, optionGroups}, ofVariants) {
  /** @type {Map<string, Place[]>} */
  const byName = new Map();
  /** @type {(path: string, option: Api<'Option'>, dishIds: string[]) => void} */
  const add = (path, option, dishIds) => option.choices.filter(choice => Boolean(option.variants) === ofVariants && !choice.dish && choice.onMenu !== false).forEach(choice => {
    const name = nameOf(choice);
    const places = byName.get(name) ?? [];
    places.push({path, choice, dishIds});
    byName.set(name, places);
  });
  for (const group of optionGroups) {
    add(menuPath(id, 'option-groups', group.id), group, items.filter(dish => dish.optionGroupIds?.includes(group.id)).map(dish => dish.id));
  }
  items.forEach(dish => dish.options.forEach(option => add(menuPath(id, 'items', dish.id), option, [dish.id])));
  return byName;
}

/**
 * The switch stays on while any dish still has the choice. After a failure, the next press goes on with those that are left.
 *
 * @param {Place[]} places
 * @param {Parameters<typeof choiceSearch>[2]} said
 * @param {() => void} changed
 */
function row(places, said, changed) {
  const [{choice}] = places;
  const count = new Set(places.flatMap(place => place.dishIds)).size;
  const turn = (/** @type {boolean} */ inStock) => said.report(async () => {
    try {
      for (const place of places.filter(each => Boolean(each.choice.soldOut) === inStock)) {
        await switchChoice(place.path, place.choice, inStock);
      }
    } finally {
      changed();
    }
  }, stockText(choice, inStock));
  return h('li', {}, h('span', {}, h('bdi', {}, choice.name), ' ', h('span', {class: 'tag'}, t('{{count}} dishes', {count}))),
    turning({isOn: () => places.some(place => !place.choice.soldOut), on: t('In stock'), off: t('Sold out'), label: t('In stock: {{name}}', {name: choice.name})}, turn));
}
