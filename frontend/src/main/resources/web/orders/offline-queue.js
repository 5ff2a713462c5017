// @ts-check
// Queues the moves of a courier or a kitchen, while the device is offline or they can still be undone. Each is sent exactly once,
// even after a reload. A hand-over is first compared with the order as it is by then.

import {askAgain, isOutdated, tellOfRefusal} from '../payments/hand-over.js';
import {account, get, newKey, post, wait} from '../shared/api.js';
import {read, write} from '../shared/store.js';

/**
 * @typedef {import('../payments/hand-over.js').Seen} Seen
 * @typedef {{id: string, command: string, body: object, key: string, by?: string, heldUntil: number, seen?: Seen, isAnswered?: boolean}} Move `id` is the
 *   order's. Only a hand-over has `seen`, and it `isAnswered` once somebody has chosen to send it as it was
 * @typedef {{message: string, code?: string, isOpen?: boolean, retryable?: boolean}} Problem
 * @typedef {(id: string, answer?: Api<'Order'> | null, problem?: Problem) => void} Listener
 */

const AGAIN_MILLIS = 3_000;
const LOOK_MILLIS = 100;
const PATIENCE_MILLIS = 8_000;
/** @type {Set<Listener>} */
const listeners = new Set();
/** @type {Set<string>} The keys of the hand-overs about which a question is open. Other moves do not wait for the answer. */
const asked = new Set();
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
 * @param {Seen} [seen]
 */
export function press(id, command, body = {}, holdMillis = 0, seen = undefined) {
  if (!pressed(id).includes(command)) {
    const earlier = waiting().map(each => each.id === id ? {...each, heldUntil: 0} : each);
    write('pressed', [...earlier, {id, command, body, seen, key: newKey(), by: account()?.id, heldUntil: Date.now() + holdMillis}]);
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
      const next = mine().find(each => !isUndoable(each) && !asked.has(each.key));
      await (next ? sendOne(next) : wait(LOOK_MILLIS));
    }
  } finally {
    isSending = false;
  }
}

const mine = () => waiting().filter(each => each.by === account()?.id);

/** @type {(move: Move, others?: Move[]) => void} */
const replace = ({key}, others = []) => write('pressed', waiting().flatMap(each => each.key === key ? others : [each]));

/** @param {Move} move */
async function sendOne(move) {
  const {id, command, body, key, seen} = move;
  const path = `/v1/orders/${encodeURIComponent(id)}`;
  tell(id);
  try {
    const now = seen && !move.isAnswered && await orderAt(path);
    if (now && isOutdated({body, seen}, now)) {
      askAbout(move, seen, now);
      return;
    }
    const answer = await post(`${path}/${command}`, body, {key, patience: PATIENCE_MILLIS});
    replace(move);
    tell(id, answer);
  } catch (thrown) {
    const problem = /** @type {Problem} */ (thrown);
    if (problem.isOpen || problem.retryable) {
      await wait(AGAIN_MILLIS);
    } else {
      replace(move);
      tell(id, null, problem);
      seen && tellOfRefusal({body, seen}, problem);
    }
  }
}

/**
 * After a time offline, the stream is behind, so this asks. Only a missing connection holds the hand-over up.
 *
 * @type {(path: string) => Promise<Api<'Order'> | null>}
 */
const orderAt = path => get(path, {patience: PATIENCE_MILLIS}).catch((/** @type {Problem} */ problem) => problem.code === 'NO_ANSWER' ? Promise.reject(problem) : null);

/** @type {(move: Move, seen: Seen, now: Api<'Order'>) => Promise<void>} The move stays stored meanwhile, so a reload asks again. */
async function askAbout(move, seen, now) {
  asked.add(move.key);
  const before = {body: move.body, seen};
  const answer = await askAgain(before, now);
  // An earlier try may have arrived, so another body needs another key.
  replace(move, answer ? [answer === before ? {...move, isAnswered: true} : {...move, ...answer, key: newKey()}] : []);
  asked.delete(move.key);
  tell(move.id);
}
