// What a courier sees who may not deliver for anybody.

import {whoIsIn} from '../accounts/login.js';
import {liveLine} from '../orders/cards.js';
import {account} from '../shared/api.js';
import {h, notice} from '../shared/dom.js';
import {recheckRights} from '../shared/rights.js';
import {follow} from '../shared/stream-lists.js';

/** @param hasWorked whether this page has shown the courier's deliveries before */
export function waitingView({leaving, again}, hasWorked) {
  const live = liveLine();
  const tell = state => {
    live.say(state);
    state === 'waiting' || recheckRights();
  };
  // This list stays empty, but its stream ends when the courier is approved.
  leaving.addEventListener('abort', follow('claimed', {list() {}, state: tell, refused: () => tell('refused')}), {once: true});
  return [
    h('h1', {}, hasWorked ? 'You can no longer deliver' : 'Waiting for approval'),
    notice(hasWorked ? 'warn' : 'info',
      h('p', {}, hasWorked ? 'Your restaurant has ended your job, or the operator has withdrawn your approval. If you still have an order with you, ring its restaurant.'
        : 'You are not approved to deliver, so you see no deliveries.'),
      h('p', {}, 'Ask the operator of this site to approve you, or a restaurant to take you on as its driver. Tell them your name: ',
        h('strong', {}, h('bdi', {}, account()?.name)), '.')),
    live, whoIsIn(again),
  ];
}
