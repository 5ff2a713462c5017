// The explanation and the advice shown for each kind of payment issue.

import {money} from '../shared/format.js';

const has = ({words, pence}) => words === 'RELEASED' ? 'has released the money' : `${words === 'HELD' ? 'is holding' : 'has captured'} ${money(pence)}`;
const REFUND_STATES = {PENDING: 'pending', DONE: 'succeeded', FAILED: 'failed', CANCELLED: 'cancelled'};
const stateOf = dispute => dispute.replace(/_/g, ' ');
const ASKED = 'Grapevine has requested the latest details from Stripe to update our records. No action is needed.';
const IN_DASHBOARD = 'Find the payment in the Stripe Dashboard.';

function disputeWords({about, pence}) {
  if (about === 'lost') {
    return [`The customer disputed ${money(pence)} and won.`, 'The bank has returned that amount. Do not refund it again.'];
  }
  const next = about.endsWith('under_review') ? 'The bank is reviewing your response.' : 'Respond in the Stripe Dashboard before the date shown there.';
  return about.startsWith('warning_')
    ? [`The customer’s bank has opened an inquiry about ${money(pence)}. It has taken no money yet.`, `${next} A full refund ends the inquiry without a dispute fee.`]
    : [`The customer has disputed ${money(pence)} (${stateOf(about)}).`, `${next} Do not refund in the meantime.`];
}

/** Each gives [what has happened, what to do]. */
const WORDS = {
  OWED: ({pence, words}) => [`A refund of ${money(pence)} has failed. The customer is still owed this amount.`,
    words && !words.startsWith('warning_') ? 'The customer has also disputed the payment. Do not repay them while the dispute is open, or if the bank has returned the money.'
      : words ? 'The customer’s bank has also opened an inquiry. Answer it in the Stripe Dashboard before you repay the customer another way.'
        : 'Ring the customer and refund them another way.'],
  REFUND_STOPPED: ({pence}) => [`A refund of ${money(pence)} was not made.`,
    'Either Stripe already had a refund that was missing from our records, or the payment was never captured. Check the order, and refund it again if needed.'],
  REFUND_PENDING: ({pence}) => [`A refund of ${money(pence)} is waiting, because the Stripe account’s available balance is too low.`,
    'Stripe sends it when enough payments have become available, or when you add funds in the Stripe Dashboard. Do not refund the customer another way.'],
  NOT_PAID: ({pence}, {unpaidPence}) => unpaidPence > 0
    ? [`The food was handed over as paid, but ${money(unpaidPence)} was released or refunded.`, 'Ring the customer and ask for the money, or write it off.']
    : [`This order was to be paid online, but ${money(pence)} was released or refunded.`, 'Make sure payment is taken on delivery or collection.'],
  KEPT: ({pence}) => [`Stripe captured ${money(pence)} that should have been released.`,
    'A wrong capture happens after a backup is restored, or if someone captures the payment in the Stripe Dashboard. If the customer got no food, refund it.'],
  DISPUTE: disputeWords,
  FAILING: ({words}) => [`Requests to Stripe for this order keep failing: ${words}`,
    'Grapevine keeps retrying, for a week if Stripe rejects the request. An operator should check the API key, the restaurant’s Stripe account and Stripe’s status page.'],
  PAYMENT_UNKNOWN: found => [`Stripe ${has(found)} (${found.about}), but this payment is missing from our records.`,
    `Payments can be missing from our records after a backup is restored. ${IN_DASHBOARD} If the customer got no food, or paid at the door, cancel or refund it there.`],
  SECOND_PAYMENT: found => [`Stripe ${has(found)} in a second payment for this order (${found.about}).`,
    `${IN_DASHBOARD} Cancel or refund it there, if nobody has yet. The order stays paid.`],
  PAYMENT_MISSING: ({about, pence, words}) => [`Our records show a payment of ${money(pence)} (${about}) that Stripe cannot find: ${words}`,
    'An operator should check that the API key is for the same Stripe account and mode as the original payment.'],
  REFUNDED_TWICE: ({pence}) => [`Stripe has refunded ${money(pence)} that the restaurant has also paid back itself.`, 'Ring the customer and ask them to return the extra refund, or write it off.'],
  PAYMENT_DIFFERED: found => [`Stripe ${has(found)}, which did not match our records.`, ASKED],
  REFUND_DIFFERED: ({pence, words}) => [`Stripe has a refund of ${money(pence)} (${REFUND_STATES[words]}), which did not match our records.`, ASKED],
  DISPUTE_DIFFERED: ({about}) => [`Stripe has a dispute (${stateOf(about)}), which did not match our records.`, ASKED],
};

export const caseWords = (found, order = {}) => WORDS[found.kind]?.(found, order) ?? [found.kind, 'Reload this page to see the details.'];
