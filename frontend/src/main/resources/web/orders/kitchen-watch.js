// Subscribes to the current restaurant's open orders. The subscription stays active in every view, so that a new order is
// noticed while someone edits the menu.

import {BoardOrders} from '../offline/board-orders.js';
import {loaded, onQueue} from '../offline/queue.js';
import {routeOrders} from '../shared/api.js';
import {isSettledIn} from '../shared/frontends.js';
import {recheckRights} from '../shared/rights.js';
import {KitchenSides} from './kitchen-sides.js';

const NONE = {orders: null, hasMore: false, later: [], hasMoreLater: false};
/** After this time without a first list, the board shows its copy. */
const PATIENCE_MILLIS = 1_500;
const STAMP_MILLIS = 15_000;
const DRAW_MILLIS = 100;
const listeners = new Set();
let watched = null;
let shown = null;
let drawing = 0;

routeOrders(orderId => watched?.sides?.holdersOf(orderId) ?? []);
onQueue((id, {answer}) => {
  answer && watched?.board.answered(answer);
  // An upload brings hundreds of changes.
  drawing ||= setTimeout(() => (drawing = 0, tell()), DRAW_MILLIS);
});
// A list that does not change is still up to date, and its copy has to say so.
setInterval(() => watched?.state === 'live' && (stamp(), watched.board.shown()), STAMP_MILLIS);

const stamp = () => watched.board.streamed(watched.orders, watched.later, ['live', 'partial'].includes(watched.state));

/** Follows this restaurant from now on, or none if the id is empty. After a refusal it asks again. */
export function watch(id) {
  if ((watched?.id ?? '') === id && !watched?.problem) {
    return;
  }
  watched?.close();
  watched = id ? {id, ...NONE, state: 'connecting', problem: null, board: new BoardOrders(id)} : null;
  if (watched) {
    const mine = watched;
    let listed;
    isSettledIn(new Promise(done => (listed = done)), PATIENCE_MILLIS).then(async isListed => {
      if (!isListed) {
        await Promise.all([mine.board.useCopy(), loaded]);
        tell();
      }
    });
    const change = now => {
      const isNewState = now.state !== watched.state;
      stamp();
      Object.assign(watched, now, isNewState && {since: Date.now()});
      stamp();
      now.orders && listed();
      tell();
      if (isNewState && now.state !== 'waiting') {
        recheckRights();
      }
    };
    const refused = problem => {
      watched.close();
      change({...NONE, state: 'refused', problem});
    };
    const sides = new KitchenSides(id, {show: change, refused});
    Object.assign(watched, {sides, close: () => (sides.close(), mine.board.close())});
  }
  tell();
}

/**
 * Calls the listener at once and after each change, until the signal aborts, with {id, orders, hasMore, later, hasMoreLater,
 * streamed, at, state, since, problem}: orders is null until the first answer, and includes what waits in the queue, streamed is
 * what the server has sent of both lists, at is when that was last complete, state is connecting, live, partial, waiting or refused, since is
 * when the state began, and problem says why the orders cannot be shown. Null for none.
 */
export function onOrders(listener, signal = undefined) {
  listeners.add(listener);
  signal?.addEventListener('abort', () => listeners.delete(listener), {once: true});
  listener(shown);
}

function tell() {
  const streamed = watched?.orders && [...watched.later, ...watched.orders];
  shown = watched && {...watched, ...(!watched.problem && watched.board.shown()), streamed, at: watched.board.at};
  listeners.forEach(listener => listener(shown));
}
