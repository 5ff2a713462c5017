// What delivery costs: by the amount of the order, and by the distance.

import {penceOf, pounds} from '../shared/amounts.js';
import {get, put} from '../shared/api.js';
import {field, h, notice} from '../shared/dom.js';
import {growing, saving} from './kitchen-form.js';

const ROWS_MAX = 10;

export async function termsView({argument: id, leaving}) {
  const restaurant = `/v1/restaurants/${encodeURIComponent(id)}`;
  const path = `${restaurant}/terms`;
  const [terms, profile] = await Promise.all([get(path, {signal: leaving}), get(`${restaurant}/profile`, {signal: leaving})]);
  const minimum = field('Minimum order in pounds', {id: 'minimum', ...pounds(terms.minimumOrderPence)});
  const [first, ...others] = terms.bands;
  const fee = field('Delivery fee in pounds', {id: 'fee', ...pounds(first.feePence)});
  const bands = growing({id: 'bands', what: 'fee for larger orders', values: others, make: band, max: ROWS_MAX - 1});
  const zones = growing({id: 'zones', what: 'distance', values: terms.zones ?? [], make: zone, max: ROWS_MAX});
  return [
    h('h1', {}, 'Delivery'),
    saving({
      id: 'terms', label: 'Save',
      fields: () => ({'/minimumOrderPence': minimum}),
      read: () => ({
        minimumOrderPence: penceOf(minimum),
        bands: [{...first, feePence: penceOf(fee)}, ...rising(bands.read(), 'minimumAmountPence')],
        zones: rising(zones.read(), 'fromMetres'),
      }),
      save: async wanted => {
        await put(path, wanted);
        return 'Saved. New orders pay these fees.';
      },
    }, h('h2', {}, 'What delivery costs'), h('div', {class: 'pair'}, minimum, fee),
    h('h3', {}, 'Larger orders'), h('p', {class: 'hint'}, 'Such as: from £20, delivery is free.'), bands,
    h('h3', {}, 'Longer distances'), h('p', {class: 'hint'}, 'Such as: from 3 km, delivery costs £1 more and the minimum order is £20.'),
    unmeasured(profile), zones),
  ];
}

/** Says who pays no fee by distance. */
function unmeasured({latitude, postcode}) {
  return latitude === undefined
    ? h('div', {id: 'unmeasured'}, notice('warn', h('p', {}, `Fees by distance have no effect, because the position of ${postcode} is not known. `
      + 'All customers pay the fee above, and have the minimum above. Your profile says how to get a position.')))
    : h('p', {class: 'hint', id: 'unmeasured'}, 'A customer whose position is not known pays no fee by distance, and has the minimum above.');
}

/** The API wants them in this order. People add them in any. */
const rising = (rows, by) => rows.sort((one, other) => one[by] - other[by]);

function band(value = {}) {
  const from = field('From, in pounds', pounds(value.minimumAmountPence, {minPence: 1}));
  const fee = field('Delivery fee in pounds', pounds(value.feePence));
  const element = h('div', {class: 'pair'}, from, fee);
  element.read = () => ({minimumAmountPence: penceOf(from), feePence: penceOf(fee)});
  return element;
}

function zone(value = {}) {
  const from = field('From, in kilometres', {type: 'number', min: 0.1, max: 50, step: 'any', inputmode: 'decimal', required: true,
    value: value.fromMetres ? String(value.fromMetres / 1000) : '', 'data-zone': 'from'});
  const extra = field('Extra fee in pounds', {...pounds(value.extraFeePence), 'data-zone': 'extra'});
  const minimum = field('Minimum in pounds', {...pounds(value.minimumOrderPence), 'data-zone': 'minimum'});
  const element = h('div', {class: 'pair'}, from, extra, minimum);
  element.read = () => ({fromMetres: Math.round(Number(from.input.value) * 1000), extraFeePence: penceOf(extra), minimumOrderPence: penceOf(minimum)});
  return element;
}
