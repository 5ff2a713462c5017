// The ways in which an order was paid, as takings and receipts name them.

export const WAYS = {
  CASH: 'Paid in cash',
  CARD_AT_DOOR: 'Paid by card at the door',
  AT_DOOR: 'Paid at the door, not stated how',
  ONLINE: 'Paid online',
  UNPAID: 'Handed over without payment',
};
