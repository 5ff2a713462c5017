// @ts-check
// The price of the order that staff are entering. The page adds it up at once. The server's quote follows, with offers and fees.

import {hasNamedAreas} from '../places/address.js';
import {addressWarning} from '../places/map.js';
import {amountInput, penceOf, withSymbol} from '../shared/amounts.js';
import {ask, wait} from '../shared/api.js';
import {complaint, field, fill, h, notice, setText} from '../shared/dom.js';
import {money, timeSpan} from '../shared/format.js';
import {isOffline, isSettledIn, onOfflineChange} from '../shared/frontends.js';
import {labelled, region, t} from '../shared/i18n.js';
import {forgetFacts, learnFacts} from './basket-lines.js';
import {linePence, linesOf} from './basket.js';
import {named, sums} from './checkout.js';
import {withTax} from './staff-tax.js';

/**
 * @typedef {import('../offline/device-orders.js').Prices} Prices
 * @typedef {import('./staff-sending.js').Refusal} Refusal
 * @typedef {ReturnType<typeof import('./kitchen-caller.js').callerForm>} Customer
 * @typedef {{prices?: Prices, isQuoted?: boolean, refusal?: Refusal}} Price Without prices, the order cannot be taken.
 */

/** How long after the last change an order goes on without its quote. A caller's needs the fee, and a sale only the offers. */
const QUOTE_MILLIS = {caller: 4_000, inPerson: 1_500};
/** A slow tablet draws its own total first. */
const ASK_AFTER_MILLIS = 100;

/** @type {Record<string, string>} */
const WAIVED = {BELOW_MINIMUM: t('This is below your minimum order for delivery.'), CLOSED: t('You are closed or paused for online orders at this time.'),
  QUARTER_FULL: t('This time is fully booked.')};

/** @type {(fee: Api<'ServiceFee'>, subtotalPence: number) => number} As ServiceFee.java, in the smallest amount that prices have. */
const serviceFeeOn = ({percent, minPence, maxPence}, subtotalPence) =>
  Math.floor(Math.max(minPence, Math.min(Math.floor(subtotalPence * percent / 100), maxPence)) / region.priceStep) * region.priceStep;

/** @type {(lines: any[], service: string, deliveryFeePence?: number, serviceFee?: Api<'ServiceFee'>) => Prices} From the lines of a basket, without offers. */
export function addUp(lines, service, deliveryFeePence = 0, serviceFee = undefined) {
  const priced = lines.map(line => ({itemId: line.itemId, name: line.name, quantity: line.quantity, choices: line.choiceNames, note: line.note || undefined, adultsOnly: line.adultsOnly,
    variant: line.variant, parts: line.parts, kitchen: line.kitchen,
    someAllergens: line.someAllergens, allergens: line.allergens, diet: line.diet, unitPricePence: linePence(line, service), linePence: line.quantity * linePence(line, service)}));
  const subtotalPence = priced.reduce((sum, line) => sum + line.linePence, 0);
  const serviceFeePence = serviceFee && service === 'DELIVERY' ? serviceFeeOn(serviceFee, subtotalPence) : 0;
  return {lines: priced, subtotalPence, discountPence: 0, deliveryFeePence, serviceFeePence, tipPence: 0, totalPence: subtotalPence + deliveryFeePence + serviceFeePence};
}

export class StaffPrice {
  total = h('strong', {id: 'to-pay'});
  /** A delivery's fees stand beside the total, because a long order pushes the sums out of sight. */
  fees = h('p', {id: 'fees', hidden: true});
  offersOff = h('p', {class: 'hint', id: 'offers-off', hidden: true}, t('Without a connection, offers and codes are off.'));
  element = h('div', {id: 'price', 'aria-live': 'polite'});
  /** Only the server knows the fee for an address, unless staff tap its zone. */
  fee = field(withSymbol(t('Delivery_fee')), {id: 'own-fee', ...amountInput(undefined)});
  /** @type {Api<'ServiceFee'> | undefined} */
  serviceFee;
  /** @type {(totalPence?: number) => void} */
  onTotal = () => {};
  /** @type {number | undefined} */
  #shownPence;
  #restaurantId;
  #customer;
  #lines;
  #taxed;
  #asking = new AbortController();
  /** @type {Promise<unknown>} Ends with the quote, or when that is late. */
  #quoting = Promise.resolve();
  /** @type {Price | null} Null while the server has said nothing of the present basket. */
  #quoted = null;

  /**
   * @param {string} restaurantId
   * @param {Customer} customer
   * @param {() => any[]} lines of the basket
   * @param {() => Parameters<typeof withTax>[2] | null} taxed null if prices include tax
   * @param {AbortSignal} leaving
   */
  constructor(restaurantId, customer, lines, taxed, leaving) {
    this.#restaurantId = restaurantId;
    this.#customer = customer;
    this.#lines = lines;
    this.#taxed = taxed;
    this.fee.input.addEventListener('input', () => this.#showOwn(true));
    leaving.addEventListener('abort', () => this.#asking.abort());
    // A quote that was given stays good.
    onOfflineChange(() => this.#quoted || this.update(), leaving);
  }

  /** Call it after each change of the order. */
  update() {
    this.#asking.abort();
    const {signal} = this.#asking = new AbortController();
    this.#quoted = null;
    this.#showOwn(isOffline());
    const millis = this.#customer.isInPerson() ? QUOTE_MILLIS.inPerson : QUOTE_MILLIS.caller;
    this.#quoting = this.#lines().length > 0 && !isOffline() ? isSettledIn(this.#ask(signal), millis) : Promise.resolve();
  }

  /** @return {Promise<Price>} what to charge */
  async settle() {
    for (let asked; asked !== this.#quoting;) {
      asked = this.#quoting;
      await asked;
    }
    if (this.#quoted) {
      return this.#quoted;
    }
    this.#asking.abort();
    return {prices: this.#showOwn(true)};
  }

  /** @type {(isFinal: boolean) => Prices | undefined} It is final if no quote is going to follow. */
  #showOwn(isFinal) {
    const service = this.#customer.service();
    const [lines, shop] = [this.#lines(), this.#taxed()];
    const knownPence = service === 'DELIVERY' ? this.#customer.zone.feeFor(addUp(lines, service).subtotalPence) : 0;
    this.fee.hidden = this.fee.input.disabled = !(knownPence === undefined && isFinal);
    const feePence = knownPence ?? (isFinal ? penceOf(this.fee) : null);
    const listed = lines.length > 0 && feePence !== null ? addUp(lines, service, feePence, this.serviceFee) : undefined;
    const prices = listed && shop ? withTax(listed, lines, shop, {...this.#customer.priced(), service}) : listed;
    isFinal && forgetFacts();
    this.#showTotal(prices);
    this.offersOff.hidden = !isFinal;
    fill(this.element, prices?.lines.some(line => line.adultsOnly) && adultsNotice(this.#customer), prices && sums(prices, service));
    return prices;
  }

  /** @param {Pick<Prices, 'totalPence' | 'deliveryFeePence' | 'serviceFeePence'> | undefined} prices */
  #showTotal(prices) {
    const pence = prices?.totalPence;
    const fees = prices && this.#customer.service() === 'DELIVERY' ? [this.fee.hidden && labelled(t('Delivery_fee'), money(prices.deliveryFeePence)),
      prices.serviceFeePence > 0 && labelled(t('Service fee'), money(prices.serviceFeePence))].filter(Boolean) : [];
    this.fees.hidden = fees.length === 0;
    setText(this.fees, fees.join('\n'));
    if (pence !== this.#shownPence) {
      this.#shownPence = pence;
      this.total.textContent = pence === undefined ? '' : money(pence);
      this.onTotal(pence);
    }
  }

  /** @param {AbortSignal} signal */
  async #ask(signal) {
    await Promise.all([wait(ASK_AFTER_MILLIS, signal), this.#customer.service() === 'DELIVERY' && this.#customer.zone.settled()]);
    if (signal.aborted) {
      return;
    }
    const customer = this.#customer;
    const request = {restaurantId: this.#restaurantId, lines: linesOf({lines: this.#lines()}), ...customer.priced()};
    try {
      /** @type {{quote: Api<'Quote'>, waived: Api<'QuoteIssue'>[]}} */
      const {quote, waived} = await ask(customer.isInPerson() ? '/v1/counter-orders/quotes' : '/v1/telephone-orders/quotes', request, {signal});
      if (!signal.aborted) {
        this.#quoted = quote.orderable ? {prices: quote, isQuoted: true} : {};
        this.#showTotal(quote.orderable ? quote : undefined);
        learnFacts(this.#restaurantId, quote);
        fill(this.element, shownQuote(quote, waived, customer));
      }
    } catch (thrown) {
      const problem = /** @type {Refusal & {retryable?: boolean}} */ (thrown);
      if (signal.aborted) {
        return;
      }
      if (problem.retryable) {
        this.#showOwn(true);
      } else {
        this.#quoted = {refusal: problem};
        this.#showTotal(undefined);
        fill(this.element, complaint(problem));
      }
    }
  }
}

/** @param {Customer} customer */
const adultsNotice = customer => notice('info', h('p', {},
  customer.isInPerson() ? t('Some items are for adults only. Check the customer’s age.') : t('Some items are for adults only. Tell the caller to have ID ready.')));

/** @type {(quote: Api<'Quote'>, waived: Api<'QuoteIssue'>[], customer: Customer) => unknown[]} */
function shownQuote(quote, waived, customer) {
  const lacksPostcode = quote.issues.some(({code}) => code === 'POSTCODE_REQUIRED');
  const {arrival, addressCheck: check} = quote;
  const warning = quote.orderable && !quote.unlocated && addressWarning({service: 'DELIVERY', deliverTo: check});
  return [
    quote.issues.map(issue => issue.code === 'POSTCODE_REQUIRED'
      ? h('p', {}, hasNamedAreas ? t('Choose the area to get the price.') : t('Enter the postcode to get the price.')) : notice('bad', h('p', {}, named(issue)))),
    quote.unlocated === 'OTHER_POSTCODE' && notice('warn', h('p', {}, t('This postcode is not in your list. Check that the address is in one of your zones.'))),
    quote.unlocated === 'LISTED_POSTCODE' && h('p', {class: 'soft small'}, t('This is the fee for the postcode. Tap the address’s zone to charge its fee.')),
    check?.zone && h('p', {class: 'soft small', id: 'caller-zone'}, t('Zone: {{zone}}', {zone: check.zone.name})),
    quote.issues.some(({pointer}) => pointer === '/position') && h('p', {}, t('If the map is wrong, tap the address’s zone.')),
    warning && notice('warn', h('p', {}, warning)),
    waived.map(issue => notice('warn', h('p', {}, WAIVED[issue.code] ?? issue.detail, ' ', t('You can still take the order.')))),
    quote.ageConfirmationRequired && adultsNotice(customer),
    !lacksPostcode && sums(quote, customer.service()),
    quote.orderable && arrival && !customer.isInPerson() && h('p', {},
      arrival.travelUnknown ? t('Expected to leave {{time}}.', {time: timeSpan(arrival)}) : t('Expected {{time}}.', {time: timeSpan(arrival)})),
  ];
}
