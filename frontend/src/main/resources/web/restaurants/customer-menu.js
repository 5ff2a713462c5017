// A restaurant with its menu, its reviews and the basket.

import {askFacts, lineList, profileOf} from '../orders/basket-lines.js';
import {add, areLeft, basketNow, basketPence, headingOf, limitBy, mayFill, onBasket} from '../orders/basket.js';
import {orderDays, restaurantOf, slotsOf} from '../orders/checkout-time.js';
import {rememberPostcode} from '../places/postcode.js';
import {reviewList} from '../reviews/review.js';
import {get} from '../shared/api.js';
import {allergensOf, askBy, call, facts} from '../shared/dish-facts.js';
import {fill, h, notice} from '../shared/dom.js';
import {money, plural, rating, word} from '../shared/format.js';
import {dateOf, momentOf, openingOf} from '../shared/opening.js';
import {address} from '../shared/router.js';
import {read} from '../shared/store.js';
import {delivers, deliveryTerms, favouriteIds, heart, minutes, tags} from './customer-restaurants.js';
import {lineFor} from './dish-dialog.js';

const REVIEWS = 5;

export async function menuView({argument: id, query, leaving}) {
  // The postcode may come from a link.
  const postcode = query.get('postcode') ?? read('postcode', '');
  rememberPostcode(postcode);
  const path = `/v1/restaurants/${encodeURIComponent(id)}`;
  const found = restaurantOf(id);
  const [restaurant, menu, reviews, favourites, profile] = await Promise.all([
    found, get(`${path}/menu`), get(`${path}/reviews?limit=${REVIEWS}`), favouriteIds(), found.then(profileOf)]);
  const whenOpen = !restaurant.openNow && await closed(restaurant, postcode, leaving);
  const said = h('p', {role: 'status', class: 'unseen', id: 'added'});
  const basket = h('aside', {class: 'panel basket', 'aria-label': 'Basket'});
  const short = h('p', {class: 'to-basket'});
  const show = () => {
    fill(basket, basketLines(restaurant, show));
    const now = basketNow();
    fill(short, now && h('a', {href: address('checkout'), class: 'button main'}, `Checkout: ${money(basketPence(now))}`));
    short.hidden = !now;
    if (now) {
      askFacts(now, leaving);
    }
  };
  limitBy(menu);
  onBasket(show, leaving);
  show();
  return [
    h('p', {}, h('a', {href: address('restaurants', '', {postcode})}, '← Restaurants')),
    h('div', {class: 'row title'}, h('h1', {}, restaurant.name), heartHere(restaurant, favourites)),
    h('p', {class: 'soft'}, restaurant.cuisines.map(word).join(', '), ' · ', rating(restaurant.rating, restaurant.reviewCount),
      ` · ${minutes(restaurant)}`),
    tags(restaurant), h('p', {class: 'small', id: 'terms'}, deliveryTerms(restaurant)), hours(restaurant), about(profile),
    menu.demo && notice('warn', h('p', {}, 'Demo menu: dishes, prices and allergens are invented. Do not rely on them if you have an allergy.')),
    whenOpen,
    said,
    h('div', {class: 'menu'},
      h('div', {}, categories({...restaurant, demo: menu.demo}, menu, profile.phone, said), reviewList(reviews)),
      basket),
    short,
  ];
}

/** Offers an order for later only if there is a time for it. */
async function closed(restaurant, postcode, leaving) {
  const to = restaurant.services?.includes('COLLECTION') ? '' : postcode;
  const slots = restaurant.opensAt && await slotsOf(restaurant.id, dateOf(restaurant.opensAt), to, leaving);
  return notice('warn', h('p', {id: 'closed'}, `${openingOf(restaurant)}.`,
    slots?.length > 0 && ' You can order for later.', !restaurant.opensAt && ' You cannot order here at the moment.'));
}

/** The week, and the dates that differ from it among those for which orders are taken. */
function hours({opening}) {
  const written = spans => spans.map(span => span.join('-')).join(', ') || 'closed';
  return opening && h('p', {class: 'small', id: 'hours'}, `Hours: ${opening.line.replaceAll('00:00-00:00', 'all day')}`,
    orderDays().map(([date, name]) => opening.dates[date] && `; ${name} ${written(opening.dates[date])}`));
}

function heartHere(restaurant, favourites) {
  const element = heart(restaurant, favourites);
  element.className = 'quiet';
  return element;
}

/** The restaurant's own words, its address and its number. */
function about({description, address: street, phone}) {
  return [
    description && h('p', {}, description),
    (street || phone) && h('p', {class: 'soft small', id: 'contact'}, street, street && phone && ' · ', phone && call(phone)),
  ];
}

function categories(restaurant, menu, phone, said) {
  return [
    h('nav', {class: 'jump', 'aria-label': 'Categories'}, menu.categories.map((category, index) =>
      h('button', {type: 'button', class: 'quiet', onclick: () => {
        const heading = document.getElementById(`category-${index}`);
        heading.focus();
        heading.scrollIntoView();
      }}, category.name))),
    menu.categories.map((category, index) => h('section', {'aria-labelledby': `category-${index}`},
      h('h2', {id: `category-${index}`, tabindex: -1}, category.name),
      h('ul', {class: 'plain'}, category.items.map(dish => dishRow(restaurant, menu, dish, phone, said))))),
  ];
}

function dishRow(restaurant, menu, dish, phone, said) {
  const gone = !dish.inStock || dish.portionsLeft === 0;
  const refused = h('div');
  const choose = async () => {
    if (!(await mayFill(restaurant))) {
      return;
    }
    const line = await lineFor(dish, phone);
    const isTooMany = line && !areLeft(restaurant.id, dish.id, line.quantity);
    fill(refused, isTooMany && notice('bad', h('p', {}, `Not added: your basket can have only ${plural(dish.portionsLeft, 'portion')} of this.`)));
    if (line && !isTooMany) {
      said.textContent = add(restaurant, {...line, heading: headingOf(menu, dish)}) ? `${line.quantity} × ${dish.name} is in the basket.`
        : 'The basket is full. Place this order first.';
    }
  };
  return h('li', {class: 'dish'},
    h('div', {},
      h('h3', {}, dish.name),
      dish.description && h('p', {class: 'small'}, dish.description),
      h('p', {}, facts(dish.diet, allergensOf(dish), askBy(phone))),
      dish.portionsLeft > 0 && h('p', {class: 'soft small'}, `${plural(dish.portionsLeft, 'portion')} left`),
      gone && dish.backAt && h('p', {class: 'soft small'}, `Back ${momentOf(dish.backAt)}`),
      h('p', {class: 'price'}, money(dish.pricePence)), refused),
    h('button', {type: 'button', disabled: gone, 'aria-label': `${gone ? 'Sold out' : 'Add'}: ${dish.name}`, onclick: choose},
      gone ? 'Sold out' : dish.options.length ? 'Choose' : 'Add'));
}

function basketLines(restaurant, show) {
  const basket = basketNow();
  if (!basket) {
    return [h('h2', {tabindex: -1}, 'Basket'), h('p', {class: 'soft'}, 'Your basket is empty.')];
  }
  const isHere = basket.restaurantId === restaurant.id;
  const pence = basketPence(basket);
  const missing = restaurant.minimumOrderPence - pence;
  return [
    h('h2', {tabindex: -1}, isHere ? 'Basket' : `Basket from ${basket.restaurantName}`),
    lineList(basket, show),
    h('p', {class: 'row'}, h('strong', {}, 'Dishes'), h('strong', {}, money(pence))),
    isHere && missing > 0 && delivers(restaurant) && h('p', {class: 'small'}, `Add ${money(missing)} to get a delivery.`),
    h('p', {class: 'actions'}, h('a', {href: address('checkout'), class: 'button main', id: 'to-checkout'}, 'Checkout')),
  ];
}
