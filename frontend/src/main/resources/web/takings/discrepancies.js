// @ts-check
// What the server could not refuse of a device, and the buttons with which a manager settles it (T6).

import {paymentsText} from '../payments/in-person.js';
import {get, put, withQuery} from '../shared/api.js';
import {button, fill, h, notice, trying} from '../shared/dom.js';
import {isAvailable} from '../shared/features.js';
import {typed, when} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {today} from '../shared/opening.js';
import {address} from '../shared/router.js';
import {plusDays} from './periods.js';

/**
 * @typedef {import('./till.js').Item} Item
 * @typedef {NonNullable<Item['discrepancy']>} Discrepancy
 * @typedef {{path: string, changed: (focusId: string) => Promise<void>}} Shop
 */

const EARLIER_DAYS = 7;

/** @type {(item: Item) => boolean} */
export const isUnsettled = item => item.discrepancy?.settled === false;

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

/** @type {(label: string, ids: string[], shop: Shop, happened?: string) => HTMLElement[]} */
function settling(label, ids, {path, changed}, happened) {
  const said = h('span', {role: 'alert'});
  const settle = async () => {
    for (const id of ids) {
      await put(`${path}/discrepancies/${encodeURIComponent(id)}/settlement`, {happened});
    }
    await changed('till-log-title');
  };
  return [button(label, () => trying(said, settle), {'data-settle': happened ?? (ids.length > 1 ? 'ALL' : '')}), said];
}

/** @type {(discrepancy: Discrepancy, shop: Shop) => HTMLElement} */
export function settlement({id, settled, first, second, happened}, shop) {
  if (!first || !second) {
    return h('p', {class: 'actions'}, settled ? h('span', {class: 'tag good'}, t('Checked')) : settling(t('Mark as checked'), [id], shop));
  }
  const answers = {FIRST: t('Only {{payments}} was paid', {payments: paymentsText(first)}), SECOND: t('Only {{payments}} was paid', {payments: paymentsText(second)}),
    BOTH: t('The customer paid twice')};
  return happened ? h('p', {class: 'actions'}, h('span', {class: 'tag good'}, answers[happened]))
    : h('div', {}, h('p', {}, t('{{payments}} counts until you say what happened. Your answer is final.', {payments: paymentsText(first)})),
      h('p', {class: 'actions'}, Object.entries(answers).map(([answer, label]) => settling(label, [id], shop, answer))));
}

/** @type {(items: Item[], shop: Shop) => HTMLElement | false} A changed price can bring dozens. */
export function settleAll(items, shop) {
  const ids = items.filter(isUnsettled).flatMap(({discrepancy}) => discrepancy && !discrepancy.second ? discrepancy.id : []);
  return ids.length > 1 && h('p', {class: 'actions'}, settling(t('Mark all {{number}} as checked', {number: ids.length}), ids, shop));
}
