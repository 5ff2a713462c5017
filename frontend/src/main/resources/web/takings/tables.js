// Tables of amounts, for the Money view, receipts and credit notes.

import {h} from '../shared/dom.js';
import {capital, money, percent, taxLabel} from '../shared/format.js';
import {t, taxName} from '../shared/i18n.js';

/** Adding zero turns -0, which would be shown with a minus sign, into 0. */
export const amount = pence => money(pence + 0);

/** A label and its figures. A number is an amount in pence, and anything else is shown as it is. */
export const tableRow = (label, figures, attributes) => h('tr', attributes, h('th', {scope: 'row'}, label),
  figures.map(each => h('td', {class: 'figure'}, typeof each === 'number' ? amount(each) : each)));

export const tableHead = (first, ...others) =>
  h('thead', {}, h('tr', {}, h('th', {}, first), others.map(title => h('th', {class: 'figure'}, title))));

/** Each tax that was added to prices, with the amount on which it was calculated. Null without any. */
export const addedTaxTable = (taxes = []) => taxes.length === 0 ? null : h('table', {id: 'added-tax'},
  tableHead(capital(taxName()), t('Taxed amount'), t('Amount')),
  h('tbody', {}, taxes.map(tax => tableRow(taxLabel(tax), [tax.netPence, tax.taxPence]))));

/** Gross, net and VAT for each rate. A tip is outside VAT, which differs from having no stated rate. */
export const vatTable = ({rates, unratedPence, tipPence, roundingPence = 0, tipLabel = t('Tips, outside {{tax}}', {tax: taxName()})},
  ratedTotal = null, total = null) => h('table', {id: 'vat'},
  tableHead(capital(t('{{tax}} rate', {tax: taxName()})), t('Net'), capital(taxName()), t('Gross')),
  h('tbody', {}, rates.map(each => tableRow(percent(each.rate), [each.netPence, each.taxPence, each.grossPence])), ratedTotal,
    [[t('Not stated'), unratedPence], [t('Cash rounding'), roundingPence], [tipLabel, tipPence]]
      .map(([label, pence]) => pence !== 0 && tableRow(label, ['', '', pence])),
    total));
