// Queues the moves of a courier or a kitchen, while the device is offline or they can still be undone. Each is sent exactly once,
// even after a reload.

import {account, newKey, post, wait} from '../shared/api.js';
import {read, write} from '../shared/store.js';

const AGAIN_MILLIS = 3_000;
const LOOK_MILLIS = 100;
const PATIENCE_MILLIS = 8_000;
const listeners = new Set();
let isSending = false;

/** The commands that wait, oldest first: {id: the order's, command, body, key, by, heldUntil}. */
const waiting = () => read('pressed', []);

/** The commands that wait for this order. */
export const pressed = id => waiting().filter(each => each.id === id).map(each => each.command);

/** Calls the listener with (id, answer, problem) when a command was answered, and with (id) when one waits. */
export function onPressed(listener, signal) {
  listeners.add(listener);
  signal.addEventListener('abort', () => listeners.delete(listener), {once: true});
}

const tell = (...news) => listeners.forEach(listener => listener(...news));

/** Sends a command when its hold ends and there is a connection. It ends the holds of the order's earlier commands. A second click changes nothing. */
export function press(id, command, body = {}, holdMillis = 0) {
  if (!pressed(id).includes(command)) {
    const earlier = waiting().map(each => each.id === id ? {...each, heldUntil: 0} : each);
    write('pressed', [...earlier, {id, command, body, key: newKey(), by: account()?.id, heldUntil: Date.now() + holdMillis}]);
    tell(id);
  }
  send();
}

const isUndoable = each => each.heldUntil > Date.now();

export const isHeld = id => waiting().some(each => each.id === id && isUndoable(each));

/** Takes back what is still held for this order. */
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

async function sendOne({id, command, body, key}) {
  const done = (answer, problem) => {
    write('pressed', waiting().filter(each => each.key !== key));
    tell(id, answer, problem);
  };
  tell(id);
  try {
    done(await post(`/v1/orders/${encodeURIComponent(id)}/${command}`, body, {key, patience: PATIENCE_MILLIS}));
  } catch (problem) {
    if (problem.isOpen || problem.retryable) {
      await wait(AGAIN_MILLIS);
    } else {
      done(null, problem);
    }
  }
}
