// @ts-check
// Tells a kitchen without a connection how old its orders are, and what it can do. While there is one, it keeps the page ready for that.

import {onSession} from '../shared/api.js';
import {getAndCopy} from '../shared/copies.js';
import {h, setText} from '../shared/dom.js';
import {when} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {keepThisPage} from '../shared/worker.js';
import {onOrders} from './kitchen-watch.js';

const REFRESH_MILLIS = 5 * 60_000;

/** @param {string} id of the restaurant */
export function counterPaths(id) {
  const at = `/v1/restaurants/${encodeURIComponent(id)}`;
  return {restaurant: at, menu: `${at}/menu`, payments: `${at}/payments`, profile: `${at}/profile`, kitchenNames: `${at}/menu/items`, tax: `${at}/vat`, staff: `${at}/staff`,
    settings: '/v1/settings'};
}

export function offlineNotice() {
  const element = h('p', {id: 'offline', hidden: true});
  let prepared = {id: '', at: 0};
  // Copies belong to an account, or to a paired tablet.
  onSession(() => (prepared = {id: '', at: 0}));
  onOrders((/** @type {{id: string, state: string, at?: number} | null} */ now) => {
    if (now?.state === 'live' && (prepared.id !== now.id || Math.abs(Date.now() - prepared.at) > REFRESH_MILLIS)) {
      prepared = {id: now.id, at: Date.now()};
      // If one of these fails, the older copy stays, and the next try is soon.
      Promise.allSettled([keepThisPage(), ...Object.values(counterPaths(now.id)).map(path => getAndCopy(path, {patience: 0}))]);
    }
    const text = now?.state !== 'waiting' ? '' : [now.at && t('Last update of online orders: {{time}}.', {time: when(new Date(now.at).toISOString())}),
      t('You can go on selling and cooking. To see and accept new online orders, open this page on a phone with mobile data.')].filter(Boolean).join(' ');
    setText(element, text);
    element.hidden = !text;
  });
  return element;
}
