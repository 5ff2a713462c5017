// Prints an order from the browser: a kitchen ticket in large type without dish prices, or a bag ticket with the address and
// prices.

import {dueText} from '../payments/due.js';
import {h, parts} from '../shared/dom.js';
import {addressLines, chargeRows, clock, ERASED, isOver, money, vatRows} from '../shared/format.js';
import {dateFormat, region, t} from '../shared/i18n.js';
import {read, write} from '../shared/store.js';
import {changesOf} from './amendments.js';
import {doorNoteOf, dueAt, isInHouse, linesLeft, linesOf, serviceOf, takenOff, withChoices} from './cards.js';

// Always with the date: nobody knows when paper is read.
const DATED = dateFormat(
  {weekday: 'short', day: 'numeric', month: 'short', hour: '2-digit', minute: '2-digit', hourCycle: 'h23', timeZone: region.browserTimeZone});
const CALLED_OFF = ['CANCELLED', 'REJECTED', 'EXPIRED'];
const PRINTED_MAX = 200;
const TOUCHES = ['pointerdown', 'keydown'];

/** @param isForBag otherwise it is for the kitchen */
export function printOrder(order, isForBag) {
  const sheet = h('section', {class: isForBag ? 'printout bag' : 'printout'}, head(order), isForBag ? bag(order) : kitchen(order));
  sheet.classList.toggle('allergic', Boolean(order.mentionsAllergy));
  notePrinted(order, isForBag);
  printSheet(sheet);
}

function notePrinted(order, isForBag) {
  const others = read('printed', []).filter(each => each.id !== order.id || each.isForBag !== isForBag);
  write('printed', [...others, {id: order.id, isForBag, due: dueText(order), amendments: order.amendments?.map(({id}) => id)}].slice(-PRINTED_MAX));
}

/** The amendments that are on no kitchen ticket from this browser. */
export function unprinted({id, amendments = []}) {
  const printed = read('printed', []).find(each => each.id === id && !each.isForBag)?.amendments ?? [];
  return amendments.filter(amendment => !printed.includes(amendment.id));
}

/** A kitchen ticket without the dishes that are being cooked already, so that nobody cooks them twice. */
export function printChanges(order) {
  const amendments = unprinted(order);
  const added = {...order, lines: amendments.flatMap(({lines}) => lines).map(index => order.lines[index])};
  const rest = changesOf(order, amendments.map(amendment => ({...amendment, lines: []})));
  notePrinted(order, false);
  printSheet(h('section', {class: 'printout'}, h('p', {class: 'warned'}, t('CHANGE to an earlier ticket')), head(order), rest.map(text => h('p', {}, text)), kitchen(added)));
}

/**
 * Prints this element of the class `printout`, and nothing else of the page. Chrome on Android reports the end of printing before
 * it has drawn the pages, so the sheet stays until the page is used again. It is hidden on the screen.
 */
export function printSheet(sheet) {
  tidy();
  document.body.append(sheet);
  document.body.classList.add('printing');
  TOUCHES.forEach(name => window.addEventListener(name, tidy, {once: true}));
  window.print();
}

/** Warns if a sheet that this browser has printed lacks an amendment, or says something else about the money. */
export function outdatedMark(order) {
  const old = read('printed', []).find(each => each.id === order.id && (each.due !== dueText(order) || each.amendments?.length !== order.amendments?.length));
  return old && !isOver(order.status)
    ? h('strong', {class: 'mark warn outdated'}, old.isForBag ? t('The bag ticket is out of date: reprint it') : t('The kitchen ticket is out of date: reprint it')) : null;
}

function tidy() {
  document.querySelector('.printout')?.remove();
  document.body.classList.remove('printing');
}

const head = order => [
  CALLED_OFF.includes(order.status) && h('p', {class: 'warned'}, t('CANCELLED_ticket')),
  h('h1', {}, order.number),
  h('p', {}, h('strong', {}, serviceOf(order)), order.byTelephone && [', ', t('by telephone')],
    dueAt(order) && [', ', t('ready at {{time}}', {time: clock(dueAt(order))})]),
  dueText(order) && h('p', {class: 'warned'}, dueText(order)),
  order.checkId && h('p', {class: 'warned'}, t('CHECK ID')),
  order.wantedAt && h('p', {class: 'warned'}, t('For {{time}}', {time: DATED.format(new Date(order.wantedAt))})),
];

const dish = line => `${line.quantity} × ${withChoices(line)}`;

function kitchen(order) {
  return [
    h('p', {}, h('bdi', {}, order.erased ? ERASED : order.deliverTo?.name)),
    order.mentionsAllergy && h('p', {class: 'warned'}, t('Allergy')),
    order.note && h('p', {class: 'typed warned'}, order.note),
    order.mentionsAllergy && doorNoteOf(order),
    linesOf(order),
  ];
}

/** Couriers read the bag, so it has the kitchen's note only if that is known to be the order's only one. */
const isNoteForBag = order => order.service === 'COLLECTION' || (isInHouse(order) && order.doorNote === undefined);

function bag(order) {
  const to = order.deliverTo;
  return [
    order.erased ? h('p', {}, ERASED) : to && h('p', {}, order.service === 'DELIVERY' ? parts(to.name, ...addressLines(to, order.postcode), to.phone) : parts(to.name, to.phone)),
    doorNoteOf(order),
    isNoteForBag(order) && order.note && h('p', {class: 'typed'}, order.note),
    h('table', {}, h('tbody', {}, linesLeft(order).map(line => amount(dish(line), line.linePence)),
      chargeRows(order).map(([label, pence]) => amount(label, pence)),
      amount(h('strong', {}, t('Total')), order.totalPence),
      vatRows(order).map(([label, pence]) => amount(label, pence)))),
    takenOff(order) && h('p', {class: 'warned'}, takenOff(order)),
  ];
}

const amount = (label, pence) => h('tr', {}, h('td', {}, label), h('td', {class: 'figure'}, money(pence)));
