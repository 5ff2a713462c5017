// The labels of the payment methods in takings and on receipts.

export const METHOD_LABELS = {
  CASH: 'Paid in cash',
  CARD_AT_DOOR: 'Paid by card at the door',
  AT_DOOR: 'Paid at the door, method not recorded',
  ONLINE: 'Paid online',
  UNPAID: 'Handed over without payment',
};
