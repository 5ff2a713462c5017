// @ts-check
// Sends an order that staff have entered. The request is stored with its idempotency key until the response arrives, so a lost
// response or a reload repeats the same order.

import {paymentsText} from '../payments/in-person.js';
import {shownOf} from '../payments/shown.js';
import {get, newKey, post} from '../shared/api.js';
import {button, confirmed, h, notice, trying} from '../shared/dom.js';
import {dishName, money, timeSpan} from '../shared/format.js';
import {t, tParts} from '../shared/i18n.js';
import {address} from '../shared/router.js';
import {forget, read, write} from '../shared/store.js';
import {basketNow, empty, keep} from './basket.js';
import {named} from './checkout.js';
import {printOrder} from './kitchen-print.js';
import {rememberSale} from './staff-often-sold.js';

/** @typedef {{message: string, isOpen?: boolean, retryable?: boolean, wasOpen?: boolean, document?: {pointer?: string, issues?: Api<'QuoteIssue'>[]}}} Refusal */

const SENT = 'caller-sent';
const UNDO_MILLIS = 15_000;

/** @type {HTMLElement | null} What has become of the last order, to be shown once. */
let outcome = null;

export const hasOutcome = () => outcome !== null;

export function takeOutcome() {
  const told = outcome;
  outcome = null;
  return told;
}

/** Whether an order is on its way, perhaps from another tab. */
export const isSending = () => Boolean(read(SENT));

/**
 * Returns the refusal; null if the order is placed, or if that is not known yet.
 *
 * @param {string} path
 * @param {object} body
 * @param {number} changePence what the customer gets back
 */
export function sendOrder(path, body, changePence) {
  write(SENT, {key: newKey(), path, body, changePence, basket: basketNow()});
  return send(false);
}

/** @type {(mayBePlaced: boolean) => Promise<Refusal | null>} */
async function send(mayBePlaced) {
  const sent = read(SENT);
  let isOpen = mayBePlaced;
  try {
    if (sent) {
      // An earlier release stored no path.
      const made = await post(sent.path ?? '/v1/telephone-orders', sent.body,
        {key: sent.key, waiting: (/** @type {Refusal} */ problem) => (isOpen = isOpen || Boolean(problem.isOpen))});
      outcome = placed(made, sent.changePence, sent.basket);
      if (read(SENT)?.key === sent.key) {
        rememberSale(made);
        forgetOrder();
      }
    }
    return null;
  } catch (thrown) {
    const problem = /** @type {Refusal} */ (thrown);
    // A temporary refusal says nothing about earlier tries.
    if (problem.isOpen || (isOpen && problem.retryable)) {
      return null;
    }
    forget(SENT);
    return Object.assign(problem, {wasOpen: isOpen});
  }
}

export function forgetOrder() {
  ['caller', SENT].forEach(forget);
  empty();
}

/** @param {Api<'Order'>} order */
function totalAndTime({totalPence, arrival, atCounter, payment}) {
  if (atCounter) {
    return `${t('Paid {{amount}}', {amount: money(payment?.collectedPence ?? totalPence)})}.`;
  }
  if (!arrival) {
    return `${money(totalPence)}.`;
  }
  const values = {total: money(totalPence), time: timeSpan(arrival)};
  return arrival.travelUnknown ? t('{{total}}, expected to leave {{time}}.', values) : t('{{total}}, expected {{time}}.', values);
}

/** @type {(made: Api<'Order'>, changePence: number, basket: object) => HTMLElement} */
const placed = (made, changePence, basket) => notice('good',
  changePence > 0 && h('p', {id: 'change'}, t('Change: {{amount}}', {amount: money(changePence)})),
  h('p', {id: 'placed', 'data-order': made.id}, h('strong', {}, made.status === 'COMPLETED' ? t('Order {{number}} is sold.', {number: made.number})
    : t('Order {{number}} has been accepted.', {number: made.number})), ' ', totalAndTime(made)),
  h('p', {class: 'actions'}, made.payment?.door?.soldBy && undoSale(made, basket), button(t('Print kitchen ticket'), () => printOrder(made, false), {class: 'quiet'}),
    made.atCounter && h('a', {href: `/receipt#${encodeURIComponent(made.id)}`, class: 'button quiet', target: '_blank'}, t('Receipt')),
    h('a', {href: address('inbox', made.restaurantId), class: 'button quiet'}, t('View orders'))));

/**
 * A sale is sent at once, so that a dead tablet cannot lose it. Undoing it is a void, which puts the dishes back into the basket.
 *
 * @param {Api<'Order'>} made
 * @param {object} basket
 */
function undoSale(made, basket) {
  const path = `/v1/orders/${encodeURIComponent(made.id)}`;
  let key = newKey();
  const said = h('span', {role: 'alert'});
  /** @type {(order: Api<'Order'>) => Promise<void>} */
  const voidAs = async order => {
    const values = {number: order.number, payments: paymentsText(order.payments ?? [])};
    if (order !== made && !await confirmed(t('Order {{number}} has changed', values),
      `${order.lines.filter(line => line.quantity > 0).map(line => `${line.quantity} × ${dishName(line)}`).join(', ')}. ${t('Taken: {{payments}}.', values)}`, t('Void sale'), t('Back'))) {
      return;
    }
    try {
      await post(`${path}/void`, {reason: t('Undone at once'), shown: shownOf(order)}, {key});
    } catch (problem) {
      if (/** @type {{code: string}} */ (problem).code !== 'ORDER_CHANGED') {
        throw problem;
      }
      key = newKey();
      return voidAs(await get(path));
    }
    said.closest('.notice').before(notice('warn', h('p', {id: 'undone'}, t('Order {{number}} is voided. If you have taken {{payments}}, give it back.', values))));
    keep(basket);
  };
  const undo = button(t('Undo'), () => trying(said, () => voidAs(made)), {id: 'undo-sale'});
  setTimeout(() => undo.remove(), UNDO_MILLIS);
  return [undo, said];
}

/** @param {Refusal} problem */
export const refusal = problem => notice('bad', h('p', {}, problem.message),
  (problem.document?.issues ?? []).map(issue => h('p', {}, named(issue))),
  problem.wasOpen && h('p', {}, t('An earlier attempt may have gone through. Check under Orders before you enter it again.')));

/** @param {() => void} redraw */
export function unanswered(redraw) {
  const repeat = async () => {
    const problem = await send(true);
    outcome = problem ? refusal(problem) : outcome;
    redraw();
  };
  const stop = () => {
    forget(SENT);
    outcome = refusal({message: t('You stopped retrying this order.'), wasOpen: true});
    redraw();
  };
  const name = read(SENT).body.deliverTo?.name;
  return notice('warn',
    h('p', {id: 'unanswered'}, name
      ? tParts('We could not confirm that the order for {{name}} was placed. It is safe to try again: it will not be placed twice.', {name: h('bdi', {}, name)})
      : t('We could not confirm that this went through. Try again: it will not be done twice.')),
    h('p', {class: 'actions'}, button(t('Try again'), repeat, {class: 'main', id: 'repeat'}), button(t('Stop trying'), stop, {class: 'quiet'})));
}
