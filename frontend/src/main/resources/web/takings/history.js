// The kitchen's History view, which searches past orders, and the list of orders that it shares with the Money view.

import {settings} from '../orders/kitchen-accept.js';
import {openOrder} from '../orders/kitchen-order.js';
import {methodLabel} from '../payments/methods.js';
import {isRefundable, refundsInBrief} from '../payments/refunds.js';
import {get, withQuery} from '../shared/api.js';
import {button, field, fill, h, submitted, trying} from '../shared/dom.js';
import {dishName, ERASED, money, statusText, when} from '../shared/format.js';
import {today} from '../shared/opening.js';
import {inSteps} from '../shared/paged.js';
import {may, mayRefund} from '../shared/rights.js';
import {address, progress} from '../shared/router.js';

const ORDERS_AT_ONCE = 10;

export function historyView({argument: id, leaving}) {
  const path = `/v1/restaurants/${encodeURIComponent(id)}`;
  const recent = h('section', {class: 'panel'}, h('h2', {}, 'Today’s orders'), ordersOf(path, {from: today(), to: today()}, leaving));
  return [h('h1', {}, 'Order history'),
    may('MANAGE', id) && h('p', {class: 'soft'}, 'Takings, VAT and downloads are under ', h('a', {href: address('money', id)}, 'Money'), '.'),
    finding(path, leaving, () => recent.remove()), recent];
}

/** @param started is called when a search starts */
function finding(path, leaving, started) {
  const words = field('Number, name, phone or dish', {id: 'find', required: true, minlength: 2, autocomplete: 'off'});
  const found = h('ul', {class: 'plain', id: 'found', 'aria-live': 'polite'});
  const more = h('p');
  const look = async cursor => {
    fill(more, progress('Searching…'));
    await trying(more, async () => {
      const page = await get(withQuery(`${path}/orders/search`, {q: words.input.value.trim(), cursor}), {signal: leaving});
      found.append(...page.items.map(order => row(order)));
      fill(more, found.childElementCount === 0 && 'Nothing found. ',
        page.nextCursor && button('Search older orders', () => look(page.nextCursor), {id: 'older'}));
    });
  };
  return h('form', {class: 'panel', onsubmit: submitted(() => {
    started();
    fill(found);
    look('');
  })}, h('h2', {}, 'Find an order'), words, h('p', {class: 'actions'}, h('button', {type: 'submit', class: 'main'}, 'Search')), found, more);
}

/**
 * The orders of a period, the newest first.
 *
 * @param changed is called when an order has changed while it was open
 */
export function ordersOf(path, period, leaving, changed) {
  const list = h('div', {id: 'orders'});
  const load = cursor => get(withQuery(`${path}/orders/search`, {...period, cursor}), {signal: leaving});
  trying(list, async () => fill(list, await inSteps(ORDERS_AT_ONCE, load, order => row(order, changed), 'No orders.')));
  return list;
}

function row(first, changed) {
  let order = first;
  const words = h('div');
  const total = h('strong');
  const open = () => {
    const opened = openOrder(order, settings().minutes);
    opened.closed.then(() => {
      if (JSON.stringify(opened.order()) !== JSON.stringify(order)) {
        order = opened.order();
        show();
        changed?.();
      }
    });
    return opened;
  };
  const refund = button('Refund', () => open().startRefund(),
    {class: 'quiet', 'data-do': 'start-refund', 'aria-haspopup': 'dialog', 'aria-label': `Refund order ${order.number}`});
  const show = () => {
    fill(words, brief(order));
    total.textContent = money(order.totalPence);
    refund.hidden = !mayRefund(order.restaurantId) || !isRefundable(order);
  };
  show();
  return h('li', {class: 'past-order', 'data-order': order.id},
    button(order.number, open, {class: 'quiet', 'data-do': 'open', 'aria-haspopup': 'dialog'}), words, total, refund);
}

const brief = order => [
  h('p', {}, h('bdi', {}, order.erased ? ERASED : order.deliverTo?.name ?? 'No name'),
    [when(order.placedAt), statusText(order.status), methodLabel(order.payment?.method, order.service), refundsInBrief(order), order.byTelephone && 'By telephone']
      .filter(Boolean).map(text => ` · ${text}`).join('')),
  h('p', {class: 'soft small'}, order.lines.filter(line => line.quantity > 0).map(line => `${line.quantity} × ${dishName(line)}`).join(', ')),
];
