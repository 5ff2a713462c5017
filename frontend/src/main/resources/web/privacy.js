// The entry script of /privacy: the privacy notice, and the views in which users see or erase their own data.

import {loginForm} from './accounts/login.js';
import {ownConsents} from './contacts/consent.js';
import {eraseView} from './erasure/erase.js';
import {EXPORT_MILLIS, personalData} from './erasure/personal-data.js';
import {progressView} from './erasure/progress.js';
import {statement} from './erasure/statement.js';
import {whoseData} from './erasure/whose.js';
import {get, onSession} from './shared/api.js';
import {startBanner} from './shared/banner.js';
import {brandAsOnlyShop, brandName} from './shared/brand.js';
import {h} from './shared/dom.js';
import {t} from './shared/i18n.js';
import {address, go, place, start} from './shared/router.js';

const onlyShop = brandAsOnlyShop();

async function statementView({leaving}) {
  return [
    h('h1', {}, t('Privacy')),
    h('section', {class: 'panel'}, h('h2', {}, t('Manage your data')), whoseData(''),
      h('p', {class: 'actions'}, h('a', {href: address('data'), class: 'button main', id: 'see'}, t('View my data')),
        h('a', {href: address('erase'), class: 'button', id: 'erase'}, t('Erase my data')))),
    ownConsents(leaving),
    statement(await get('/v1/privacy', {signal: leaving}), await onlyShop),
  ];
}

async function dataView({leaving}) {
  const data = await get('/v1/personal-data', {signal: leaving, millis: EXPORT_MILLIS});
  return [h('h1', {}, t('Your data')), whoseData('data'), personalData(data, {fileName: 'my-data.json'})];
}

/** The argument is the view that comes after the login. */
const loginView = ({argument}) =>
  [h('h1', {}, t('Log in')), loginForm({canSignUp: false, done: () => go(address(argument), {replace: true})})];

const withWayBack = view => async context =>
  [h('p', {class: 'screen-only'}, h('a', {href: address(''), 'data-icon': 'back'}, t('Privacy'))), await view(context)];

startBanner(document.getElementById('banner'));
start(document.getElementById('main'), {
  '': statementView,
  data: withWayBack(dataView),
  erase: withWayBack(eraseView),
  erasure: withWayBack(progressView),
  login: withWayBack(loginView),
}, brandName);
// Nobody may read or erase under a name that is not theirs any more.
onSession((_, why) => why && place().name !== 'erasure' && go(location.hash || address(''), {replace: true}));
