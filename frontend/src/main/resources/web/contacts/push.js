// The switches for notifications: on a customer's order, in a kitchen, and for a courier.

import {Problem} from '../shared/api.js';
import {button, fill, h, notice} from '../shared/dom.js';
import {askPermission} from './push-browser.js';
import {isOn, renew, switchOff, switchOn} from './push-wishes.js';

const NO_SERVICE = 'Your browser could not reach its notification service: try again, outside a private window, or keep this page open.';

export const customerPush = () => pushSwitch({purpose: 'CUSTOMER'},
  'Tell me when it changes', 'This device tells you when your orders change.');

export const kitchenPush = restaurantId => pushSwitch({purpose: 'KITCHEN', restaurantId},
  'Tell me of new orders while the screen is off', 'This device tells you of new orders, also while the screen is off.');

/**
 * @param area as in deliveries/area.js; null for everywhere
 * @param where the area in words
 */
export function courierPush(area, where) {
  const place = area?.districts ? {districts: area.districts} : area && {postcode: area.postcode, withinMetres: area.metres};
  return pushSwitch({purpose: 'COURIER', ...place},
    'Tell me of offers nearby', `This device tells you of offers ${where}. Switch it off after work.`);
}

function pushSwitch(wish, invitation, promise) {
  const state = h('div', {role: 'status'});
  const show = obstacle => {
    toggle.textContent = isOn(wish) ? 'Switch notifications off' : invitation;
    fill(state, obstacle ? notice('warn', h('p', {}, obstacle)) : isOn(wish) && h('p', {class: 'soft small'}, promise));
  };
  const change = async () => {
    if (isOn(wish)) {
      await switchOff(wish);
      return null;
    }
    const obstacle = await askPermission();
    await (obstacle || switchOn(wish));
    return obstacle;
  };
  const toggle = button('', () => change().catch(explain).then(show), {id: 'push', class: 'quiet', 'data-icon': 'bell'});
  show();
  renew(wish).catch(problem => show(`Notifications may not arrive until you switch them off and on. ${explain(problem)}`));
  return h('div', {id: 'push-switch'}, h('p', {class: 'actions'}, toggle), state);
}

const explain = problem => problem instanceof Problem ? problem.message : NO_SERVICE;
