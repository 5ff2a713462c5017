// The payment methods in takings and on receipts.

import {t} from '../shared/i18n.js';

export const METHOD_LABELS = {
  CASH: t('Paid in cash'),
  CARD_AT_DOOR: t('Paid by card in person'),
  AT_DOOR: t('Paid in person, method not recorded'),
  ONLINE: t('Paid online'),
  UNPAID: t('Handed over without payment'),
};

/** What a ledger has received by one method, less refunds. */
export const paidBy = (ledger, method) => ledger.ways.find(each => each.way === method)?.pence ?? 0;
