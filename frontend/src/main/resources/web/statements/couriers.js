// @ts-check
// The table of public couriers, and a courier's own row of it.

import {button, fill, h} from '../shared/dom.js';
import {isAvailable} from '../shared/features.js';
import {t} from '../shared/i18n.js';
import {address, failure} from '../shared/router.js';
import {amount, tableHead, tableRow} from '../takings/tables.js';
import {deliveriesPanel, showDeliveries} from './deliveries.js';
import {monthChooser, monthIn, monthName, openMonthNotice, printButton, readAt, readMonth} from './month.js';

const COLUMNS = [t('Deliveries'), t('Delivery fees'), t('Tips'), t('The operator owes'), t('Cash still to hand in')];

/** @param {Api<'StatementCourier'>} courier */
const figuresOf = ({deliveries, feePence, tipPence, owedPence, cashPence}) => [
  String(deliveries),
  feePence,
  tipPence,
  h('strong', {}, amount(owedPence)),
  cashPence,
];

const cashHint = () =>
  h(
    'p',
    {class: 'hint'},
    t('Only the fees and tips that go to the courier are counted.'),
    ' ',
    t('Cash goes to the restaurant that it was collected for. It is not taken off what the operator owes.'),
  );

/** @param {Api<'StatementCourier'>} courier */
const nameOf = ({name, id}) => name ?? t('An erased account (…{{id}})', {id: id.slice(-4)});

/**
 * The operator's table. A courier's name opens their deliveries.
 *
 * @type {(couriers: Api<'StatementCourier'>[], month: string, context: {leaving: AbortSignal, again: () => void}) => unknown[]}
 */
export function courierTable(couriers, month, {leaving, again}) {
  const deliveries = deliveriesPanel();
  /** @param {Api<'StatementCourier'>} courier */
  const opener = courier => {
    const name = h('bdi', {}, nameOf(courier));
    const open = () => showDeliveries(deliveries, {month, courier, title: nameOf(courier), leaving, onDeducted: again});
    return isAvailable('courierPay') ? button(name, open, {class: 'opens', 'data-courier': courier.id}) : name;
  };
  return [
    h(
      'div',
      {class: 'sideways', tabindex: 0},
      h(
        'table',
        {id: 'courier-amounts'},
        tableHead(t('Courier'), ...COLUMNS),
        h(
          'tbody',
          {},
          [...couriers]
            .sort((one, other) => (one.name ?? '').localeCompare(other.name ?? ''))
            .map(each => tableRow(opener(each), figuresOf(each), {})),
        ),
      ),
    ),
    cashHint(),
    deliveries,
  ];
}

/** @param {{query: URLSearchParams, leaving: AbortSignal, again: () => void}} context */
export function courierStatementView({query, leaving, again}) {
  const month = monthIn(query);
  const body = h('div');
  const deliveries = deliveriesPanel();
  readMonth(month, body, leaving).then(
    ({couriers: [own], isOver}) =>
      fill(
        body,
        openMonthNotice(isOver),
        !own
          ? h('p', {class: 'none'}, t('You have made no public deliveries in this month.'))
          : h(
              'section',
              {class: 'panel'},
              h('h2', {}, h('bdi', {}, own.name)),
              h(
                'table',
                {id: 'courier-amounts'},
                h(
                  'tbody',
                  {},
                  figuresOf(own).map((figure, index) => tableRow(COLUMNS[index], [figure], {})),
                ),
              ),
              cashHint(),
              readAt(),
              h(
                'p',
                {class: 'actions screen-only'},
                printButton(),
                isAvailable('courierPay') &&
                  button(
                    t('Show each delivery'),
                    () => showDeliveries(deliveries, {month, courier: own, title: t('Deliveries'), leaving}),
                    {class: 'quiet', id: 'show-deliveries'},
                  ),
              ),
              deliveries,
            ),
      ),
    problem => fill(body, failure(problem, again)),
  );
  return h(
    'div',
    {class: 'statement'},
    h('h1', {}, t('Statement for {{month}}', {month: monthName(month)})),
    monthChooser(month, other => address('statement', '', {month: other})),
    body,
  );
}
