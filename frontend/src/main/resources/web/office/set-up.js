// The set-up wizard, from an empty cluster to the first order. Progress is not stored: the next step is worked out from the
// existing data.

import {hoursLine} from '../restaurants/hours-line.js';
import {districtFees, saveTerms} from '../restaurants/kitchen-district-fees.js';
import {saving} from '../restaurants/kitchen-form.js';
import {fileReading} from '../restaurants/kitchen-menu-file.js';
import {methodsField} from '../restaurants/kitchen-payments.js';
import {openingForm} from '../restaurants/kitchen-profile.js';
import {unratedDishes} from '../restaurants/kitchen-vat.js';
import {amountInput, penceOf, withSymbol} from '../shared/amounts.js';
import {account, get, put} from '../shared/api.js';
import {button, field, h, notice} from '../shared/dom.js';
import {typed} from '../shared/format.js';
import {openingOf} from '../shared/opening.js';
import {address, go} from '../shared/router.js';
import {tax, TAX_TITLE} from '../shared/tax-name.js';
import {BACKUPS, destinationForm, introduction, isSettled, kitPanel} from './backups.js';
import {stored} from './connections.js';
import {ownerInvitation} from './invite.js';
import {machinesNotice} from './machines.js';
import {action, saying} from './parts.js';
import {businessChoice, lookupsChoice, siteChoice} from './settings.js';

/** The steps of one restaurant, each with what it is for. */
const STEPS = new Map([
  [business, 'choose your business type'], [restaurant, 'add your restaurant'], [hours, 'set your opening hours'], [dishes, 'add a dish'],
  [backUp, 'set up backups'], [firstOrder, 'place a first order'],
]);

const pathOf = id => `/v1/restaurants/${encodeURIComponent(id)}`;
const onward = () => go(address('set-up'));
const goOn = () => h('a', {class: 'button main', id: 'go-on', href: address('set-up')}, 'Continue set-up');
/** Only a shop that runs with serve can make backups. */
let hasBackups = true;
const steps = () => [...STEPS.keys()].filter(step => hasBackups || step !== backUp);
const stepLine = step => h('p', {class: 'soft'}, `Step ${steps().indexOf(step) + 1} of ${steps().length}.`,
  step !== firstOrder && ' You can stop here and continue later from the office.');

/** What is there: {settings, known, id, step, isDone}. `known` are the first restaurants of a cluster without the demo. */
async function progress(signal) {
  const [settings, me, backups] = await Promise.all([get('/v1/settings', {signal}), get('/v1/sessions', {signal}), stored(BACKUPS, signal)]);
  hasBackups = Boolean(backups?.available);
  const known = settings.demo ? [] : (await get('/v1/office/restaurants', {signal})).items;
  if (settings.business === 'MARKETPLACE') {
    const hasRestaurant = settings.demo || known.length > 0;
    return {settings, backups, step: hasRestaurant && !isSettled(backups) ? backUp : business, isDone: hasRestaurant && isSettled(backups)};
  }
  // Another operator may be the owner.
  const id = me.restaurants[0] ?? known.find(each => each.owner)?.id;
  if (!id) {
    return {settings, known, step: restaurant};
  }
  // Not the restaurant's own list of orders: whoever reads that counts as its kitchen, and would end a pause.
  const anyOrders = `/v1/office/orders?days=3660&restaurantId=${encodeURIComponent(id)}`;
  const [week, menu, orders] = await Promise.all([`${pathOf(id)}/hours`, `${pathOf(id)}/menu/items`, anyOrders].map(path => get(path, {signal})));
  const step = Object.values(week.hours).every(spans => spans.length === 0) ? hours : menu.items.length === 0 ? dishes
    : isSettled(backups) ? firstOrder : backUp;
  return {settings, backups, id, step, isDone: orders.items.length > 0 && isSettled(backups)};
}

/** A notice that leads back into the set-up; null once it is done. */
export async function unfinished(leaving) {
  const {step, isDone} = await progress(leaving);
  const next = step === business ? 'add your restaurant, or invite an owner' : STEPS.get(step);
  return isDone ? null : notice('warn', h('p', {}, `Set-up is not finished. Next: ${next}.`), h('p', {}, goOn()));
}

export async function setUpView({argument, leaving}) {
  if (argument === 'owners') {
    return owners(await machinesNotice(leaving));
  }
  const state = await progress(leaving);
  const step = argument === 'business' ? business : state.step;
  const [title, ...content] = await step(state, leaving);
  // All steps have one address, so the router would stay at the foot of the last form.
  window.scrollTo(0, 0);
  return [title, state.settings.business !== 'MARKETPLACE' && step !== business && stepLine(step), content];
}

function business({settings}) {
  const site = siteChoice(settings.publicUrl);
  // A marketplace is also what a cluster is before anybody has chosen.
  const choices = [businessChoice(settings.business === 'MARKETPLACE' ? null : settings.business), site, lookupsChoice(settings.postcodeLookups)].filter(Boolean);
  return [h('h1', {}, 'Your business'),
    settings.demo && notice('warn', h('p', {}, 'This is the demo: customers also see fictional restaurants. To go live, start with ', h('code', {}, '--no-demo'), '.')),
    saving({
      id: 'business', label: 'Continue', fields: () => site.fields, read: () => Object.assign({}, ...choices.map(each => each.read())),
      save: async (wanted, key) => {
        await put('/v1/settings', wanted, {key});
        go(address('set-up', wanted.business === 'MARKETPLACE' ? 'owners' : ''));
      },
    }, choices, h('p', {class: 'hint'}, 'You can change these choices later, under Settings.'))];
}

const connections = () => h('div', {class: 'panel editor'}, h('h2', {}, 'Email and online payments'),
  h('p', {}, h('a', {href: address('mail'), id: 'to-mail'}, 'Connect your mail server'), ' to send order confirmations, and ',
    h('a', {href: address('stripe'), id: 'to-stripe'}, 'connect Stripe'), ' to take cards online. You can also do both later, under Settings.'));

const owners = machines => [
  h('h1', {}, 'Your first restaurant'), ownerInvitation(),
  h('p', {}, 'Customers can order as soon as the owner has added opening hours and dishes. Couriers sign up at ', h('a', {href: '/courier'}, '/courier'),
    ', and wait until you approve them. There is no service fee unless you add one in the ', h('a', {href: address('settings')}, 'settings'), '.'),
  connections(), machines,
  h('p', {}, h('a', {class: 'button', href: '#/'}, 'Go to the office')),
];

function restaurant({known}) {
  const said = saying();
  const own = async id => {
    await put(`${pathOf(id)}/owner`, {account: account().name});
    onward();
  };
  return [h('h1', {}, 'Your restaurant'),
    // The last try may have ended between opening the restaurant and owning it.
    known.map(({id, name}) => notice('info', h('p', {}, `${typed(name)} is already listed and has no owner.`), action('This is my restaurant', 'own', said, () => own(id)))),
    said, openingForm(own), h('p', {}, h('a', {href: address('set-up', 'business')}, 'Back'))];
}

async function hours({id}, signal) {
  const path = pathOf(id);
  const [{delivery}, terms, payments, vat] = await Promise.all(['profile', 'terms', 'payments', 'vat'].map(part => get(`${path}/${part}`, {signal})));
  const ways = methodsField(payments, true);
  const line = hoursLine();
  line.input.required = true;
  const fee = field(withSymbol('Delivery fee'), {id: 'fee', ...amountInput()}, '0 for free delivery.');
  const minimum = field(withSymbol('Minimum order'), {id: 'minimum', ...amountInput(terms.minimumOrderPence)});
  const byDistrict = districtFees(terms);
  const vatAddress = Object.assign(field('Address on receipts', {id: 'vat-address', value: vat.address ?? '', maxlength: 500}), {hidden: true});
  const vatNumber = field(`${TAX_TITLE} number`, {id: 'vat-number', value: vat.number ?? '', autocomplete: 'off',
    oninput: () => (vatAddress.hidden = Boolean(vat.profileAddress))}, `Leave blank if you are not ${tax} registered. Orders placed without it get no ${tax} receipt.`);
  const [first, ...others] = terms.bands;
  return [h('h1', {}, delivery ? 'Hours and delivery' : 'Opening hours'), saving({
    id: 'hours', label: 'Continue', fields: () => ({'/hours': line, '/minimumOrderPence': minimum, '/number': vatNumber, '/address': vatAddress, ...byDistrict.fields()}),
    read: () => ways.read() && {...ways.read(), line: line.input.value, feePence: penceOf(fee), minimumOrderPence: penceOf(minimum),
      districts: byDistrict.read(), registration: {number: vatNumber.input.value.trim(), address: vatAddress.input.value}},
    save: async ({methods, line: week, feePence, minimumOrderPence, districts, registration}) => {
      if (registration.number !== (vat.number ?? '')) {
        await put(`${path}/vat`, registration);
      }
      if (methods.length > 0) {
        await put(`${path}/payments`, {methods});
      }
      // A single restaurant has no public couriers, even if it starts to deliver only later.
      await put(`${path}/drivers`, {drivers: 'OWN'});
      if (delivery) {
        await saveTerms(path, {minimumOrderPence, bands: [{...first, feePence}, ...others], districts});
      }
      await put(`${path}/outage-policy`, {pauseWithoutKitchen: true});
      // The hours come last, because they show that this step is done.
      await put(`${path}/hours`, {hours: week});
      onward();
    },
  }, line, delivery && [h('h2', {}, 'Delivery'), h('div', {class: 'pair'}, fee, minimum), byDistrict], h('h2', {}, 'How customers pay'), ways,
  h('h2', {}, TAX_TITLE), vatNumber, vatAddress)];
}

function dishes({id}) {
  return [h('h1', {}, 'Your menu'), h('div', {class: 'panel editor'},
    h('p', {}, 'One dish is enough to get started. If you have your menu as a spreadsheet, or from another service, you can import it all at once.'),
    h('p', {class: 'actions'}, h('a', {class: 'button main', id: 'new-dish', href: address('dish', id)}, 'Add a dish'),
      h('a', {class: 'button', id: 'from-file', href: address('file', id)}, 'Import menu')))];
}

/** It waits after saving, so that the owner can read what was left out. */
export const fileStep = async ({argument: id, leaving}) => [h('h1', {}, 'Import menu'), stepLine(dishes), fileReading(id, goOn(), leaving)];

function backUp({backups, settings}) {
  const next = settings.business === 'MARKETPLACE' ? h('a', {class: 'button main', href: '#/'}, 'Go to the office')
    : button('Continue set-up', onward, {class: 'main', id: 'go-on'});
  return [h('h1', {}, 'Backups'), backups.settings
    ? [notice('good', h('p', {}, `Backups go to ${backups.settings.destination}.`)), kitPanel(false, next)]
    : [introduction(), destinationForm(backups, onward)]];
}

async function firstOrder({id}, signal) {
  const [shown, {postcode}, vat] = await Promise.all(['', '/profile', '/vat'].map(part => get(pathOf(id) + part, {signal})));
  const delivers = shown.services.includes('DELIVERY');
  const unrated = await unratedDishes(id, vat, signal);
  const inKitchen = (view, label) => h('a', {href: `/kitchen${address(view, id)}`, target: '_blank', id: `to-${view}`}, label);
  return [h('h1', {}, `${typed(shown.name)} is ready`),
    !shown.openNow && shown.opensAt && notice('info', h('p', {}, `${openingOf(shown)}. Until then, customers can only order for later. You can `, inKitchen('hours', 'change the hours'), '.')),
    unrated.length > 0 && notice('warn', h('p', {}, `Your dishes need ${tax} rates before you take orders. `, inKitchen('vat', `Set ${tax} rates`))),
    !vat.number && h('div', {class: 'panel editor'}, h('h2', {}, `Are you ${tax} registered?`),
      h('p', {}, 'If you are, ', inKitchen('vat', `enter your ${tax} number and rates`), ` before you take orders. Orders placed before that get no ${tax} receipt.`)),
    h('div', {class: 'panel editor'}, h('h2', {}, 'Try it out'), h('p', {}, 'Place a first order. Each link opens a new tab.'), h('ol', {},
      h('li', {}, inKitchen('inbox', 'Open your kitchen'), ', and leave it open. Turn its sound on, and it rings for every order. When no kitchen is open for two minutes, orders for now pause until one is.'),
      h('li', {}, h('a', {href: `/${address('menu', id, {postcode})}`, target: '_blank', id: 'to-order'}, 'Order as a customer'), '.'),
      h('li', {}, 'In the kitchen, accept the order and cook it. ', delivers ? 'Then assign a driver or deliver it yourself.' : 'Then mark it as collected.')),
    h('p', {}, 'Then ', inKitchen('staff', delivers ? 'invite your drivers and cooks' : 'invite your staff'), ', and ', inKitchen('menu', 'add the rest of your menu'), '.'),
    h('p', {}, inKitchen('shop', 'Your shop'), ' has the link and QR code to share with customers. Add your logo and a cover photo there.'),
    h('p', {}, h('a', {href: '/#/account', target: '_blank', id: 'to-account'}, 'Add your email address'), ', so that you are told when an order waits and no kitchen is open.')),
    connections(), await machinesNotice(signal),
    h('p', {}, h('a', {class: 'button', href: '#/'}, 'Go to the office'))];
}
