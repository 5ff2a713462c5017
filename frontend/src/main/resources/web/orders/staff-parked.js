// @ts-check
// Orders that staff have put aside half entered, for example to answer the telephone. They stay on this device, until they expire.

import {newKey} from '../shared/api.js';
import {button, h} from '../shared/dom.js';
import {clock, dishName} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {forget, onChange, read, write} from '../shared/store.js';
import {basketNow, empty, keep} from './basket.js';

/**
 * @typedef {object} Parked
 * @property {string} id
 * @property {string} restaurantId
 * @property {number} at
 * @property {{lines: {name: string, quantity: number}[]} | null} basket
 * @property {Record<string, any>} caller
 */

const PARKED_MAX = 10;

/** @type {() => Parked[]} */
const parked = () => read('caller-parked') ?? [];

/** @type {(restaurantId: string) => Parked[]} The order on the screen, if it has a dish or says whose it is. */
function current(restaurantId) {
  const [basket, caller] = [basketNow(), read('caller') ?? {}];
  return basket || whose(caller) ? [{id: newKey(), restaurantId, at: Date.now(), basket, caller}] : [];
}

export function forgetOrder() {
  forget('caller');
  empty();
}

/** @type {(restaurantId: string) => string} Puts the order on the screen aside. Returns why it cannot, or an empty text. */
export function park(restaurantId) {
  const order = current(restaurantId);
  if (order.length === 0) {
    return t('Add a dish first.');
  }
  const refusal = whyNotParked(restaurantId);
  if (refusal) {
    return refusal;
  }
  write('caller-parked', [...parked(), ...order]);
  forgetOrder();
  return '';
}

/** @param {string} id of an order that changes places with the one on the screen */
function resume(id) {
  // Another tab may have taken it.
  const wanted = parked().find(each => each.id === id);
  if (wanted) {
    write('caller-parked', parked().filter(each => each.id !== id));
    putOnScreen(wanted);
  }
}

/** @type {(order: Pick<Parked, 'restaurantId' | 'basket' | 'caller'>) => void} An order that is on the screen is parked. Draw the view again afterwards. */
export function putOnScreen({restaurantId, basket, caller}) {
  write('caller-parked', [...parked(), ...current(restaurantId)]);
  write('caller', caller);
  keep(basket ?? {lines: []});
}

/** @type {(restaurantId: string) => string} Why the order on the screen cannot be parked; empty if it can, or if there is none. */
export const whyNotParked = restaurantId => current(restaurantId).length > 0 && parked().length >= PARKED_MAX
  ? t('{{number}} orders are parked already. Finish or clear one of them first.', {number: PARKED_MAX}) : '';

/**
 * A button for each parked order.
 *
 * @param {string} restaurantId
 * @param {() => void} redraw
 * @param {AbortSignal} leaving
 */
export function parkedOrders(restaurantId, redraw, leaving) {
  const buttons = () => parked().filter(each => each.restaurantId === restaurantId).map(({id, at, basket, caller}) => button(
    h('span', {}, h('strong', {}, t('Parked at {{time}}', {time: clock(at)})), ' ',
      h('bdi', {}, [whose(caller), ...(basket?.lines ?? []).map(line => `${line.quantity} × ${dishName(line)}`)].filter(Boolean).join(', '))),
    () => (resume(id), redraw())));
  const list = h('div', {id: 'parked'}, buttons());
  // Only the list is drawn again, because an order can expire while somebody pays for another.
  onChange(['caller-parked'], () => list.replaceChildren(...buttons()), leaving);
  return list;
}

/** @param {Parked['caller']} caller */
const whose = ({channel, name, phone, table, guest}) => channel === 'TELEPHONE' ? name || phone : channel === 'TABLE' ? table : guest;
