// @ts-check
// How far the dishes of an order are, as Cooking.java defines it. A dish's step only rises: 0 waits, an odd step is being cooked, and any
// other is done. These functions are pure and import nothing.

/**
 * @typedef {Api<'Order'>} Order
 * @typedef {Record<string, number>} Steps by the dishes' names
 *
 * @typedef {object} Dish a line of an order, or a part of a meal deal
 * @property {string} name as the API's marks name it
 * @property {string} itemId
 * @property {number} line its place in the order's lines
 * @property {number} [part] its place in the deal
 * @property {number} [station] as the order has recorded it
 * @property {boolean} isLeft false if it has been removed
 * @property {number} step
 */

const STARTED = 1;
const DONE = 2;

/** @type {(order: Pick<Order, 'status'>) => boolean} From its acceptance until the food leaves. */
export const isInKitchen = ({status}) => ['ACCEPTED', 'PREPARING', 'READY'].includes(status);

/** @type {(step: number) => boolean} */
export const isDone = step => step >= DONE && step % 2 === 0;

/** @type {(step: number) => number} */
const finished = step => Math.max(DONE, step + (step % 2));

/** @type {(order: Pick<Order, 'lines' | 'amendments'>) => string[]} A name stays the same when concurrent amendments move the lines. */
export function lineNames({lines, amendments = []}) {
  const names = lines.map((_, place) => String(place));
  amendments.forEach(({id, lines: places}) => places.forEach((place, index) => (names[place] = `${id}:${index}`)));
  return names;
}

/** @type {(order: Order) => Dish[]} */
export function dishesOf(order) {
  const names = lineNames(order);
  /** @param {string} name */
  const stepOf = name => {
    const step = order.cooking?.steps[name] ?? 0;
    return order.status === 'READY' ? finished(step) : step;
  };
  return order.lines.flatMap(({itemId, quantity, parts = [], kitchen}, line) => [
    {name: names[line], itemId, line, station: kitchen?.station, isLeft: quantity > 0, step: stepOf(names[line])},
    ...parts.map((each, part) => {
      const name = `${names[line]}.${part}`;
      return {
        name,
        itemId: each.itemId,
        line,
        part,
        station: kitchen?.partStations?.[part],
        isLeft: quantity > 0 && !each.removed,
        step: stepOf(name),
      };
    }),
  ]);
}

/** @type {(dishes: Dish[]) => 'waiting' | 'cooking' | 'done'} A dish that is added to finished ones waits. */
export function stateOf(dishes) {
  const open = dishes.filter(({step}) => !isDone(step));
  return open.length === 0 ? 'done' : open.some(({step}) => step > 0) ? 'cooking' : 'waiting';
}

/** @type {(dishes: Dish[], next: (step: number) => number) => Steps} Only the dishes whose steps rise. */
const raised = (dishes, next) => Object.fromEntries(dishes.filter(({step}) => next(step) > step).map(({name, step}) => [name, next(step)]));

/** @type {(dishes: Dish[]) => Steps} */
export const toStart = dishes => raised(dishes, () => STARTED);

/** @type {(dishes: Dish[]) => Steps} */
export const toFinish = dishes => raised(dishes, finished);

/** @type {(dishes: Dish[]) => Steps} */
export const toReopen = dishes => raised(dishes, step => (isDone(step) ? step + 1 : step));

/** @type {(order: Order, marks: Steps) => Order} The order once the server has these marks. Only the server makes it ready. */
export function withSteps(order, marks) {
  if (!isInKitchen(order)) {
    return order;
  }
  const dishes = dishesOf(order);
  if (dishes.every(({name, step}) => (marks[name] ?? 0) <= step)) {
    return order;
  }
  const steps = Object.fromEntries(dishes.map(({name, step}) => [name, Math.max(step, marks[name] ?? 0)]));
  return {...order, status: 'PREPARING', cooking: {steps, ...(wasReady(order) && {reopened: true})}};
}

/** @type {(order: Order) => boolean} Whether it is ready, or reopened. In both cases an online payment is taken. */
export const wasReady = ({status, cooking}) => status === 'READY' || Boolean(cooking?.reopened);
