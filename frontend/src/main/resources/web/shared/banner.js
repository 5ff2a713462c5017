// A line above every page that reports connection problems.

import {onLoss, onSession} from './api.js';
import {fill, h} from './dom.js';
import {watchErasure} from './forgetting.js';
import {isElsewhere, TIME_ZONE_NAME} from './format.js';
import {onConnection, startLooking} from './frontends.js';
import {t} from './i18n.js';
import {onChange, read} from './store.js';

const SHOW_MILLIS = 8_000;

/** Adds the banner to the page, and starts to look for front ends. */
export function startBanner(element) {
  const line = h('p', {hidden: true});
  const zone = isElsewhere() && h('p', {class: 'soft small', id: 'zone'}, t('All times are {{place}} time.', {place: TIME_ZONE_NAME}));
  fill(element, line, zone);
  element.setAttribute('role', 'status');
  element.setAttribute('aria-live', 'polite');
  let timer = null;
  const say = (kind, text) => {
    clearTimeout(timer);
    element.className = `banner ${kind}`;
    line.textContent = text;
    line.hidden = text === '';
  };
  let wasFine = true;
  onConnection(({state, frontEnd}) => {
    if (state === 'none') {
      say('bad', t('There is no connection. Nothing you entered has been lost. Reconnecting…'));
    } else if (state === 'unable') {
      say('bad', t('The service is not available at the moment. Nothing you entered has been lost.'));
    } else if (state === 'elsewhere') {
      say('warn', t('There was a problem with the server, so this page has switched to a different one.'));
      timer = setTimeout(() => say('', ''), SHOW_MILLIS);
    } else if (!wasFine) {
      say('good', t('You are back online.'));
      timer = setTimeout(() => say('', ''), SHOW_MILLIS);
    }
    wasFine = state === 'fine';
    element.dataset.connection = state;
    element.dataset.frontEnd = frontEnd;
  });
  onSession((account, why) => {
    if (why === 'expired') {
      say('warn', t('Your session has expired. Log in again to use your account.'));
    } else if (wasFine) {
      say('', '');
    }
  });
  onLoss(() => say('warn', t('The service was restored from a backup. Your latest changes may be missing: check your orders.')));
  startLooking();
  // The page /privacy shows and finishes an erasure itself.
  const watch = () => read('erasure') && !location.hash.startsWith('#/erasure/') && watchErasure(element);
  onChange(['erasure'], watch);
  watch();
}
