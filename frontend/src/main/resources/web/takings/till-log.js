// @ts-check
// The items of the till's log: their words, and how they are grouped into entries for the owner.

import {money} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {moved} from './till.js';

/** @typedef {NonNullable<Api<'LedgerReport'>['till']>['items'][number]} Item */

/** @type {Record<Exclude<Item['kind'], 'CASH_MOVED'>, (values: {number?: string, amount: string, pence: number, count?: number}) => string>} */
const OF_ORDER = {
  VOID: values => t('Sale {{number}} of {{amount}} voided', values),
  CROSSED_AMENDMENT: values => t('Order {{number}} was changed just as it was handed over or cancelled', values),
  METHOD_NOT_STATED: values => t('Order {{number}}: nobody has said how {{amount}} was paid', values),
  UNPAID: values => t('Order {{number}}: {{amount}} is unpaid', values),
  OVERPAID: values => t('Order {{number}}: the customer has paid {{amount}} too much', values),
  OTHER_PRICE: values =>
    values.pence === 0
      ? t('Order {{number}}: a device charged other prices than the menu says, with the same total', values)
      : values.pence > 0
        ? t('Order {{number}}: a device charged {{amount}} more than the menu says', values)
        : t('Order {{number}}: a device charged {{amount}} less than the menu says', values),
  OFF_MENU: values => t('Order {{number}}: a device sold items for {{amount}} that are no longer on the menu', values),
  MISSING_SALES: values => t('{{count}} sales that the same device made just before order {{number}} have not arrived', values),
  PAYMENT_REPLACED: values =>
    t(
      'Order {{number}} was handed over twice at the same moment, and a payment of {{amount}} is not counted. Open it, and say under “Correct the payment” what was paid',
      values,
    ),
  OTHER_TAX: values => t('Order {{number}}: a device’s tax differs from your rates by {{amount}}', values),
  OTHER_ROUNDING: values => t('Order {{number}}: a device’s cash rounding differs from yours by {{amount}}', values),
  OTHER_DAY: values => t('Order {{number}} of {{amount}} arrived with the date of an earlier day, and counts there', values),
  AFTER_CASH_UP: values => t('Order {{number}}: a payment of {{amount}} arrived after its day was cashed up', values),
  VOID_AFTER_CASH_UP: values => t('Sale {{number}} of {{amount}}: its void arrived after its day was cashed up', values),
  VOID_REFUSED: values =>
    t(
      'Sale {{number}} of {{amount}} was voided offline, but it had changed, so it still counts. Void or refund it if the money was given back',
      values,
    ),
  SECOND_HAND_OVER: values => t('Order {{number}} was handed over twice, and a payment was recorded each time', values),
  VOID_OF_OTHERS_SALE: values => t('Sale {{number}} of {{amount}}: a void was left to a manager', values),
  VOID_OF_CLOSED_DAY: values => t('Sale {{number}} of {{amount}}: somebody asks to void it, but its day was cashed up', values),
  REMOVAL_FROM_OTHERS_SALE: values => t('Sale {{number}}: the removal of dishes for {{amount}} was left to a manager', values),
};

/** How far back the page looks for items that nobody has settled. */
export const EARLIER_DAYS = 7;

/** @type {(kind: Item['kind'], isAllowed: boolean, values: {number?: string, amount: string}) => string} */
function decided(kind, isAllowed, values) {
  if (kind === 'REMOVAL_FROM_OTHERS_SALE') {
    return isAllowed
      ? t('Sale {{number}}: a manager has allowed the removal of dishes for {{amount}}', values)
      : t('Sale {{number}}: a manager has refused the removal of dishes for {{amount}}', values);
  }
  return isAllowed
    ? t('Sale {{number}} of {{amount}}: a manager has allowed its void', values)
    : t('Sale {{number}} of {{amount}}: a manager has refused its void', values);
}

/** @param {Item} item */
export function what({kind, pence, orderNumber: number, count, discrepancy}) {
  if (kind === 'CASH_MOVED') {
    return moved(pence);
  }
  const values = {number, amount: money(Math.abs(pence)), pence, count};
  return discrepancy?.decision ? decided(kind, discrepancy.decision !== 'SALE_STANDS', values) : OF_ORDER[kind](values);
}

/** @type {(item: Item) => boolean} Whether it is a void or a removal of dishes that waits for a manager, or has waited. */
export const isLeftToManager = ({kind}) => ['VOID_OF_OTHERS_SALE', 'VOID_OF_CLOSED_DAY', 'REMOVAL_FROM_OTHERS_SALE'].includes(kind);

/** @type {(item: Item, request: Item) => boolean} Whether the item is only the void that a manager has made of this request. */
export const isVoidFor = (item, {kind, discrepancy, accountName, reason}) =>
  item.kind === 'VOID' &&
  kind !== 'REMOVAL_FROM_OTHERS_SALE' &&
  Boolean(discrepancy?.decision?.startsWith('VOIDED')) &&
  item.accountName === accountName &&
  item.reason === reason;

/** @type {(item: Item) => boolean} */
export const isUnsettled = item => item.discrepancy?.settled === false;

/** @type {(item: Item) => boolean} Whether a manager has to say what has happened, and cannot just mark it as checked. */
export const needsAnswer = item => item.kind === 'SECOND_HAND_OVER' || isLeftToManager(item);

/** @type {(item: Item) => boolean} Whether it should be put right before the day is cashed up. */
export const isAmiss = item =>
  ['METHOD_NOT_STATED', 'UNPAID', 'OVERPAID', 'MISSING_SALES', 'PAYMENT_REPLACED'].includes(item.kind) ||
  (needsAnswer(item) && isUnsettled(item));

/** @type {(item: Item) => boolean} The money may have gone back, so this is never checked together with others. */
export const isRefusedVoid = ({kind}) => kind === 'VOID_REFUSED';

/** @typedef {{key: string, items: Item[]}} Entry What the log says about one order, the most important item first. */

/** @type {(entry: Entry) => boolean} */
export const needsOwner = ({items}) => items.some(item => isAmiss(item) || isUnsettled(item));

/** @type {(item: Item) => number} Settling an item does not change its rank, so that the entries keep their sequence. */
const rank = item => (needsAnswer(item) ? 0 : isAmiss(item) || isRefusedVoid(item) ? 1 : item.kind === 'VOID' ? 2 : 3);

/**
 * One sale can bring several items, such as an old price, a late arrival and a void. They make one entry. Missing sales only name the
 * order that came after them, so they stay apart.
 *
 * @type {(items: Item[]) => Entry[]} in the order of the log
 */
export function entriesOf(items) {
  /** @type {Map<string, Item[]>} */
  const groups = new Map();
  items.forEach((item, index) => {
    const key = item.kind === 'MISSING_SALES' ? `before-${item.orderId}` : (item.orderId ?? `cash-${index}`);
    groups.set(key, [...(groups.get(key) ?? []), item]);
  });
  return [...groups].map(([key, group]) => ({key, items: group.sort((one, other) => rank(one) - rank(other))}));
}

/** @type {(entries: Entry[]) => Entry[]} */
export const mostImportantFirst = entries => [...entries].sort((one, other) => rank(one.items[0]) - rank(other.items[0]));
