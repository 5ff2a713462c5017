// @ts-check
// Orders that staff have put aside half entered, for example to answer the telephone. They stay on this device.

import {button, h} from '../shared/dom.js';
import {clock, dishName} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {read, write} from '../shared/store.js';
import {basketNow, keep} from './basket.js';
import {forgetOrder} from './staff-sending.js';

/** @typedef {{at: number, basket: {id: string, restaurantId: string, lines: {name: string, quantity: number}[]}, caller: Record<string, string>}} Parked */

const PARKED_MAX = 10;

/** @type {() => Parked[]} */
const parked = () => read('caller-parked') ?? [];

/** @type {() => Parked[]} The order on the screen, if it has a dish. */
const current = () => basketNow() ? [{at: Date.now(), basket: basketNow(), caller: read('caller') ?? {}}] : [];

/** Puts the order on the screen aside. Returns why it cannot, or an empty text. */
export function park() {
  if (!basketNow()) {
    return t('Add a dish first.');
  }
  if (parked().length >= PARKED_MAX) {
    return t('{{number}} orders are parked already. Finish or clear one of them first.', {number: PARKED_MAX});
  }
  write('caller-parked', [...parked(), ...current()]);
  forgetOrder();
  return '';
}

/** @param {string} basketId of an order that changes places with the one on the screen */
function resume(basketId) {
  // Another tab may have taken it.
  const wanted = parked().find(({basket}) => basket.id === basketId);
  if (wanted) {
    write('caller-parked', [...parked().filter(({basket}) => basket.id !== basketId), ...current()]);
    write('caller', wanted.caller);
    keep(wanted.basket);
  }
}

/**
 * A button for each parked order.
 *
 * @param {string} restaurantId
 * @param {() => void} redraw
 */
export const parkedOrders = (restaurantId, redraw) => h('div', {id: 'parked'},
  parked().filter(({basket}) => basket.restaurantId === restaurantId).map(({at, basket, caller}) => button(
    h('span', {}, h('strong', {}, t('Parked at {{time}}', {time: clock(at)})), ' ',
      h('bdi', {}, [whose(caller), ...basket.lines.map(line => `${line.quantity} × ${dishName(line)}`)].filter(Boolean).join(', '))),
    () => (resume(basket.id), redraw()))));

/** @param {Parked['caller']} caller */
const whose = ({channel, name, table, guest}) => channel === 'TELEPHONE' ? name : channel === 'TABLE' ? table : guest;
