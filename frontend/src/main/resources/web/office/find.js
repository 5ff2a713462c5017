// The operator's search for restaurants, accounts and orders.

import {get, put} from '../shared/api.js';
import {confirmed, field, fill, h, parts, select, submitted} from '../shared/dom.js';
import {typed} from '../shared/format.js';
import {address, go} from '../shared/router.js';
import {accountCard} from './accounts.js';
import {orderChoice} from './data-requests.js';
import {orderCard} from './orders.js';
import {action, issued, ringing, saying, sought} from './parts.js';
import {stripeAccountForm} from './stripe-account.js';

const PERIODS = new Map([['1', '24 hours'], ['7', '7 days'], ['31', '31 days'], ['366', 'year'], ['3660', '10 years']]);

/** With a restaurant's id, it searches only that restaurant's orders. */
export function searchBox(id = '', text = '', days = '1') {
  const said = field('Search for', {id: 'q', type: 'search', value: text, maxlength: 100, autocomplete: 'off'},
    'An order number, name, phone number or postcode.');
  const find = () => go(address('find', id, {q: said.input.value.trim(), days: period.input.value}));
  const period = select('Orders from the last', [...PERIODS], days, null, {id: 'days'});
  return h('form', {class: 'panel editor', role: 'search', onsubmit: submitted(find)},
    h('div', {class: 'pair'}, said, period), h('button', {type: 'submit', class: 'main', id: 'find'}, 'Search'));
}

export async function findView({argument: id, query, leaving}) {
  const q = query.get('q') ?? '';
  const days = PERIODS.has(query.get('days')) ? query.get('days') : '1';
  const choice = orderChoice();
  const orders = () => h('div', {}, sought({
    id: 'orders', title: 'Orders', kind: 'orders', query: {q, days, restaurantId: id}, what: 'order', leaving, none: `None in the last ${PERIODS.get(days)}.`,
    card: orderCard(leaving, choice.actions), later: (one, other) => other.placedAt.localeCompare(one.placedAt),
  }), choice.bar);
  if (id) {
    const {name} = await get(`/v1/restaurants/${encodeURIComponent(id)}/profile`, {signal: leaving});
    return [h('h1', {}, `Orders at ${typed(name)}`), searchBox(id, q, days),
      h('p', {}, h('a', {href: address('find', '', {q, days})}, 'Search everywhere')), h('div', {class: 'editor'}, orders())];
  }
  return [
    h('h1', {}, 'Search'), searchBox('', q, days),
    h('div', {class: 'columns'}, q && orders(),
      sought({id: 'restaurants', title: 'Restaurants', kind: 'restaurants', query: {q}, what: 'restaurant', card: restaurantCard, none: 'None.', leaving}),
      sought({id: 'accounts', title: 'Accounts', kind: 'accounts', query: {q}, what: 'account', card: accountCard, none: 'None.', leaving})),
  ];
}

function restaurantCard({id, name, address: street, postcode, phone, listed, owner: firstOwner}) {
  const said = saying();
  const owned = h('p', {class: 'actions'});
  const invite = action('Invite owner', 'invite', said, async () => [await issued({purpose: 'OWNER', restaurantId: id}, `Run ${typed(name)} on Grapevine.`),
    h('p', {class: 'hint'}, 'You can withdraw this invitation under ', h('a', {href: address('invite')}, 'Invite'), '.')]);
  const dismiss = owner => action('Remove owner', 'dismiss', said, async () => {
    if (await confirmed(`Remove ${typed(owner)} as owner of ${typed(name)}?`, 'The restaurant stays open and its staff keep their access. You can then invite a new owner.', 'Remove owner', 'Keep owner')) {
      await put(`/v1/restaurants/${encodeURIComponent(id)}/owner`, {account: null});
      show(null);
    }
  });
  const show = owner => fill(owned, owner ? [h('span', {}, 'Owner: ', h('a', {href: address('find', '', {q: owner})}, h('bdi', {}, owner))), dismiss(owner)] : invite);
  return [
    h('h3', {}, h('bdi', {}, name), !listed && h('span', {class: 'tag warn'}, 'Unlisted')),
    h('p', {class: 'soft'}, parts(street, postcode)), phone && h('p', {}, ringing(phone)),
    h('p', {class: 'actions'}, h('a', {href: address('find', id), 'data-do': 'orders'}, 'Search orders'), h('a', {href: `/kitchen${address('inbox', id)}`}, 'Open kitchen'),
      action('Stripe account', 'stripe-account', said, () => stripeAccountForm(id))),
    show(firstOwner), said,
  ];
}
