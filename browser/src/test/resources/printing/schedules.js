// @ts-check
// Runs the pages' Spooler under seeded schedules in virtual time: two tabs that lag, reload and are killed, a slow disk, and a printer
// that is switched off and loses tickets and answers. Prints a line for each schedule that breaks a promise about tickets.

/**
 * @typedef {import('../../../../../frontend/src/main/resources/web/printing/print-rules.js').Entry} Entry
 * @typedef {import('../../../../../frontend/src/main/resources/web/printing/print-rules.js').Ticket} Ticket
 * @typedef {{name: string, spooler: Spooler, isAlive: boolean}} Tab
 */

// SpoolerTest points these at its copies, in which it may have planted a bug.
import {differs, factsOf} from '../../../../../frontend/src/main/resources/web/printing/print-rules.js';
import {Spooler} from '../../../../../frontend/src/main/resources/web/printing/spooler.js';
import {copyOf, runSeeds, SeededTime} from '../seeded-time.js';

const ORDERS = 12;
const STEPS = 120;
const CALM_STEPS = 40;

class Schedule extends SeededTime {
  /** @type {Map<string, Entry>} */
  disk = new Map();
  /** @type {Tab[]} */
  tabs = [];
  /** @type {Set<string>} */
  gone = new Set();
  /** @type {'on' | 'off' | 'loses answers' | 'loses tickets'} */
  printer = 'on';
  /** @type {Api<'Order'>[][]} The states of each order, the oldest first. */
  orders = [];
  /** @type {Ticket[]} */
  paper = [];
  /** @type {Set<string>} The orders of which a tab has stored that they are to be cooked. */
  owed = new Set();
  /** @type {Set<string>} */
  broken = new Set();
  opened = 0;

  /**
   * @param {number} seed
   * @param {boolean} hasFaults whether tabs die, and tickets and answers get lost
   */
  constructor(seed, hasFaults) {
    super(seed);
    this.hasFaults = hasFaults;
  }

  /** @param {number} place */
  open(place) {
    const name = `tab${++this.opened}`;
    /** @type {(most: number) => Promise<void>} */
    const pause = most => this.after(this.random(most), tab);
    /** @type {Promise<any>} A tab's transactions end in the order in which they began. */
    let last = Promise.resolve();
    /** @type {<T>(work: () => T) => Promise<T>} */
    const transaction = work => (last = last.then(() => pause(40)).then(() => copyOf(work())));
    const spooler = new Spooler({
      tab: name,
      storage: {
        all: () => transaction(() => [...this.disk.values()]),
        change: (id, change) => transaction(() => {
          const entry = change(copyOf(this.disk.get(id)));
          entry ? this.disk.set(id, copyOf(entry)) : this.disk.delete(id);
          return entry;
        }),
      },
      isReady: () => pause(100).then(() => this.printer !== 'off'),
      print: async ticket => {
        // Without faults, the printer is never switched off just as a ticket leaves.
        const state = this.hasFaults ? this.printer : 'on';
        ['on', 'loses answers'].includes(state) && this.paper.push(ticket);
        await pause(1_500);
        return state === 'on';
      },
      mayRead: () => true,
      isGone: other => this.gone.has(other),
      now: () => this.now,
      changed: () => {},
    });
    const tab = (this.tabs[place] = {name, spooler, isAlive: true});
  }

  changeAnOrder() {
    const index = this.random(ORDERS);
    const states = (this.orders[index] ??= []);
    const before = states[states.length - 1];
    const status = !before ? 'PLACED' : before.status === 'PLACED' ? 'ACCEPTED' : ['ACCEPTED', 'ACCEPTED', 'CANCELLED', 'COMPLETED'][this.random(4)];
    if (!['CANCELLED', 'COMPLETED'].includes(before?.status)) {
      const quantity = (before?.lines[0].quantity ?? 0) + (status === 'ACCEPTED' ? 1 : 0);
      states.push(/** @type {any} */ ({id: `order${index}`, status, lines: [{quantity}], toCollectPence: 0, events: Array(states.length + 1).fill(0)}));
    }
  }

  /** @type {(tab: Tab, lag: number) => Promise<void>} */
  async look({spooler}, lag) {
    await spooler.load();
    spooler.printWaiting();
    for (const states of this.orders.filter(Boolean)) {
      const order = states[Math.max(0, states.length - 1 - lag)];
      await spooler.see({order, isDue: true, kinds: ['kitchen']});
      order.status === 'ACCEPTED' && this.owed.add(order.id);
    }
  }

  async run() {
    [0, 1].forEach(place => this.open(place));
    for (let step = 0; step < STEPS; step++) {
      const [act, place] = [this.random(10), this.random(2)];
      if (act < 3) {
        this.changeAnOrder();
      } else if (act < 8) {
        this.look(this.tabs[place], this.random(3) === 0 ? 1 : 0);
      } else if (act === 8) {
        this.printer = /** @type {const} */ (['on', 'off', 'on', 'loses answers', 'loses tickets'])[this.random(this.hasFaults ? 5 : 2)];
      } else if (this.hasFaults) {
        this.tabs[place].isAlive = false;
        this.random(2) === 0 && this.gone.add(this.tabs[place].name);
        this.open(place);
      }
      await this.pass(this.random(1_000));
    }
    this.printer = 'on';
    for (let step = 0; step < CALM_STEPS; step++) {
      this.look(this.tabs[step % 2], 0);
      await this.pass(2_000);
    }
    [...this.owed].forEach(id => this.check(id));
    return this.broken;
  }

  /** @param {string} id */
  check(id) {
    const tickets = this.paper.filter(({order}) => order.id === id);
    const states = this.orders.filter(Boolean).find(([first]) => first.id === id) ?? [];
    const final = states[states.length - 1];
    const newest = tickets[tickets.length - 1]?.order;
    const isNamedOnTheBoard = this.tabs[0].spooler.waiting().some(({entry, isGivenUp}) => entry.id === id && isGivenUp);
    const said = tickets.map(({order}) => JSON.stringify(factsOf(order)));
    const promises = {
      'a ticket is lost': isNamedOnTheBoard || tickets.length > 0,
      'the last ticket is out of date': isNamedOnTheBoard || !newest || final.status === 'COMPLETED' || !differs(factsOf(newest), final),
      'a copy is not marked': tickets.every(({mayBeCopy}, index) => mayBeCopy || !said.slice(0, index).includes(said[index])),
      'a copy is printed without a cause': this.hasFaults || tickets.every(({mayBeCopy}) => !mayBeCopy),
      'a ticket goes back in time': tickets.every(({order}, index) => index === 0 || order.events.length >= tickets[index - 1].order.events.length),
      'a ticket is printed without end': said.every(text => said.filter(each => each === text).length <= 3),
    };
    Object.entries(promises).forEach(([promise, holds]) => holds || this.broken.add(promise));
  }
}

runSeeds(seed => new Schedule(seed, seed % 4 > 0).run());
