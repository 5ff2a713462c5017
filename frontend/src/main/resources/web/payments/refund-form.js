// @ts-check
// The form with which owners, managers and operators refund an order. The server says what a refund comes to, and by which methods it goes back.

import {approval} from '../pins/sign-in.js';
import {amountInput, penceOf, withSymbol, written} from '../shared/amounts.js';
import {actsAsTablet, ask, get, newKey, post} from '../shared/api.js';
import {button, collapsible, complaint, confirmed, field, fill, h, notice, select, setText, submitted, unlessBusy} from '../shared/dom.js';
import {dishName, money, typed} from '../shared/format.js';
import {isOffline} from '../shared/frontends.js';
import {t} from '../shared/i18n.js';
import {REASONS_TO_REFUND, reasonText} from '../shared/reasons.js';
import {paymentsText} from './in-person.js';
import {shownOf} from './shown.js';

/**
 * @typedef {Api<'Order'>} Order
 * @typedef {Api<'RefundQuote'>} Quote
 * @typedef {{line: number | null, quantity: number, pence: number, dish: {name: string, choices: string[]}}} Item The delivery fee has no line.
 * @typedef {{message: string, code: string, isOpen: boolean, retryable: boolean}} Problem
 * @typedef {{key: string, body: object, quote: Quote | null, isOpen: boolean, refundsNotMade: number}} Request
 */

const REASON_CHARS_MAX = 500;
const TYPING_MILLIS = 250;
const QUOTE_PATIENCE_MILLIS = 2_000;

/** @type {Record<string, (values: object) => string>} */
const TO_DO = {
  CASH: values => t('Give the customer {{amount}} in cash.', values),
  CARD_AT_DOOR: values => t('Refund {{amount}} on the card terminal.', values),
  AT_DOOR: values => t('Give the customer {{amount}} back, the way that they paid.', values),
  ONLINE: values => t('Stripe sends {{amount}} back to the customer.', values),
};

/** @param {Quote} quote */
const partsOf = quote => quote.ways.map(({way, pence}) => ({method: way, pence: Math.abs(pence)}));

/** @param {Quote} quote */
const isByHand = quote => quote.ways.some(({way}) => way !== 'ONLINE');

/** @type {(kind: string, parts: ReturnType<typeof partsOf>) => HTMLElement | null} */
const toDo = (kind, parts) => parts.length === 0 ? null
  : notice(kind, parts.map(({method, pence}) => h('p', {class: 'stands', 'data-refund': 'to-do'}, TO_DO[method]({amount: money(pence)}))));

/**
 * @param {Quote} quote
 * @param {{pence?: number}} asked
 */
const outlook = (quote, {pence = quote.pence}) => [h('strong', {}, t('The customer gets back {{payments}}.', {payments: paymentsText(partsOf(quote))})), ' ',
  pence !== quote.pence && `${t('Cash is rounded to the smallest coin.')} `,
  isByHand(quote) ? t('Grapevine only records what goes back in person: the restaurant must refund the customer directly.') : t('This cannot be undone.')];

/**
 * A dish that was free adds nothing to a refund, so it can be chosen together with an amount too.
 *
 * @param {(afterMillis?: number) => void} changed
 * @param {() => void} freeChanged
 */
function itemChoice(changed, freeChanged) {
  const element = h('fieldset', {hidden: true});
  /** @type {{line: number | null, isFree: boolean, input: HTMLSelectElement}[]} */
  let rows = [];
  let offered = '';
  // What the button for the whole amount has chosen must not stay with a smaller one.
  let isFreeChosenByButton = false;
  const picked = (some = rows) => some.map(({line, input}) => ({line, quantity: Number(input.value)})).filter(each => each.quantity > 0);
  /** @type {ReturnType<typeof field> | null} */
  let tip = null;
  const tipPence = () => (tip && penceOf(tip)) || 0;
  const freeRows = () => rows.filter(({isFree}) => isFree);
  const pricedRows = () => rows.filter(({isFree}) => !isFree);
  const hasChoice = () => picked(pricedRows()).length > 0 || tipPence() > 0;
  /** @param {number} maxPence */
  const tipField = maxPence => {
    const made = field([t('Tip'), h('span', {class: 'soft'}, ' · ', money(maxPence))],
      {'data-refund': 'tip', ...amountInput(undefined, {maxPence}), required: false, placeholder: written(0)});
    made.input.addEventListener('input', () => changed(TYPING_MILLIS));
    return made;
  };
  return {
    element,
    /** The fields that a request with an amount has for the free dishes. */
    chosenFree: () => picked(freeRows()).length > 0 ? {lines: picked(freeRows())} : {},
    /** The whole amount takes the free dishes along with those that were paid for. If there are none of those, it has to name them. */
    chooseForWholeOrder() {
      if (pricedRows().every(({line}) => line === null)) {
        freeRows().forEach(({input}) => (input.selectedIndex = input.length - 1));
        isFreeChosenByButton = true;
      }
    },
    clear({keepsFree = false} = {}) {
      (keepsFree && !isFreeChosenByButton ? pricedRows() : rows).forEach(({input}) => (input.value = '0'));
      isFreeChosenByButton = false;
      if (tip) {
        tip.input.value = '';
        tip.input.setCustomValidity('');
      }
    },
    /** The fields of a request; null if nothing that has a price is chosen. */
    chosen: () => !hasChoice() ? null
      : {lines: picked().filter(({line}) => line !== null), ...(picked().some(({line}) => line === null) && {deliveryFee: true}), ...(tipPence() > 0 && {tipPence: tipPence()})},
    /** @type {(items: Item[], leftTipPence: number) => void} */
    offer(items, leftTipPence) {
      if (offered === JSON.stringify([items, leftTipPence])) {
        return;
      }
      offered = JSON.stringify([items, leftTipPence]);
      const hadChoice = hasChoice();
      const choices = items.map(({line, quantity, pence, dish}) => {
        const counts = Array.from({length: quantity + 1}, (_, count) => [String(count), count]);
        const amount = money(pence);
        return select([dishName(dish), dish.choices.length > 0 && ` (${dish.choices.map(typed).join(', ')})`,
          h('span', {class: 'soft'}, ' · ', quantity > 1 ? t('{{amount}} for {{quantity}}', {amount, quantity}) : amount)], counts, '0', () => pence === 0 ? freeChanged() : changed(), {'data-refund-line': line ?? 'delivery'});
      });
      rows = items.map(({line, pence}, index) => ({line, isFree: pence === 0, input: choices[index].input}));
      tip = leftTipPence > 0 ? tipField(leftTipPence) : null;
      tip?.classList.add('refund-tip');
      const aboutFree = freeRows().length > 0
        && h('p', {class: 'hint'}, t('Refund a free dish together with an amount or another item. Once all dishes are refunded, the customer gets their voucher or reward back.'));
      fill(element, h('legend', {}, t('Items to refund (optional)')), h('div', {class: 'refund-lines'}, choices, tip), aboutFree).hidden = items.length === 0 && !tip;
      hadChoice && changed();
    },
  };
}

/** How the money goes back. It has offer(balance) and chosen(), which is undefined for the way that it came. */
function methodChoice(/** @type {() => void} */ changed) {
  const element = select(t('Give it back'), [['', t('The way that it was paid')], ['CASH', t('In cash')], ['CARD_AT_DOOR', t('On the card terminal')]], '', changed, {'data-refund': 'method'});
  const online = h('option', {value: 'ONLINE'}, t('Through Stripe'));
  return {
    element,
    chosen: () => element.input.value || undefined,
    /** @param {Api<'Balance'>} [balance] */
    offer(balance) {
      balance?.ways.some(({way, pence}) => way === 'ONLINE' && pence > 0) ? online.parentElement || element.input.append(online) : online.remove();
    },
  };
}

/** The usual reasons, which take one tap, and a field for any other. None is chosen at first, because the customer reads it. */
function reasonChoice() {
  const other = field(t('Another reason'), {'data-refund': 'reason', maxlength: REASON_CHARS_MAX});
  let tapped = '';
  /** @param {string} reason empty for none */
  const tap = reason => {
    tapped = reason;
    buttons.forEach(each => each.setAttribute('aria-pressed', String(each.dataset.reason === reason)));
    other.say('');
  };
  /** @param {string} reason */
  const choose = reason => {
    other.input.value = '';
    tap(reason);
  };
  const buttons = REASONS_TO_REFUND.map(reason => button(reasonText(reason), () => choose(reason), {'data-reason': reason, 'aria-pressed': 'false'}));
  other.input.addEventListener('input', () => tap(''));
  const usual = h('fieldset', {class: 'presets'}, h('legend', {}, t('Reason (shown to the customer)')), buttons);
  return {usual, other, clear: () => choose(''), chosen: () => tapped || other.input.value.trim()};
}

/** @type {(path: string, what: object, allowed?: object) => Promise<Quote>} A quote has the refusals of a refund, so it needs a reason too. */
const quoteOf = (path, what, allowed) => ask(`${path}/refunds/quotes`, {...what, reason: '-'}, {...allowed, patience: QUOTE_PATIENCE_MILLIS});

/**
 * Returns an element with ask(what) and newest(), the promise of the last quote. That is null if there is none.
 *
 * @param {string} path of the order
 * @param {(quote: Quote) => void} arrived
 */
function quoting(path, arrived) {
  const element = h('p', {'data-refund': 'quote', role: 'status'});
  /** @type {Promise<Quote | null>} */
  let newest = Promise.resolve(null);
  let turn = 0;
  /** @type {(what: object, mine: number) => Promise<Quote | null>} */
  const load = async (what, mine) => {
    try {
      const quote = await quoteOf(path, what);
      mine === turn && (fill(element, outlook(quote, what)), arrived(quote));
      return quote;
    } catch (problem) {
      mine === turn && fill(element, /** @type {Problem} */ (problem).message);
      return null;
    }
  };
  return {
    element,
    newest: () => newest,
    /** @type {(what: object | null, afterMillis?: number) => void} */
    ask(what, afterMillis = 0) {
      const mine = ++turn;
      fill(element);
      newest = new Promise(done => setTimeout(() => done(what && mine === turn ? load(what, mine) : null), afterMillis));
    },
  };
}

export class RefundForm {
  #path;
  #said;
  #changed;
  #loadItems;
  /** @type {Api<'Balance'> | undefined} */
  #balance;
  /** @type {Api<'Shown'> | undefined} The order as it is now. */
  #live;
  /** @type {Api<'Shown'> | undefined} The order as it was when the amount was chosen. */
  #shown;
  /** @type {Request | null} A refund whose answer is missing. Until that arrives, the form can only send the same again. */
  #sent = null;
  /** The order's own title is out of view while the form is open. */
  #title = h('h3');
  #amount = field(withSymbol(t('Refund amount')), {'data-refund': 'amount', ...amountInput(undefined, {minPence: 1})},
    t('A refund by amount first returns any overpayment, and the rest is taken off dishes, fees and tip in proportion.'));
  #why = reasonChoice();
  #items = itemChoice(afterMillis => this.#choose(0, afterMillis), () => this.#requote());
  #method = methodChoice(() => this.#requote());
  #difference = this.#shortcut('refund-difference', 'overpaidPence');
  #all = this.#shortcut('refund-all', 'refundablePence');
  #back = button(t('Back'), () => this.#turn(false), {class: 'quiet'});
  #quote;
  #form;
  #turn;
  /** Whether the form has been opened, and still waits for the items that give it its full height. */
  #isOpening = false;
  /** @type {HTMLElement | null} Says that Stripe sends the last refund, until a refund fails or is stopped. */
  #stripeNotice = null;
  #refundsNotMade = 0;

  /**
   * @param {string} path of the order
   * @param {HTMLElement} said
   * @param {(order: Order) => void} changed
   * @param {() => void} loadItems asks what can be refunded now, and passes it to offer(items, tipPence)
   */
  constructor(path, said, changed, loadItems) {
    this.#path = path;
    this.#said = said;
    this.#changed = changed;
    this.#loadItems = loadItems;
    this.#quote = quoting(path, ({pence}) => this.#items.chosen() && this.#setAmount(pence));
    const press = h('button', {type: 'submit', class: 'main', 'data-do': 'send-refund'}, t('Refund_verb'));
    this.#form = h('form', {class: 'reason', hidden: true, tabindex: -1, onsubmit: submitted(() => unlessBusy(press, () => this.#submit()))},
      this.#title, h('div', {class: 'refund-what'}, this.#items.element, h('div', {}, this.#amount, h('p', {class: 'actions'}, this.#difference, this.#all), this.#method.element)),
      this.#why.usual, this.#why.other, this.#quote.element,
      h('p', {class: 'actions'}, press, this.#back));
    // The form itself gets the focus, because a field would raise a keyboard over it.
    const {open, turn} = collapsible(t('Refund…'), 'refund', this.#form, this.#form);
    this.#turn = turn;
    open.addEventListener('click', () => {
      if (isOffline() && !this.#sent) {
        turn(false);
        fill(said, notice('warn', h('p', {id: 'refund-waits'}, t('Refunds have to wait until the connection is back. Note the order’s number.'))));
      } else {
        // What was said about the last refund would be read as being about this one.
        this.#sent || fill(said);
        this.#method.offer(this.#balance);
        this.#isOpening = true;
        this.#form.scrollIntoView();
        loadItems();
      }
    });
    this.#amount.input.addEventListener('input', () => {
      this.#items.clear({keepsFree: true});
      this.#amount.say('');
      this.#requote(TYPING_MILLIS);
    });
    this.element = h('div', {}, h('p', {class: 'actions'}, open), this.#form);
    this.start = () => open.click();
  }

  isOpen() {
    return !this.#form.hidden;
  }

  /**
   * @param {Item[]} items
   * @param {number} [tipPence] what is left of the tip
   */
  offer(items, tipPence = 0) {
    this.#sent === null && this.#items.offer(items, tipPence);
    this.#isOpening && this.#form.scrollIntoView();
    this.#isOpening = false;
  }

  /** @param {Order} order */
  show(order) {
    const isNews = JSON.stringify(order.balance) !== JSON.stringify(this.#balance);
    const {refundablePence = 0, overpaidPence = 0} = order.balance ?? {};
    const notMade = (order.payment?.refunds ?? []).filter(({state}) => state === 'FAILED' || state === 'STOPPED').length;
    notMade > this.#refundsNotMade && this.#stripeNotice?.remove();
    this.#refundsNotMade = notMade;
    this.#balance = order.balance;
    this.#live = shownOf(order);
    if (!this.#amount.input.value && !this.#items.chosen()) {
      this.#shown = this.#live;
    }
    this.element.hidden = refundablePence === 0 && this.#sent === null;
    this.#difference.hidden = overpaidPence === 0 || overpaidPence === refundablePence;
    setText(this.#title, t('Refund order {{number}}', {number: order.number}));
    setText(this.#difference, t('Overpayment: {{amount}}', {amount: money(overpaidPence)}));
    setText(this.#all, t('Full remaining amount: {{amount}}', {amount: money(refundablePence)}));
    this.#method.offer(order.balance);
    isNews && this.#sent === null && this.#requote();
  }

  /**
   * @param {string} name
   * @param {'overpaidPence' | 'refundablePence'} sum
   */
  #shortcut(name, sum) {
    return button('', () => {
      this.#items.clear();
      sum === 'refundablePence' && this.#items.chooseForWholeOrder();
      this.#choose(this.#balance?.[sum] ?? 0);
    }, {class: 'quiet', 'data-do': name});
  }

  /** @param {number} pence 0 if the chosen items decide */
  #choose(pence, afterMillis = 0) {
    this.#shown = this.#live;
    this.#setAmount(pence);
    this.#requote(afterMillis);
  }

  /** @param {number} pence */
  #setAmount(pence) {
    this.#amount.input.value = pence > 0 ? written(pence) : '';
    this.#amount.input.dispatchEvent(new Event('change'));
    this.#amount.say('');
  }

  #isTooMuch() {
    return (penceOf(this.#amount) ?? 0) > (this.#balance?.refundablePence ?? 0);
  }

  /** What is to be refunded, and how; null if that is not clear yet. */
  #what() {
    const pence = penceOf(this.#amount);
    const what = this.#items.chosen() ?? (pence && !this.#isTooMuch() ? {pence, ...this.#items.chosenFree()} : null);
    return what && {...what, method: this.#method.chosen()};
  }

  #requote(afterMillis = 0) {
    this.#amount.input.required = !this.#items.chosen();
    // A tablet gets its quote with the PIN, when the form is sent.
    this.#quote.ask(actsAsTablet() ? null : this.#what(), afterMillis);
  }

  async #submit() {
    if (this.#sent) {
      const again = this.#sent;
      const allowed = await approval();
      return allowed && this.#send(again, allowed);
    }
    const reason = this.#why.chosen();
    this.#amount.say(this.#isTooMuch() ? t('At most {{amount}} can be refunded.', {amount: money(this.#balance?.refundablePence ?? 0)}) : '');
    this.#why.other.say(reason ? '' : t('Choose a reason, or enter one.'));
    const wrong = this.#form.querySelector('[aria-invalid]');
    const what = this.#what();
    if (wrong || !what) {
      return (wrong ?? this.#amount.input).focus();
    }
    const body = {...what, reason, shown: this.#shown};
    return actsAsTablet() ? this.#sendWithPin(what, body) : this.#send(this.#request(body, await this.#quote.newest()), {});
  }

  /** @type {(what: object, body: object) => Promise<void>} One PIN shows the manager what goes back, and allows just that. */
  async #sendWithPin(what, body) {
    const allowed = await approval();
    const quote = allowed && await quoteOf(this.#path, what, allowed).catch(problem => (fill(this.#said, complaint(problem)), null));
    if (allowed && quote && await confirmed(t('Refund_verb'), outlook(quote, what), t('Refund_verb'), t('Back'))) {
      await this.#send(this.#request(body, quote), allowed);
    }
  }

  /** @type {(body: object, quote: Quote | null) => Request} */
  #request(body, quote) {
    return {key: newKey(), body, quote, isOpen: false, refundsNotMade: this.#refundsNotMade};
  }

  /** @param {Request | null} request */
  #keep(request) {
    this.#sent = request;
    [this.#items.element, this.#amount.input, this.#method.element.input, this.#why.usual, this.#why.other.input, this.#difference, this.#all, this.#back]
      .forEach(each => (each.disabled = request !== null));
  }

  /** @type {(request: Request, allowed: object) => Promise<void>} allowed is the result of approval(). */
  async #send(request, allowed) {
    this.#keep(request);
    try {
      const order = await post(`${this.#path}/refunds`, request.body, {...allowed, key: request.key, waiting: (/** @type {Problem} */ problem) => (request.isOpen ||= problem.isOpen)});
      this.#keep(null);
      this.#method.element.input.value = '';
      this.#why.clear();
      this.#items.clear();
      this.#choose(0);
      this.#turn(false);
      this.#changed(order);
      const parts = request.quote ? partsOf(request.quote) : [];
      // If the answer was late, the refund may have failed already.
      const mayHaveFailed = this.#refundsNotMade > request.refundsNotMade;
      this.#stripeNotice = mayHaveFailed ? null : toDo('good', parts.filter(({method}) => method === 'ONLINE'));
      fill(this.#said, toDo('warn', parts.filter(({method}) => method !== 'ONLINE')), this.#stripeNotice).scrollIntoView({block: 'nearest'});
    } catch (thrown) {
      const problem = /** @type {Problem} */ (thrown);
      // A temporary refusal says nothing about earlier tries.
      request.isOpen = problem.isOpen || (request.isOpen && problem.retryable);
      this.#keep(request.isOpen ? request : null);
      request.isOpen || await this.#catchUp();
      fill(this.#said, notice('bad', h('p', {}, request.isOpen ? t('We could not confirm this refund. Try again: it will not be refunded twice.') : problem.message)))
        .scrollIntoView({block: 'nearest'});
    }
  }

  /** After a refusal: another refund or a correction may have come first. */
  async #catchUp() {
    await get(this.#path, {patience: QUOTE_PATIENCE_MILLIS}).then(this.#changed, () => {});
    this.#shown = this.#live;
    this.#requote();
    this.#loadItems();
  }
}
