// The customer's page: its views, and the header above them.

import {accountView} from './accounts/account.js';
import {basketCount, onBasket} from './orders/basket.js';
import {checkoutView} from './orders/checkout.js';
import {orderView} from './orders/customer-order.js';
import {ordersView} from './orders/customer-orders.js';
import {isOpenOrder} from './orders/placing.js';
import {startView} from './places/postcode.js';
import {menuView} from './restaurants/customer-menu.js';
import {favouritesView, restaurantsView} from './restaurants/customer-restaurants.js';
import {account, onSession} from './shared/api.js';
import {startBanner} from './shared/banner.js';
import {address, go, place, start} from './shared/router.js';

const main = document.getElementById('main');

function label() {
  const count = basketCount();
  const basket = document.getElementById('basket-link');
  basket.textContent = isOpenOrder() ? 'Order pending' : count ? `Basket (${count})` : 'Basket';
  // A phone shows only the icon, with this on it.
  if (isOpenOrder() || count) {
    basket.dataset.count = isOpenOrder() ? '!' : count;
  } else {
    delete basket.dataset.count;
  }
  document.querySelector('#account-link span').textContent = account()?.name ?? 'Log in';
}

function mark() {
  const name = place().name;
  for (const link of document.querySelectorAll('header nav a')) {
    const isHere = link.getAttribute('href') === address(name) || (name === '' && link.getAttribute('href') === '#/');
    if (isHere) {
      link.setAttribute('aria-current', 'page');
    } else {
      link.removeAttribute('aria-current');
    }
  }
}

document.querySelector('.skip').addEventListener('click', event => {
  event.preventDefault();
  main.focus();
});
window.addEventListener('hashchange', () => (mark(), label()));
onBasket(label);
onSession(label);
label();
mark();
startBanner(document.getElementById('banner'));
// If it is not known whether an order was placed, show that first.
if (isOpenOrder() && place().name !== 'checkout') {
  history.replaceState(null, '', address('checkout'));
}
start(main, {
  '': startView,
  restaurants: restaurantsView,
  menu: menuView,
  checkout: checkoutView,
  order: orderView,
  orders: ordersView,
  favourites: favouritesView,
  account: accountView,
}, 'Grapevine');

onSession((me, why) => {
  if (why && ['orders', 'order', 'favourites', 'account'].includes(place().name)) {
    go(why === 'expired' ? address('account') : location.hash);
  }
});
