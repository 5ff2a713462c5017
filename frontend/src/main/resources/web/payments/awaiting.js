// The panel for an order that is awaiting online payment. It sends the customer to Stripe, checks the result on their return,
// and offers payment at the door instead.

import {get, newKey, post} from '../shared/api.js';
import {button, complaint, fill, h, notice} from '../shared/dom.js';
import {clock, money} from '../shared/format.js';
import {t, tParts} from '../shared/i18n.js';
import {progress} from '../shared/router.js';
import {atTheDoor, METHOD_LABELS, playgroundNotice, whereAndHow} from './methods.js';

/** So long the page only waits: for Stripe's page, or for word of a payment. Then it offers the ways to pay. */
const PATIENCE_MILLIS = 9_000;

/** The address comes from outside, so nothing but a web page is opened. */
const pageOf = order => /^https?:\/\//i.test(order.payment?.url ?? '') ? order.payment.url : null;

const cameByBack = () => performance.getEntriesByType('navigation')[0]?.type === 'back_forward';

/**
 * Returns an element with show(order). It is hidden unless the order waits.
 *
 * @param isNew whether this page has just placed the order. Only then does it go to Stripe unasked, so Back never bounces
 * @param hasReturned whether Stripe's page has sent the customer here, who has then probably paid
 * @param changed is called with the order after the customer has chosen the door
 */
export function awaitingPanel(first, {isNew, hasReturned, changed, leaving}) {
  const path = `/v1/orders/${encodeURIComponent(first.id)}`;
  const state = h('div');
  const online = h('p', {class: 'actions'});
  const door = h('div');
  const said = h('div', {'aria-live': 'assertive'});
  const element = h('div', {id: 'awaiting'});
  let now = first;
  /** opening, checking or offering */
  let phase = isNew ? 'opening' : hasReturned && pageOf(first) && !cameByBack() ? 'checking' : 'offering';
  let shown = '';
  let takesDoor = true;
  // Stripe's page can come after the wait is over. It still opens by itself, unless the customer has begun to do something else.
  let goesOn = isNew;
  window.addEventListener('click', () => (goesOn = goesOn && phase === 'opening'), {signal: leaving});
  element.show = order => {
    now = order;
    element.hidden = order.status !== 'AWAITING_PAYMENT';
    const url = element.hidden ? null : pageOf(order);
    if (url && goesOn && !leaving.aborted) {
      goesOn = false;
      phase = 'offering';
      location.assign(url);
    }
    const which = `${element.hidden} ${phase} ${url} ${takesDoor}`;
    if (shown !== which && !element.hidden) {
      fill(state, words(order, phase, url, hasReturned, takesDoor));
      fill(online, phase === 'offering' && url && h('a', {href: url, class: 'button main', id: 'pay-now'}, t('Pay now: {{amount}}', {amount: money(order.totalPence)})));
      door.hidden = phase !== 'offering';
    }
    shown = which;
  };
  if (first.status === 'AWAITING_PAYMENT') {
    // The stream brings the result. If this call fails, the cluster asks Stripe by itself a little later.
    const check = () => post(`${path}/payment/check`, {}, {signal: leaving}).catch(() => {});
    isNew || check();
    // Back can show the page as it was left, without loading it.
    window.addEventListener('pageshow', event => event.persisted && !element.hidden && check(), {signal: leaving});
    const timer = setTimeout(() => {
      phase = 'offering';
      element.show(now);
    }, PATIENCE_MILLIS);
    leaving.addEventListener('abort', () => clearTimeout(timer), {once: true});
    first.test || doorMethods(first, leaving).then(methods => {
      fill(door, h('p', {class: 'actions'}, methods.map(method => doorButton(path, first.service, method, said, changed))));
      takesDoor = methods.length > 0;
      element.show(now);
    });
    fill(element, playgroundNotice(), state, online, door, said);
  }
  return element;
}

function words(order, phase, url, hasReturned, takesDoor) {
  return [
    phase === 'opening' && progress(t('Opening the payment page…')),
    // Stripe does not say why it sends a customer back. Its page takes no second payment, so the way there is open at once.
    phase === 'checking' && [progress(t('Checking your payment…')),
      h('p', {class: 'actions'}, t('Was your card declined?'), h('a', {href: url, class: 'button', id: 'pay-again'}, t('Try another card')))],
    phase === 'offering' && url && hasReturned
      && notice('warn', h('p', {id: 'not-received'}, t('We have not received your payment. If your card was declined, try another card or another way to pay.'))),
    phase === 'offering' && !url
      && notice('warn', h('p', {id: 'no-page'}, order.test ? t('Stripe has not opened a payment page yet. You can wait here, or test the connection in the office.')
        : takesDoor ? t('Online payment is unavailable at the moment. You can wait here, or pay {{how}} instead.', {how: whereAndHow(order.service)})
          : t('Online payment is unavailable at the moment. You can wait here, or call the restaurant.'))),
    phase !== 'checking' && h('p', {}, tParts('This order has not been sent to the restaurant yet. Pay by {{time}} or it will expire.',
      {time: h('time', {datetime: order.payment.payBy}, clock(order.payment.payBy))}),
      phase === 'offering' && url && [' ', t('If you have just paid, wait here: you will not be charged twice.')]),
  ];
}

/** If the ways cannot be read, both are offered: the cluster refuses one that the restaurant does not take. */
const doorMethods = (order, signal) => get(`/v1/restaurants/${encodeURIComponent(order.restaurantId)}/payments`, {signal})
  .then(({methods}) => methods, () => Object.keys(METHOD_LABELS)).then(atTheDoor);

function doorButton(path, service, method, said, changed) {
  const key = newKey();
  return button(t('Pay {{how}}', {how: whereAndHow(service, method)}), () => post(`${path}/pay-at-door`, {method}, {key}).then(changed,
    problem => fill(said, complaint(problem))), {'data-door': method});
}
