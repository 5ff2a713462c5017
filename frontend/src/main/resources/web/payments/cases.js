// The list of payment issues that need attention, and a notice that links to the list.

import {get, newKey, post, withQuery} from '../shared/api.js';
import {button, complaint, confirmed, every, fill, h, notice} from '../shared/dom.js';
import {money, when} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {paged} from '../shared/paged.js';
import {caseWords} from './case-words.js';
import {askRepayment, refundList, refundState} from './refunds.js';
import {surprisePanel} from './surprise.js';
import {markedNumber} from './test-orders.js';

const LOOK_MILLIS = 60_000;

/**
 * @param path that of the office's list, or of a restaurant's
 * @param viewOrder (orderId) => the link or button that shows the order, where it can be refunded
 */
export async function casesPanel(path, viewOrder, leaving) {
  const page = cursor => get(withQuery(path, {cursor}), {signal: leaving});
  const row = order => h('li', {class: 'panel ticket', 'data-id': order.orderId},
    h('h3', {}, markedNumber(order), h('bdi', {}, order.restaurantName ?? order.restaurantId ?? t('Unknown order'))),
    h('p', {class: 'soft small'}, t('Since {{time}}', {time: when(order.since)}), order.restaurantName && [' · ', viewOrder(order.orderId)]),
    order.cases.map(found => oneCase(path, order, found)));
  return h('section', {id: 'cases', 'aria-labelledby': 'cases-title'}, h('h2', {id: 'cases-title'}, t('Payment issues')),
    paged(await page(), page, row, t('No payments need attention.')));
}

function oneCase(path, order, found) {
  const [what, advice] = caseWords(found, order);
  const key = newKey();
  const said = h('div', {'aria-live': 'polite', tabindex: '-1'});
  const isOwed = found.kind === 'OWED';
  const story = h('div', {}, h('p', {class: 'typed'}, h('strong', {}, what)), h('p', {}, advice));
  if (found.kind === 'SURPRISE') {
    return h('div', {'data-kind': found.kind}, surprisePanel(order.orderId, story, ({refunds}) => refundList({payment: {refunds}})));
  }
  const ask = async () => isOwed ? askRepayment(found.pence)
    : await confirmed(t('Mark this issue as resolved?'), t('It will be removed from the restaurant’s list and the operators’ list. No money will be sent.'), t('Yes, it is resolved'), t('Not yet'))
      && {orderId: order.orderId, caseId: found.id};
  const target = isOwed ? `/v1/orders/${encodeURIComponent(order.orderId)}/refunds/${encodeURIComponent(found.about)}/repaid` : `${path}/tick-off`;
  const tick = button(isOwed ? t('Mark as refunded manually') : t('Mark as resolved'), async () => {
    const body = await ask();
    if (body) {
      await post(target, body, {key}).then(() => {
        tick.remove();
        isOwed && fill(story, h('p', {}, t('Refund of {{amount}}: {{state}}', {amount: money(found.pence), state: refundState('BY_HAND')})));
        fill(said, notice('good', h('p', {}, t('Resolved.')))).focus();
      }, problem => fill(said, complaint(problem)));
    }
  }, {class: 'quiet', 'data-do': 'tick-off'});
  return h('div', {'data-kind': found.kind}, story, h('p', {class: 'actions'}, tick), said);
}

/** Empty while the list is. */
export function casesNotice(path, href, leaving, id = 'money-cases') {
  const element = h('div');
  watchCases(path, leaving, words => element.textContent === words || fill(element, words && notice('warn', h('p', {id}, h('a', {href}, words)))));
  return element;
}

/** Tells how many orders have an issue; with an empty text if none has. A page may stay open all day, so this asks again. */
export function watchCases(path, leaving, tell) {
  // The list itself says why it cannot be read. Until then, the last answer stands.
  const look = () => get(path, {signal: leaving}).then(({items, nextCursor}) => tell(items.length === 0 ? ''
    : nextCursor ? t('Payment needs attention on more than {{count}} orders.', {count: items.length})
      : t('Payment needs attention on {{count}} orders.', {count: items.length})), () => {});
  every(LOOK_MILLIS, look, leaving);
  look();
}
