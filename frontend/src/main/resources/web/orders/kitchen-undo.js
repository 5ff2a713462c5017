// @ts-check
// Sends a kitchen's commands through the queue. A move on the board is held back for some seconds, so that a wrong tap can be undone.

import {AFTER, after as afterTap} from '../offline/expected.js';
import {waitingIn} from '../offline/queue-rules.js';
import {isStalled, isUndoable, laneOf, onQueue, press, pressAndWait, tabletAt, tapOf, undo} from '../offline/queue.js';
import {isPaidAtCounter} from '../payments/due.js';
import {authorId, isOwnSale, worksAlone} from '../pins/author.js';
import {approval, hasAuthor} from '../pins/sign-in.js';
import {printerSettings} from '../printing/printer.js';
import {actsAsTablet, get} from '../shared/api.js';
import {dishesOf} from '../shared/dish-steps.js';
import {button, complaint, fill} from '../shared/dom.js';
import {isAvailable} from '../shared/features.js';
import {isOffline} from '../shared/frontends.js';
import {t} from '../shared/i18n.js';
import {may} from '../shared/rights.js';
import {ID_FAILED} from './id-check.js';

const UNDO_MILLIS = 4_000;
const MOVES = ['accept', 'prepare', 'mark', 'ready', 'pick-up', 'collect', 'deliver'];
const REMOVALS = ['shorten', ID_FAILED];
/** @type {Record<string, string[]>} What the server wants to hear before an order in this status is collected. */
const STEPS_LEFT = {ACCEPTED: ['prepare', 'ready'], PREPARING: ['ready']};

/** @typedef {(name: string, body?: object | (() => object), seen?: import('../payments/hand-over.js').Seen) => Promise<boolean>} Command */

/** @type {(move: string) => number} The cook waits for the ticket, and paper cannot be undone. */
const holdFor = move => move === 'accept' && printerSettings().kinds.includes('kitchen') ? 0 : UNDO_MILLIS;

/** @param {object | (() => object)} body */
const made = body => typeof body === 'function' ? body() : body;

/** @type {(order: Api<'Order'>) => Api<'ReadyRequest'>} It names what the screen shows, so the tap finishes nothing that is added or sent back before it arrives. */
export const readyRequest = order => !isAvailable('stations') ? {} : {
  amendments: (order.amendments ?? []).map(({id}) => id),
  steps: Object.fromEntries(dishesOf(order).flatMap(({name, step}) => step > 0 ? [[name, step]] : [])),
};

/**
 * Asks who voids or cancels a paid sale on a paired tablet, and for the PIN of its seller or of a manager (T9).
 *
 * @type {(order: Api<'Order'>) => ReturnType<typeof approval>} waits if the tap goes into the queue, and the server applies its rule
 */
async function approvalOfVoid(order) {
  if (!await hasAuthor()) {
    return null;
  }
  if (worksAlone() && isOwnSale(order)) {
    return {waits: true};
  }
  const canShowWho = actsAsTablet() || ((isOwnSale(order) || may('MANAGE', order.restaurantId)) && !isOffline());
  return canShowWho ? approval({sellerId: order.payment?.door?.soldBy, later: t('Stop the order, and let a manager decide later')}) : {waits: true};
}

/** @type {(order: Api<'Order'>) => Promise<object | null>} The same for removing dishes. Gives options for the request; null if staff have gone back. */
async function approvalOfRemoval(order) {
  if (!await hasAuthor()) {
    return null;
  }
  const later = isAvailable('waitingRemovals') ? t('Leave the dishes out, and let a manager decide later') : undefined;
  const approved = await approval({sellerId: order.payment?.door?.soldBy, later});
  return approved?.waits ? {tap: {author: authorId()}} : approved;
}

/**
 * Queues the commands that work without a connection, and does not hold them back.
 *
 * @param {Api<'Order'>} order
 * @param {(name: string, body: object, approved?: object) => Promise<Api<'Order'> | false>} atOnce sends the others
 * @param {HTMLElement} said
 * @param {(order: Api<'Order'>) => void} [changed] gets the order, if a command was refused because that has changed
 * @return {Command} true if the command is done or waits
 */
export const queued = (order, atOnce, said, changed) => async (name, body = {}, seen = undefined) => {
  if (REMOVALS.includes(name) && isPaidAtCounter(order) && actsAsTablet() && !worksAlone()) {
    const approved = await approvalOfRemoval(order);
    return Boolean(approved && await atOnce(name, body, approved));
  }
  const endsSale = name === 'void' || (name === 'cancel' && isPaidAtCounter(order));
  if (endsSale && tabletAt(order.restaurantId)) {
    const approved = await approvalOfVoid(order);
    if (!approved) {
      return false;
    }
    if (!approved.waits) {
      const answer = await atOnce(name, body, approved);
      if (!answer || answer.authors?.saleStands) {
        return Boolean(answer);
      }
      // The same tap now follows without the PIN. It changes nothing, but the log can send it again after a restore (T5).
    }
  } else if ((name === 'void' && actsAsTablet() && !isOwnSale(order)) || (!(name in AFTER) && !['hand-over', 'mark'].includes(name))) {
    return Boolean(await atOnce(name, body));
  }
  try {
    await pressAndWait(order, {...tapOf(name, made(body)), seen, isAnswered: true, endsSale});
    fill(said);
    return true;
  } catch (problem) {
    if (/** @type {{code: string}} */ (problem).code === 'ORDER_CHANGED') {
      await get(`/v1/orders/${encodeURIComponent(order.id)}`).then(changed, () => {});
    }
    fill(said, complaint(problem));
    return false;
  }
};

/**
 * While a move waits, the card offers the next one, so that nobody has to wait for it.
 *
 * @param {Api<'Order'>} first
 * @param {Command} other sends the commands that are no moves
 * @param {HTMLElement} said
 * @param {AbortSignal} leaving
 * @param {() => void} changed
 */
export function undoable(first, other, said, leaving, changed) {
  const {id} = first;
  const element = button(t('Undo'), () => undo(id), {class: 'undo', 'data-do': 'undo', hidden: !isUndoable(id)});
  /** @type {Api<'Order'> | undefined} The stream can be slower than the answer. */
  let answered;
  onQueue((which, {answer, problem}) => {
    if (which === id) {
      answered = answer ?? answered;
      element.hidden = !isUndoable(id);
      (answer || problem) && fill(said, problem && complaint(problem));
      changed();
    }
  }, leaving);
  /** @type {(order: Api<'Order'>) => Api<'Order'>} Nobody must cook an order that is going to expire. */
  const expected = order => {
    const moves = order.status === 'PLACED' && isStalled(id) ? [] : waitingIn(laneOf(id)).filter(tap => MOVES.includes(tap.command));
    return moves.reduce(afterTap, answered && answered.events.length > order.events.length ? answered : order);
  };
  /** @type {(skipped: {step: string, body: object}[]) => Command} */
  const after = skipped => async (name, body = {}, seen = undefined) => {
    if (!MOVES.includes(name)) {
      return other(name, body);
    }
    fill(said);
    const last = {...tapOf(name, made(body), holdFor(name)), seen};
    const taps = [...skipped.filter(({step}) => step !== name).map(each => ({...tapOf(each.step, each.body), at: last.at, heldUntil: last.heldUntil})), last];
    try {
      for (const tap of taps) {
        await press(first, tap === taps[0] ? tap : {...tap, isContinuation: true});
      }
      return true;
    } catch (problem) {
      fill(said, complaint(problem));
      return false;
    }
  };
  /** @type {(order: Api<'Order'>) => Command} For "ready" and "collect": also sends the steps that the cook has skipped. */
  const finishing = order => after((STEPS_LEFT[order.status] ?? []).map(step => ({step, body: step === 'ready' ? readyRequest(order) : {}})));
  return {element, command: after([]), finishing, expected};
}
