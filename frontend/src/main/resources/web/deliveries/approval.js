// The view for a courier who is not approved and does not drive for any restaurant.

import {whoIsIn} from '../accounts/login.js';
import {liveLine} from '../orders/cards.js';
import {account} from '../shared/api.js';
import {h, notice} from '../shared/dom.js';
import {t, tParts} from '../shared/i18n.js';
import {recheckRights} from '../shared/rights.js';
import {follow} from '../shared/stream-lists.js';

/** @param hasWorked whether this page has shown the courier's deliveries before */
export function waitingView({leaving, again}, hasWorked) {
  const live = liveLine(leaving);
  const tell = state => {
    live.say(state);
    state === 'waiting' || recheckRights();
  };
  // This list stays empty, but its stream ends when the courier is approved.
  leaving.addEventListener('abort', follow('claimed', {list() {}, state: tell, refused: () => tell('refused')}), {once: true});
  return [
    h('h1', {}, hasWorked ? t('You can no longer deliver') : t('Waiting for approval')),
    notice(hasWorked ? 'warn' : 'info',
      h('p', {}, hasWorked ? t('Your restaurant has removed you as a driver, or the operator has withdrawn your approval. If you still have an order with you, ring its restaurant.')
        : t('You are not approved to deliver, so no deliveries are shown.')),
      h('p', {}, tParts('Ask the site operator to approve you, and give them your username: {{name}}. To drive for one restaurant, ask it for an invitation link.',
        {name: h('strong', {}, h('bdi', {}, account()?.name))}))),
    live, whoIsIn(again),
  ];
}
