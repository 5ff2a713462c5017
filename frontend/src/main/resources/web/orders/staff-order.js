// @ts-check
// The view in which staff enter an order: at the counter, for a table, or for a caller.

import {hasNamedAreas} from '../places/address.js';
import {ask, get} from '../shared/api.js';
import {button, checkbox, complaint, confirmed, fill, h, notice, submitted} from '../shared/dom.js';
import {money, timeSpan} from '../shared/format.js';
import {region, t} from '../shared/i18n.js';
import {learnFacts, lineList} from './basket-lines.js';
import {basketNow, keepBasketAs, limitBy, linesOf, onBasket} from './basket.js';
import {named, sums} from './checkout.js';
import {takeBoth, takeCard, takeCash} from './counter-payment.js';
import {callerForm} from './kitchen-caller.js';
import {profileOf} from './shop-reads.js';
import {dishGrid} from './staff-dishes.js';
import {needsNoKitchen} from './staff-often-sold.js';
import {regularOf} from './staff-regular.js';
import {forgetOrder, hasOutcome, isSending, refusal, sendOrder, takeOutcome, unanswered} from './staff-sending.js';

/** @type {Record<string, string>} */
const WAIVED = {BELOW_MINIMUM: t('This is below your minimum order for delivery.'), CLOSED: t('You are closed or paused for online orders at this time.')};

// Apart from the basket that the cook may have as a customer.
keepBasketAs('caller-basket');

/** @typedef {(restaurantId: string, said: HTMLElement) => HTMLElement} TillButton */

/**
 * @param {{name: string, argument: string, leaving: AbortSignal, again: () => void}} context
 * @param {TillButton} moveCash
 */
export async function staffOrderView({name, argument: id, leaving, again}, moveCash) {
  const redraw = () => leaving.aborted || again();
  const title = h('h1', {class: 'unseen'}, t('New order'));
  if (isSending()) {
    return [title, unanswered(redraw)];
  }
  const path = `/v1/restaurants/${encodeURIComponent(id)}`;
  // The customer needs the number of an order that is placed, even if the menu cannot be read now.
  const found = await Promise.all([get(path), get(`${path}/menu`), get(`${path}/payments`)]).catch(problem => hasOutcome() ? null : Promise.reject(problem));
  const told = takeOutcome();
  window.scrollTo(0, 0);
  if (!found) {
    return [title, told, button(t('Next order'), redraw)];
  }
  const [restaurant, menu, {cashStepPence = 1}] = found;
  limitBy(menu);
  const customer = callerForm(restaurant.services, name === 'telephone' ? 'TELEPHONE' : 'COUNTER');
  const dishes = dishGrid(restaurant, menu, customer.service, leaving);
  customer.onChange(dishes.followService);
  customer.fieldOf('name').after(regularOf(restaurant, customer, dishes.menu, leaving));
  if (hasNamedAreas) {
    profileOf(restaurant).then((/** @type {{outcodes?: string[]}} */ {outcodes}) => customer.offerAreas(outcodes ?? []));
  }
  return [title, h('div', {class: 'staff-order'}, dishes, orderForm(restaurant.id, cashStepPence, customer, told, leaving, redraw, moveCash))];
}

/**
 * @param {string} restaurantId
 * @param {number} cashStep
 * @param {ReturnType<typeof callerForm>} customer
 * @param {HTMLElement | null} told what has become of the last order
 * @param {AbortSignal} leaving
 * @param {() => void} redraw
 * @param {TillButton} moveCash
 */
function orderForm(restaurantId, cashStep, customer, told, leaving, redraw, moveCash) {
  const lines = h('section', {class: 'panel basket'});
  const price = h('div', {id: 'price', 'aria-live': 'polite'});
  const said = h('div', {id: 'said'});
  const total = h('strong', {id: 'to-pay'});
  const basket = () => basketNow()?.restaurantId === restaurantId ? basketNow() : {lines: []};
  const path = () => customer.isInPerson() ? '/v1/counter-orders' : '/v1/telephone-orders';
  const request = () => ({restaurantId, lines: linesOf(basket()), ...customer.priced()});
  /** @type {Promise<number | null>} The total of the newest quote; null if the order cannot be placed. */
  let quoted = Promise.resolve(null);
  let turn = 0;
  const askPrice = async () => {
    const mine = ++turn;
    total.textContent = '';
    try {
      const priced = basket().lines.length > 0 && await ask(`${path()}/quotes`, request(), {signal: leaving});
      const totalPence = priced && priced.quote.orderable ? priced.quote.totalPence : null;
      if (mine === turn) {
        total.textContent = totalPence === null ? '' : money(totalPence);
        priced && customer.offerMethods(priced.quote.paymentMethods ?? []);
        fill(price, priced && shownPrice(restaurantId, priced, customer));
      }
      return totalPence;
    } catch (problem) {
      mine === turn && fill(price, complaint(problem));
      return null;
    }
  };
  const quote = () => (quoted = askPrice());
  /** @type {(more: object, changePence?: number) => Promise<void>} */
  const place = async (more, changePence = 0) => {
    if (isSending()) {
      redraw();
      return;
    }
    const sending = sendOrder(path(), {...request(), ...customer.rest(), ...more}, changePence);
    fill(said, notice('info', h('p', {}, t('Placing order…'))));
    all.disabled = true;
    const problem = await sending;
    all.disabled = false;
    if (!problem) {
      redraw();
      return;
    }
    fill(said, refusal(problem), customer.isInPerson() && notice('warn', h('p', {}, t('The payment is not recorded. Correct the order, or give the money back.'))));
    const wrong = customer.fieldOf(problem.document?.pointer);
    wrong?.say(problem.message);
    (wrong?.input ?? (customer.isInPerson() ? cash : accept)).focus();
    (wrong ?? said).scrollIntoView({block: 'center'});
    quote();
  };
  const placeForCaller = async () => {
    // Until a price is shown, the cook has told the caller none.
    const totalPence = total.textContent ? await quoted : null;
    await place(totalPence === null ? {} : {expectedTotalPence: totalPence});
  };
  const handedOver = checkbox(t('Handed over now: nothing for the kitchen'), {id: 'handed-over'});
  /** @param {'CASH' | 'CARD_AT_DOOR' | null} paymentMethod null for both */
  const takePayment = async paymentMethod => {
    const totalPence = await quoted ?? await quote();
    if (totalPence === null) {
      basket().lines.length === 0 && fill(price, notice('info', h('p', {}, t('Add a dish first.'))));
      price.scrollIntoView({block: 'center'});
    } else if (form.reportValidity()) {
      const payments = paymentMethod ? undefined : await takeBoth(totalPence, cashStep);
      const changePence = paymentMethod === 'CASH' ? await takeCash(totalPence, cashStep) : (paymentMethod ? await takeCard(totalPence) : payments) ? 0 : null;
      const paid = {...(paymentMethod ? {paymentMethod} : {payments}), ...(handedOver.input.checked && {handedOver: true})};
      changePence === null || await place({...paid, expectedTotalPence: totalPence}, changePence);
    }
  };
  const clear = async () => {
    if (await confirmed(t('Start again?'), t('The dishes and the customer’s details will be cleared.'), t('Start again'), t('Keep them'))) {
      forgetOrder();
      redraw();
    }
  };
  const accept = h('button', {type: 'submit', class: 'main', id: 'place'}, t('Place order_telephone'));
  const cash = button(t('Cash'), () => takePayment('CASH'), {class: 'main', id: 'pay-cash'});
  const card = button(t('Card'), () => takePayment('CARD_AT_DOOR'), {class: 'main', id: 'pay-card'});
  const both = button(t('Cash and card'), () => takePayment(null), {class: 'quiet', id: 'pay-both'});
  const uncertified = region.unsupported?.includes('CERTIFIED_TILLS') && h('p', {class: 'hint', id: 'not-certified'},
    t('Grapevine is not a certified till. Where the law requires one, also record this sale in yours.'));
  const all = h('fieldset', {class: 'bare'}, customer.channels, told, customer.element, lines, price, said, customer.extras,
    h('p', {class: 'actions'}, both, button(t('Start again'), clear, {class: 'quiet'}), moveCash(restaurantId, said)),
    h('div', {class: 'placing'}, uncertified, handedOver, h('p', {class: 'actions'}, accept, cash, card, total)));
  const form = h('form', {onsubmit: submitted(() => customer.isInPerson() || placeForCaller())}, all);
  const arrange = () => {
    accept.hidden = customer.isInPerson();
    [cash, card, both, handedOver, uncertified].forEach(each => each && (each.hidden = !customer.isInPerson()));
    quote();
  };
  const show = () => {
    basket().lines.length > 0 && told?.remove();
    handedOver.input.checked = needsNoKitchen(restaurantId, basket().lines);
    fill(lines, h('h2', {tabindex: -1}, t('Dishes')), basket().lines.length > 0 ? lineList(basket(), () => {}, true) : h('p', {class: 'soft'}, t('None yet.')));
    arrange();
  };
  customer.onChange(arrange);
  onBasket(show, leaving);
  show();
  return form;
}

/**
 * @param {string} restaurantId
 * @param {{quote: Api<'Quote'>, waived: Api<'QuoteIssue'>[]}} priced
 * @param {ReturnType<typeof callerForm>} customer
 */
function shownPrice(restaurantId, {quote, waived}, customer) {
  learnFacts(restaurantId, quote);
  const lacksPostcode = quote.issues.some(({code}) => code === 'POSTCODE_REQUIRED');
  const {arrival} = quote;
  return [
    quote.issues.map(issue => issue.code === 'POSTCODE_REQUIRED'
      ? h('p', {}, hasNamedAreas ? t('Choose the area to get the price.') : t('Enter the postcode to get the price.')) : notice('bad', h('p', {}, named(issue)))),
    waived.map(issue => notice('warn', h('p', {}, WAIVED[issue.code] ?? issue.detail, ' ', t('You can still take the order.')))),
    quote.ageConfirmationRequired && notice('info', h('p', {},
      customer.isInPerson() ? t('Some items are for adults only. Check the customer’s age.') : t('Some items are for adults only. Tell the caller to have ID ready.'))),
    !lacksPostcode && sums(quote, customer.service()),
    quote.orderable && arrival && !customer.isInPerson() && h('p', {},
      arrival.travelUnknown ? t('Expected to leave {{time}}.', {time: timeSpan(arrival)}) : t('Expected {{time}}.', {time: timeSpan(arrival)})),
  ];
}
