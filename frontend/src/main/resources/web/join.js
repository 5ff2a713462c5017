// The page for single-use links (/join#SECRET): invitations and password resets. It redeems the link, logs the user in and
// opens the page for their role.

import {askAboutAddress} from './contacts/address-question.js';
import {saving} from './restaurants/kitchen-form.js';
import {account, ask, get, logIn, logOut, post} from './shared/api.js';
import {startBanner} from './shared/banner.js';
import {brandAsOnlyShop, brandName} from './shared/brand.js';
import {field, fill, h, notice} from './shared/dom.js';
import {isElsewhere, typed, when} from './shared/format.js';
import {t, tParts} from './shared/i18n.js';
import {privacyLink} from './shared/privacy-link.js';
import {address, start} from './shared/router.js';

const main = document.getElementById('main');
const PAGES = {OPERATOR: '/office', RESTAURANT: '/kitchen', COURIER: '/courier'};
const JOBS = {
  MANAGER: t('You have been invited as a manager. You can take orders, change the menu and the hours, and see the takings.'),
  COOK: t('You have been invited as a cook. You can take orders and mark dishes as sold out.'),
  DRIVER: t('You have been invited as a driver. You can deliver this restaurant’s orders.'),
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
    h('p', {class: 'soft'}, t('This link can be used once. Expires: {{time}}.', {time: expiry(link)})),
    me && suits(link, me.role) && asLoggedIn(secret, link, me),
    withPassword(secret, link, me),
    !me && suits(link, link.job ? 'COURIER' : 'RESTAURANT') && withLogin(secret, link),
  ];
}

/** Before the set-up, the banner names a time zone that nobody has chosen. The reader's own clock takes its place. */
function expiry({purpose, expiresAt}) {
  if (purpose !== 'SET_UP' || !isElsewhere()) {
    return when(expiresAt);
  }
  document.getElementById('zone')?.remove();
  return new Date(expiresAt).toLocaleString(document.documentElement.lang, {dateStyle: 'medium', timeStyle: 'short', hourCycle: 'h23'});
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
  h('h1', {}, t('This link does not work')),
  notice('warn', h('p', {}, secret ? t('The link has already been used, has expired, was withdrawn, or was not copied in full. Ask the sender for a new one.')
    : t('The end of the link is missing. Copy the whole link, including the # and everything after it.'))),
  h('p', {}, tParts('If you have used it yourself, log in: {{account}}, {{kitchen}}, {{deliveries}} or {{office}}.', {
    account: h('a', {href: `/${address('account')}`}, t('your account')), kitchen: h('a', {href: '/kitchen'}, t('kitchen')),
    deliveries: h('a', {href: '/courier'}, t('deliveries')), office: h('a', {href: '/office'}, t('office'))})),
];

function welcome({purpose, job, restaurantName, account: name}) {
  const restaurant = restaurantName && typed(restaurantName);
  switch (purpose) {
    case 'SET_UP': return [t('Set up Grapevine'), t('First, create your account. You will be the first operator, with full access to this site.')];
    case 'OPERATOR': return [t('Become an operator'), t('Operators help customers, approve couriers, invite owners and change the settings.')];
    case 'OWNER': return restaurant ? [t('Run {{restaurant}}', {restaurant}), t('You have been invited as its owner.')] : [t('Open your restaurant'), t('First create your account, then add your restaurant.')];
    case 'STAFF': return [t('Join {{restaurant}}', {restaurant}), JOBS[job]];
    default: return [t('Choose a new password'), t('This link resets the password of the account {{name}}. You will be logged out on all other devices.', {name: typed(name)})];
  }
}

/** Whether an account of this role can use the link. The API decides; this only saves a useless form. */
const suits = ({purpose, job, restaurantId}, role) =>
  purpose === 'STAFF' ? job !== 'DRIVER' || role === 'COURIER' : purpose === 'OWNER' && Boolean(restaurantId) && role === 'RESTAURANT';

const asLoggedIn = (secret, link, me) => saving({
  id: 'existing', label: t('Join as {{name}}', {name: typed(me.name)}), read: () => ({secret}),
  save: async (body, key) => {
    await post('/v1/links/use', body, {key});
    location.replace(await work(link));
  },
}, h('h2', {}, t('Use your current account')));

function withLogin(secret, link) {
  const name = field(t('Your username'), {id: 'known-name', required: true, autocomplete: 'username'});
  const password = field(t('Your password'), {id: 'known-password', type: 'password', required: true, autocomplete: 'current-password'});
  return h('details', {id: 'known'}, h('summary', {}, t('I already have an account')), saving({
    id: 'login', label: t('Log in and join'), read: () => ({name: name.input.value.trim(), password: password.input.value}),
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
  const name = field(t('Username'), {id: 'name', name: 'name', required: true, autocomplete: 'username', value: link.account, readonly: isReset},
    isReset ? '' : t('You will use this username to log in.'));
  const password = field(isReset ? t('New password') : t('Password'), {id: 'password', name: 'password', type: 'password', required: true, autocomplete: 'new-password'},
    t('At least 8 characters. A few words together make a good password.'));
  return saving({
    id: 'join', label: isReset ? t('Save password') : t('Create account'), fields: () => ({'/name': name, '/password': password}),
    read: () => ({secret, password: password.input.value, ...(!isReset && {name: name.input.value.trim()})}),
    save: async (body, key) => {
      const answer = await post('/v1/links/use', body, {key});
      await enter(link, body.name ?? link.account, body.password, answer.login);
    },
  }, !isReset && h('h2', {}, t('Create an account')), name, password, !isReset && privacyLink(),
  me && me.name !== link.account && h('p', {class: 'hint'}, t('This will log {{name}} out in this browser.', {name: typed(me.name)})));
}

/** The link is used up by now, so a failure must not lead back to its form. */
async function enter(link, name, password, login) {
  try {
    // It also removes the last person's address and basket. A session that a reset has ended is refused.
    await (account() && logOut().catch(() => {}));
    await logIn(name, password, login);
    await (link.purpose === 'RESET' && askAboutAddress());
    location.replace(await work(link));
  } catch (problem) {
    fill(main, h('h1', {}, t('Your account is ready')), notice('warn', h('p', {}, t('You are not logged in yet.'), ' ', problem.message)),
      h('p', {}, h('a', {href: pageOf(link) ?? `/${address('account')}`}, t('Log in as {{name}}', {name: typed(name)}))));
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
