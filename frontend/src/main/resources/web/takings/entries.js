// The ledger's entries on the Money view: the full list, and the adjustments for days that were cashed up.

import {creditNoteLink} from '../payments/refunds.js';
import {get, withQuery} from '../shared/api.js';
import {fill, h, notice, trying} from '../shared/dom.js';
import {money, plural, when, word} from '../shared/format.js';
import {inSteps} from '../shared/paged.js';
import {METHOD_LABELS} from './methods.js';
import {shortDay} from './periods.js';

const PAGE_MAX = 1_000;
const ENTRIES_AT_ONCE = 50;

/** The label of one entry and of several, for the kinds that need more than their name. */
const KINDS = {
  SALE: ['Sale', 'Sales'],
  SHORTENING: ['Items removed', 'Items removed'],
  CORRECTION: ['Correction', 'Corrections'],
  CANCELLATION: ['Cancellation', 'Cancellations'],
  REFUND: ['Refund', 'Refunds'],
  REFUND_CANCELLED: ['Refund cancelled', 'Cancelled refunds'],
  REFUND_REPAID: ['Failed refund repaid'],
  ADJUSTMENT: ['Late adjustment', 'Late adjustments'],
};

export const kindsLabel = kind => KINDS[kind]?.[1] ?? word(kind);

const loader = (path, period, signal) => cursor => get(withQuery(`${path}/ledger`, {...period, limit: PAGE_MAX, cursor}), {signal});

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

function effects({grossPence, taxPence, payments}, drivers) {
  const holder = ({way, driverId}) => driverId && way !== 'CARD_AT_DOOR' ? `Held by ${drivers.find(each => each.id === driverId)?.name ?? 'a driver'}`
    : way === 'CASH' ? 'Cash in the till' : METHOD_LABELS[way];
  return [['Takings', grossPence], ['VAT', taxPence], ...payments.map(paid => [holder(paid), paid.pence])]
    .filter(([, pence]) => pence !== 0).map(([label, pence], index) => [index > 0 && ' · ', h('bdi', {}, label), ` ${signed(pence)}`]);
}

/** A closed list, which loads when it is opened. */
export function entriesPanel(path, period, drivers, signal) {
  const list = h('div');
  const row = entry => h('li', {class: 'entry'},
    h('p', {}, h('strong', {}, KINDS[entry.kind]?.[0] ?? word(entry.kind)), entry.orderNumber && ` · ${entry.orderNumber}`,
      entry.adjustedDay ? ` for ${shortDay(entry.adjustedDay)}, counted on ${shortDay(entry.day)}` : ` · ${when(entry.at)}`,
      entry.kind === 'REFUND' && [' · ', creditNoteLink(entry)]),
    h('p', {class: 'soft small'}, effects(entry.amounts, drivers)));
  const load = ({target}) => target.open && trying(list, async () => fill(list, await inSteps(ENTRIES_AT_ONCE, loader(path, period, signal), row, 'No entries.')));
  return h('details', {class: 'panel', id: 'entries', ontoggle: load}, h('summary', {}, h('h2', {}, 'Ledger entries')), list);
}

/** @param entries those of the one day that is shown, else null */
export function adjustmentsNotice({kinds}, entries, drivers) {
  const count = kinds.find(each => each.kind === 'ADJUSTMENT')?.entries;
  const cause = ({day, adjustedDay}) => day === adjustedDay ? 'This day changed after it was cashed up. Its totals stay, and this is moved to the next open day: '
    : `${shortDay(adjustedDay)} changed after it was cashed up, so this day includes: `;
  // On its own day, an adjustment is the opposite of the change.
  const change = ({day, adjustedDay, amounts}) => day !== adjustedDay ? amounts
    : {grossPence: -amounts.grossPence, taxPence: -amounts.taxPence, payments: amounts.payments.map(paid => ({...paid, pence: -paid.pence}))};
  return count > 0 && h('div', {id: 'adjustments'}, notice('warn', entries
    ? entries.filter(entry => entry.kind === 'ADJUSTMENT').map(entry => h('p', {}, h('strong', {}, 'Late adjustment. '), cause(entry), effects(change(entry), drivers)))
    : h('p', {}, `This period has ${plural(count, 'late adjustment')} for days that changed after they were cashed up. See the ledger entries below.`)));
}
