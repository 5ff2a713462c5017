// @ts-check
// The forms with which staff add dishes to an order, or change its details.

import {methodLabel} from '../payments/methods.js';
import {LINE2, placeFields} from '../places/address.js';
import {get} from '../shared/api.js';
import {answerOf, button, collapsible, complaint, field, fill, h, notice, select, submitted, unlessBusy} from '../shared/dom.js';
import {clock24, money, TIME_ZONE_NAME} from '../shared/format.js';
import {t, taxName} from '../shared/i18n.js';
import {hasConnection} from '../shared/needs-connection.js';
import {dateOf} from '../shared/opening.js';
import {address, go} from '../shared/router.js';
import {allergyQuestion} from './allergy-question.js';
import {noteOf} from './basket-lines.js';
import {addLine, linePence, linesOf} from './basket.js';
import {allergyText, commander} from './cards.js';
import {instantOf} from './kitchen-caller.js';
import {feeOffer} from './kitchen-fee.js';
import {knownProfile} from './shop-reads.js';
import {dishGrid} from './staff-dishes.js';
import {putOnScreen, whyNotParked} from './staff-parked.js';

/** Bounds.LINE_NOTE_CHARS */
const LINE_NOTE_CHARS_MAX = 200;

/** @typedef {Api<'Order'>} Order */
/** @typedef {(name: string, body: object) => Promise<boolean>} Command */

/**
 * @param {Order} order
 * @param {HTMLElement} said for a menu that cannot be read
 * @param {(order: Order) => void} changed
 */
export const addDishes = (order, said, changed) => button(t('Add dishes'), async () => {
  if (!hasConnection(said)) {
    return;
  }
  const path = `/v1/restaurants/${encodeURIComponent(order.restaurantId)}`;
  await Promise.all([get(path), get(`${path}/menu`)]).then(([restaurant, menu]) => chooseDishes(order, restaurant, menu, changed), problem => fill(said, complaint(problem)));
}, {class: 'quiet', 'data-do': 'add-dishes'});

/**
 * A served order cannot be reopened, so more dishes for its table are a new order. A note that may name an allergy goes along too.
 *
 * @type {(order: Order, said: HTMLElement) => HTMLElement}
 */
export const moreForTable = ({restaurantId, table, allergy, mentionsAllergy, note, lines}, said) => button(t('More for this table'), () => {
  const refusal = whyNotParked(restaurantId);
  if (refusal) {
    fill(said, notice('info', h('p', {}, refusal)));
    return;
  }
  const notes = mentionsAllergy && !allergy ? [note, ...lines.map(line => line.note)].filter(Boolean).join('\n') : '';
  putOnScreen({restaurantId, basket: null, caller: {channel: 'TABLE', table, allergy, note: notes}});
  said.closest('dialog')?.close();
  go(address('new', restaurantId));
}, {class: 'main', 'data-do': 'more-for-table'});

/** @type {(order: Order, restaurant: Api<'Restaurant'>, menu: Api<'Menu'>, changed: (order: Order) => void) => Promise<void>} */
async function chooseDishes(order, restaurant, menu, changed) {
  const leaving = new AbortController();
  /** @type {{name: string, quantity: number, note?: string}[]} */
  const lines = [];
  const said = h('div', {'aria-live': 'assertive'});
  const command = commander(order.id, said, changed);
  const chosen = h('ul', {class: 'added-lines'});
  const allergy = allergyQuestion('amend-allergy', false);
  const send = () => {
    const [first, ...others] = linesOf({lines});
    const {note, ...stated} = allergy.stated(first.note);
    if (allergy.isInNote() && [...note ?? ''].length > LINE_NOTE_CHARS_MAX) {
      allergy.text.say(t('Shorten the allergy, or the note of the first dish.'));
      return false;
    }
    return command('amend', {lines: [{...first, note}, ...others], ...stated});
  };
  const save = button('', async () => allergy.text.input.reportValidity() && await send() && dialog.close(), {class: 'main', id: 'amend-dishes'});
  const show = () => {
    fill(chosen, lines.map((line, index) => h('li', {class: 'line'}, button(`${line.quantity} × ${line.name} ✕`, () => (lines.splice(index, 1), show()),
      {class: 'chip', 'aria-label': t('Remove {{dish}}', {dish: line.name})}), noteOf(line, (/** @type {string} */ note) => (line.note = note)))));
    chosen.lastElementChild?.scrollIntoView({block: 'nearest'});
    save.disabled = lines.length === 0;
    const amount = money(lines.reduce((sum, line) => sum + line.quantity * linePence(line, order.service), 0));
    fill(save, t('Add to the order: {{amount}}', {amount: order.addedTax ? t('{{amount}} plus {{tax}}', {amount, tax: taxName()}) : amount}));
  };
  const grid = dishGrid(restaurant, menu, () => order.service, leaving.signal, line => addLine(lines, line) ? (show(), '') : t('Not added: the order has too many items.'));
  const dialog = h('dialog', {class: 'adding', 'aria-labelledby': 'adding'}, h('h2', {id: 'adding'}, t('Add dishes to {{number}}', {number: order.number})), grid, chosen,
    order.allergy && h('p', {class: 'typed'}, h('strong', {}, allergyText(order))), allergy, said,
    h('p', {class: 'actions'}, save, button(t('Back'), () => dialog.close(), {class: 'quiet'})));
  show();
  await answerOf(dialog);
  leaving.abort();
}

/**
 * The service and the recipient of an order. Returns {fields, service, fee, first, offer(profile), changes()}.
 *
 * @param {Order} order
 */
function destination(order) {
  const wasDelivery = order.service === 'DELIVERY';
  // The pages put a word where a collection has no address.
  const was = {name: '', phone: '', line1: '', line2: '', ...order.deliverTo, ...(!wasDelivery && {line1: '', line2: ''})};
  /** @type {(label: string, key: keyof typeof was, more?: object) => ReturnType<typeof field>} */
  const text = (label, key, more) => field(label, {id: `amend-${key}`, value: was[key] ?? '', maxlength: 100, autocomplete: 'off', ...more});
  const recipient = {name: text(t('Name'), 'name'), phone: text(t('Phone'), 'phone', {type: 'tel'}), line1: text(t('Address'), 'line1', {required: true}), line2: text(LINE2, 'line2')};
  /** @type {any} */
  const place = placeFields(order.postcode ?? '', {id: 'amend-postcode', maxlength: 100});
  const service = select(t('Order type'), [['COLLECTION', t('Collection')], ['DELIVERY', t('Delivery')]], order.service, null, {id: 'amend-service'});
  service.hidden = Boolean(order.atCounter) || order.status === 'OUT_FOR_DELIVERY';
  const fee = feeOffer(order);
  const isDelivery = () => service.input.value === 'DELIVERY';
  const isMoved = () => isDelivery() && (!wasDelivery || place.value() !== order.postcode);
  // A zone can end between two houses of one postcode.
  const isOtherHouse = () => isDelivery() && recipient.line1.input.value.trim().toLowerCase() !== was.line1?.toLowerCase();
  const arrange = () => {
    // Disabled, because required fields would block the form even while hidden.
    [recipient.line1, recipient.line2, ...place.fields].forEach(each => (each.hidden = each.input.disabled = !isDelivery()));
    recipient.name.input.required = isDelivery();
    fee.show(isMoved() || isOtherHouse() ? {line1: recipient.line1.input.value.trim(), postcode: place.value()} : null);
  };
  [service, recipient.line1, ...place.fields].forEach(each => each.input.addEventListener('change', arrange));
  arrange();
  const typed = () => Object.fromEntries(Object.entries(recipient).filter(([, each]) => !each.hidden).map(([key, {input}]) => [key, input.value.trim()]).filter(([, value]) => value));
  const isRetyped = () => Object.values(recipient).some(({hidden, input}, index) => !hidden && input.value.trim() !== oldValues[index]);
  const oldValues = Object.values(recipient).map(({input}) => input.value.trim());
  return {
    fields: [service, Object.values(recipient), place.fields],
    service: service.input,
    fee,
    first: recipient.name.input,
    /** @param {Partial<Api<'Profile'>>} profile */
    offer({delivery, collection, outcodes = []}) {
      service.hidden ||= (wasDelivery ? collection : delivery) === false;
      place.offer(outcodes);
    },
    changes: () => ({
      ...(isDelivery() !== wasDelivery && {service: service.input.value}), ...((isRetyped() || isMoved()) && {deliverTo: typed()}),
      ...(isMoved() && {postcode: place.value()}), ...(fee.isWanted() && {newFee: true}), ...fee.lookup(),
    }),
  };
}

/**
 * Sends only what differs, so that it overwrites nothing that somebody else has just changed.
 *
 * @param {Order} order
 * @param {Command} command
 */
export function detailsForm(order, command) {
  const to = destination(order);
  const time = field(t('Time ({{place}})', {place: TIME_ZONE_NAME}), {id: 'amend-time', type: 'time', value: order.wantedAt ? clock24(order.wantedAt) : ''});
  const ways = ['CASH', 'CARD_AT_DOOR'].map(way => [way, methodLabel(way, order.service)]);
  const oldWay = ways.find(([way]) => way === order.payment?.method)?.[0] ?? '';
  const method = select(t('Payment method'), oldWay ? ways : [['', t('Cash or card?')], ...ways], oldWay, null, {id: 'amend-method'});
  const card = method.input.querySelector('[value=CARD_AT_DOOR]');
  to.service.addEventListener('change', () => fill(card, methodLabel('CARD_AT_DOOR', to.service.value)));
  const oldTime = time.input.value;
  const allergy = allergyQuestion('details-allergy', false);
  const changes = () => ({
    ...to.changes(),
    ...allergy.stated(),
    ...(time.input.value && time.input.value !== oldTime && {wantedAt: instantOf(dateOf(Date.parse(order.wantedAt ?? order.placedAt)), time.input.value)}),
    ...(method.input.value !== oldWay && {paymentMethod: method.input.value}),
  });
  const save = async () => {
    // Without a new dish, there is no note that could carry it.
    if (allergy.isInNote()) {
      allergy.text.say(t('An allergy can be added once the update has finished. Tell the kitchen yourself.'));
    } else if (await to.fee.ready() && (Object.keys(changes()).length === 0 || await command('amend', changes()))) {
      turn(false);
    }
  };
  const form = h('form', {class: 'reason', hidden: true, onsubmit: submitted(() => unlessBusy(form, save))},
    h('div', {class: 'pair'}, to.fields, order.status !== 'OUT_FOR_DELIVERY' && time, order.payments?.length === 0 && method), to.fee.element,
    order.status !== 'OUT_FOR_DELIVERY' && allergy,
    h('p', {class: 'actions'}, h('button', {type: 'submit', class: 'main', id: 'amend-details'}, t('Save')), button(t('Back'), () => turn(false), {class: 'quiet'})));
  const {open, turn} = collapsible(t('Change details'), 'change-details', form, to.first);
  open.addEventListener('click', () => order.atCounter || knownProfile(order.restaurantId).then(to.offer));
  return {open, form};
}
