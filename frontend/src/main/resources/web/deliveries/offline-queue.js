// Queues a courier's actions while the device is offline. Each is sent exactly once when the connection returns, even after a
// reload.

import {account, newKey, post, wait} from '../shared/api.js';
import {read, write} from '../shared/store.js';

const AGAIN_MILLIS = 3_000;
const PATIENCE_MILLIS = 8_000;
const listeners = new Set();
let isSending = false;

/** The commands that wait, oldest first: {id: the order's, command, body, key, by}. */
const waiting = () => read('pressed', []);

/** The commands that wait for this order. */
export const pressed = id => waiting().filter(each => each.id === id).map(each => each.command);

/** Calls the listener with (id, answer, problem) when a command was answered, and with (id) when one waits. */
export function onPressed(listener, signal) {
  listeners.add(listener);
  signal.addEventListener('abort', () => listeners.delete(listener), {once: true});
}

const tell = (...news) => listeners.forEach(listener => listener(...news));

/** Sends a command now, or as soon as there is a connection. A second click changes nothing. */
export function press(id, command, body = {}) {
  if (!pressed(id).includes(command)) {
    write('pressed', [...waiting(), {id, command, body, key: newKey(), by: account()?.id}]);
    tell(id);
  }
  send();
}

/** Sends what waits. Only the courier who pressed it can send it. */
export async function send() {
  if (isSending) {
    return;
  }
  isSending = true;
  try {
    for (let next = mine(); next; next = mine()) {
      await sendOne(next);
    }
  } finally {
    isSending = false;
  }
}

const mine = () => waiting().find(each => each.by === account()?.id);

async function sendOne({id, command, body, key}) {
  const done = (answer, problem) => {
    write('pressed', waiting().filter(each => each.key !== key));
    tell(id, answer, problem);
  };
  try {
    done(await post(`/v1/orders/${encodeURIComponent(id)}/${command}`, body, {key, patience: PATIENCE_MILLIS}));
  } catch (problem) {
    if (problem.isOpen || problem.retryable) {
      tell(id);
      await wait(AGAIN_MILLIS);
    } else {
      done(null, problem);
    }
  }
}
