// @ts-check
// The office's page of a month: what each restaurant and each public courier owes or gets.

import {fill, h, notice} from '../shared/dom.js';
import {t} from '../shared/i18n.js';
import {address, failure} from '../shared/router.js';
import {amount, tableHead, tableRow} from '../takings/tables.js';
import {courierTable} from './couriers.js';
import {download, monthChooser, monthIn, monthName, openMonthNotice, printButton, readAt, readMonth} from './month.js';
import {statementView} from './statement.js';

/** @typedef {{argument: string, query: URLSearchParams, leaving: AbortSignal, again: () => void}} Context */

/** @param {Context} context */
export const officeStatementView = context =>
  statementView(
    context,
    h('a', {href: address('terms', context.argument), class: 'button quiet', id: 'own-terms'}, t('Change this restaurant’s terms')),
  );

/** @param {Context} context */
export function statementsView({query, leaving, again}) {
  const month = monthIn(query);
  const body = h('div');
  readMonth(month, body, leaving).then(
    read => fill(body, tables(month, read, {leaving, again})),
    problem => fill(body, failure(problem, again)),
  );
  return h(
    'div',
    {class: 'statement'},
    h('h1', {}, t('Statements for {{month}}', {month: monthName(month)})),
    monthChooser(month, other => address('statements', '', {month: other})),
    body,
  );
}

/** @param {Api<'MarketplaceTerms'>} terms */
const takesNothing = ({commissionBasisPoints, perOrderPence, serviceFeeTo, deliveryTo, vouchersPaidBy}) =>
  commissionBasisPoints + perOrderPence === 0 && ![serviceFeeTo, deliveryTo, vouchersPaidBy].includes('OPERATOR');

/** @type {(month: string, read: Awaited<ReturnType<typeof readMonth>>, context: Pick<Context, 'leaving' | 'again'>) => unknown[]} */
function tables(month, {restaurants, couriers, isOver}, {leaving, again}) {
  if (restaurants.length === 0) {
    return [h('p', {class: 'none'}, t('Nothing was sold in this month.'))];
  }
  const said = h('div', {'aria-live': 'polite'});
  /** @type {(label: string, table: string) => HTMLElement} */
  const file = (label, table) =>
    download(label, `download-${table.toLowerCase()}`, `/v1/statements/${month}/export`, {table}, `${table.toLowerCase()}-${month}`, said);
  /** @param {(shares: Api<'Shares'>) => number} figure */
  const sum = figure => restaurants.reduce((all, {shares}) => all + figure(shares), 0);
  const earnsNothing = restaurants.every(each => each.terms.every(({terms}) => !terms || takesNothing(terms)));
  return [
    openMonthNotice(isOver),
    earnsNothing &&
      !isOver &&
      notice('info', h('p', {}, t('With these terms, you earn nothing.'), ' ', h('a', {href: address('terms')}, t('Set the terms')))),
    h(
      'section',
      {class: 'panel'},
      h('h2', {}, t('Restaurants')),
      h(
        'div',
        {class: 'sideways', tabindex: 0},
        h(
          'table',
          {id: 'restaurant-amounts'},
          tableHead(t('Restaurant'), t('Orders'), t('Customers paid'), t('Refunds'), t('Owes the operator'), t('The operator owes')),
          h(
            'tbody',
            {},
            [...restaurants].sort((one, other) => one.name.localeCompare(other.name)).map(each => restaurantRow(month, each)),
            tableRow(
              t('Total'),
              [
                String(sum(shares => shares.orders)),
                sum(shares => shares.paidPence),
                restaurants[0].shares.refunds ? sum(shares => shares.refunds?.pence ?? 0) : '',
                sum(shares => Math.max(0, shares.balancePence)),
                sum(shares => Math.max(0, -shares.balancePence)),
              ],
              {class: 'total'},
            ),
          ),
        ),
      ),
      h(
        'p',
        {id: 'operator-income'},
        t('After {{couriers}} for couriers, the operator is left with {{amount}}.', {
          couriers: amount(sum(shares => shares.couriersPence)),
          amount: amount(sum(shares => shares.operatorPence)),
        }),
      ),
    ),
    couriers.length > 0 &&
      h('section', {class: 'panel'}, h('h2', {}, t('Public couriers')), courierTable(couriers, month, {leaving, again})),
    readAt(),
    h(
      'p',
      {class: 'actions screen-only'},
      printButton(),
      file(t('Restaurants (CSV)'), 'RESTAURANTS'),
      couriers.length > 0 && file(t('Couriers (CSV)'), 'COURIERS'),
    ),
    said,
  ];
}

/** @type {(month: string, statement: Api<'Statement'>) => HTMLElement} */
function restaurantRow(month, {restaurantId, name, lateOrders, shares: {orders, paidPence, refunds, balancePence}}) {
  const balance = h('strong', {}, amount(Math.abs(balancePence)));
  return tableRow(
    [
      h('a', {href: address('statement', restaurantId, {month})}, h('bdi', {}, name)),
      lateOrders > 0 && [' ', h('span', {class: 'tag warn'}, t('Late orders'))],
    ],
    [String(orders), paidPence, refunds?.pence ?? '', balancePence >= 0 ? balance : '', balancePence < 0 ? balance : ''],
    {'data-id': restaurantId},
  );
}
