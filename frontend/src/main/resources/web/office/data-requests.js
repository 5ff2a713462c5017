// Lets an operator handle a data request: show or erase the data of a customer who has asked for it.

import {EXPORT_MILLIS, personalData} from '../erasure/personal-data.js';
import {saving} from '../restaurants/kitchen-form.js';
import {get, post, withQuery} from '../shared/api.js';
import {button, checkbox, confirmed, fill, h, notice, parts, radio} from '../shared/dom.js';
import {addressLines, ERASED, fullDate, typed} from '../shared/format.js';
import {t, tParts} from '../shared/i18n.js';
import {address, go} from '../shared/router.js';
import {tax} from '../shared/tax-name.js';

/** As many as a preview takes. */
const CHOSEN_MAX = 100;

/** @param whom {account: its id} or {order: its id} */
export const dataRequestLinks = whom => [
  h('a', {href: address('data', '', whom), 'data-do': 'data'}, t('Show their data')),
  h('a', {href: address('erase', '', whom), 'data-do': 'erase'}, t('Erase…'))];

/** Somebody who has ordered on several devices is several guests, so their orders can be chosen together. */
export function orderChoice() {
  const chosen = new Set();
  const bar = h('p', {class: 'actions', role: 'status'});
  const turn = (id, isChosen) => {
    isChosen ? chosen.add(id) : chosen.delete(id);
    fill(bar, chosen.size > CHOSEN_MAX ? t('Select at most {{most}} orders at a time.', {most: CHOSEN_MAX}) : chosen.size > 0
      && button(t('Erase {{count}} selected orders…', {count: chosen.size}), () => go(address('erase', '', {order: [...chosen].join(',')})), {id: 'erase-chosen'}));
  };
  const actions = order => !order.erased && h('div', {}, h('p', {class: 'actions'}, dataRequestLinks({order: order.id})),
    checkbox(t('Select for erasure'), {'data-do': 'choose', checked: chosen.has(order.id), onchange: event => turn(order.id, event.target.checked)}));
  return {bar, actions};
}

export async function dataView({query, leaving}) {
  const whom = {account: query.get('account'), order: query.get('order')};
  if (!whom.account && !whom.order) {
    return nobody();
  }
  const data = await get(withQuery('/v1/personal-data', whom), {signal: leaving, millis: EXPORT_MILLIS});
  const name = data.account?.name ?? data.orders.find(order => order.id === whom.order && !order.erased)?.deliverTo?.name;
  return h('div', {class: 'editor'}, h('h1', {}, name ? t('Personal data of {{name}}', {name: typed(name)}) : t('Personal data of a customer')),
    h('p', {class: 'soft screen-only'}, t('Your access is recorded in the audit log. Send this data only to the person it belongs to.'), ' ',
      !data.account && [t('Orders placed on a different device or by telephone are stored separately, so search for those too.'), ' '],
      h('a', {href: address('erase', '', whom)}, t('Erase…'))),
    personalData(data, {fileName: 'personal-data.json'}));
}

const nobody = () => [h('h1', {}, t('No customer selected')),
  h('p', {}, tParts('{{find}} first.', {find: h('a', {href: address('find')}, t('Find an account or an order'))}))];

export async function eraseView({query, leaving}) {
  const account = query.get('account');
  const orderIds = (query.get('order') ?? '').split(',').filter(Boolean);
  if (!account && orderIds.length === 0) {
    return nobody();
  }
  const [orders, options] = account ? [[], [await ofAccount(account, leaving)]] : await ofOrders(orderIds, leaving);
  const choices = options.map(({label, refusal}, index) => [
    radio(label, {name: 'whom', value: index, required: true, checked: options.length === 1, disabled: Boolean(refusal)}),
    refusal && h('p', {class: 'hint'}, refusal)]);
  const form = saving({
    id: 'erase', label: t('Erase'),
    read: () => Number(form.querySelector(':checked').value),
    save: async (index, key) => {
      const {wish, what, role} = options[index];
      if (!await confirmed(t('Permanently erase this data?'), t('This erases {{data}}. It cannot be undone.', {data: what}),
        t('Yes, erase it'), t('No, keep it'), {noFirst: true})) {
        return [null, notice('info', h('p', {}, t('Nothing was erased.')))];
      }
      const {id} = await post('/v1/erasures', wish, {key});
      go(address('erasures', id, role === 'OPERATOR' ? {role} : {}), {replace: true});
      return null;
    },
  }, orders.length > 0 && h('ul', {}, orders.map(orderLine)), h('fieldset', {}, h('legend', {}, t('What to erase')), choices),
  h('p', {class: 'hint'}, t('Names, addresses, phone numbers, email addresses, notes, messages and notifications are removed from every server.'), ' ',
    t('Amounts, dishes and {{tax}} are kept. Open orders are completed first. If the person also wants to see their data, show it before you erase it.', {tax})));
  return [h('h1', {}, t('Erase personal data')), form];
}

const preview = (wish, leaving) => get(withQuery('/v1/erasure-preview', wish), {signal: leaving});

const counted = ({orders, moreOrders}) => moreOrders ? t('more than {{count}} orders', {count: orders}) : t('{{count}} orders', {count: orders});

const wholeAccount = found => t('the account {{name}}, with {{orders}} and all its other data', {name: typed(found.account.name), orders: counted(found)});

async function ofAccount(account, leaving) {
  const found = await preview({account}, leaving);
  // By its id: the name could be another's by the time of the click.
  return {wish: {account: found.account.id}, what: wholeAccount(found), role: found.account.role,
    label: t('All of {{data}}. Nobody will be able to log in to it again', {data: wholeAccount(found)})};
}

async function ofOrders(orderIds, leaving) {
  const whole = preview({orderIds: orderIds.join(','), wholeCustomer: true}, leaving).catch(problem => ({refusal: problem.message}));
  const orders = [];
  // One after the other, because a front end limits the requests of one person.
  for (const id of orderIds) {
    orders.push(await get(`/v1/orders/${encodeURIComponent(id)}`, {signal: leaving}));
  }
  const names = [...new Set(orders.filter(order => !order.erased && order.deliverTo?.name).map(order => typed(order.deliverTo.name)))];
  const name = names.length === 0 ? t('this customer') : names.reduce((first, second) => t('{{first}} and {{second}}', {first, second}));
  const found = await whole;
  const all = found.refusal ? t('all data held about {{name}}', {name})
    : found.account ? wholeAccount(found) : t('all data held about {{name}}, with {{orders}}', {name, orders: counted(found)});
  return [orders, [
    {wish: {orderIds, wholeCustomer: true}, what: all, role: found.account?.role, label: t('Everything: {{data}}', {data: all}), refusal: found.refusal},
    {wish: {orderIds, wholeCustomer: false}, what: t('the personal data in {{count}} orders of {{name}}', {count: orders.length, name}),
      label: orders.length === 1 ? t('Only this order') : t('Only these {{number}} orders', {number: orders.length})},
  ]];
}

const orderLine = ({number, placedAt, erased, deliverTo: to}) =>
  h('li', {}, `${number}, ${fullDate(placedAt)}: `, erased ? ERASED : to ? parts(to.name, ...addressLines(to), to.phone) : t('no name'));
