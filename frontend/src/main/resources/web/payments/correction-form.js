// @ts-check
// The questions of "Correct the payment": what the tip was, and how the customer paid.

import {amountInput, penceIn, withSymbol} from '../shared/amounts.js';
import {button, choiceOf, field, fill, h} from '../shared/dom.js';
import {isAvailable} from '../shared/features.js';
import {money} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {paymentChoices, paymentsText} from './in-person.js';

/** @typedef {{payments: Api<'RecordedPayments'>, tipPence: number}} Paid The tip is a part of the payments. */
/** @typedef {(paid: Paid | null) => void} Choose */

/** @param {Api<'Order'>} order */
const recordedTip = order => order.payment?.door?.tipPence ?? 0;

/** @type {(order: Api<'Order'>, tipPence: number) => number} What the customer should have paid in person, with this tip. */
const priceWith = (order, tipPence) => Math.max(0, (order.balance?.payablePence ?? 0) - recordedTip(order)) + tipPence;

/** @param {Paid} paid */
const sumOf = ({payments}) => payments.reduce((sum, {pence}) => sum + pence, 0);

/**
 * Returns the fields of the correction, or null if staff go back.
 *
 * @param {Api<'Order'>} order
 * @param {{method?: string | null, pence: number}[]} recorded the payments that were made in person
 */
export async function askCorrection(order, recorded) {
  const typed = await askPaid(order, recorded);
  const paid = typed && (await explained(order, typed));
  return paid && (paid.tipPence === recordedTip(order) ? {payments: paid.payments} : paid);
}

/** @type {(order: Api<'Order'>, recorded: {method?: string | null, pence: number}[]) => Promise<Paid | null>} */
const askPaid = (order, recorded) =>
  choiceOf('how-paid', t('Correct the payment'), (/** @type {Choose} */ choose) => {
    const hasOnlineTip = order.tipPence > recordedTip(order);
    const tip = field(withSymbol(hasOnlineTip ? t('Tip at the hand-over') : t('Tip')), {
      id: 'right-tip',
      ...amountInput(recordedTip(order)),
      required: false,
    });
    const choices = h('div');
    const offer = () => {
      const tipPence = tip.input.value === '' ? 0 : (penceIn(tip.input.value) ?? 0);
      const duePence = priceWith(order, tipPence);
      /** @param {Api<'RecordedPayments'> | null} payments */
      const take = payments => payments && tip.input.reportValidity() && choose({payments, tipPence});
      fill(
        choices,
        duePence > 0
          ? paymentChoices({duePence, step: order.payment?.door?.cashStepPence, other: t('Other amount'), suggestsCash: false}, take)
          : h(
              'p',
              {class: 'actions'},
              button(t('Nothing was paid in person'), () => take([]), {class: 'main', id: 'paid-nothing'}),
            ),
      );
    };
    tip.input.addEventListener('input', offer);
    offer();
    // The text takes the focus, so that a tablet's keyboard does not cover the buttons.
    return [
      h('p', {tabindex: -1, autofocus: true}, t('Recorded so far: {{payments}}.', {payments: paymentsText(recorded)})),
      order.payments?.some(({method}) => method === 'ONLINE') &&
        h(
          'p',
          {class: 'hint'},
          t('Only money that was paid in person counts here. To give back money that was paid online, go back and tap “Refund…”.'),
        ),
      recorded.some(({method}) => method === 'CARD_AT_DOOR') &&
        h(
          'p',
          {class: 'hint'},
          t(
            'This moves no money. If the card really was charged too much, go back and refund the difference, or enter what was charged under “Other amount”.',
          ),
        ),
      isAvailable('correctedTips') && tip,
      h('p', {class: 'stands'}, t('How did the customer pay?')),
      choices,
      h(
        'p',
        {class: 'actions'},
        button(t('Back'), () => choose(null), {class: 'quiet'}),
      ),
    ];
  });

/** @type {(order: Api<'Order'>, paid: Paid) => Promise<Paid | null>} Too little money can mean a lower tip, or a debt. */
async function explained(order, paid) {
  const shortPence = priceWith(order, paid.tipPence) - sumOf(paid);
  const coinPence = paid.payments.some(({method}) => method === 'CASH') ? (order.payment?.door?.cashStepPence ?? 1) : 1;
  if (shortPence < coinPence || paid.tipPence === 0 || !isAvailable('correctedTips')) {
    return paid;
  }
  const tipPence = Math.max(0, paid.tipPence - shortPence);
  const short = {amount: money(shortPence)};
  return choiceOf('difference', t('That is {{amount}} less than is due', short), (/** @type {Choose} */ choose) =>
    h(
      'p',
      {class: 'answers-below'},
      button(
        tipPence > 0 ? t('The tip was {{amount}}', {amount: money(tipPence)}) : t('There was no tip'),
        () => choose({...paid, tipPence}),
        {class: 'main', id: 'difference-tip'},
      ),
      paid.tipPence <= sumOf(paid) && button(t('Record {{amount}} as unpaid', short), () => choose(paid), {id: 'difference-short'}),
      button(t('Back'), () => choose(null), {class: 'quiet'}),
    ),
  );
}
