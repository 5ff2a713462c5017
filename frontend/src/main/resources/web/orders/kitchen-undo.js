// @ts-check
// Holds a move on the board back for some seconds, so that a wrong tap can be undone. The move waits in the browser's storage, so a
// reload does not lose it.

import {isHeld, onPressed, press, pressed, unpress} from '../deliveries/offline-queue.js';
import {button, complaint, fill, h} from '../shared/dom.js';
import {t} from '../shared/i18n.js';

const UNDO_MILLIS = 4_000;

/** @type {Record<string, string>} */
const MOVES = {accept: t('Accepted'), prepare: t('Being prepared'), ready: t('Ready'), 'pick-up': t('On its way'), collect: t('Collected'), deliver: t('Delivered')};

/** @typedef {(name: string, body?: object | (() => object)) => Promise<boolean>} Command */

/**
 * The element stands in for the card's buttons while a move waits.
 *
 * @param {string} id the order's
 * @param {Command} atOnce sends the commands that are no moves
 * @param {HTMLElement} said
 * @param {AbortSignal} leaving
 */
export function undoable(id, atOnce, said, leaving) {
  const element = h('p', {class: 'undoing', role: 'status'});
  const show = () => {
    const [move] = pressed(id);
    element.hidden = !move;
    fill(element, move && [h('strong', {'data-icon': 'check'}, MOVES[move]),
      isHeld(id) ? button(t('Undo'), () => unpress(id), {'data-do': 'undo'}) : h('span', {class: 'soft'}, t('Saving…'))]);
  };
  onPressed((/** @type {string} */ changed, /** @type {unknown} */ _, /** @type {{message: string}} */ problem) => {
    if (changed === id) {
      fill(said, problem && complaint(problem));
      show();
    }
  }, leaving);
  show();
  /** @type {Command} */
  const command = async (name, body = {}) => {
    if (!(name in MOVES)) {
      return atOnce(name, body);
    }
    press(id, name, typeof body === 'function' ? body() : body, UNDO_MILLIS);
    return true;
  };
  return {element, command};
}
