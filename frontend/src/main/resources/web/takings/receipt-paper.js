// Renders a receipt or a credit note for the screen and for printing. It needs receipt.css.

import {button, h} from '../shared/dom.js';
import {capital, chargeRows, dishName, fullDate, money, percent, statusText, typed} from '../shared/format.js';
import {t, taxName, tParts} from '../shared/i18n.js';
import {reasonText} from '../shared/reasons.js';
import {METHOD_LABELS} from './methods.js';
import {addedTaxTable, vatTable} from './tables.js';

const TAX = {tax: taxName()};
const TITLES = {ORDER_SUMMARY: t('Order summary'), RECEIPT: t('Receipt'), VAT_RECEIPT: capital(t('{{tax}} receipt', TAX))};
const REFUNDS = {DONE: t('Refunded'), BY_HAND: t('Refunded directly by the restaurant'), FAILED: t('Refund failed, still owed'),
  CANCELLED: t('Refund cancelled. A later note reverses this one'), STOPPED: t('The first attempt to pay this did not go through. The receipt lists all refunds that did')};
/** With more rows than this, the print is smaller. */
const ROWS_IN_LARGE_PRINT = 18;

const rate = value => value === undefined ? t('Not stated') : percent(value);
const figure = (text, tag = 'td') => h(tag, {class: 'figure'}, text);
const sum = (label, pence, attributes) => h('tr', attributes, h('th', {scope: 'row'}, label), figure(money(pence)));

const dishText = line => `${line.quantity} × ${dishName(line)}${line.choices.length > 0 ? ` (${line.choices.map(typed).join(', ')})` : ''}`;

/**
 * An option with a rate of its own gets a row, and takes its price out of the dish's row. A meal deal keeps its price, and its parts
 * name their shares outside the column, so that the column adds up.
 */
function rowsOf({options = [], ...line}) {
  const choices = line.choices.filter(choice => !options.some(({name}) => name === choice));
  const own = options.reduce((left, {pence}) => left - pence, line.linePence);
  const name = dishText({...line, choices});
  return own === 0 && options.length > 0
    ? [{name, pence: line.linePence, isHeading: true}, ...options.map(part => ({name: `${t('with {{option}}', {option: typed(part.name)})} (${money(part.pence)})`, vatPercent: part.vatPercent}))]
    : [{name, vatPercent: line.vatPercent, pence: own}, ...options.map(option => ({...option, name: t('with {{option}}', {option: typed(option.name)})}))];
}

export function receiptPaper(receipt, heading = 'h1') {
  document.documentElement.classList.toggle('long', receipt.lines.flatMap(rowsOf).length + receipt.refunds.length > ROWS_IN_LARGE_PRINT);
  // The notes have these sentences too, but nobody may overlook them in the small print.
  const replacements = [receipt.replacedBy && t('This receipt was replaced by receipt {{number}}.', {number: receipt.replacedBy}),
    receipt.replaces && t('This receipt replaces receipt {{number}}.', {number: receipt.replaces})].filter(Boolean);
  return h('article', {class: 'receipt'},
    h(heading, {}, receipt.test ? t('TEST') : TITLES[receipt.kind]), head(receipt), replacements.map(text => h('p', {class: 'replacement'}, h('strong', {}, text))), goods(receipt),
    h('div', {class: 'closing'}, sums(receipt), h('div', {}, receipt.addedTax ? addedTaxTable(receipt.addedTax.taxes) : vat(receipt), paid(receipt))),
    h('div', {id: 'notes', class: 'small'}, receipt.notes.filter(note => !replacements.includes(note)).map(note => h('p', {}, note))),
    actions());
}

/** @param back a link to the receipt, or a button that shows it */
export function creditNotePaper(note, receipt, back, heading = 'h1') {
  document.documentElement.classList.toggle('long', note.lines.length > ROWS_IN_LARGE_PRINT);
  // No dish can be refunded while anything is overpaid.
  const rounding = note.lines.length > 0 ? note.overpaidPence : note.roundingPence ?? 0;
  const overpaid = note.overpaidPence - rounding;
  return h('article', {class: 'receipt'}, h(heading, {}, note.reverses ? t('Credit note reversal') : t('Credit note')),
    h('div', {class: 'head'}, sellerOf(note), h('div', {}, h('p', {}, t('Credit note {{number}}', {number: note.number})), h('p', {}, t('Issued {{time}}', {time: fullDate(note.at)})),
      h('p', {}, t('For order {{number}}, placed {{time}}', {number: receipt.number, time: fullDate(receipt.placedAt)})), h('p', {class: 'soft small'}, note.orderId))),
    note.reason && h('p', {class: 'typed'}, tParts('Reason: {{reason}}', {reason: h('bdi', {}, reasonText(note.reason))})),
    note.lines.length > 0 && h('table', {id: 'goods'}, h('thead', {}, h('tr', {}, h('th', {}, t('Items refunded')))),
      h('tbody', {}, note.lines.map(line => h('tr', {}, h('td', {}, dishText(line)))))),
    note.rates.length > 0 && vatTable(note), addedTaxTable(note.taxes),
    h('table', {id: 'sums'}, h('tbody', {}, note.rates.length === 0 && note.tipPence !== 0 && sum(t('Tip'), note.tipPence),
      overpaid !== 0 && sum(t('Overpayment returned, outside {{tax}}', TAX), overpaid),
      rounding !== 0 && sum(t('Cash rounding'), rounding), sum(t('Total credited'), note.totalPence, {class: 'total'}))),
    h('p', {}, outcome(note)), actions(back));
}

function outcome({state, reverses, totalPence}) {
  if (totalPence < 0 && !reverses) {
    return t('This takes back a part of the earlier credit notes.');
  }
  if (reverses) {
    return t('This takes back the amounts above of credit note {{number}}, because its refund was not made.', {number: reverses});
  }
  return state ? `${REFUNDS[state] ?? t('Refund on its way')}.` : t('A correction has moved earlier refunds to other {{tax}} rates. No money is due.', TAX);
}

const actions = other => h('p', {class: 'actions'}, button(t('Print'), () => window.print(), {class: 'main', id: 'print'}), other);

const sellerOf = ({seller}) => h('div', {id: 'seller'}, h('p', {}, h('strong', {}, h('bdi', {}, seller.name))),
  seller.address && h('p', {class: 'typed'}, seller.address),
  seller.vatNumber && h('p', {}, capital(t('{{tax}} number {{number}}', {...TAX, number: seller.vatNumber}))));

const head = ({seller, number, receiptNumber, orderId, placedAt, suppliedAt, status, saleStands}) => h('div', {class: 'head'}, sellerOf({seller}),
  h('div', {}, h('p', {}, t('Order {{number}}', {number})), receiptNumber && h('p', {}, t('Receipt {{number}}', {number: receiptNumber})),
    h('p', {class: 'soft small'}, orderId), h('p', {}, t('Placed {{time}}', {time: fullDate(placedAt)})),
    h('p', {}, suppliedAt ? t('Supplied {{time}}', {time: fullDate(suppliedAt)}) : statusText(status)),
    suppliedAt && status === 'CANCELLED' && !saleStands && h('p', {}, h('strong', {}, statusText(status)))));

function goods({lines, seller, addedTax}) {
  const hasVat = Boolean(seller.vatNumber || addedTax);
  return h('table', {id: 'goods'},
    h('thead', {}, h('tr', {}, h('th', {}, t('Dish')), hasVat && figure(capital(t('{{tax}} rate', TAX)), 'th'), figure(t('Price'), 'th'))),
    h('tbody', {}, lines.flatMap(rowsOf).map(row => h('tr', {}, h('td', {}, row.name), hasVat && figure(row.isHeading ? '' : rate(row.vatPercent)),
      figure(row.pence === undefined ? '' : money(row.pence))))));
}

const sums = receipt => h('table', {id: 'sums'}, h('tbody', {},
  sum(t('Subtotal'), receipt.subtotalPence),
  chargeRows(receipt).map(([label, pence]) => sum(label, pence)),
  sum(t('Total'), receipt.totalPence, {class: 'total'})));

/** The API has one share for the tip and all that has no rate. */
const vat = ({vat: all, tipPence}) => all.length > 0 && vatTable({
  rates: all.filter(share => share.percent !== undefined)
    .map(({percent: stated, grossPence, vatPence}) => ({rate: stated, grossPence, netPence: grossPence - vatPence, taxPence: vatPence})),
  unratedPence: (all.find(share => share.percent === undefined)?.grossPence ?? tipPence) - tipPence,
  tipPence,
});

const paid = receipt => receipt.paid.length + receipt.refunds.length > 0 && h('table', {id: 'paid'}, h('tbody', {},
  receipt.paid.map(({way, pence}) => sum(METHOD_LABELS[way], pence)),
  receipt.refunds.map(({state, at, pence}) => sum(`${REFUNDS[state] ?? t('Refund on its way')}, ${fullDate(at)}`, -pence))));
