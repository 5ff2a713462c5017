// @ts-check
// Asks which taxes a new dish has, in a shop that adds tax. Without a rate, the dish would be sold untaxed from its first minute.

import {taxesOf} from '../dishes/tax-rates.js';
import {get, put} from '../shared/api.js';
import {select} from '../shared/dom.js';
import {isAvailable} from '../shared/features.js';
import {taxLabel} from '../shared/format.js';
import {region, t} from '../shared/i18n.js';
import {TAX_TITLE} from '../shared/tax-name.js';

/** @typedef {Api<'VatSetting'>['dishes'][number]} Dish */

const LATER = '[]';

/**
 * A list of the taxes that other dishes have. Null unless the shop adds tax. Its follow(category) proposes the taxes of the copied
 * dish, or else those that the whole category or the whole menu has. Its save(dishId) gives the chosen ones to the new dish.
 *
 * @param {string} restaurantId
 * @param {string | null} copiedId
 * @param {AbortSignal} signal
 */
export async function dishTaxField(restaurantId, copiedId, signal) {
  const path = `/v1/restaurants/${encodeURIComponent(restaurantId)}/vat`;
  /** @type {Api<'VatSetting'> | false | undefined} */
  const settings = region.addsTax && isAvailable('addedTax') && await get(path, {signal});
  if (!settings || !settings.added) {
    return null;
  }
  const rated = settings.dishes.filter(dish => dish.percent !== undefined).map(dish => ({dish, value: JSON.stringify(ratesOf(dish, settings))}));
  const kinds = rated.filter(({value}, index) => rated.findIndex(other => other.value === value) === index);
  const choices = kinds.map(({dish, value}) => [value, t('{{group}} (as on {{dish}})', {group: taxesOf(dish.percent, dish.taxes).map(taxLabel).join(' + '), dish: dish.name})]);
  let isChosen = false;
  const element = select(TAX_TITLE, [['', ''], ...choices, [LATER, t('None until I set a rate under Money')]], '', () => (isChosen = true), {id: 'dish-tax', required: true});
  return Object.assign(element, {
    /** @param {string} category */
    follow(category) {
      const alike = [rated.filter(({dish}) => dish.id === copiedId), rated.filter(({dish}) => dish.category === category), rated].find(some => some.length > 0) ?? [];
      element.input.value = isChosen ? element.input.value : alike.every(({value}) => value === alike[0].value) ? alike[0]?.value ?? '' : '';
    },
    /** @param {string} which */
    async save(which) {
      const rates = JSON.parse(element.input.value).map((/** @type {object} */ rate) => ({of: 'DISH', which, ...rate}));
      rates.length === 0 || await put(path, {rates});
    },
  });
}

/** @type {(dish: Dish, settings: Api<'VatSetting'>) => object[]} As a request sets them, with those for tables and those that are entered ahead. */
const ratesOf = (dish, {changes = []}) => [
  ...taxesOf(dish.percent, dish.taxes),
  ...taxesOf(dish.tablePercent, dish.tableTaxes).map(tax => ({...tax, atTable: true})),
  ...changes.filter(({of, which}) => which === dish.id && of !== 'OPTION').map(({of, firstDay, name, percent}) => ({firstDay, name, percent, ...(of !== 'DISH' && {atTable: true})})),
];
