// A courier's delivery history, with each day's tips and cash. It shows no customer details.

import {lastStep} from '../orders/cards.js';
import {cashOwedTo, mayBeLess, owedPence} from '../payments/cash-owed.js';
import {markedNumber} from '../payments/test-orders.js';
import {get, withQuery} from '../shared/api.js';
import {button, complaint, fill, h} from '../shared/dom.js';
import {clock, money, statusText, TIME_ZONE_NAME} from '../shared/format.js';
import {t, tParts} from '../shared/i18n.js';
import {dayName, today} from '../shared/opening.js';
import {hasStatements} from '../shared/places.js';
import {deliversForAll, drivesFor} from '../shared/rights.js';
import {address} from '../shared/router.js';

const PAGE = 50;

export async function historyView({leaving}) {
  const days = h('div', {id: 'days'});
  const more = h('div', {'aria-live': 'polite'});
  const owed = h('div', {id: 'owed', 'aria-live': 'polite'});
  const finished = new Map();
  const asked = new Set();
  const marketplace = hasStatements();
  /** One restaurant at a time, because each answer reads a month of its books. */
  const loadOwed = async () => {
    for (const {restaurantId, restaurantName, payments} of [...finished.values()]) {
      if (payments.some(({method, pence}) => pence > 0 && method !== 'CARD_AT_DOOR') && !asked.has(restaurantId)) {
        asked.add(restaurantId);
        owed.append(await cashOwedTo(restaurantId, {signal: leaving}).then(debts => toHandIn(restaurantName, debts),
          () => h('p', {class: 'soft'}, tParts('Ask {{restaurant}} how much cash you still have to hand in.', {restaurant: h('bdi', {}, restaurantName)}))));
      }
    }
  };
  const load = async cursor => {
    const page = await get(withQuery('/v1/deliveries/history', {limit: PAGE, cursor}), {signal: leaving});
    const hasTerms = await marketplace;
    page.items.forEach(order => finished.set(order.id, brief(order, hasTerms)));
    const all = byDay([...finished.values()]);
    fill(days, all.map(([date, deliveries], index) => day(date, deliveries, Boolean(page.nextCursor) && index === all.length - 1)));
    loadOwed();
    const older = page.nextCursor && button(t('Show older deliveries'), () => load(page.nextCursor).catch(
      problem => fill(more, complaint(problem), older)), {id: 'older'});
    fill(more, older ?? (finished.size === 0 && h('p', {}, t('You have not completed any deliveries yet.'))));
  };
  const [isMarketplace] = await Promise.all([marketplace, load(null)]);
  return [h('h1', {}, t('Delivery history')), h('p', {class: 'soft small'}, t('Each trading day ends at 04:00 {{place}} time.', {place: TIME_ZONE_NAME})),
    isMarketplace && (deliversForAll() || drivesFor().length === 0 || [...finished.values()].some(each => each.pay)) && h('p', {}, h('a', {href: address('statement'), id: 'to-statement'}, t('Your monthly statement'))), owed, days, more];
}

function toHandIn(restaurantName, debts) {
  const restaurant = h('bdi', {}, restaurantName);
  if (debts.length === 0) {
    return h('p', {}, tParts('{{restaurant}}: nothing to hand in from the last 31 days.', {restaurant}));
  }
  const values = {restaurant, amount: h('strong', {}, money(owedPence(debts)))};
  return h('p', {}, mayBeLess(debts) ? tParts('{{restaurant}}: up to {{amount}} to hand in from the last 31 days.', values)
    : tParts('{{restaurant}}: {{amount}} to hand in from the last 31 days.', values));
}

/** Null where only the statement knows who has got the tip: on a marketplace, for a public delivery without a promised pay. */
function tipOf(order, isMarketplace) {
  if (order.courierPay) {
    return order.courierPay.tipPence;
  }
  if (isMarketplace && !order.handedOver && !drivesFor().includes(order.restaurantId)) {
    return null;
  }
  return order.status === 'COMPLETED' && !order.test ? order.tipPence : 0;
}

const brief = (order, isMarketplace) => ({
  id: order.id, number: markedNumber(order), test: order.test, restaurantId: order.restaurantId, restaurantName: order.restaurantName, status: order.status,
  at: Date.parse(lastStep(order)?.at ?? order.placedAt), tipPence: tipOf(order, isMarketplace), pay: order.courierPay,
  payments: order.payment?.door?.recorded ?? [{method: order.payment?.method, pence: order.balance?.collectedPence ?? 0}],
});

/** [date, deliveries] for each day, the newest first. */
function byDay(deliveries) {
  const days = new Map();
  for (const each of deliveries.sort((one, other) => other.at - one.at)) {
    const date = today(each.at);
    (days.get(date) ?? days.set(date, []).get(date)).push(each);
  }
  return [...days];
}

/** @param isCut whether more of this day may be on the next page */
function day(date, deliveries, isCut) {
  const tips = deliveries.reduce((sum, each) => sum + (each.tipPence ?? 0), 0);
  const arrived = deliveries.filter(each => each.status === 'COMPLETED' && !each.test).length;
  const sums = {count: arrived, tips: money(tips)};
  return h('section', {class: 'panel editor'},
    h('div', {class: 'row'}, h('h2', {}, dayName(date, today())),
      h('strong', {class: 'tips'}, isCut ? t('At least {{count}} deliveries, {{tips}} in tips', sums) : t('{{count}} deliveries, {{tips}} in tips', sums))),
    taken(deliveries, isCut),
    h('ul', {class: 'plain'}, deliveries.map(each => h('li', {class: 'line', 'data-finished': each.id},
      h('span', {}, `${clock(each.at)} · ${each.number} · `, h('bdi', {}, each.restaurantName)),
      h('span', {}, outcome(each))))));
}

function outcome({status, tipPence, pay}) {
  const tip = tipPence > 0 ? t('Tip {{amount}}', {amount: money(tipPence)}) : tipPence === 0 && status === 'COMPLETED' && t('No tip_history');
  return [status !== 'COMPLETED' && statusText(status), pay && t('Fee {{amount}}', {amount: money(pay.feePence)}), tip].filter(Boolean).join(' · ');
}

/** The same sums as the restaurant sees in its takings. */
function taken(deliveries, isCut) {
  const sum = isWanted => deliveries.flatMap(each => each.payments).filter(each => isWanted(each.method)).reduce((all, each) => all + each.pence, 0);
  const parts = [
    [t('Taken in cash'), sum(method => method === 'CASH')],
    [t('Taken by card'), sum(method => method === 'CARD_AT_DOOR')],
    [t('Payment method not recorded'), sum(method => method !== 'CASH' && method !== 'CARD_AT_DOOR')],
  ].filter(([, pence]) => pence > 0).map(([label, pence]) => ({label, amount: money(pence)}))
    .map(values => isCut ? t('{{label}}: at least {{amount}}.', values) : `${values.label}: ${values.amount}.`);
  return parts.length > 0 && h('p', {class: 'taken'}, h('strong', {}, parts.join(' ')), ' ', t('This includes tips and fees.'));
}
