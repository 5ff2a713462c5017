// What a case of money means, and what to do about it.

import {money} from '../shared/format.js';

const has = ({words, pence}) => words === 'RELEASED' ? 'has released the money' : `${words === 'HELD' ? 'holds' : 'has taken'} ${money(pence)}`;
const REFUND_STATES = {PENDING: 'waiting', DONE: 'made', FAILED: 'failed'};
const stateOf = dispute => dispute.replace(/_/g, ' ');
const ASKED = 'Grapevine has asked Stripe again, so that the book follows. There is nothing to do.';
const IN_DASHBOARD = 'Find it in Stripe’s dashboard.';

/** Each gives [what has happened, what to do]. */
const WORDS = {
  OWED: ({pence, words}) => [`A refund of ${money(pence)} has failed. The customer is owed this.`,
    words ? 'The customer also disputes the payment. Pay nothing back while that is open, or if the bank has returned the money.'
      : 'Ring the customer, and pay it back in another way.'],
  REFUND_STOPPED: ({pence}) => [`A refund of ${money(pence)} was not made.`,
    'Stripe had another refund that the book lacked, or has taken no money. Look at the order, and refund again if that is still right.'],
  NOT_PAID: ({pence}, {unpaidPence}) => unpaidPence > 0
    ? [`The food was handed over as paid, but ${money(unpaidPence)} was released or refunded.`, 'Ring the customer and ask for the money, or write it off.']
    : [`This order was to be paid online, but ${money(pence)} was released or refunded.`, 'Make sure that it is collected at the door.'],
  KEPT: ({pence}) => [`Stripe has taken ${money(pence)} that Grapevine wanted to release.`,
    'This happens after a backup is restored, or if somebody takes the money in Stripe’s dashboard. If the customer got no food, refund it.'],
  DISPUTE: ({about, pence}) => about === 'lost'
    ? [`The customer has disputed the payment of ${money(pence)}, and has won.`, 'The bank has returned the money. Do not refund it again.']
    : [`The customer disputes the payment of ${money(pence)} (${stateOf(about)}).`, 'Answer in Stripe’s dashboard before the date shown there. Do not refund meanwhile.'],
  FAILING: ({words}) => [`The calls to Stripe for this order keep failing: ${words}`,
    'Grapevine tries again, for a week if Stripe refuses. An operator should check the key, the restaurant’s account, and Stripe’s status page.'],
  PAYMENT_UNKNOWN: found => [`Stripe ${has(found)} (${found.about}), but the book lacks this payment.`,
    `This happens after a backup is restored. ${IN_DASHBOARD} If the customer got no food, or paid at the door, cancel or refund it there.`],
  SECOND_PAYMENT: found => [`Stripe ${has(found)} in a second payment for this order (${found.about}).`,
    `${IN_DASHBOARD} Cancel or refund it there, if nobody has yet. The order stays paid.`],
  PAYMENT_MISSING: ({about, pence, words}) => [`The book has a payment of ${money(pence)} (${about}) that Stripe does not know: ${words}`,
    'An operator should check that the key is of the same account and mode as when it was paid.'],
  REFUNDED_TWICE: ({pence}) => [`Stripe has refunded ${money(pence)} that the restaurant has also paid back itself.`, 'Ring the customer and ask for it, or write it off.'],
  PAYMENT_DIFFERED: found => [`Stripe ${has(found)}, and the book did not say so.`, ASKED],
  REFUND_DIFFERED: ({pence, words}) => [`Stripe has a refund of ${money(pence)} (${REFUND_STATES[words]}), and the book did not say so.`, ASKED],
  DISPUTE_DIFFERED: ({about}) => [`Stripe has a dispute (${stateOf(about)}), and the book did not say so.`, ASKED],
};

export const caseWords = (found, order = {}) => WORDS[found.kind]?.(found, order) ?? [found.kind, 'Load this page again to see what that means.'];
