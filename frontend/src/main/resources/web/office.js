// The entry script of the office, the operators' admin page.

import {loginForm, whoIsIn} from './accounts/login.js';
import {couriers, couriersView} from './office/accounts.js';
import {erasuresView} from './office/erasures.js';
import {findView, searchBox} from './office/find.js';
import {inviteView} from './office/invite.js';
import {dataView, eraseView} from './office/data-requests.js';
import {mailView} from './office/mail.js';
import {moneyNotices, moneyView} from './office/money.js';
import {stuckOrders} from './office/orders.js';
import {auditLogView} from './office/audit-log.js';
import {retentionHint} from './office/retention.js';
import {fileStep, setUpView, unfinished} from './office/set-up.js';
import {settingsView} from './office/settings.js';
import {dishView} from './restaurants/kitchen-dish.js';
import {account, get, onSession} from './shared/api.js';
import {startBanner} from './shared/banner.js';
import {button, fill, h, notice} from './shared/dom.js';
import {clock} from './shared/format.js';
import {address, go, place, start} from './shared/router.js';
import {vouchersPanel} from './vouchers/vouchers.js';
import {officeWebhooksView} from './webhooks/office-webhooks.js';

const main = document.getElementById('main');
const TABS = [['', 'Today'], ['find', 'Search'], ['money', 'Payments'], ['couriers', 'Couriers'], ['invite', 'Invite'], ['vouchers', 'Vouchers'],
  ['webhooks', 'Webhooks'], ['mail', 'Email'], ['erasures', 'Erasures'], ['record', 'Audit log'], ['settings', 'Settings']];

const isOperator = () => account()?.role === 'OPERATOR';

async function loginView({again, leaving}) {
  const me = account();
  const {needsSetUp} = await get('/v1/settings', {signal: leaving});
  return [
    h('h1', {}, 'Office'), whoIsIn(again),
    needsSetUp && notice('info', h('p', {}, 'There is no operator yet. Open the set-up link that was printed at start-up. ',
      h('code', {}, './launch.sh --set-up'), ' prints a new one.')),
    me && notice('warn', h('p', {}, `${me.name} is not an operator. Log in with an operator account.`)),
    loginForm({canSignUp: false, done: again}),
  ];
}

async function todayView({again, leaving}) {
  const [setUp, settings] = await Promise.all([unfinished(leaving), get('/v1/settings', {signal: leaving})]);
  return [
    h('h1', {}, 'Office'), whoIsIn(again), setUp, !settings.demo && retentionHint(settings), moneyNotices(leaving), searchBox(),
    h('p', {class: 'actions'}, button('Refresh', again, {class: 'quiet', id: 'again'}),
      h('span', {class: 'soft'}, `As of ${clock(Date.now())}. This page does not update automatically.`)),
    h('div', {class: 'columns'}, stuckOrders(leaving), couriers(['WAITING'], leaving)),
  ];
}

const vouchersView = async ({leaving}) => [h('h1', {}, 'Vouchers'), await vouchersPanel('/v1/vouchers', leaving)];

function links() {
  fill(document.getElementById('views'), isOperator() && [
    TABS.map(([view, label]) => h('a', {href: address(view), 'aria-current': view === place().name ? 'page' : null}, label)),
    h('a', {href: '/kitchen'}, 'Kitchen')]);
}

const VIEWS = {
  '': todayView,
  find: findView,
  money: moneyView,
  couriers: couriersView,
  invite: inviteView,
  vouchers: vouchersView,
  webhooks: officeWebhooksView,
  mail: mailView,
  erasures: erasuresView,
  data: dataView,
  erase: eraseView,
  record: auditLogView,
  settings: settingsView,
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
start(main, Object.fromEntries(Object.entries(VIEWS).map(([name, view]) =>
  [name, context => isOperator() ? view(context) : loginView(context)])), 'Grapevine');
onSession((me, why) => why && go('#/'));
