// @ts-check
// Cash that goes into or out of the till without a sale, and the owner's list of such cash, of voids and of orders whose money is amiss.

import {authorId} from '../pins/author.js';
import {hasAuthor} from '../pins/sign-in.js';
import {saving} from '../restaurants/kitchen-form.js';
import {amountInput, penceOf, withSymbol} from '../shared/amounts.js';
import {actsAsTablet, post} from '../shared/api.js';
import {answerOf, button, field, fill, h, notice, radio} from '../shared/dom.js';
import {money, when} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {hasConnection} from '../shared/needs-connection.js';
import {authorsText} from './authors.js';
import {handOverList, isUnsettled, needsAnswer, settleAll, settlement, whereAndWhen} from './discrepancies.js';

/**
 * @param {string} restaurantId
 * @param {HTMLElement} said
 */
export const moveCash = (restaurantId, said) => button(t('Cash in or out'), async () => {
  if (!hasConnection(said) || !await hasAuthor()) {
    return;
  }
  const out = radio(t('Paid out'), {name: 'direction', id: 'paid-out', checked: true});
  const amount = field(withSymbol(t('Amount')), {id: 'moved', ...amountInput(undefined, {minPence: 1})});
  const reason = field(t('Reason'), {id: 'moved-why', required: true, maxlength: 500});
  const read = () => ({pence: (out.input.checked ? -1 : 1) * (penceOf(amount) ?? 0), reason: reason.input.value.trim()});
  /** @type {(body: Api<'TillMovement'>, key: string) => Promise<void>} */
  const save = async (body, key) => {
    await post(`/v1/restaurants/${encodeURIComponent(restaurantId)}/till-movements`, body, {key, tap: actsAsTablet() && {author: authorId()}});
    fill(said, notice('good', h('p', {}, moved(body.pence))));
    dialog.close();
  };
  const dialog = h('dialog', {'aria-labelledby': 'moving'}, h('h2', {id: 'moving'}, t('Cash in or out')),
    saving({id: 'till', label: t('Record'), read, save, beside: button(t('Back'), () => dialog.close(), {class: 'quiet'})}, out, radio(t('Paid in'), {name: 'direction', id: 'paid-in'}), amount, reason));
  await answerOf(dialog);
}, {class: 'quiet', id: 'move-cash'});

/** @param {number} pence */
const moved = pence => pence < 0 ? t('{{amount}} paid out of the till', {amount: money(-pence)}) : t('{{amount}} paid into the till', {amount: money(pence)});

/** @typedef {NonNullable<Api<'LedgerReport'>['till']>['items'][number]} Item */

/** @type {Record<Exclude<Item['kind'], 'CASH_MOVED'>, (values: {number?: string, amount: string, pence: number, count?: number}) => string>} */
const OF_ORDER = {
  VOID: values => t('Sale {{number}} of {{amount}} voided', values),
  CROSSED_AMENDMENT: values => t('Order {{number}} was changed just as it was handed over or cancelled', values),
  METHOD_NOT_STATED: values => t('Order {{number}}: nobody has said how {{amount}} was paid', values),
  UNPAID: values => t('Order {{number}}: {{amount}} is unpaid', values),
  OVERPAID: values => t('Order {{number}}: the customer has paid {{amount}} too much', values),
  OTHER_PRICE: values => values.pence === 0 ? t('Order {{number}}: a device charged other prices than the menu says, with the same total', values) : values.pence > 0 ? t('Order {{number}}: a device charged {{amount}} more than the menu says', values)
    : t('Order {{number}}: a device charged {{amount}} less than the menu says', values),
  OFF_MENU: values => t('Order {{number}}: a device sold items for {{amount}} that are no longer on the menu', values),
  MISSING_SALES: values => t('{{count}} sales that the same device made just before order {{number}} have not arrived', values),
  PAYMENT_REPLACED: values => t('Order {{number}} was handed over twice at the same moment, and a payment of {{amount}} is not counted. Correct its payment if that is wrong', values),
  OTHER_TAX: values => t('Order {{number}}: a device’s tax differs from your rates by {{amount}}', values),
  OTHER_ROUNDING: values => t('Order {{number}}: a device’s cash rounding differs from yours by {{amount}}', values),
  OTHER_DAY: values => t('Order {{number}} of {{amount}} arrived with the date of an earlier day, and counts there', values),
  AFTER_CASH_UP: values => t('Order {{number}}: a payment of {{amount}} arrived after its day was cashed up', values),
  VOID_AFTER_CASH_UP: values => t('Sale {{number}} of {{amount}}: its void arrived after its day was cashed up', values),
  VOID_REFUSED: values => t('Sale {{number}} of {{amount}} was voided offline, but it had changed, so it still counts. Void or refund it if the money was given back', values),
  SECOND_HAND_OVER: values => t('Order {{number}} was handed over twice, with different payments', values),
  VOID_OF_OTHERS_SALE: values => t('Sale {{number}} of {{amount}}: a void was left to a manager', values),
  VOID_OF_CLOSED_DAY: values => t('Sale {{number}} of {{amount}}: somebody asks to void it, but its day was cashed up', values),
};

/** @param {Item} item */
const what = ({kind, pence, orderNumber: number, count}) => kind === 'CASH_MOVED' ? moved(pence) : OF_ORDER[kind]({number, amount: money(Math.abs(pence)), pence, count});

/** @type {(ledger: Api<'LedgerReport'>) => string[]} The orders that should be put right before the day is cashed up. */
export const ordersAmiss = ({till}) => (till?.items ?? [])
  .filter(item => ['METHOD_NOT_STATED', 'UNPAID', 'OVERPAID', 'MISSING_SALES', 'PAYMENT_REPLACED'].includes(item.kind) || (needsAnswer(item) && isUnsettled(item))).map(what);

/** @param {Api<'LedgerReport'>} ledger */
export function unsettledNotice({till}) {
  const number = till?.items.filter(isUnsettled).length ?? 0;
  return number > 0 && notice('warn', h('p', {id: 'unsettled'}, t('Things to check from your devices: {{number}}.', {number}), ' ',
    button(t('Show them'), () => document.getElementById('till-log-title')?.focus(), {class: 'quiet'})));
}

/** @type {(ledger: Api<'LedgerReport'>, shop: import('./discrepancies.js').Shop) => HTMLElement | undefined} */
export const tillPanel = ({till, days}, shop) => till && h('section', {class: 'panel', id: 'till-log'},
  h('h2', {id: 'till-log-title', tabindex: -1}, t('Voids, cash in or out, and orders to check')), settleAll(till.items, shop),
  h('ul', {class: 'plain'}, till.items.map(item => h('li', {'data-kind': item.kind}, h('strong', {}, what(item)),
    handOverList(item) || h('p', {class: 'soft small typed'}, [item.discrepancy ? whereAndWhen(item.discrepancy) : when(item.at), item.accountName, item.reason].filter(Boolean).join(' · ')),
    item.authors?.voidedBy && h('p', {class: 'soft small'}, authorsText(item.authors)),
    item.discrepancy && settlement(item, item.discrepancy, shop, days)))),
  till.omitted > 0 && h('p', {class: 'soft'}, t('And {{number}} more.', {number: till.omitted})));
