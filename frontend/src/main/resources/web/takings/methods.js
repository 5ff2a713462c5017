// The payment methods in takings and on receipts.

export const METHOD_LABELS = {
  CASH: 'Paid in cash',
  CARD_AT_DOOR: 'Paid by card in person',
  AT_DOOR: 'Paid in person, method not recorded',
  ONLINE: 'Paid online',
  UNPAID: 'Handed over without payment',
};

/** What a ledger has received by one method, less refunds. */
export const paidBy = (ledger, method) => ledger.ways.find(each => each.way === method)?.pence ?? 0;
