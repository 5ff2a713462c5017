// @ts-check
// The editor for a pizza that is half one dish and half another. It writes the dish's sizes and an option for each half.

import {basePence, halfPricing, variantsOf} from '../dishes/dish-terms.js';
import {fill, h, select} from '../shared/dom.js';
import {t} from '../shared/i18n.js';
import {dishPicker} from './dish-picker.js';
import {refuse} from './kitchen-form.js';
import {byName, isDeal, keyOf} from './kitchen-menu-parts.js';
import {CHOICES_MAX} from './kitchen-options.js';

/** @typedef {{id?: string, options: Api<'Option'>[]}} Edited */

/**
 * @param {Api<'KitchenDish'>[]} dishes the whole menu
 * @param {Edited} dish
 * @return an element with sizes(): the names of the sizes that at least two ticked pizzas have; lowestPence(); and read(): the
 *     options as the API takes them, or null after a complaint
 */
export function halvesEditor(dishes, dish) {
  const had = dish.options.filter(option => option.half);
  const entries = dishes.filter(each => each.onMenu && !isDeal(each) && !halfPricing(each) && !each.rules?.adultsOnly).map(pizza => ({
    category: pizza.category, name: pizza.name, pizza, isChosen: had.some(half => half.choices.some(choice => choice.dish?.itemId === pizza.id))}));
  const pizzas = () => entries.filter(entry => entry.isChosen).map(entry => entry.pizza);
  const pricing = select(t('Customers pay'), [['HIGHER', t('The higher of the two prices')], ['AVERAGE', t('The average of the two prices')]],
    had[0]?.half ?? 'HIGHER', null, {id: 'half-pricing'});
  /** @type {() => [string, Api<'Choice'>[]][]} */
  const sizes = () => [...byName(pizzas().flatMap(variantsOf), (/** @type {Api<'Choice'>} */ size) => size.name)].filter(([, all]) => all.length > 1);
  /** @type {(pizza: Api<'KitchenDish'>, names: string[]) => boolean} */
  const fits = (pizza, names) => names.length === 0 ? variantsOf(pizza).length === 0
    : variantsOf(pizza).some((/** @type {Api<'Choice'>} */ size) => names.map(keyOf).includes(keyOf(size.name)));
  /** @type {(name: string, index: number) => object} */
  const half = (name, index) => ({...had[index], name: had[index]?.name ?? name, min: 1, max: 1, half: pricing.input.value, choices: pizzas().map(pizza => ({
    ...had[index]?.choices.find(choice => choice.dish?.itemId === pizza.id), name: pizza.name, dish: {itemId: pizza.id}}))});
  const gaps = h('div', {class: 'small warned-of', 'aria-live': 'polite'});
  // Sizes are paired by name, so "XL" is not "X Large".
  const showGaps = () => fill(gaps, sizes().map(([size]) => {
    const names = pizzas().filter(pizza => !fits(pizza, [size])).map(pizza => pizza.name).join(', ');
    return names && h('p', {}, t('Not offered in {{size}}, because they have no size of that name: {{names}}.', {size, names}));
  }));
  showGaps();
  const element = h('fieldset', {id: 'halves', onchange: showGaps}, h('legend', {}, t('Pizzas that can be a half')),
    h('p', {class: 'hint'}, t('Sizes, prices, diets, allergens and stock come from the pizzas that you tick. Add the crust and the toppings under “Options and extras”.')),
    dishPicker(entries), gaps, pricing);
  return Object.assign(element, {
    sizes: () => sizes().map(([name]) => name),
    lowestPence: () => Math.min(...pizzas().map(pizza => basePence(pizza, null, 'DELIVERY'))),
    read() {
      const odd = pizzas().filter(pizza => !fits(pizza, sizes().map(([name]) => name)));
      if (pizzas().length < 2 || pizzas().length > CHOICES_MAX) {
        return refuse(pricing, t('Tick 2 to {{max}} pizzas.', {max: CHOICES_MAX}));
      }
      return odd.length > 0 ? refuse(pricing, t('No other pizza has a size of the same name as {{names}}. Untick them, or rename their sizes.', {names: odd.map(pizza => pizza.name).join(', ')}))
        : [...sizes().length > 0 ? [sizeOption(dish, pizzas(), sizes())] : [], ...[t('Left half'), t('Right half')].map(half)];
    },
  });
}

/**
 * Sizes keep their ids, because meal deals refer to them.
 * @param {Edited} dish
 * @param {Api<'KitchenDish'>[]} pizzas
 * @param {[string, Api<'Choice'>[]][]} sizes
 */
function sizeOption(dish, pizzas, sizes) {
  const had = dish.options.find(option => option.variants);
  const name = pizzas.flatMap(pizza => pizza.options).find(option => option.variants)?.name;
  return {name, ...had, min: 1, max: 1, variants: true, choices: sizes.map(([size, all]) => ({
    ...had?.choices.find(each => keyOf(each.name) === keyOf(size)), name: size,
    fullPrice: {pricePence: Math.min(...all.map(each => basePence(null, each, 'DELIVERY')))}}))};
}
