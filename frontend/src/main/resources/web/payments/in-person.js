// @ts-check
// Asks how a customer has paid in person: in cash, by card, or with both.

import {amountInput, penceIn, withSymbol} from '../shared/amounts.js';
import {answerOf, button, field, h, setText, submitted} from '../shared/dom.js';
import {money} from '../shared/format.js';
import {t} from '../shared/i18n.js';

/** @typedef {Api<'RecordedPayments'>} Payments */

/** @type {(pence: number, step?: number) => number} */
export const inCash = (pence, step = 1) => Math.round(pence / step) * step;

/** @type {(cashPence: number, cardPence: number) => Payments} */
const both = (cashPence, cardPence) =>
  /** @type {Payments} */ ([{method: 'CASH', pence: cashPence}, {method: 'CARD_AT_DOOR', pence: cardPence}]).filter(({pence}) => pence > 0);

/**
 * Returns null if the customer has not paid.
 *
 * @param {{title: string, text: string, duePence: number, step?: number, isSplit?: boolean}} question duePence is not rounded
 * @return {Promise<Payments | null>}
 */
export async function askPayments({title, text, duePence, step = 1, isSplit = false}) {
  /** @type {Payments | null} */
  let payments = null;
  /** @param {Payments} paid */
  const take = paid => {
    payments = paid;
    dialog.close();
  };
  const cash = field(withSymbol(t('Part paid in cash')), {id: 'cash-part', ...amountInput(undefined, {minPence: 1, maxPence: duePence - 1})});
  const cashPence = () => penceIn(cash.input.value) ?? 0;
  const rest = h('p', {class: 'stands', role: 'status'}, '\u00a0');
  cash.input.addEventListener('input', () => {
    setText(rest, cashPence() > 0 && cashPence() < duePence ? t('The rest by card: {{amount}}', {amount: money(duePence - cashPence())}) : '\u00a0');
    cash.input.setCustomValidity(cashPence() % step === 0 ? '' : t('Payments in cash are rounded to {{amount}}.', {amount: money(step)}));
  });
  const split = h('form', {hidden: !isSplit, onsubmit: submitted(() => take(both(cashPence(), duePence - cashPence())))}, cash, rest,
    h('p', {}, h('button', {type: 'submit', id: 'both-paid'}, t('Both parts are paid'))));
  const showSplit = () => {
    split.hidden = false;
    whole.hidden = true;
    cash.input.focus();
  };
  const whole = h('p', {class: 'actions', hidden: isSplit},
    button(t('{{amount}} in cash', {amount: money(inCash(duePence, step))}), () => take(both(inCash(duePence, step), 0)), {class: 'main', id: 'paid-cash'}),
    button(t('{{amount}} by card', {amount: money(duePence)}), () => take(both(0, duePence)), {id: 'paid-card'}),
    button(t('Cash and card'), showSplit, {class: 'quiet', id: 'paid-both'}));
  const dialog = h('dialog', {'aria-labelledby': 'how-paid'}, h('h2', {id: 'how-paid'}, title), h('p', {}, text),
    whole, split, h('p', {class: 'actions'}, button(t('Back'), () => dialog.close(), {class: 'quiet'})));
  await answerOf(dialog);
  return payments;
}

/**
 * What is due before cash is rounded. A failed ID check that is not sent yet has changed only toCollectPence.
 *
 * @param {Api<'Order'>} order
 */
function exactlyDue({totalPence, toCollectPence, payments = [], payment}) {
  const exact = totalPence - payments.reduce((sum, {pence}) => sum + pence, 0);
  return Math.abs(exact - toCollectPence) < (payment?.cashStepPence ?? 1) ? exact : toCollectPence;
}

/** @param {Api<'Order'>} order */
export const askAtHandOver = order => askPayments({
  title: t('How did the customer pay?'), text: t('Order {{number}} will be recorded as paid.', {number: order.number}),
  duePence: exactlyDue(order), step: order.payment?.door?.cashStepPence,
});

/** @param {{method?: string, pence: number}[]} payments */
export const paymentsText = payments => payments.map(({method, pence}) => {
  const amount = money(pence);
  return method === 'CASH' ? t('{{amount}} in cash', {amount}) : method ? t('{{amount}} by card', {amount}) : t('{{amount}} with no method recorded', {amount});
}).join(' + ') || money(0);
