// The page of the links that work once: /join#SECRET. It does what the link allows, logs in, and leads to the work.

import {saving} from './restaurants/kitchen-form.js';
import {account, ask, get, logIn, logOut, post} from './shared/api.js';
import {startBanner} from './shared/banner.js';
import {brandAsOnlyShop, brandName} from './shared/brand.js';
import {field, fill, h, notice} from './shared/dom.js';
import {typed, when} from './shared/format.js';
import {privacyLink} from './shared/privacy-link.js';
import {address, start} from './shared/router.js';

const main = document.getElementById('main');
const PAGES = {OPERATOR: '/office', RESTAURANT: '/kitchen', COURIER: '/courier'};
const JOBS = {
  MANAGER: 'You are invited as a manager. You take orders, change the menu and the hours, and see the takings.',
  COOK: 'You are invited as a cook. You take orders, and say what has run out.',
  DRIVER: 'You are invited as a driver. You deliver this restaurant’s orders.',
};

async function joinView({leaving}) {
  // Chat programs add the full stop or the bracket that follows a link.
  const secret = /[0-9a-z]+/i.exec(location.hash)?.[0] ?? '';
  const link = secret && await looked(secret, leaving);
  if (!link || link.purpose === 'RESET') {
    await brandAsOnlyShop();
  }
  if (!link) {
    return gone(secret);
  }
  const [title, text] = welcome(link);
  const me = account();
  return [
    h('h1', {}, title), h('p', {}, text),
    h('p', {class: 'soft'}, `This link works once. It ends: ${when(link.expiresAt)}.`),
    me && suits(link, me.role) && asLoggedIn(secret, link, me),
    withPassword(secret, link, me),
    !me && suits(link, link.job ? 'COURIER' : 'RESTAURANT') && withLogin(secret, link),
  ];
}

/** Null if the link does not work. */
async function looked(secret, signal) {
  try {
    return await ask('/v1/links/look', {secret}, {signal});
  } catch (problem) {
    if (problem.code === 'LINK_GONE' || problem.code === 'FIELD_INVALID') {
      return null;
    }
    throw problem;
  }
}

const gone = secret => [
  h('h1', {}, 'This link does not work'),
  notice('warn', h('p', {}, secret ? 'It has been used, has ended, or was not copied whole. Ask the sender for a new one.'
    : 'The end of the link is missing. Copy all of it, with the # and what follows.')),
  h('p', {}, 'If you have used it yourself, log in: ', h('a', {href: `/${address('account')}`}, 'your account'), ', ', h('a', {href: '/kitchen'}, 'kitchen'), ', ',
    h('a', {href: '/courier'}, 'deliveries'), ' or ', h('a', {href: '/office'}, 'office'), '.'),
];

function welcome({purpose, job, restaurantName, account: name}) {
  const restaurant = restaurantName && typed(restaurantName);
  switch (purpose) {
    case 'SET_UP': return ['Set up Grapevine', 'First make your own account. It is the first operator’s, and can change everything here.'];
    case 'OPERATOR': return ['Become an operator', 'Operators help customers, approve couriers, invite owners and change the settings.'];
    case 'OWNER': return restaurant ? [`Run ${restaurant}`, 'You are invited as its owner.'] : ['Open your restaurant', 'First make your account. Then you enter the restaurant.'];
    case 'STAFF': return [`Join ${restaurant}`, JOBS[job]];
    default: return ['Choose a new password', `This is for the account ${typed(name)}. It is then logged out on all other devices.`];
  }
}

/** Whether an account of this role can use the link. The API decides; this only saves a useless form. */
const suits = ({purpose, job, restaurantId}, role) =>
  purpose === 'STAFF' ? job !== 'DRIVER' || role === 'COURIER' : purpose === 'OWNER' && Boolean(restaurantId) && role === 'RESTAURANT';

const asLoggedIn = (secret, link, me) => saving({
  id: 'existing', label: `Join as ${typed(me.name)}`, read: () => ({secret}),
  save: async (body, key) => {
    await post('/v1/links/use', body, {key});
    location.replace(await work(link));
  },
}, h('h2', {}, 'With the account that is logged in'));

function withLogin(secret, link) {
  const name = field('Your name', {id: 'known-name', required: true, autocomplete: 'username'});
  const password = field('Your password', {id: 'known-password', type: 'password', required: true, autocomplete: 'current-password'});
  return h('details', {id: 'known'}, h('summary', {}, 'I have an account already'), saving({
    id: 'login', label: 'Log in and join', read: () => ({name: name.input.value.trim(), password: password.input.value}),
    save: async (login, key) => {
      await logIn(login.name, login.password);
      await post('/v1/links/use', {secret}, {key});
      location.replace(await work(link));
    },
  }, name, password));
}

/** Makes a new account, or resets the password of one. */
function withPassword(secret, link, me) {
  const isReset = link.purpose === 'RESET';
  // A reset shows the name too, so that password managers know whose password it is.
  const name = field('Name', {id: 'name', name: 'name', required: true, autocomplete: 'username', value: link.account, readonly: isReset},
    isReset ? '' : 'You log in with it.');
  const password = field(isReset ? 'New password' : 'Password', {id: 'password', name: 'password', type: 'password', required: true, autocomplete: 'new-password'},
    'At least 8 characters. A few words make a good one.');
  return saving({
    id: 'join', label: isReset ? 'Save the password' : 'Make my account', fields: () => ({'/name': name, '/password': password}),
    read: () => ({secret, password: password.input.value, ...(!isReset && {name: name.input.value.trim()})}),
    save: async (body, key) => {
      await post('/v1/links/use', body, {key});
      await enter(link, body.name ?? link.account, body.password);
    },
  }, !isReset && h('h2', {}, 'A new account'), name, password, !isReset && privacyLink(),
  me && me.name !== link.account && h('p', {class: 'hint'}, `This logs ${typed(me.name)} out in this browser.`));
}

/** The link is used up by now, so a failure must not lead back to its form. */
async function enter(link, name, password) {
  try {
    // It also removes the last person's address and basket. A session that a reset has ended is refused.
    await (account() && logOut().catch(() => {}));
    await logIn(name, password);
    location.replace(await work(link));
  } catch (problem) {
    fill(main, h('h1', {}, 'Your account is ready'), notice('warn', h('p', {}, `But you are not logged in yet. ${problem.message}`)),
      h('p', {}, h('a', {href: pageOf(link) ?? `/${address('account')}`}, `Log in as ${typed(name)}`)));
  }
}

/** Undefined for a reset, which does not say what the account is for. */
function pageOf({purpose, job, restaurantId}) {
  const kitchen = `/kitchen${restaurantId ? address('inbox', restaurantId) : ''}`;
  return {SET_UP: `/office${address('set-up')}`, OPERATOR: '/office', OWNER: kitchen, STAFF: job === 'DRIVER' ? '/courier' : kitchen}[purpose];
}

async function work(link) {
  const hasJob = async () => Object.keys((await get('/v1/sessions')).jobs).length > 0;
  return pageOf(link) ?? PAGES[account().role] ?? (await hasJob() ? '/kitchen' : '/');
}

startBanner(document.getElementById('banner'));
start(main, {'': joinView}, brandName);
