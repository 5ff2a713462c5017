// An order's refunds: the list that everyone sees, and the form that owners and operators use to issue one.

import {amountInput, penceOf, withSymbol, written} from '../shared/amounts.js';
import {get, newKey, post} from '../shared/api.js';
import {button, collapsible, complaint, confirmed, field, fill, h, notice, select, submitted, unlessBusy} from '../shared/dom.js';
import {dishName, money, typed as typedText, when} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {reasonText} from '../shared/reasons.js';
import {collected, isPaidAtCounter, overpaid, refundedPence} from './due.js';

const STATES = {
  WANTED: t('not sent to Stripe yet'),
  PENDING: t('pending with Stripe'),
  DONE: t('sent to the card'),
  FAILED: t('failed'),
  STOPPED: t('not made'),
  BY_HAND: t('refunded directly by the restaurant'),
};
const REASON_CHARS_MAX = 500;
/** In place of a line's index. */
const DELIVERY_FEE = 'delivery';
const NOTES_PATIENCE_MILLIS = 2_000;

export const refundState = (state, order) => state === 'DONE' && order.payment?.chargedAtOnce ? t('sent to the bank account') : STATES[state] ?? state;

/** @param after (refund) => what stands below it */
export function refundList(order, after = () => null) {
  const refunds = order.payment?.refunds ?? [];
  return refunds.length > 0 && h('ul', {class: 'plain refunds', 'aria-label': t('Refunds')}, refunds.map(refund => h('li', {'data-state': refund.state},
    h('p', {}, h('strong', {}, t('Refund of {{amount}}: {{state}}', {amount: money(refund.pence), state: refundState(refund.state, order)})), h('span', {class: 'soft small'}, ` · ${when(refund.at)}`)),
    refund.reason && h('p', {class: 'typed small'}, reasonText(refund.reason)), after(refund))));
}

/** For lists: what was paid, and what of it has gone back or is to. Empty if nothing is. */
export function refundsInBrief(order) {
  const {takenPence = 0, refunds = []} = order.payment ?? {};
  const sum = (...states) => refunds.filter(refund => states.includes(refund.state)).reduce((all, refund) => all + refund.pence, 0);
  const said = pairs => pairs.filter(([pence]) => pence > 0).map(([pence, words]) => words({amount: money(pence)}));
  const back = said([[sum('DONE', 'BY_HAND'), values => t('{{amount}} refunded', values)], [sum('WANTED', 'PENDING'), values => t('{{amount}} is being refunded', values)],
    [sum('FAILED') + overpaid(order), values => t('{{amount}} is owed by the restaurant', values)]]);
  const paid = said([[takenPence, values => t('{{amount}} paid online', values)], [collected(order), values => t('{{amount}} paid', values)]]);
  return back.length === 0 ? '' : [...paid, ...back].join(' · ');
}

/** An order that was refunded has a receipt too, which leads to its credit notes. */
export const receiptLink = order => (order.status === 'COMPLETED' || isPaidAtCounter(order) || order.payment?.refunds?.length > 0)
  && h('a', {href: `/receipt#${encodeURIComponent(order.id)}`, class: 'receipt-link'}, t('Receipt'));

/** @param note a credit note, or the ledger entry of a refund */
export const creditNoteLink = ({orderId, refundId, number}) =>
  h('a', {href: `/receipt#${encodeURIComponent(orderId)}/${encodeURIComponent(number ?? refundId)}`, class: 'credit-note-link'}, number ? t('Credit note {{number}}', {number}) : t('Credit note'));

export const creditNotesOf = (orderId, options) => get(`/v1/orders/${encodeURIComponent(orderId)}/credit-notes`, options);

/** What can still be given back, and whether Stripe does that. The cluster has the last word. */
function refundable(order) {
  const {online, onlinePence = 0} = order.payment ?? {};
  const onCardPence = (online === 'TAKEN' ? onlinePence : 0) - refundedPence(order);
  // What was paid on top of an online payment goes back last, and by hand.
  const isOnline = online === 'TAKEN' && onlinePence > 0 && (onCardPence > 0 || collected(order) === 0);
  return {isOnline, leftPence: onCardPence + (isOnline ? 0 : collected(order)), overpaidPence: overpaid(order), cashStep: order.payment?.cashStepPence};
}

export const isRefundable = order => refundable(order).leftPence > 0;

/**
 * Returns an element with show(order), and start(), which opens the form.
 *
 * @param changed is called with the order after each change made here
 */
export function refundPanel(orderId, changed) {
  const path = `/v1/orders/${encodeURIComponent(orderId)}/refunds`;
  const list = h('div');
  const said = h('div', {'aria-live': 'assertive'});
  const form = refundForm(path, said, changed, () => loadNotes());
  const element = h('div', {class: 'refunding'}, list, form, said);
  const repaid = refund => {
    const key = newKey();
    return refund.state === 'FAILED' && button(t('Mark as refunded manually'), async () => {
      if (await confirmed(t('Has the customer received {{amount}}?', {amount: money(refund.pence)}), t('This only records that the restaurant has refunded the customer directly. No money will be sent.'), t('Yes, mark as refunded'), t('Not yet'))) {
        await post(`${path}/${encodeURIComponent(refund.id)}/repaid`, {}, {key}).then(order => (fill(said), changed(order)),
          problem => fill(said, complaint(problem)));
      }
    }, {class: 'quiet', 'data-do': 'repaid'});
  };
  let now = null;
  let shown = '';
  let loads = 0;
  /** Below feature level 7 there are no credit notes, and a refund can only be by amount. */
  const loadNotes = async () => {
    const turn = ++loads;
    const notes = await creditNotesOf(orderId, {patience: NOTES_PATIENCE_MILLIS}).catch(() => null);
    if (turn === loads) {
      list.querySelectorAll('[data-refund-id]').forEach(place =>
        fill(place, notes?.items.filter(note => note.refundId === place.dataset.refundId).map(creditNoteLink)));
      // While the customer has overpaid, a refund repays that first, so it cannot be for items.
      const fee = notes?.refundableDeliveryPence ? [{line: DELIVERY_FEE, quantity: 1, pence: notes.refundableDeliveryPence, dish: {name: t('Delivery_fee'), choices: []}}] : [];
      form.offer(notes?.overpaidPence === 0 ? [...notes.refundableLines.map(each => ({...each, dish: now.lines[each.line]})), ...fee] : []);
    }
  };
  element.show = order => {
    now = order;
    const refunds = JSON.stringify([order.payment?.refunds ?? [], order.totalPence, order.status]);
    if (shown !== refunds) {
      shown = refunds;
      const all = refundList(order, refund => [h('p', {class: 'small', 'data-refund-id': refund.id}), repaid(refund)]);
      fill(list, all && order.payment.takenPence > 0 && h('p', {}, t('Paid online: {{amount}}.', {amount: money(order.payment.takenPence)})), all);
      (all || form.isOpen()) && loadNotes();
    }
    form.show(refundable(order));
  };
  element.start = form.start;
  return element;
}

/**
 * The items that a refund is for. Returns a fieldset with offer(lines), chosen(): the lines of a request, and clear().
 *
 * @param priced is called with the price of the chosen items
 */
function itemChoice(priced) {
  const element = h('fieldset', {hidden: true});
  let rows = [];
  let offered = '[]';
  const price = () => priced(rows.reduce((sum, {pence, quantity, input}) => sum + Math.round(pence * Number(input.value) / quantity), 0));
  element.offer = lines => {
    if (offered === JSON.stringify(lines)) {
      return;
    }
    offered = JSON.stringify(lines);
    // The amount of the earlier choice may be wrong now.
    element.chosen().length > 0 && priced(0);
    rows = lines.map(({line, quantity, pence, dish}) => {
      const counts = Array.from({length: quantity + 1}, (_, count) => [String(count), count]);
      const amount = money(Math.round(pence / quantity));
      const choice = select([dishName(dish), dish.choices.length > 0 && ` (${dish.choices.map(typedText).join(', ')})`,
        h('span', {class: 'soft'}, ' · ', quantity > 1 ? t('{{amount}} each', {amount}) : amount)], counts, '0', price, {'data-refund-line': line});
      choice.classList.add('refund-line');
      return {line, quantity, pence, choice, input: choice.input};
    });
    fill(element, h('legend', {}, t('Items to refund (optional)')), rows.map(row => row.choice)).hidden = rows.length === 0;
  };
  element.chosen = () => rows.map(({line, input}) => ({line, quantity: Number(input.value)})).filter(each => each.quantity > 0);
  element.clear = () => rows.forEach(({input}) => (input.value = '0'));
  return element;
}

/** @param loadItems asks what can be refunded now, and passes it to offer(lines) */
function refundForm(path, said, changed, loadItems) {
  const amount = field(withSymbol(t('Refund amount')), {'data-refund': 'amount', ...amountInput(undefined, {minPence: 1})});
  const why = field(t('Reason (shown to the customer)'), {'data-refund': 'reason', required: true, maxlength: REASON_CHARS_MAX});
  const setAmount = pence => {
    amount.input.value = pence > 0 ? written(pence) : '';
    amount.input.dispatchEvent(new Event('change'));
    amount.say('');
  };
  const items = itemChoice(setAmount);
  amount.input.addEventListener('input', items.clear);
  const offer = (name, pence) => button('', () => {
    items.clear();
    setAmount(pence());
    why.input.focus();
  }, {class: 'quiet', 'data-do': name});
  const difference = offer('refund-difference', () => overpaidPence);
  const all = offer('refund-all', () => leftPence);
  [amount, why].forEach(each => each.input.addEventListener('input', () => each.say('')));
  const how = h('p', {class: 'small'});
  const press = h('button', {type: 'submit', class: 'main', 'data-do': 'send-refund'}, t('Refund_verb'));
  const back = button(t('Back'), () => turn(false), {class: 'quiet'});
  let leftPence = 0;
  let overpaidPence = 0;
  /** A refund whose answer is missing. Until that arrives, the form can only send the same again. */
  let sent = null;
  const keep = request => {
    sent = request;
    [items, amount.input, why.input, difference, all, back].forEach(each => (each.disabled = sent !== null));
  };
  const typed = () => {
    amount.say(penceOf(amount) > leftPence ? t('At most {{amount}} can be refunded.', {amount: money(leftPence)}) : '');
    why.say(why.input.value.trim() ? '' : t('Enter a reason.'));
    const wrong = form.querySelector('[aria-invalid]');
    wrong?.focus();
    const lines = items.chosen().filter(({line}) => line !== DELIVERY_FEE);
    const what = items.chosen().length > 0 ? {lines, ...(lines.length < items.chosen().length && {deliveryFee: true})} : {pence: penceOf(amount)};
    return wrong ? null : {key: newKey(), body: {...what, reason: why.input.value.trim()}, isOpen: false};
  };
  const send = async request => {
    keep(request);
    try {
      const order = await post(path, request.body, {key: request.key, waiting: problem => (request.isOpen ||= problem.isOpen)});
      keep(null);
      amount.input.value = why.input.value = '';
      items.clear();
      fill(said);
      turn(false);
      changed(order);
    } catch (problem) {
      // A temporary refusal says nothing about earlier tries.
      request.isOpen = problem.isOpen || (request.isOpen && problem.retryable);
      keep(request.isOpen ? request : null);
      // Another refund may have come first.
      request.isOpen || loadItems();
      fill(said, notice('bad', h('p', {}, request.isOpen ? t('We could not confirm this refund. Try again: it will not be refunded twice.') : problem.message)));
    }
  };
  const form = h('form', {class: 'reason', hidden: true, onsubmit: submitted(() => unlessBusy(press, async () => {
    const request = sent ?? typed();
    if (request) {
      await send(request);
    }
  }))}, how, items, amount, h('p', {class: 'actions'}, difference, all), why, h('p', {class: 'actions'}, press, back));
  const {open, turn} = collapsible(t('Refund…'), 'refund', form, amount.input);
  const element = h('div', {}, h('p', {class: 'actions'}, open), form);
  open.addEventListener('click', loadItems);
  element.start = () => open.click();
  element.isOpen = () => !form.hidden;
  element.offer = lines => sent === null && items.offer(lines);
  element.show = now => {
    ({leftPence, overpaidPence} = now);
    difference.hidden = overpaidPence === 0 || overpaidPence === leftPence;
    difference.textContent = t('Overpayment: {{amount}}', {amount: money(overpaidPence)});
    element.hidden = leftPence <= 0 && sent === null;
    all.textContent = t('Full remaining amount: {{amount}}', {amount: money(Math.max(0, leftPence))});
    how.textContent = now.isOnline ? t('Stripe sends the refund back the way that the customer paid. This cannot be undone.')
      : [t('This order was paid in person, so the restaurant must refund the customer directly. This form only records the refund.'),
        t('Give it back the way that it was paid, cash first.'), now.cashStep && t('Payments in cash are rounded to {{amount}}.', {amount: money(now.cashStep)})].filter(Boolean).join(' ');
  };
  return element;
}
