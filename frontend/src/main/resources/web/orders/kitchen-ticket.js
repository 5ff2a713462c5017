// An order's card on the kitchen board: a short summary and the next action. Tapping the order number opens the details.

import {dueMark} from '../payments/due.js';
import {button, fill, h, setText} from '../shared/dom.js';
import {clockLeft, ERASED, plural, typed, when} from '../shared/format.js';
import {cooksAt} from '../shared/rights.js';
import {commander, courierOf, dueAt, linesLeft, startCooking, takenOff, withChoices} from './cards.js';
import {WARN_MILLIS} from './kitchen-alarm.js';
import {deliverySteps} from './kitchen-delivery.js';
import {outdatedMark} from './kitchen-print.js';

const MINUTE_MILLIS = 60_000;
const ANSWER_MILLIS_MAX = 11 * MINUTE_MILLIS;

/**
 * @param board open(order), promised(order): what is promised when it is accepted, chosen(): called when a box is ticked
 */
export function ticket(first, board) {
  const said = h('div', {'aria-live': 'assertive'});
  const command = commander(first.id, said);
  const box = h('input', {type: 'checkbox', 'aria-label': `Select ${first.number}`, onchange: () => board.chosen()});
  const time = h('span', {class: 'left'});
  const action = h('span');
  const what = h('p', {class: 'what'});
  const courier = h('p', {class: 'courier'});
  const marks = h('p', {class: 'marks'});
  const isWorker = cooksAt(first.restaurantId);
  const delivery = isWorker ? deliverySteps(command, false) : null;
  const element = h('li', {class: 'ticket', 'data-order': first.id},
    h('div', {class: 'top'}, box,
      button(first.number, () => board.open(now), {class: 'number', 'data-do': 'open', 'aria-haspopup': 'dialog'}), time, action),
    what, h('p', {class: 'whose'}, nameAndPhone(first)), courier, marks, delivery, said);
  let now = first;
  let talk = {unread: 0, mentionsAllergy: false};
  let shown = '';
  const mark = () => fill(marks, dueMark(now), outdatedMark(now),
    (now.mentionsAllergy || talk.mentionsAllergy) && h('strong', {class: 'mark bad'}, 'Allergy'),
    talk.unread > 0 && h('strong', {class: 'mark warn'}, plural(talk.unread, 'new message')),
    takenOff(now) && h('strong', {class: 'mark warn'}, takenOff(now)),
    now.byTelephone && h('span', {class: 'mark'}, 'By telephone'),
    now.wantedAt && h('strong', {class: 'mark'}, `For ${when(now.wantedAt)}`),
    now.note && h('span', {class: 'mark'}, now.note),
    // The allergy may have been written into the wrong field.
    now.mentionsAllergy && now.doorNote ? h('span', {class: 'mark'}, h('span', {class: 'soft'}, 'Delivery instructions: '), typed(now.doorNote)) : null);
  const tick = () => {
    const until = now.answerBy ? Date.parse(now.answerBy) - Date.now() : null;
    // An order for later has days.
    const left = until > ANSWER_MILLIS_MAX ? null : until;
    const text = left === null ? (dueAt(now) ? when(dueAt(now)) : '')
      : left < WARN_MILLIS ? clockLeft(left) : `${Math.floor(left / MINUTE_MILLIS)} min`;
    setText(time, text);
    element.classList.toggle('urgent', left !== null && left < WARN_MILLIS);
  };
  return {
    element,
    tick,
    mark,
    isChosen: () => now.status === 'PLACED' && box.checked,
    accept: () => command('accept', () => board.promised(now)),
    order: () => now,
    mentionsAllergy: () => now.mentionsAllergy || talk.mentionsAllergy,
    said(heard) {
      talk = heard;
      mark();
    },
    show(order) {
      now = order;
      const isNew = order.status === 'PLACED';
      element.classList.toggle('new', isNew);
      box.hidden = !isNew || !isWorker;
      setText(what, dishes(order));
      what.classList.toggle('noted', order.lines.some(line => line.note));
      courier.textContent = courierOf(order);
      courier.classList.toggle('claimed', Boolean(order.courier));
      delivery?.show(order);
      mark();
      tick();
      if (shown !== order.status) {
        shown = order.status;
        fill(action, isWorker && next(order, command, () => board.promised(now)));
      }
    },
  };
}

// No line may break between a number and its dish.
const dishes = order => `${order.service === 'DELIVERY' ? 'Delivery' : 'Collection'}: ${linesLeft(order).map(line =>
  `${line.quantity}\u00a0×\u00a0${withChoices(line)}${line.note ? `: ${typed(line.note)}` : ''}`).join(', ')}`;

const nameAndPhone = order => order.erased ? ERASED : order.deliverTo
  ? [h('bdi', {}, order.deliverTo.name), order.deliverTo.phone && h('bdi', {}, order.deliverTo.phone)] : 'No name';

function next(order, command, promised) {
  const press = (label, name, body) => button(label, () => command(name, body), {class: 'main', 'data-do': name});
  if (order.status === 'PLACED') {
    return press('Accept', 'accept', promised);
  }
  if (order.status === 'READY') {
    return order.service === 'COLLECTION' ? press('Collected', 'collect') : null;
  }
  if (order.status === 'ACCEPTED') {
    return startCooking(order, command);
  }
  return order.status === 'PREPARING' ? press('Ready', 'ready') : null;
}
