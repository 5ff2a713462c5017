// @ts-check
// What the server could not refuse of a device, and the buttons with which a manager settles it (T6, T9).

import {paymentsText} from '../payments/in-person.js';
import {get, put, withQuery} from '../shared/api.js';
import {button, fill, h, notice, trying} from '../shared/dom.js';
import {isAvailable} from '../shared/features.js';
import {typed, when} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {today} from '../shared/opening.js';
import {address} from '../shared/router.js';
import {personAt} from './authors.js';
import {plusDays} from './periods.js';

/**
 * @typedef {import('./till.js').Item} Item
 * @typedef {NonNullable<Item['discrepancy']>} Discrepancy
 * @typedef {{path: string, changed: (focusId: string) => Promise<void>}} Shop
 */

const EARLIER_DAYS = 7;

/** @type {(item: Item) => boolean} */
export const isUnsettled = item => item.discrepancy?.settled === false;

/** @type {(item: Item) => boolean} Whether a manager has to say what has happened, and cannot just mark it as checked. */
export const needsAnswer = ({kind}) => ['SECOND_HAND_OVER', 'VOID_OF_OTHERS_SALE', 'VOID_OF_CLOSED_DAY'].includes(kind);

/** @type {(item: Item) => HTMLElement | false} */
export const handOverList = ({handOvers = []}) => handOvers.length > 1 && h('div', {}, handOvers.map(({at, by, tablet, payments}) =>
  h('p', {class: 'soft small', 'data-hand-over': ''}, [when(at), personAt(by, tablet), paymentsText(payments)].filter(Boolean).join(' · '))));

/** @type {(discrepancy: Discrepancy) => string} */
export const whereAndWhen = ({tablet, tappedAt}) => [when(tappedAt), tablet && typed(tablet)].filter(Boolean).join(' · ');

/** @type {(restaurantId: string, leaving: AbortSignal) => HTMLElement} Taps often arrive after the owner has cashed up and gone home. */
export function unsettledBefore(restaurantId, leaving) {
  const element = h('div', {id: 'unsettled-before'});
  const period = {from: plusDays(today(), -EARLIER_DAYS), to: plusDays(today(), -1)};
  /** @param {{ledger?: Api<'LedgerReport'>}} takings */
  const show = ({ledger}) => {
    const number = ledger?.till?.items.filter(isUnsettled).length ?? 0;
    fill(element, number > 0 && notice('warn', h('p', {}, t('Things to check from the seven days before: {{number}}.', {number}), ' ', h('a', {href: address('money', restaurantId, period)}, t('Show them')))));
  };
  // If this fails, those days still list their own.
  isAvailable('lateOrders') && get(withQuery(`/v1/restaurants/${encodeURIComponent(restaurantId)}/takings`, period), {signal: leaving}).then(show, () => {});
  return element;
}

/** @type {(label: string, ids: string[], shop: Shop, body?: {happened?: string, decision?: string}) => HTMLElement[]} */
function settling(label, ids, {path, changed}, body = {}) {
  const said = h('span', {role: 'alert'});
  const settle = async () => {
    for (const id of ids) {
      await put(`${path}/discrepancies/${encodeURIComponent(id)}/settlement`, body);
    }
    await changed('till-log-title');
  };
  return [button(label, () => trying(said, settle), {'data-settle': body.happened ?? body.decision ?? (ids.length > 1 ? 'ALL' : '')}), said];
}

/** @type {(isDayClosed: boolean, discrepancy: Discrepancy, shop: Shop) => HTMLElement} A tablet can claim any time, so the manager chooses the till. */
function voidDecision(isDayClosed, {id, decision}, shop) {
  /** @type {Record<string, string>} */
  const answers = {SALE_STANDS: t('The sale stands'), ...isDayClosed
    ? {VOIDED_BEFORE_CASH_UP: t('The money went back before the cash-up'), VOIDED: t('The money went back after the cash-up')} : {VOIDED: t('The money went back')}};
  return decision ? h('p', {class: 'actions'}, h('span', {class: 'tag good'}, answers[decision] ?? t('The money went back')))
    : h('div', {}, h('p', {}, t('The sale counts until you say what happened. Your answer is final.')),
      h('p', {class: 'actions'}, Object.entries(answers).map(([answer, label]) => settling(label, [id], shop, {decision: answer}))));
}

/** @type {(item: Item, discrepancy: Discrepancy, shop: Shop, days: Api<'LedgerReport'>['days']) => HTMLElement} */
export function settlement(item, discrepancy, shop, days) {
  const {id, settled, first, second, happened} = discrepancy;
  if (needsAnswer(item) && !second) {
    const wasCashedUpSince = days.some(({day, cashedUpAt}) => cashedUpAt && day === today(Date.parse(item.at)));
    return voidDecision(item.kind === 'VOID_OF_CLOSED_DAY' || wasCashedUpSince, discrepancy, shop);
  }
  if (!first || !second) {
    return h('p', {class: 'actions'}, settled ? h('span', {class: 'tag good'}, t('Checked')) : settling(t('Mark as checked'), [id], shop));
  }
  const answers = {FIRST: t('Only {{payments}} was paid', {payments: paymentsText(first)}), SECOND: t('Only {{payments}} was paid', {payments: paymentsText(second)}),
    BOTH: t('The customer paid twice')};
  return happened ? h('p', {class: 'actions'}, h('span', {class: 'tag good'}, answers[happened]))
    : h('div', {}, h('p', {}, t('{{payments}} counts until you say what happened. Your answer is final.', {payments: paymentsText(first)})),
      h('p', {class: 'actions'}, Object.entries(answers).map(([answer, label]) => settling(label, [id], shop, {happened: answer}))));
}

/** @type {(items: Item[], shop: Shop) => HTMLElement | false} A changed price can bring dozens. */
export function settleAll(items, shop) {
  const ids = items.filter(item => isUnsettled(item) && !needsAnswer(item)).flatMap(({discrepancy}) => discrepancy?.id ?? []);
  return ids.length > 1 && h('p', {class: 'actions'}, settling(t('Mark all {{number}} as checked', {number: ids.length}), ids, shop));
}
