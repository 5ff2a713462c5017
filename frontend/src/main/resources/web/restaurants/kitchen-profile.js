// The forms that create a restaurant and edit its profile and delivery area.

import {affected} from '../orders/kitchen-affected.js';
import {hasDistricts, hasNamedAreas, hasPositions, isPostcodeFirst, LINE1_HINT, PLACE} from '../places/address.js';
import {account, get, post, put} from '../shared/api.js';
import {checkbox, complaint, field, fill, h, notice, radio} from '../shared/dom.js';
import {word} from '../shared/format.js';
import {region, t} from '../shared/i18n.js';
import {address, go} from '../shared/router.js';
import {saving} from './kitchen-form.js';

const CUISINES_MAX = 10;
const METRES_MAX = 50_000;

const listOf = text => text.split(',').map(part => part.trim()).filter(Boolean);

/** What the owner's pages call the parts of the delivery area. */
export const DISTRICTS = hasDistricts ? t('Districts') : t('Areas');

const {areasExample, example} = region.postcode ?? {};

const AREA_KINDS = !hasNamedAreas ? t('Postcodes or their beginnings') : region.postcode ? t('Names of areas, or the beginnings of postcodes') : t('Names of areas');
const DISTRICTS_HINT = hasDistricts ? t('Postcode districts, such as LS6, LS7 or LS1-LS5.') : [
  areasExample ? t('{{areas}}, such as {{example}}.', {areas: AREA_KINDS, example: areasExample}) : t('{{areas}}, with commas between them.', {areas: AREA_KINDS}),
  hasNamedAreas && t('Customers choose from this list.')].filter(Boolean).join(' ');
const BLANK_HINT = hasDistricts
  ? hasPositions ? t('Leave blank to deliver to your own district, or within 3 km if we can locate your postcode.') : t('Leave blank to deliver to your own district.')
  : hasPositions ? t('Leave blank to deliver to your own area, or within 3 km if we can locate your postcode.') : t('Leave blank to deliver to your own area.');

/** A field for districts. The front end reads the text, and says what it cannot read. */
export const districtsField = (label, id, districts, hint) =>
  field(label, {id, value: districts.join(', '), maxlength: 2_000, autocomplete: 'off', autocapitalize: hasNamedAreas ? 'words' : 'characters', spellcheck: 'false'}, hint);

/**
 * The form with which an account opens a restaurant.
 *
 * @param opened is called with the new restaurant's id
 */
export function openingForm(opened = id => go(address('hours', id, {next: 'menu'}))) {
  const form = said({delivery: true, collection: true, cuisines: []});
  const districts = districtsField(hasDistricts ? t('Districts you deliver to (optional)') : t('Areas you deliver to (optional)'), 'districts', [],
    `${DISTRICTS_HINT} ${BLANK_HINT}`);
  return saving({
    id: 'open', label: t('Create restaurant'), fields: () => ({...form.fields, '/outcodes': districts, '/outcodes/0': districts}),
    read() {
      const wanted = form.read();
      return wanted && {...wanted, outcodes: [districts.input.value]};
    },
    save: async (profile, key) => {
      await opened((await post('/v1/restaurants', profile, {key})).restaurantId);
    },
  }, h('h2', {}, t('Open a restaurant')),
  h('p', {class: 'hint'}, t('You can change everything later. Customers can see your restaurant as soon as it has opening hours and dishes.')), form.content, districts);
}

export async function openView() {
  return [h('h1', {}, t('Add a restaurant')), account()?.role === 'RESTAURANT' ? openingForm()
    : notice('info', h('p', {}, t('You need a restaurant owner’s account to add a restaurant.')))];
}

export async function profileView({argument: id, leaving}) {
  const path = `/v1/restaurants/${encodeURIComponent(id)}`;
  const [profile, {listed}] = await Promise.all([get(`${path}/profile`, {signal: leaving}), get(`${path}/listed`, {signal: leaving})]);
  const form = said(profile);
  const where = reach(profile);
  return [
    h('h1', {}, t('Profile')),
    saving({
      id: 'profile', label: t('Save profile'), fields: () => ({...form.fields, ...where.fields}), current: () => profileView({argument: id, leaving}),
      read() {
        const wanted = form.read();
        return wanted && {...wanted, ...where.read()};
      },
      async save(wanted, key, changes) {
        // A new address for replies needs a recent password, so an unchanged one is left out.
        const saved = await put(`${path}/profile`, {...wanted, email: changes.email});
        where.show(saved);
        return [t('Saved.'), affected(saved)];
      },
    }, h('h2', {}, t('What customers see')), form.content, where.element),
    offTheLists(`${path}/listed`, listed),
  ];
}

/** The fields that every restaurant has. */
function said(profile) {
  const name = field(t('Name'), {id: 'name', value: profile.name ?? '', required: true, autocomplete: 'organization'});
  const postcode = field(hasNamedAreas ? t('{{postcode}} (optional)', {postcode: PLACE}) : PLACE,
    {id: 'postcode', value: profile.postcode ?? '', required: !hasNamedAreas && (!profile.restaurantId || Boolean(profile.postcode)), autocomplete: 'postal-code'},
    hasNamedAreas ? t('Where the restaurant is. Couriers find your deliveries by it.') : t('The restaurant’s postcode, such as {{example}}.', {example}));
  const cuisines = field(t('Cuisines'), {id: 'cuisines', value: profile.cuisines.map(word).join(', '), autocomplete: 'off'},
    t('For example: Pizza, Fish and chips. Up to {{max}}.', {max: CUISINES_MAX}));
  const phone = field(t('Phone (optional)'), {id: 'phone', type: 'tel', value: profile.phone ?? '', autocomplete: 'tel'},
    t('Customers can call this number to ask about allergens.'));
  const email = field(t('Email (optional)'), {id: 'reply-to', value: profile.email ?? '', inputmode: 'email', autocomplete: 'email', autocapitalize: 'none', spellcheck: 'false'},
    t('Customers write to this address about their orders. Anybody can see it.'));
  const street = field(t('Address (optional)'), {id: 'address', value: profile.address ?? '', autocomplete: 'street-address'}, isPostcodeFirst && LINE1_HINT);
  const description = field(t('Description (optional)'), {tag: 'textarea', id: 'description', value: profile.description ?? '', rows: 3});
  const delivery = checkbox(t('We deliver'), {id: 'delivery', checked: profile.delivery});
  const collection = checkbox(t('Customers can collect'), {id: 'collection', checked: profile.collection});
  const asksPhone = checkbox(t('Customers must give a phone number for a delivery'), {id: 'asks-phone', checked: !profile.customerPhoneOptional});
  const how = h('fieldset', {}, h('legend', {}, t('Delivery and collection')), delivery, collection, Boolean(profile.restaurantId) && asksPhone);
  // Removes the complaint about both boxes as soon as one of them changes.
  how.addEventListener('change', () => delivery.input.setCustomValidity(''));
  const text = each => each.input.value.trim();
  return {
    fields: {'/name': name, '/postcode': postcode, '/cuisines': cuisines, '/phone': phone, '/email': email, '/address': street, '/description': description},
    content: [name, postcode, cuisines, phone, email, street, description, how],
    read() {
      if (!delivery.input.checked && !collection.input.checked) {
        delivery.input.setCustomValidity(t('Choose delivery, collection, or both.'));
        delivery.input.reportValidity();
        return null;
      }
      return {
        name: text(name), cuisines: listOf(cuisines.input.value).map(each => each.toLowerCase().replaceAll(' ', '-')),
        phone: text(phone), email: text(email), address: text(street), description: text(description), postcode: text(postcode),
        delivery: delivery.input.checked, collection: collection.input.checked, customerPhoneOptional: !asksPhone.input.checked,
      };
    },
  };
}

/** Where the restaurant delivers: within a distance, or to districts. */
function reach(profile) {
  const isByDistrict = profile.outcodes.length > 0;
  const distance = field(t('Distance in kilometres'), {id: 'radius', type: 'number', min: 0, max: METRES_MAX / 1000, step: 'any',
    inputmode: 'decimal', required: true, value: String(profile.radiusMetres / 1000)});
  const districts = districtsField(DISTRICTS, 'districts', profile.outcodes, DISTRICTS_HINT);
  districts.input.required = true;
  const fallback = districtsField(t('Districts within that distance (optional)'), 'fallback', profile.fallbackOutcodes ?? [],
    t('If we cannot locate a customer\'s postcode, you deliver to these districts and your own.'));
  const unplaced = h('p', {class: 'hint', id: 'unplaced'});
  const show = ({latitude, postcode}) => {
    unplaced.hidden = latitude !== undefined;
    unplaced.textContent = [t('We could not locate {{postcode}}, so distances cannot be measured.', {postcode}),
      t('Postcode look-ups must be turned on in the office, under Settings. Then save your profile again.')].join(' ');
  };
  show(profile);
  const minutes = field(t('Preparation time in minutes'), {id: 'preparation', type: 'number', min: 0, max: 240, inputmode: 'numeric',
    required: true, value: String(profile.preparationMinutes)});
  const travel = !hasPositions && field(t('Usual minutes on the road (optional)'),
    {id: 'travel', type: 'number', min: 1, max: 240, inputmode: 'numeric', value: String(profile.travelMinutes ?? '')},
    t('With this, customers read when their food arrives. Without it, they read when it leaves.'));
  const turn = byDistrict => {
    // Disabled as well, because hidden fields would block the form.
    [[distance, byDistrict], [fallback, byDistrict], [districts, !byDistrict]].forEach(([each, isHidden]) => {
      each.hidden = isHidden;
      each.input.disabled = isHidden;
    });
  };
  const choice = (label, byDistrict, id) => radio(label,
    {name: 'reach', id, checked: byDistrict === isByDistrict, onchange: () => turn(byDistrict)});
  turn(isByDistrict);
  return {
    element: [h('fieldset', {}, h('legend', {}, t('Where you deliver')),
      hasPositions && [unplaced, choice(t('Within a distance'), false, 'by-distance'), choice(t('To postcode districts'), true, 'by-district'), distance, fallback], districts), minutes, travel],
    show,
    fields: {
      '/radiusMetres': distance, '/outcodes': districts, '/outcodes/0': districts, '/fallbackOutcodes': fallback, '/fallbackOutcodes/0': fallback,
      '/preparationMinutes': minutes,
    },
    read: () => ({
      ...(distance.hidden ? {outcodes: [districts.input.value]}
        : {outcodes: [], fallbackOutcodes: [fallback.input.value], radiusMetres: Math.round(Number(distance.input.value) * 1000)}),
      preparationMinutes: Number(minutes.input.value),
      ...(travel && {travelMinutes: Number(travel.input.value)}),
    }),
  };
}

function offTheLists(path, isListedFirst) {
  const state = h('p', {id: 'listed', role: 'status'});
  const told = h('div', {'aria-live': 'assertive'});
  const show = isListed => {
    off.input.checked = !isListed;
    state.textContent = isListed ? t('Customers can find your restaurant.') : t('Your restaurant is hidden from customers and is not taking orders.');
  };
  const off = checkbox(t('Hide my restaurant'), {role: 'switch', id: 'off', onchange: async () => {
    const isOff = off.input.checked;
    try {
      const now = await put(path, {listed: !isOff});
      show(now.listed);
      fill(told, affected(now));
    } catch (problem) {
      show(isOff);
      fill(told, complaint(problem));
    }
  }});
  show(isListedFirst);
  return h('section', {class: 'panel', 'aria-labelledby': 'lists'}, h('h2', {id: 'lists'}, t('Visibility')), off, state, told);
}
