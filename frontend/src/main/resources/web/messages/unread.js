// Polls for unread messages about the orders on the kitchen board, because the order stream does not include messages.

import {get} from '../shared/api.js';
import {every} from '../shared/dom.js';
import {read, write} from '../shared/store.js';

const LOOK_MILLIS = 8_000;
const LIMIT = 20;
const REMEMBERED_MAX = 300;

/**
 * Looks again and again until the signal aborts.
 *
 * @param ids () => the ids of the orders on the board
 * @param heard (id, {unread, mentionsAllergy})
 * @return (id) => looks for the messages of one order at once
 */
export function listen(ids, heard, leaving) {
  let isLooking = false;
  const look = async () => {
    if (isLooking) {
      return;
    }
    isLooking = true;
    for (const id of ids()) {
      await ask(id, heard, leaving);
      if (leaving.aborted) {
        return;
      }
    }
    isLooking = false;
  };
  every(LOOK_MILLIS, look, leaving);
  look();
  return order => ask(order, heard, leaving);
}

async function ask(id, heard, leaving) {
  try {
    const {items} = await get(`/v1/orders/${encodeURIComponent(id)}/messages?limit=${LIMIT}`, {signal: leaving, patience: LOOK_MILLIS});
    if (!leaving.aborted) {
      const last = items.map(message => message.role === 'restaurant' || message.id === read('heard', {})[id]).lastIndexOf(true);
      heard(id, {unread: items.length - 1 - last, mentionsAllergy: items.some(message => message.mentionsAllergy)});
    }
  } catch {
    // It looks again soon, and the banner reports connection problems.
  }
}

/** Remembers that somebody has read the messages of an order, up to this one. */
export function markHeard(id, message) {
  const others = Object.entries(read('heard', {})).filter(([order]) => order !== id).slice(1 - REMEMBERED_MAX);
  write('heard', Object.fromEntries([...others, [id, message]]));
}
