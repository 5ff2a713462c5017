// The ledger's entries on the Money view: the full list, and the adjustments for days that were cashed up.

import {creditNoteLink} from '../payments/refunds.js';
import {foldedCard} from '../restaurants/kitchen-form.js';
import {get, REPORT_MILLIS, withQuery} from '../shared/api.js';
import {fill, h, notice, trying} from '../shared/dom.js';
import {money, when, word} from '../shared/format.js';
import {t, tParts} from '../shared/i18n.js';
import {inSteps} from '../shared/paged.js';
import {TAX_TITLE} from '../shared/tax-name.js';
import {authorsText} from './authors.js';
import {METHOD_LABELS} from './methods.js';
import {shortDay} from './periods.js';

const PAGE_MAX = 1_000;
const ENTRIES_AT_ONCE = 50;

/** The label of one entry and of several, if that differs. */
const KINDS = {
  SALE: [t('Sale'), t('Sales')],
  SHORTENING: [t('Items removed')],
  AMENDMENT: [t('Items added or fees changed')],
  CORRECTION: [t('Correction'), t('Corrections')],
  CANCELLATION: [t('Cancellation'), t('Cancellations')],
  REFUND: [t('Refund'), t('Refunds')],
  REFUND_CANCELLED: [t('Refund cancelled'), t('Cancelled refunds')],
  REFUND_UNEXPLAINED: [t('Unexpected refund at Stripe')],
  SETTLEMENT: [t('Refunds settled by a manager'), t('Price changes from settled refunds')],
  PAYMENT: [t('Payment')],
  TIP: [t('Tip added or corrected'), t('Tips added or corrected')],
  REFUND_FAILED: [t('Refund failed')],
  REFUND_REPAID: [t('Failed refund repaid'), t('Refund repaid')],
  DISPUTE: [t('Dispute')],
  DISPUTE_WON: [t('Dispute won')],
  CASH_HANDED_IN: [t('Cash handed in')],
  CASH_ROUNDING: [t('Cash rounding')],
  ADJUSTMENT: [t('Late adjustment'), t('Late changes moved to or from other days')],
};

export const kindsLabel = kind => KINDS[kind]?.[1] ?? KINDS[kind]?.[0] ?? word(kind);

const loader = (path, period, signal) => cursor => get(withQuery(`${path}/ledger`, {...period, limit: PAGE_MAX, cursor}), {signal, millis: REPORT_MILLIS});

export async function allEntries(path, period, signal) {
  const entries = [];
  let cursor;
  do {
    const page = await loader(path, period, signal)(cursor);
    entries.push(...page.items);
    cursor = page.nextCursor;
  } while (cursor);
  return entries;
}

const signed = pence => `${pence > 0 ? '+' : ''}${money(pence)}`;

function debtChange(driver, way, pence) {
  const sum = money(Math.abs(pence));
  const values = {name: h('bdi', {}, driver), amount: way === 'CASH' ? sum : t('up to {{amount}}', {amount: sum})};
  return pence < 0 ? tParts('{{name}} owes {{amount}} less', values) : tParts('{{name}} owes {{amount}} more', values);
}

function effects({grossPence, taxPence, payments}, drivers) {
  const figure = (label, pence) => pence !== 0 && `${label} ${signed(pence)}`;
  const payment = ({way, driverId, pence}) => driverId && way !== 'CARD_AT_DOOR'
    ? debtChange(drivers.find(each => each.id === driverId)?.name ?? t('A driver'), way, pence)
    : figure(METHOD_LABELS[way], pence);
  return [figure(t('Takings'), grossPence), figure(TAX_TITLE, taxPence), ...payments.map(payment)].filter(Boolean).map((text, index) => [index > 0 && ' · ', text]);
}

/** On its own day, an adjustment is the opposite of the change that it moves. */
const change = ({day, adjustedDay, amounts}) => day !== adjustedDay ? amounts
  : {grossPence: -amounts.grossPence, taxPence: -amounts.taxPence, payments: amounts.payments.map(paid => ({...paid, pence: -paid.pence}))};

const move = ({day, adjustedDay}) => [' · ', day === adjustedDay ? t('moved from {{from}} to the next open day', {from: shortDay(adjustedDay)})
  : t('moved from {{from}} to {{to}}', {from: shortDay(adjustedDay), to: shortDay(day)})];

/** The adjustments among one day's entries, each as a label and what it adds to the takings. */
export const adjustmentRows = entries => entries.filter(({kind, amounts}) => kind === 'ADJUSTMENT' && amounts.grossPence !== 0)
  .map(({day, adjustedDay, amounts: {grossPence}}) => [day !== adjustedDay ? t('Late changes from {{day}}', {day: shortDay(adjustedDay)})
    : grossPence > 0 ? t('Added back, to count on the next open day') : t('Taken off, to count on the next open day'), grossPence]);

/** A closed list, which loads when it is opened. */
export function entriesPanel(path, period, drivers, signal) {
  const list = h('div');
  const row = entry => h('li', {class: 'entry'},
    h('p', {}, h('strong', {}, KINDS[entry.kind]?.[0] ?? word(entry.kind)), entry.orderNumber && ` · ${entry.orderNumber}`,
      entry.adjustedDay ? move(entry) : ` · ${when(entry.at)}`,
      entry.kind === 'REFUND' && [' · ', creditNoteLink(entry)]),
    h('p', {class: 'soft small'}, effects(change(entry), drivers)), entry.authors && h('p', {class: 'soft small'}, authorsText(entry.authors)));
  const load = ({target}) => target.open && trying(list, async () => fill(list, await inSteps(ENTRIES_AT_ONCE, loader(path, period, signal), row, t('No entries.'))));
  const card = foldedCard(t('Ledger entries'), {id: 'entries'}, list);
  card.addEventListener('toggle', load);
  return card;
}

/** @param entries those of the one day that is shown, else null */
export function adjustmentsNotice({kinds}, entries, drivers) {
  const count = kinds.find(each => each.kind === 'ADJUSTMENT')?.entries;
  const cause = ({day, adjustedDay}) => day === adjustedDay ? t('This day changed after it was cashed up. Its totals stay, and this is moved to the next open day:')
    : t('{{day}} changed after it was cashed up, so this day includes:', {day: shortDay(adjustedDay)});
  return count > 0 && h('div', {id: 'adjustments'}, notice('warn', entries
    ? entries.filter(entry => entry.kind === 'ADJUSTMENT').map(entry => h('p', {}, h('strong', {}, t('Late adjustment.'), ' '), cause(entry), ' ', effects(change(entry), drivers)))
    : h('p', {}, t('This period has {{count}} late adjustments for days that changed after they were cashed up. See the ledger entries below.', {count}))));
}
