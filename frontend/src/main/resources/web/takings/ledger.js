// The kitchen's History view: a search of past orders, and the takings for a day, a month or a year.

import {settings} from '../orders/kitchen-accept.js';
import {openOrder} from '../orders/kitchen-order.js';
import {refundsInBrief} from '../payments/refunds.js';
import {get, withQuery} from '../shared/api.js';
import {button, field, fill, h, notice, saveAs, submitted, trying} from '../shared/dom.js';
import {dishName, ERASED, money, plural, statusText, when} from '../shared/format.js';
import {today} from '../shared/opening.js';
import {may} from '../shared/rights.js';
import {progress} from '../shared/router.js';
import {METHOD_LABELS} from './methods.js';

const DAY_MILLIS = 86_400_000;
const MONTH_DAYS = 31;

export function ledgerView({argument: id, leaving}) {
  const path = `/v1/restaurants/${encodeURIComponent(id)}`;
  const sums = may('MANAGE', id) ? takings(path, leaving) : null;
  return [h('h1', {}, 'Order history'), finding(path, leaving, () => sums?.look()), sums];
}

/** @param changed is called when an order has changed while it was open */
function finding(path, leaving, changed) {
  const words = field('Number, name, phone or dish', {id: 'find', required: true, minlength: 2, autocomplete: 'off'});
  const found = h('ul', {class: 'plain', id: 'found', 'aria-live': 'polite'});
  const more = h('p');
  const look = async cursor => {
    fill(more, progress('Searching…'));
    await trying(more, async () => {
      const page = await get(withQuery(`${path}/orders/search`, {q: words.input.value.trim(), cursor}), {signal: leaving});
      found.append(...page.items.map(order => row(order, changed)));
      fill(more, found.childElementCount === 0 && 'Nothing found. ',
        page.nextCursor && button('Search older orders', () => look(page.nextCursor), {id: 'older'}));
    });
  };
  return h('form', {class: 'panel', onsubmit: submitted(() => {
    fill(found);
    look('');
  })}, h('h2', {}, 'Find an order'), words, h('p', {class: 'actions'}, h('button', {type: 'submit', class: 'main'}, 'Search')), found, more);
}

function row(first, changed) {
  let order = first;
  const words = h('span', {}, brief(order));
  const open = () => {
    const opened = openOrder(order, settings().minutes);
    opened.closed.then(() => {
      if (JSON.stringify(opened.order()) !== JSON.stringify(order)) {
        order = opened.order();
        fill(words, brief(order));
        changed();
      }
    });
  };
  return h('li', {class: 'line', 'data-order': order.id}, button(order.number, open, {class: 'quiet', 'data-do': 'open', 'aria-haspopup': 'dialog'}), words);
}

const brief = order => [
  h('bdi', {}, order.erased ? ERASED : order.deliverTo?.name ?? 'No name'),
  [when(order.placedAt), money(order.totalPence), statusText(order.status), refundsInBrief(order), order.byTelephone && 'By telephone']
    .filter(Boolean).map(text => ` · ${text}`).join(''),
  h('span', {class: 'soft small'}, ` ${order.lines.map(line => `${line.quantity} × ${dishName(line)}`).join(', ')}`),
];

/** Returns an element with look(), which adds up again. */
function takings(path, leaving) {
  const now = today();
  const from = field('From', {type: 'date', id: 'from', value: now, max: now, required: true});
  const to = field('To', {type: 'date', id: 'to', value: now, max: now, required: true});
  const sums = h('div', {id: 'takings', 'aria-live': 'polite'});
  const range = () => ({from: from.input.value, to: to.input.value});
  const look = async () => {
    fill(sums, progress('Calculating…'));
    await trying(sums, async () => {
      await inParts(path, range(), leaving, until => fill(sums, progress(`Calculating… ${until}`)));
      fill(sums, table(await get(withQuery(`${path}/takings`, range()), {signal: leaving})));
    });
  };
  const choose = (label, start) => button(label, () => {
    from.input.value = start;
    to.input.value = now;
    return look();
  }, {class: 'quiet'});
  const download = () => trying(sums, async () => {
    const file = await get(withQuery(`${path}/orders/export`, range()), {wantsFile: true, signal: leaving});
    saveAs(file, `orders-${from.input.value}.csv`);
  });
  look();
  const form = h('form', {class: 'panel', onsubmit: submitted(look)},
    h('h2', {}, 'Takings'), h('p', {class: 'soft small'}, 'Each trading day ends at 04:00 UK time.'), h('div', {class: 'pair'}, from, to),
    h('p', {class: 'actions'}, h('button', {type: 'submit', class: 'main'}, 'Show'), choose('Today', now), choose('This month', `${now.slice(0, 8)}01`),
      choose('This year', `${now.slice(0, 5)}01-01`), button('Download orders (CSV)', download, {id: 'download'})), sums);
  return Object.assign(form, {look});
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

const line = (label, count, pence) => h('tr', {}, h('th', {scope: 'row'}, label), h('td', {class: 'figure'}, count), h('td', {class: 'figure'}, money(pence)));

function table(sum) {
  const hasFees = 'serviceFeePence' in sum;
  // The list of dishes has only those that were sold most.
  const dishesPence = sum.totalPence + sum.discountPence - sum.deliveryFeePence - (sum.serviceFeePence ?? 0) - sum.tipPence;
  return [
    h('table', {}, h('thead', {}, h('tr', {}, h('th', {}, h('span', {class: 'unseen'}, 'Type')), h('th', {class: 'figure'}, 'Count'), h('th', {class: 'figure'}, 'Amount'))),
      h('tbody', {}, line('Completed orders', sum.orders, sum.totalPence), sum.services.map(each => line(SERVICES[each.service], each.orders, each.totalPence))),
      h('tbody', {id: 'parts'}, h('tr', {}, h('th', {scope: 'rowgroup', colspan: 3, class: 'soft'}, 'Breakdown')),
        line(hasFees ? 'Dishes' : 'Dishes and service fees', '', dishesPence),
        line('Delivery fees', '', sum.deliveryFeePence), sum.serviceFeePence > 0 && line('Service fees', '', sum.serviceFeePence),
        // A plain minus would show nothing as -£0.00.
        line('Tips', '', sum.tipPence), line('Vouchers', '', 0 - sum.discountPence)),
      sum.money && moneyInAndOut(sum)),
    sum.money && afterwards(sum),
    h('p', {class: 'small'}, `${plural(sum.open, 'order')} still open, ${sum.lost} not completed: expired, rejected, cancelled or not delivered.`),
    sum.money && drivers(sum.money.drivers),
    sum.dishes.length > 0 && h('table', {}, h('thead', {}, h('tr', {}, h('th', {}, 'Dish'), h('th', {class: 'figure'}, 'Sold'), h('th', {class: 'figure'}, 'Amount'))),
      h('tbody', {}, sum.dishes.map(dish => line(dishName(dish), dish.quantity, dish.totalPence)))),
  ];
}

/** What was really charged, collected and given back, so that it can be matched to Stripe and to the till. */
const moneyInAndOut = ({totalPence, money: {ways, toCardsPence, byHandPence, leftPence}}) => (ways.length > 0 || totalPence > 0) && h('tbody', {id: 'ways'},
  h('tr', {}, h('th', {scope: 'rowgroup', colspan: 3, class: 'soft'}, 'Money in and out')),
  ways.map(each => line(METHOD_LABELS[each.way], each.orders, each.totalPence)),
  toCardsPence > 0 && line('Refunded to cards', '', -toCardsPence), byHandPence > 0 && line('Refunded manually', '', -byHandPence),
  line(h('strong', {}, 'Net takings'), '', leftPence));

function afterwards({totalPence, money: {leftPence, underWayPence, owedPence, overpaidPence, unpaidPence}}) {
  const more = leftPence - totalPence;
  return h('div', {id: 'refunds'},
    more > 0 && h('p', {}, `Net takings are ${money(more)} more than the completed orders: some money is still to be refunded, or is for orders that are not completed.`),
    more < 0 && h('p', {}, `Net takings are ${money(-more)} less than the completed orders: some money was refunded or has not been collected.`),
    underWayPence > 0 && h('p', {}, `Pending refunds, not yet deducted: ${money(underWayPence)}.`),
    owedPence > 0 && notice('bad', h('p', {}, `You owe customers ${money(owedPence)}, because refunds have failed.`)),
    overpaidPence > 0 && notice('warn', h('p', {}, `Refund ${money(overpaidPence)}: customers overpaid in person for orders that were corrected later.`)),
    unpaidPence > 0 && notice('warn', h('p', {}, `${METHOD_LABELS.UNPAID}: ${money(unpaidPence)}.`)));
}

const drivers = all => all.length > 0 && [
  h('h2', {}, 'Collected by drivers'),
  h('p', {class: 'soft small'}, 'What each driver has to hand in, including tips and fees.'),
  h('table', {id: 'hand-in', class: 'small'},
    h('thead', {}, h('tr', {}, h('th', {}, 'Driver'), ['Cash', 'Card', 'Not recorded'].map(title => h('th', {class: 'figure'}, title)))),
    h('tbody', {}, [...all].sort((a, b) => (a.name ?? '').localeCompare(b.name ?? '')).map(each => h('tr', {},
      h('th', {scope: 'row'}, h('bdi', {}, each.name ?? 'Unknown'), ` (${each.orders})`),
      [each.cashPence, each.cardPence, each.notStatedPence].map(pence => h('td', {class: 'figure'}, money(pence))))))),
];
