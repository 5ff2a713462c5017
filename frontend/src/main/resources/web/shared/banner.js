// A line above every page that reports connection problems.

import {onLoss, onSession} from './api.js';
import {fill, h} from './dom.js';
import {watchErasure} from './forgetting.js';
import {isElsewhere, TIME_ZONE_NAME} from './format.js';
import {onConnection, startLooking} from './frontends.js';
import {t} from './i18n.js';
import {onChange, read} from './store.js';

const SHOW_MILLIS = 8_000;

/** Empty if this device has the shop's time zone. */
export const zoneText = () => isElsewhere() ? t('All times are {{place}} time.', {place: TIME_ZONE_NAME}) : '';

const KINDS = {none: 'bad', unable: 'bad', back: 'good'};

/** Adds the banner to the page, and starts to look for front ends. */
export function startBanner(element) {
  const line = h('p', {hidden: true});
  fill(element, line, zoneText() !== '' && h('p', {class: 'soft small', id: 'zone'}, zoneText()));
  element.setAttribute('role', 'status');
  element.setAttribute('aria-live', 'polite');
  watchConnection(element, news => {
    element.className = `banner ${news ? KINDS[news.cause] ?? 'warn' : ''}`;
    line.textContent = news?.text ?? '';
    line.hidden = !news;
  });
}

/**
 * The same for a page that has its own place for the news.
 *
 * @param tell gets {cause, text}, or undefined when there is nothing more to say
 */
export function watchConnection(element, tell) {
  let timer = null;
  const say = (cause, text) => {
    clearTimeout(timer);
    tell(cause && {cause, text});
  };
  let wasFine = true;
  onConnection(({state, frontEnd}) => {
    if (state === 'none') {
      say(state, t('There is no connection. Nothing you entered has been lost. Reconnecting…'));
    } else if (state === 'unable') {
      say(state, t('The service is not available at the moment. Nothing you entered has been lost.'));
    } else if (state === 'elsewhere') {
      say(state, t('There was a problem with the server, so this page has switched to a different one.'));
      timer = setTimeout(() => say(), SHOW_MILLIS);
    } else if (!wasFine) {
      say('back', t('You are back online.'));
      timer = setTimeout(() => say(), SHOW_MILLIS);
    }
    wasFine = state === 'fine';
    element.dataset.connection = state;
    element.dataset.frontEnd = frontEnd;
  });
  onSession((account, why) => {
    if (why === 'expired') {
      say(why, t('You are no longer logged in. Log in again to use your account.'));
    } else if (wasFine) {
      say();
    }
  });
  onLoss(() => say('restored', t('The service was restored from a backup. Your latest changes may be missing: check your orders.')));
  startLooking();
  // The page /privacy shows and finishes an erasure itself.
  const watch = () => read('erasure') && !location.hash.startsWith('#/erasure/') && watchErasure(element);
  onChange(['erasure'], watch);
  watch();
}
