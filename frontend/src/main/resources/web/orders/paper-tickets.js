// @ts-check
// What the printed tickets say: the kitchen's in large type without prices, the bag's with the address and prices, and a receipt for cash.

import {dueText} from '../payments/due.js';
import {paymentsText} from '../payments/in-person.js';
import {markedNumber} from '../payments/test-orders.js';
import {addressWarning} from '../places/map.js';
import {changedLines, differs, factsOf, isAboutChanges, linesSentBack} from '../printing/print-rules.js';
import {lineFacts} from '../shared/dish-facts.js';
import {addressLines, capital, chargeRows, clock, dishName, ERASED, fullDate, money, restaurantLines, statusText, typed, vatRows, withClock} from '../shared/format.js';
import {region, t} from '../shared/i18n.js';
import {tax} from '../shared/tax-name.js';
import {changesOf} from './amendments.js';
import {dealPrefix, dueAt, elsewhereText, isInHouse, lateText, linesLeft, mayBeAllergic, notesElsewhere, serviceOf, takenOff} from './cards.js';
import {countPrefix, kitchenDish, kitchenText, perMeal} from './kitchen-lines.js';

/**
 * @typedef {import('../shared/stations.js').StationOrder} Order
 * @typedef {import('../shared/stations.js').Line} Line
 * @typedef {import('../printing/picture.js').Row} Row
 * @typedef {import('../printing/print-rules.js').Ticket} Ticket
 * @typedef {import('../printing/print-rules.js').Facts} Facts
 * @typedef {{address?: string, postcode?: string, phone?: string, taxNumber?: string}} Seller
 */

// Always with the date: nobody knows when paper is read.
const dated = withClock({weekday: 'short', day: 'numeric', month: 'short'});

/** @type {(text: unknown, style?: Row['style'], more?: Partial<Row>) => Row[]} No row without a text. */
const row = (text, style = 'normal', more = {}) => text ? [{text: String(text), style, ...more}] : [];

/** @type {(ticket: Ticket, seller: Seller) => Row[]} */
export function rowsOf(ticket, seller) {
  const {kind, order, before, mayBeCopy, isLate} = ticket;
  const copy = row(mayBeCopy && t('MAY BE A COPY'), 'banner');
  if (kind === 'receipt') {
    return [...copy, ...receipt(order, seller)];
  }
  return [...copy, ...row(headline(ticket), 'banner'), ...row(kind === 'kitchen' && !before && isLate && !isAddition(order) && lateText(order), 'banner'),
    ...row(kind === 'bag' && typed(order.restaurantName), 'bold'), ...head(order),
    ...kind === 'bag' ? bag(order) : [...notes(order), ...before && isAboutChanges(ticket) ? changes(order, before) : dishes(order),
      ...row(elsewhereText(order), 'normal', {hasRule: true})]];
}

/** @type {(order: Order) => boolean} Whether a station's dishes were all added later. Its first ticket is then not late, although the others are cooking. */
const isAddition = ({elsewhere, lines, amendments = []}) => elsewhere !== undefined && lines.every((_, index) => amendments.some(each => each.lines.includes(index)));

/** @type {(ticket: Ticket) => string | false} Whatever keeps the cook from cooking an order twice, or in vain. */
function headline(ticket) {
  const {kind, order, status, before} = ticket;
  if (factsOf(order).isCalledOff) {
    return t('CANCELLED_ticket');
  }
  if (!before && isAddition(order)) {
    return `+ ${t('ADD')}`;
  }
  if (!before) {
    return kind === 'kitchen' && !['PLACED', 'ACCEPTED'].includes(status) && t('LATE TICKET. The order is now: {{status}}', {status: statusText(status)});
  }
  if (before.isCalledOff) {
    return t('NOT CANCELLED after all');
  }
  return isAboutChanges(ticket) ? t('CHANGE to an earlier ticket') : differs(before, order) ? t('REPLACES the earlier ticket') : t('COPY');
}

/** @type {(order: any) => Row[]} */
const head = order => [
  ...row(markedNumber(order), 'title'),
  ...row([serviceOf(order), order.byTelephone && t('by telephone'), dueAt(order) && t('ready at {{time}}', {time: clock(dueAt(order))})].filter(Boolean).join(', '), 'bold'),
  ...row(order.events.length === 0 && t('Taken at {{time}}.', {time: clock(order.placedAt)})),
  ...row(!order.elsewhere && dueText(order), 'boxed'),
  ...row(order.checkId && t('CHECK ID'), 'boxed'),
  ...row(!order.elsewhere && addressWarning(order), 'boxed'),
  ...row(order.wantedAt && t('For {{time}}', {time: dated(order.wantedAt)}), 'boxed'),
];

/** @type {(order: Order) => Row[]} */
const allergyWarning = order => [
  ...row(mayBeAllergic(order) && (order.mentionsAllergy ? t('Allergy') : t('Read the notes: not checked for allergies')), 'banner'),
  ...row(order.allergy, 'boxed'),
];

/** @type {(order: Order) => Row[]} The allergy may have been written into the wrong field. */
const notes = order => [
  ...row(order.erased ? ERASED : order.deliverTo?.name),
  ...allergyWarning(order),
  ...row(order.note, 'boxed'),
  ...row(mayBeAllergic(order) && doorNote(order), 'boxed'),
  ...notesElsewhere(order).flatMap((/** @type {string} */ note) => row(note, 'boxed')),
];

/** @type {(order: Order) => string | false} */
const doorNote = order => Boolean(order.doorNote) && t('Delivery instructions: {{note}}', {note: typed(order.doorNote)});

/** @type {(order: Order) => Row[]} */
function dishes(order) {
  const {isCalledOff} = factsOf(order);
  return [...linesLeft(order).flatMap((/** @type {Line} */ line) => dish(order, line, line.quantity, isCalledOff)), ...row(takenOff(order, kitchenText), 'boxed')];
}

/** @type {(order: Order, before: Facts) => Row[]} Without the dishes that are being cooked already, so that nobody cooks them twice. */
function changes(order, before) {
  const amendments = (order.amendments ?? []).filter(({id}) => !before.amendments.includes(id)).map(amendment => ({...amendment, lines: []}));
  /** @type {(sign: number, heading: string) => Row[]} */
  const section = (sign, heading) => {
    const rows = changedLines(order, before).flatMap(({line, count}) => sign * count > 0 ? dish(order, line, sign * count, sign < 0) : []);
    return rows.length > 0 ? [...row(heading, 'banner'), ...rows] : [];
  };
  const again = linesSentBack(order, before).flatMap(line => dish(order, line, line.quantity, false));
  const hasLostParts = factsOf(order).removedParts > before.removedParts;
  return [...changesOf(order, amendments).flatMap(text => row(text, 'bold')), ...row(again.length > 0 && t('COOK AGAIN'), 'banner'), ...again,
    ...section(1, `+ ${t('ADD')}`), ...section(-1, `− ${t('LEAVE OUT')}`), ...row(hasLostParts && takenOff(order, kitchenText), 'boxed')];
}

/** @type {(number?: string) => string | undefined} At the far edge, so that it cannot be read as a quantity. */
const numberMark = number => number && `#${number}`;

/** @type {(text: string, adultsOnly?: boolean) => string} */
const withAge = (text, adultsOnly) => adultsOnly ? `${text} (${region.adultAge}+)` : text;

/** @type {(order: Order, line: Line, quantity: number, isStruck: boolean) => Row[]} A cook may not read the page's language, but sees a line through a dish. */
function dish(order, line, quantity, isStruck) {
  const {number, name, menuName, choices} = kitchenDish(line);
  return [
    ...row(withAge(name, line.adultsOnly && !line.parts?.some(part => part.adultsOnly)), 'large', {quantity, right: numberMark(number), hasRule: true, isStruck}),
    ...row(menuName, 'small', {indent: 1}),
    ...row(!isStruck && line.isDone && order.status === 'PREPARING' && t('Done already: do not cook it'), 'boxed', {indent: 1}),
    ...row(line.isShared && (order.events.length === 0 ? t('Shared, but not sent yet: tell the other stations') : t('Shared: other stations have it too')), 'boxed', {indent: 1}),
    ...choiceRows(choices, quantity, 'bold', 'normal'),
    ...row(line.note, 'boxed', {indent: 1}),
    ...row(mayBeAllergic(order) && dealPrefix(line) + lineFacts(/** @type {any} */ (line)).textContent, 'small', {indent: 1}),
  ];
}

/** @type {(choices: import('./kitchen-lines.js').KitchenChoice[], quantity: number, keyStyle: Row['style'], style: Row['style']) => Row[]} */
const choiceRows = (choices, quantity, keyStyle, style) => choices.flatMap(choice => [
  ...row([countPrefix(choice, quantity) + withAge(choice.text, choice.adultsOnly), perMeal(choice, quantity)].filter(Boolean).join(' '),
    choice.isKey ? keyStyle : style, {indent: 1, right: numberMark(choice.number)}),
  ...choice.own.flatMap(each => row(each, style, {indent: 2})),
]);

/** @type {(order: Order) => boolean} Couriers read the bag, so it has the kitchen's notes only if nobody else carries it, or for an allergy. */
const isNoteForBag = order => order.service === 'COLLECTION' || mayBeAllergic(order) || (isInHouse(order) && order.doorNote === undefined);

/** @type {(order: Order) => Row[]} */
function bag(order) {
  const to = order.deliverTo;
  const customer = to ? [to.name, ...order.service === 'DELIVERY' ? addressLines(to, order.postcode) : [], to.phone] : [];
  return [
    ...(order.erased ? [ERASED] : customer).flatMap(text => row(text)),
    ...row(doorNote(order), 'bold'),
    ...allergyWarning(order),
    ...row(isNoteForBag(order) && order.note, 'boxed'),
    ...prices(order, line => row(isNoteForBag(order) && line.note, 'boxed', {indent: 1})),
    ...row(takenOff(order), 'boxed'),
  ];
}

/** @type {(order: Order & {changePence?: number, receiptNumber?: string}, seller: Seller) => Row[]} */
const receipt = (order, {address, postcode, phone, taxNumber}) => [
  ...row(typed(order.restaurantName), 'large'),
  ...[...address ? restaurantLines(address, postcode) : [], phone, taxNumber && capital(t('{{tax}} number {{number}}', {tax, number: taxNumber}))].flatMap(text => row(text, 'small')),
  ...row(t('Order {{number}}', {number: markedNumber(order)}), 'bold', {hasRule: true}),
  ...row(order.receiptNumber && t('Receipt {{number}}', {number: order.receiptNumber}), 'small'),
  ...row(fullDate(order.placedAt), 'small'),
  ...prices(order, () => []),
  ...row(t('Paid {{amount}}', {amount: paymentsText(order.payments ?? [])}), 'normal', {hasRule: true}),
  ...row(order.changePence && t('Change: {{amount}}', {amount: money(order.changePence)})),
];

/** @type {(order: Order, below: (line: Line) => Row[]) => Row[]} Customers read these, so they have the menu's names. */
function prices(order, below) {
  /** @type {(labelAndPence: any[]) => Row[]} */
  const amount = ([label, pence]) => row(label, 'small', {right: money(pence)});
  return [
    ...linesLeft(order).flatMap((/** @type {Line} */ line, /** @type {number} */ index) => [
      ...row(dishName(line), 'normal', {quantity: line.quantity, right: money(line.linePence), hasRule: index === 0}),
      ...choiceRows(kitchenDish({...line, kitchen: undefined}).choices, line.quantity, 'small', 'small'), ...below(line)]),
    ...order.addedTax ? row(t('Subtotal'), 'small', {right: money(order.subtotalPence), hasRule: true}) : [],
    ...chargeRows(order).flatMap(amount),
    ...row(t('Total'), 'bold', {right: money(order.totalPence), hasRule: true}),
    ...vatRows(/** @type {any} */ (order)).flatMap(amount),
  ];
}
