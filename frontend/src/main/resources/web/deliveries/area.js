// The area in which a courier looks for deliveries: a postcode and a distance. This browser remembers it for each account.

import {postcodeField, suggested} from '../places/postcode.js';
import {account, get, withQuery} from '../shared/api.js';
import {button, fill, h, notice, select} from '../shared/dom.js';
import {distance, tidyPostcode} from '../shared/format.js';
import {lastOf} from '../shared/old-browsers.js';
import {forget, read, write} from '../shared/store.js';

const METRES = [1_000, 2_000, 3_000, 5_000, 10_000, 20_000, 30_000];
const USUAL_METRES = 5_000;
const PATIENCE_MILLIS = 4_000;

const key = () => `area.${account()?.id}`;

/** {postcode, metres}, or null if the courier has chosen none. */
export const chosenArea = () => read(key());

export const inWords = area => `within ${distance(area.metres)} of ${area.postcode}`;

export const nothingIn = area => `None ${inWords(area)} at the moment. `
  + `Try ${area.metres < lastOf(METRES) ? 'a larger distance' : 'another postcode'}, or wait: new ones appear here.`;

/** Names the area, and opens a form to change it. Calls changed() when another one is stored. */
export function areaChoice(area, changed, leaving) {
  const postcode = postcodeField(area?.postcode ?? '');
  const within = select('Within', METRES.map(each => [String(each), distance(each)]), String(area?.metres ?? USUAL_METRES), null, {id: 'within'});
  const said = h('div', {id: 'area-said', 'aria-live': 'assertive'});
  const choose = async () => {
    const typed = postcode.input.value;
    const metres = Number(within.input.value);
    try {
      // Asks first, so that a wrong postcode does not replace an area that works.
      await get(withQuery('/v1/deliveries', {postcode: typed, withinMetres: metres, limit: 1}), {signal: leaving, patience: PATIENCE_MILLIS});
      write(key(), {postcode: tidyPostcode(typed), metres});
      changed();
    } catch (problem) {
      fill(said, notice('bad', h('p', {}, problem.code === 'POSTCODE_INVALID' && 'This is not a whole UK postcode. ', problem.message), suggested(problem, meant => {
        postcode.input.value = meant;
        return choose();
      })));
    }
  };
  const clear = () => {
    forget(key());
    changed();
  };
  return h('details', {class: 'area'},
    h('summary', {id: 'area'}, area ? `Nearest first, ${inWords(area).replace(/ (?=...$)/, '\u00a0')}` : 'From everywhere. Choose your area'),
    h('form', {onsubmit: event => {
      event.preventDefault();
      choose();
    }}, postcode, within, said, h('p', {class: 'actions'},
      h('button', {type: 'submit', class: 'main', id: 'choose-area'}, 'Show this area'),
      area && button('Clear', clear, {class: 'quiet', id: 'clear-area'}))));
}
