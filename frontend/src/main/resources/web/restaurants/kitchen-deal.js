// The editor for one step of a meal deal, such as "any two 12 inch pizzas". Its choices stand for dishes of the menu.

import {variantsOf} from '../dishes/dish-terms.js';
import {penceOf, withSymbol} from '../shared/amounts.js';
import {field, fill, h} from '../shared/dom.js';
import {t} from '../shared/i18n.js';
import {dishPicker} from './dish-picker.js';
import {fieldsOfRows, fold, refuse} from './kitchen-form.js';
import {isDeal} from './kitchen-menu-parts.js';
import {CHOICES_MAX, freeField, howMany, limitField, optionalAmount} from './kitchen-options.js';

const RULES = [[t('One'), () => [1, 1]], [t('Two'), () => [2, 2]], [t('Three'), () => [3, 3]], [t('Four'), () => [4, 4]], [t('One or none'), () => [0, 1]]];

/**
 * @param dishes the other dishes of the menu
 * @return an element with `option`, name(), fields() and read(), as an option's editor has them
 */
export function stepEditor(dishes, option = {name: '', min: 1, max: 1, choices: []}) {
  const name = field(t('Step name'), {value: option.name, required: true, autocomplete: 'off', 'data-step': 'name'}, t('For example, Pizzas or Drink.'));
  const count = howMany(option, RULES);
  const free = freeField(option);
  const entries = entriesOf(dishes, option.choices);
  const place = entry => entry.choice ? option.choices.indexOf(entry.choice) : option.choices.length;
  const rows = () => entries.filter(entry => entry.isChosen).sort((one, other) => place(one) - place(other)).map(entry => (entry.row ??= partRow(entry)));
  const charges = h('ul', {class: 'plain row-grid'});
  const from = fold({title: t('Dishes'), class: 'step-fold', open: option.choices.length === 0, gist: () => rows().map(row => row.name()).join(', ')}, dishPicker(entries));
  const show = () => {
    fill(charges, rows());
    name.say('');
  };
  from.addEventListener('change', show);
  show();
  const charged = () => rows().filter(row => row.read().pricePence > 0).map(row => row.name()).join(', ');
  return Object.assign(h('div', {class: 'deal-step'}, h('div', {class: 'pair'}, name, count), from,
    fold({title: t('Extra charges'), class: 'step-fold', gist: charged}, charges, free)), {
    option,
    name: () => name.input.value.trim(),
    fields: () => ({'/name': name, '/min': count.rule, '/free': free, ...fieldsOfRows('/choices', rows())}),
    read() {
      const choices = rows().map(row => row.read());
      // Customers may take the same dish twice, so a step can ask for more dishes than it lists.
      const range = choices.length === 0 ? refuse(name, t('Tick at least one dish for this step.'))
        : choices.length > CHOICES_MAX ? refuse(name, t('A step can offer at most {{max}} dishes, and {{number}} are ticked.', {max: CHOICES_MAX, number: choices.length})) : count.read(Infinity);
      return range && {...option, ...range, name: name.input.value.trim(), choices, free: free.read()};
    },
  });
}

/** An entry for each dish or variant that a deal can hold, and one for each of the step's choices that is none of those. */
function entriesOf(dishes, choices) {
  const entries = dishes.filter(dish => dish.onMenu && !isDeal(dish)).flatMap(dish => variantsOf(dish).length === 0
    ? [{category: dish.category, name: dish.name, dish: {itemId: dish.id}}]
    : variantsOf(dish).filter(variant => variant.onMenu !== false).map(variant =>
      ({category: dish.category, name: `${dish.name} (${variant.name})`, size: variant.name, dish: {itemId: dish.id, variantId: variant.id}})));
  const others = [];
  for (const choice of choices) {
    const entry = entries.find(each => !each.choice && each.dish.itemId === choice.dish?.itemId && each.dish.variantId === (choice.dish.variantId ?? undefined));
    if (entry) {
      Object.assign(entry, {choice, isChosen: true});
    } else {
      others.push({category: t('Other choices'), name: choice.name, choice, isChosen: true});
    }
  }
  return [...entries, ...others];
}

function partRow(entry) {
  const choice = entry.choice ?? {name: entry.name, dish: entry.dish};
  const name = field(t('Name in the deal'), {value: choice.name, required: true, autocomplete: 'off'});
  const price = field(withSymbol(t('Extra charge')), {...optionalAmount(choice.pricePence || undefined, t('included')), 'data-step': 'price'});
  const limit = limitField(choice);
  return Object.assign(h('li', {}, h('div', {class: 'cells'}, name, price, !limit.hidden && limit)), {
    name: () => name.input.value.trim(),
    fields: () => ({'/name': name, '/pricePence': price, '/max': limit}),
    read: () => ({...choice, name: name.input.value.trim(), pricePence: penceOf(price) ?? 0, max: limit.read()}),
  });
}
