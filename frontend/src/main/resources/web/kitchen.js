// The restaurants' page: login, choice of the restaurant, and its views.

import {loginForm, whoIsIn} from './accounts/login.js';
import {startAccepting} from './orders/kitchen-accept.js';
import {startAlarm} from './orders/kitchen-alarm.js';
import {inboxView} from './orders/kitchen-inbox.js';
import {watch} from './orders/kitchen-watch.js';
import {talkView} from './orders/talk-view.js';
import {datesView} from './restaurants/kitchen-dates.js';
import {dishView} from './restaurants/kitchen-dish.js';
import {hoursView} from './restaurants/kitchen-hours.js';
import {fileView} from './restaurants/kitchen-menu-file.js';
import {menuView} from './restaurants/kitchen-menu.js';
import {openingForm, openView, profileView} from './restaurants/kitchen-profile.js';
import {termsView} from './restaurants/kitchen-terms.js';
import {account, get, onSession} from './shared/api.js';
import {startBanner} from './shared/banner.js';
import {field, fill, h, notice} from './shared/dom.js';
import {openingOf} from './shared/opening.js';
import {address, go, place, start} from './shared/router.js';
import {ledgerView} from './takings/ledger.js';

const main = document.getElementById('main');
const WORKING = ['RESTAURANT', 'OPERATOR'];
const VIEWS = [['inbox', 'Orders'], ['menu', 'Menu'], ['hours', 'Hours'], ['terms', 'Delivery'], ['profile', 'Profile'], ['ledger', 'Past']];
/** Views that belong to one of those. */
const PARTS = {dish: 'menu', file: 'menu'};

async function startView({again}) {
  const me = account();
  if (!me || !WORKING.includes(me.role)) {
    return [
      h('h1', {}, 'Kitchen'), whoIsIn(again),
      me && notice('warn', h('p', {}, `${me.name} has no restaurant. Log in with a restaurant's account.`)),
      h('p', {class: 'soft'}, 'Operators create the accounts for restaurants.'),
      loginForm({canSignUp: false, done: again}),
    ];
  }
  return [h('h1', {}, 'Kitchen'), whoIsIn(again), me.role === 'OPERATOR' ? byId() : await own()];
}

async function own() {
  const {restaurants} = await get('/v1/sessions');
  const all = (await Promise.all(restaurants.map(known))).filter(Boolean);
  if (all.length === 0) {
    return [notice('info', h('p', {}, 'Your account has no restaurant yet. Do you want to open one?'),
      h('p', {}, 'If yours is on Grapevine already, ask an operator to assign it to you.')), openingForm()];
  }
  return [
    h('ul', {class: 'plain', id: 'restaurants'}, all.map(each => h('li', {class: 'panel'},
      h('h2', {}, h('a', {href: address('inbox', each.id)}, each.name)),
      h('p', {class: 'soft'}, each.openNow ? 'Open' : openingOf(each))))),
    h('p', {}, h('a', {href: address('open')}, 'Open another restaurant')),
  ];
}

/** Null for a restaurant whose opening was interrupted: it has an owner, but no name yet. */
async function known(id) {
  try {
    return await get(`/v1/restaurants/${encodeURIComponent(id)}`);
  } catch (problem) {
    if (problem.code === 'RESTAURANT_UNKNOWN') {
      return null;
    }
    throw problem;
  }
}

/** Operators can open any restaurant by its id. */
function byId() {
  const id = field('Restaurant', {id: 'restaurant', required: true, autocomplete: 'off'}, 'Its id, like dh1-3le-burger');
  return h('form', {class: 'panel login', onsubmit: event => {
    event.preventDefault();
    go(address('inbox', id.input.value.trim()));
  }}, id, h('p', {class: 'actions'}, h('button', {type: 'submit', class: 'main'}, 'Open')));
}

/** Shows links to the views of the current restaurant. */
function links() {
  const {name, argument} = place();
  const here = PARTS[name] ?? name;
  const isAt = VIEWS.some(([view]) => view === here) && account();
  fill(document.getElementById('views'), isAt && VIEWS.map(([view, label]) =>
    h('a', {href: address(view, argument), 'aria-current': view === here ? 'page' : null}, label)));
  main.classList.toggle('whole', Boolean(isAt) && name === 'inbox');
  if (isAt || !account()) {
    watch(isAt ? argument : '');
  }
}

const forOwners = view => context => WORKING.includes(account()?.role) ? view(context) : startView(context);

/** The week and the dates that differ from it. The owner of a new restaurant reads what comes next. */
async function allHours(context) {
  const [[title, ...week], dates] = await Promise.all([hoursView(context), datesView(context)]);
  return [title, context.query.get('next') && notice('info', h('p', {}, 'Your restaurant is closed until you say when it opens. Then ',
    h('a', {href: address('menu', context.argument), id: 'next'}, 'add your dishes'), '.')), week, dates];
}

document.querySelector('.skip').addEventListener('click', event => {
  event.preventDefault();
  main.focus();
});
window.addEventListener('hashchange', links);
onSession(links);
links();
startAlarm(document.getElementById('alarms'));
startAccepting();
startBanner(document.getElementById('banner'));
start(main, {
  '': startView,
  inbox: forOwners(inboxView),
  open: forOwners(openView),
  menu: forOwners(menuView),
  dish: forOwners(dishView),
  file: forOwners(fileView),
  hours: forOwners(allHours),
  terms: forOwners(termsView),
  profile: forOwners(profileView),
  ledger: forOwners(ledgerView),
  order: forOwners(talkView),
}, 'Grapevine');
onSession((me, why) => why && go('#/'));
