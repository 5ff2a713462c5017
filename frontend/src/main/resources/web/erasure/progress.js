// Shows the progress of an erasure. The page needs no login, because the account is deleted before the erasure finishes.

import {account, get, wait} from '../shared/api.js';
import {fill, h, notice} from '../shared/dom.js';
import {forgetIfDue} from '../shared/forgetting.js';
import {fullDate} from '../shared/format.js';
import {t, tParts} from '../shared/i18n.js';
import {address} from '../shared/router.js';

export {progressUrl} from '../shared/forgetting.js';

const REFRESH_MILLIS = 3_000;

/** In the order in which an erasure passes through them. */
export const STAGES = {
  ASKED: t('Waiting for open orders'),
  GATHERING: t('Finding the data'),
  ERASING: t('Erasing the data'),
  PURGING: t('Clearing server files'),
  COMPLETE: t('Complete'),
};

/**
 * Shows an erasure once, and then again and again until it is complete.
 *
 * @param live says whether the page is up to date
 * @param show (erasure, whether it has changed) => draws it
 * @return the erasure as it was at first
 */
export async function followErasure(id, leaving, live, show) {
  let shown = null;
  const look = async () => {
    const erasure = await get(`/v1/erasures/${encodeURIComponent(id)}`, {signal: leaving});
    await show(erasure, JSON.stringify(erasure) !== JSON.stringify(shown));
    shown = erasure;
    live.textContent = erasure.stage === 'COMPLETE' ? '' : t('This page updates automatically. The erasure will continue if you close it.');
  };
  const follow = async () => {
    while (shown.stage !== 'COMPLETE' && !leaving.aborted) {
      await wait(REFRESH_MILLIS, leaving);
      await look().catch(() => (live.textContent = t('Updates paused. Reconnecting…')));
    }
  };
  await look();
  follow();
  return shown;
}

export async function progressView({argument: id, leaving}) {
  const news = h('div', {id: 'progress', role: 'status'});
  const live = h('p', {class: 'soft small'});
  const view = h('div', {}, h('h1', {}, t('Erasing your data')), news, live,
    h('p', {}, t('Bookmark this page to check back later. It needs no login and shows no personal details.')));
  await followErasure(id, leaving, live, async (erasure, hasChanged) => {
    const isGuestLeft = await forgetIfDue(erasure) && await hasOrders();
    if (hasChanged) {
      fill(news, summary(erasure), steps(erasure, await Promise.all(erasure.openOrders.map(openOrder))));
    }
    if (isGuestLeft) {
      live.after(guestLeft());
    }
  });
  return view;
}

const summary = ({stage, askedAt, completedAt, orders}) => stage === 'COMPLETE'
  ? notice('good', h('p', {}, h('strong', {}, t('Your data has been erased.')), completedAt && [' ', t('Confirmed by every server on {{date}}.', {date: fullDate(completedAt)})],
    orders > 0 && [' ', t('It was removed from {{count}} orders.', {count: orders})]))
  : notice('info', h('p', {}, h('strong', {}, t('The erasure is still in progress.')), ' ', t('It was requested on {{date}}.', {date: fullDate(askedAt)})));

function steps(erasure, openOrders) {
  const now = Object.keys(STAGES).indexOf(erasure.stage);
  return h('ol', {class: 'stages'}, Object.values(STAGES).map((words, index) => index < now || erasure.stage === 'COMPLETE'
    ? h('li', {}, words, ' ', h('span', {class: 'tag good'}, t('Done')))
    : index === now ? h('li', {'aria-current': 'step'}, h('strong', {}, words), ' ', h('span', {class: 'tag warn'}, t('In progress')), awaited(erasure, openOrders))
      : h('li', {class: 'soft'}, words)));
}

const awaited = ({openOrderCount, missing}, openOrders) => [
  openOrderCount > 0 && h('div', {id: 'open-orders'},
    h('p', {}, t('Waiting for {{count}} open orders.', {count: openOrderCount}), ' ', t('Any order placed in the meantime will also be erased once it is finished.')),
    h('ul', {}, openOrders.map(link => h('li', {}, link)))),
  // While an order is open, no server has had its turn yet.
  openOrderCount === 0 && missing.length > 0 && h('p', {id: 'missing'},
    t('Each server has to confirm this step of the erasure, which usually takes moments. A server that is offline will confirm when it is back. Still to confirm: {{servers}}.', {servers: missing.join(', ')})),
];

async function openOrder(id) {
  const order = await get(`/v1/orders/${encodeURIComponent(id)}`, {patience: 0}).catch(() => null);
  const isDelivery = Boolean(order?.courier) && order.courier === account()?.id;
  return h('a', {href: isDelivery ? '/courier' : `/${address('order', id)}`},
    order ? tParts('Order {{number}} at {{restaurant}}', {number: order.number, restaurant: h('bdi', {}, order.restaurantName)}) : t('Order {{number}}', {number: id}));
}

const hasOrders = () => get('/v1/orders?limit=1', {patience: 0}).then(({items}) => items.length > 0, () => false);

const guestLeft = () => notice('warn', h('p', {id: 'guest-left'},
  t('Guest orders were also placed from this browser. They are not part of this erasure.'), ' ', h('a', {href: address('erase')}, t('Erase them too')), '.'));
