// @ts-check
// Brings back a regular's name, address and last order when staff type a telephone number.

import {addressWarning} from '../places/map.js';
import {ask} from '../shared/api.js';
import {button, complaint, fill, h, notice} from '../shared/dom.js';
import {dishName, money, when} from '../shared/format.js';
import {isOffline} from '../shared/frontends.js';
import {labelled, t} from '../shared/i18n.js';
import {add} from './basket.js';
import {lineAgain} from './customer-orders.js';
import {differencesOf} from './repeat-differences.js';

const DIGITS_MIN = 7;
const TYPING_MILLIS = 500;

/**
 * Returns the element that shows what is known of the number.
 *
 * @param {Api<'Restaurant'>} restaurant
 * @param {{phone: HTMLInputElement, suggest: (details: Record<string, string | null | undefined>, last: object) => void, setService: (service: string) => void,
 *   suggestService: (service: string) => void, addNote: (text: string) => void}} form
 * @param {() => Api<'Menu'>} menu
 * @param {AbortSignal} leaving
 */
export function regularOf(restaurant, form, menu, leaving) {
  const element = h('div', {id: 'regular', 'aria-live': 'polite'});
  let timer = 0;
  const look = async () => {
    const phone = form.phone.value.trim();
    const isCurrent = () => phone === form.phone.value.trim() && !leaving.aborted;
    try {
      /** @type {Api<'Regular'>} */
      const {lastOrder, lastDelivery, basket, incomplete} = phone.replace(/\D/g, '').length < DIGITS_MIN ? {} : isOffline() ? {incomplete: true}
        : await ask('/v1/telephone-orders/callers', {restaurantId: restaurant.id, phone}, {signal: leaving});
      if (isCurrent()) {
        const to = lastDelivery?.deliverTo;
        form.suggest({name: lastOrder?.deliverTo?.name, line1: to?.line1, line2: to?.line2, postcode: lastDelivery?.postcode, doorNote: lastDelivery?.doorNote},
          {position: to?.unverified || (lastDelivery && addressWarning(lastDelivery)) ? undefined : to?.position, zone: lastDelivery?.zone, allergy: lastOrder?.allergy});
        lastOrder && form.suggestService(lastOrder.service);
        fill(element, incomplete && notice('warn', h('p', {}, t('Some earlier orders cannot be looked up just now. Ask the customer about allergies.'))),
          lastOrder && basket && offer(lastOrder, basket));
      }
    } catch (problem) {
      isCurrent() && fill(element, complaint(problem));
    }
  };
  /** @type {(order: Api<'Order'>, basket: NonNullable<Api<'Regular'>['basket']>) => HTMLElement} */
  const offer = (order, basket) => {
    const repeat = () => {
      form.setService(order.service);
      // It may name an allergy.
      order.note && form.addNote(order.note);
      const dishes = new Map(menu().categories.flatMap(category => category.items).map(dish => [dish.id, dish]));
      const lines = (basket.request.lines ?? []).filter(line => dishes.has(line.itemId)).map(line => lineAgain({choices: [], note: undefined, ...line}, dishes, menu()));
      lines.forEach(line => add(restaurant, line));
      const {gone, sentences} = differencesOf(order, basket, lines, dishes, menu());
      const all = gone.length > 0 ? [t('No longer on the menu: {{dishes}}', {dishes: gone.join(', ')}), ...sentences] : sentences;
      fill(element, all.length > 0 && notice('warn', all.map(text => h('p', {}, text))));
    };
    return notice('info',
      h('p', {}, t('Last order, {{time}}: {{dishes}}', {time: when(order.placedAt), dishes: order.lines.map(line => `${line.ordered ?? line.quantity} × ${dishName(line)}`).join(', ')})),
      order.deliveryFeePence > 0 && h('p', {}, labelled(t('Delivery fee'), money(order.deliveryFeePence))),
      order.note && h('p', {class: 'typed'}, h('strong', {}, t('Note: {{note}}', {note: order.note}))),
      h('p', {}, button(t('Same again'), repeat, {id: 'same-again'})));
  };
  form.phone.addEventListener('input', () => {
    clearTimeout(timer);
    timer = setTimeout(look, TYPING_MILLIS);
  });
  return element;
}
