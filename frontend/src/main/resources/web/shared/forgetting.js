// Clears this browser's data about a person who has requested an erasure. Typed details are cleared immediately. The login,
// guest identity and notifications are kept while an order is open, so that it can still be tracked.

import {account, get, leaveForGood, wait} from './api.js';
import {clearAt} from './clearing.js';
import {h} from './dom.js';
import {isOver} from './format.js';
import {t} from './i18n.js';
import {read, write} from './store.js';
import {ERASED, ERASURE} from './stored.js';

const LOOK_MILLIS = 20_000;

export const progressUrl = id => `/privacy#/erasure/${encodeURIComponent(id)}`;

/** @param me the account that has asked; null for a guest */
export function beginForgetting(erasure, me) {
  clearAt(ERASURE);
  // Whoever loses a guest that is not erased could never erase it.
  write('erasure', {id: erasure.id, accountId: me?.id, keepsGuest: Boolean(me) && me.customerId !== read('guestId')});
}

/** Forgets the rest, if this browser has asked for this erasure and no order is open. Returns whether it has done so now. */
export async function forgetIfDue(erasure) {
  const isDue = () => read('erasure')?.id === erasure.id && (erasure.stage !== 'ASKED' || erasure.openOrderCount === 0)
    && (!account() || account().id === read('erasure').accountId);
  // A guest can order again at any time. Meanwhile, another tab may have done the work.
  if (!isDue() || (!read('erasure').accountId && await hasOpenOrder()) || !isDue()) {
    return false;
  }
  const {keepsGuest} = read('erasure');
  // Again, because the person may have typed more while the erasure waited.
  clearAt(ERASURE);
  clearAt(ERASED);
  await Promise.allSettled([leaveForGood(keepsGuest), endNotifications()]);
  return true;
}

const hasOpenOrder = async () => (await get('/v1/orders')).items.some(order => !isOver(order.status));

/** The workers cache nothing, so they hold only their subscriptions and what is on the screen. */
async function endNotifications() {
  for (const registration of await navigator.serviceWorker?.getRegistrations() ?? []) {
    (await registration.getNotifications?.())?.forEach(shown => shown.close());
    await (await registration.pushManager?.getSubscription())?.unsubscribe();
    await registration.unregister();
  }
}

let isWatching = false;

/** Says in the banner that an erasure is under way, and finishes the forgetting even if its own page was closed. */
export async function watchErasure(banner) {
  const id = read('erasure')?.id;
  if (!id || isWatching) {
    return;
  }
  isWatching = true;
  const line = banner.appendChild(h('p', {id: 'erasing'}, t('Your data will be erased.'), ' ', h('a', {href: progressUrl(id)}, t('View progress'))));
  while (read('erasure')?.id === id) {
    if (await get(`/v1/erasures/${encodeURIComponent(id)}`).then(forgetIfDue).catch(() => false)) {
      // The page still shows the person, and holds what was typed.
      location.assign(progressUrl(id));
    } else {
      await wait(LOOK_MILLIS);
    }
  }
  line.remove();
  isWatching = false;
}
