// The rows for delivery fees by postcode district, in the settings and in the set-up.

import {hasDistricts} from '../places/address.js';
import {amountInput, penceOf, withSymbol} from '../shared/amounts.js';
import {get, put} from '../shared/api.js';
import {field, h} from '../shared/dom.js';
import {region, t} from '../shared/i18n.js';
import {growing} from './kitchen-form.js';
import {DISTRICTS, districtsField} from './kitchen-profile.js';

const ROWS_MAX = 50;

/** @return an element with read(), and fields(): its fields by the pointers of refusals */
export function districtFees(terms) {
  const words = hasDistricts ? [t('Add a district fee'), t('Remove this district fee')] : [t('Add an area fee'), t('Remove this area fee')];
  const list = growing({id: 'district-fees', words, values: terms.districts ?? [], make: row, max: ROWS_MAX});
  const element = h('div', {}, h('h3', {}, hasDistricts ? t('Fees by postcode district') : t('Fees by area')),
    h('p', {class: 'hint'}, hasDistricts ? t('For districts with their own fee and minimum order. All other districts pay the fee above.')
      : t('For areas with their own fee and minimum order. All other areas pay the fee above.')), list);
  element.read = list.read;
  element.fields = () => Object.fromEntries(list.rows().flatMap(({districts}, index) =>
    [[`/districts/${index}/outcodes`, districts], [`/districts/${index}/outcodes/0`, districts]]));
  return element;
}

function row(value = {outcodes: []}) {
  const example = hasDistricts ? 'PA1, PA2' : region.postcode?.areasExample;
  const districts = districtsField(DISTRICTS, undefined, value.outcodes, example ? t('For example: {{example}}', {example}) : t('Put commas between the areas.'));
  districts.input.required = true;
  districts.input.dataset.district = 'outcodes';
  const fee = field(withSymbol(t('Delivery fee')), {...amountInput(value.feePence), 'data-district': 'fee'});
  const minimum = field(withSymbol(t('Minimum order')), {...amountInput(value.minimumOrderPence), 'data-district': 'minimum'});
  const element = h('div', {}, districts, h('div', {class: 'pair'}, fee, minimum));
  element.districts = districts;
  element.read = () => ({outcodes: [districts.input.value], feePence: penceOf(fee), minimumOrderPence: penceOf(minimum)});
  return element;
}

/**
 * Saves the terms. An owner who gives a district a fee wants to deliver there, so it joins the restaurant's list of districts.
 *
 * @param restaurant the restaurant's path in the API
 * @return the districts that were added to the delivery area
 */
export async function saveTerms(restaurant, terms) {
  const {districts = []} = await put(`${restaurant}/terms`, terms);
  const {outcodes = []} = districts.length > 0 ? await get(`${restaurant}/profile`) : {};
  // An empty list means that the restaurant delivers within a distance.
  const added = outcodes.length === 0 ? [] : districts.flatMap(each => each.outcodes).filter(each => !outcodes.includes(each));
  if (added.length > 0) {
    await put(`${restaurant}/profile`, {outcodes: [...outcodes, ...added]});
  }
  return added;
}
