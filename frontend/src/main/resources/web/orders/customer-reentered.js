// @ts-check
// Tells the customer of an expired order that the restaurant has entered it again, so that they do not order twice.

import {get} from '../shared/api.js';
import {every, fill, h, notice} from '../shared/dom.js';
import {hashOf, orderIdOf} from '../shared/hash.js';
import {t} from '../shared/i18n.js';
import {address} from '../shared/router.js';

const LOOK_MILLIS = 15_000;

/** @type {(id: string, leaving: AbortSignal) => {element: HTMLElement, show: (order: Api<'Order'>) => void}} */
export function reenteredNotice(id, leaving) {
  const element = h('div', {id: 'reentered'});
  let isExpired = false;
  const look = async () => {
    if (isExpired && !element.hasChildNodes() && !document.hidden) {
      // As DerivedIds.java.
      const newId = orderIdOf(hashOf('grapevine/call/reenter/1', id));
      /** @type {{items: Api<'Order'>[]}} */
      const {items} = await get('/v1/orders', {signal: leaving, patience: 0}).catch(() => ({items: []}));
      fill(element, items.filter(order => order.id === newId).map(({number}) => notice('good',
        h('p', {}, t('The restaurant has entered this order again as {{number}}, so do not order it again.', {number}), ' ', h('a', {href: address('order', newId)}, t('View order'))))));
    }
  };
  every(LOOK_MILLIS, look, leaving);
  return {element, show(order) {
    isExpired = order.status === 'EXPIRED';
    look();
  }};
}
