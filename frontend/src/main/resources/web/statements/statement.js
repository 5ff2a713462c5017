// @ts-check
// One restaurant's statement for a month, in the kitchen and in the office. Each line opens its orders.

import {get, REPORT_MILLIS, withQuery} from '../shared/api.js';
import {button, fill, h, notice, trying} from '../shared/dom.js';
import {money} from '../shared/format.js';
import {t, tParts} from '../shared/i18n.js';
import {inSteps} from '../shared/paged.js';
import {address, progress} from '../shared/router.js';
import {shortDay} from '../takings/periods.js';
import {amount, tableHead, tableRow} from '../takings/tables.js';
import {download, monthChooser, monthIn, monthName, openMonthNotice, printButton, readAt} from './month.js';
import {periodText} from './terms-text.js';

/**
 * @typedef {Api<'Shares'>} Shares
 * @typedef {{id: string, label: string, figures: (shares: Shares) => [number | string, number | string]}} Line
 *   its figures are what the orders have, and what the restaurant owes for that
 */

const ORDERS_AT_ONCE = 50;

/** @type {(line: Api<'ShareLine'>) => [number, number]} */
const both = ({basisPence, owedPence}) => [basisPence, owedPence];

/** @type {Line[]} */
const LINES = [
  {id: 'COMMISSION', label: t('Commission on food'), figures: shares => both(shares.commission)},
  {id: 'PER_ORDER', label: t('Fixed amount for each order'), figures: shares => [String(shares.orders), shares.perOrderPence]},
  {id: 'SERVICE_FEES', label: t('Service fees'), figures: shares => both(shares.serviceFees)},
  {id: 'DELIVERY_FEES', label: t('Public couriers’ delivery fees'), figures: shares => both(shares.deliveryFees)},
  {id: 'TIPS', label: t('Public couriers’ tips'), figures: shares => both(shares.tips)},
  {id: 'VOUCHERS', label: t('The operator’s vouchers'), figures: shares => both(shares.vouchers)},
];

/** @type {Line} */
const REFUNDS = {id: 'REFUNDS', label: t('Refunds, included above'), figures: shares => [shares.refunds?.pence ?? 0, '']};

/** @type {Line} */
const LATE = {id: 'LATE', label: t('Late orders'), figures: shares => [shares.paidPence, shares.balancePence]};

/** @param {Api<'Statement'>} statement */
function whoOwes({name, shares: {balancePence}}) {
  const values = {restaurant: h('bdi', {}, name), amount: h('strong', {}, money(Math.abs(balancePence)))};
  return balancePence === 0
    ? t('Nobody owes anything.')
    : balancePence > 0
      ? tParts('{{restaurant}} owes the operator {{amount}}.', values)
      : tParts('The operator owes {{restaurant}} {{amount}}.', values);
}

/**
 * @param {{argument: string, query: URLSearchParams, leaving: AbortSignal}} context
 * @param {HTMLElement | null} [more] a further action
 */
export async function statementView({argument: id, query, leaving}, more = null) {
  const month = monthIn(query);
  const path = `/v1/restaurants/${encodeURIComponent(id)}/statements/${month}`;
  /** @type {Api<'MonthlyStatement'>} */
  const statement = await get(path, {signal: leaving, millis: REPORT_MILLIS});
  const {shares, lateOrders} = statement;
  const orders = h('section', {class: 'panel', id: 'statement-orders', tabindex: -1, hidden: true});
  const said = h('div', {'aria-live': 'polite'});
  /** @type {(line: Line, label?: string) => HTMLElement} */
  const opener = (line, label = line.label) =>
    button(label, () => showOrders(orders, path, line, leaving), {class: 'opens', 'data-line': line.id});
  return h(
    'div',
    {class: 'statement'},
    h('h1', {}, t('Statement for {{month}}', {month: monthName(month)})),
    monthChooser(month, other => address('statement', id, {month: other})),
    openMonthNotice(statement.over),
    lateOrders > 0 &&
      notice(
        'warn',
        h(
          'p',
          {id: 'late-orders'},
          t('Orders that have changed this month after it had ended: {{number}}. They make up {{amount}} of the balance.', {
            number: lateOrders,
            amount: amount(statement.lateBalancePence),
          }),
          ' ',
          opener(LATE, t('Show them')),
        ),
      ),
    h(
      'section',
      {class: 'panel'},
      h('h2', {}, h('bdi', {}, statement.name)),
      h('p', {id: 'who-owes'}, whoOwes(statement)),
      h(
        'table',
        {id: 'statement-lines'},
        tableHead(t('Item_statement'), t('In the orders'), t('The restaurant owes')),
        h(
          'tbody',
          {},
          LINES.map(line => tableRow(opener(line), line.figures(shares), {})),
          shares.refunds && tableRow(opener(REFUNDS), REFUNDS.figures(shares), {}),
          tableRow(t('Balance'), ['', shares.balancePence], {class: 'total'}),
        ),
      ),
      h(
        'p',
        {id: 'shares'},
        t(
          'Customers paid {{paid}}. Of that, {{restaurant}} is for the restaurant, {{couriers}} for couriers and {{operator}} for the operator.',
          {
            paid: amount(shares.paidPence),
            restaurant: amount(shares.restaurantPence),
            couriers: amount(shares.couriersPence),
            operator: amount(shares.operatorPence),
          },
        ),
      ),
      Boolean(shares.refunds?.inPersonPence) &&
        h(
          'p',
          {id: 'refunds-in-person'},
          t('{{amount}} of the refunds were made in person.', {amount: amount(shares.refunds?.inPersonPence ?? 0)}),
          ' ',
          t('An online payment returns its commission only if it goes back through Stripe.'),
        ),
      statement.terms.map(period => h('p', {class: 'hint'}, periodText(period))),
      h(
        'p',
        {class: 'hint'},
        t('Orders at the counter and on the telephone count too. A refund has the terms of its sale, which can be from an earlier month.'),
      ),
      h(
        'p',
        {class: 'hint'},
        t('Amounts are after discounts and refunds, and without added tax. This statement is not an invoice, and moves no money.'),
      ),
      readAt(),
      h(
        'p',
        {class: 'actions screen-only'},
        printButton(),
        download(t('Orders (CSV)'), 'download-statement', `${path}/export`, {}, `statement-${month} ${statement.name}`, said),
        more,
      ),
      said,
    ),
    orders,
  );
}

/** @type {(where: HTMLElement, path: string, line: Line, signal: AbortSignal) => Promise<unknown>} */
function showOrders(where, path, line, signal) {
  const list = h('div', {}, progress());
  fill(where, h('h2', {}, line.label), list).hidden = false;
  where.focus();
  /** @param {Api<'StatementOrder'>} order */
  const row = ({orderId, number, day, shares}) =>
    h(
      'li',
      {class: 'order-share'},
      h('span', {}, shortDay(day), ' · ', h('a', {href: `/receipt#${encodeURIComponent(orderId)}`, target: '_blank'}, number)),
      line.figures(shares).map(figure => h('span', {}, typeof figure === 'number' ? amount(figure) : figure)),
    );
  const heading = h(
    'p',
    {class: 'order-share soft small'},
    h('span', {}, t('Order_statement')),
    h('span', {}, t('In the orders')),
    h('span', {}, t('The restaurant owes')),
  );
  return trying(list, async () =>
    fill(
      list,
      heading,
      await inSteps(
        ORDERS_AT_ONCE,
        (/** @type {string} */ cursor) => get(withQuery(`${path}/orders`, {line: line.id, cursor}), {signal, millis: REPORT_MILLIS}),
        row,
        t('None._results'),
      ),
    ),
  );
}
