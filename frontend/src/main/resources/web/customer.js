// The entry script of the customer's page: its views and its header.

import {basketCount, basketNow, isOpenOrder, onBasket} from './orders/basket.js';
import {knownRestaurant} from './orders/shop-reads.js';
import {menuView} from './restaurants/customer-menu.js';
import {account, onPasswordRequired, onSession} from './shared/api.js';
import {startBanner} from './shared/banner.js';
import {h, setOrRemove} from './shared/dom.js';
import {t} from './shared/i18n.js';
import {legalTextView, linkInFooter} from './shared/legal-links.js';
import {address, go, loaded, place, showAs, start} from './shared/router.js';
import {shopBefore} from './shared/shop-before.js';

// The checkout can change an account's email address, and does not load the login.
onPasswordRequired(async () => (await import('./accounts/reauthentication.js')).askForPassword());

const main = document.getElementById('main');

/** In a cluster for one restaurant, its shop is the start page, and all views have its colour. */
const onlyShop = document.querySelector('header [data-only]') && {
  id: main.querySelector('.shop').dataset.restaurant, name: main.querySelector('h1').textContent, colour: main.querySelector('shop-colour')?.dataset.colour,
};
const toOnlyShop = onlyShop && (() => go(address('menu', onlyShop.id), {replace: true}));

/** The views that a shop does not wait for, so that it works sooner on a slow network. A page without a shop preloads them. */
const LATER = {
  start: async () => (await import('./places/postcode.js')).startView,
  restaurants: async () => (await import('./restaurants/customer-restaurants.js')).restaurantsView,
  favourites: async () => (await import('./restaurants/customer-restaurants.js')).favouritesView,
  checkout: async () => (await import('./orders/checkout.js')).checkoutView,
  order: async () => (await import('./orders/customer-order.js')).orderView,
  orders: async () => (await import('./orders/customer-orders.js')).ordersView,
  account: async () => (await import('./accounts/account.js')).accountView,
};

let isLoadingAll = false;

/** They must be here before this front end fails, because scripts come from no other. */
function loadAll() {
  if (!isLoadingAll) {
    isLoadingAll = true;
    Object.values(LATER).forEach(load => load().catch(() => {}));
    import('./restaurants/customer-about.js').catch(() => {});
    import('./orders/order-again.js').then(({startOrderAgain}) => startOrderAgain(), () => {});
  }
}

const later = name => async context => (await loaded(LATER[name]()))(context);

/** Puts the way back to the shop above a view, and keeps the shop's colour unless the view is about another's basket. */
const belowShop = (view, isWanted = () => true) => async context => {
  const content = await view(context);
  const shop = onlyShop ?? shopBefore();
  const hasWayBack = shop && isWanted();
  return [
    shop?.colour && (hasWayBack || basketNow()?.restaurantId === shop.id) ? h('shop-colour', {'data-colour': shop.colour}) : null,
    hasWayBack && h('p', {class: 'to-shop'}, h('a', {href: address('menu', shop.id), id: 'to-shop', 'data-icon': 'back'}, onlyShop ? t('Menu') : shop.name)), content];
};

/** The shop that the server has sent, if that is the view that is wanted. */
function servedShop() {
  const shop = main.querySelector('.shop');
  const isWanted = shop && !document.documentElement.classList.contains('elsewhere') && !isOpenOrder();
  if (isWanted) {
    // After a reload, the history still knows the postcode of the list that led here.
    const id = shop.dataset.restaurant;
    showAs(location.pathname, address('menu', id, {postcode: place().argument === id && place().query.get('postcode')}));
  } else {
    shop?.remove();
  }
  document.documentElement.classList.remove('elsewhere');
  return isWanted ? shop : null;
}

/** A shop's address shows that shop and nothing else, so that it can be passed on. */
function leaveShopAddress() {
  if (place().name !== 'menu' && location.pathname !== '/') {
    history.replaceState(null, '', `/${location.hash}`);
  }
}

function label() {
  const count = basketCount();
  const basket = document.getElementById('basket-link');
  basket.textContent = isOpenOrder() ? t('Order pending') : count ? t('Basket ({{number}})', {number: count}) : t('Basket');
  // A phone shows only the icon, with this on it.
  setOrRemove(basket, 'data-count', isOpenOrder() ? '!' : count);
  document.querySelector('#account-link span').textContent = account()?.name ?? t('Log in');
}

/** Call this once a menu has been read, so that its restaurant is not asked for twice. A marketplace's lists belong to no restaurant. */
function linkLegalTexts() {
  const {name, argument} = place();
  const id = onlyShop?.id ?? (['menu', 'notice', 'terms'].includes(name) ? argument : name === 'checkout' && basketNow()?.restaurantId);
  linkInFooter(id ? knownRestaurant(id) : null);
}

function mark() {
  const name = place().name;
  ['menu', onlyShop && ''].includes(name) ? linkInFooter(null) : linkLegalTexts();
  for (const link of document.querySelectorAll('header nav a')) {
    const isHere = link.getAttribute('href') === address(name) || (name === '' && link.getAttribute('href') === '#/');
    setOrRemove(link, 'aria-current', isHere && 'page');
  }
}

const served = servedShop();
window.addEventListener('hashchange', () => (leaveShopAddress(), mark(), label()));
onBasket(label);
onSession(label);
label();
mark();
startBanner(document.getElementById('banner'));
// If it is not known whether an order was placed, show that first.
if (isOpenOrder() && place().name !== 'checkout') {
  history.replaceState(null, '', address('checkout'));
}
leaveShopAddress();
if (!served) {
  loadAll();
}
start(main, {
  '': toOnlyShop ?? later('start'),
  restaurants: later('restaurants'),
  menu: context => menuView(context).finally(() => (loadAll(), linkLegalTexts())),
  // A checkout with dishes has its own way back.
  checkout: belowShop(later('checkout'), () => basketCount() === 0),
  order: belowShop(later('order')),
  orders: belowShop(later('orders')),
  favourites: toOnlyShop ?? later('favourites'),
  account: belowShop(later('account')),
  notice: belowShop(legalTextView),
  terms: belowShop(legalTextView),
}, 'Grapevine', served);

onSession((me, why, previousId) => {
  const {name, argument} = place();
  const watched = name === 'order' ? {order: argument, of: previousId} : {};
  if (why && ['orders', 'order', 'favourites', 'account'].includes(name)) {
    go(why === 'expired' && name !== 'account' ? address('account', '', watched) : location.hash);
  }
});
