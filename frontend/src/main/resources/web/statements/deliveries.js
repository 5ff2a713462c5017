// @ts-check
// The deliveries behind a public courier's statement. An operator can take something off the pay of each.

import {saving} from '../restaurants/kitchen-form.js';
import {amountInput, penceOf, withSymbol} from '../shared/amounts.js';
import {get, put, REPORT_MILLIS, withQuery} from '../shared/api.js';
import {button, field, fill, h, select, trying} from '../shared/dom.js';
import {t} from '../shared/i18n.js';
import {progress} from '../shared/router.js';
import {shortDay} from '../takings/periods.js';
import {amount} from '../takings/tables.js';
import {deductionText, REASONS} from './terms-text.js';

/**
 * @typedef {Api<'StatementDelivery'> & {restaurantName: string}} Delivery
 * @typedef {{month: string, courier: Api<'StatementCourier'>, title: string, leaving: AbortSignal, onDeducted?: () => void}} Wanted
 *   only an operator's page has onDeducted
 */

const KEPT_BY = {RESTAURANT: t('The restaurant keeps fee and tip.'), OPERATOR: t('The operator keeps fee and tip.'), COURIER: ''};

export const deliveriesPanel = () => h('div', {id: 'courier-deliveries', tabindex: -1, hidden: true});

/** @type {(where: HTMLElement, wanted: Wanted) => Promise<unknown>} */
export function showDeliveries(where, wanted) {
  const list = h('div', {}, progress());
  fill(where, h('h3', {}, h('bdi', {}, wanted.title)), list).hidden = false;
  where.focus();
  const heading = h(
    'p',
    {class: 'order-share soft small'},
    [t('Order_statement'), t('Delivery fees'), t('Tips')].map(each => h('span', {}, each)),
  );
  return trying(list, async () =>
    fill(
      list,
      heading,
      h(
        'ul',
        {class: 'plain'},
        (await readAll(wanted)).map(each => row(each, wanted.onDeducted)),
      ),
    ),
  );
}

/** @param {Wanted} wanted */
async function readAll({month, courier, leaving}) {
  /** @type {Delivery[]} */
  const all = [];
  for (const id of courier.restaurantIds) {
    const path = `/v1/restaurants/${encodeURIComponent(id)}/statements/${month}/deliveries`;
    /** @type {string | null} */
    let cursor = null;
    do {
      /** @type {Api<'StatementDeliveries'>} */
      const page = await get(withQuery(path, {courierId: courier.id, cursor}), {signal: leaving, millis: REPORT_MILLIS});
      all.push(...page.items.map(each => ({...each, restaurantName: page.restaurantName})));
      cursor = page.nextCursor;
    } while (cursor);
  }
  return all.sort((one, other) => one.day.localeCompare(other.day));
}

/** @type {(delivery: Delivery, onDeducted?: () => void) => HTMLElement} */
function row(delivery, onDeducted) {
  const {orderId, number, day, restaurantName, to, feePence, tipPence, promised, latePickUp, delivered, deductedPence, reason} = delivery;
  const form = h('div', {class: 'screen-only'});
  const notes = [
    KEPT_BY[to],
    latePickUp && t('The pick-up arrived after the restaurant had reassigned or ended the delivery.'),
    !delivered && t('The courier has not handed this order to the customer.'),
    reason && deductionText(deductedPence, reason),
  ].filter(Boolean);
  return h(
    'li',
    {'data-delivery': orderId},
    h(
      'div',
      {class: 'order-share'},
      h(
        'span',
        {},
        `${shortDay(day)} · ${number} · `,
        h('bdi', {}, restaurantName),
        ' ',
        onDeducted &&
          promised &&
          button(t('Lower the pay'), () => fill(form, deductionForm(delivery, onDeducted)).querySelector('input')?.focus(), {
            class: 'opens screen-only',
            'data-do': 'deduct',
          }),
        notes.length > 0 && h('span', {class: 'soft small notes'}, notes.join(' ')),
      ),
      [feePence, tipPence].map(pence => h('span', {}, amount(to === 'COURIER' ? pence : 0))),
    ),
    form,
  );
}

/** @type {(delivery: Delivery, onDeducted: () => void) => HTMLElement} */
function deductionForm({orderId, courierId, deductedPence, reason: before}, onDeducted) {
  const pence = field(
    withSymbol(t('Amount to take off')),
    {id: `deduct-pence-${orderId}`, ...amountInput(deductedPence)},
    t('The courier sees the amount and the reason. Enter 0 to restore the pay.'),
  );
  const reason = select(t('Reason'), [['', ''], ...Object.entries(REASONS)], before ?? '', null, {
    id: `deduct-reason-${orderId}`,
    required: true,
  });
  return saving(
    {
      id: `deduct-${orderId}`,
      label: t('Save'),
      fields: () => ({'/pence': pence}),
      read: () => ({courierId, pence: penceOf(pence), reason: reason.input.value}),
      save: (/** @type {object} */ body, /** @type {string} */ key) =>
        put(`/v1/orders/${encodeURIComponent(orderId)}/courier-deduction`, body, {key})
          .then(onDeducted)
          .then(() => t('Saved.')),
    },
    pence,
    reason,
  );
}
