// Lists orders that expired, were cancelled by someone else, turned out to be unpaid or overpaid, or were lost with a server. They
// stay on the kitchen board until someone dismisses them.

import {isCrossed, isShort, overpaid} from '../payments/due.js';
import {markedNumber} from '../payments/test-orders.js';
import {get, onCommand, post, wasRestored} from '../shared/api.js';
import {call} from '../shared/dish-facts.js';
import {button, fill, h, trying} from '../shared/dom.js';
import {dishName, money, when} from '../shared/format.js';
import {isOffline, onOfflineChange} from '../shared/frontends.js';
import {labelled, t, tParts} from '../shared/i18n.js';
import {reasonText} from '../shared/reasons.js';
import {read, write} from '../shared/store.js';
import {lastStep, linesLeft} from './cards.js';
import {kitchenDish} from './kitchen-lines.js';
import {atThisStation, stationAt} from './kitchen-station.js';

const LOST = ['EXPIRED', 'REJECTED', 'CANCELLED', 'DELIVERY_FAILED'];
const OUTCOMES = {
  EXPIRED: t('expired because it was not accepted in time'),
  REJECTED: t('declined by the restaurant'),
  CANCELLED: t('cancelled by the system'),
  'CANCELLED customer': t('cancelled by the customer'),
  'CANCELLED restaurant': t('cancelled by the restaurant'),
  'CANCELLED operator': t('cancelled by the operator'),
  DELIVERY_FAILED: t('could not be delivered'),
};
const LIMIT = 50;
const SHOWN_MILLIS = 12 * 3_600_000;
const REMEMBERED_MAX = 200;
/** The counter offers "Undo" for 15 seconds, and may then ask a question. */
const UNDONE_MILLIS = 30_000;

/** What the board showed last. It outlasts the view, so that an order is missed that left while somebody edited the menu. */
let board = {path: '', known: new Map(), lost: new Map()};

/** Whether this page may have the only copy of orders that a restore has lost. It finds those out only while the board is shown. */
export const mayHoldLostOrders = () => [...board.lost.values()].some(({id, isGone}) => isGone && !read('seen', []).includes(id))
  || (wasRestored() && board.known.size > 0 && !document.getElementById('lost'));

const markSeen = ids => write('seen', [...read('seen', []), ...ids].slice(-REMEMBERED_MAX));

/** For orders that this page has ended itself. */
export function dismissEnded(ids) {
  markSeen(ids);
  board.show?.();
}

/** Whether somebody has to look at the money of an order that was handed over. */
const isAmiss = order => order.unpaidPence > 0 || isCrossed(order) || (order.status === 'COMPLETED' && overpaid(order) > 0);

/** This station's dishes in an order that was cancelled or voided. They may be on the grill, even if nobody has tapped the card. */
const calledOffHere = order => order.status === 'CANCELLED' && stationAt(order.restaurantId) ? linesLeft(atThisStation(order)) : [];

/** A sale that the counter voided at once, before any cook had started it. A station has rung for its dishes by then, so it is told. */
const isUndone = order => order.atCounter && order.status === 'CANCELLED' && overpaid(order) === 0 && !order.events.some(event => event.status === 'PREPARING')
  && calledOffHere(order).length === 0
  && Date.parse(lastStep(order)?.at) - Date.parse(order.placedAt) < UNDONE_MILLIS;

// What this page did itself is no news. The stream can have told of it before the answer. But a hand-over can find its order ended.
onCommand((order, command) => {
  if (!['collect', 'deliver'].includes(command)) {
    LOST.includes(order.status) && dismissEnded([order.id]);
  } else if (isAmiss(order) || overpaid(order) > 0) {
    write('seen', read('seen', []).filter(id => id !== order.id));
    board.keep?.([order]);
  }
});

/**
 * The list of lost orders; see(orders) takes all open ones that the server has listed, and asks what has become of those that have left.
 *
 * @param ended is called with each order that has left
 */
export function lostOrders(path, leaving, ended) {
  board = board.path === path ? board : {path, known: new Map(), lost: new Map()};
  const {known, lost} = board;
  const asked = new Set();
  const element = h('div', {id: 'lost', 'aria-live': 'polite'});
  let open = new Set();
  const show = () => {
    const seen = new Set(read('seen', []));
    const left = [...lost.values()].filter(order => !seen.has(order.id) && !open.has(order.id)).reverse();
    const dismiss = orders => {
      markSeen(orders.map(order => order.id));
      show();
    };
    fill(element, left.length > 0 && h('section', {class: 'lost', 'aria-label': t('Missed, cancelled and unpaid orders')},
      h('ul', {class: 'plain'}, left.map(order => h('li', {'data-lost': order.id},
        h('span', {}, doNotMake(order), tParts('{{number}}, placed {{time}}: {{outcome}}', {number: h('strong', {}, markedNumber(order)), time: when(order.placedAt), outcome: why(order)}), callerOf(order)),
        order.status === 'EXPIRED' && !order.erased && !order.test && reentering(order, () => dismiss([order])),
        button(t('Dismiss'), () => dismiss([order]), {class: 'quiet tiny', 'aria-label': t('Dismiss {{number}}', {number: order.number})})))),
      left.length > 1 && button(t('Dismiss all'), () => dismiss(left), {class: 'quiet tiny', id: 'dismiss-all'})));
  };
  board.show = show;
  const keep = orders => {
    orders.forEach(order => lost.set(order.id, order));
    [...lost.keys()].slice(0, -REMEMBERED_MAX).forEach(id => lost.delete(id));
    show();
  };
  board.keep = keep;
  const ask = async id => {
    asked.add(id);
    try {
      const order = await get(`/v1/orders/${encodeURIComponent(id)}`, {signal: leaving});
      open.has(id) || known.delete(id);
      ended(order);
      ((LOST.includes(order.status) && !isUndone(order)) || isAmiss(order)) && keep([order]);
    } catch (problem) {
      // Otherwise it asks again at the next change, and the banner reports connection problems.
      if (problem.code === 'ORDER_UNKNOWN' && wasRestored()) {
        keep([{...known.get(id), isGone: true}]);
        known.delete(id);
      }
    }
    asked.delete(id);
  };
  // Those that were lost before the page was opened, or while it had no connection.
  const catchUp = () => isOffline() || get(`${path}/orders?status=all&limit=${LIMIT}`, {signal: leaving}).then(({items}) => keep(items.filter(isNews).reverse()), () => {});
  onOfflineChange(catchUp, leaving);
  catchUp();
  return {
    element,
    see(orders) {
      open = new Set(orders.map(order => order.id));
      orders.forEach(order => known.set(order.id, order));
      [...known.keys()].filter(id => !open.has(id) && !asked.has(id)).forEach(ask);
      // After a merge, a lost order can be open again.
      if ([...lost.keys()].filter(id => open.has(id) && lost.delete(id)).length > 0) {
        show();
      }
    },
  };
}

function doNotMake(order) {
  const dishes = calledOffHere(order).map(line => `${line.quantity} × ${kitchenDish(line).name}`).join(', ');
  return dishes && h('strong', {class: 'called-off'}, t('Do not make: {{dishes}}', {dishes}));
}

/** The customer of an expired order may still want it. */
const callerOf = ({status, deliverTo}) => status === 'EXPIRED' && deliverTo && [' ', h('bdi', {}, deliverTo.name), deliverTo.phone && [' · ', call(deliverTo.phone)]];

function reentering(order, done) {
  const said = h('div');
  return [button(t('Enter as telephone order'), () => trying(said, () => post(`/v1/orders/${encodeURIComponent(order.id)}/reenter`, {}).then(done)),
    {class: 'tiny', 'data-do': 'reenter'}), said];
}

const isNews = order => (isAmiss(order) || (LOST.includes(order.status) && lastStep(order)?.by !== 'restaurant'))
  && Date.now() - Date.parse(lastStep(order)?.at) < SHOWN_MILLIS;

function why(order) {
  // This page has the only copy now.
  if (order.isGone) {
    return t('lost when the server failed. Call the customer: {{details}}',
      {details: [order.deliverTo?.name, order.deliverTo?.phone, ...order.lines.map(line => `${line.quantity} × ${dishName(line)}`)].filter(Boolean).join(', ')});
  }
  const unpaid = order.unpaidPence > 0 && (isShort(order) ? t('NOT PAID: {{amount}}', {amount: money(order.unpaidPence)})
    : t('handed over as paid, but {{amount}} was released or refunded.', {amount: money(order.unpaidPence)}));
  const {by, reason} = lastStep(order) ?? {};
  const what = OUTCOMES[`${order.status} ${by}`] ?? OUTCOMES[order.status];
  const outcome = isCrossed(order) ? t('changed just as it was handed over or cancelled. Check what the customer got and paid.')
    : !unpaid && what && (reason ? labelled(what, reasonText(reason)) : `${what}.`);
  return [outcome, unpaid, overpaid(order) > 0 && t('OVERPAID: {{amount}}', {amount: money(overpaid(order))})].filter(Boolean).join(' ');
}
