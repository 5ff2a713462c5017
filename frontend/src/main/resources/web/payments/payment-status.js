// Describes an order's payment status to the customer.

import {h, notice} from '../shared/dom.js';
import {endedUnpaid, isOver, money} from '../shared/format.js';
import {isNoLongerPaid, overpaid, toCollect} from './due.js';
import {receiptLink, refundList, refundsInBrief} from './refunds.js';
import {where, whereAndHow} from './methods.js';

const isLost = ({status}) => isOver(status) && status !== 'COMPLETED';

const OF_A_HOLD = {
  HELD: 'The amount held on your card will be returned to you.',
  RELEASING: 'You will not be charged. The hold on your card is being released.',
  RELEASED: 'You have not been charged. The hold on your card has been released, but your bank may still show it for a few days.',
};

/** For the order's page. An order that awaits its payment has a panel of its own. */
export function paymentStatus(order) {
  const text = sentences(order).filter(Boolean).join(' ');
  return [
    isNoLongerPaid(order) ? notice('warn', h('p', {id: 'how-to-pay'}, lapsed(order))) : text && h('p', {id: 'how-to-pay'}, text),
    order.unpaidPence > 0 && notice('warn', h('p', {}, `${money(order.unpaidPence)} of this order is unpaid because the online payment was released or refunded.`)),
    refundList(order),
    order.owedPence > 0 && notice('bad', h('p', {id: 'owed'}, `The restaurant owes you ${money(order.owedPence)}. Contact them to arrange a refund another way.`)),
    overpaid(order) > 0 && notice('warn', h('p', {id: 'overpaid'}, `The order was corrected after you paid. The restaurant owes you ${money(overpaid(order))}.`)),
    receiptLink(order) && h('p', {}, receiptLink(order)),
  ];
}

const lapsed = order => [
  order.payment.online === 'TAKEN' ? 'Your online payment was refunded.' : 'The hold on your card has ended, and you have not been charged.',
  ` Pay ${where(order.service)} instead: `, h('strong', {}, money(toCollect(order))), '.'];

function sentences(order) {
  const {method, online, onlinePence, takenPence} = order.payment ?? {};
  if (isLost(order)) {
    return [online === 'UNPAID' ? 'You have not been charged.' : online === 'TAKEN' ? `Paid online: ${money(takenPence)}.` : OF_A_HOLD[online]];
  }
  if (order.status === 'COMPLETED' && toCollect(order) > 0) {
    return [`Paid ${order.service === 'DELIVERY' ? 'at the door' : 'at the counter'}: ${money(toCollect(order))}.`, OF_A_HOLD[online]];
  }
  if (method !== 'ONLINE') {
    return [toCollect(order) > 0 ? `You pay ${whereAndHow(order.service, method)}: ${money(toCollect(order))}.` : 'There is nothing to pay.', OF_A_HOLD[online]];
  }
  if (online === 'HELD') {
    const isReady = ['READY', 'OUT_FOR_DELIVERY', 'COMPLETED'].includes(order.status);
    return isReady ? [`${money(order.totalPence)} is being charged to your card.`]
      : [`${money(onlinePence)} is held on your card.`, `${onlinePence > order.totalPence ? `Only ${money(order.totalPence)}` : 'It'} will be charged when your food is ready.`];
  }
  return [online === 'TAKEN' ? `Paid online: ${money(takenPence)}.` : OF_A_HOLD[online]];
}

/** A few words for the list of orders. Empty if the status says it all. */
export function briefPaymentStatus(order) {
  const {method, online} = order.payment ?? {};
  const back = refundsInBrief(order);
  return [
    order.status === 'AWAITING_PAYMENT' || endedUnpaid(order) ? ''
      : !isOver(order.status) && toCollect(order) > 0 ? `Pay ${money(toCollect(order))} ${whereAndHow(order.service, method)}${isNoLongerPaid(order) ? ' instead' : ''}`
        : {HELD: 'Held on your card', TAKEN: !back && 'Paid online', RELEASING: 'Card hold being released', RELEASED: 'Card hold released'}[online],
    back,
  ].filter(Boolean).join(' · ');
}
