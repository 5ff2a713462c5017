// @ts-check
// Corrects how an order was paid, and voids a sale at the counter.

import {actsAsTablet} from '../shared/api.js';
import {button, collapsible, h} from '../shared/dom.js';
import {isAvailable} from '../shared/features.js';
import {t} from '../shared/i18n.js';
import {may} from '../shared/rights.js';
import {askCorrection} from './correction-form.js';
import {paymentsText} from './in-person.js';
import {managerDecidesNotice, needsManager} from './manager-decides.js';
import {shownOf} from './shown.js';

/** @typedef {(name: string, body: object) => Promise<boolean>} Command */

const REASONS = [t('Entered by mistake'), t('The customer changed their mind'), t('The payment failed')];

/** @param {Api<'Order'>} order */
const paidInPerson = order => (order.payments ?? []).filter(({method}) => method !== 'ONLINE');

/** @type {(order: Api<'Order'>) => boolean} A paired tablet asks for a manager's PIN. */
const mayCorrect = order => actsAsTablet() || may('MANAGE', order.restaurantId);

/** @param {Api<'Order'>} order */
export function mayVoid(order) {
  const soldBy = order.payment?.door?.soldBy;
  const isAskedFor = needsManager(order) && order.authors?.saleStands;
  return Boolean(soldBy) && paidInPerson(order).length > 0 && order.payment?.refunds.length === 0 && !isAskedFor;
}

/**
 * @param {Api<'Order'>} order
 * @param {Command} command
 */
export function paymentCorrections(order, command) {
  const inPerson = paidInPerson(order);
  const shown = shownOf(order);
  const hasPayments = (order.balance?.payablePence ?? 0) > 0 && (inPerson.length > 0 || Boolean(order.unpaidPence));
  // An order that was paid online can still have had a tip at the door.
  const stands = order.status !== 'CANCELLED' && (hasPayments || (order.status === 'COMPLETED' && !order.test && isAvailable('correctedTips')));
  const correct = async () => {
    const right = await askCorrection(order, inPerson);
    return right && command('payments', {...right, shown});
  };
  const reasons = REASONS.map(reason => button(reason, () => command('void', {reason, shown}), {'data-void': ''}));
  const form = h('div', {class: 'reason', hidden: true}, managerDecidesNotice(order),
    h('p', {}, needsManager(order) ? t('Why should this sale be voided?') : t('Why is this sale voided? Once that is done, give back {{payments}}.', {payments: paymentsText(inPerson)})),
    h('p', {class: 'actions'}, reasons, button(t('Back'), () => turn(false), {class: 'quiet'})));
  const isVoidable = mayVoid(order);
  const {open, turn} = collapsible(t('Void sale'), 'void', form, reasons[0]);
  return [h('p', {class: 'actions'}, stands && mayCorrect(order) && button(t('Correct the payment'), correct, {class: 'quiet', 'data-do': 'correct-payment'}), isVoidable && open), isVoidable && form];
}
