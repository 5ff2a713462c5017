// The customer's order history, and reordering from it.

import {chosenOf, lineOf} from '../dishes/dish-terms.js';
import {briefPaymentStatus} from '../payments/payment-status.js';
import {receiptLink} from '../payments/refunds.js';
import {markedNumber} from '../payments/test-orders.js';
import {account, get, withQuery} from '../shared/api.js';
import {button, complaint, confirmed, fill, h, notice} from '../shared/dom.js';
import {dishName, isOver, money, statusOf, when} from '../shared/format.js';
import {t, tParts} from '../shared/i18n.js';
import {address, go} from '../shared/router.js';
import {empty} from '../shared/states.js';
import {write} from '../shared/store.js';
import {basketNow, headingOf, isOpenOrder, keep, limitBy, mayFill} from './basket.js';
import {repeatDetails} from './checkout-details.js';
import {differencesOf, newPricesOf} from './repeat-differences.js';

const PAGE = 20;

export async function ordersView({query, leaving}) {
  const cursor = query.get('cursor') ?? '';
  const page = await get(withQuery('/v1/orders', {limit: PAGE, cursor}));
  return [
    h('h1', {}, t('Your orders')),
    isOpenOrder() && notice('warn', h('p', {}, t('We are still confirming another order that you sent.'), ' ',
      h('a', {href: address('checkout')}, t('Check its status')))),
    !account() && notice('info', h('p', {}, tParts('You are ordering as a guest. {{signUp}} to see your orders on other devices too.',
      {signUp: h('a', {href: address('account')}, t('Sign up_in a sentence'))}))),
    page.items.length === 0 && empty('receipt', t('No orders yet'), t('Your orders will appear here.'), h('a', {href: '#/', class: 'button main'}, t('Find something to eat'))),
    h('ul', {class: 'plain', id: 'orders'}, page.items.map(order => card(order, leaving))),
    h('p', {class: 'more'},
      cursor && h('a', {class: 'button quiet', href: address('orders')}, t('Newest')),
      page.nextCursor && h('a', {class: 'button', href: address('orders', '', {cursor: page.nextCursor})}, t('Older'))),
  ];
}

function card(order, leaving) {
  const said = h('div', {'aria-live': 'assertive'});
  const isUnpaid = order.status === 'AWAITING_PAYMENT';
  return h('li', {class: 'panel'},
    h('div', {class: 'row'},
      h('h2', {}, h('a', {href: address('order', order.id)}, order.restaurantName)),
      h('span', {class: `tag ${isOver(order.status) ? '' : isUnpaid ? 'warn' : 'good'}`}, statusOf(order))),
    h('p', {class: 'soft small'}, `${markedNumber(order)} · ${when(order.placedAt)} · ${money(order.totalPence)} · `,
      order.lines.filter(line => line.quantity > 0).map(line => `${line.quantity} × ${dishName(line)}`).join(', ')),
    briefPaymentStatus(order) && h('p', {class: 'small standing'}, briefPaymentStatus(order)),
    said,
    h('p', {class: 'actions'}, isUnpaid ? h('a', {href: address('order', order.id), class: 'button main'}, t('Pay or cancel'))
      : button(t('Order again'), () => reorder(order.id, said, leaving), {class: 'quiet', 'aria-label': t('Order again from {{restaurant}}', {restaurant: order.restaurantName})}),
    receiptLink(order)));
}

/** Fills the basket with those dishes of an order that are still available, and opens the checkout with its address and notes. */
export async function reorder(orderId, said, leaving) {
  try {
    const old = `/v1/orders/${encodeURIComponent(orderId)}`;
    const [order, today] = await Promise.all([get(old), get(`${old}/basket`)]);
    const path = `/v1/restaurants/${encodeURIComponent(today.request.restaurantId)}`;
    const [restaurant, menu] = await Promise.all([get(path), get(`${path}/menu`)]);
    if (leaving.aborted || !(await mayReplaceBasket(restaurant)) || leaving.aborted) {
      return;
    }
    const dishes = new Map(menu.categories.flatMap(category => category.items).map(dish => [dish.id, dish]));
    const lines = (today.request.lines ?? []).filter(line => dishes.has(line.itemId)).map(line => lineAgain(line, dishes, menu));
    if (lines.length === 0) {
      throw new Error(t('{{restaurant}} no longer has any of these dishes.', {restaurant: restaurant.name}));
    }
    const {gone, sentences} = differencesOf(order, today, lines, dishes, menu);
    keep({restaurantId: restaurant.id, restaurantName: restaurant.name, services: restaurant.services, etaMinutes: restaurant.etaMinutes,
      demo: menu.demo, lines, isAgain: true,
      before: {differences: sentences, repriced: newPricesOf(order, today, lines), deliveryFeePence: order.service === 'DELIVERY' ? order.deliveryFeePence : null}});
    limitBy(menu);
    repeatDetails(order);
    write('missing', gone);
    write('checkout', {service: today.request.service, voucher: '', tipPence: 0});
    go(address('checkout'));
  } catch (problem) {
    fill(said, complaint(problem));
  }
}

const mayReplaceBasket = restaurant => basketNow()?.restaurantId === restaurant.id
  ? confirmed(t('Start a new basket?'), t('The earlier order will replace the dishes in your basket.'), t('New basket'), t('Keep basket')) : mayFill(restaurant);

export function lineAgain({itemId, quantity, choices, note}, dishes, menu) {
  const dish = dishes.get(itemId);
  return {...lineOf(dish, chosenOf(menu, dish, choices ?? []), quantity), heading: headingOf(menu, dish), note};
}
