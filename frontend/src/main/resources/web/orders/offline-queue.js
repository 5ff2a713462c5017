// @ts-check
// Queues the moves of a courier or a kitchen, while the device is offline or they can still be undone. Each is sent exactly once,
// even after a reload.

import {account, newKey, post, wait} from '../shared/api.js';
import {read, write} from '../shared/store.js';

/**
 * @typedef {{id: string, command: string, body: object, key: string, by?: string, heldUntil: number}} Move `id` is the order's
 * @typedef {{message: string, isOpen?: boolean, retryable?: boolean}} Problem
 * @typedef {(id: string, answer?: Api<'Order'> | null, problem?: Problem) => void} Listener
 */

const AGAIN_MILLIS = 3_000;
const LOOK_MILLIS = 100;
const PATIENCE_MILLIS = 8_000;
/** @type {Set<Listener>} */
const listeners = new Set();
let isSending = false;

/** @type {() => Move[]} The oldest first. */
const waiting = () => read('pressed') ?? [];

/** @type {(id: string) => string[]} The commands that wait for this order. */
export const pressed = id => waiting().filter(each => each.id === id).map(each => each.command);

/**
 * @param {Listener} listener gets only the id when a command waits, and more when one was answered
 * @param {AbortSignal} signal
 */
export function onPressed(listener, signal) {
  listeners.add(listener);
  signal.addEventListener('abort', () => listeners.delete(listener), {once: true});
}

/** @type {Listener} */
const tell = (...news) => listeners.forEach(listener => listener(...news));

/**
 * Sends a command when its hold ends and there is a connection. It ends the holds of the order's earlier commands. A second click changes nothing.
 *
 * @param {string} id
 * @param {string} command
 */
export function press(id, command, body = {}, holdMillis = 0) {
  if (!pressed(id).includes(command)) {
    const earlier = waiting().map(each => each.id === id ? {...each, heldUntil: 0} : each);
    write('pressed', [...earlier, {id, command, body, key: newKey(), by: account()?.id, heldUntil: Date.now() + holdMillis}]);
    tell(id);
  }
  send();
}

/** @param {Move} each */
const isUndoable = each => each.heldUntil > Date.now();

/** @param {string} id */
export const isHeld = id => waiting().some(each => each.id === id && isUndoable(each));

/**
 * Takes back what is still held for this order.
 *
 * @param {string} id
 */
export function unpress(id) {
  write('pressed', waiting().filter(each => each.id !== id || !isUndoable(each)));
  tell(id);
}

/** Sends what waits. Only the person who pressed it can send it. */
export async function send() {
  if (isSending) {
    return;
  }
  isSending = true;
  try {
    while (mine().length > 0) {
      const next = mine().find(each => !isUndoable(each));
      await (next ? sendOne(next) : wait(LOOK_MILLIS));
    }
  } finally {
    isSending = false;
  }
}

const mine = () => waiting().filter(each => each.by === account()?.id);

/** @param {Move} move */
async function sendOne({id, command, body, key}) {
  /** @type {(answer: Api<'Order'> | null, problem?: Problem) => void} */
  const done = (answer, problem) => {
    write('pressed', waiting().filter(each => each.key !== key));
    tell(id, answer, problem);
  };
  tell(id);
  try {
    done(await post(`/v1/orders/${encodeURIComponent(id)}/${command}`, body, {key, patience: PATIENCE_MILLIS}));
  } catch (thrown) {
    const problem = /** @type {Problem} */ (thrown);
    if (problem.isOpen || problem.retryable) {
      await wait(AGAIN_MILLIS);
    } else {
      done(null, problem);
    }
  }
}
