// What a restaurant looks up afterwards: an order of today or before, and the takings of a day, a month or a year.

import {settings} from '../orders/kitchen-accept.js';
import {openOrder} from '../orders/kitchen-order.js';
import {get, withQuery} from '../shared/api.js';
import {button, field, fill, h, notice} from '../shared/dom.js';
import {dishName, money, plural, statusText, when} from '../shared/format.js';
import {today} from '../shared/opening.js';
import {may} from '../shared/rights.js';
import {progress} from '../shared/router.js';
import {WAYS} from './ways.js';

const DAY_MILLIS = 86_400_000;
const MONTH_DAYS = 31;

export function ledgerView({argument: id, leaving}) {
  const path = `/v1/restaurants/${encodeURIComponent(id)}`;
  return [h('h1', {}, 'Past orders'), finding(path, leaving), may('MANAGE', id) && takings(path, leaving)];
}

function finding(path, leaving) {
  const words = field('Number, name, phone or dish', {id: 'find', required: true, minlength: 2, autocomplete: 'off'});
  const found = h('ul', {class: 'plain', id: 'found', 'aria-live': 'polite'});
  const more = h('p');
  const look = async cursor => {
    fill(more, progress('Searching …'));
    try {
      const page = await get(withQuery(`${path}/orders/search`, {q: words.input.value.trim(), cursor}), {signal: leaving});
      found.append(...page.items.map(row));
      fill(more, found.childElementCount === 0 && 'Nothing found. ',
        page.nextCursor && button('Search older orders', () => look(page.nextCursor), {id: 'older'}));
    } catch (problem) {
      fill(more, notice('bad', h('p', {}, problem.message)));
    }
  };
  return h('form', {class: 'panel', onsubmit: event => {
    event.preventDefault();
    fill(found);
    look('');
  }}, h('h2', {}, 'Find an order'), words, h('p', {class: 'actions'}, h('button', {type: 'submit', class: 'main'}, 'Find')), found, more);
}

function row(order) {
  return h('li', {class: 'line', 'data-order': order.id},
    button(order.number, () => openOrder(order, settings().minutes), {class: 'quiet', 'data-do': 'open', 'aria-haspopup': 'dialog'}),
    h('span', {}, h('bdi', {}, order.deliverTo?.name ?? 'No name'), ` · ${when(order.placedAt)} · ${money(order.totalPence)} · ${statusText(order.status)}`,
      order.byTelephone && ' · By telephone',
      h('span', {class: 'soft small'}, ` ${order.lines.map(line => `${line.quantity} × ${dishName(line)}`).join(', ')}`)));
}

function takings(path, leaving) {
  const now = today();
  const from = field('From', {type: 'date', id: 'from', value: now, max: now, required: true});
  const to = field('To', {type: 'date', id: 'to', value: now, max: now, required: true});
  const sums = h('div', {id: 'takings', 'aria-live': 'polite'});
  const range = () => ({from: from.input.value, to: to.input.value});
  const look = async () => {
    fill(sums, progress('Adding up …'));
    try {
      await inParts(path, range(), leaving, until => fill(sums, progress(`Adding up … ${until}`)));
      fill(sums, table(await get(withQuery(`${path}/takings`, range()), {signal: leaving})));
    } catch (problem) {
      fill(sums, notice('bad', h('p', {}, problem.message)));
    }
  };
  const choose = (label, start) => button(label, () => {
    from.input.value = start;
    to.input.value = now;
    return look();
  }, {class: 'quiet'});
  const download = async () => {
    try {
      const file = await get(withQuery(`${path}/orders/export`, range()), {wantsFile: true, signal: leaving});
      const link = h('a', {href: URL.createObjectURL(file), download: `orders-${from.input.value}.csv`});
      link.click();
      URL.revokeObjectURL(link.href);
    } catch (problem) {
      fill(sums, notice('bad', h('p', {}, problem.message)));
    }
  };
  look();
  return h('form', {class: 'panel', onsubmit: event => {
    event.preventDefault();
    look();
  }}, h('h2', {}, 'Takings'), h('p', {class: 'soft small'}, 'A day ends at 04:00 in London.'), h('div', {class: 'pair'}, from, to),
  h('p', {class: 'actions'}, h('button', {type: 'submit', class: 'main'}, 'Show'), choose('Today', now), choose('This month', `${now.slice(0, 8)}01`),
    choose('This year', `${now.slice(0, 5)}01-01`), button('Download the orders (CSV)', download, {id: 'download'})), sums);
}

/** The first time, many months take longer than an answer may. Each part is remembered, so the whole is quick afterwards. */
async function inParts(path, {from, to}, leaving, show) {
  const day = (date, after) => new Date(Date.parse(date) + after * DAY_MILLIS).toISOString().slice(0, 10);
  for (let start = from; day(start, MONTH_DAYS) <= to; start = day(start, MONTH_DAYS)) {
    const end = day(start, MONTH_DAYS - 1);
    show(end);
    await get(withQuery(`${path}/takings`, {from: start, to: end}), {signal: leaving});
  }
}

const SERVICES = {DELIVERY: 'Deliveries', COLLECTION: 'Collections'};

function table(sum) {
  const hasFees = 'serviceFeePence' in sum;
  // The list of dishes has only those that were sold most.
  const dishesPence = sum.totalPence + sum.discountPence - sum.deliveryFeePence - (sum.serviceFeePence ?? 0) - sum.tipPence;
  const line = (label, count, pence) => h('tr', {}, h('th', {scope: 'row'}, label), h('td', {class: 'figure'}, count), h('td', {class: 'figure'}, money(pence)));
  return [
    h('table', {}, h('thead', {}, h('tr', {}, h('th', {}, ''), h('th', {class: 'figure'}, 'Number'), h('th', {class: 'figure'}, 'Sum'))),
      h('tbody', {}, line('Completed orders', sum.orders, sum.totalPence), sum.services.map(each => line(SERVICES[each.service], each.orders, each.totalPence))),
      h('tbody', {id: 'parts'}, h('tr', {}, h('th', {scope: 'rowgroup', colspan: 3, class: 'soft'}, 'The total is made up of')),
        line(hasFees ? 'Dishes' : 'Dishes and service fees', '', dishesPence),
        line('Delivery fees', '', sum.deliveryFeePence), sum.serviceFeePence > 0 && line('Service fees', '', sum.serviceFeePence),
        // A plain minus would show nothing as -£0.00.
        line('Tips', '', sum.tipPence), line('Vouchers', '', 0 - sum.discountPence)),
      sum.money?.ways.length > 0 && h('tbody', {id: 'ways'}, h('tr', {}, h('th', {scope: 'rowgroup', colspan: 3, class: 'soft'}, 'How the total was paid')),
        sum.money.ways.map(each => line(WAYS[each.way], each.orders, each.totalPence)))),
    sum.money && afterwards(sum),
    h('p', {class: 'small'}, `${plural(sum.open, 'order')} not finished, ${sum.lost} lost: expired, rejected, cancelled or not delivered.`),
    sum.money && drivers(sum.money.drivers),
    sum.dishes.length > 0 && h('table', {}, h('thead', {}, h('tr', {}, h('th', {}, 'Dish'), h('th', {class: 'figure'}, 'Sold'), h('th', {class: 'figure'}, 'Sum'))),
      h('tbody', {}, sum.dishes.map(dish => line(dishName(dish), dish.quantity, dish.totalPence)))),
  ];
}

function afterwards({totalPence, money: {ways, refundedPence, owedPence, overpaidPence}}) {
  const unpaidPence = ways.find(each => each.way === 'UNPAID')?.totalPence ?? 0;
  return h('div', {id: 'refunds'},
    refundedPence + unpaidPence > 0 && h('p', {}, `Refunded: ${money(refundedPence)}. That leaves ${money(totalPence - refundedPence - unpaidPence)} of the total.`),
    owedPence > 0 && notice('bad', h('p', {}, `You owe customers ${money(owedPence)}, because refunds have failed.`)),
    overpaidPence > 0 && notice('warn', h('p', {}, `Customers paid ${money(overpaidPence)} too much at the door for orders that were corrected later.`)));
}

const drivers = all => all.length > 0 && [
  h('h2', {}, 'To hand in'),
  h('p', {class: 'soft small'}, 'All that each driver has collected at doors, with tips and fees.'),
  h('table', {id: 'hand-in', class: 'small'},
    h('thead', {}, h('tr', {}, h('th', {}, 'Driver'), ['Cash', 'Card', 'Not stated'].map(title => h('th', {class: 'figure'}, title)))),
    h('tbody', {}, [...all].sort((a, b) => (a.name ?? '').localeCompare(b.name ?? '')).map(each => h('tr', {},
      h('th', {scope: 'row'}, h('bdi', {}, each.name ?? 'Not known'), ` (${each.orders})`),
      [each.cashPence, each.cardPence, each.notStatedPence].map(pence => h('td', {class: 'figure'}, money(pence))))))),
];
