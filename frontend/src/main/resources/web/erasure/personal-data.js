// Shows all the data held about a person, from GET /v1/personal-data, in a readable and printable form. It needs erasure.css.

import {get} from '../shared/api.js';
import {button, h, saveAs} from '../shared/dom.js';
import {capital, fullDate, TIME_ZONE_NAME} from '../shared/format.js';
import {locale, t} from '../shared/i18n.js';
import {SECURITY_MAILS} from '../shared/security-mails.js';
import {anything, facts, list, oneOf, role, spelled, text} from './facts.js';
import {dated, orderFacts, orderName, RECIPIENT} from './order-facts.js';

/** Thousands of orders take longer than other answers. */
export const EXPORT_MILLIS = 60_000;
/** Of a longer list the rest waits for a click or for the printer, because a phone needs seconds for thousands of orders. */
const AT_FIRST = 20;
const COUNT = new Intl.NumberFormat(locale);
const MAILS = {CONFIRM: t('Email confirmation'), RESET: t('Password reset'), TEST: t('Test email'), ...SECURITY_MAILS};
const MAIL_STATES = {WANTED: t('Not sent yet'), TAKEN: t('Being sent'), DONE: t('Sent'), GIVEN_UP: t('Could not be sent')};
const THREADS = {ORDER: t('About an order'), DIRECT: t('Direct message'), BROADCAST: t('Broadcast')};
const PURPOSES = {CUSTOMER: t('Order updates'), KITCHEN: t('New restaurant orders'), COURIER: t('Available deliveries')};

const APPROVALS = {APPROVED: t('Approved'), WAITING: t('Waiting'), WITHDRAWN: t('Withdrawn')};
const JOBS = {MANAGER: t('as manager'), COOK: t('as cook'), DRIVER: t('as driver')};

window.addEventListener('beforeprint', () => document.querySelectorAll('[data-do=show-all]').forEach(each => each.showRest()));

export function personalData(data, {fileName}) {
  const known = parts(namesIn(data));
  const all = [...new Set([...Object.keys(known), ...Object.keys(data)])].filter(name => name !== 'exportedAt').map(name => {
    const [title, lack, show] = known[name] ?? [spelled(name), t('no {{data}}', {data: spelled(name).toLowerCase()}), anything];
    return {name, title, lack, show, items: [data[name] ?? []].flat()};
  });
  const none = all.filter(part => part.items.length === 0).map(part => part.lack);
  const download = () => saveAs(new Blob([JSON.stringify(data, null, 2)], {type: 'application/json'}), fileName);
  return h('div', {class: 'personal-data'},
    h('p', {class: 'soft small'}, t('As of {{date}}.', {date: fullDate(data.exportedAt)}), ' ', t('Times are {{place}} time.', {place: TIME_ZONE_NAME}), ' ',
      t('The JSON file has the same data plus technical details, such as dish IDs and allergens.')),
    h('p', {class: 'actions screen-only'}, button(t('Download as JSON'), download, {class: 'main', id: 'download-data'}), button(t('Print'), () => window.print(), {id: 'print-data'})),
    all.filter(part => part.items.length > 0).map(section),
    none.length > 0 && h('section', {id: 'data-none'}, h('h2', {}, none.length === all.length ? t('Nothing was found') : t('Data we do not hold')),
      h('p', {}, `${capital(none.join(', '))}.`)));
}

function section({name, title, show, items}) {
  const shown = h('ul', {class: 'plain'});
  const add = some => some.forEach(item => shown.append(h('li', {class: 'panel'}, show(item))));
  add(items.slice(0, AT_FIRST));
  const rest = items.length > AT_FIRST && button(t('Show all {{number}}', {number: COUNT.format(items.length)}), () => {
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

/** By field of the export, in the order of the page: [title, the words for having none, (item) => what is shown]. */
function parts({order, restaurant}) {
  const labelled = (labels, elsewhere) => item => facts(item, labels, elsewhere);
  const at = dated(t('When'));
  return {
    account: [t('Account'), t('no account'), labelled({
      name: t('Name'), role: [t('Role'), role], createdAt: dated(t('Created')), deleted: t('Closed_account'), approval: [t('Courier status'), oneOf(APPROVALS)],
      jobs: [t('Works at'), jobs => Object.keys(jobs).length > 0 && list(Object.entries(jobs), ([id, job]) => [restaurant(id), ', ', oneOf(JOBS)(job)])],
      restaurants: [t('Owns'), ids => list(ids, restaurant)], id: t('Reference'),
    })],
    names: [t('Registered names'), t('no registered names'), text],
    addresses: [t('Saved addresses'), t('no saved addresses'), labelled({...RECIPIENT, at: dated(t('Saved'))})],
    emails: [t('Email addresses'), t('no email addresses'), item => facts({...item, email: item.email ?? t('The address was removed.')}, {email: t('Address'), at})],
    consents: [t('Mailing lists'), t('no mailing lists'), item => facts({...item, agreed: item.agreed ? t('Added') : t('Removed')}, {
      restaurantId: [t('Restaurant'), restaurant], agreed: t('Change_noun'), email: t('Email address'), name: t('Name'), wording: t('You agreed to'), at,
    })],
    orders: [t('Orders'), t('no orders'), orderFacts],
    deliveries: [t('Deliveries as a courier'), t('no deliveries as a courier'), orderFacts],
    messages: [t('Messages'), t('no messages'), item => facts({...item, written: item.written ? t('Sent') : t('Received')}, {
      text: t('Text'), at, written: t('Message'), from: t('From_sender'), role: [t('Sender’s role'), role], kind: [t('Type'), oneOf(THREADS)], about: [t('About_subject'), order],
    }, ['id'])],
    notices: [t('Notices'), t('no notices'), labelled({text: t('Text'), by: t('By_author'), at}, ['id'])],
    reviews: [t('Reviews'), t('no reviews'), labelled({orderId: [t('About_subject'), order], stars: [t('Rating'), stars => t('{{count}} stars', {count: stars})], text: t('Text'), by: t('Shown as'), at})],
    reviewAnswers: [t('Replies to reviews'), t('no replies to reviews'), labelled({orderId: [t('About_subject'), order], text: t('Text'), at})],
    favourites: [t('Favourites'), t('no favourites'), item => facts({...item, on: item.on ? t('Added') : t('Removed')}, {restaurantId: [t('Restaurant'), restaurant], on: t('Change_noun'), at})],
    devices: [t('Devices for notifications'), t('no devices for notifications'), labelled({
      kind: [t('Notified about'), oneOf(PURPOSES)], restaurantId: [t('Restaurant'), restaurant], service: t('Push service'), area: t('Area'), removed: t('Turned off'), at,
    }, ['id'])],
    mails: [t('Emails'), t('no emails'), labelled({about: [t('About_subject'), about => MAILS[about] ?? order(about)], state: [t('Status'), oneOf(MAIL_STATES)], at})],
  };
}
