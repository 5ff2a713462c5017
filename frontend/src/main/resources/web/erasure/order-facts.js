// Lists every detail of one order, for the personal data page.

import {h} from '../shared/dom.js';
import {dishName, ERASED, fullDate, money, statusOf, typed, vatRows, word} from '../shared/format.js';
import {facts, list, text} from './facts.js';

/** How the servers and the restaurant handle an order. It says nothing about a person, and only the JSON has it. */
const TECHNICAL = ['settled', 'durability', 'restaurantId', 'courier', 'drivers', 'handedOver', 'answerBy', 'arrival', 'mentionsAllergy'];
const METHOD_LABELS = {CASH: 'Cash', CARD_AT_DOOR: 'Card at the door', ONLINE: 'Card online'};
const AT_STRIPE = {UNPAID: 'Not paid', HELD: 'Held on the card', TAKEN: 'Charged', RELEASING: 'Being released', RELEASED: 'Released'};

const amount = label => [label, pence => pence !== 0 && money(pence)];
export const dated = label => [label, fullDate];

export const RECIPIENT = {name: 'Name', line1: 'Address', line2: 'Flat', postcode: 'Postcode', phone: 'Phone', doorNote: 'Delivery instructions'};

const dish = line => [`${line.quantity > 0 ? `${line.quantity} ×` : 'Removed:'} ${dishName(line)}`, line.choices.length > 0 && ` (${line.choices.map(typed).join(', ')})`,
  `, ${money(line.linePence)}`, line.ordered > line.quantity && `, ${line.ordered} were ordered`, line.note && ['. Note: ', text(line.note)]];

const because = reason => reason && [': ', text(reason)];

const LABELS = {
  placedAt: dated('Placed'),
  status: ['Status', (_, order) => statusOf(order)],
  service: ['Service', word],
  byTelephone: 'By telephone',
  wantedAt: dated('Scheduled for'),
  readyAt: dated('Promised for'),
  ...RECIPIENT,
  // The pages put this word where a collection has no address.
  line1: ['Address', line => line !== 'Collection' && text(line)],
  note: 'Note',
  lines: ['Dishes', lines => list(lines, dish)],
  subtotalPence: amount('Subtotal'),
  discountPence: amount('Discount'),
  deliveryFeePence: amount('Delivery fee'),
  serviceFeePence: amount('Service fee'),
  tipPence: amount('Tip'),
  totalPence: ['Total', money],
  vat: ['VAT', (_, order) => list(vatRows(order), ([label, pence]) => `${label}: ${money(pence)}`)],
  method: ['Payment method', method => METHOD_LABELS[method] ?? word(method)],
  paid: 'Paid in full',
  toCollectPence: amount('Due on delivery or collection'),
  collectedPence: amount('Collected'),
  online: ['Online payment', state => AT_STRIPE[state] ?? word(state)],
  onlinePence: amount('Held or charged'),
  takenPence: amount('Charged to the card'),
  handedOverAsPaid: 'Handed over as paid',
  unpaidPence: amount('Not paid'),
  owedPence: amount('Owed by the restaurant'),
  url: 'Payment link',
  payBy: dated('Payment deadline'),
  openedAt: dated('Sent to the kitchen'),
  dispute: ['Dispute', word],
  refunds: ['Refunds', refunds => list(refunds, ({at, pence, state, reason}) => [`${fullDate(at)}: ${money(pence)} (${word(state).toLowerCase()})`, because(reason)])],
  courierName: 'Courier',
  events: ['Order history', (events, order) => list(events, ({status, at, by, reason}) => [`${fullDate(at)} · ${word(by)} · ${statusOf(order, status)}`, because(reason)])],
  erased: ERASED,
  id: 'Reference',
};

export const orderName = order => [`Order ${order.number} at `, h('bdi', {}, order.restaurantName)];

export const orderFacts = order => [
  h('h3', {}, orderName(order)),
  facts({...order.deliverTo, ...order.payment, ...order}, LABELS, ['number', 'restaurantName', 'deliverTo', 'payment', 'breakdown', ...TECHNICAL]),
];
