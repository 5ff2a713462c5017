// @ts-check
// Tells staff what delivery costs at the address that they have just typed for an order.

import {ask, get} from '../shared/api.js';
import {checkbox, fill, h, notice} from '../shared/dom.js';
import {money} from '../shared/format.js';
import {t} from '../shared/i18n.js';

/**
 * Returns {feePence, refusal}. An order does not name the ids of its choices, so the quote lacks their prices. The fee is undefined if
 * that could change it.
 *
 * @param {Api<'Order'>} order
 * @param {string} postcode
 */
async function feeAt({restaurantId, lines, subtotalPence}, postcode) {
  const basket = lines.filter(line => line.quantity > 0).map(({itemId, quantity}) => ({itemId, quantity}));
  /** @type {[Api<'TelephoneQuote'>, Api<'Terms'>]} */
  const [{quote}, {bands}] = await Promise.all([ask('/v1/telephone-orders/quotes', {restaurantId, service: 'DELIVERY', postcode, lines: basket}, {patience: 0}),
    get(`/v1/restaurants/${encodeURIComponent(restaurantId)}/terms`, {patience: 0})]);
  const isSameBand = bands.slice(1).every(({minimumAmountPence: from}) => (subtotalPence >= from) === (quote.subtotalPence >= from));
  return {feePence: isSameBand ? quote.deliveryFeePence : undefined, refusal: quote.issues.find(({pointer}) => pointer === '/postcode')?.detail};
}

/**
 * Returns {element, show(postcode), ready(), isWanted()}. A delivery keeps its fee unless staff tick the box.
 *
 * @param {Api<'Order'>} order
 */
export function feeOffer(order) {
  const element = h('div', {id: 'amend-fee', 'aria-live': 'polite'});
  let asked = '';
  let loading = Promise.resolve();
  /** @type {(found: {feePence?: number, refusal?: string}) => HTMLElement | false} */
  const offer = ({feePence, refusal}) => {
    const values = {amount: money(feePence ?? 0), before: money(order.deliveryFeePence)};
    if (refusal) {
      return h('p', {}, refusal);
    }
    if (order.service !== 'DELIVERY') {
      return h('p', {}, feePence === undefined ? t('The delivery fee will be added.') : t('The delivery fee of {{amount}} will be added.', values));
    }
    return feePence !== order.deliveryFeePence && checkbox(feePence === undefined ? t('Charge the new address’s delivery fee instead of {{before}}', values)
      : t('Charge the new address’s delivery fee of {{amount}} instead of {{before}}', values), {id: 'amend-new-fee'});
  };
  return {
    element,
    isWanted: () => Boolean(element.querySelector('input')?.checked),
    /** @param {string} postcode empty if the address stays, or if there is none */
    show(postcode) {
      if (asked !== postcode) {
        asked = postcode;
        fill(element);
        loading = postcode ? feeAt(order, postcode).catch(() => ({})).then(found => void (asked === postcode && fill(element, offer(found)))) : Promise.resolve();
      }
    },
    /** Waits for the fee. Returns false if that has brought a choice which staff have not seen yet. */
    async ready() {
      const before = element.querySelector('input');
      await loading;
      const box = element.querySelector('input');
      if (box && box !== before) {
        element.append(notice('warn', h('p', {}, t('Not saved yet: the new address may have a different delivery fee. Choose whether to charge it, and tap "Save" again.'))));
        box.focus();
      }
      return box === before;
    },
  };
}
