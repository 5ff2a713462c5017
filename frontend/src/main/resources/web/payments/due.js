// An order's payment status for the staff who hand over the food: paid, or the amount to take.

import {h, notice} from '../shared/dom.js';
import {isOver, money} from '../shared/format.js';
import {t} from '../shared/i18n.js';

const HOW = {CASH: t('cash'), CARD_AT_DOOR: t('card')};

export const toCollect = order => order.toCollectPence;

/** The API's `paid` is also true of a completed order whose money was collected at the door. */
export const isPaidOnline = order => order.paid === true && toCollect(order) === 0 && order.payment?.onlinePence > 0;

/** What the customer's bank shows. `onlinePence` falls with each automatic refund, which the order lists too. */
export const chargedOnline = ({payment}) => payment.takenPence || payment.onlinePence;

export const isPaidAtCounter = order => Boolean(order.atCounter && order.payment?.method);

/** Whether dishes were added to an order that is paid online. */
export const isToppedUp = order => Boolean(order.amendments) && order.payment?.onlinePence > 0 && toCollect(order) > 0;

/** Whether it came in as paid, and its hold has ended or its money has gone back since. */
export const isNoLongerPaid = order => order.payment?.method === 'ONLINE' && Boolean(order.payment.openedAt) && toCollect(order) > 0 && !isOver(order.status)
  && !isToppedUp(order);

/** What staff have to give back. */
export const overpaid = order => order.balance?.overpaidPence ?? 0;

export const saleStandsText = order => order?.authors?.saleStands && t('This sale still counts, and its money stays in the till. Only a manager can give it back.');

export const removedDishesText = order => !order.authors?.saleStands && order.authors?.removedDishesCount
  && t('The removed dishes still count, and their money stays in the till. Only a manager can give it back.');

/** PAID, or the sum with its way if one is stated. Empty if nothing will be handed over. */
export function dueText(order) {
  if (order.test) {
    return t('TEST: do not cook or hand over');
  }
  const how = [...new Set(order.payment?.door?.recorded?.map(({method}) => method) ?? [order.payment?.method])].map(method => HOW[method]).filter(Boolean).join(' + ');
  if (order.status === 'AWAITING_PAYMENT' || (isOver(order.status) && order.status !== 'COMPLETED')) {
    return '';
  }
  if (order.unpaidPence > 0) {
    return t('NOT PAID: {{amount}}', {amount: money(order.unpaidPence)});
  }
  if (isPaidOnline(order)) {
    return t('PAID');
  }
  if (order.status !== 'COMPLETED' && order.payments?.length > 0 && toCollect(order) > 0 && !isNoLongerPaid(order)) {
    return t('Still to pay: {{amount}}', {amount: money(toCollect(order))});
  }
  if (isPaidAtCounter(order) && order.status !== 'COMPLETED') {
    return [t('PAID'), how].join(', ');
  }
  if (toCollect(order) === 0) {
    return t('Nothing to pay');
  }
  const amount = money(toCollect(order));
  if (isNoLongerPaid(order)) {
    return t('NO LONGER PAID: {{amount}} to pay', {amount});
  }
  const paid = order.payment?.onlinePence > 0 ? t('Paid {{online}} online + {{amount}}', {online: money(chargedOnline(order)), amount}) : t('Paid {{amount}}', {amount});
  return [order.status === 'COMPLETED' ? paid : t('To pay: {{amount}}', {amount}), how].filter(Boolean).join(', ');
}

const COLLECT = {CASH: amount => t('Collect {{amount}} in cash', {amount}), CARD_AT_DOOR: amount => t('Collect {{amount}} by card', {amount})};

/** What a driver has to collect at the door. */
export function collectMark(order) {
  if (order.test || isOver(order.status)) {
    return dueMark(order);
  }
  const amount = money(toCollect(order));
  if (isNoLongerPaid(order)) {
    return h('strong', {class: 'due bad'}, t('NO LONGER PAID: collect {{amount}}', {amount}));
  }
  return isPaidOnline(order) ? h('strong', {class: 'due paid'}, t('PAID: collect nothing'))
    : h('strong', {class: 'due'}, toCollect(order) === 0 ? t('Nothing to collect') : COLLECT[order.payment?.method]?.(amount) ?? t('Collect {{amount}}', {amount}));
}

export function dueMark(order) {
  const kind = order.test || order.unpaidPence > 0 || isNoLongerPaid(order) ? 'bad' : isPaidOnline(order) || (isPaidAtCounter(order) && order.paid) ? 'paid' : '';
  return dueText(order) ? h('strong', {class: `due ${kind}`}, dueText(order)) : null;
}

export const isCrossed = order => Boolean(order.amendments?.some(amendment => amendment.crossed));

/** Whether an unpaid amount is due to added dishes or a short payment, and not to a hold that has ended. */
export const isShort = order => Boolean(order.amendments || order.payment?.door?.recorded);

/** What somebody has to act on, in whole sentences. */
export function moneyTrouble(order) {
  const all = [
    saleStandsText(order),
    removedDishesText(order),
    isNoLongerPaid(order) && t('The online payment for this order no longer covers it. Take {{amount}} when you hand it over.', {amount: money(toCollect(order))}),
    isCrossed(order) && t('This order was changed just as it was handed over or cancelled. Check what the customer got and paid.'),
    order.unpaidPence > 0 && (isShort(order) ? t('The customer has paid {{amount}} less than the total.', {amount: money(order.unpaidPence)})
      : t('Unpaid order: it was handed over as paid, but {{amount}} was released or refunded.', {amount: money(order.unpaidPence)})),
    overpaid(order) > 0 && (order.status === 'CANCELLED'
      ? t('The order was cancelled after it was paid. Refund the customer {{amount}}. A manager then records the refund.', {amount: money(overpaid(order))})
      : t('The customer has paid more than the total. Refund the customer {{amount}}, and record the refund.', {amount: money(overpaid(order))})),
    order.owedPence > 0 && t('A refund has failed. The restaurant owes the customer {{amount}}.', {amount: money(order.owedPence)}),
    order.payment?.dispute && t('The customer has disputed the payment. Status in Stripe: {{status}}.', {status: order.payment.dispute.replaceAll('_', ' ')}),
  ].filter(Boolean);
  return all.length > 0 ? notice('bad', all.map(text => h('p', {class: 'money-trouble'}, text))) : null;
}
