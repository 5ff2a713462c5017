// @ts-check
// A marketplace's terms in words.

import {money, percent} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {dayFormat} from '../takings/periods.js';

const longDate = dayFormat({dateStyle: 'long'});

export const SERVICE_FEE_TO = {RESTAURANT: t('The restaurant keeps the service fee.'), OPERATOR: t('The operator gets the service fee.')};

export const DELIVERY_TO = {
  RESTAURANT: t('The restaurant keeps the fee and tip of a public courier’s delivery.'),
  COURIER: t('A public courier gets the delivery’s fee and tip.'),
  OPERATOR: t('The operator gets the fee and tip of a public courier’s delivery.'),
};

export const VOUCHERS_PAID_BY = {
  RESTAURANT: t('The restaurant pays for the operator’s vouchers.'),
  OPERATOR: t('The operator pays for its vouchers.'),
};

export const REASONS = {
  NOT_PICKED_UP: t('The order was not picked up.'),
  NOT_DELIVERED: t('The order was not delivered.'),
  DAMAGED: t('The food arrived damaged.'),
  WRONG_AMOUNT: t('The amount was wrong.'),
};

/** @type {(pence: number, reason: Api<'DeductionReason'>) => string} */
export const deductionText = (pence, reason) => `${t('The operator has taken off {{amount}}.', {amount: money(pence)})} ${REASONS[reason]}`;

/** @param {Api<'MarketplaceTerms'>} terms */
export const termsText = ({commissionBasisPoints, perOrderPence, serviceFeeTo, deliveryTo, vouchersPaidBy, leastFeePence}) =>
  [
    t('The commission is {{percent}}, and {{amount}} for each order.', {
      percent: percent(commissionBasisPoints / 100),
      amount: money(perOrderPence),
    }),
    SERVICE_FEE_TO[serviceFeeTo],
    DELIVERY_TO[deliveryTo],
    ...(leastFeePence ? [t('The fee is at least {{amount}}.', {amount: money(leastFeePence)})] : []),
    VOUCHERS_PAID_BY[vouchersPaidBy],
  ].join(' ');

/** @param {Api<'TermsPeriod'>} period */
export const periodText = ({from, terms}) =>
  t('From {{day}}: {{terms}}', {day: longDate(from), terms: terms ? termsText(terms) : t('The default terms apply.')});
