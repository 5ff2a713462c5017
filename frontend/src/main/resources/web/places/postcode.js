// The home page, which asks for a postcode and suggests completions.

import {get, withQuery} from '../shared/api.js';
import {button, field, h, submitted} from '../shared/dom.js';
import {areaName, tidyPostcode} from '../shared/format.js';
import {region, t} from '../shared/i18n.js';
import {picture} from '../shared/picture.js';
import {address, go} from '../shared/router.js';
import {icon} from '../shared/states.js';
import {read} from '../shared/store.js';
import {hasNamedAreas, hasPositions, PLACE} from './address.js';

const TYPING_MILLIS = 200;
const SUGGESTED_MAX = 8;
const DRAWINGS = ['pizza', 'ramen', 'burger', 'tacos', 'curry', 'sushi'];
const STEPS = [
  ['search', t('Find a restaurant'), t('See who cooks near you, and what delivery costs.')],
  ['basket', t('Choose your dishes'), t('You can order without an account.')],
  ['bike', t('Track your order'), t('See each step, from the kitchen to you.')],
];

export async function startView() {
  const postcode = read('postcode', '');
  return [
    h('section', {class: 'welcome'},
      h('div', {class: 'start'},
        h('h1', {}, t('Good food from kitchens near you')),
        h('p', {class: 'lead'}, hasNamedAreas ? t('Enter your area to see what is cooking.') : t('Enter your postcode to see what is cooking.')),
        postcodeForm(postcode),
        hasNamedAreas && region.postcode && h('p', {class: 'small'}, t('Some restaurants deliver by area, and others by postcode. To see them all, enter both, with a comma between.')),
        postcode && h('p', {}, h('a', {href: address('restaurants', '', {postcode})}, t('Continue with {{postcode}}', {postcode})))),
      h('div', {class: 'spread'}, DRAWINGS.map(name => picture(`/assets/drawings/${name}.svg`, 'small')))),
    h('ol', {class: 'plain how-to'}, STEPS.map(([sign, title, text]) => h('li', {}, icon(sign), h('h2', {}, title), h('p', {class: 'soft'}, text)))),
    h('p', {class: 'for-workers soft small'}, h('a', {href: '/kitchen'}, t('For restaurants')), h('a', {href: '/courier'}, t('For couriers'))),
  ];
}

/** The form for the postcode, for this view and the list of restaurants. */
export function postcodeForm(postcode) {
  const input = postcodeField(postcode);
  input.dataset.icon = 'pin';
  return h('form', {class: 'where', onsubmit: submitted(() => {
    const typed = hasNamedAreas ? tidyPostcode(input.input.value) : input.input.value.trim().toUpperCase();
    if (typed) {
      go(address('restaurants', '', {postcode: typed}));
    }
  })}, input, h('button', {type: 'submit', class: 'main'}, t('Show restaurants')));
}

/** A field that completes a postcode or the name of an area. */
export function postcodeField(postcode) {
  const list = h('datalist', {id: 'postcodes'});
  const input = field(PLACE, {
    id: 'postcode', list: 'postcodes', value: postcode, required: true, autocomplete: 'postal-code',
    autocapitalize: hasNamedAreas ? 'words' : 'characters', spellcheck: 'false', placeholder: region.postcode?.example,
  });
  if (hasPositions || hasNamedAreas) {
    suggest(input.input, list);
  }
  input.append(list);
  return input;
}

/** A button for the postcode that was probably meant; null if the problem suggests none. */
export function suggested(problem, take) {
  const meant = problem.document?.suggestion;
  return meant ? h('p', {}, button(t('Use {{postcode}}', {postcode: meant}), () => take(meant), {id: 'suggested'})) : null;
}

function suggest(input, list) {
  let timer = null;
  let asking = null;
  input.addEventListener('input', () => {
    clearTimeout(timer);
    asking?.abort();
    const prefix = input.value.trim();
    if (!(hasNamedAreas ? /^.{1,60}$/ : /^[A-Za-z0-9 ]{1,8}$/).test(prefix)) {
      return;
    }
    timer = setTimeout(async () => {
      asking = new AbortController();
      try {
        const known = await get(withQuery('/v1/postcodes', {prefix, limit: SUGGESTED_MAX}),
          {signal: asking.signal, patience: 2_000});
        list.replaceChildren(...known.items.map(value => h('option', {value}, areaName(value) !== value && areaName(value))));
      } catch {
        // The form works without suggestions.
      }
    }, TYPING_MILLIS);
  });
}
