// Builds the elements of a shop's page from the API. The server renders the same elements from menu.html and MenuView.java, so
// change them together; MenuFiltersTest compares them. customer-menu.js later adds the parts that depend on the visitor. Both
// renderers are needed: the server's shows dishes before the scripts have loaded, and this one works with data from any front
// end. The page cannot fetch the server's HTML instead, because its content security policy forbids parsing markup.

import {soldOutText} from '../dishes/dish-dialog.js';
import {limitText, priceText, rulesText, servicesOf} from '../dishes/dish-terms.js';
import {offerRow} from '../orders/customer-offers.js';
import {allergensOf, dishFactsText} from '../shared/dish-facts.js';
import {h} from '../shared/dom.js';
import {areaList, money, ownHours, rating, serviceFeeRange, word} from '../shared/format.js';
import {locale, t, taxName} from '../shared/i18n.js';
import {openingOf} from '../shared/opening.js';
import {picture, pictureUrl} from '../shared/picture.js';

export const delivers = ({services}) => services.includes('DELIVERY');

export const dishesOf = menu => menu.categories.flatMap(category => category.items);

export const isSoldOut = dish => !dish.inStock || dish.portionsLeft === 0;

/** Every object has a "constructor", and a dish may have that id. */
export const photoOf = ({id}, {pictures}) => typeof pictures?.[id] === 'string' ? pictures[id] : null;

export function shopMarkup({restaurant, profile, menu, shop, offers}) {
  return h('div', {class: 'shop', 'data-restaurant': restaurant.id},
    shop.colour && h('shop-colour', {'data-colour': shop.colour}),
    head(restaurant, profile, shop), offerRow(offers, restaurant.serviceFee),
    h('div', {class: 'menu'},
      h('div', {class: 'menu-list'},
        menu.categories.length > 0 ? tools(menu) : h('p', {class: 'notice'}, t('There are no dishes on the menu yet.')),
        warnings(menu, profile),
        h('div', {id: 'shown', role: 'status'}),
        menu.categories.map((category, index) => h('section', {class: 'category', 'aria-labelledby': `category-${index}`},
          h('h2', {id: `category-${index}`, tabindex: -1}, category.name),
          category.availability && h('p', {class: 'served'}, limitText(category.availability)),
          h('ul', {class: 'plain'}, category.items.map(dish => row(dish, photoOf(dish, shop), servicesOf({category, dish}, restaurant))))))),
      h('aside', {class: 'panel basket', 'aria-label': t('Basket')}, h('h2', {}, t('Basket')))));
}

/** Where a restaurant delivers; null if it does not, or if its profile is not known. */
export const areaOf = ({delivery, outcodes, radiusMetres}, {hasZones}) =>
  !delivery ? null : hasZones ? t('Your address decides the fee (see “Hours and info”)') : outcodes.length > 0 ? t('Delivers to {{areas}}', {areas: areaList(outcodes)})
    : t('Delivers within {{distance}} km', {distance: (radiusMetres / 1000).toLocaleString(locale)});

function head(restaurant, profile, {cover, logo}) {
  const until = restaurant.openNow && restaurant.opening?.until;
  const reach = [until && t('Open until {{time}}', {time: ownHours(until)}), areaOf(profile, restaurant), restaurant.taxAdded && t('Prices do not include {{tax}}', {tax: taxName()})]
    .filter(Boolean).join(' · ');
  return h('div', {class: 'shop-head'},
    cover ? h('picture', {class: 'shop-cover'}, h('source', {media: '(min-width: 45rem)', srcset: pictureUrl(cover, 'large')}), picture(cover, 'medium'))
      : h('div', {class: 'shop-cover plain'}),
    logo && h('div', {class: 'shop-logo'}, picture(logo, 'medium')),
    h('div', {class: 'shop-name'},
      h('h1', {}, restaurant.name),
      h('p', {class: 'shop-kind'},
        h('span', {}, [restaurant.cuisines.map(word).join(', '), restaurant.rating !== null && rating(restaurant.rating, restaurant.reviewCount)].filter(Boolean).join(' · ')),
        h('button', {type: 'button', 'data-do': 'about'}, t('Hours and info'))),
      profile.description && h('p', {class: 'shop-words'}, profile.description)),
    h('ul', {class: 'plain', id: 'terms'}, termsOf(restaurant)),
    reach ? h('p', {id: 'reach'}, reach) : null,
    !restaurant.openNow && h('p', {class: 'notice warn', id: 'closed'}, restaurant.pausedItself ? pausedText(profile)
      : restaurant.opensAt ? `${openingOf(restaurant)}.` : t('Closed now. You cannot order here at the moment.')));
}

/** The kitchen is there, but its screen is not. */
export const pausedText = ({phone}) =>
  phone ? t('We cannot take online orders at the moment. Please ring us: {{phone}}', {phone}) : t('We cannot take online orders at the moment.');

/**
 * Time, fee and minimum, as items of a list.
 *
 * @param postcode where the food goes, if the restaurant is as a search around it found it
 */
export function termsOf(restaurant, postcode = '') {
  const {openNow, etaMinutes, distanceMetres, deliveryFeePence: fee, minimumOrderPence: minimum, serviceFee} = restaurant;
  const isMeasured = postcode && distanceMetres !== null;
  const time = !openNow ? [restaurant.pausedItself ? t('No online orders') : t('Closed'), t('for now')]
    : [t('{{minutes}} min', {minutes: etaMinutes.join('–')}), !delivers(restaurant) ? t('to prepare') : isMeasured ? t('to {{postcode}}', {postcode}) : t('plus travel')];
  const isExact = (postcode && !restaurant.hasZones) || restaurant.feeByDistance === false;
  const terms = !delivers(restaurant) ? [time, [t('Collection only'), t('no delivery')]] : [
    time,
    !fee && !serviceFee ? [t('Free_delivery'), isExact ? t('delivery') : t('delivery nearby')]
      : [isExact ? money(fee) : t('From {{amount}}', {amount: money(fee)}), serviceFee ? t('delivery + {{amount}} service fee', {amount: serviceFeeRange(serviceFee)}) : t('delivery')],
    [!minimum ? t('No_minimum') : isExact ? money(minimum) : t('From {{amount}}', {amount: money(minimum)}), t('minimum order')],
  ];
  return terms.map(([value, label]) => h('li', {}, h('strong', {}, value), h('span', {}, label)));
}

const tools = menu => h('div', {class: 'menu-tools'},
  h('div', {class: 'field', 'data-icon': 'search', role: 'search'}, h('label', {for: 'dish-search'}, t('Search the menu')),
    h('input', {id: 'dish-search', type: 'search', placeholder: t('Search'), maxlength: 100, autocomplete: 'off', enterkeyhint: 'search'})),
  h('button', {type: 'button', class: 'quiet', id: 'dish-filters', 'data-do': 'filter', 'data-icon': 'filter'}, t('Diet, allergies')),
  h('nav', {class: 'jump chips', 'aria-label': t('Categories')}, menu.categories.map((category, index) =>
    h('button', {type: 'button', class: 'chip', 'data-do': 'jump', 'data-on': index}, category.name))));

function warnings(menu, {phone}) {
  const dishes = dishesOf(menu);
  const unstated = dishes.filter(dish => allergensOf(dish) === null).length;
  return [
    menu.demo && h('p', {class: 'menu-warning', 'data-icon': 'info'}, t('Demo menu: dishes, prices and allergens are invented. Do not rely on them if you have an allergy.')),
    unstated > 0 && h('p', {class: 'menu-warning', 'data-icon': 'info', id: 'unstated'},
      unstated === dishes.length ? t('Allergens are not stated for these dishes.') : t('Allergens are not stated for {{count}} dishes.', {count: unstated}), ' ',
      phone ? [t('If you have an allergy, ask the restaurant:'), ' ', h('span', {}, phone)] : t('If you have an allergy, ask the restaurant.')),
  ];
}

function row(dish, photo, services) {
  const action = dish.options.length ? t('Choose') : t('Add');
  const facts = dishFactsText(dish);
  const [price, collected = price] = services.map(service => priceText(dish, service));
  const rules = rulesText(dish, [dish.rules?.availability]);
  const stock = isSoldOut(dish) ? soldOutText(dish) : dish.outsideHours ? t('Order for later')
    : dish.portionsLeft > 0 && t('{{count}} portions left', {count: dish.portionsLeft});
  return h('li', {class: 'dish', 'data-dish': dish.id, 'data-gone': isSoldOut(dish)},
    h('div', {},
      h('h3', {}, h('button', {type: 'button', 'data-do': 'open', 'data-on': dish.id}, dish.number && h('bdi', {}, `${dish.number}. `), dish.name)),
      dish.description && h('p', {class: 'dish-words'}, dish.description),
      h('p', {class: 'dish-line'}, h('strong', {}, price), collected !== price && h('b', {}, t('Collection {{price}}', {price: collected})),
        rules ? h('b', {}, rules) : null, stock && h('em', {}, stock), facts ? h('span', {}, facts) : null)),
    picture(photo, 'small'),
    !isSoldOut(dish) && h('button', {type: 'button', 'data-do': 'add', 'data-on': dish.id, 'data-icon': 'plus', 'aria-label': `${action}: ${dish.name}`},
      h('span', {class: 'unseen'}, action)));
}
