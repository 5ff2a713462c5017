// Renders a receipt for the screen and for printing. It needs receipt.css.

import {button, h} from '../shared/dom.js';
import {dishName, fullDate, money, statusText, typed} from '../shared/format.js';
import {METHOD_LABELS} from './methods.js';

const TITLES = {ORDER_SUMMARY: 'Order summary', RECEIPT: 'Receipt', VAT_RECEIPT: 'VAT receipt'};
const REFUNDS = {DONE: 'Refunded', BY_HAND: 'Refunded directly by the restaurant', FAILED: 'Refund failed, still owed'};
/** With more rows than this, the print is smaller. */
const ROWS_IN_LARGE_PRINT = 18;

const rate = percent => percent === undefined ? 'Not stated' : `${percent}%`;
const figure = (text, tag = 'td') => h(tag, {class: 'figure'}, text);
const sum = (label, pence, attributes) => h('tr', attributes, h('th', {scope: 'row'}, label), figure(money(pence)));

export function receiptPaper(receipt, heading = 'h1') {
  document.documentElement.classList.toggle('long', receipt.lines.length + receipt.refunds.length > ROWS_IN_LARGE_PRINT);
  return h('article', {class: 'receipt'},
    h(heading, {}, TITLES[receipt.kind]), head(receipt), goods(receipt),
    h('div', {class: 'closing'}, sums(receipt), h('div', {}, vat(receipt), paid(receipt))),
    h('div', {id: 'notes', class: 'small'}, receipt.notes.map(note => h('p', {}, note))),
    h('p', {class: 'actions'}, button('Print', () => window.print(), {class: 'main', id: 'print'})));
}

const head = ({seller, number, orderId, placedAt, suppliedAt, status}) => h('div', {class: 'head'},
  h('div', {id: 'seller'}, h('p', {}, h('strong', {}, h('bdi', {}, seller.name))),
    seller.address && h('p', {class: 'typed'}, seller.address),
    seller.vatNumber && h('p', {}, `VAT number ${seller.vatNumber}`)),
  h('div', {}, h('p', {}, `Order ${number}`), h('p', {class: 'soft small'}, orderId), h('p', {}, `Placed ${fullDate(placedAt)}`),
    h('p', {}, suppliedAt ? `Supplied ${fullDate(suppliedAt)}` : statusText(status))));

function goods({lines, seller}) {
  const hasVat = Boolean(seller.vatNumber);
  return h('table', {id: 'goods'},
    h('thead', {}, h('tr', {}, h('th', {}, 'Dish'), hasVat && figure('VAT rate', 'th'), figure('Price', 'th'))),
    h('tbody', {}, lines.map(line => h('tr', {},
      h('td', {}, `${line.quantity} × ${dishName(line)}`, line.choices.length > 0 && ` (${line.choices.map(typed).join(', ')})`,
        line.options?.map(option => `, of which ${typed(option.name)} ${money(option.pence)} at ${rate(option.vatPercent)}`)),
      hasVat && figure(rate(line.vatPercent)), figure(money(line.linePence))))));
}

const sums = receipt => h('table', {id: 'sums'}, h('tbody', {},
  sum('Subtotal', receipt.subtotalPence),
  [['Discount', -receipt.discountPence], ['Delivery', receipt.deliveryFeePence], ['Service fee', receipt.serviceFeePence], ['Tip', receipt.tipPence]]
    .filter(([, pence]) => pence !== 0).map(([label, pence]) => sum(label, pence)),
  sum('Total', receipt.totalPence, {class: 'total'})));

/** The API has one share for the tip and all that has no rate. The tip is outside VAT, so it gets a row of its own. */
const shares = ({vat: all, tipPence}) => all.flatMap(share => share.percent !== undefined ? [share]
  : [{grossPence: share.grossPence - tipPence}, {name: 'Tip', grossPence: tipPence}]).filter(share => share.grossPence > 0);

const vat = receipt => receipt.vat.length > 0 && h('table', {id: 'vat'},
  h('thead', {}, h('tr', {}, h('th', {}, 'VAT rate'), ['Net', 'VAT', 'Gross'].map(title => figure(title, 'th')))),
  h('tbody', {}, shares(receipt).map(({name, percent, grossPence, vatPence}) => h('tr', {}, h('th', {scope: 'row'}, name ?? rate(percent)),
    (percent === undefined ? ['', ''] : [money(grossPence - vatPence), money(vatPence)]).map(text => figure(text)),
    figure(money(grossPence))))));

const paid = receipt => receipt.paid.length + receipt.refunds.length > 0 && h('table', {id: 'paid'}, h('tbody', {},
  receipt.paid.map(({way, pence}) => sum(METHOD_LABELS[way], pence)),
  receipt.refunds.map(({state, at, pence}) => sum(`${REFUNDS[state] ?? 'Refund on its way'}, ${fullDate(at)}`, -pence))));
