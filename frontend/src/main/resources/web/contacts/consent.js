// @ts-check
// How a customer agrees to a restaurant's news, and withdraws. The agreement is sent after the order, so that it cannot hold the
// order up. It stays in this browser until the server has it.

import {get, post, put} from '../shared/api.js';
import {button, checkbox, complaint, field, fill, h, notice, trying} from '../shared/dom.js';
import {fullDate} from '../shared/format.js';
import {t, tParts} from '../shared/i18n.js';
import {forget, read, write} from '../shared/store.js';
import {ADDRESS} from './email.js';

/** @typedef {{restaurantId: string, email: string, atMillis: number, orderId?: string}} Unsent */

/** @type {() => Unsent | null} */
const unsent = () => read('consent');

/**
 * The checkout's email field, followed by the box if the restaurant has one. Its save() says whether the order can go ahead.
 *
 * @param {HTMLElement & {field: ReturnType<typeof field>, save: () => Promise<boolean>}} forOrder hidden if the site sends no email
 * @param {string} restaurantId
 * @param {AbortSignal} signal
 */
export function withConsentBox(forOrder, restaurantId, signal) {
  const own = Object.assign(field(t('Email address'), {id: 'consent-email', ...ADDRESS}), {hidden: true});
  const wording = h('span');
  const showOwn = () => (own.hidden = !box.input.checked || !forOrder.hidden);
  // Firefox would tick it again after a reload.
  const box = checkbox(wording, {id: 'consent', autocomplete: 'off', onchange: showOwn});
  const asked = h('div', {hidden: true}, box, own);
  // Without an answer, the customer is not asked.
  get(`/v1/restaurants/${encodeURIComponent(restaurantId)}/consent-box`, {signal}).then((/** @type {Api<'ConsentBox'>} */ found) => {
    wording.textContent = found.wording;
    asked.hidden = !found.on;
  }, () => {});
  const save = async () => {
    const given = forOrder.hidden || !own.hidden ? own : forOrder.field;
    own.say('');
    if (!await forOrder.save()) {
      return false;
    }
    const email = given.input.value.trim();
    if (box.input.checked && !/\S@\S/.test(email)) {
      given.say(t('Enter your email address to get news, or untick the box.'));
      given.input.focus();
      return false;
    }
    box.input.checked ? write('consent', {restaurantId, email, atMillis: Date.now()}) : forget('consent');
    return true;
  };
  return Object.assign(h('div', {}, forOrder, asked), {save});
}

/** @param {string} orderId of the order that the checkout has just placed */
export function tieConsentTo(orderId) {
  const consent = unsent();
  if (consent && !consent.orderId) {
    write('consent', {...consent, orderId});
  }
}

/**
 * Sends the agreement that was given with this order, and says what became of it. Null if there is none.
 *
 * @param {Api<'Order'>} order
 */
export function consentOutcome(order) {
  const consent = unsent();
  // After "Stop trying", the checkout has never learnt the order's id.
  if (!consent || !(consent.orderId ? consent.orderId === order.id : consent.restaurantId === order.restaurantId && Date.parse(order.placedAt) >= consent.atMillis)) {
    return null;
  }
  const element = h('div', {id: 'consent-outcome', 'aria-live': 'polite'});
  const restaurant = h('bdi', {}, order.restaurantName);
  /** @param {string} email */
  const send = async email => {
    try {
      // The page may be about to leave for Stripe's.
      await put(`/v1/orders/${encodeURIComponent(order.id)}/consent`, {email}, {keepalive: true});
      forget('consent');
      fill(element, h('p', {class: 'soft small'}, tParts('{{restaurant}} may now email you news. You can {{unsubscribe}} at any time.',
        {restaurant, unsubscribe: h('a', {href: '/privacy'}, t('unsubscribe'))})));
    } catch (problem) {
      const again = field(t('Email address'), {id: 'consent-email', ...ADDRESS, value: email});
      fill(element, notice('warn',
        h('p', {}, tParts('We could not confirm that you are on the mailing list of {{restaurant}}. Your order is not affected.', {restaurant})),
        h('p', {class: 'small'}, /** @type {Error} */ (problem).message), again,
        h('p', {}, button(t('Try again'), () => send(again.input.value), {id: 'consent-again'}))));
    }
  };
  send(consent.email);
  return element;
}

/**
 * The lists that the reader is on, each with a button that withdraws. It stays hidden if there are none.
 *
 * @param {AbortSignal} signal
 */
export function ownConsents(signal) {
  const title = h('h2', {tabindex: -1}, t('Mailing lists'));
  const list = h('ul', {class: 'plain'});
  const said = h('div', {'aria-live': 'polite'});
  const element = h('section', {class: 'panel', id: 'consents', hidden: true}, title, list, said);
  /** @param {Api<'OwnConsents'>['items'][number]} consent */
  const item = ({restaurantId, restaurantName, email, at}) => {
    const row = h('li', {class: 'row'},
      h('p', {}, h('strong', {}, h('bdi', {}, restaurantName)), h('br'), email, h('br'), h('span', {class: 'soft small'}, fullDate(at))),
      button(t('Unsubscribe'), () => trying(said, async () => {
        await post('/v1/consents/withdraw', {restaurantId, email});
        row.remove();
        fill(said, notice('good', h('p', {}, t('{{email}} is off the list. If you still get news, use the unsubscribe link in that email.', {email}))));
        title.focus();
      }), {'data-do': 'withdraw'}));
    return row;
  };
  get('/v1/consents', {signal}).then((/** @type {Api<'OwnConsents'>} */ {items}) => {
    fill(list, items.map(item));
    element.hidden = items.length === 0;
  }, problem => {
    fill(said, complaint(problem));
    element.hidden = false;
  });
  return element;
}
