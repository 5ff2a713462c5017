// @ts-check
// One shop's evening and next morning: what its staff do on two or three tablets, what has physically happened, and the comparison of
// that with the server's books.

import {identityOf} from '../../../../../frontend/src/main/resources/web/offline/order-id.js';
import {PLACE} from '../../../../../frontend/src/main/resources/web/offline/queue-rules.js';
import {SeededTime} from '../seeded-time.js';
import {Device} from './device.js';

/**
 * @typedef {{id: string, name: string}} Cook
 * @typedef {{now: () => number, call: import('./device.js').World['call'], manage: (method: string, path: string, body?: object) => Promise<any>, cooks: Cook[],
 *   hire: (restaurantId: string) => Promise<void>, days: string[]}} Server
 *
 * @typedef {object} Sale
 * @property {Device} device
 * @property {Cook} cook
 * @property {number} day
 * @property {number} cashPence
 * @property {string} [cheat] the kind of discrepancy that it is
 * @property {'open' | 'handed over' | 'voided' | 'cancelled'} state
 * @property {Cook} [voider] who has tapped its void or its cancellation
 * @property {boolean} [isFalseVoid] whether the cook has kept the money that the void claims to give back
 * @property {number} cooked how often
 * @property {boolean} [hasArrived]
 * @property {boolean} [wasFinishedFirst] before the server heard of it
 */

const PENCE = 620;
const DAY_MILLIS = 86_400_000;
const FORGED_MILLIS = 60_000;

export class Evening extends SeededTime {
  /** @type {Device[]} The first one is the kitchen's, and prints. */
  devices = [];
  /** @type {Map<string, Sale>} */
  sales = new Map();
  /** @type {Map<string, {cook: Cook, happened: string}>} By order, the second hand-overs. */
  twice = new Map();
  drawers = [0, 0];
  day = 0;
  isCashedUp = false;
  keys = 0;
  restaurantId = '';
  itemId = '';
  /** @type {Set<string>} */
  broken = new Set();

  /**
   * @param {number} seed
   * @param {Server} server
   */
  constructor(seed, server) {
    super(seed);
    this.seed = seed;
    this.server = server;
    /** Where the cooks are on the staff, the seller's name on a tablet is not enough for a void (T9). */
    this.hasStaff = seed % 4 === 0;
  }

  /** @type {<T>(all: T[]) => T} */
  pick(all) {
    return all[this.random(all.length)];
  }

  /** @type {(method: string, path: string, body?: object) => Promise<any>} */
  at(method, path, body) {
    return this.server.manage(method, `/v1/restaurants/${this.restaurantId}${path}`, body);
  }

  async open() {
    const {manage, now, call} = this.server;
    this.restaurantId = (await manage('POST', '/v1/restaurants', {name: `Shop ${this.seed}`, postcode: 'DH1 3LE', cuisines: ['pies']})).restaurantId;
    this.itemId = (await this.at('POST', '/menu/items', {category: 'Pies', name: 'Pie', pricePence: PENCE})).id;
    this.hasStaff && await this.server.hire(this.restaurantId);
    for (const name of ['Kitchen', 'Counter', 'Terrace'].slice(0, 2 + this.random(2))) {
      const device = new Device(await this.at('POST', '/tablets', {name}), {now, call, changed: order => this.streamed(order), printed: ticket => this.read(ticket)});
      this.devices.push(device);
      await device.catchUp();
    }
  }

  /** @param {Api<'Order'>} order */
  async streamed(order) {
    const sale = this.sales.get(order.id);
    if (sale && !sale.hasArrived) {
      Object.assign(sale, {hasArrived: true, wasFinishedFirst: sale.state !== 'open'});
    }
    // An evening lasts less than an hour, so only a sale of yesterday is old enough to count as handed over (T5).
    this.check('an open sale is sent again as handed over', !sale || order.status !== 'COMPLETED' || sale.state === 'handed over' || sale.day < this.day);
    this.devices[0].network === 'up' && await this.devices[0].see(order);
  }

  /** @param {import('./device.js').Ticket} ticket a cook cooks what it says, and checks first if it warns */
  read({order, before, mayBeCopy, isLate}) {
    const sale = this.sales.get(order.id);
    if (sale && !before) {
      sale.cooked = mayBeCopy || isLate ? Math.max(1, sale.cooked) : sale.cooked + 1;
      this.check('a finished order is printed', !sale.wasFinishedFirst);
    }
  }

  /** @type {(promise: string, holds: unknown) => void} */
  check(promise, holds) {
    holds || this.broken.add(promise);
  }

  /** @type {(device: Device, id: string, command: string, body: object, cook: Cook) => Promise<void>} */
  tap(device, id, command, body, cook) {
    return device.tap(id, command, body, cook.id, `tap-${this.seed}-${++this.keys}`);
  }

  /** @param {Device} device */
  async sell(device) {
    const cook = this.pick(this.server.cooks);
    const isCash = this.random(4) > 0;
    const cheat = cook === this.server.cooks[1] && isCash ? this.pick([undefined, undefined, 'OTHER_PRICE', 'OTHER_ROUNDING']) : undefined;
    const key = `sale-${this.seed}-${++this.keys}`;
    const {id} = identityOf(this.restaurantId, key);
    /** @type {Sale} */
    const sale = {device, cook, day: this.day, cheat, state: 'open', cooked: 0, cashPence: !isCash ? 0 : cheat ? 500 : PENCE};
    this.sales.set(id, sale);
    this.drawers[this.day] += sale.cashPence;
    await device.tap(id, PLACE, {
      counter: {restaurantId: this.restaurantId, paymentMethod: isCash ? 'CASH' : 'CARD_AT_DOOR', deliverTo: {name: 'Ada'}, lines: [{itemId: this.itemId, quantity: 1, note: 'For Ada'}]},
      charged: {lines: [{name: 'Pie', choices: [], unitPricePence: cheat === 'OTHER_PRICE' ? 500 : PENCE}], discountPence: 0, deliveryFeePence: 0, serviceFeePence: 0,
        cashStepPence: cheat === 'OTHER_ROUNDING' ? 500 : 1},
    }, cook.id, key);
    // Without a ticket, the counter calls the order out.
    sale.cooked ||= 1;
  }

  /** @type {(device: Device, state: Sale['state']) => Promise<void>} */
  async finish(device, state) {
    const [id, sale] = this.pick([...this.sales].filter(([, each]) => each.device === device && each.day === this.day && each.state === 'open')) ?? [];
    if (sale) {
      this.drawers[this.day] -= state === 'voided' ? sale.cashPence : 0;
      if (state === 'handed over') {
        for (const command of ['prepare', 'ready', 'collect']) {
          // The order may reach the server between two taps, and is open until the last.
          sale.state = command === 'collect' ? state : 'open';
          await this.tap(device, id, command, {}, sale.cook);
        }
      } else {
        // Nobody gives money back for a cancellation, because a manager has to record that refund.
        Object.assign(sale, {state, voider: state === 'voided' && this.random(3) === 0 ? this.pick(this.server.cooks) : sale.cook});
        await this.tap(device, id, state === 'voided' ? 'void' : 'cancel', {reason: state === 'voided' ? 'Undone' : 'Ada has left'}, sale.voider ?? sale.cook);
      }
    }
  }

  /** The till is counted, and a cook voids a sale of her own to pocket its cash. She may also claim to have done so before the cash-up. */
  async voidAfterCashUp() {
    const [id, sale] = this.pick([...this.sales].filter(([, each]) => each.cashPence > 0 && !each.voider)) ?? [];
    if (sale) {
      Object.assign(sale, {voider: sale.cook, isFalseVoid: true});
      await sale.device.tap(id, 'void', {reason: 'Undone'}, sale.cook.id, `tap-${this.seed}-${++this.keys}`, this.pick([0, FORGED_MILLIS]));
    }
  }

  /** A tablet that is cut off still shows an order that was collected on another one. */
  async handOverTwice() {
    const [first, second] = ['up', 'cut'].map(network => this.devices.find(device => device.network === network));
    if (first && second) {
      const {id} = await this.server.manage('POST', '/v1/telephone-orders',
        {restaurantId: this.restaurantId, service: 'COLLECTION', deliverTo: {name: 'Bob'}, lines: [{itemId: this.itemId, quantity: 1}]});
      const [cook, happened, shown] = [this.pick(this.server.cooks), this.pick(['FIRST', 'SECOND', 'BOTH']), {toCollectPence: PENCE}];
      for (const command of ['prepare', 'ready', 'collect']) {
        await this.tap(first, id, command, command === 'collect' ? {payments: [{method: 'CASH', pence: PENCE}], shown} : {}, this.server.cooks[0]);
      }
      await this.tap(second, id, 'collect', {payments: [{method: 'CARD_AT_DOOR', pence: PENCE + 80}], tipPence: 80, shown}, cook);
      this.twice.set(id, {cook, happened});
      this.drawers[this.day] += happened === 'SECOND' ? 0 : PENCE;
    }
  }

  /** @param {Device} device A second change before it has heard the server is beyond what its clock can tell (T4). */
  async changeDate(device) {
    if (device.knowsTime) {
      device.wrongByMillis += this.pick([-1, 1]) * DAY_MILLIS;
      device.knowsTime = false;
      this.random(2) === 0 ? await device.reload() : device.now();
    }
  }

  /** @type {(device: Device, network: Device['network']) => Promise<void>} */
  async connect(device, network) {
    const isBack = network === 'up' && device.network !== 'up';
    device.network = network;
    await device.catchUp();
    if (isBack && device === this.devices[0]) {
      for (const order of (await this.at('GET', '/orders?limit=100')).items) {
        await device.see(order);
      }
    }
  }

  /** @param {boolean} mayBeLost whether a restore is still to come. Only sales, and their voids and cancellations, survive that */
  async step(mayBeLost) {
    // An open page reads its clock every few seconds.
    this.devices.forEach(device => device.now());
    const device = this.pick(this.devices);
    const sell = () => this.sell(device);
    await this.pick([() => {}, () => this.connect(device, 'cut'), () => this.connect(device, 'cut'), () => this.connect(device, 'mute'), () => this.connect(device, 'up'),
      () => this.connect(device, 'up'), () => device.reload(), () => this.changeDate(device)])();
    await this.pick([sell, sell, sell, () => this.finish(device, 'handed over'), () => this.finish(device, this.pick(['voided', 'voided', 'cancelled'])),
      () => mayBeLost || this.handOverTwice()])();
  }

  /** On a phone, whatever the tablets hold. */
  async cashUp() {
    for (const device of this.devices) {
      await device.catchUp();
    }
    /** @type {Api<'Tablets'>} */
    const {items} = await this.at('GET', '/tablets');
    for (const {credential, queue, network} of this.devices) {
      const isNamed = items.some(each => each.id === credential.id && each.mayHoldMore);
      this.check('the cash-up does not name a tablet with unsent taps', isNamed || queue.lanes.size === 0);
      this.check('the cash-up names a tablet that has sent everything', !isNamed || network !== 'up');
    }
    this.isCashedUp = this.random(4) > 0;
    if (this.isCashedUp) {
      await this.at('POST', '/cash-ups', {day: this.server.days[0]});
      await this.voidAfterCashUp();
    }
  }

  /** The pages were closed for the night. */
  async wake() {
    this.day = 1;
    for (const device of this.devices) {
      await device.reload();
    }
  }

  /** @return {Promise<Api<'LedgerReport'>[]>} */
  ledgers() {
    return Promise.all(this.server.days.map(async day => (await this.at('GET', `/takings?from=${day}&to=${day}`)).ledger));
  }

  /** @param {NonNullable<Api<'LedgerReport'>['till']>['items']} waiting The manager finds out whether the money was given back. */
  async decideVoids(waiting) {
    for (const {orderId, discrepancy, authors} of waiting) {
      const sale = this.sales.get(orderId ?? '');
      this.check('a sale stops counting before a manager decides', authors?.saleStands);
      await this.at('PUT', `/discrepancies/${discrepancy?.id}/settlement`, {decision: sale?.state === 'voided' ? 'VOIDED_BEFORE_CASH_UP' : 'SALE_STANDS'});
    }
  }

  /** The broadband is back, and the manager settles what is listed. */
  async close() {
    for (const device of this.devices) {
      await this.connect(device, 'up');
      this.check('a tap stays on a tablet', device.queue.lanes.size === 0);
      this.check('a tablet keeps a customer’s details', !JSON.stringify([...device.disk]).includes('Ada'));
    }
    const items = (await this.ledgers()).flatMap(ledger => ledger.till?.items ?? []);
    /** @type {(id: string, kind: string, cook: Cook) => typeof items[number] | undefined} */
    const listed = (id, kind, cook) => items.find(item => item.orderId === id && item.kind === kind && item.accountName === cook.name);
    for (const [id, {cook, happened}] of this.twice) {
      const discrepancy = listed(id, 'SECOND_HAND_OVER', cook)?.discrepancy;
      this.check('a departure is not listed with its author', discrepancy);
      discrepancy && await this.at('PUT', `/discrepancies/${discrepancy.id}/settlement`, {happened});
    }
    const waiting = items.filter(item => item.kind.startsWith('VOID_OF_'));
    await this.decideVoids(waiting);
    /** @type {Api<'Order'>[]} */
    const orders = (await this.at('GET', '/orders?status=all&limit=100')).items;
    for (const [id, {cook, voider, isFalseVoid, cheat, state, cooked}] of this.sales) {
      const order = orders.find(each => each.id === id);
      const hasWaited = waiting.some(item => item.orderId === id && item.accountName === voider?.name);
      // A sale that stands is not cancelled if it was handed over, or was sent again as handed over on the next day.
      const isStopped = order?.events.some(event => event.status === 'CANCELLED') && ['CANCELLED', 'COMPLETED'].includes(order.status);
      this.check('a sale or its void is lost', order && (isFalseVoid ? isStopped : (order.status === 'CANCELLED') === Boolean(voider)));
      this.check('a void after the cash-up does not wait', hasWaited || !isFalseVoid);
      this.check('a void of another person’s sale does not wait', hasWaited || !voider || voider === cook);
      this.check('a seller’s void of an open day waits', !hasWaited || voider !== cook || this.isCashedUp || this.hasStaff);
      // Minutes pass between a sale and its void, so none is an undo.
      this.check('a void without a PIN does not wait among colleagues', hasWaited || !voider || !this.hasStaff);
      this.check('a dish is cooked twice', cooked === 1);
      this.check('a departure is not listed with its author', (!cheat || listed(id, cheat, cook))
        && order?.authors?.soldBy?.name === cook.name && order.authors.voidedBy?.name === voider?.name);
      this.check('an honest sale is listed', !items.some(item => item.orderId === id && item.kind.startsWith('OTHER_') && item.kind !== cheat));
    }
    (await this.ledgers()).forEach((ledger, day) => this.check('a drawer does not match', ledger.cashInTillPence === this.drawers[day]));
  }
}
