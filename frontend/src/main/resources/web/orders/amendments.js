// @ts-check
// Says what staff have changed in an order, for the board, tickets, drivers and the customer.

import {whereAndHow} from '../payments/methods.js';
import {addressLines, clock, money} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {withChoices} from './cards.js';

/**
 * One short sentence for each change, with the order's present values.
 *
 * @param {Api<'Order'>} order
 * @param {Api<'Amendment'>[]} amendments
 * @param {(line: Api<'QuotedLine'>) => string} describe names an added dish
 */
export function changesOf(order, amendments = order.amendments ?? [], describe = withChoices) {
  const added = amendments.flatMap(({lines}) => lines).map(index => order.lines[index]).filter(line => line.quantity > 0);
  /** @param {Api<'Amendment'>['changes'][number]} change */
  const has = change => amendments.some(({changes}) => changes.includes(change));
  const {deliverTo: to, wantedAt} = order;
  const details = to && [to.name, ...order.service === 'DELIVERY' ? addressLines(to, order.postcode) : [], to.phone].filter(Boolean).join(', ');
  return [
    ...added.map(line => t('Added: {{quantity}} × {{dish}}', {quantity: line.quantity, dish: describe(line)})),
    has('SERVICE') && (order.service === 'DELIVERY' ? t('Now for delivery') : t('Now for collection')),
    has('ADDRESS') && details && t('New details: {{details}}', {details}),
    has('FEE') && order.service === 'DELIVERY' && t('New delivery fee: {{amount}}', {amount: money(order.deliveryFeePence)}),
    has('TIME') && wantedAt && t('New time: {{time}}', {time: clock(wantedAt)}),
    has('PAYMENT_METHOD') && t('Payment is now {{how}}', {how: whereAndHow(order.service, order.payment?.method)}),
  ].filter(Boolean).map(String);
}
