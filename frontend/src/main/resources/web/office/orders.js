// The operator's order cards, and the lists of stuck orders.

import {cancelForm, commander, courierOf, linesOf} from '../orders/cards.js';
import {corrections} from '../orders/corrections.js';
import {dueMark, moneyTrouble} from '../payments/due.js';
import {receiptLink, refundPanel} from '../payments/refunds.js';
import {get} from '../shared/api.js';
import {fill, h, parts} from '../shared/dom.js';
import {addressLines, clock, ERASED, isOver, money, statusOf, when} from '../shared/format.js';
import {labelled, t, tParts} from '../shared/i18n.js';
import {reasonText} from '../shared/reasons.js';
import {address} from '../shared/router.js';
import {ringing, saying, sought} from './parts.js';

/** The reason, the title, and the hints for the operator of a marketplace and for the owner of a single restaurant. */
const STUCK = [
  ['UNANSWERED', t('Unanswered'), t('Waiting for three minutes or more. Ring the restaurant, and pause it if nobody answers.'),
    t('Waiting for three minutes or more. Accept or reject them in the kitchen.')],
  ['NO_COURIER', t('Ready without a driver'), t('Ring the restaurant: it can assign one of its own drivers or deliver the order itself.'),
    t('In the kitchen, assign a driver or deliver the order yourself.')],
  ['LATE', t('Late'), t('Past the estimated time shown to the customer. Ring the restaurant, then update the customer.'),
    t('Past the estimated time shown to the customer. Let the customer know.')],
];

export async function stuckOrders(isSingle, leaving) {
  const hasDrivers = !isSingle || await delivers(leaving).catch(() => true);
  return STUCK.filter(([reason]) => hasDrivers || reason !== 'NO_COURIER').map(([reason, title, forOperator, forOwner]) => sought({
    id: reason.toLowerCase(), title, hint: isSingle ? forOwner : forOperator, kind: 'stuck', query: {reason}, leaving,
    counted: count => t('{{count}} open orders', {count}), none: t('None._results'),
    card: orderCard(leaving), later: (one, other) => one.placedAt.localeCompare(other.placedAt),
  }));
}

/** False only if the operator owns one restaurant, and it offers collection only. */
async function delivers(signal) {
  const {restaurants} = await get('/v1/sessions', {signal});
  return restaurants.length !== 1 || (await get(`/v1/restaurants/${encodeURIComponent(restaurants[0])}/profile`, {signal})).delivery;
}

/**
 * Returns what makes the cards of one list. They ask for each restaurant's phone once.
 *
 * @param more (order) => what stands at the foot of its card
 */
export function orderCard(leaving, more = () => null) {
  const phones = new Map();
  const phoneOf = id => {
    phones.has(id) || phones.set(id, get(`/v1/restaurants/${encodeURIComponent(id)}/profile`, {signal: leaving}));
    return phones.get(id).then(({phone}) => phone ? ringing(phone) : t('no phone number'), () => t('could not load the phone number'));
  };
  return first => {
    const card = h('div');
    const said = saying();
    const show = order => {
      refunds.show(order);
      return fill(card, facts(order), isOver(order.status) ? actions(order, receiptLink(order)) : help(order, command, phoneOf),
        order.status === 'COMPLETED' && corrections(order, command), said, refunds, more(order));
    };
    const refunds = refundPanel(first.id, show);
    const command = commander(first.id, said, show);
    return show(first);
  };
}

function facts(order) {
  const to = order.deliverTo;
  const isDelivery = order.service === 'DELIVERY';
  const reason = !order.erased && isOver(order.status) && order.events.filter(event => event.reason && event.status === order.status).pop()?.reason;
  return [
    h('h3', {}, order.number, h('bdi', {}, order.restaurantName)),
    h('p', {class: 'stands'}, statusOf(order), reason && [labelled(''), h('bdi', {}, reasonText(reason))]),
    h('p', {class: 'soft'}, [t('Placed {{time}}', {time: when(order.placedAt)}), order.answerBy && t('expires {{time}}', {time: when(order.answerBy)}),
      expected(order), money(order.totalPence), courierOf(order)].filter(Boolean).join(' · ')),
    h('p', {}, dueMark(order)), moneyTrouble(order),
    order.erased ? h('p', {class: 'soft'}, ERASED) : h('p', {}, parts(to?.name, ...(isDelivery ? addressLines(to ?? {}, order.postcode) : [t('collection')]))),
    to?.phone && h('p', {}, tParts('Customer: {{phone}}', {phone: ringing(to.phone)})),
    h('details', {}, h('summary', {}, t('Dishes')), linesOf(order)),
  ];
}

/** Where the way is not known, the times say only when the food leaves. */
function expected({arrival, status}) {
  if (!arrival || (arrival.travelUnknown && status === 'OUT_FOR_DELIVERY')) {
    return '';
  }
  const time = clock(arrival.to);
  return arrival.travelUnknown ? t('to leave by {{time}}', {time}) : t('expected by {{time}}', {time});
}

const actions = (order, ...more) =>
  h('p', {class: 'actions'}, !order.erased && h('a', {href: `/kitchen${address('order', order.id)}`}, t('Notes and messages')), more);

function help(order, command, phoneOf) {
  const phone = h('span', {}, '…');
  phoneOf(order.restaurantId).then(found => fill(phone, found));
  const cancel = cancelForm(order, command);
  return [h('p', {}, tParts('Restaurant: {{phone}}', {phone})),
    actions(order, h('a', {href: `/kitchen${address('hours', order.restaurantId)}`}, t('Pause restaurant')), cancel.open), cancel.form];
}
