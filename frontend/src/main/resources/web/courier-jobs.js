// The deliveries that any courier may claim, and the courier's own, live.

import {account, get} from './api.js';
import {onPressed, press, pressed, send} from './courier-queue.js';
import {profileOf} from './customer-facts.js';
import {call} from './dish-facts.js';
import {button, fill, h, notice} from './dom.js';
import {clock, money, plural, statusText, typed} from './format.js';
import {cards, commander, linesOf, liveLine, withReason} from './kitchen-cards.js';
import {whoIsIn} from './login.js';
import {mapLink} from './map.js';
import {address, failure} from './router.js';
import {follow} from './stream.js';

const SHOWN = 50;

export async function jobsView({leaving, again}) {
  const live = liveLine();
  const said = h('div', {id: 'said', 'aria-live': 'assertive'});
  const refused = h('div');
  const own = list('Yours', 'mine', 'You have none. Claim one below.');
  const free = list('Available', 'free', 'None at the moment. New ones appear here.');
  const mine = cards(order => ownCard(order), () => own.items);
  const offers = cards(order => offer(order, said), () => free.items);
  // Counts looks and events of the own list. An answer that one of them has overtaken would bring back finished deliveries.
  let newest = 0;
  const look = async () => {
    const number = ++newest;
    const page = await get(`/v1/deliveries?mine=true&limit=${SHOWN}`, {signal: leaving});
    if (number === newest) {
      mine.show(page.items);
      [own, free].forEach(each => each.count());
    }
  };
  // Shows the courier's own change at once, without waiting for the stream.
  const changed = () => look().catch(() => {});
  own.items.addEventListener('changed', changed);
  free.items.addEventListener('changed', changed);
  const watch = (path, shown, state) => follow(path, {
    event: (name, page) => {
      if (shown === mine) {
        newest++;
      }
      shown.show(page.items);
      [own, free].forEach(each => each.count());
    },
    state,
    refused: problem => fill(refused, failure(problem, again)),
  });
  onPressed((id, answer, problem) => {
    const card = mine.card(id);
    if (answer || problem) {
      // The stream can be faster than the answer, and have taken the card away.
      tell(said, answer);
      card?.answered(answer, problem);
    } else {
      card?.show(card.order());
    }
  }, leaving);
  send();
  const closing = [
    watch(`/v1/deliveries/events?mine=true&limit=${SHOWN}`, mine),
    watch(`/v1/deliveries/events?limit=${SHOWN}`, offers, live.say),
  ];
  leaving.addEventListener('abort', () => closing.forEach(close => close()), {once: true});
  return [h('h1', {}, 'Deliveries'), live, refused, said, h('div', {class: 'columns'}, own.element, free.element), whoIsIn(again)];
}

function tell(said, answer) {
  if (answer?.status === 'COMPLETED') {
    fill(said, notice('good', h('p', {}, `Delivered. Thank you, ${account()?.name}.`)));
  } else if (answer && !answer.events) {
    fill(said, notice('info', h('p', {}, 'The delivery is free again.')));
  }
}

function list(title, id, none) {
  const items = h('ul', {class: 'plain', id});
  const empty = h('p', {class: 'soft'}, none);
  const number = h('span', {class: 'tag'}, '0');
  return {
    items,
    element: h('section', {}, h('h2', {}, `${title} `, number), items, empty),
    count() {
      number.textContent = String(items.childElementCount);
      empty.hidden = items.childElementCount > 0;
    },
  };
}

const head = order => h('h3', {}, `${order.number} · ${typed(order.restaurantName)}`, h('span', {class: 'soft small'}, order.postcode ?? ''));

/** A delivery to claim. Only one courier gets it. */
function offer(order, said) {
  const element = h('li', {class: 'panel ticket', 'data-order': order.id});
  const wrong = h('div');
  const command = commander(order.id, wrong, () => {
    fill(said, notice('good', h('p', {}, `The delivery from ${order.restaurantName} is yours.`)));
    element.dispatchEvent(new Event('changed', {bubbles: true}));
    element.remove();
  });
  const state = h('p', {class: 'small'});
  element.append(head(order), state, wrong, h('p', {class: 'actions'}, button('Claim', async () => {
    if (!(await command('claim')) && wrong.textContent) {
      // The card disappears with the offer, so the message moves to the top.
      fill(said, ...wrong.childNodes);
    }
  }, {class: 'main', 'data-do': 'claim', 'aria-label': `Claim the delivery from ${order.restaurantName}`})));
  return {
    element,
    show: now => (state.textContent = `${plural(now.lines.length, 'dish', 'dishes')}, ${money(now.totalPence)}, ${statusText(now.status).toLowerCase()}`
      + (now.readyAt ? `, ready at ${clock(now.readyAt)}` : '')),
  };
}

const WAITING = {'pick-up': 'Picked up', deliver: 'Delivered', fail: 'Could not deliver', release: 'Given back'};
const LATER = {'pick-up': 'OUT_FOR_DELIVERY', deliver: 'COMPLETED', fail: 'DELIVERY_FAILED', release: 'RELEASED'};

function ownCard(first) {
  const actions = h('div');
  const state = h('span', {class: 'soft small', role: 'status'});
  const open = h('p', {class: 'open', role: 'status'});
  const wrong = h('div', {'aria-live': 'assertive'});
  const element = h('li', {class: 'panel ticket job', 'data-order': first.id}, h('h3', {}, first.number, state), open, wrong, pickUpFrom(first), deliverTo(first),
    first.note && h('p', {class: 'typed'}, h('strong', {}, first.note)), actions,
    h('div', {class: 'row'}, h('details', {}, h('summary', {}, plural(first.lines.length, 'dish', 'dishes')), linesOf(first)),
      h('a', {href: address('order', first.id)}, 'Messages', h('span', {class: 'unseen'}, ` about the order ${first.number}`))));
  const doing = (command, body) => press(first.id, command, body);
  let now = first;
  let shown = '';
  // After a command that was not sent yet, the card goes on as if it was.
  const show = () => {
    const waits = pressed(first.id);
    const status = waits.length ? LATER[waits.at(-1)] : now.status;
    fill(state, statusText(now.status), now.readyAt && `, ready at ${clock(now.readyAt)}`);
    fill(open, waits.length > 0 && `${waits.map(each => WAITING[each]).join(', ')}: not sent yet. It will be, as soon as there is a connection.`);
    if (shown !== status) {
      shown = status;
      fill(actions, steps({...now, status}, doing));
    }
  };
  return {
    element,
    order: () => now,
    show(order) {
      now = order;
      show();
    },
    answered(answer, problem) {
      fill(wrong, problem && notice('bad', h('p', {}, problem.message)));
      now = answer?.events ? answer : now;
      // After a refusal, the same buttons are there again.
      shown = problem ? '' : shown;
      show();
      element.dispatchEvent(new Event('changed', {bubbles: true}));
    },
  };
}

const contact = phone => phone && [' · ', call(phone)];

/** The restaurant's own address, or its place on the map. It arrives a moment later. */
function pickUpFrom(order) {
  const line = h('p', {class: 'way'}, 'Pick up: ', h('bdi', {}, order.restaurantName));
  profileOf({id: order.restaurantId, services: true}).then(({address: street, postcode, latitude, longitude, phone}) => {
    if (street) {
      fill(line, 'Pick up: ', h('bdi', {}, order.restaurantName), ', ', mapLink([street, postcode].filter(Boolean).join(', ')), contact(phone));
    } else if (latitude !== undefined) {
      fill(line, 'Pick up: ', mapLink(order.restaurantName, `${latitude},${longitude}`), contact(phone));
    }
  });
  return line;
}

function deliverTo(order) {
  const to = order.deliverTo;
  return to && h('p', {class: 'way'}, 'To: ', h('bdi', {}, to.name), ', ',
    mapLink([to.line1, to.line2, order.postcode].filter(Boolean).join(', ')), contact(to.phone));
}

function steps(order, doing) {
  if (order.status === 'OUT_FOR_DELIVERY') {
    const failed = withReason(`fail-${order.id}`, 'Could not deliver', 'Why not?', reason => doing('fail', {reason}));
    return [h('p', {class: 'actions'}, button('Delivered', () => doing('deliver'), {class: 'main', 'data-do': 'deliver'}), failed.open), failed.form];
  }
  return ['ACCEPTED', 'PREPARING', 'READY'].includes(order.status) && h('p', {class: 'actions'},
    order.status === 'READY' && button('Picked up', () => doing('pick-up'), {class: 'main', 'data-do': 'pick-up'}),
    button('I cannot take it', () => doing('release'), {class: 'quiet', 'data-do': 'release'}));
}
