// @ts-check
// Holds a move on the board back for some seconds, so that a wrong tap can be undone. The move waits in the browser's storage, so a
// reload does not lose it.

import {isHeld, onPressed, press, pressed, unpress} from './offline-queue.js';
import {button, complaint, fill} from '../shared/dom.js';
import {t} from '../shared/i18n.js';

const UNDO_MILLIS = 4_000;

/** @type {Record<string, Api<'Order'>['status']>} */
const MOVES = {accept: 'ACCEPTED', prepare: 'PREPARING', ready: 'READY', 'pick-up': 'OUT_FOR_DELIVERY', collect: 'COMPLETED', deliver: 'COMPLETED'};
const STEPS = ['PLACED', ...new Set(Object.values(MOVES))];

/** @typedef {(name: string, body?: object | (() => object), seen?: import('../payments/hand-over.js').Seen) => Promise<boolean>} Command */

/**
 * While a move waits, the card offers the next one, so that nobody has to wait for it.
 *
 * @param {string} id the order's
 * @param {Command} atOnce sends the commands that are no moves
 * @param {HTMLElement} said
 * @param {AbortSignal} leaving
 * @param {() => void} changed
 */
export function undoable(id, atOnce, said, leaving, changed) {
  const element = button(t('Undo'), () => unpress(id), {class: 'undo', 'data-do': 'undo', hidden: !isHeld(id)});
  /** @type {Api<'Order'>['status'] | undefined} The stream can be slower than the answer. */
  let answered;
  onPressed((which, answer, problem) => {
    if (which === id) {
      answered = answer?.status ?? answered;
      element.hidden = !isHeld(id);
      fill(said, problem && complaint(problem));
      changed();
    }
  }, leaving);
  /** @param {Api<'Order'>} order */
  const expected = order => {
    const status = MOVES[pressed(id).pop() ?? ''] ?? answered;
    return STEPS.includes(order.status) && STEPS.indexOf(status) > STEPS.indexOf(order.status) ? {...order, status} : order;
  };
  /** @type {Command} */
  const command = async (name, body = {}, seen = undefined) => {
    if (!(name in MOVES)) {
      return atOnce(name, body);
    }
    press(id, name, typeof body === 'function' ? body() : body, UNDO_MILLIS, seen);
    return true;
  };
  return {element, command, expected};
}
