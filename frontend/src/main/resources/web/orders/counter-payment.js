// @ts-check
// Asks for the money of an order at the counter, before the order is placed.

import {askPayments, inCash} from '../payments/in-person.js';
import {amountInput, brief, penceIn, scaled} from '../shared/amounts.js';
import {answerOf, button, field, fill, h, setText, submitted} from '../shared/dom.js';
import {money} from '../shared/format.js';
import {labelled, region, t} from '../shared/i18n.js';
import {TIP_PENCE_MAX} from './checkout-tip.js';

/**
 * The sums that people hand over for an amount: the next multiples of the usual banknotes.
 *
 * @param {number} duePence
 */
function likelySums(duePence) {
  const unit = 10 ** Math.max(region.currencyDigits, String(duePence).length - 2);
  const sums = [1, 5, 10, 20, 50, 100].map(note => Math.ceil(duePence / (note * unit)) * note * unit);
  return [...new Set(sums)].filter(pence => pence > duePence);
}

const QUICK_SUMS = 4;

/**
 * Buttons for the likeliest sums, which take cash in one tap. Returns an element with show(totalPence).
 *
 * @param {number} step to which cash is rounded
 * @param {(given: {totalPence: number, changePence: number}) => unknown} take also gets the total that the button was made for
 */
export function quickCash(step, take) {
  const element = h('div', {class: 'quick-cash', role: 'group', 'aria-label': t('Cash received')});
  /** @param {number | undefined} totalPence */
  const show = totalPence => {
    const duePence = inCash(totalPence ?? 0, step);
    fill(element, totalPence !== undefined && [duePence, ...likelySums(duePence)].slice(0, QUICK_SUMS).map(pence =>
      button(brief(pence), () => take({totalPence, changePence: pence - duePence}),
        {'data-quick': pence, 'data-icon': pence === duePence && 'money', 'aria-label': labelled(t('Cash'), brief(pence))})));
  };
  return Object.assign(element, {show});
}

/**
 * @param {number} totalPence
 * @param {number} step to which cash is rounded
 * @return {Promise<number | null>} the change to give; null if the customer has not paid
 */
export async function takeCash(totalPence, step) {
  const duePence = inCash(totalPence, step);
  /** @type {number | null} */
  let changePence = null;
  /** @param {number} givenPence */
  const take = givenPence => {
    changePence = givenPence - duePence;
    dialog.close();
  };
  /** @param {number} pence */
  const changeFor = pence => t('Change: {{amount}}', {amount: money(pence - duePence)});
  const other = field(t('Other amount received'), {id: 'cash-given', ...amountInput(undefined, {minPence: duePence, maxPence: 100 * duePence + 100_000})});
  const typedPence = () => penceIn(other.input.value) ?? -1;
  const change = h('p', {class: 'stands', role: 'status'}, '\u00a0');
  other.input.addEventListener('input', () => setText(change, typedPence() >= duePence ? changeFor(typedPence()) : '\u00a0'));
  const dialog = h('dialog', {'aria-labelledby': 'cash-due'},
    h('h2', {id: 'cash-due'}, t('To pay: {{amount}}', {amount: money(duePence)})),
    duePence !== totalPence && h('p', {class: 'soft'}, t('Payments in cash are rounded to {{amount}}.', {amount: money(step)})),
    h('p', {class: 'tenders'}, button(t('Exact amount'), () => take(duePence), {class: 'main', id: 'cash-exact'}),
      likelySums(duePence).map(pence => button([h('strong', {}, brief(pence)), h('small', {}, changeFor(pence))], () => take(pence), {'data-given': pence}))),
    h('form', {onsubmit: submitted(() => take(typedPence()))}, other, change,
      h('p', {class: 'actions'}, h('button', {type: 'submit'}, t('Cash received')), button(t('Back'), () => dialog.close(), {class: 'quiet'}))));
  await answerOf(dialog);
  return changePence;
}

/**
 * Grapevine does not talk to the terminal, so staff say whether it has taken the card, and whether the customer has added a tip there.
 *
 * @param {number} totalPence
 * @return {Promise<number | null>} the tip; null if the customer has not paid
 */
export async function takeCard(totalPence) {
  // The limit catches a tip that was typed without its decimal point.
  const maxPence = Math.min(TIP_PENCE_MAX, Math.max(totalPence, scaled(1_000)));
  const tip = field(t('Tip added on the terminal (optional)'), {id: 'card-tip', ...amountInput(undefined, {maxPence}), required: false});
  /** @type {() => number} */
  const tipPence = () => (tip.input.validity.valid && penceIn(tip.input.value)) || 0;
  const all = h('p', {class: 'stands', role: 'status'}, '\u00a0');
  tip.input.addEventListener('input', () => setText(all, tipPence() > 0 ? t('With the tip: {{amount}}', {amount: money(totalPence + tipPence())}) : '\u00a0'));
  const dialog = h('dialog', {'aria-labelledby': 'card-due'},
    h('h2', {id: 'card-due'}, t('To pay: {{amount}}', {amount: money(totalPence)})),
    h('p', {}, t('Enter this amount on your card terminal, and wait until it has accepted the card.')),
    h('form', {onsubmit: submitted(() => dialog.close('paid'))}, tip, all,
      // With the focus in the field, a tablet would show its keyboard at every sale.
      h('p', {class: 'actions'}, h('button', {type: 'submit', class: 'main', autofocus: true}, t('The card was accepted')), button(t('Back'), () => dialog.close(), {class: 'quiet'}))));
  return await answerOf(dialog) === 'paid' ? tipPence() : null;
}

/** @type {(totalPence: number, step: number) => ReturnType<typeof askPayments>} */
export const takeBoth = (totalPence, step) => askPayments({title: t('To pay: {{amount}}', {amount: money(totalPence)}),
  text: t('Enter the cash, and then take the rest on your card terminal.'), duePence: totalPence, step, isSplit: true});
