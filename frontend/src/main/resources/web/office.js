// The entry script of the office, the operators' admin page.

import {entriesOf} from './accounts/access-entries.js';
import {toCheckList} from './accounts/access-to-check.js';
import {loginForm, whoIsIn} from './accounts/login.js';
import {couriers, couriersView} from './office/accounts.js';
import {backupsView} from './office/backups.js';
import {connectionNotices} from './office/connections.js';
import {erasuresView} from './office/erasures.js';
import {findView, searchBox} from './office/find.js';
import {inviteView} from './office/invite.js';
import {dataView, eraseView} from './office/data-requests.js';
import {machinesNotice} from './office/machines.js';
import {mailView} from './office/mail.js';
import {moneyNotices, moneyView} from './office/money.js';
import {stuckOrders} from './office/orders.js';
import {startProblemStrip} from './office/problem-strip.js';
import {problemsView} from './office/problems.js';
import {auditLogView} from './office/audit-log.js';
import {inRegion, showZoneIfFixed} from './office/region.js';
import {retentionHint} from './office/retention.js';
import {fewCodesNotice, ownAccountView} from './office/second-factor.js';
import {fileStep, setUpView, unfinished} from './office/set-up.js';
import {settingsView} from './office/settings.js';
import {stripeView} from './office/stripe.js';
import {dishView} from './restaurants/kitchen-dish.js';
import {account, get, onSession} from './shared/api.js';
import {startBanner} from './shared/banner.js';
import {button, h, notice} from './shared/dom.js';
import {clock} from './shared/format.js';
import {t, tParts} from './shared/i18n.js';
import {runsOneRestaurant, showPlaces} from './shared/places.js';
import {address, go, place, start} from './shared/router.js';
import {updateStrip} from './shared/update.js';
import {officeStatementView, statementsView} from './statements/office-statements.js';
import {termsView} from './statements/terms.js';
import {vouchersView} from './vouchers/vouchers.js';
import {officeWebhooksView} from './webhooks/office-webhooks.js';

const main = document.getElementById('main');
const PLACES = {Today: t('Today'), Search: t('Search'), People: t('People'), Money: t('Money'), Settings: t('Settings'), Kitchen: t('Kitchen')};
const TABS = [
  {view: '', place: 'Today'},
  {view: 'find', place: 'Search'},
  {view: 'couriers', place: 'People', tab: t('Couriers'), only: 'MARKETPLACE'},
  {view: 'invite', place: 'People', tab: t('Invite'), only: 'MARKETPLACE'},
  {view: 'money', place: 'Money', tab: t('Payments')},
  {view: 'statements', place: 'Money', tab: t('Statements'), only: 'MARKETPLACE'},
  {view: 'terms', place: 'Money', tab: t('Terms_marketplace'), only: 'MARKETPLACE'},
  {view: 'vouchers', place: 'Money', tab: t('Vouchers'), only: 'MARKETPLACE'},
  {view: 'settings', place: 'Settings', tab: t('Site')},
  {view: 'mail', place: 'Settings', tab: t('Email')},
  {view: 'stripe', place: 'Settings', tab: 'Stripe'},
  {view: 'backups', place: 'Settings', tab: t('Backups')},
  {view: 'problems', place: 'Settings', tab: t('Alerts')},
  {view: 'invite', place: 'Settings', tab: t('Operators'), only: 'ONE_RESTAURANT'},
  {view: 'webhooks', place: 'Settings', tab: t('Webhooks')},
  {view: 'erasures', place: 'Settings', tab: t('Erasures')},
  {view: 'record', place: 'Settings', tab: t('Audit log')},
  {view: 'account', place: 'Settings', tab: t('Account')},
  {href: '/kitchen', place: 'Kitchen'},
];
/** The set-up shows no links, so that a new owner sees one step at a time. */
const SET_UP = ['set-up', 'dish', 'file', 'menu'];

const isOperator = () => account()?.role === 'OPERATOR';

async function loginView({again, leaving}) {
  const me = account();
  const {needsSetUp} = await get('/v1/settings', {signal: leaving});
  return [
    h('h1', {}, t('Office')), whoIsIn(again),
    needsSetUp && notice('info', h('p', {}, tParts('There is no operator yet. Open the set-up link that was printed at start-up. {{command}} prints a new one.',
      {command: h('code', {}, './launch.sh --set-up')}))),
    me && notice('warn', h('p', {}, t('{{name}} is not an operator. Log in with an operator account.', {name: me.name}))),
    loginForm({canSignUp: false, done: again}),
  ];
}

async function todayView({again, leaving}) {
  const [setUp, machines, settings, access] = await Promise.all([unfinished(leaving), machinesNotice(leaving), get('/v1/settings', {signal: leaving}), entriesOf([undefined], leaving)]);
  const isSingle = settings.business === 'ONE_RESTAURANT';
  return [
    h('h1', {}, t('Office')), whoIsIn(again), setUp, machines, fewCodesNotice(leaving), toCheckList(access), !settings.demo && retentionHint(settings), connectionNotices(leaving), moneyNotices(leaving), searchBox(),
    h('p', {class: 'actions'}, button(t('Refresh'), again, {class: 'quiet', id: 'again'}),
      h('span', {class: 'soft'}, t('As of {{time}}. This page does not update automatically.', {time: clock(Date.now())}))),
    h('div', {class: 'columns'}, await stuckOrders(isSingle, leaving), !isSingle && couriers(['WAITING'], leaving)),
  ];
}

async function links() {
  const hasLinks = () => isOperator() && !SET_UP.includes(place().name);
  const business = hasLinks() && await runsOneRestaurant() ? 'ONE_RESTAURANT' : 'MARKETPLACE';
  showPlaces(TABS.filter(({only = business}) => hasLinks() && only === business)
    .map(each => ({href: address(each.view), ...each, isCurrent: each.view === (place().name === 'statement' ? 'statements' : place().name)})), PLACES);
}

const VIEWS = {
  '': todayView,
  find: findView,
  money: moneyView,
  couriers: couriersView,
  invite: inviteView,
  statements: statementsView,
  statement: officeStatementView,
  terms: termsView,
  vouchers: vouchersView,
  webhooks: officeWebhooksView,
  mail: mailView,
  stripe: stripeView,
  backups: backupsView,
  problems: problemsView,
  erasures: erasuresView,
  data: dataView,
  erase: eraseView,
  record: auditLogView,
  settings: settingsView,
  account: ownAccountView,
  'set-up': setUpView,
  dish: dishView,
  file: fileStep,
  // The kitchen's form for a dish leads back to the menu. Here it is a part of the set-up.
  menu: context => setUpView({...context, argument: ''}),
};

window.addEventListener('hashchange', links);
onSession(links);
links();
startBanner(document.getElementById('banner'));
document.getElementById('banner').after(updateStrip({savesEachTap: () => place().name === ''}));
showZoneIfFixed();
startProblemStrip(document.getElementById('banner'), () => ![...SET_UP, 'problems'].includes(place().name));
start(main, Object.fromEntries(Object.entries(VIEWS).map(([name, view]) =>
  [name, context => isOperator() ? inRegion(view, context) : loginView(context)])), 'Grapevine');
onSession((me, why) => why && go('#/'));
