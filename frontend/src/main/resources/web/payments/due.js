// An order's payment status for the staff who hand over the food: paid, or the amount to take.

import {h, notice} from '../shared/dom.js';
import {isOver, money} from '../shared/format.js';

const HOW = {CASH: 'cash', CARD_AT_DOOR: 'card'};

/** A front end of an earlier release does not say it, and knows only the door. */
export const toCollect = order => order.toCollectPence ?? order.totalPence;

/** The API's `paid` is also true of a completed order whose money was collected at the door. */
export const isPaidOnline = order => order.paid === true && toCollect(order) === 0 && order.payment?.onlinePence > 0;

/** Whether it came in as paid, and its hold has ended or its money has gone back since. */
export const isNoLongerPaid = order => order.payment?.method === 'ONLINE' && Boolean(order.payment.openedAt) && toCollect(order) > 0 && !isOver(order.status);

/** What was collected at the door. An operator's correction does not change it. */
export const collected = order => order.payment?.collectedPence ?? (order.status === 'COMPLETED' ? toCollect(order) : 0);

/** What people have refunded, or tried to. Automatic refunds are taken off onlinePence already. */
export const refundedPence = order => (order.payment?.refunds ?? [])
  .filter(refund => !refund.automatic && refund.state !== 'STOPPED').reduce((sum, refund) => sum + refund.pence, 0);

/** What was collected at the door beyond the corrected total, and is not given back yet. */
export function overpaid(order) {
  const duePence = order.status === 'COMPLETED' ? Math.max(0, order.totalPence - (order.payment?.onlinePence ?? 0)) : 0;
  return Math.max(0, collected(order) - duePence - refundedPence(order));
}

/** PAID, or the sum with its way if one is stated. Empty if nothing will be handed over. */
export function dueText(order) {
  const how = HOW[order.payment?.method];
  if (order.status === 'AWAITING_PAYMENT' || (isOver(order.status) && order.status !== 'COMPLETED')) {
    return '';
  }
  if (order.unpaidPence > 0) {
    return `NOT PAID: ${money(order.unpaidPence)}`;
  }
  if (isPaidOnline(order)) {
    return 'PAID';
  }
  if (toCollect(order) === 0) {
    return 'Nothing to pay';
  }
  if (isNoLongerPaid(order)) {
    return `NO LONGER PAID: ${money(toCollect(order))} to pay`;
  }
  return `${order.status === 'COMPLETED' ? 'Paid' : 'To pay:'} ${money(toCollect(order))}${how ? `, ${how}` : ''}`;
}

const COLLECT = {CASH: sum => `Collect ${sum} in cash`, CARD_AT_DOOR: sum => `Collect ${sum} by card`};

/** What a driver has to collect at the door. */
export function collectMark(order) {
  if (isOver(order.status)) {
    return dueMark(order);
  }
  const sum = money(toCollect(order));
  if (isNoLongerPaid(order)) {
    return h('strong', {class: 'due bad'}, `NO LONGER PAID: collect ${sum}`);
  }
  return isPaidOnline(order) ? h('strong', {class: 'due paid'}, 'PAID: collect nothing')
    : h('strong', {class: 'due'}, toCollect(order) === 0 ? 'Nothing to collect' : COLLECT[order.payment?.method]?.(sum) ?? `Collect ${sum}`);
}

export function dueMark(order) {
  const kind = order.unpaidPence > 0 || isNoLongerPaid(order) ? 'bad' : isPaidOnline(order) ? 'paid' : '';
  return dueText(order) ? h('strong', {class: `due ${kind}`}, dueText(order)) : null;
}

/** What somebody has to act on, in whole sentences. */
export function moneyTrouble(order) {
  const all = [
    isNoLongerPaid(order) && `The online payment for this order no longer covers it. Take ${money(toCollect(order))} when you hand it over.`,
    order.unpaidPence > 0 && `Unpaid order: it was handed over as paid, but ${money(order.unpaidPence)} was released or refunded.`,
    overpaid(order) > 0 && `The order was corrected after it was paid. Refund the customer ${money(overpaid(order))}, and record the refund.`,
    order.owedPence > 0 && `A refund has failed. The restaurant owes the customer ${money(order.owedPence)}.`,
    order.payment?.dispute && `The customer has disputed the payment. Status in Stripe: ${order.payment.dispute.replaceAll('_', ' ')}.`,
  ].filter(Boolean);
  return all.length > 0 ? notice('bad', all.map(text => h('p', {class: 'money-trouble'}, text))) : null;
}
