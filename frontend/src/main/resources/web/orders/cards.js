// Order cards for kitchens and couriers. Cards are updated in place, so that text being typed into one is not lost.

import {toCollect} from '../payments/due.js';
import {askAtHandOver, askTip, handOverOf} from '../payments/hand-over.js';
import {managerDecidesNotice} from '../payments/manager-decides.js';
import {approval, hasAuthor} from '../pins/sign-in.js';
import {addressWarning, mapLink, pinLink} from '../places/map.js';
import {account, get, newKey, post} from '../shared/api.js';
import {call, lineFacts} from '../shared/dish-facts.js';
import {isInKitchen} from '../shared/dish-steps.js';
import {button, collapsible, confirmed, field, fill, h, notice, setText, submitted, unlessBusy} from '../shared/dom.js';
import {addressLines, capital, clock, dishName, ERASED, typed, when} from '../shared/format.js';
import {isOffline, onConnection} from '../shared/frontends.js';
import {region, t, tParts} from '../shared/i18n.js';
import {reasonText} from '../shared/reasons.js';
import {cooksAt} from '../shared/rights.js';
import {idCheckForm} from './id-check.js';
import {countPrefix, kitchenDish, kitchenText, perMeal} from './kitchen-lines.js';

const MINUTE_MILLIS = 60_000;
/** Longer than cooking and delivering usually take. */
const EARLY_MILLIS = 90 * MINUTE_MILLIS;
/** OrderTiming.ANSWER_MILLIS_MAX: a scheduled order is released this long before cooking has to start. */
const ANSWER_MINUTES = 10;
/** On a paired tablet, these need a manager's PIN. */
const CORRECTIONS = ['payments', 'void'];

/**
 * @param make (order) => {element, show(order)}
 * @param listOf returns the list element for an order, or null for none
 */
export function cards(make, listOf) {
  const shown = new Map();
  let versions = new WeakMap();
  const place = order => {
    const list = listOf(order);
    if (!list) {
      drop(order.id);
      return;
    }
    if (!shown.has(order.id)) {
      shown.set(order.id, make(order));
    }
    const card = shown.get(order.id);
    // One order of a thousand has changed, and the others stay the same objects.
    if (versions.get(card) === order) {
      return;
    }
    versions.set(card, order);
    const hadFocus = card.element.contains(document.activeElement);
    if (card.element.parentElement !== list) {
      list.append(card.element);
    }
    card.show(order);
    if (hadFocus && !card.element.contains(document.activeElement)) {
      card.element.querySelector('button, a')?.focus({preventScroll: true});
    }
  };
  const drop = id => {
    shown.get(id)?.element.remove();
    shown.delete(id);
  };
  /** Shows these orders and no others. New ones come last, the oldest first, so that no card moves. */
  const show = orders => {
    const ids = new Set(orders.map(order => order.id));
    [...shown.keys()].filter(id => !ids.has(id)).forEach(drop);
    [...orders].reverse().forEach(place);
  };
  return {
    show,
    /** Shows these orders in this sequence, each in its list. */
    showSorted(orders) {
      show(orders);
      const focused = document.activeElement;
      const counts = new Map();
      orders.filter(order => shown.has(order.id)).forEach(order => {
        const {element} = shown.get(order.id);
        const index = counts.get(element.parentElement) ?? 0;
        counts.set(element.parentElement, index + 1);
        const there = element.parentElement.children[index];
        if (there !== element) {
          there.before(element);
        }
      });
      if (document.activeElement !== focused) {
        focused.focus({preventScroll: true});
      }
    },
    /** Makes the next call draw every card, even if its order has not changed. */
    invalidate() {
      versions = new WeakMap();
    },
    card: id => shown.get(id),
    all: () => [...shown.values()],
  };
}

/**
 * Sends commands for one order. A second click without an answer repeats the same command.
 *
 * @param {(order: any, command: string) => void} [done] also gets the order as it is now, if the command was refused because that has changed
 * @return (command, body, approved) => the order, or false if the command has failed; if body is a function, its result is kept for the second click. approved is
 *   the result of approval(), if the caller has asked already
 */
export function commander(id, said, done = undefined) {
  const open = new Map();
  const path = `/v1/orders/${encodeURIComponent(id)}`;
  return async (command, body = {}, approved = undefined) => {
    const allowed = approved ?? (CORRECTIONS.includes(command) ? await approval() : {});
    if (!allowed) {
      return false;
    }
    const isMade = typeof body === 'function';
    const which = isMade ? command : command + JSON.stringify(body);
    open.has(which) || open.set(which, {key: newKey(), body: isMade ? body() : body});
    const sent = open.get(which);
    const unknown = isOffline() ? t('This needs a connection. Try again when it is back: it will not be done twice.')
      : t('We could not confirm that this went through. Try again: it will not be done twice.');
    try {
      const now = await post(`${path}/${command}`, sent.body, {...allowed, key: sent.key, patience: isOffline() ? 0 : undefined});
      open.delete(which);
      fill(said);
      done?.(now, command);
      return now;
    } catch (problem) {
      if (!problem.isOpen) {
        open.delete(which);
      }
      if (problem.code === 'ORDER_CHANGED') {
        await get(path).then(now => done?.(now, command), () => {});
      }
      // The usual words for these codes are about a customer's basket.
      const why = ['NOT_ORDERABLE', 'SOLD_OUT'].includes(problem.code) ? problem.document.detail : problem.message;
      fill(said, notice('bad', h('p', {}, problem.isOpen ? unknown : why),
        problem.document?.issues?.map(issue => h('p', {}, capital(issue.detail)))));
      return false;
    }
  };
}

/** Asks first if the order is wanted much later, because cooking cannot be taken back. */
export const startCooking = (order, command) => button(t('Start cooking'), async () => {
  const isEarly = order.wantedAt && Date.parse(order.wantedAt) - Date.now() > EARLY_MILLIS;
  if (!isEarly || await confirmed(t('Start cooking {{number}} now?', {number: order.number}),
    t('This order is scheduled for {{time}}. Once you start, the customer can no longer cancel.', {time: when(order.wantedAt)}), t('Start now'), t('Not yet'))) {
    await command('prepare');
  }
}, {class: 'main', 'data-do': 'prepare'});

/**
 * A button for a final step. It first opens a form that asks for the reason.
 *
 * @param {string[]} presets reasons that take one tap, from shared/reasons.js
 */
export function withReason(id, label, question, work, presets = []) {
  const send = reason => unlessBusy(form, () => work(reason));
  const hasPresets = presets.length > 0;
  const why = field(hasPresets ? t('Another reason') : question, {id: `${id}-why`, required: true});
  // This gets the focus: the field would raise a keyboard over the reasons, and on a reason a second Enter would end the order.
  const offered = hasPresets && h('fieldset', {class: 'presets', tabindex: -1}, h('legend', {}, question),
    presets.map(reason => button(reasonText(reason), () => send(reason), {'data-reason': reason})));
  const form = h('form', {class: 'reason', hidden: true, onsubmit: submitted(() => send(why.input.value.trim()))},
    offered, why, h('p', {class: 'actions'}, h('button', {type: 'submit', class: 'main'}, label), button(t('Back'), () => turn(false), {class: 'quiet'})));
  const {open, turn} = collapsible(label, id, form, offered || why.input);
  return {open, form};
}

export function cancelForm(order, command, presets = []) {
  const {open, form} = withReason(`cancel-${order.id}`, t('Cancel order'), t('Reason (shown to the customer)'), reason => command('cancel', {reason}), presets);
  form.prepend(managerDecidesNotice(order) || '');
  return {open, form};
}

/** A line in the menu's words, which customers know. */
export const withChoices = line => `${dishName(line)}${line.choices.length ? ` (${line.choices.map(typed).join(', ')})` : ''}`;

/** The lines of which something is still to be cooked and packed. */
export const linesLeft = order => order.lines.filter(line => line.quantity > 0);

/** The dishes that a line needs, as {itemId, name}. A meal deal needs its parts too. */
export const dishesIn = line => [line, ...line.parts ?? []];

/** Names the other lines apart from those, so that nobody packs them. Null if there are none. */
export function takenOff(order, describe = withChoices) {
  const gone = order.lines.flatMap(line => line.quantity === 0 ? [describe(line)] : (line.parts ?? []).filter(part => part.removed).map(part => typed(part.choice)));
  return gone.length > 0 ? t('Removed, do not pack: {{dishes}}', {dishes: [...new Set(gone)].join(', ')}) : null;
}

/** Only a server looks for an allergy in the notes, and none has seen an order that is not sent yet. */
export const mayBeAllergic = order => order.mentionsAllergy ?? Boolean(order.note || order.doorNote || order.lines.some(line => line.note) || order.elsewhere?.notes.length);

/** The allergy that was stated; nothing if only the words of a note suggest one. */
export const allergyText = order => order.allergy && t('Allergy: {{allergy}}', {allergy: typed(order.allergy)});

/** At a station, how many dishes the others make. */
export const elsewhereText = order => order.elsewhere?.count > 0 && t('{{count}} dishes at other stations', {count: order.elsewhere.count});

/** An allergy can be in the note of any dish, so every station reads them all. */
export const notesElsewhere = order => (order.elsewhere?.notes ?? []).map(({name, note}) => t('Note for {{dish}}: {{note}}', {dish: typed(name), note: typed(note)}));

/** Keeps the cook from cooking a late order again (T7). */
export function lateText(order) {
  const {takenOffline, placedAt} = order;
  const values = {name: typed(takenOffline?.tablet ?? ''), time: when(placedAt)};
  return [takenOffline?.tablet ? t('Taken offline on {{name}} at {{time}}.', values) : takenOffline ? t('Taken offline at {{time}}.', values) : t('Taken at {{time}}.', values),
    takenOffline?.finished ? t('It is finished: do not cook it.') : t('Check whether it is cooked already.')].join(' ');
}

/** The newest event with the order's status. */
export const lastStep = order => order.events.filter(event => event.status === order.status).pop();

/** The role in which the reader takes part in an order: restaurant, courier, or operator, who only helps out. */
export const roleIn = order => cooksAt(order.restaurantId) ? 'restaurant' : account()?.role === 'OPERATOR' ? 'operator' : 'courier';

/** Whether only the restaurant's own people may deliver it. Then the kitchen can report their steps. */
export const isInHouse = order => order.handedOver === true || order.drivers === 'OWN';

/** How the food gets to the customer. */
export const serviceOf = ({service, atCounter, table}) => service === 'DELIVERY' ? t('Delivery') : table ? tableName(table) : atCounter ? t('Counter') : t('Collection');

/** Staff type "4", or a name such as "Terrace 2". */
const tableName = name => /^\p{L}{2}/u.test(name) ? typed(name) : t('Table {{name}}', {name: typed(name)});

export const contact = phone => phone && [' · ', call(phone)];

export const doorNoteOf = ({doorNote}) => doorNote ? h('p', {class: 'typed door'}, h('strong', {}, tParts('Delivery instructions: {{note}}', {note: h('bdi', {}, doorNote)}))) : null;

/** What somebody needs who takes the order to the door. Some programs send one note for kitchen and door. */
export function deliverTo(order) {
  const to = order.deliverTo;
  const address = to && addressLines(to, order.postcode).join(', ');
  return [
    order.erased ? h('p', {class: 'way'}, ERASED) : to && h('p', {class: 'way'}, tParts('To: {{name}}', {name: h('bdi', {}, to.name)}), ', ',
      to.position ? pinLink(address, to.position) : mapLink(address), contact(to.phone)),
    to?.position && addressWarning(order) ? h('p', {class: 'way'}, h('strong', {}, addressWarning(order)), '. ', mapLink(t('Show the address instead of the pin'), address)) : null,
    order.doorNote === undefined && order.note ? h('p', {class: 'typed'}, h('strong', {}, order.note)) : doorNoteOf(order),
  ];
}

/** When a scheduled order is due for the kitchen, and drivers are offered it, however early it is ready. Null if that time has come. */
export function offeredAt(order) {
  const millis = releaseMillis(order);
  return millis > Date.now() ? new Date(millis).toISOString() : null;
}

const releaseMillis = ({wantedAt, arrival}) =>
  wantedAt && arrival ? Date.parse(wantedAt) - (arrival.preparationMinutes + arrival.travelMinutes + ANSWER_MINUTES) * MINUTE_MILLIS : 0;

/** Since when an order has waited in its part of the board. A scheduled order waits from when it is due, and a step that is not sent yet is the newest. */
export function waitingSince(order) {
  if (['READY', 'OUT_FOR_DELIVERY'].includes(order.status)) {
    return Date.parse(order.events.find(event => event.status === order.status)?.at) || Number.MAX_SAFE_INTEGER;
  }
  return Math.max(Date.parse(order.placedAt), releaseMillis(order));
}

/** Who comes for a delivery, or when it has left. Empty if there is nothing to say. */
export function courierOf(order) {
  const name = order.courierName ? typed(order.courierName) : null;
  if (order.status === 'OUT_FOR_DELIVERY') {
    return pickedUp(name, lastStep(order));
  }
  if (order.service !== 'DELIVERY' || !isInKitchen(order)) {
    return '';
  }
  if (!order.courier) {
    const nobody = order.drivers === 'OWN' ? t('No driver yet') : t('No courier yet');
    const from = offeredAt(order);
    return from ? `${nobody}. ${t('Drivers will see this order from {{time}}', {time: when(from)})}` : nobody;
  }
  if (isInHouse(order)) {
    return name ? t('{{name}} is delivering', {name}) : t('Your driver is delivering');
  }
  return name ? t('{{name}} is picking up', {name}) : t('A courier is picking up');
}

function pickedUp(name, step) {
  if (!step) {
    return name ? t('Picked up by {{name}}', {name}) : t('Picked up by the courier');
  }
  const time = clock(step.at);
  return name ? t('Picked up by {{name}} at {{time}}', {name, time}) : t('Picked up by the courier at {{time}}', {time});
}

/** When the food has to be ready, as long as that is still to come. Without a promise, it follows from what the customer was told. */
export function dueAt({status, readyAt, arrival}) {
  if (!['ACCEPTED', 'PREPARING'].includes(status)) {
    return null;
  }
  return readyAt ?? (arrival ? new Date(Date.parse(arrival.from) - arrival.travelMinutes * MINUTE_MILLIS).toISOString() : null);
}

/** A line for each dish, with its choices, note and allergens below it. */
export function linesOf(order) {
  const gone = takenOff(order, kitchenText);
  return [h('ul', {class: 'order-lines'}, linesLeft(order).map(dishLine)), gone && h('p', {class: 'taken-off'}, h('strong', {}, gone)),
    elsewhereText(order) && h('p', {class: 'elsewhere'}, elsewhereText(order))];
}

function dishLine(line) {
  const {name, number, menuName, choices} = kitchenDish(line);
  return h('li', {class: line.isDone && 'done'},
    h('p', {class: 'dish-name'}, h('span', {class: line.quantity > 1 ? 'count several' : 'count'}, `${line.quantity} ×`), ' ', h('span', {}, nameMark(name, menuName), numberMark(number),
      line.adultsOnly && !line.parts?.some(part => part.adultsOnly) && adultsMark(),
      line.ordered > line.quantity && h('span', {class: 'was'}, ' ', t('(was {{quantity}})', {quantity: line.ordered})), onMenu(menuName), line.isShared && sharedMark(), line.isDone && doneMark())),
    choices.length > 0 && h('ul', {class: 'plain choices'}, choices.map(choice => choiceLine(choice, line.quantity))),
    line.note && h('p', {class: 'typed note'}, line.note),
    h('p', {class: 'allergens'}, dealPrefix(line), lineFacts(line)));
}

/** An order knows the allergens only of a whole meal deal, and a station may have just its drink. */
export const dealPrefix = line => line.isPartOfDeal ? `${t('In the whole meal deal:')} ` : '';

function choiceLine(choice, quantity) {
  const {text, isKey, count, number, adultsOnly, own, menuName} = choice;
  const each = perMeal(choice, quantity);
  return h('li', {class: count ? 'key-choice part' : isKey && 'key-choice'},
    countPrefix(choice, quantity), nameMark(text, menuName), numberMark(number), adultsOnly && adultsMark(), each && [' ', h('span', {class: 'per-meal'}, each)],
    own.length > 0 && [' ', h('ul', {class: 'plain of-part'}, own.map(label => h('li', {}, label)))], onMenu(menuName));
}

/** A kitchen name is larger than a name from the menu. */
export const nameMark = (name, isKitchenName) => isKitchenName ? h('span', {class: 'kitchen-name'}, name) : name;

/** For those at the counter, who may not read the cooks' language. */
const onMenu = name => name && [' ', h('span', {class: 'menu-name'}, name)];

/** A dish's number. It belongs after the name, away from the quantity, and on the line of the name's last word. */
export const numberMark = number => number && ['\u00a0', h('bdi', {class: 'dish-number', dir: 'ltr'}, `#${number}`)];

const doneMark = () => [' ', h('span', {class: 'done-mark', 'data-icon': 'check'}, t('Done'))];

/** For a dish that another station may have to make, so that the cooks agree who does. */
export const sharedMark = () => [' ', h('span', {class: 'shared'}, t('Shared'))];

const adultsMark = () => [' ', h('span', {class: 'adults'}, `${region.adultAge}+`)];

const LAST_STEPS = {DELIVERY: ['deliver', t('Delivered'), t('ID checked, delivered')], COLLECTION: ['collect', t('Collected'), t('ID checked, collected')]};

/**
 * The last step, at the door or the counter: {buttons, form}. The form is for a customer without proof of age.
 *
 * @param command (name, body, seen) sends it, and asks again if the order is no longer as it was seen
 * @param hasRoom whether there is room for a rare button, which a card on the board lacks
 */
export function completion(order, command, hasRoom = false) {
  const [name, plain, withId] = LAST_STEPS[order.service];
  const noId = order.checkId && idCheckForm(order, command);
  const after = question => async () => {
    const handOver = (toCollect(order) === 0 || await hasAuthor()) && await question(order);
    return handOver && command(name, handOver.body, handOver.seen);
  };
  const isDue = toCollect(order) > 0;
  // Cash is counted at the end of the day, and a top-up has no method yet.
  const isAsked = isDue && (order.payment?.method !== 'CARD_AT_DOOR' || order.payments?.length > 0);
  const done = button(noId ? withId : order.table ? t('Served') : plain, after(isAsked ? askAtHandOver : handOverOf), {class: 'main', 'data-do': name});
  const other = isDue ? !isAsked && button(t('Record how it was paid'), after(askAtHandOver), {class: 'quiet', 'data-do': 'paid-how'})
    : hasRoom && button(t('Hand over with a tip'), after(askTip), {class: 'quiet', 'data-do': 'tip'});
  return {buttons: [done, !order.test && other, noId?.open], form: noId?.form};
}

/** Changes whenever an order's buttons have to be made anew. They send what they were made for, so that is all here. */
export const stepOf = order => JSON.stringify([order.status, order.cooking, order.amendments?.length, order.lines.map(line => line.quantity), order.service, order.checkId, order.payment?.method, order.balance?.duePence, handOverOf(order)]);

// A stream also waits when a busy server has refused it, so the words name no cause.
const STATES = {connecting: t('Connecting…'), live: t('Live'), partial: t('A server is out of reach'), waiting: t('Updates paused. Reconnecting…')};

/** A line that shows whether the stream is connected, and then `unsent`. */
export function liveLine(leaving, unsent = null) {
  const words = h('span');
  const line = h('p', {class: 'soft small', id: 'live', role: 'status'}, words, unsent);
  let stream = 'connecting';
  let isCut = false;
  line.say = state => {
    stream = state;
    // A call notices a dead connection sooner than a stream does.
    line.dataset.state = isCut && state === 'live' ? 'waiting' : state;
    setText(words, STATES[line.dataset.state] ?? '');
  };
  onConnection(({state}) => {
    isCut = state === 'none';
    line.say(stream);
  }, leaving);
  return line;
}
