// @ts-check
// The words for Stripe's test mode, and for the orders that staff place in it.

import {h, notice} from '../shared/dom.js';
import {t} from '../shared/i18n.js';

/** @param {{number: string, test?: true}} order */
export const markedNumber = ({number, test}) => (test ? `${t('TEST')} ${number}` : number);

/** @param {{test?: true}} order */
export const testOrderNotice = ({test}) =>
  test && notice('warn', h('p', {class: 'test-order'}, t('TEST: this order is paid in Stripe’s test mode, and no money moves.')));

export const testModeText = () =>
  t(
    'Stripe is in test mode, so only logged-in staff can pay online. Their orders say TEST, and stay out of your takings. To let customers pay, connect the live key in the office.',
  );
