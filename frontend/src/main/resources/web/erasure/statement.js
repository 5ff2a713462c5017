// The privacy notice. Every sentence is based on the program's behaviour or on the settings from GET /v1/privacy.

import {call} from '../shared/dish-facts.js';
import {h} from '../shared/dom.js';
import {t, taxName, tParts} from '../shared/i18n.js';

const section = (id, title, ...lines) =>
  h('section', {id}, h('h2', {}, title), h('ul', {}, lines.filter(Boolean).map(line => h('li', {}, line))));

/** @param onlyShop the profile of the restaurant, if the cluster is for one; else null */
export const statement = (facts, onlyShop) => [
  section('kept', t('What we store'),
    t('For each order: the name, address, phone number and notes that you give, the dishes, the amounts, and the order history.'),
    t('For a delivery that has one: the pin at your door.'),
    t('To limit false orders: hashes of the phone number and the internet address of each order, and whether you had completed or missed an order before.'),
    t('The language in which you order, so that we can write to you in it.'),
    t('Your messages, reviews and favourites.'),
    facts.mail && t('Your email address, if you give one, and which emails were sent to it.'),
    t('If you tick the box for a restaurant’s news: your name and email address, the time, and the words that you agreed to.'),
    facts.push && t('If you turn notifications on: the address at which your browser receives them.'),
    t('If you have an account: your username, role, saved addresses and a hash of your password.'),
    t('For couriers and staff: where they work, and which orders they have delivered.')),
  section('browser', t('What your browser stores'),
    t('Your basket, your postcode and your checkout details, so you do not have to enter them again.'),
    t('A random ID that links your orders to this browser. It is also stored in a cookie, which lasts {{count}} days from your last visit.', {count: facts.guestCookieDays}),
    t('A second cookie, lasting {{count}} days, which records how recent the data you have seen is.', {count: facts.tokenCookieDays}),
    t('If you choose a language: a cookie that remembers your choice.'),
    t('Your login, if you have one. It expires at most {{count}} hours after you close the last page.', {count: facts.sessionHours})),
  section('seen', t('Who can see your data'),
    t('The restaurant sees your order, with your name, address, phone number, notes and messages.'),
    t('Couriers see the dishes and the postcode. The courier who delivers your order also sees your name, address, phone number, delivery instructions and messages, until the delivery is finished.'),
    t('The operators, who run this site, can see all your data.'),
    t('Reviews are public, and show the reviewer’s username.')),
  section('others', t('Who we share your data with'),
    facts.stripe && t('Stripe, if you pay online. Stripe receives the amount and the order reference. You enter your card details on Stripe’s page, not on this site.'),
    facts.mail && t('The operators’ email provider and your own, to deliver emails to you.'),
    facts.push && t('Your browser’s maker, to deliver notifications if you turn them on. Their text is encrypted.'),
    facts.webhooks && t('Any till or other software that the restaurant or the operators have connected. It receives the same order details as the restaurant.'),
    facts.postcodeLookups && t('The postcodes.io service receives postcodes entered on this site, without any names.'),
    facts.geocoder && t('{{host}} receives the street, house number and postcode that you enter at the checkout or give by telephone, to find them on the map. It receives no name, and our server keeps the answer in memory for an hour.', {host: facts.geocoder}),
    facts.tileServer && t('If you open the map, your browser loads it from {{host}}, which sees your IP address and the area that you look at.', {host: facts.tileServer}),
    facts.openData && t('OpenStreetMap and the Food Standards Agency receive searches for restaurants in an area, without any names.'),
    t('If you agree to a restaurant’s news, its owner can download your name and email address for a mailing service. To withdraw, unsubscribe on this page, or tell the restaurant your email address.'),
    t('A map app receives your address or your pin if your driver opens it in that app.')),
  section('how-long', t('How long we keep your data'),
    facts.retentionMonths
      ? [t('The name, address, phone number, notes and messages of an order are erased when the order is {{count}} months old.', {count: facts.retentionMonths}), ' ',
        t('So are the email address and notifications of a guest who has not ordered or changed them for that long.'), ' ',
        t('That guest also leaves all mailing lists.')]
      : t('The operators have not set a retention period for orders.'),
    facts.retentionMonths ? t('Everything else is kept until you erase it.') : t('All your data is kept until you erase it.')),
  whatStays(),
  section('letter', t('If your orders do not appear in this browser'),
    t('Guest orders are linked to the browser you ordered from. Open this page in that browser.'),
    t('If you cannot use that browser, or if you ordered by telephone, ask the operators. They can give you your data, or erase it. Tell them the restaurant, the date and an order number.'),
    onlyShop?.phone && tParts('This site belongs to {{restaurant}}, whose phone number is {{phone}}.', {restaurant: h('bdi', {}, onlyShop.name), phone: call(onlyShop.phone)})),
];

export const whatStays = () => [
  section('stays', t('What we keep after an erasure'),
    t('The restaurant, dishes, amounts, {{tax}} and times of each order, and how it was paid. The restaurant’s takings and receipts are based on these records, which no longer show who ordered or the delivery address.', {tax: taxName()}),
    t('Your actions as a courier or staff member, such as a delivery or a refund, without your name.'),
    t('A restaurant’s business details, such as its address, even if you run it.'),
    t('Postcodes that were looked up, with no record of who looked them up.'),
    t('If a restaurant has blocked you: hashes of your phone number and your customer id, for up to a year.'),
    t('If you have unsubscribed: a hash of your email address, so that you stay unsubscribed.')),
  section('unreached', t('What we cannot erase'),
    t('Backups made before the erasure, until the operators replace them.'),
    t('Printed tickets and downloaded files.'),
    t('Data that has already been sent elsewhere, such as to a restaurant’s till, Stripe or a mailbox.'),
    t('Data stored on your other devices, and your browser’s own history and form suggestions.')),
];
