// An order's refunds: the list that everyone sees, and the panel in which owners, managers and operators issue one.

import {actsAsTablet, get, newKey, post} from '../shared/api.js';
import {button, choiceOf, complaint, fill, h} from '../shared/dom.js';
import {isAvailable} from '../shared/features.js';
import {money, when} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {reasonText} from '../shared/reasons.js';
import {caseWords} from './case-words.js';
import {isPaidAtCounter} from './due.js';
import {RefundForm} from './refund-form.js';
import {surprisePanel} from './surprise.js';

const STATES = {
  WANTED: t('not sent to Stripe yet'),
  PENDING: t('pending with Stripe'),
  DONE: t('sent back by Stripe'),
  FAILED: t('failed'),
  STOPPED: t('not made'),
  BY_HAND: t('refunded directly by the restaurant'),
};
const BY_HAND = {CASH: t('cash'), CARD_AT_DOOR: t('card')};
const NOTES_PATIENCE_MILLIS = 2_000;

export const refundState = state => STATES[state] ?? state;

/** @param after (refund) => what stands below it */
export function refundList(order, after = () => null) {
  const refunds = order.payment?.refunds ?? [];
  return refunds.length > 0 && h('ul', {class: 'plain refunds', 'aria-label': t('Refunds')}, refunds.map(refund => h('li', {'data-state': refund.state},
    h('p', {}, h('strong', {}, t('Refund of {{amount}}: {{state}}', {amount: money(refund.pence), state: refundState(refund.state)})),
      h('span', {class: 'soft small'}, BY_HAND[refund.method] && ` · ${BY_HAND[refund.method]}`, ` · ${when(refund.at)}`)),
    refund.reason && h('p', {class: 'typed small'}, reasonText(refund.reason)), after(refund))));
}

/** For lists: what was paid, and what of it has gone back or is to. Empty if nothing is. */
export function refundsInBrief(order) {
  const {collectedPence, refundedPence, refundingPence, owedPence, overpaidPence} = order.balance ?? {};
  const said = pairs => pairs.filter(([pence]) => pence > 0).map(([pence, words]) => words({amount: money(pence)}));
  const back = said([[refundedPence, values => t('{{amount}} refunded', values)], [refundingPence, values => t('{{amount}} is being refunded', values)],
    [owedPence + overpaidPence, values => t('{{amount}} is owed by the restaurant', values)]]);
  const paid = said([[order.payment?.takenPence, values => t('{{amount}} paid online', values)], [collectedPence, values => t('{{amount}} paid', values)]]);
  return back.length === 0 ? '' : [...paid, ...back].join(' · ');
}

/** An order that was refunded has a receipt too, which leads to its credit notes. */
export const receiptLink = order => (order.status === 'COMPLETED' || isPaidAtCounter(order) || order.payment?.refunds?.length > 0)
  && h('a', {href: `/receipt#${encodeURIComponent(order.id)}`, class: 'receipt-link'}, t('Receipt'));

/** @param note a credit note, or the ledger entry of a refund */
export const creditNoteLink = ({orderId, refundId, number}) =>
  h('a', {href: `/receipt#${encodeURIComponent(orderId)}/${encodeURIComponent(number ?? refundId)}`, class: 'credit-note-link'}, number ? t('Credit note {{number}}', {number}) : t('Credit note'));

export const creditNotesOf = (orderId, options) => get(`/v1/orders/${encodeURIComponent(orderId)}/credit-notes`, options);

/** A refund that returns several payments is listed in parts, with the ids X, X-2 and X-3. They share the note for X. */
const isNoteFor = (note, refundId) => [refundId, refundId.replace(/-\d$/, '')].includes(note.refundId);

export const isRefundable = order => order.balance?.refundablePence > 0;

/** Asks whether and how a failed refund was repaid. Returns the body of the request, or null. */
export const askRepayment = pence => choiceOf('repaid', t('Has the customer received {{amount}}?', {amount: money(pence)}), choose => [
  h('p', {}, t('This only records that the restaurant has refunded the customer directly. No money will be sent.')),
  h('p', {class: 'answers-below'},
    button(t('Yes, in cash from the till'), () => choose({method: 'CASH'}), {id: 'repaid-cash'}),
    button(t('Yes, on the card terminal'), () => choose({method: 'CARD_AT_DOOR'}), {id: 'repaid-card'}),
    button(t('Yes, another way, such as a bank transfer'), () => choose({}), {id: 'repaid-other'}),
    button(t('Not yet'), () => choose(null), {class: 'quiet'}))]);

/**
 * Returns an element with show(order), and start(), which opens the form.
 *
 * @param changed is called with the order after each change made here
 */
export function refundPanel(orderId, changed) {
  const path = `/v1/orders/${encodeURIComponent(orderId)}`;
  const list = h('div');
  const said = h('div', {'aria-live': 'assertive'});
  const form = new RefundForm(path, said, changed, () => loadNotes());
  const otherNotes = h('div', {class: 'other-notes'});
  const surprise = h('div');
  const element = h('div', {class: 'refunding'}, list, otherNotes, surprise, form.element, said);
  const repaid = refund => {
    const key = newKey();
    return refund.state === 'FAILED' && !actsAsTablet() && button(t('Mark as refunded manually'), async () => {
      const body = await askRepayment(refund.pence);
      if (body) {
        await post(`${path}/refunds/${encodeURIComponent(refund.id)}/repaid`, body, {key}).then(order => (fill(said), changed(order)),
          problem => fill(said, complaint(problem)));
      }
    }, {class: 'quiet', 'data-do': 'repaid'});
  };
  let now = null;
  let shown = '';
  let loads = 0;
  /** If the credit notes do not arrive, a refund can only be by amount. */
  const loadNotes = async () => {
    const turn = ++loads;
    const notes = await creditNotesOf(orderId, {patience: NOTES_PATIENCE_MILLIS}).catch(() => null);
    if (turn === loads) {
      list.querySelectorAll('[data-refund-id]').forEach(place =>
        fill(place, notes?.items.filter(note => isNoteFor(note, place.dataset.refundId)).map(creditNoteLink)));
      // A settlement or a change of the dishes can issue a note without a refund.
      fill(otherNotes, notes?.items.filter(note => !note.refundId).map(note => h('p', {class: 'small'}, creditNoteLink(note), ` · ${money(note.totalPence)}`)));
      // While the customer has overpaid, a refund repays that first, so it cannot be for items.
      const fee = notes?.refundableDeliveryPence ? [{line: null, quantity: 1, pence: notes.refundableDeliveryPence, dish: {name: t('Delivery_fee'), choices: []}}] : [];
      const dishes = [...notes?.refundableLines ?? [], ...notes?.freeLines ?? []].sort((a, b) => a.line - b.line);
      form.offer(notes?.overpaidPence === 0 ? [...dishes.map(each => ({...each, dish: now.lines[each.line]})), ...fee] : [],
        notes?.overpaidPence === 0 && isAvailable('tipRefunds') ? notes.refundableTipPence : 0);
    }
  };
  element.show = order => {
    now = order;
    const refunds = JSON.stringify([order.payment?.refunds ?? [], order.totalPence, order.status, order.payment?.unsettled]);
    if (shown !== refunds) {
      shown = refunds;
      const all = refundList(order, refund => [h('p', {class: 'small', 'data-refund-id': refund.id}), repaid(refund)]);
      fill(list, all && order.payment.takenPence > 0 && h('p', {}, t('Paid online: {{amount}}.', {amount: money(order.payment.takenPence)})), all);
      const [what, advice] = caseWords({kind: 'SURPRISE'});
      const story = h('div', {class: 'unsettled'}, h('p', {}, h('strong', {}, what)), h('p', {}, advice));
      // The manager who has settled it keeps the confirmation, which has the focus.
      order.payment?.unsettled ? fill(surprise, actsAsTablet() ? story : surprisePanel(orderId, story)) : surprise.querySelector('.unsettled')?.remove();
      (all || form.isOpen()) && loadNotes();
    }
    form.show(order);
  };
  element.start = form.start;
  return element;
}
