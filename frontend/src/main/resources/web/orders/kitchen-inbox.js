// The kitchen's order board: new orders at the top, and orders in progress below them.

import {kitchenPush} from '../contacts/push.js';
import {listen} from '../messages/unread.js';
import {isNoLongerPaid} from '../payments/due.js';
import {get} from '../shared/api.js';
import {every, fill, h, notice, setText} from '../shared/dom.js';
import {cooksAt} from '../shared/rights.js';
import {address, failure, go} from '../shared/router.js';
import {cards, liveLine} from './cards.js';
import {acceptBar, promised, settings} from './kitchen-accept.js';
import {lostOrders} from './kitchen-lost.js';
import {openOrder} from './kitchen-order.js';
import {ticket} from './kitchen-ticket.js';
import {onOrders} from './kitchen-watch.js';

const COLUMNS = [
  ['New', ['PLACED']],
  ['Accepted', ['ACCEPTED']],
  ['Preparing', ['PREPARING']],
  ['Ready', ['READY']],
  ['On the way', ['OUT_FOR_DELIVERY']],
];
const SECOND_MILLIS = 1_000;
const MINUTE_MILLIS = 60_000;

export async function inboxView({argument: id, leaving}) {
  const path = `/v1/restaurants/${encodeURIComponent(id)}`;
  const restaurant = await get(path, {signal: leaving});
  const live = liveLine();
  const refused = h('div');
  const cut = notice('warn', h('p', {id: 'more'}, 'There are more open orders than this board can show. The oldest will appear as you finish others.'));
  const unpaid = unpaidNotice();
  const columns = COLUMNS.map(([name, statuses]) => column(name, statuses));
  let opened = null;
  const showOpened = order => order.id === opened?.id && opened.show(order);
  const lost = lostOrders(path, leaving, showOpened);
  const open = order => {
    opened = openOrder(order, settings().minutes);
    opened.closed.then(() => {
      opened = null;
      // Its ticket may have been printed again.
      board.card(order.id)?.mark();
      look(order.id);
    });
  };
  const board = cards(order => ticket(order, {open, promised, chosen: () => bar.count()}),
    order => columns.find(each => each.statuses.includes(order.status))?.list ?? null);
  const bar = acceptBar(() => board.all().filter(each => each.order().status === 'PLACED'));
  const later = laterOrders(order => ticket(order, {open, promised, chosen: () => {}}));
  onOrders(now => {
    live.say(now?.state);
    // Going to the same address asks for the orders again.
    fill(refused, now?.problem && failure(now.problem, () => go(location.hash)));
    board.show([...(now?.later ?? []).filter(isBegun), ...now?.orders ?? []]);
    cut.hidden = !now?.hasMore;
    later.show((now?.later ?? []).filter(order => !isBegun(order)), now?.hasMoreLater);
    columns.forEach(each => each.count());
    bar.count();
    // Only a board that has its orders can say that there are none.
    columns.forEach(each => each.sayNone(Boolean(now?.orders)));
    if (now?.orders) {
      const all = [...now.later, ...now.orders];
      all.forEach(showOpened);
      lost.see(all);
      unpaid.show(all);
    }
  }, leaving);
  every(SECOND_MILLIS, () => board.all().forEach(each => each.tick()), leaving);
  const look = listen(() => board.all().map(each => each.order().id), (order, heard) => {
    board.card(order)?.said(heard);
    bar.count();
  }, leaving);
  const [fresh, ...rest] = columns;
  const isWorker = cooksAt(id);
  return [
    h('div', {class: 'row board'}, h('h1', {}, restaurant.name), live), refused, cut, unpaid,
    closedNotice(path, restaurant, leaving),
    !isWorker && notice('info', h('p', {}, 'You are viewing as an operator. Only the owner and staff can accept orders.')),
    lost.element, fresh.element, isWorker && bar.element, fresh.list,
    h('div', {class: 'columns'}, rest.map(each => h('div', {}, each.element, each.list))),
    later.element, isWorker && kitchenPush(id),
  ];
}

/** An order for later that is cooked early belongs with the others in the kitchen. */
const isBegun = order => !['PLACED', 'ACCEPTED'].includes(order.status);

/** A cook who has read PAID once does not look at that card again. */
function unpaidNotice() {
  const text = h('p', {class: 'stands', id: 'no-longer-paid'});
  const element = notice('bad', text);
  element.hidden = true;
  element.show = orders => {
    const numbers = orders.filter(isNoLongerPaid).map(order => order.number).join(', ');
    const words = `No longer paid online: ${numbers}. Take payment on delivery or collection, even if the printed ticket says PAID.`;
    element.hidden = !numbers;
    setText(text, words);
  };
  return element;
}

/** A board stays open all day, so this asks again whether the restaurant is. */
function closedNotice(path, first, leaving) {
  const element = notice('warn', h('p', {id: 'closed'}, 'You are currently closed for new orders. ', h('a', {href: address('hours', first.id)}, 'Opening hours and pause')));
  const show = restaurant => (element.hidden = restaurant.openNow);
  every(MINUTE_MILLIS, () => get(path, {signal: leaving}).then(show, () => {}), leaving);
  show(first);
  return element;
}

/** Orders for later, the next one first. They join the new ones when the kitchen has to answer them. */
function laterOrders(make) {
  const waiting = column('Scheduled', []);
  const cut = h('p', {class: 'soft', id: 'more-later'}, 'There are more scheduled orders. They will appear nearer the time.');
  const element = h('section', {hidden: true}, waiting.element, waiting.list, cut);
  const shown = cards(make, () => waiting.list);
  return {
    element,
    show(orders, hasMore) {
      shown.showSorted(orders);
      waiting.count();
      cut.hidden = !hasMore;
      element.hidden = orders.length === 0;
    },
  };
}

function column(name, statuses) {
  const list = h('ul', {class: 'plain tickets', 'data-column': name, 'aria-label': name});
  const number = h('span', {class: 'tag'}, '0');
  return {
    statuses,
    list,
    element: h('h2', {}, `${name} `, number),
    sayNone: isKnown => (isKnown ? list.setAttribute('data-none', statuses.includes('PLACED') ? 'No new orders. They will appear here automatically.' : 'None')
      : list.removeAttribute('data-none')),
    count() {
      setText(number, String(list.childElementCount));
    },
  };
}
