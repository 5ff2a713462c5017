// The operator's search for restaurants, accounts and orders.

import {get, put} from '../shared/api.js';
import {confirmed, field, fill, h, parts, select, submitted} from '../shared/dom.js';
import {typed} from '../shared/format.js';
import {t, tParts} from '../shared/i18n.js';
import {hasStatements} from '../shared/places.js';
import {address, go} from '../shared/router.js';
import {accountCard} from './accounts.js';
import {orderChoice} from './data-requests.js';
import {orderCard} from './orders.js';
import {action, issued, ringing, saying, sought} from './parts.js';
import {stripeAccountForm} from './stripe-account.js';

/** By the number of days: the name of the choice, and the words for an empty result. */
const PERIODS = new Map([
  ['1', [t('24 hours_period'), t('None in the last 24 hours.')]],
  ['7', [t('7 days_period'), t('None in the last 7 days.')]],
  ['31', [t('31 days_period'), t('None in the last 31 days.')]],
  ['366', [t('year_period'), t('None in the last year.')]],
  ['3660', [t('10 years_period'), t('None in the last 10 years.')]],
]);

/** With a restaurant's id, it searches only that restaurant's orders. */
export function searchBox(id = '', text = '', days = '1') {
  const said = field(t('Search for'), {id: 'q', type: 'search', value: text, maxlength: 100, autocomplete: 'off'},
    t('An order or receipt number, name, street, phone number or postcode.'));
  const find = () => go(address('find', id, {q: said.input.value.trim(), days: period.input.value}));
  const period = select(t('Orders from the last'), [...PERIODS].map(([value, [label]]) => [value, label]), days, null, {id: 'days'});
  return h('form', {class: 'panel editor', role: 'search', onsubmit: submitted(find)},
    h('div', {class: 'pair'}, said, period), h('button', {type: 'submit', class: 'main', id: 'find'}, t('Search_verb')));
}

export async function findView({argument: id, query, leaving}) {
  const q = query.get('q') ?? '';
  const days = PERIODS.has(query.get('days')) ? query.get('days') : '1';
  const choice = orderChoice();
  const orders = () => h('div', {}, sought({
    id: 'orders', title: t('Orders'), kind: 'orders', query: {q, days, restaurantId: id}, counted: count => t('{{count}} orders', {count}), leaving, none: PERIODS.get(days)[1],
    card: orderCard(leaving, choice.actions), later: (one, other) => other.placedAt.localeCompare(one.placedAt),
  }), choice.bar);
  if (id) {
    const {name} = await get(`/v1/restaurants/${encodeURIComponent(id)}/profile`, {signal: leaving});
    return [h('h1', {}, t('Orders at {{restaurant}}', {restaurant: typed(name)})), searchBox(id, q, days),
      h('p', {}, h('a', {href: address('find', '', {q, days})}, t('Search everywhere'))), h('div', {class: 'editor'}, orders())];
  }
  const hasTerms = await hasStatements();
  return [
    h('h1', {}, t('Search')), searchBox('', q, days),
    h('div', {class: 'columns'}, q && orders(),
      sought({id: 'restaurants', title: t('Restaurants'), kind: 'restaurants', query: {q}, counted: count => t('{{count}} restaurants', {count}),
        card: each => restaurantCard(each, hasTerms), none: t('None._results'), leaving}),
      sought({id: 'accounts', title: t('Accounts'), kind: 'accounts', query: {q}, counted: count => t('{{count}} accounts', {count}),
        card: accountCard, none: t('None._results'), leaving})),
  ];
}

function restaurantCard({id, name, address: street, postcode, phone, listed, owner: firstOwner}, hasTerms) {
  const said = saying();
  const owned = h('p', {class: 'actions'});
  const invite = action(t('Invite owner'), 'invite', said, async () => [
    await issued({purpose: 'OWNER', restaurantId: id}, t('Run {{restaurant}} on Grapevine.', {restaurant: typed(name)})),
    h('p', {class: 'hint'}, tParts('You can withdraw this invitation under {{link}}.', {link: h('a', {href: address('invite')}, t('Invite'))}))]);
  const dismiss = owner => action(t('Remove owner'), 'dismiss', said, async () => {
    if (await confirmed(t('Remove {{name}} as owner of {{restaurant}}?', {name: typed(owner), restaurant: typed(name)}),
      t('The restaurant stays open and its staff keep their access. You can then invite a new owner.'), t('Remove owner'), t('Keep owner'))) {
      await put(`/v1/restaurants/${encodeURIComponent(id)}/owner`, {account: null});
      show(null);
    }
  });
  const show = owner => fill(owned, owner
    ? [h('span', {}, tParts('Owner: {{name}}', {name: h('a', {href: address('find', '', {q: owner})}, h('bdi', {}, owner))})), dismiss(owner)] : invite);
  return [
    h('h3', {}, h('bdi', {}, name), !listed && h('span', {class: 'tag warn'}, t('Unlisted'))),
    h('p', {class: 'soft'}, parts(street, postcode)), phone && h('p', {}, ringing(phone)),
    h('p', {class: 'actions'}, h('a', {href: address('find', id), 'data-do': 'orders'}, t('Search orders')), h('a', {href: `/kitchen${address('inbox', id)}`}, t('Open kitchen')),
      hasTerms && h('a', {href: address('terms', id), 'data-do': 'terms'}, t('Terms_marketplace')),
      action(t('Stripe account'), 'stripe-account', said, () => stripeAccountForm(id))),
    show(firstOwner), said,
  ];
}
