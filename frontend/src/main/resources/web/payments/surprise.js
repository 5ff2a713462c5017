// @ts-check
// Shows what an order has sold, taken and given back after a surprise from Stripe, and lets a manager settle it.

import {amountInput, penceOf, withSymbol} from '../shared/amounts.js';
import {get, newKey, post, withQuery} from '../shared/api.js';
import {button, choiceOf, complaint, field, fill, h, notice, submitted, trying} from '../shared/dom.js';
import {money} from '../shared/format.js';
import {t} from '../shared/i18n.js';

/** @typedef {Api<'SettlementOffer'>} Offer */
/** @typedef {Api<'SettlementChoice'>} Choice */

/** @param {Offer} offer */
function difference({owedPence}) {
  if (owedPence === 0) {
    return t('The customer has received just what your refunds add up to. If they should get more back, choose another price.');
  }
  const amount = money(Math.abs(owedPence));
  return owedPence > 0
    ? t('The customer has received {{amount}} less than your refunds add up to.', {amount})
    : t('The customer has received {{amount}} more than your refunds add up to.', {amount});
}

/** @type {(offer: Offer, choice: Choice) => string} */
function priceWords(offer, {soldPence}) {
  const amount = money(soldPence);
  if (soldPence === offer.soldPence) {
    return t('Keep the price at {{amount}}.', {amount});
  }
  return soldPence < offer.soldPence ? t('Lower the price to {{amount}}.', {amount}) : t('Raise the price to {{amount}}.', {amount});
}

/** @param {Choice} choice */
function dueWords({duePence}) {
  const amount = money(Math.abs(duePence));
  return duePence < 0
    ? t('Then refund {{amount}} of the money from the door, on the order’s page.', {amount})
    : duePence > 0 && t('The customer still has to pay {{amount}}.', {amount});
}

/** @param {Choice} choice */
function moneyWords(choice) {
  const {refundPence} = choice;
  const back = refundPence > 0 && t('Give {{amount}} back.', {amount: money(refundPence)});
  return [back, dueWords(choice)].filter(Boolean).join(' ') || t('No more money moves.');
}

/**
 * Returns the body of the request, or null if the manager has changed their mind.
 *
 * @type {(offer: Offer, choice: Choice) => Promise<Api<'PaymentSettlement'> | null>}
 */
const confirm = (offer, choice) =>
  choiceOf('settle', t('Settle this payment?'), (/** @type {(body: Api<'PaymentSettlement'> | null) => void} */ choose) => {
    const byHand = [
      button(t('Already paid in cash from the till'), () => choose({...choice, method: 'CASH'}), {id: 'settle-cash'}),
      button(t('Already paid on the card terminal'), () => choose({...choice, method: 'CARD_AT_DOOR'}), {id: 'settle-card'}),
      button(t('Already paid another way, such as a bank transfer'), () => choose(choice), {id: 'settle-other'}),
    ];
    const send = t('Send {{amount}} through Stripe', {amount: money(choice.refundPence)});
    return [
      h('p', {}, priceWords(offer, choice), ' ', moneyWords(choice)),
      h(
        'p',
        {class: 'answers-below'},
        choice.refundPence === 0
          ? button(t('Yes, settle it'), () => choose(choice), {id: 'settle-yes', class: 'main'})
          : [button(send, () => choose({...choice, method: 'ONLINE'}), {id: 'settle-online', class: 'main'}), !offer.test && byHand],
        button(t('Not yet'), () => choose(null), {class: 'quiet'}),
      ),
    ];
  });

/**
 * @param {string} orderId
 * @param {Node} story says what has happened, until it is settled
 * @param {(offer: Offer) => unknown} details what stands below the sums
 */
export function surprisePanel(orderId, story, details = () => null) {
  const path = `/v1/orders/${encodeURIComponent(orderId)}/settlement`;
  const facts = h('div', {class: 'unsettled'});
  const said = h('div', {'aria-live': 'polite', tabindex: '-1'});
  // The same choice after a lost answer repeats the request. Another choice is a new request.
  let sent = {body: '', key: ''};

  /** @type {(offer: Offer, choice: Choice) => Promise<void>} */
  const settle = async (offer, choice) => {
    const body = await confirm(offer, choice);
    if (!body) {
      return;
    }
    if (sent.body !== JSON.stringify(body)) {
      sent = {body: JSON.stringify(body), key: newKey()};
    }
    try {
      await post(path, body, {key: sent.key});
      fill(facts);
      fill(said, notice('good', h('p', {}, t('Settled.'), ' ', priceNow(choice), ' ', dueWords(choice)))).focus();
    } catch (/** @type {any} */ problem) {
      fill(said, complaint(problem)).focus();
      if (problem.code === 'ORDER_CHANGED') {
        sent = {body: '', key: ''};
        await load();
      }
    }
  };

  /** @param {Offer} offer */
  const otherPrice = offer => {
    const price = field(withSymbol(t('Price of the whole order')), {'data-do': 'price', ...amountInput(undefined)});
    const ask = async () => {
      const soldPence = penceOf(price);
      const [choice] = (await get(withQuery(path, {soldPence}))).choices;
      const isTooHigh = choice && choice.soldPence !== soldPence;
      /** @type {any} */ (price).say(isTooHigh && t('The price can be at most {{amount}}.', {amount: money(choice.soldPence)}));
      await (choice ? isTooHigh || settle(offer, choice) : load());
    };
    const form = h('form', {onsubmit: submitted(() => trying(said, ask))}, price, h('p', {}, h('button', {class: 'quiet'}, t('Continue'))));
    return h('details', {}, h('summary', {}, t('Another price')), form);
  };

  /** @param {Offer} offer */
  const show = offer => {
    /** @type {[string, number][]} */
    const sums = [
      [t('Price in your books'), offer.soldPence],
      [t('Paid by the customer'), offer.paidPence],
      [t('Given back'), offer.givenBackPence],
    ];
    if (offer.disputedPence > 0) {
      sums.push([t('Taken back by the customer’s bank'), offer.disputedPence]);
    }
    const excessPence = offer.givenBackPence - offer.paidPence;
    const choices = offer.choices.map(choice =>
      button([priceWords(offer, choice), ' ', h('span', {}, moneyWords(choice))], () => settle(offer, choice), {'data-do': 'settle'}),
    );
    return [
      story,
      h(
        'dl',
        {class: 'sums'},
        sums.map(([name, pence]) => [h('dt', {}, name), h('dd', {}, money(pence))]),
      ),
      details(offer),
      h('p', {}, h('strong', {}, difference(offer))),
      excessPence > 0 &&
        h(
          'p',
          {},
          t('The customer has received {{amount}} more than they paid.', {amount: money(excessPence)}),
          ' ',
          t('Ring the customer and ask them to return the extra refund, or write it off.'),
        ),
      h('p', {class: 'answers-below prices'}, choices),
      otherPrice(offer),
    ];
  };

  const load = () =>
    trying(said, async () => {
      const offer = await get(path);
      fill(facts, offer.choices.length > 0 ? show(offer) : h('p', {}, t('Settled.')));
    });
  load();
  return h('div', {class: 'surprise'}, facts, said);
}

/** @param {Choice} choice */
const priceNow = ({soldPence}) => t('The order now costs {{amount}}.', {amount: money(soldPence)});
