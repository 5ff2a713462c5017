// The menu's search box and its dietary and allergen filters. They hide dishes, and report how many are hidden and why.

import {againstDish} from '../dishes/customer-needs.js';
import {ALLERGENS, allergenList, allergenName, dietName, DIETS, keepNeeds, needs} from '../shared/dish-facts.js';
import {hasNumber, numberKey} from '../shared/dish-numbers.js';
import {answerOf, fill, h, setOrRemove} from '../shared/dom.js';
import {capital, typed} from '../shared/format.js';
import {region, t} from '../shared/i18n.js';
import {finds, findsNearly, wordsOf} from '../shared/search-words.js';

const NOT_FOUND = {
  id: 'search', alone: count => t('they do not match your search', {count}), counted: count => t('{{count}} do not match your search', {count})};

export class MenuFilters {
  /** @param changed called after dishes were hidden or shown at the customer's wish */
  constructor(root, menu, changed) {
    this.root = root;
    this.menu = menu;
    this.changed = changed;
    this.search = root.querySelector('#dish-search');
    const rows = new Map([...root.querySelectorAll('.dish')].map(row => [row.dataset.dish, row]));
    this.dishes = menu.categories.flatMap(category => category.items.map(dish =>
      ({dish, row: rows.get(dish.id), words: wordsOf([dish.name, dish.description ?? '', category.name].join(' '))})));
    this.search.addEventListener('input', () => this.change());
    // A phone's keyboard hides what was found.
    this.search.addEventListener('keydown', event => event.key === 'Enter' && matchMedia('(hover: none)').matches && this.search.blur());
    this.apply();
  }

  /** Shows the dialog. Each tick takes effect at once. */
  async choose() {
    const done = h('button', {type: 'button', class: 'main', id: 'filters-done', onclick: () => dialog.close()});
    const label = () => (done.textContent = this.shown ? t('Show {{count}} dishes', {count: this.shown}) : t('No matching dishes'));
    const boxes = (names, nameOf, chosen) => h('div', {class: 'needs'}, names.map(name => h('label', {class: 'chip'},
      h('input', {type: 'checkbox', value: name, checked: chosen.has(name), onchange: event => {
        chosen[event.target.checked ? 'add' : 'delete'](name);
        this.change();
        label();
      }}), capital(nameOf(name)))));
    const dialog = h('dialog', {class: 'sheet', 'aria-labelledby': 'filters'},
      h('h2', {id: 'filters'}, t('Diet and allergies')),
      h('fieldset', {}, h('legend', {}, t('Show only')), boxes(DIETS, dietName, needs.diets)),
      h('fieldset', {}, h('legend', {}, t('Hide dishes containing')), boxes(ALLERGENS, allergenName, needs.avoided),
        h('p', {class: 'hint'}, t('Dishes with no allergen information are also hidden. Ask the restaurant about traces.'),
          region.addedAllergens.length > 0 && [' ', t('Also ask about {{allergens}}, which may not be stated for every dish.', {allergens: allergenList(region.addedAllergens)})])),
      h('p', {class: 'actions'}, done));
    label();
    await answerOf(dialog);
  }

  change() {
    keepNeeds();
    this.apply();
    this.changed();
  }

  apply() {
    const wanted = wordsOf(this.search.value);
    const match = [finds, findsNearly].find(way => this.dishes.some(({words}) => way(wanted, words)));
    const number = numberKey(this.search.value);
    // "12" means dish 12, and not every 12-inch pizza.
    const isNumber = this.dishes.some(({dish}) => hasNumber(dish, number));
    const hidden = new Map();
    for (const {dish, row, words} of this.dishes) {
      const why = (isNumber ? hasNumber(dish, number) : match?.(wanted, words)) ? againstDish(dish, needs, this.menu) : NOT_FOUND;
      row.hidden = why !== null;
      if (why) {
        hidden.set(why.id, {...why, count: 1 + (hidden.get(why.id)?.count ?? 0)});
      }
    }
    const chips = this.root.querySelectorAll('.jump .chip');
    this.root.querySelectorAll('.category').forEach((section, index) => {
      section.hidden = chips[index].hidden = !section.querySelector('.dish:not([hidden])');
    });
    this.shown = this.dishes.filter(({row}) => !row.hidden).length;
    this.tell([...hidden.values()], match);
  }

  /** @param match the way in which the search has found dishes, if it has */
  tell(reasons, match) {
    const count = needs.diets.size + needs.avoided.size;
    const button = this.root.querySelector('#dish-filters');
    setOrRemove(button, 'data-count', count);
    const all = this.dishes.length;
    const clear = (label, id, undo) => h('button', {type: 'button', class: 'chip', id, onclick: () => {
      undo();
      this.change();
      button.focus({preventScroll: true});
    }}, label);
    const sought = typed(this.search.value.trim());
    // A single reason need not repeat the number.
    const reasonText = why => reasons.length > 1 ? why.counted(why.count) : why.alone(why.count);
    const isNear = match === findsNearly;
    fill(this.root.querySelector('#shown'), all > 0 && (reasons.length > 0 || isNear) && [
      h('p', {}, !match && h('strong', {}, t('Nothing found for “{{sought}}”.', {sought})),
        isNear && h('strong', {}, t('No exact match for “{{sought}}”. Showing similar results.', {sought}), ' '),
        match && reasons.length > 0 ? [h('strong', {}, t('{{hidden}} of {{count}} dishes hidden:', {hidden: all - this.shown, count: all}), ' '),
          `${reasons.map(reasonText).join('; ')}.`] : null),
      // Two buttons, so that nobody loses the filter for an allergy together with a search.
      this.search.value !== '' && clear(t('Clear search'), 'clear-search', () => (this.search.value = '')),
      count > 0 && clear(t('Clear filters'), 'clear-filters', () => Object.values(needs).forEach(chosen => chosen.clear())),
    ]);
  }
}
