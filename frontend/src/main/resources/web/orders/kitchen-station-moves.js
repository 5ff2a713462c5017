// @ts-check
// What a station does with its part of an order: starting it, finishing it and taking that back, and how far the other stations are.

import {dishesOf, isDone, stateOf, toFinish, toReopen, toStart} from '../shared/dish-steps.js';
import {button, checkbox, choiceOf, confirmed, h} from '../shared/dom.js';
import {typed} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {hasDishes, partsOf, stillToCook} from '../shared/stations.js';
import {elsewhereText, startCooking} from './cards.js';
import {kitchenDish, kitchenText} from './kitchen-lines.js';
import {atThisStation, chosenStation, hasStations, stationAt, stationsOf} from './kitchen-station.js';
import {readyRequest} from './kitchen-undo.js';

/**
 * @typedef {Api<'Order'>} Order
 * @typedef {import('../shared/dish-steps.js').Dish} Dish
 * @typedef {import('../shared/dish-steps.js').Steps} Steps
 * @typedef {import('../shared/stations.js').StationPart} StationPart
 * @typedef {import('./kitchen-undo.js').Command} Command
 */

const ORDERS_MAX = 200;

/** @type {Map<string, Steps>} By order, this page's last mark. */
const lastMarks = new Map();

/** @type {(order: Order) => StationPart[]} */
function partsAt(order) {
  const shop = stationsOf(order.restaurantId);
  return shop ? partsOf(order, shop) : [];
}

/** @type {(order: Order) => Dish[]} */
const ownDishes = order => partsAt(order).find(({id}) => id === chosenStation(order.restaurantId)?.id)?.dishes ?? [];

/** @type {(part: StationPart) => string} */
const nameOf = ({name}) => (name ? typed(name) : t('Another station'));

/** @type {(order: Order) => boolean} Whether this device is a station, and has nothing left to cook for the order. */
export const isDoneHere = order => stationAt(order.restaurantId) !== null && !hasDishes(stillToCook(atThisStation(order)));

/** @type {(order: Order) => string[]} A key for each plate of this station that another device has sent back. */
export const sentBackByOthers = order =>
  (order.cooking ? ownDishes(order) : [])
    .filter(({name, step}) => isDone(step - 1) && lastMarks.get(order.id)?.[name] !== step)
    .map(({name, step}) => `${order.id} ${name} ${step}`);

/** @type {(order: Order, command: Command, steps: Steps) => Promise<boolean>} */
function mark(order, command, steps) {
  lastMarks.delete(order.id);
  lastMarks.set(order.id, steps);
  [...lastMarks.keys()].slice(0, -ORDERS_MAX).forEach(id => lastMarks.delete(id));
  return command('mark', {steps});
}

/** @param {Order} order */
export function progressLine(order) {
  const parts = ['ACCEPTED', 'PREPARING'].includes(order.status) ? partsAt(order) : [];
  const own = chosenStation(order.restaurantId)?.id;
  const others = parts.filter(({id}) => id !== own);
  /** @param {StationPart} part */
  const words = part => {
    const station = nameOf(part);
    return {
      waiting: t('{{station}}: not started', {station}),
      cooking: t('{{station}}: cooking', {station}),
      done: t('{{station}}: done', {station}),
    }[part.state];
  };
  return (
    others.length > 0 &&
    h(
      'ul',
      {class: 'plain station-parts'},
      others.map(part => h('li', {class: part.state, 'data-icon': part.state === 'done' && 'check'}, words(part))),
    )
  );
}

/**
 * The buttons of an order that is being cooked. False if the shop has no stations.
 *
 * @param {Order} order
 * @param {Command} command
 * @param {Command} finishing also sends the steps that the cook has skipped
 * @param {boolean} isOneTap
 */
export function stationButtons(order, command, finishing, isOneTap) {
  if (!hasStations(order.restaurantId) || (stationAt(order.restaurantId) && !chosenStation(order.restaurantId))) {
    return false;
  }
  const own = ownDishes(order);
  const state = stateOf(own);
  if (state === 'done') {
    return [readyButton(order, finishing), own.length > 0 && againButton(t('Not done yet'), order, own, command)];
  }
  // A dish that was added after the start may have come just before this tap, so it needs a start of its own.
  const begun = isOneTap ? own : own.filter(({step}) => step > 0);
  return state === 'waiting' && !isOneTap
    ? startCooking(order, () => mark(order, command, toStart(own)))
    : button(t('Done'), () => mark(order, command, toFinish(begun)), {class: 'main', 'data-do': 'done'});
}

/** @type {(order: Order, command: Command) => HTMLElement} It is for the whole order, so it asks first if a station has not finished. */
export function readyButton(order, command) {
  const open = partsAt(order).filter(({state}) => state !== 'done');
  // A device with its own list of categories cannot know how far the others are.
  const elsewhere = !hasStations(order.restaurantId) && elsewhereText(atThisStation(order));
  const doubt = open.length > 0 ? t('Not done yet: {{stations}}.', {stations: open.map(nameOf).join(', ')}) : elsewhere && `${elsewhere}.`;
  const ready = async () => {
    const question = t('Is all of {{number}} ready?', {number: order.number});
    const text = `${doubt} ${t('The order then shows as ready, and leaves every station’s list.')}`;
    if (!doubt || (await confirmed(question, text, t('All is ready'), t('Not yet'), {noFirst: true}))) {
      await command('ready', readyRequest(order));
    }
  };
  return button(open.length > 0 ? t('All ready…') : t('Ready'), ready, {class: open.length > 0 ? 'quiet' : 'main', 'data-do': 'ready'});
}

/** @type {(order: Order, command: Command) => HTMLElement | false} For the opened order, with the dishes of all stations. */
export function cookAgainButton(order, command) {
  const done = hasStations(order.restaurantId) ? dishesOf(order).filter(({isLeft, step}) => isLeft && isDone(step)) : [];
  return done.length > 0 && againButton(t('Send dishes back'), order, done, command);
}

/** @type {(label: string, order: Order, done: Dish[], command: Command) => HTMLElement} */
const againButton = (label, order, done, command) =>
  button(
    label,
    async () => {
      const chosen = await askWhich(order, done);
      chosen?.length && (await mark(order, command, toReopen(chosen)));
    },
    {class: 'quiet', 'data-do': 'reopen'},
  );

/** @type {(order: Order, done: Dish[]) => Promise<Dish[] | null>} It proposes the dishes of this device's last tap, because earlier ones may be eaten by now. */
function askWhich(order, done) {
  // A station's card and ticket show its share of a meal deal as one line, so that is cooked again as a whole.
  const groups = partsAt(order)
    .flatMap(({dishes}) =>
      order.lines.map((_, line) => done.filter(dish => dish.line === line && dishes.some(({name}) => name === dish.name))),
    )
    .filter(group => group.length > 0);
  const boxes = groups.map(group => {
    const [{name, line}] = group;
    const own = order.lines[line];
    const text = group
      .map(({part}) =>
        part !== undefined
          ? typed(own.kitchen?.parts?.[part]?.name ?? own.parts?.[part].name ?? '')
          : own.parts?.length
            ? kitchenDish(own).name
            : kitchenText(own),
      )
      .join(', ');
    return checkbox(`${own.quantity} × ${text}`, {
      name: 'dish',
      value: name,
      checked: groups.length === 1 || name in (lastMarks.get(order.id) ?? {}),
    });
  });
  return choiceOf(
    'reopen-title',
    t('Which dishes of {{number}} are not done?', {number: order.number}),
    (/** @type {(dishes: Dish[] | null) => void} */ choose) => {
      const chosen = () => groups.filter((_, index) => boxes[index].input.checked).flat();
      const send = button(t('Put them back on the list'), () => choose(chosen()), {
        class: 'main',
        id: 'reopen',
        disabled: chosen().length === 0,
      });
      return [
        h('div', {onchange: () => send.toggleAttribute('disabled', chosen().length === 0)}, boxes),
        order.status === 'READY' && h('p', {}, t('The order then no longer shows as ready.')),
        h(
          'p',
          {class: 'actions'},
          send,
          button(t('Cancel'), () => choose(null), {class: 'quiet'}),
        ),
      ];
    },
  );
}
