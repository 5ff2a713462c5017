// @ts-check
// What the kitchen knows about an order's customer, and the dialog that stops somebody who sends false orders.

import {get, newKey, post} from '../shared/api.js';
import {answerOf, button, checkbox, fill, h, notice, trying} from '../shared/dom.js';
import {isAvailable} from '../shared/features.js';
import {money, statusText} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {cooksAt} from '../shared/rights.js';
import {dismissEnded} from './kitchen-lost.js';

/** @typedef {Api<'RelatedOrders'>['items'][number]} Relative */

const MARKS = {
  FIRST_ORDER: t('First order'),
  NOT_COLLECTED: t('One was not collected'),
  NUMBER_NOT_COLLECTED: t('One with this number was not collected'),
};

/** @param {Api<'Order'>} order */
export const customerMark = ({customerMark: mark}) =>
  mark && h('span', {class: mark === 'FIRST_ORDER' ? 'soft first-order' : 'mark warn not-collected'}, MARKS[mark]);

/** @param {Api<'Order'>} order */
export function blockButton(order) {
  const hasCustomer = !order.erased && !order.atCounter;
  return (
    hasCustomer &&
    isAvailable('unpaidLimits') &&
    cooksAt(order.restaurantId) &&
    button(t('Block…'), () => openDialog(order), {class: 'quiet', 'data-do': 'block', 'aria-haspopup': 'dialog'})
  );
}

/** @param {Api<'Order'>} order */
async function openDialog(order) {
  const path = `/v1/orders/${encodeURIComponent(order.id)}`;
  const said = h('div', {'aria-live': 'assertive'});
  const choices = h('div');
  const close = button(t('Back to orders'), () => dialog.close(), {class: 'quiet', 'data-do': 'close'});
  const title = h('h2', {id: 'block-title'}, t('Block the customer of {{number}}', {number: order.number}));
  const dialog = /** @type {HTMLDialogElement} */ (
    h('dialog', {id: 'block', 'aria-labelledby': 'block-title'}, h('div', {class: 'row'}, title, close), choices, said)
  );
  const closed = answerOf(dialog);
  await trying(said, async () => {
    /** @type {[Api<'RelatedOrders'>, {paymentMethods?: string[]}]} */
    const [{items}, {paymentMethods}] = await Promise.all([
      get(`${path}/related`),
      get(`/v1/restaurants/${encodeURIComponent(order.restaurantId)}`),
    ]);
    const count = h('strong', {id: 'block-count', 'aria-live': 'polite'});
    const showCount = () => fill(count, t('Orders selected: {{number}}', {number: 1 + others.count()}));
    const others = otherOrders(items, showCount);
    showCount();
    /** @param {Api<'BlockMode'>} mode */
    const block = mode =>
      trying(said, async () => {
        /** @type {Api<'BlockResult'>} */
        const {endedOrderIds, keptOrderIds} = await post(`${path}/block`, {mode, alsoOrderIds: others.ticked()}, {key: newKey()});
        dismissEnded(endedOrderIds);
        if (keptOrderIds.length === 0) {
          dialog.close();
          return;
        }
        fill(choices);
        fill(said, notice('warn', h('p', {}, t('The block is saved. Orders that are paid or on their way stay open.'))));
      });
    fill(
      choices,
      h(
        'p',
        {},
        t('This rejects their open orders, and blocks them and their phone number for a year. You can lift it under Money, Payments.'),
        ' ',
        count,
      ),
      h(
        'p',
        {class: 'actions'},
        button(t('Refuse all their orders'), () => block('REFUSE'), {class: 'main', 'data-do': 'refuse'}),
        paymentMethods?.includes('ONLINE') && button(t('Let them only pay online'), () => block('ONLINE_ONLY'), {'data-do': 'online-only'}),
      ),
      others.elements,
    );
  });
  await closed;
}

/**
 * The orders that can be stopped too. Honest people can share a number or a connection, so staff see each one.
 *
 * @param {Relative[]} items
 * @param {() => void} onChange
 */
function otherOrders(items, onChange) {
  const own = items.filter(item => item.shared === 'CUSTOMER');
  const boxes = items
    .filter(item => item.shared !== 'CUSTOMER')
    .map(item => ({item, box: checkbox(describe(item), {checked: item.shared !== null, 'data-order': item.id, onchange: onChange})}));
  /** @type {(shared: Relative['shared'], legend: string, hint?: string) => any} */
  const group = (shared, legend, hint) => {
    const members = boxes.filter(({item}) => item.shared === shared).map(({box}) => box);
    const tickAll = () => {
      members.forEach(box => (box.input.checked = true));
      onChange();
    };
    return (
      members.length > 0 &&
      h(
        'fieldset',
        {},
        h('legend', {}, legend),
        hint && h('p', {class: 'hint'}, hint),
        shared === null && members.length > 1 && button(t('Tick all'), tickAll, {class: 'quiet', 'data-do': 'tick-all'}),
        members,
      )
    );
  };
  const ticked = () => boxes.filter(({box}) => box.input.checked).map(({item}) => item.id);
  return {
    elements: [
      own.length > 0 && h('p', {}, t('Their other orders: {{numbers}}', {numbers: own.map(item => item.number).join(', ')})),
      group('NUMBER', t('Also block: same phone number')),
      group(
        'ADDRESS',
        t('Also block: same internet connection'),
        t('Untick any that look honest. If one stays ticked, new customers on this connection cannot pay in person for a day.'),
      ),
      group(null, t('Also block: other first orders')),
    ],
    ticked,
    count: () => own.length + ticked().length,
  };
}

/** @param {Relative} item */
const describe = ({number, name, phone, street, totalPence, status}) =>
  [number, name, phone, street, money(totalPence), status !== 'PLACED' && statusText(status)].filter(Boolean).join(' · ');
