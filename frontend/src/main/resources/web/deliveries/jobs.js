// The courier's live lists: deliveries that are available to claim, and the courier's own deliveries.

import {whoIsIn} from '../accounts/login.js';
import {courierPush} from '../contacts/push.js';
import {onQueue, press, pressed, tapOf} from '../offline/queue.js';
import {unsentCount} from '../offline/unsent.js';
import {changesOf} from '../orders/amendments.js';
import {cards, commander, completion, contact, deliverTo, linesOf, liveLine, stepOf, withReason} from '../orders/cards.js';
import {ID_FAILED, afterFailedIdCheck, idCheck} from '../orders/id-check.js';
import {profileOf} from '../orders/shop-reads.js';
import {collectMark, moneyTrouble} from '../payments/due.js';
import {markedNumber} from '../payments/test-orders.js';
import {mapLink, pinLink} from '../places/map.js';
import {account} from '../shared/api.js';
import {isInKitchen} from '../shared/dish-steps.js';
import {button, complaint, fill, h, notice} from '../shared/dom.js';
import {distance, isOver, restaurantLines, statusText, typed, when} from '../shared/format.js';
import {t, tParts} from '../shared/i18n.js';
import {lastOf} from '../shared/old-browsers.js';
import {deliversForAll, drivesFor, recheckRights} from '../shared/rights.js';
import {address, failure} from '../shared/router.js';
import {follow} from '../shared/stream-lists.js';
import {areaChoice, chosenArea, inWords, moreIn, nothingIn, watchOf} from './area.js';
import {payLine} from './pay.js';

export async function jobsView({leaving, again}) {
  const live = liveLine(leaving, unsentCount(leaving));
  const said = h('div', {id: 'said', 'aria-live': 'assertive'});
  const refused = h('div');
  const watch = (name, view) => leaving.addEventListener('abort', follow(name, view), {once: true});
  const own = list(t('Your deliveries'), 'mine', t('You have no deliveries at the moment.'), t('You have more deliveries. They will appear when you finish these.'));
  const mine = cards(order => ownCard(order), () => own.items);
  onQueue((id, {answer, problem}) => {
    const card = mine.card(id);
    if (answer || problem) {
      // The card is gone if the delivery is over.
      tell(said, answer);
      problem?.document?.pickUpRecorded && fill(said, notice('warn', h('p', {}, problem.document.detail)));
      card?.answered(problem);
    } else {
      card?.show(card.order());
    }
  }, leaving);
  watch('claimed', {
    list: (orders, hasMore) => {
      tellOfLoss(said, mine.all().map(card => card.order()), orders);
      mine.show(orders);
      own.count(hasMore);
    },
    state: state => {
      live.say(state);
      state === 'live' && recheckRights();
    },
    refused: problem => {
      mine.show([]);
      own.refuse();
      live.say('refused');
      fill(refused, failure(problem, again));
    },
  });
  return [h('h1', {}, t('Deliveries')), live, pushOfOffers(), refused, said,
    h('div', {class: 'columns'}, own.element, drivesFor().length > 0 && ownOffers(watch, said), deliversForAll() && publicOffers(watch, said, {leaving, again})),
    whoIsIn(again)];
}

function pushOfOffers() {
  const area = deliversForAll() ? chosenArea() : null;
  return courierPush(area, area ? inWords(area) : deliversForAll() ? t('in all areas, until you choose an area') : t('from your restaurants'));
}

/** What the driver's own restaurants offer, wherever they are. */
function ownOffers(watch, said) {
  const ids = drivesFor();
  const free = list(ids.length > 1 ? t('From your restaurants') : t('From your restaurant'), 'ours', t('No deliveries right now. New ones will appear here.'),
    t('Showing the newest deliveries. More are available.'));
  const offers = cards(order => offer(order, said), () => free.items);
  const lists = new Map();
  const show = (id, orders, hasMore) => {
    lists.set(id, {orders, hasMore});
    offers.show([...lists.values()].flatMap(each => each.orders));
    free.count([...lists.values()].some(each => each.hasMore));
  };
  ids.forEach(id => watch(`own:${id}`, {
    list: (orders, hasMore) => show(id, orders, hasMore),
    refused: problem => {
      show(id, [], false);
      fill(said, complaint(problem));
    },
  }));
  return free.element;
}

/** What other restaurants offer to all couriers. */
function publicOffers(watch, said, {leaving, again}) {
  const area = chosenArea();
  const ours = drivesFor();
  const free = list(ours.length > 0 ? t('From other restaurants') : t('Available'), 'free', area ? nothingIn(area) : t('No deliveries right now. New ones will appear here.'),
    area ? moreIn(area) : t('Showing the newest deliveries. Choose an area to see those near you.'),
    areaChoice(area, again, leaving));
  const offers = cards(order => offer(order, said), () => free.items);
  watch(area ? watchOf(area) : 'offers', {
    list: (orders, hasMore) => ((area ? offers.showSorted : offers.show)(orders.filter(order => !ours.includes(order.restaurantId))), free.count(hasMore)),
    refused: problem => {
      offers.show([]);
      free.refuse(notice('bad', h('p', {}, area && [t('Deliveries {{area}} cannot be shown.', {area: inWords(area)}), ' '], problem.message)));
    },
  });
  return free.element;
}

/** The courier may be on the way, so a card must not just vanish. */
function tellOfLoss(said, before, now) {
  const ids = new Set(now.map(order => order.id));
  const lost = before.filter(order => !ids.has(order.id) && pressed(order.id).length === 0);
  if (lost.length > 0) {
    fill(said, notice('warn', lost.map(order =>
      h('p', {}, t('{{number}} from {{restaurant}} is no longer assigned to you. It was unassigned, cancelled or completed.',
        {number: order.number, restaurant: typed(order.restaurantName)})))));
  }
}

function tell(said, answer) {
  if (answer?.status === 'COMPLETED') {
    fill(said, notice('good', h('p', {}, t('Delivered. Thank you, {{name}}.', {name: account()?.name}))), moneyTrouble(answer));
  } else if (answer?.events && isOver(answer.status) && moneyTrouble(answer)) {
    fill(said, moneyTrouble(answer));
  } else if (answer && !answer.events) {
    fill(said, notice('info', h('p', {}, t('You have been unassigned from this delivery.'))));
  }
}

/** A list with its heading, and a line below it if it is empty or cut. */
function list(title, id, none, more, above = null) {
  const items = h('ul', {class: 'plain', id});
  const below = h('div', {id: `${id}-note`});
  const number = h('span', {class: 'tag'}, '0');
  return {
    items,
    element: h('section', {}, h('h2', {}, `${title} `, number), above, items, below),
    count(hasMore) {
      number.textContent = `${items.childElementCount}${hasMore ? '+' : ''}`;
      fill(below, (hasMore || items.childElementCount === 0) && h('p', {class: hasMore ? 'soft' : 'none'}, hasMore ? more : none));
    },
    refuse(why) {
      number.textContent = '0';
      fill(below, why);
    },
  };
}

/** Some postcodes are known only by their district, so a smaller distance means nothing. */
const CLOSE_METRES = 100;

const pickUp = metres => metres < CLOSE_METRES ? t('Pick up close by') : t('Pick up about {{distance}} away', {distance: distance(metres)});

/** A driver checks the bag, which holds each part of a meal deal. */
const dishes = order => t('{{count}} dishes',
  {count: order.lines.reduce((sum, {quantity, parts = []}) => sum + quantity * (parts.filter(part => !part.removed).length || 1), 0)});

const STAGES = {ACCEPTED: t('accepted'), PREPARING: t('being prepared'), READY: t('ready_order')};

/** The kitchen's estimate, which means nothing once the food is ready. */
const readyAt = order => order.readyAt && ['ACCEPTED', 'PREPARING'].includes(order.status) && [', ', t('ready at {{time}}', {time: when(order.readyAt)})];

/** A delivery to claim. Only one courier gets it. */
function offer(order, said) {
  const element = h('li', {class: 'panel ticket', 'data-order': order.id});
  const wrong = h('div');
  const command = commander(order.id, wrong, answer => {
    if (!answer.courier) {
      return;
    }
    fill(said, notice('good', h('p', {}, t('The delivery from {{restaurant}} is yours.', {restaurant: order.restaurantName}))));
    // Further down, the card would only vanish, as if another courier had got it.
    said.scrollIntoView({block: 'nearest'});
  });
  const state = h('p', {class: 'small'});
  const pay = h('div');
  let courierPay;
  element.append(h('h3', {}, `${markedNumber(order)} · ${typed(order.restaurantName)}`), pay, state, wrong, h('p', {class: 'actions'}, button(t('Claim'), async () => {
    if (!(await command('claim', {courierPay})) && wrong.textContent) {
      // The card disappears with the offer, so the message moves to the top.
      fill(said, ...wrong.childNodes);
      said.scrollIntoView({block: 'nearest'});
    }
  }, {class: 'main', 'data-do': 'claim', 'aria-label': t('Claim the delivery from {{restaurant}}', {restaurant: order.restaurantName})})));
  return {
    element,
    show(now) {
      // A restaurant pays its own drivers itself.
      courierPay = drivesFor().includes(now.restaurantId) ? undefined : now.courierPay;
      fill(pay, payLine(courierPay));
      fill(state, Number.isFinite(now.distanceMetres) && [h('strong', {class: 'away'}, pickUp(now.distanceMetres)), ' · '],
        now.postcode && [t('To {{place}}', {place: now.postcode}), ' · '],
        collectMark(now), now.checkId && [' · ', h('strong', {}, t('Check ID'))], ` · ${dishes(now)}, ${STAGES[now.status] ?? statusText(now.status)}`, readyAt(now));
    },
  };
}

const WAITING = {'pick-up': t('Picked up'), [ID_FAILED]: t('No valid ID'), deliver: t('Delivered'), fail: t('Could not deliver'), release: t('Unassigned')};
const LATER = {'pick-up': 'OUT_FOR_DELIVERY', [ID_FAILED]: 'OUT_FOR_DELIVERY', deliver: 'COMPLETED', fail: 'DELIVERY_FAILED', release: 'RELEASED'};

function ownCard(first) {
  const actions = h('div');
  const state = h('span', {class: 'soft small', role: 'status'});
  const open = h('p', {class: 'open', role: 'status'});
  const wrong = h('div', {'aria-live': 'assertive'});
  const way = h('div');
  const from = pickUpFrom(first);
  const due = h('div');
  const summary = h('summary');
  const lines = h('div');
  const pay = h('div', {class: 'small'});
  const element = h('li', {class: 'panel ticket job', 'data-order': first.id}, h('h3', {}, first.number, state), open, wrong, from, way, due, actions, pay,
    h('div', {class: 'row'}, h('details', {}, summary, lines),
      h('a', {href: address('order', first.id)}, t('Messages'), h('span', {class: 'unseen'}, ' ', t('about the order {{number}}', {number: first.number})))));
  const doing = (command, body, seen) => press(first, {...tapOf(command, body ?? {}), seen}).catch(problem => fill(wrong, complaint(problem)));
  let now = first;
  let shown = '';
  // After a command that was not sent yet, the card goes on as if it was.
  const show = () => {
    const waits = pressed(first.id);
    const status = waits.length ? LATER[lastOf(waits)] : now.status;
    fill(state, statusText(now.status), readyAt(now));
    // The kitchen can take dishes off, and a hold can lapse.
    const order = waits.includes(ID_FAILED) ? afterFailedIdCheck(now) : now;
    fill(due, changesOf(now).length > 0 && notice('warn', changesOf(now).map(text => h('p', {}, text))), h('p', {}, collectMark(order)), idCheck(order));
    fill(pay, payLine(now.courierPay));
    fill(summary, dishes(now));
    fill(lines, linesOf(now));
    fill(open, waits.length > 0 && t('{{steps}}: not sent yet. It will be sent as soon as you are back online.', {steps: waits.map(each => WAITING[each]).join(', ')}));
    const step = stepOf({...order, status}) + JSON.stringify(now.deliverTo);
    if (shown !== step) {
      shown = step;
      // On the road, the customer's address comes first. The restaurant's number is still needed if nobody opens.
      (isInKitchen({status}) ? wrong : actions).after(from);
      // The address goes when the courier says that it is over, also without a connection.
      fill(way, !isOver(status) && status !== LATER.release && deliverTo(now));
      fill(actions, steps({...order, status}, doing));
    }
  };
  return {
    element,
    order: () => now,
    show(order) {
      now = order;
      show();
    },
    answered(problem) {
      fill(wrong, problem && complaint(problem));
      // After a refusal, the same buttons are there again.
      shown = problem ? '' : shown;
      show();
    },
  };
}

/** The restaurant's own address, or its place on the map. It arrives a moment later. */
function pickUpFrom(order) {
  const from = restaurant => tParts('Pick up: {{restaurant}}', {restaurant});
  const line = h('p', {class: 'way'}, from(h('bdi', {}, order.restaurantName)));
  profileOf(order.restaurantId).then(({address: street, postcode, latitude, longitude, phone}) => {
    if (street) {
      fill(line, from(h('bdi', {}, order.restaurantName)), ', ', mapLink(restaurantLines(street, postcode).join(', ')), contact(phone));
    } else if (latitude !== undefined) {
      fill(line, from(pinLink(order.restaurantName, {latitude, longitude})), contact(phone));
    }
  });
  return line;
}

function steps(order, doing) {
  if (order.status === 'OUT_FOR_DELIVERY') {
    const failed = withReason(`fail-${order.id}`, t('Could not deliver'), t('What went wrong?'), reason => doing('fail', {reason}));
    const done = completion(order, doing, true);
    return [h('p', {class: 'actions'}, done.buttons, failed.open), done.form, failed.form];
  }
  return isInKitchen(order) && h('p', {class: 'actions'},
    order.status === 'READY' && button(t('Picked up'), () => doing('pick-up'), {class: 'main', 'data-do': 'pick-up'}),
    button(t('Unassign me'), () => doing('release'), {class: 'quiet', 'data-do': 'release'}));
}
