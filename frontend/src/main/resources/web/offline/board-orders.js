// @ts-check
// Joins the open orders that the server has sent with those that only this device knows, and keeps a copy for a start without a connection.

import {copyOf, keepCopy} from '../shared/copies.js';
import {isOver} from '../shared/format.js';
import {expected} from './expected.js';
import {isHeld, PLACE, waitingIn} from './queue-rules.js';
import {isStalled, laneOf, lanes} from './queue.js';

/**
 * @typedef {Api<'Order'>} Order
 * @typedef {{orders: Order[], later: Order[], at: number}} Lists at is when they were last known to be complete
 */

/** How long an answer stands in for an order that a live stream has not brought yet. */
const CATCH_UP_MILLIS = 5_000;
const COPY_MILLIS = 500;
/** As long as a ticket's order is kept. A device that never connects again must not keep its customers' details for ever. */
const COPY_AGE_MILLIS_MAX = 31 * 86_400_000;

/** @type {WeakMap<Order, {taps: string, order: Order}>} Cards are drawn again only for orders that are new objects. */
const expectations = new WeakMap();

/** @type {(order: Order) => Order} While the connection is good, people see only what the server has confirmed. */
export function withTaps(order) {
  const taps = isStalled(order.id) || laneOf(order.id)?.order ? waitingIn(laneOf(order.id)).filter(tap => !isHeld(tap, Date.now())) : [];
  const keys = taps.map(tap => tap.key).join();
  const known = expectations.get(order);
  const now = known?.taps === keys ? known : {taps: keys, order: expected(order, taps)};
  expectations.set(order, now);
  return now.order;
}

export class BoardOrders {
  #name;
  #restaurantId;
  /** @type {Lists | null} From the stream, or else from the copy. */
  #lists = null;
  /** @type {Map<string, {order: Order, at: number}>} What the server has answered to the queue, and the lists do not have yet. */
  #answers = new Map();
  #liveSince = Infinity;
  #copying = 0;
  #copiedAt = -COPY_MILLIS;

  /** @param {string} restaurantId */
  constructor(restaurantId) {
    this.#restaurantId = restaurantId;
    this.#name = `orders ${restaurantId}`;
  }

  /** When the server's orders were last complete. Undefined if this device has none. */
  get at() {
    return this.#lists?.at;
  }

  /** A device without a copy still shows the orders that were taken on it. */
  async useCopy() {
    const copy = await copyOf(this.#name);
    const isExpired = Date.now() - copy?.at > COPY_AGE_MILLIS_MAX;
    if (isExpired && !this.#lists) {
      keepCopy(this.#name, undefined);
    }
    this.#lists ??= (isExpired ? undefined : copy) ?? {orders: [], later: [], at: undefined};
  }

  /** @type {(orders: Order[] | null, later: Order[], isLive: boolean) => void} */
  streamed(orders, later, isLive) {
    this.#liveSince = isLive ? Math.min(this.#liveSince, Date.now()) : Infinity;
    if (orders) {
      this.#lists = {orders, later, at: isLive ? Date.now() : this.at ?? Date.now()};
      [...orders, ...later].filter(order => order.events.length >= (this.#answers.get(order.id)?.order.events.length ?? Infinity)).forEach(({id}) => this.#answers.delete(id));
    }
  }

  /** @param {Order} order */
  answered(order) {
    const listed = this.#lists && [...this.#lists.orders, ...this.#lists.later].find(({id}) => id === order.id);
    if (order.restaurantId === this.#restaurantId && !(listed && listed.events.length >= order.events?.length)) {
      this.#answers.set(order.id, {order, at: Date.now()});
    }
  }

  /** @return {{orders: Order[], later: Order[]} | null} the newest first, as streams have them; null while nothing is known */
  shown() {
    const lists = this.#lists;
    if (!lists) {
      return null;
    }
    [...this.#answers].filter(([, {at}]) => Date.now() - Math.max(at, this.#liveSince) > CATCH_UP_MILLIS).forEach(([id]) => this.#answers.delete(id));
    const listed = new Set([...lists.orders, ...lists.later].map(order => order.id));
    const answers = [...this.#answers.values()].map(({order}) => order).filter(({id}) => !listed.has(id));
    const own = lanes().filter(lane => lane.restaurantId === this.#restaurantId && !listed.has(lane.id) && !this.#answers.has(lane.id))
      .filter(lane => !lane.taps.some(tap => tap.command === PLACE && isHeld(tap, Date.now()))).flatMap(lane => lane.order ?? []);
    /** @type {(orders: Order[]) => Order[]} */
    const newest = orders => orders.map(order => this.#answers.get(order.id)?.order ?? order).filter(order => !isOver(withTaps(order).status));
    const open = newest([...answers.filter(order => !isForLater(order)).reverse(), ...lists.orders]);
    const later = newest([...lists.later, ...answers.filter(isForLater)]);
    this.#keep({orders: open, later, at: lists.at});
    const waiting = newest(own).sort((one, other) => other.placedAt.localeCompare(one.placedAt));
    return {orders: [...waiting.filter(order => !isForLater(order)), ...open].map(withTaps), later: [...later, ...waiting.filter(isForLater)].map(withTaps)};
  }

  /** @param {Lists} lists without the orders that are done, so that their customers' details leave the device */
  #keep(lists) {
    clearTimeout(this.#copying);
    const keep = () => {
      this.#copiedAt = performance.now();
      keepCopy(this.#name, lists);
    };
    this.#copying = window.setTimeout(keep, this.#copiedAt + COPY_MILLIS - performance.now());
  }

  close() {
    clearTimeout(this.#copying);
  }
}

const SOON_MILLIS = 60 * 60_000;

/** @type {(order: Order) => boolean} Only the server knows when cooking has to begin. */
export const isForLater = ({wantedAt}) => Date.parse(wantedAt ?? '') - Date.now() > SOON_MILLIS;
