// @ts-check
// What the server could not refuse of a device, and the buttons with which a manager settles it (T6).

import {paymentsText} from '../payments/in-person.js';
import {put} from '../shared/api.js';
import {button, h, trying} from '../shared/dom.js';
import {typed, when} from '../shared/format.js';
import {t} from '../shared/i18n.js';

/**
 * @typedef {import('./till.js').Item} Item
 * @typedef {NonNullable<Item['discrepancy']>} Discrepancy
 * @typedef {{path: string, changed: (focusId: string) => Promise<void>}} Shop
 */

/** @type {(item: Item) => boolean} */
export const isUnsettled = item => item.discrepancy?.settled === false;

/** @type {(discrepancy: Discrepancy) => string} */
export const whereAndWhen = ({tablet, tappedAt}) => tablet ? t('on {{name}} at {{time}}', {name: typed(tablet), time: when(tappedAt)}) : when(tappedAt);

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
  const answers = {FIRST: t('Only the first was paid: {{payments}}', {payments: paymentsText(first)}), SECOND: t('Only the second was paid: {{payments}}', {payments: paymentsText(second)}),
    BOTH: t('The customer paid twice')};
  return h('p', {class: 'actions'}, happened ? h('span', {class: 'tag good'}, answers[happened]) : Object.entries(answers).map(([answer, label]) => settling(label, [id], shop, answer)));
}

/** @type {(items: Item[], shop: Shop) => HTMLElement | false} A changed price can bring dozens. */
export function settleAll(items, shop) {
  const ids = items.filter(isUnsettled).flatMap(({discrepancy}) => discrepancy && !discrepancy.second ? discrepancy.id : []);
  return ids.length > 1 && h('p', {class: 'actions'}, settling(t('Mark all {{number}} as checked', {number: ids.length}), ids, shop));
}
