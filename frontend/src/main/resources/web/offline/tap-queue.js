// @ts-check
// Stores and sends taps by the rules of queue-rules.js. It has no clock, storage or network of its own, so a test can run it under
// any schedule.

import {isHeld, nextIn, PLACE, released, replaced, undone, verdictOn, withTap} from './queue-rules.js';

/**
 * @typedef {import('./queue-rules.js').Lane} Lane
 * @typedef {import('./queue-rules.js').Tap} Tap
 * @typedef {import('./queue-rules.js').Problem} Problem
 * @typedef {{answer?: Api<'Order'>, problem?: Problem}} Outcome
 *
 * @typedef {object} Ports
 * @property {{all: () => Promise<Lane[]>, get: (id: string) => Promise<Lane | undefined>,
 *   change: (id: string, change: (lane: Lane | undefined) => Lane | undefined, answered?: string) => Promise<Lane | undefined>}} storage
 *   change is atomic and durable. It gets the key of a tap that leaves the lane because the server has it
 * @property {(lane: Lane, tap: Tap) => Promise<{answer?: Api<'Order'>, instead?: Tap[]}>} send throws a Problem
 * @property {() => import('./queue-rules.js').Person} person
 * @property {() => boolean} takeTurn whether this tab is the one that sends
 * @property {() => number} now
 * @property {() => Promise<void>} pause between two tries
 * @property {(id: string) => void} changed
 * @property {(lane: Lane, tap: Tap, outcome: Outcome) => boolean} ended returns whether a person is being shown the outcome
 */

/** Moves are not limited, so that hundreds of sales do not delay an Accept. */
const ORDERS_AT_ONCE = 3;

export class TapQueue {
  #ports;
  /** @type {Map<string, Lane>} What this tab has last read. A lane that has failed moves to the end. */
  #lanes = new Map();
  /** @type {Set<string>} The lanes that are being sent, or pause after a failure. */
  #busy = new Set();
  #placing = 0;

  /** @param {Ports} ports */
  constructor(ports) {
    this.#ports = ports;
  }

  /** @return {ReadonlyMap<string, Lane>} */
  get lanes() {
    return this.#lanes;
  }

  /** Call it at the start, and when another tab has changed the storage. */
  async load() {
    const stored = (await this.#ports.storage.all()).sort((one, other) => one.taps[0].at - other.taps[0].at);
    const ids = new Set(stored.map(lane => lane.id));
    [...this.#lanes.keys()].filter(id => !ids.has(id)).forEach(id => this.note(id, undefined));
    stored.forEach(lane => this.note(lane.id, lane));
  }

  /** @type {(id: string, lane: Lane | undefined) => void} Takes note of a lane as it is stored. */
  note(id, lane) {
    if (JSON.stringify(lane) !== JSON.stringify(this.#lanes.get(id))) {
      lane ? this.#lanes.set(id, lane) : this.#lanes.delete(id);
      this.#ports.changed(id);
    }
  }

  /** @type {(head: Omit<Lane, 'taps'>, tap: Tap) => Promise<void>} Returns when the tap is on the disk. */
  async add(head, tap) {
    this.note(head.id, await this.#ports.storage.change(head.id, lane => withTap(lane ?? {...head, taps: []}, tap)));
    this.sendDue();
  }

  /** @type {(id: string) => Promise<boolean>} Takes back what is still held, and returns whether there was anything. */
  async undo(id) {
    let wasHeld = false;
    await this.change(id, lane => {
      const now = this.#ports.now();
      wasHeld = lane.taps.some(tap => isHeld(tap, now));
      return undone(lane, now);
    });
    return wasHeld;
  }

  /** @type {(id: string, change: (lane: Lane) => Lane | undefined, answered?: string) => Promise<void>} */
  async change(id, change, answered) {
    this.note(id, await this.#ports.storage.change(id, lane => lane && change(lane), answered));
  }

  /**
   * For a page that may never run again. It ends the holds, and sends without waiting for the storage, a pause or an answer. If the
   * page does run on, it sends the same taps in the usual way, and their keys make that a retry.
   */
  sendHeld() {
    const {person, now, takeTurn, send} = this.#ports;
    const [sender, millis, isSender] = [person(), now(), takeTurn()];
    for (const lane of [...this.#lanes.values()]) {
      const wasHeld = lane.taps.some(tap => isHeld(tap, millis));
      if (wasHeld) {
        this.change(lane.id, stored => released(stored, millis)).catch(() => {});
      }
      const tap = nextIn(released(lane, millis), sender, millis);
      // There can be hundreds of sales, and nothing expires while they wait.
      if (tap && (wasHeld || (isSender && tap.command !== PLACE))) {
        send(lane, tap).catch(() => {});
      }
    }
  }

  /** Call it often while there are lanes. */
  sendDue() {
    const {person, now, takeTurn} = this.#ports;
    if (this.#lanes.size === 0 || !takeTurn()) {
      return;
    }
    const [sender, millis] = [person(), now()];
    for (const lane of [...this.#lanes.values()]) {
      const tap = !this.#busy.has(lane.id) && nextIn(lane, sender, millis);
      if (tap && (tap.command !== PLACE || this.#placing < ORDERS_AT_ONCE)) {
        this.#work(lane.id, tap.command === PLACE ? 1 : 0);
      }
    }
  }

  /** @type {(id: string, places: number) => Promise<void>} */
  async #work(id, places) {
    this.#busy.add(id);
    this.#placing += places;
    const failure = await this.#sendNext(id).catch((/** @type {Problem} */ broken) => broken);
    // Without a connection, the next order would fail too. A refusal says nothing about other orders.
    const keepsPlace = failure && !failure.status;
    this.#placing -= keepsPlace ? 0 : places;
    if (failure) {
      const lane = this.#lanes.get(id);
      lane && this.#lanes.delete(id) && this.#lanes.set(id, lane);
      await this.#ports.pause();
      this.#placing -= keepsPlace ? places : 0;
    }
    this.#busy.delete(id);
    this.sendDue();
  }

  /** @type {(id: string) => Promise<Problem | null>} Returns why it has to be tried again. */
  async #sendNext(id) {
    const {send, person, now, ended, storage} = this.#ports;
    // Another tab may have undone the tap while this one was asleep.
    const lane = await storage.get(id);
    this.note(id, lane);
    const sender = person();
    const tap = lane && nextIn(lane, sender, now());
    if (!lane || !tap) {
      return null;
    }
    /** @type {Tap[]} */
    let rest;
    let answered;
    try {
      const {answer, instead = []} = await send(lane, tap);
      answer && ended(lane, tap, {answer});
      rest = instead;
      answered = answer && tap.key;
    } catch (thrown) {
      const problem = /** @type {Problem} */ (thrown);
      const verdict = verdictOn(tap, problem, sender);
      if (verdict === 'retry') {
        return problem;
      }
      const isShown = ended(lane, tap, {problem});
      rest = verdict === 'keep' && !isShown ? [{...tap, refusal: problem.message}] : [];
    }
    await this.change(id, stored => replaced(stored, tap.key, rest), answered);
    return null;
  }
}
