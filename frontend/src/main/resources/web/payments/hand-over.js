// @ts-check
// The questions about money when food is handed over: how it was paid, what an excess is, and what to do if the order has changed meanwhile.

import {button, choiceOf, h, notice} from '../shared/dom.js';
import {dishName, isOver, money} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {askAmounts, askPayments, both, inCash, paymentsText} from './in-person.js';
import {shownOf} from './shown.js';

/**
 * @typedef {Api<'Order'>} Order
 * @typedef {Api<'RecordedPayments'>} Payments
 * @typedef {{payments?: Payments, tipPence?: number}} Paid Without payments, what was shown as due is paid by card.
 * @typedef {{number: string, toCollectPence: number, totalPence?: number, quantities?: number[]}} Seen What the screen showed. It is stored
 *   in the browser, so it names nobody.
 * @typedef {{body: Paid & {shown?: Api<'Shown'>}, seen: Seen}} HandOver
 */

/** A driver's phone may be back in a pocket. The hand-over is then recorded as it was, and the kitchen is told of the difference. */
const UNANSWERED_MILLIS = 60_000;
/** A question's text takes the focus, so that a key that was meant for something else answers nothing. */
const FOCUSED = {tabindex: -1, autofocus: true};

/** @param {Order} order */
const stepOf = order => order.payment?.door?.cashStepPence;

/** @type {(payments: Payments, method: string) => number} */
const sumOf = (payments, method) => payments.reduce((sum, each) => sum + (each.method === method ? each.pence : 0), 0);

/** @type {(order: Order, paid: Paid) => number} How much more than is due was paid, apart from the tip. Negative if it is too little. */
export function excessOf(order, {payments = [], tipPence = 0}) {
  const cashPence = sumOf(payments, 'CASH');
  const leftPence = (order.balance?.duePence ?? order.toCollectPence) + tipPence - sumOf(payments, 'CARD_AT_DOOR');
  return cashPence - (cashPence > 0 && leftPence > 0 ? inCash(leftPence, stepOf(order)) : leftPence);
}

/** @type {(order: Order, tipPence: number) => boolean} Such a tip is probably a typing mistake. */
const isLargeTip = (order, tipPence) => tipPence > order.totalPence;

/** @type {(order: Order, paid?: Paid) => HandOver} The total is not known while a failed ID check waits to be sent. */
export function handOverOf(order, paid = {}) {
  const {number, toCollectPence, totalPence, lines} = order;
  const shown = shownOf(order);
  return {body: {...paid, shown: shown && {...shown, refundablePence: undefined}},
    seen: {number, toCollectPence, ...(totalPence !== undefined && {totalPence, quantities: lines.map(line => line.quantity)})}};
}

/**
 * Asks how the customer has paid what is still due. Returns null if staff go back.
 *
 * @param {Order} order
 * @param {Paid} before what has been taken already
 * @return {Promise<HandOver | null>}
 */
export async function askAtHandOver(order, before = {}) {
  const {payments: taken = []} = before;
  const duePence = -excessOf(order, before);
  const more = duePence <= 0 || order.test ? [] : await askPayments({
    title: taken.length > 0 ? t('How did the customer pay the rest?') : t('How did the customer pay?'),
    text: t('Order {{number}} will be recorded as paid.', {number: order.number}), duePence, step: stepOf(order),
    other: t('Tip or other amount'),
  });
  const all = more && [...taken, ...more];
  const paid = all && await explained(order, {...before, payments: both(sumOf(all, 'CASH'), sumOf(all, 'CARD_AT_DOOR'))});
  return paid && handOverOf(order, paid.payments?.length ? paid : {});
}

/** @type {(order: Order) => Promise<HandOver | null>} For an order of which nothing is due. */
export async function askTip(order) {
  const payments = await askAmounts(t('Tip'), t('Order {{number}} is paid. Enter only the tip.', {number: order.number}), stepOf(order));
  const tipPence = payments ? excessOf(order, {payments}) : 0;
  const paid = payments && (isLargeTip(order, tipPence) ? await explained(order, {payments}) : {payments, tipPence});
  return paid && handOverOf(order, paid.payments?.length ? paid : {});
}

/** @type {(order: Order, paid: Paid) => Promise<Paid | null>} Asks about any difference from what is due. */
async function explained(order, paid) {
  const {payments = [], tipPence = 0} = paid;
  const excessPence = excessOf(order, paid);
  if (excessPence === 0 || payments.length === 0) {
    return paid;
  }
  const values = {amount: money(Math.abs(excessPence))};
  const cashLeftPence = sumOf(payments, 'CASH') - excessPence;
  const onlyDue = {...paid, payments: both(cashLeftPence, sumOf(payments, 'CARD_AT_DOOR') + Math.min(0, cashLeftPence))};
  const tipped = {...paid, tipPence: tipPence + excessPence};
  const isDoubtful = excessPence > 0 && isLargeTip(order, tipped.tipPence);
  const tip = {amount: money(tipped.tipPence), total: money(order.totalPence)};
  /** @type {[string, string, Paid | false][]} */
  const answers = excessPence < 0 ? [['short', t('Record {{amount}} as unpaid', values), paid]] : [
    ['tip', t('It is a tip'), !isDoubtful && tipped],
    ['change', cashLeftPence >= 0 ? t('I gave {{amount}} back', values) : t('I did not take it'), onlyDue],
    ['owed', t('I took it, and we owe it to the customer'), paid]];
  return choiceOf('difference', excessPence < 0 ? t('That is {{amount}} less than is due', values) : t('That is {{amount}} more than is due', values),
    (/** @type {(paid: Paid | null) => void} */ choose) => [h('p', FOCUSED, t('Taken: {{payments}}.', {payments: paymentsText(payments)})),
      isDoubtful && notice('bad', h('p', {}, t('A tip of {{amount}} is more than the order’s total of {{total}}. Check what you typed.', tip))),
      h('p', {class: 'answers-below'}, answers.map(([id, label, answer]) => answer && button(label, () => choose(answer), {id: `difference-${id}`})),
        button(t('Back'), () => choose(null), {class: isDoubtful ? 'main' : 'quiet'}),
        isDoubtful && button(t('It really is a tip of {{amount}}', tip), () => choose(tipped), {class: 'quiet', id: 'difference-large-tip'}))]);
}

/** @type {(handOver: HandOver) => Payments} */
export const takenAt = ({body, seen}) => body.payments ?? both(0, seen.toCollectPence);

/** @type {(seen: Seen, now: Order) => {line: Api<'QuotedLine'>, more: number}[]} */
const changedLines = ({quantities}, now) =>
  quantities ? now.lines.map((line, index) => ({line, more: line.quantity - (quantities[index] ?? 0)})).filter(({more}) => more !== 0) : [];

/** @type {(handOver: HandOver, now: Order) => boolean} An order that has ended leaves nothing to decide. */
export const isOutdated = ({seen}, now) => !isOver(now.status)
  && (seen.toCollectPence !== now.toCollectPence || (seen.totalPence ?? now.totalPence) !== now.totalPence || changedLines(seen, now).length > 0);

/**
 * Asks about a hand-over whose order has changed since the tap. Returns what to send. Null calls it off, which is offered only if no money
 * was taken.
 *
 * @param {HandOver} handOver
 * @param {Order} now
 * @return {Promise<HandOver | null>}
 */
export async function askAgain(handOver, now) {
  const {seen, body} = handOver;
  const payments = takenAt(handOver);
  let timer = 0;
  const answer = await choiceOf('changed', t('Order {{number}} has changed', {number: now.number}), (/** @type {(answer: string) => void} */ choose) => {
    timer = setTimeout(() => choose('as-it-was'), UNANSWERED_MILLIS);
    /** @type {(id: string, label: string, kind?: string) => HTMLElement} */
    const offer = (id, label, kind) => button(label, () => choose(id), {id: `changed-${id}`, class: kind});
    return [h('div', FOCUSED,
      changedLines(seen, now).map(({line, more}) => ({quantity: Math.abs(more), dish: dishName(line), more})).map(values =>
        h('p', {class: 'stands'}, values.more > 0 ? t('Added: {{quantity}} × {{dish}}', values) : t('Removed: {{quantity}} × {{dish}}', values))),
      h('p', {}, t('The amount to pay was {{before}}, and is now {{amount}}.', {before: money(seen.toCollectPence), amount: money(now.toCollectPence)})),
      payments.length > 0 && h('p', {}, t('Taken: {{payments}}.', {payments: paymentsText(payments)}))),
    h('p', {class: 'answers-below'}, offer('as-it-is', t('Hand it over as it is now'), 'main'), offer('as-it-was', t('The customer has left with it as it was')),
      payments.length === 0 && offer('not-yet', t('Do not hand it over yet'), 'quiet'))];
  });
  clearTimeout(timer);
  if (answer === 'as-it-is') {
    return await askAtHandOver(now, {payments, tipPence: body.tipPence}) ?? askAgain(handOver, now);
  }
  return answer === 'not-yet' ? null : handOver;
}
