// @ts-check
// The field for a dish's taxes, in a shop that has rates. SharedRates.java proposes the same rates to programs.

import {taxesOf} from '../dishes/tax-rates.js';
import {ratesText} from '../shared/amounts.js';
import {get} from '../shared/api.js';
import {h, select} from '../shared/dom.js';
import {region, t} from '../shared/i18n.js';
import {tax, TAX_TITLE} from '../shared/tax-name.js';

/** @typedef {Api<'VatSetting'>['dishes'][number]} Dish */

const LATER = 'later';

/**
 * A list of the taxes that other dishes have, and of the country's usual rates. Null if the shop has no rates. For a new dish, its
 * follow(category) proposes the taxes of the copied dish, or else those that the whole category or the whole menu has. Its read() gives
 * the fields of the request.
 *
 * @param {string} restaurantId
 * @param {{editedId: string | null, copiedId: string | null}} ids
 * @param {AbortSignal} signal
 */
export async function dishTaxField(restaurantId, {editedId, copiedId}, signal) {
  /** @type {Api<'VatSetting'>} */
  const settings = await get(`/v1/restaurants/${encodeURIComponent(restaurantId)}/vat`, {signal});
  const all = settings.dishes.map(dish => ({dish, value: dish.percent === undefined && plannedRates(dish, settings).length === 0 ? '' : ratesKey(dish, settings)}));
  const known = all.find(({dish}) => dish.id === (editedId ?? copiedId));
  // The dish itself comes first, because a copy also gets the rates of its choices.
  const rated = [...known ? [known] : [], ...all].filter(({value}) => value);
  if (!(settings.added || settings.number) || rated.length === 0) {
    return null;
  }
  const kinds = rated.filter(({value}, index) => rated.findIndex(other => other.value === value) === index);
  const unused = [...new Set([...region.taxRates ?? [], 0])].filter(percent => kinds.every(({dish}) => (dish.percent ?? plannedRates(dish, settings)[0].percent) !== percent));
  const choices = [
    ...kinds.map(({dish, value}) => {
      const group = ratesText(dish.percent === undefined ? plannedRates(dish, settings) : taxesOf(dish.percent, dish.taxes));
      return [value, dish.id === editedId ? group : t('{{group}} (as on {{dish}})', {group, dish: dish.name})];
    }),
    ...unused.map(percent => [String(percent), ratesText([{percent}])])];
  const saved = editedId ? known?.value ?? '' : null;
  let isChosen = Boolean(editedId);
  const element = select(TAX_TITLE, editedId ? [...saved ? [] : [['', t('Not set')]], ...choices] : [['', ''], ...choices, [LATER, t('Choose later, and keep it off sale until then')]],
    saved ?? '', () => (isChosen = true), {id: 'dish-tax', required: !editedId});
  const missing = h('p', {class: 'hint', id: 'dish-tax-missing', 'aria-live': 'polite'});
  element.append(missing);
  return Object.assign(element, {
    /** @type {(category: string, isExample: (id: string) => boolean) => void} `isExample` says whether a dish without a rate may be meant to be untaxed. */
    follow(category, isExample) {
      const examples = all.filter(({dish, value}) => value || (!dish.offSale && isExample(dish.id)));
      const alike = [rated.filter(each => each === known), examples.filter(({dish}) => dish.category === category), examples].find(some => some.length > 0) ?? [];
      element.input.value = isChosen ? element.input.value : alike.every(({value}) => value === alike[0].value) ? alike[0]?.value ?? '' : '';
    },
    /** @param {boolean} isRequired false for a meal deal, which may need no rate */
    require(isRequired) {
      element.input.required = isRequired && !editedId;
      // Another category can take the proposed rate away.
      const words = element.input.validity.valueMissing ? t('Choose a {{tax}} rate for this dish.', {tax}) : '';
      missing.textContent = words;
      element.input.setCustomValidity(words);
    },
    read() {
      const {value} = element.input;
      const like = kinds.find(kind => kind.value === value)?.dish.id;
      // An untouched field sends nothing, so that a colleague's change of the rate stays.
      return !value || value === saved ? {} : like ? {taxesLike: like} : value === LATER ? {taxesLike: ''} : {taxPercent: Number(value)};
    },
  });
}

/** @type {(dish: Dish, settings: Api<'VatSetting'>) => {name?: string, percent: number}[]} The first rates that were entered ahead for a dish. */
const plannedRates = (dish, {changes = []}) => changes.filter(({of, which, percent}) => of === 'DISH' && which === dish.id && percent !== undefined)
  .filter(({firstDay}, _, all) => firstDay === all[0].firstDay).map(({name, percent}) => ({name, percent: Number(percent)}));

/** @type {(dish: Dish, settings: Api<'VatSetting'>) => string} Equal for dishes that are taxed alike, also at a table and on later days. */
const ratesKey = (dish, {changes = []}) => JSON.stringify([taxesOf(dish.percent, dish.taxes), taxesOf(dish.tablePercent, dish.tableTaxes),
  changes.filter(({of, which}) => which === dish.id && of !== 'OPTION').map(({of, firstDay, name, percent}) => [of, firstDay, name, percent])]);
