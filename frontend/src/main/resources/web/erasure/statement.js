// What this cluster does with personal data. Each sentence follows from the program or from GET /v1/privacy.

import {call} from '../shared/dish-facts.js';
import {h} from '../shared/dom.js';
import {plural} from '../shared/format.js';

const section = (id, title, ...lines) =>
  h('section', {id}, h('h2', {}, title), h('ul', {}, lines.filter(Boolean).map(line => h('li', {}, line))));

/** @param onlyShop the profile of the restaurant, if the cluster is for one; else null */
export const statement = (facts, onlyShop) => [
  section('kept', 'What this site keeps',
    'For each order: the name, address, phone number and notes that you give, the dishes, the amounts, and what happened when.',
    'Your messages, reviews and favourites.',
    facts.mail && 'Your e-mail address, if you give one, and which mails were sent to it.',
    facts.push && 'If you turn notifications on: the address at which your browser receives them.',
    'For an account: its name, its role, its saved addresses, and a hash of its password.',
    'For couriers and staff: where they work, and which orders they have delivered.'),
  section('browser', 'What your browser keeps',
    'Your basket, your postcode and what you typed at the checkout, so that you need not type it again.',
    `A random number that shows which orders are yours. It is also in a cookie, which lasts ${plural(facts.guestCookieDays, 'day')} from your last visit.`,
    `A second cookie, for ${plural(facts.tokenCookieDays, 'day')}, which says how new the data is that you have seen.`,
    `Your login, if you have one. It ends at most ${plural(facts.sessionHours, 'hour')} after you have closed the last page.`),
  section('seen', 'Who sees it',
    'The restaurant sees your order, with your name, address, phone number, notes and messages.',
    'Couriers see the dishes and the postcode. The one who brings your order also sees your name, address, phone number, note for the door and messages, until the delivery is over.',
    'The operators, who run this site, can see all of it.',
    'Everybody can read a review, with the name of the account that wrote it.'),
  section('others', 'Who else gets it',
    facts.stripe && 'Stripe, if you pay online. It gets the amount and which order it is for. You type your card’s details on its own page, not here.',
    facts.mail && 'The mail service that the operators use, and your own, carry the mails to you.',
    facts.push && 'The maker of your browser carries notifications, if you turn them on. Their text is encrypted.',
    facts.webhooks && 'A till or another program that the restaurant or the operators have connected gets orders as the restaurant sees them.',
    facts.postcodeLookups && 'The service postcodes.io gets postcodes that are typed here, without any name.',
    facts.openData && 'OpenStreetMap and the Food Standards Agency are asked for the restaurants of an area, without any name.',
    'A map app gets your address if the person who delivers opens it there.'),
  section('how-long', 'For how long',
    facts.retentionMonths
      ? `The name, address, phone number, notes and messages of an order are erased when the order is ${plural(facts.retentionMonths, 'month')} old. So are the e-mail address and notifications of a guest who has not ordered or changed them for that long.`
      : 'The operators have set no time limit for orders.',
    `${facts.retentionMonths ? 'All else' : 'So everything'} is kept until you erase it.`),
  whatStays(),
  section('letter', 'If this browser does not know your orders',
    'Orders without an account belong to the browser in which they were placed. Open this page there.',
    'If you cannot, or if you ordered by telephone, ask the operators. They can give you your data, or erase it. Tell them the restaurant, the day and the number of an order.',
    onlyShop?.phone && ['This is the site of ', h('bdi', {}, onlyShop.name), ', whose phone number is ', call(onlyShop.phone), '.']),
];

export const whatStays = () => [
  section('stays', 'What stays after an erasure',
    'The restaurant, dishes, amounts, VAT and times of each order, and how it was paid. The restaurant’s takings and receipts are made from them. They no longer say who ordered, or where to.',
    'What you did as a courier or as staff, such as a delivery or a refund, without your name.',
    'What a restaurant says about itself, such as its address, also if you run it.',
    'Postcodes that were looked up, with nothing that says by whom.',
    'If you have stopped the mails: a hash of your e-mail address, so that they stay stopped.'),
  section('unreached', 'What an erasure cannot reach',
    'Backups that were made before it, until the operators replace them.',
    'Tickets that were printed, and files that were downloaded.',
    'What others have already received, such as a restaurant’s till, Stripe or a mailbox.',
    'What your other devices have stored, and your browser’s own history and form suggestions.'),
];
