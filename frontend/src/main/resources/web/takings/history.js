// The kitchen's History view, which searches past orders, and the list of orders that it shares with the Money view.

import {serviceOf} from '../orders/cards.js';
import {settings} from '../orders/kitchen-accept.js';
import {openOrder} from '../orders/kitchen-order.js';
import {mayVoid} from '../payments/kitchen-correct.js';
import {methodLabel} from '../payments/methods.js';
import {isRefundable, refundsInBrief} from '../payments/refunds.js';
import {markedNumber} from '../payments/test-orders.js';
import {get, withQuery} from '../shared/api.js';
import {button, field, fill, h, submitted, trying} from '../shared/dom.js';
import {dishName, ERASED, money, statusText, when} from '../shared/format.js';
import {t, taxName, tParts} from '../shared/i18n.js';
import {today} from '../shared/opening.js';
import {inSteps} from '../shared/paged.js';
import {may, mayRefund} from '../shared/rights.js';
import {address, progress} from '../shared/router.js';
import {authorsText} from './authors.js';

const ORDERS_AT_ONCE = 10;

export function historyView({argument: id, leaving}) {
  const path = `/v1/restaurants/${encodeURIComponent(id)}`;
  const recent = h('section', {class: 'panel'}, h('h2', {}, t('Today’s orders')), ordersOf(path, {from: today(), to: today()}, leaving));
  return [h('div', {class: 'title-row'}, h('h1', {}, t('Order history')),
    may('MANAGE', id) && h('p', {class: 'soft'}, tParts('Takings, {{tax}} and downloads are under {{link}}.',
      {tax: taxName(), link: h('a', {href: address('money', id)}, t('Money'))}))),
    finding(path, leaving, () => recent.remove()), recent];
}

/** @param started is called when a search starts */
function finding(path, leaving, started) {
  const words = field(t('Number, name, phone or dish'), {id: 'find', required: true, minlength: 2, maxlength: 100, autocomplete: 'off'});
  const found = h('ul', {class: 'plain', id: 'found', 'aria-live': 'polite'});
  const more = h('div');
  const look = async cursor => {
    fill(more, progress(t('Searching…')));
    await trying(more, async () => {
      const page = await get(withQuery(`${path}/orders/search`, {q: words.input.value.trim(), cursor}), {signal: leaving});
      found.append(...page.items.map(order => row(order)));
      fill(more, found.childElementCount === 0 && [t('Nothing found.'), ' '],
        page.nextCursor && button(t('Search older orders'), () => look(page.nextCursor), {id: 'older'}));
    });
  };
  return h('section', {class: 'panel'}, h('h2', {}, t('Find an order')), h('form', {class: 'one-field', onsubmit: submitted(() => {
    started();
    fill(found);
    look('');
  })}, words, h('p', {class: 'actions'}, h('button', {type: 'submit', class: 'main'}, t('Search_verb')))), found, more);
}

/**
 * The orders of a period, the newest first.
 *
 * @param changed is called when an order has changed while it was open
 */
export function ordersOf(path, period, leaving, changed) {
  const list = h('div', {id: 'orders'});
  const load = cursor => get(withQuery(`${path}/orders/search`, {...period, cursor}), {signal: leaving});
  trying(list, async () => fill(list, await inSteps(ORDERS_AT_ONCE, load, order => row(order, changed), t('No orders.'))));
  return list;
}

function row(first, changed) {
  let order = first;
  const words = h('div');
  const total = h('strong');
  const open = () => {
    const opened = openOrder(order, settings().minutes, true);
    opened.closed.then(() => {
      if (JSON.stringify(opened.order()) !== JSON.stringify(order)) {
        order = opened.order();
        show();
        changed?.();
      }
    });
    return opened;
  };
  const refund = button(t('Refund_verb'), () => open().startRefund(),
    {class: 'quiet', 'data-do': 'start-refund', 'aria-haspopup': 'dialog', 'aria-label': t('Refund order {{number}}', {number: order.number})});
  const voiding = button(t('Void sale'), () => open().startVoid(), {class: 'quiet', 'data-do': 'start-void', 'aria-haspopup': 'dialog'});
  const show = () => {
    fill(words, brief(order));
    total.textContent = money(order.totalPence);
    voiding.hidden = !mayVoid(order);
    refund.hidden = !mayRefund(order.restaurantId) || !isRefundable(order);
  };
  show();
  return h('li', {class: 'entry past-order', 'data-order': order.id},
    button(markedNumber(order), open, {class: 'quiet', 'data-do': 'open', 'aria-haspopup': 'dialog'}), words, h('span', {class: 'giving-back'}, voiding, refund), total);
}

const methodsOf = ({payments, payment, service}) =>
  [...new Set((payments?.length > 1 ? payments : [payment]).map(each => methodLabel(each?.method, service)))].filter(Boolean).join(' + ');

const brief = order => [
  h('p', {}, h('bdi', {}, order.erased ? ERASED : order.deliverTo?.name ?? (order.atCounter ? serviceOf(order) : t('No name'))),
    [order.atCounter && (order.erased || order.deliverTo?.name) && serviceOf(order),
      when(order.placedAt), statusText(order.status), methodsOf(order), refundsInBrief(order), order.byTelephone && t('By telephone')]
      .filter(Boolean).map(text => ` · ${text}`).join('')),
  h('p', {class: 'soft small'}, order.lines.filter(line => line.quantity > 0).map(line => `${line.quantity} × ${dishName(line)}`).join(', '),
    authorsText(order.authors) && ` · ${authorsText(order.authors)}`),
];
