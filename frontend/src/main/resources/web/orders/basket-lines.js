// The basket's lines with their dietary and allergen information. That information comes from a quote, because it depends on
// the chosen options.

import {ask, get} from '../shared/api.js';
import {askBy, facts} from '../shared/dish-facts.js';
import {fill, h} from '../shared/dom.js';
import {dishName, money} from '../shared/format.js';
import {amount, linesOf, setNote} from './basket.js';

const PATIENCE_MILLIS = 1_000;

/** The facts by line. */
const known = new Map();

/** Restaurants use the same ids for different dishes. */
const keyOf = (restaurantId, itemId, choiceNames) => [restaurantId, itemId, ...[...choiceNames].sort()].join('|');

/** What a restaurant says of itself. Before an upgrade has ended, restaurants have neither services nor a profile. */
export const profileOf = ({id, services}) => services ? profile(id) : {};

/** Menus and orders are shown without it if it does not arrive. */
async function profile(restaurantId) {
  try {
    return await get(`/v1/restaurants/${encodeURIComponent(restaurantId)}/profile`, {patience: PATIENCE_MILLIS});
  } catch {
    return {};
  }
}

/** The number to ask about allergens; null if none is known, or if all allergens are stated. */
async function phoneFor(restaurantId, lines) {
  // Lines from before the upgrade say nothing of diets.
  const isOpen = lines.some(line => line.diet && !line.allergens);
  return isOpen ? (await profile(restaurantId)).phone : null;
}

/** The facts of a line of the basket. They appear as soon as a quote has them. */
function lineFacts(restaurantId, line) {
  const key = keyOf(restaurantId, line.itemId, line.choiceNames);
  return h('span', {'data-line': key}, known.get(key)?.());
}

/** Shows what a quote says of its lines. */
export async function learnFacts(restaurantId, quote) {
  const phone = await phoneFor(restaurantId, quote.lines);
  for (const line of quote.lines) {
    known.set(keyOf(restaurantId, line.itemId, line.choices), () => facts(line.diet, line.allergens, askBy(phone)));
  }
  document.querySelectorAll('[data-line]').forEach(element => fill(element, known.get(element.dataset.line)?.()));
}

/** Gets the facts for a basket that has no price yet. Without an answer, the checkout gets them. */
export async function askFacts(basket, signal) {
  try {
    // Collection, because a delivery would need a postcode.
    const quote = await ask('/v1/quotes', {restaurantId: basket.restaurantId, service: 'COLLECTION', lines: linesOf(basket)},
      {signal, patience: PATIENCE_MILLIS});
    await learnFacts(basket.restaurantId, quote);
  } catch {
    // The basket works without them.
  }
}

/** The lines of the basket with their buttons, for the menu and the checkout. */
export function lineList(basket, changed, withNotes = false) {
  return h('ul', {class: 'plain'}, basket.lines.map((line, index) => h('li', {class: 'line'},
    h('span', {}, dishName(line), line.choiceNames.length > 0 && h('span', {class: 'soft small'}, ` ${line.choiceNames.join(', ')}`),
      h('span', {class: 'line-facts'}, lineFacts(basket.restaurantId, line))),
    h('span', {}, money(line.unitPence * line.quantity)),
    h('span', {class: 'tune'}, amount(line, index, changed), withNotes && noteOf(line, index)))));
}

const noteOf = (line, index) => h('input', {class: 'for-dish', value: line.note ?? '', maxlength: 200, placeholder: 'Add a note',
  'aria-label': `Note for ${dishName(line)}`, onchange: event => setNote(index, event.target.value.trim())});
