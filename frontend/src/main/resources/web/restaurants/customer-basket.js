// The basket on a shop's page: a panel beside the menu, a bottom bar on phones, and a quantity badge on each dish in the
// basket.

import {foodPrice, offerLine, savingsAndNotes} from '../orders/customer-offers.js';
import {askFacts, lineList} from '../orders/basket-lines.js';
import {basketCount, basketNow, basketPence, onBasket, serviceOf} from '../orders/basket.js';
import {fill, h, setOrRemove} from '../shared/dom.js';
import {money} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {address} from '../shared/router.js';
import {empty} from '../shared/states.js';
import {delivers} from './customer-shop.js';

/** Keeps all three up to date. Returns a function that draws them again for other terms of the restaurant. */
export function showBasket(root, restaurant, leaving) {
  const bar = root.appendChild(h('div', {class: 'to-basket'}));
  let terms = restaurant;
  const draw = () => {
    const basket = basketNow();
    const isHere = basket?.restaurantId === restaurant.id;
    const missing = isHere && delivers(terms) && serviceOf(basket) === 'DELIVERY' ? terms.minimumOrderPence - basketPence(basket) : 0;
    const hint = () => missing > 0 && h('p', {class: 'small'}, t('Spend {{amount}} more for delivery.', {amount: money(missing)}));
    const title = !basket || isHere ? t('Basket') : t('Basket from {{name}}', {name: basket.restaurantName});
    fill(root.querySelector('.basket'), h('h2', {tabindex: -1}, title), !basket ? empty('basket', t('Your basket is empty.')) : [
      lineList(basket, () => {}),
      h('p', {class: 'row'}, h('strong', {}, t('Subtotal')), h('strong', {}, money(basketPence(basket)))),
      savingsAndNotes(), hint(),
      h('p', {class: 'actions'}, h('a', {href: address('checkout'), class: 'button main', id: 'to-checkout'}, t('Checkout_button'))),
    ]);
    root.querySelector('.basket').classList.toggle('unfilled', !basket);
    bar.hidden = !basket;
    fill(bar, basket && [isHere ? [offerLine(), hint()] : h('p', {class: 'small'}, title), h('a', {href: address('checkout'), class: 'button main'},
      h('span', {'data-icon': 'basket'}, h('span', {class: 'unseen'}, t('Items:'), ' '), basketCount()), h('span', {}, t('Checkout_button')), foodPrice(basket))]);
    count(root, isHere ? basket.lines : []);
  };
  onBasket(() => {
    draw();
    if (basketNow()) {
      askFacts(basketNow(), leaving);
    }
  }, leaving);
  draw();
  return other => {
    if (other.minimumOrderPence !== terms.minimumOrderPence) {
      terms = other;
      draw();
    }
  };
}

function count(root, lines) {
  for (const button of root.querySelectorAll('[data-do=add]')) {
    const quantity = lines.reduce((sum, line) => sum + (line.itemId === button.dataset.on ? line.quantity : 0), 0);
    setOrRemove(button, 'data-count', quantity);
  }
}
