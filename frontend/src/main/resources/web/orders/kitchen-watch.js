// Subscribes to the current restaurant's open orders. The subscription stays active in every view, so that a new order is
// noticed while someone edits the menu.

import {recheckRights} from '../shared/rights.js';
import {follow} from '../shared/stream-lists.js';

const NONE = {orders: null, hasMore: false, later: [], hasMoreLater: false};
const listeners = new Set();
let watched = null;

/** Follows this restaurant from now on, or none if the id is empty. After a refusal it asks again. */
export function watch(id) {
  if ((watched?.id ?? '') === id && !watched?.problem) {
    return;
  }
  watched?.close();
  watched = id ? {id, ...NONE, state: 'connecting', problem: null} : null;
  if (watched) {
    const change = now => {
      Object.assign(watched, now);
      tell();
      if (now.state === 'live' || now.state === 'refused') {
        recheckRights();
      }
    };
    const refused = problem => {
      watched.close();
      change({...NONE, state: 'refused', problem});
    };
    const closing = [
      follow(`orders:${id}`, {list: (orders, hasMore) => change({orders, hasMore}), state: state => change({state}), refused}),
      follow(`later:${id}`, {list: (later, hasMoreLater) => change({later, hasMoreLater}), refused}),
    ];
    watched.close = () => closing.forEach(close => close());
  }
  tell();
}

/**
 * Calls the listener at once and after each change, until the signal aborts, with {id, orders, hasMore, later, hasMoreLater,
 * state, problem}: orders is null until the first answer, state is connecting, live, waiting or refused, and problem says why
 * the orders cannot be shown. Null for none.
 */
export function onOrders(listener, signal = undefined) {
  listeners.add(listener);
  signal?.addEventListener('abort', () => listeners.delete(listener), {once: true});
  listener(watched);
}

const tell = () => listeners.forEach(listener => listener(watched));
