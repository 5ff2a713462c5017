// The list of restaurants near a postcode, and the list of favourites. The filters are part of the URL, so the back button
// undoes them.

import {hasPositions} from '../places/address.js';
import {postcodeForm, suggested} from '../places/postcode.js';
import {caller, get, put, remove, withQuery} from '../shared/api.js';
import {button, field, h, notice, select, submitted} from '../shared/dom.js';
import {distance, money, rating, serviceFeeRange, tidyPostcode, when, word} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {openingOf} from '../shared/opening.js';
import {picture} from '../shared/picture.js';
import {address, go} from '../shared/router.js';
import {empty, failed} from '../shared/states.js';
import {read, write} from '../shared/store.js';
import {delivers} from './customer-shop.js';
import {hygieneText} from './hygiene.js';

const SORTS = [['', hasPositions ? t('Nearest first') : t('Open first')], ['rating', t('Top rated first')], ['fee', t('Cheapest delivery first')]];
const PAGE = 24;
/** For the tiles of restaurants that have chosen no colour. */
const TILES = ['#c8553d', '#d98e32', '#5b8c5a', '#3d7f8c', '#8f4d7e', '#a8683c'];

/** All cuisines by postcode, each with the cover of a restaurant that cooks it. They stay in the filter even if the filtered list lacks them. */
const cuisines = new Map();

export async function restaurantsView({query, again, leaving}) {
  const asked = {
    postcode: query.get('postcode') ?? '', cuisine: query.get('cuisine') ?? '', q: query.get('q') ?? '',
    openNow: query.get('openNow') ?? '', sort: query.get('sort') ?? '', cursor: query.get('cursor') ?? '',
  };
  let page;
  let favourites;
  try {
    [page, favourites] = await Promise.all([get(withQuery('/v1/restaurants', {...asked, limit: PAGE})), favouriteIds()]);
    await knowCuisines(asked.postcode, isFiltered(asked) || page.nextCursor ? null : page);
  } catch (problem) {
    return [h('h1', {}, t('Restaurants')), postcodeForm(asked.postcode),
      failed(problem, again, '', suggested(problem, postcode => go(address('restaurants', '', {...asked, postcode})))?.firstChild)];
  }
  // If the user has left this view, a newer postcode may be stored.
  if (!leaving.aborted) {
    write('postcode', asked.postcode);
  }
  return [
    h('div', {class: 'around'}, h('h1', {}, t('Restaurants near {{postcode}}', {postcode: tidyPostcode(asked.postcode)})),
      h('a', {href: '#/', class: 'chip', 'data-icon': 'pin', 'aria-label': t('Change postcode')}, t('Change'))),
    filters(asked),
    h('p', {role: 'status', id: 'found', class: page.items.length > 0 ? 'soft small' : 'nothing'}, summary(page, asked)),
    origin(page),
    page.items.length === 0 && nothing(asked, page.elsewhere),
    h('ul', {class: 'plain cards'}, page.items.map(restaurant => card(restaurant, asked.postcode, favourites))),
    pages(page, asked),
    page.attributions?.length > 0 && h('p', {class: 'soft small'}, page.attributions.join(' · ')),
  ];
}

/** @param whole the list of all restaurants, if it is there already */
async function knowCuisines(postcode, whole) {
  if (!cuisines.has(postcode)) {
    const all = whole ?? await get(withQuery('/v1/restaurants', {postcode, limit: 100}));
    const kinds = [...new Set(all.items.flatMap(restaurant => restaurant.cuisines))].sort();
    const coverOf = kind => all.items.find(restaurant => restaurant.cuisines[0] === kind && restaurant.shop?.cover)?.shop.cover;
    cuisines.set(postcode, kinds.map(kind => ({kind, cover: coverOf(kind)})));
  }
}

function summary(page, asked) {
  if (page.items.length === 0) {
    return isFiltered(asked) ? t('No restaurants found with these filters.') : t('No restaurants deliver to {{postcode}} yet.', {postcode: asked.postcode});
  }
  const count = page.items.length;
  return page.nextCursor || asked.cursor ? t('{{count}} restaurants on this page', {count}) : t('{{count}} restaurants', {count});
}

const isFiltered = asked => Boolean(asked.cuisine || asked.q || asked.openNow || asked.cursor);

/**
 * What to do when nothing was found.
 *
 * @param elsewhere a town in which the demo has restaurants
 */
function nothing(asked, elsewhere) {
  if (isFiltered(asked) && !elsewhere) {
    return h('p', {class: 'more'}, h('a', {class: 'button', id: 'all', href: address('restaurants', '', {postcode: asked.postcode})}, t('Show all restaurants')));
  }
  return h('section', {class: 'panel next', 'aria-label': t('What to do next')},
    elsewhere && h('p', {class: 'actions'}, h('a', {class: 'button main', id: 'elsewhere', href: address('restaurants', '', {postcode: elsewhere.postcode})},
      t('See the demo restaurants in {{town}}', {town: elsewhere.name}))),
    h('p', {}, t('Try another postcode, such as your work address or a nearby town.')), postcodeForm(''),
    h('p', {}, t('Do you run a restaurant here?'), ' ', h('a', {href: '/kitchen'}, t('Add it to Grapevine')), '.'));
}

/** A warning if the list may be incomplete. */
function origin(page) {
  if (page.degraded) {
    return notice('warn', h('p', {}, t('This list may be incomplete or out of date.')));
  }
  return null;
}

function filters(asked) {
  const to = change => go(address('restaurants', '', {...asked, cursor: '', ...change}));
  const search = field(t('Name or dish'), {id: 'search', type: 'search', value: asked.q, enterkeyhint: 'search', placeholder: t('Restaurant or dish')});
  search.dataset.icon = 'search';
  const sort = select(t('Sort by'), SORTS, asked.sort, chosen => to({sort: chosen}), {id: 'sort'});
  sort.dataset.icon = 'filter';
  return h('form', {class: 'finder', role: 'search', 'aria-label': t('Filter restaurants'), onsubmit: submitted(() => to({q: search.input.value.trim()}))},
    search, sort,
    h('label', {class: 'chip', for: 'open-now'},
      h('input', {id: 'open-now', type: 'checkbox', checked: asked.openNow === 'true',
        onchange: event => to({openNow: event.target.checked ? 'true' : ''})}), t('Open now')),
    cuisineChips(asked, cuisine => to({cuisine})),
    h('button', {type: 'submit', class: 'unseen', tabindex: -1}, t('Search')));
}

function cuisineChips(asked, choose) {
  const chip = ({kind, cover}) => h('button', {type: 'button', class: 'chip', id: `cuisine-${kind}`, 'aria-pressed': String(kind === asked.cuisine),
    onclick: () => choose(kind === asked.cuisine ? '' : kind)}, picture(cover, 'small'), kind ? word(kind) : t('All'));
  const row = h('div', {class: 'chips cuisines', role: 'group', 'aria-label': t('Cuisine')}, [{kind: ''}, ...cuisines.get(asked.postcode) ?? []].map(chip));
  // Each choice makes a new row, which would otherwise hide the chosen chip.
  requestAnimationFrame(() => row.querySelector('[aria-pressed=true]')?.scrollIntoView({block: 'nearest', inline: 'center'}));
  return row;
}

/** A restaurant in this list or in the favourites. */
function card(restaurant, postcode, favourites) {
  const {id, name, shop} = restaurant;
  const href = shop?.address ? `/r/${encodeURIComponent(shop.address)}` : address('menu', id, {postcode});
  // A plain click stays on this page, which goes on working when its front end fails.
  const onclick = event => {
    if (!(event.ctrlKey || event.metaKey || event.shiftKey || event.altKey)) {
      event.preventDefault();
      go(address('menu', id, {postcode}));
    }
  };
  return h('li', {class: 'panel card', 'data-restaurant': id},
    front(restaurant),
    h('h2', {}, h('a', {href, onclick}, name)),
    heart(restaurant, favourites),
    h('p', {class: 'soft'}, restaurant.rating !== null && [h('strong', {}, rating(restaurant.rating, restaurant.reviewCount)), ' · '],
      [restaurant.cuisines.map(word).join(', '), distance(restaurant.distanceMetres)].filter(Boolean).join(' · ')),
    h('p', {class: 'soft', 'data-icon': delivers(restaurant) ? 'bike' : 'bag'}, deliveryTerms(restaurant)),
    h('p', {class: 'minutes'}, minutes(restaurant)),
    tags(restaurant));
}

/** The top of a card: the cover, or else a tile in the restaurant's colour with its logo or its first letter. */
function front({id, name, shop}) {
  const element = h('div', {class: shop?.cover ? 'front' : 'front tile', 'aria-hidden': 'true'}, picture(shop?.cover, 'medium'),
    (shop?.logo || !shop?.cover) && h('span', {class: 'badge', 'data-letter': shop?.logo ? null : [...name][0]}, picture(shop?.logo, 'medium')));
  element.style.setProperty('--tile', shop?.colour ?? TILES[[...id].reduce((sum, letter) => sum + letter.codePointAt(0), 0) % TILES.length]);
  return element;
}

function deliveryTerms(restaurant) {
  const {deliveryFeePence: fee, minimumOrderPence: minimum, serviceFee, hasZones} = restaurant;
  return !delivers(restaurant) ? t('Collection only') : [
    hasZones ? t('Delivery from {{fee}}', {fee: money(fee)}) : fee || serviceFee ? t('Delivery {{fee}}', {fee: money(fee)}) : t('Delivery free'),
    serviceFee && [' ', t('+ {{amount}} service fee', {amount: serviceFeeRange(serviceFee)})],
    minimum > 0 && [', ', hasZones ? t('minimum order from {{amount}}', {amount: money(minimum)}) : t('minimum order {{amount}}', {amount: money(minimum)})]];
}

/** Without a distance, the minutes are only those of the kitchen. */
export const minutes = ({etaMinutes, distanceMetres}) =>
  distanceMetres === null ? t('{{minutes}} min to prepare', {minutes: etaMinutes.join('–')}) : t('{{minutes}} min', {minutes: etaMinutes.join('–')});

const SOURCES = {osm: t('Real place, demo menu'), catalogue: t('Fictional restaurant')};

export function tags(restaurant) {
  return h('p', {class: 'tags'},
    h('span', {class: restaurant.openNow ? 'tag good' : 'tag warn'}, restaurant.openNow ? t('Open_restaurant') : openingOf(restaurant)),
    SOURCES[restaurant.source] && h('span', {class: 'tag'}, SOURCES[restaurant.source]),
    restaurant.services.length === 1 && delivers(restaurant) && h('span', {class: 'tag'}, t('Delivery only')),
    restaurant.fetchedAt && h('span', {class: 'tag'}, t('Found {{time}}', {time: when(restaurant.fetchedAt)})),
    restaurant.hygiene && h('span', {class: 'tag'}, hygieneText(restaurant.hygiene)),
    restaurant.degraded && h('span', {class: 'tag warn'}, t('May be out of date')));
}

function pages(page, asked) {
  return h('p', {class: 'more'},
    asked.cursor && h('a', {class: 'button quiet', href: address('restaurants', '', {...asked, cursor: ''})}, t('First page')),
    page.nextCursor && h('a', {class: 'button', href: address('restaurants', '', {...asked, cursor: page.nextCursor})}, t('Next page')));
}

/** Another device may change them meanwhile. */
const FRESH_MILLIS = 60_000;

let known = {by: null, ids: null, at: 0};

/** The ids of the favourites, which the hearts keep up to date. If they cannot be read, the page works without them. */
export async function favouriteIds() {
  if (known.ids && known.by === caller() && Date.now() - known.at < FRESH_MILLIS) {
    return known.ids;
  }
  try {
    const favourites = await get('/v1/favourites', {patience: 3_000});
    known = {by: caller(), ids: new Set(favourites.items.map(restaurant => restaurant.id)), at: Date.now()};
    return known.ids;
  } catch {
    return new Set();
  }
}

/** A button that adds or removes a favourite. */
export function heart(restaurant, favourites) {
  const label = t('Favourite: {{name}}', {name: restaurant.name});
  const show = () => {
    const isKept = favourites.has(restaurant.id);
    element.setAttribute('aria-pressed', String(isKept));
    element.setAttribute('aria-label', label);
    element.dataset.icon = isKept ? 'heart-full' : 'heart';
  };
  const element = button(null, async () => {
    const path = `/v1/favourites/${encodeURIComponent(restaurant.id)}`;
    try {
      const kept = favourites.has(restaurant.id) ? await remove(path) : await put(path, {});
      if (kept.favourite) {
        favourites.add(restaurant.id);
      } else {
        favourites.delete(restaurant.id);
      }
      element.removeAttribute('title');
      show();
    } catch (problem) {
      element.title = problem.message;
      element.setAttribute('aria-label', `${label}. ${problem.message}`);
    }
  }, {class: 'heart round'});
  show();
  return element;
}

export async function favouritesView() {
  const favourites = await get('/v1/favourites');
  const ids = new Set(favourites.items.map(restaurant => restaurant.id));
  return [
    h('h1', {}, t('Favourites')),
    favourites.items.length === 0
      ? empty('heart', t('No favourites yet'), t('Tap the heart next to a restaurant to add it.'), h('a', {href: '#/', class: 'button main'}, t('Find a restaurant')))
      : h('ul', {class: 'plain cards'}, favourites.items.map(restaurant => card(restaurant, read('postcode', ''), ids))),
  ];
}
