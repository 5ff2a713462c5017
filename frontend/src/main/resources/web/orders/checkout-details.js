// The form for name, address and note. Its content is kept for a reload and the next order.

import {get} from '../shared/api.js';
import {field, h} from '../shared/dom.js';
import {read, write} from '../shared/store.js';

const TYPING_MILLIS = 400;

/** Fills the next form from an earlier order. What that order does not say stays as it is: a collection has no address. */
export function offerDetails({service, postcode, deliverTo: to, note}) {
  const isDelivery = service === 'DELIVERY';
  if (to) {
    write('details', {...read('details', {}), name: to.name, ...(to.phone && {phone: to.phone}), ...(isDelivery && {line1: to.line1, line2: to.line2})});
  }
  if (isDelivery && postcode) {
    write('postcode', postcode);
  }
  if (note) {
    write('note', note);
  }
}

/** Has element, postcode(), correct(postcode), service(kind), and read(): {deliverTo, note}, or null if something is missing. */
export function deliveryForm(service, moved) {
  const kept = read('details', {});
  const addresses = h('datalist', {id: 'addresses'});
  const text = (label, key, attributes) => field(label, {id: `deliver-${key}`, value: kept[key] ?? '', ...attributes});
  const postcode = field('Postcode', {id: 'deliver-postcode', value: read('postcode', ''), required: true, autocomplete: 'postal-code'});
  const name = text('Name', 'name', {required: true, autocomplete: 'name'});
  const line1 = text('Address', 'line1', {required: true, list: 'addresses', autocomplete: 'address-line1'});
  const line2 = text('Flat (optional)', 'line2', {autocomplete: 'address-line2'});
  const phone = text('Phone (optional)', 'phone', {type: 'tel', autocomplete: 'tel'});
  const note = field('Note for the restaurant (optional)', {tag: 'textarea', id: 'deliver-note', rows: 2});
  note.input.value = read('note', '');
  // The sources of the suggestions require this credit.
  const credit = h('p', {class: 'soft small'});
  const legend = h('legend');
  const where = [postcode, line1, line2];
  const inputs = {name, line1, line2, phone};
  const keep = () => write('details', Object.fromEntries(
    Object.entries(inputs).map(([key, each]) => [key, each.input.value.trim()])));
  Object.values(inputs).forEach(each => each.input.addEventListener('change', keep));
  note.input.addEventListener('input', () => write('note', note.input.value));
  followPostcode(postcode.input, found => {
    addresses.replaceChildren(...found.addresses.map(value => h('option', {value})));
    credit.textContent = (found.attributions ?? []).join(' · ');
  }, moved);
  let isDelivery = true;
  const form = {
    element: h('fieldset', {class: 'panel'}, legend, h('div', {class: 'fields'}, name, phone, where, addresses), credit, note),
    postcode: () => postcode.input.value.trim(),
    correct: meant => {
      postcode.input.value = meant;
      postcode.input.dispatchEvent(new Event('input'));
    },
    service: kind => {
      isDelivery = kind === 'DELIVERY';
      legend.textContent = isDelivery ? 'Where to' : 'Who collects it';
      [...where, credit].forEach(each => (each.hidden = !isDelivery));
      // Disabled, because required fields would block the form even while hidden.
      where.forEach(each => (each.input.disabled = !isDelivery));
    },
    read: () => {
      keep();
      const value = each => each.input.value.trim();
      const typed = value(note) ? {note: value(note)} : {};
      // The API needs an address, also where there is none.
      const address = isDelivery ? {line1: value(line1), ...(value(line2) && {line2: value(line2)})} : {line1: 'Collection'};
      const to = {name: value(name), ...address, ...(value(phone) && {phone: value(phone)})};
      return complete(inputs, isDelivery ? [name, line1] : [name]) ? {...typed, deliverTo: to} : null;
    },
  };
  form.service(service);
  return form;
}

// The browser's own check accepts blank text.
function complete(inputs, required) {
  Object.values(inputs).forEach(each => each.say(''));
  const missing = required.filter(each => each.input.value.trim() === '');
  missing.forEach(each => each.say('This is required.'));
  missing[0]?.input.focus();
  return missing.length === 0;
}

function followPostcode(input, show, moved) {
  let timer = null;
  const suggest = async () => {
    try {
      show(await get(`/v1/postcodes/${encodeURIComponent(input.value.trim())}`, {patience: 3_000}));
    } catch {
      show({addresses: []});
    }
  };
  const changed = () => {
    if (input.value.trim()) {
      suggest();
    }
    moved();
  };
  input.addEventListener('input', () => {
    clearTimeout(timer);
    timer = setTimeout(changed, TYPING_MILLIS);
  });
  if (input.value.trim()) {
    suggest();
  }
}
