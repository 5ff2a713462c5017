// @ts-check
// The queue's storage. On a paired tablet, it also numbers the taps, keeps the sales and reports them, by the rules of log-rules.js. It
// has no clock, storage or network of its own, so a test can run it under any schedule.

import {EMPTY_LOG, isExpired, kept, numbered, reportOf, requeued, SALES_MAX} from './log-rules.js';

/**
 * @typedef {import('./queue-rules.js').Lane} Lane
 * @typedef {import('./queue-rules.js').Tap} Tap
 * @typedef {import('./log-rules.js').Sale} Sale
 * @typedef {Pick<import('../shared/database.js').Database, 'all' | 'get' | 'change'>} Storage
 *
 * @typedef {object} Ports
 * @property {(report: Api<'TabletReport'>) => Promise<Api<'TabletReportAnswer'>>} send
 * @property {() => import('./clock-rules.js').Clock} readClock
 * @property {(lane: Lane) => void} requeued is told of each sale that has to be sent again
 * @property {string} lostNotes as for requeued() in log-rules.js
 */

const LANE = 'order ';
const SALE = 'sale ';
export const LOG = 'log';
export const keyOfLane = (/** @type {string} */ id) => LANE + id;

export class TabletLog {
  #storage;

  /** @param {Storage} storage */
  constructor(storage) {
    this.#storage = storage;
  }

  /** @return {Promise<Lane[]>} */
  all() {
    return this.#storage.all(LANE);
  }

  /** @type {(id: string) => Promise<Lane | undefined>} */
  get(id) {
    return this.#storage.get(keyOfLane(id));
  }

  /** @type {import('./tap-queue.js').Ports['storage']['change']} */
  async change(id, change, answered) {
    const [lane] = await this.#storage.change([keyOfLane(id), LOG, SALE + id], ([before, log = EMPTY_LOG, sale]) => {
      // The stored tap has its number.
      const tap = before?.taps.find((/** @type {Tap} */ each) => each.key === answered);
      return [...numbered(change(before), log), tap ? kept(sale, before, tap) : sale];
    });
    return lane;
  }

  /**
   * Tells the server how far the log is answered, and queues what the server lacks of that.
   *
   * @type {(restaurantId: string, ports: Ports) => Promise<Api<'TabletReportAnswer'>>}
   */
  async report(restaurantId, ports) {
    // In this sequence, a tap that is answered meanwhile is in at least one of the lists.
    const log = await this.#storage.get(LOG) ?? EMPTY_LOG;
    const lanes = await this.all();
    const sales = await this.#sales();
    const report = reportOf(log, lanes, sales.filter(sale => sale.restaurantId === restaurantId));
    const answer = await ports.send(report);
    for (const id of new Set(answer.missing)) {
      const [lane] = await this.#storage.change([keyOfLane(id), SALE + id], ([before, sale]) => [sale ? requeued(before, sale, ports.readClock(), ports.lostNotes) : before, undefined]);
      lane && ports.requeued(lane);
    }
    if (answer.through !== log.after) {
      await this.#storage.change([LOG], ([newest = EMPTY_LOG]) => [{...newest, after: answer.through}]);
    }
    if (answer.through < log.after || (answer.through > log.after && report.sales.length === SALES_MAX)) {
      return this.report(restaurantId, ports);
    }
    const clock = ports.readClock();
    await this.#forget(sales.filter(sale => isExpired(sale, log, clock)));
    return answer;
  }

  async forgetSales() {
    await this.#forget(await this.#sales());
  }

  /** @return {Promise<Sale[]>} */
  #sales() {
    return this.#storage.all(SALE);
  }

  /** @param {Sale[]} sales */
  async #forget(sales) {
    if (sales.length > 0) {
      await this.#storage.change(sales.map(({id}) => SALE + id), () => []);
    }
  }
}
