// @ts-check
// What the server could not refuse of a device, and the buttons with which a manager settles it (T6, T9).

import {paymentsText} from '../payments/in-person.js';
import {get, put, withQuery} from '../shared/api.js';
import {button, fill, h, notice, trying} from '../shared/dom.js';
import {typed, when} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {today} from '../shared/opening.js';
import {address} from '../shared/router.js';
import {personAt} from './authors.js';
import {plusDays} from './periods.js';
import {EARLIER_DAYS, entriesOf, isAmiss, isRefusedVoid, isUnsettled, needsAnswer} from './till-log.js';

/**
 * @typedef {import('./till-log.js').Item} Item
 * @typedef {NonNullable<Item['discrepancy']>} Discrepancy
 * @typedef {{path: string, changed: (focusId: string) => Promise<void>}} Shop
 * @typedef {{id: string, body: object}} Settlement
 * @typedef {{field: string, given?: string, text: string, answers: Record<string, string>}} Question The answer is sent in this field.
 */

/** @type {(item: Item) => HTMLElement | false} */
export const handOverList = ({handOvers = []}) => handOvers.length > 1 && h('div', {}, handOvers.map(({at, by, tablet, payments}) =>
  h('p', {class: 'soft small', 'data-hand-over': ''}, [when(at), personAt(by, tablet), paymentsText(payments)].filter(Boolean).join(' · '))));

/** @type {(discrepancy: Discrepancy) => string} */
export const whereAndWhen = ({tablet, tappedAt}) => [when(tappedAt), tablet && typed(tablet)].filter(Boolean).join(' · ');

/** @type {(restaurantId: string, leaving: AbortSignal) => HTMLElement} Taps often arrive after the owner has cashed up and gone home. */
export function unsettledBefore(restaurantId, leaving) {
  const element = h('div', {id: 'unsettled-before'});
  const period = {from: plusDays(today(), -EARLIER_DAYS), to: plusDays(today(), -1)};
  /** @param {{ledger: Api<'LedgerReport'>}} takings */
  const show = ({ledger}) => {
    const number = entriesOf(ledger.till?.items.filter(isUnsettled) ?? []).length;
    fill(element, number > 0 && notice('warn', h('p', {}, t('Things to check from the seven days before: {{number}}.', {number}), ' ', h('a', {href: address('money', restaurantId, period)}, t('Show them')))));
  };
  // If this fails, those days still list their own.
  get(withQuery(`/v1/restaurants/${encodeURIComponent(restaurantId)}/takings`, period), {signal: leaving}).then(show, () => {});
  return element;
}

/** @type {(items: Item[]) => Settlement[]} Those that only have to be marked as checked. */
const checksOf = items => items.filter(item => isUnsettled(item) && !needsAnswer(item)).flatMap(({discrepancy}) => discrepancy ? {id: discrepancy.id, body: {}} : []);

/** @type {(label: string, name: string, settlements: Settlement[], shop: Shop) => HTMLElement[]} */
function settling(label, name, settlements, {path, changed}) {
  const said = h('span', {role: 'alert'});
  const settle = async () => {
    for (const {id, body} of settlements) {
      await put(`${path}/discrepancies/${encodeURIComponent(id)}/settlement`, body);
    }
    await changed('to-check-title');
  };
  return [button(label, () => trying(said, settle), {'data-settle': name}), said];
}

/** @type {(text: string) => HTMLElement} */
const settled = text => h('p', {}, h('span', {class: 'tag good'}, text));

/** @type {(item: Item, discrepancy: Discrepancy, days: Api<'LedgerReport'>['days']) => Question} */
function questionOf({kind, at}, {first, second, happened, decision}, days) {
  if (first && second) {
    const differs = paymentsText(first) !== paymentsText(second) || happened === 'SECOND';
    return {field: 'happened', given: happened, text: t('{{payments}} counts until you say what happened. Your answer is final.', {payments: paymentsText(first)}),
      answers: {FIRST: t('Only {{payments}} was paid', {payments: paymentsText(first)}), ...differs && {SECOND: t('Only {{payments}} was paid', {payments: paymentsText(second)})},
        BOTH: t('The customer paid twice')}};
  }
  if (kind === 'REMOVAL_FROM_OTHERS_SALE') {
    return {field: 'decision', given: decision, text: t('The dishes count until you decide. If you take them off the sale, refund them in the order.'),
      answers: {SALE_STANDS: t('The sale stands'), VOIDED: t('Take them off the sale')}};
  }
  // A tablet can claim any time, so the manager chooses the till.
  const isDayClosed = kind === 'VOID_OF_CLOSED_DAY' || days.some(({day, cashedUpAt}) => cashedUpAt && day === today(Date.parse(at)));
  return {field: 'decision', given: decision, text: t('The sale counts until you say what happened. Your answer is final.'),
    answers: {SALE_STANDS: t('The sale stands'), ...isDayClosed
      ? {VOIDED_BEFORE_CASH_UP: t('The money went back before the cash-up'), VOIDED: t('The money went back after the cash-up')} : {VOIDED: t('The money went back')}}};
}

/**
 * The buttons for the items of one order. An answer also marks the order's other items as checked, because they stand beside the question.
 *
 * @type {(items: Item[], shop: Shop, days: Api<'LedgerReport'>['days']) => unknown[]}
 */
export function settlement(items, shop, days) {
  const checks = checksOf(items);
  const alongside = checksOf(items.filter(item => !isRefusedVoid(item)));
  const questions = items.flatMap(item => needsAnswer(item) && item.discrepancy ? {id: item.discrepancy.id, ...questionOf(item, item.discrepancy, days)} : []);
  return [
    questions.map(({id, field, given, text, answers}) => given ? settled(answers[given] ?? t('The money went back')) : [h('p', {class: 'small'}, text),
      h('p', {class: 'actions'}, Object.entries(answers).map(([answer, label]) => settling(label, answer, [{id, body: {[field]: answer}}, ...alongside], shop)))]),
    checks.length > 0 ? questions.every(({given}) => given) && h('p', {class: 'actions'}, settling(t('Mark as checked'), '', checks, shop))
      : questions.length === 0 && items.some(item => item.discrepancy) && !items.some(isAmiss) && settled(t('Checked')),
  ];
}

/** @type {(items: Item[], shop: Shop) => HTMLElement[] | false} A changed price can bring dozens. */
export function settleAll(items, shop) {
  const plain = entriesOf(items.filter(isUnsettled)).filter(entry => !entry.items.some(item => needsAnswer(item) || isRefusedVoid(item)));
  return plain.length > 1 && settling(t('Mark all {{number}} as checked', {number: plain.length}), 'ALL', checksOf(plain.flatMap(entry => entry.items)), shop);
}
