// Shows all the data held about a person, from GET /v1/personal-data, in a readable and printable form. It needs erasure.css.

import {get} from '../shared/api.js';
import {button, h, saveAs} from '../shared/dom.js';
import {fullDate, plural, word} from '../shared/format.js';
import {anything, facts, list, spelled, text} from './facts.js';
import {dated, orderFacts, orderName, RECIPIENT} from './order-facts.js';

/** Thousands of orders take longer than other answers. */
export const EXPORT_MILLIS = 60_000;
/** Of a longer list the rest waits for a click or for the printer, because a phone needs seconds for thousands of orders. */
const AT_FIRST = 20;
const COUNT = new Intl.NumberFormat('en-GB');
const MAILS = {CONFIRM: 'Email confirmation', RESET: 'Password reset', TEST: 'Test email'};
const MAIL_STATES = {WANTED: 'Not sent yet', TAKEN: 'Being sent', DONE: 'Sent', GIVEN_UP: 'Could not be sent'};
const THREADS = {ORDER: 'About an order', DIRECT: 'Direct message', BROADCAST: 'Broadcast'};
const PURPOSES = {CUSTOMER: 'Order updates', KITCHEN: 'New restaurant orders', COURIER: 'Available deliveries'};

const oneOf = words => value => words[value] ?? word(value);

window.addEventListener('beforeprint', () => document.querySelectorAll('[data-do=show-all]').forEach(each => each.showRest()));

export function personalData(data, {fileName}) {
  const known = parts(namesIn(data));
  const all = [...new Set([...Object.keys(known), ...Object.keys(data)])].filter(name => name !== 'exportedAt').map(name => {
    const [title, show] = known[name] ?? [spelled(name), anything];
    return {name, title, show, items: [data[name] ?? []].flat()};
  });
  const none = all.filter(part => part.items.length === 0).map(part => part.title.toLowerCase());
  const download = () => saveAs(new Blob([JSON.stringify(data, null, 2)], {type: 'application/json'}), fileName);
  return h('div', {class: 'personal-data'},
    h('p', {class: 'soft small'}, `As of ${fullDate(data.exportedAt)}. Times are UK time. The JSON file has the same data plus technical details, such as dish IDs and allergens.`),
    h('p', {class: 'actions screen-only'}, button('Download as JSON', download, {class: 'main', id: 'download-data'}), button('Print', () => window.print(), {id: 'print-data'})),
    all.filter(part => part.items.length > 0).map(section),
    none.length > 0 && h('section', {id: 'data-none'}, h('h2', {}, none.length === all.length ? 'Nothing was found' : 'Data we do not hold'),
      h('p', {}, `No ${none.join(', no ')}.`)));
}

function section({name, title, show, items}) {
  const shown = h('ul', {class: 'plain'});
  const add = some => some.forEach(item => shown.append(h('li', {class: 'panel'}, show(item))));
  add(items.slice(0, AT_FIRST));
  const rest = items.length > AT_FIRST && button(`Show all ${COUNT.format(items.length)}`, () => {
    rest.showRest();
    // The button that had the focus is gone.
    shown.children[AT_FIRST].tabIndex = -1;
    shown.children[AT_FIRST].focus();
  }, {'data-do': 'show-all'});
  if (rest) {
    rest.showRest = () => (rest.remove(), add(items.slice(AT_FIRST)));
  }
  return h('section', {id: `data-${name}`}, h('h2', {}, title, items.length > 1 && ` (${COUNT.format(items.length)})`), shown, rest);
}

/** Gives names for the ids of orders and restaurants. An id without a name is shown as it is. */
function namesIn({orders = [], deliveries = []}) {
  const byId = new Map([...orders, ...deliveries].map(order => [order.id, order]));
  const restaurants = new Map([...byId.values()].map(order => [order.restaurantId, order.restaurantName]));
  const ask = id => get(`/v1/restaurants/${encodeURIComponent(id)}/profile`, {patience: 0}).then(({name}) => name, () => id);
  return {
    order: id => byId.has(id) ? orderName(byId.get(id)) : text(id),
    restaurant: id => {
      const name = text(id);
      restaurants.has(id) || restaurants.set(id, ask(id));
      Promise.resolve(restaurants.get(id)).then(found => (name.textContent = found));
      return name;
    },
  };
}

/** By field of the export, in the order of the page: [title, (item) => what is shown]. */
function parts({order, restaurant}) {
  const labelled = (labels, elsewhere) => item => facts(item, labels, elsewhere);
  const at = dated('When');
  return {
    account: ['Account', labelled({
      name: 'Name', role: ['Role', word], createdAt: dated('Created'), deleted: 'Closed', approval: ['Courier status', word],
      jobs: ['Works at', jobs => Object.keys(jobs).length > 0 && list(Object.entries(jobs), ([id, job]) => [restaurant(id), `, as ${job.toLowerCase()}`])],
      restaurants: ['Owns', ids => list(ids, restaurant)], id: 'Reference',
    })],
    names: ['Registered names', text],
    addresses: ['Saved addresses', labelled({...RECIPIENT, at: dated('Saved')})],
    emails: ['Email addresses', item => facts({...item, email: item.email ?? 'The address was removed.'}, {email: 'Address', at})],
    orders: ['Orders', orderFacts],
    deliveries: ['Deliveries as a courier', orderFacts],
    messages: ['Messages', item => facts({...item, written: item.written ? 'Sent' : 'Received'}, {
      text: 'Text', at, written: 'Message', from: 'From', role: ['Sender’s role', word], kind: ['Type', oneOf(THREADS)], about: ['About', order],
    }, ['id'])],
    notices: ['Notices', labelled({text: 'Text', by: 'By', at}, ['id'])],
    reviews: ['Reviews', labelled({orderId: ['About', order], stars: ['Rating', stars => plural(stars, 'star')], text: 'Text', by: 'Shown as', at})],
    reviewAnswers: ['Replies to reviews', labelled({orderId: ['About', order], text: 'Text', at})],
    favourites: ['Favourites', item => facts({...item, on: item.on ? 'Added' : 'Removed'}, {restaurantId: ['Restaurant', restaurant], on: 'Change', at})],
    devices: ['Devices for notifications', labelled({
      kind: ['Notified about', oneOf(PURPOSES)], restaurantId: ['Restaurant', restaurant], service: 'Push service', area: 'Area', removed: 'Turned off', at,
    }, ['id'])],
    mails: ['Emails', labelled({about: ['About', about => MAILS[about] ?? order(about)], state: ['Status', oneOf(MAIL_STATES)], at})],
  };
}
