// @ts-check
// Asks how a customer has paid in person: in cash, by card, or with both.

import {amountInput, penceIn, withSymbol} from '../shared/amounts.js';
import {button, choiceOf, field, h, setText, submitted} from '../shared/dom.js';
import {money} from '../shared/format.js';
import {t} from '../shared/i18n.js';

/** @typedef {Api<'RecordedPayments'>} Payments */
/** @typedef {(paid: Payments | null) => void} Take */

/** @type {(pence: number, step?: number) => number} */
export const inCash = (pence, step = 1) => Math.round(pence / step) * step;

/** @type {(cashPence: number, cardPence: number) => Payments} */
export const both = (cashPence, cardPence) =>
  /** @type {Payments} */ ([{method: 'CASH', pence: cashPence}, {method: 'CARD_AT_DOOR', pence: cardPence}]).filter(({pence}) => pence > 0);

/** @param {ReturnType<typeof field>} typed */
const penceTyped = typed => penceIn(typed.input.value) ?? 0;

/** @type {(label: string, id: string, step: number, limits?: object) => ReturnType<typeof field>} */
function cashField(label, id, step, limits) {
  const cash = field(withSymbol(label), {id, ...amountInput(undefined, limits)});
  const check = () => penceTyped(cash) % step === 0 || cash.input.setCustomValidity(t('Payments in cash are rounded to {{amount}}.', {amount: money(step)}));
  ['input', 'change'].forEach(name => cash.input.addEventListener(name, check));
  return cash;
}

/** @type {(duePence: number, step: number, take: Take) => HTMLElement} */
function splitForm(duePence, step, take) {
  const cash = cashField(t('Part paid in cash'), 'cash-part', step, {minPence: 1, maxPence: duePence - 1});
  const restPence = () => duePence - penceTyped(cash);
  const rest = h('p', {class: 'stands', role: 'status'}, '\u00a0');
  cash.input.addEventListener('input', () =>
    setText(rest, penceTyped(cash) > 0 && restPence() > 0 ? t('The rest by card: {{amount}}', {amount: money(restPence())}) : '\u00a0'));
  return h('form', {onsubmit: submitted(() => take(both(penceTyped(cash), restPence())))}, cash, rest,
    h('p', {}, h('button', {type: 'submit', id: 'both-paid'}, t('Both parts are paid'))));
}

/** @type {(step: number, take: Take, duePence?: number) => HTMLElement} */
function amountsForm(step, take, duePence = 0) {
  const cash = cashField(t('Taken in cash'), 'cash-taken', step);
  const card = field(withSymbol(t('Taken by card')), {id: 'card-taken', ...amountInput(undefined)});
  cash.input.required = card.input.required = false;
  const submit = () => {
    const payments = both(penceTyped(cash), penceTyped(card));
    payments.length > 0 ? take(payments) : cash.input.focus();
  };
  return h('form', {onsubmit: submitted(submit)}, duePence > 0 && h('p', {class: 'stands'}, t('To pay: {{amount}}', {amount: money(duePence)})),
    h('div', {class: 'pair'}, cash, card),
    h('p', {}, h('button', {type: 'submit', class: 'main', id: 'amounts-taken'}, t('Record'))));
}

/** @type {(take: Take) => HTMLElement} */
const back = take => h('p', {class: 'actions'}, button(t('Back'), () => take(null), {class: 'quiet'}));

/**
 * @typedef {{duePence: number, step?: number, isSplit?: boolean, other?: string, suggestsCash?: boolean}} Choices duePence is not rounded. With `other`, a button
 *   of that name lets staff enter more or less
 */

/** @type {(choices: Choices, take: Take) => HTMLElement} */
export function paymentChoices({duePence, step = 1, isSplit = false, other, suggestsCash = true}, take) {
  /** @type {(label: string, id: string, form: HTMLElement) => HTMLElement} */
  const leadTo = (label, id, form) => button(label, () => {
    whole.replaceWith(form);
    form.querySelector('input')?.focus();
  }, {class: 'quiet', id});
  const split = splitForm(duePence, step, take);
  const whole = h('p', {class: 'actions'},
    button(t('{{amount}} in cash', {amount: money(inCash(duePence, step))}), () => take(both(inCash(duePence, step), 0)), {class: suggestsCash ? 'main' : '', id: 'paid-cash'}),
    button(t('{{amount}} by card', {amount: money(duePence)}), () => take(both(0, duePence)), {id: 'paid-card'}),
    leadTo(t('Cash and card'), 'paid-both', split), other && leadTo(other, 'paid-other', amountsForm(step, take, duePence)));
  return isSplit ? split : whole;
}

/** @type {(question: {title: string, text: string} & Choices) => Promise<Payments | null>} Returns null if the customer has not paid. */
export const askPayments = ({title, text, ...choices}) =>
  choiceOf('how-paid', title, (/** @type {Take} */ take) => [h('p', {}, text), paymentChoices(choices, take), back(take)]);

/** @type {(title: string, text: string, step?: number) => Promise<Payments | null>} */
export const askAmounts = (title, text, step = 1) =>
  choiceOf('how-paid', title, (/** @type {Take} */ take) => [h('p', {}, text), amountsForm(step, take), back(take)]);

/** @type {Record<string, (values: object) => string>} */
const BY_METHOD = {
  CASH: values => t('{{amount}} in cash', values),
  CARD_AT_DOOR: values => t('{{amount}} by card', values),
  ONLINE: values => t('{{amount}} through Stripe', values),
  AT_DOOR: values => t('{{amount}} with no method recorded', values),
};

/** @param {{method?: string | null, pence: number}[]} payments */
export const paymentsText = payments => payments.map(({method, pence}) => BY_METHOD[method ?? 'AT_DOOR']({amount: money(pence)})).join(' + ') || money(0);
