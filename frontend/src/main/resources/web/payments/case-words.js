// The explanation and the advice shown for each kind of payment issue.

import {money} from '../shared/format.js';
import {t} from '../shared/i18n.js';

const REFUND_STATES = {PENDING: t('pending_refund'), DONE: t('succeeded_refund'), FAILED: t('failed_refund'), CANCELLED: t('cancelled_refund')};
/** Stripe's own name for the state, as its dashboard and support use it. */
const stateOf = dispute => dispute.replace(/_/g, ' ');
const ASKED = t('Grapevine has requested the latest details from Stripe to update our records. No action is needed.');
const IN_DASHBOARD = t('Find the payment in the Stripe Dashboard.');

function unknownPayment({words, pence, about: id}) {
  return words === 'RELEASED' ? t('Stripe has released the money ({{id}}), but this payment is missing from our records.', {id})
    : words === 'HELD' ? t('Stripe is holding {{amount}} ({{id}}), but this payment is missing from our records.', {amount: money(pence), id})
      : t('Stripe has captured {{amount}} ({{id}}), but this payment is missing from our records.', {amount: money(pence), id});
}

function secondPayment({words, pence, about: id}) {
  return words === 'RELEASED' ? t('Stripe has released the money in a second payment for this order ({{id}}).', {id})
    : words === 'HELD' ? t('Stripe is holding {{amount}} in a second payment for this order ({{id}}).', {amount: money(pence), id})
      : t('Stripe has captured {{amount}} in a second payment for this order ({{id}}).', {amount: money(pence), id});
}

function differentPayment({words, pence}) {
  return words === 'RELEASED' ? t('Stripe has released the money, which did not match our records.')
    : words === 'HELD' ? t('Stripe is holding {{amount}}, which did not match our records.', {amount: money(pence)})
      : t('Stripe has captured {{amount}}, which did not match our records.', {amount: money(pence)});
}

function disputeWords({about, pence}) {
  if (about === 'lost') {
    return [t('The customer disputed {{amount}} and won.', {amount: money(pence)}), t('The bank has returned that amount. Do not refund it again.')];
  }
  const next = about.endsWith('under_review') ? t('The bank is reviewing your response.') : t('Respond in the Stripe Dashboard before the date shown there.');
  return about.startsWith('warning_')
    ? [t('The customer’s bank has opened an inquiry about {{amount}}. It has taken no money yet.', {amount: money(pence)}),
      `${next} ${t('A full refund ends the inquiry without a dispute fee.')}`]
    : [t('The customer has disputed {{amount}} ({{status}}).', {amount: money(pence), status: stateOf(about)}), `${next} ${t('Do not refund in the meantime.')}`];
}

const totalsWords = ({takenPence, toCardPence, repaidPence}) => t('Paid online: {{paid}}. Refunded by Stripe: {{card}}. Marked as refunded manually: {{repaid}}.',
  {paid: money(takenPence), card: money(toCardPence), repaid: money(repaidPence)});

/** Each gives [what has happened, what to do]. */
const WORDS = {
  OWED: ({pence, words}) => [t('A refund of {{amount}} has failed. The customer is still owed this amount.', {amount: money(pence)}),
    words && !words.startsWith('warning_') ? t('The customer has also disputed the payment. Do not repay them while the dispute is open, or if the bank has returned the money.')
      : words ? t('The customer’s bank has also opened an inquiry. Answer it in the Stripe Dashboard before you repay the customer another way.')
        : t('Ring the customer and refund them another way.')],
  SURPRISE: () => [t('Stripe’s refunds for this order differ from yours.'),
    t('Choose what that means for the price. Until then, nothing goes back automatically.')],
  REFUND_STOPPED: ({pence}) => [t('A refund of {{amount}} was not made.', {amount: money(pence)}),
    t('Either Stripe already had a refund that was missing from our records, or the payment was never captured. Before you refund again, check what has gone back since, including automatic refunds.')],
  REFUND_PENDING: ({pence}) => [t('A refund of {{amount}} is waiting, because the Stripe account’s available balance is too low.', {amount: money(pence)}),
    t('Stripe sends it when enough payments have become available, or when you add funds in the Stripe Dashboard. Do not refund the customer another way.')],
  REFUND_COVERED: ({pence, totals}) => [t('{{amount}} of a failed refund is no longer owed, because other refunds cover it.', {amount: money(pence)}),
    `${totalsWords(totals)} ${t('If the restaurant has already repaid {{amount}} by hand, the customer has received that twice. If not, there is nothing to do.', {amount: money(pence)})}`],
  OVER_REFUNDED: ({pence, totals}) => [t('The customer has received {{amount}} more than they paid online.', {amount: money(pence)}),
    `${totalsWords(totals)} ${t('Ring the customer and ask them to return the extra refund, or write it off.')}`],
  NOT_PAID: ({pence}, {unpaidPence}) => unpaidPence > 0
    ? [t('The food was handed over as paid, but {{amount}} was released or refunded.', {amount: money(unpaidPence)}), t('Ring the customer and ask for the money, or write it off.')]
    : [t('This order was to be paid online, but {{amount}} was released or refunded.', {amount: money(pence)}), t('Make sure payment is taken on delivery or collection.')],
  KEPT: ({pence}) => [t('Stripe captured {{amount}} that should have been released.', {amount: money(pence)}),
    t('A wrong capture happens after a backup is restored, or if someone captures the payment in the Stripe Dashboard. If the customer got no food, refund it.')],
  DISPUTE: disputeWords,
  FAILING: ({words}) => [t('Requests to Stripe for this order keep failing: {{reason}}', {reason: words}),
    t('Grapevine keeps retrying, for a week if Stripe rejects the request. An operator should check the API key, the restaurant’s Stripe account and Stripe’s status page.')],
  PAYMENT_UNKNOWN: found => [unknownPayment(found),
    [t('Payments can be missing from our records after a backup is restored.'), IN_DASHBOARD,
      t('If the customer got no food, or paid at the door, cancel or refund it there.')].join(' ')],
  SECOND_PAYMENT: found => [secondPayment(found), `${IN_DASHBOARD} ${t('Cancel or refund it there, if nobody has yet. The order stays paid.')}`],
  PAYMENT_MISSING: ({about, pence, words}) => [
    t('Our records show a payment of {{amount}} ({{id}}) that Stripe cannot find: {{reason}}', {amount: money(pence), id: about, reason: words}),
    t('An operator should check that the API key is for the same Stripe account and mode as the original payment.')],
  REFUNDED_TWICE: ({pence}) => [t('Stripe has refunded {{amount}} that the restaurant has also paid back itself.', {amount: money(pence)}),
    t('Ring the customer and ask them to return the extra refund, or write it off.')],
  PAYMENT_DIFFERED: found => [differentPayment(found), ASKED],
  REFUND_DIFFERED: ({pence, words}) => [
    t('Stripe has a refund of {{amount}} ({{status}}), which did not match our records.', {amount: money(pence), status: REFUND_STATES[words]}), ASKED],
  DISPUTE_DIFFERED: ({about}) => [t('Stripe has a dispute ({{status}}), which did not match our records.', {status: stateOf(about)}), ASKED],
};

export const caseWords = (found, order = {}) => WORDS[found.kind]?.(found, order) ?? [found.kind, t('Reload this page to see the details.')];
