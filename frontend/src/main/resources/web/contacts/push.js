// The buttons that turn push notifications on and off, for customers, kitchens and couriers.

import {Problem} from '../shared/api.js';
import {button, fill, h, notice} from '../shared/dom.js';
import {t} from '../shared/i18n.js';
import {askPermission} from './push-browser.js';
import {isOn, renew, switchOff, switchOn} from './push-preferences.js';

const NO_SERVICE = t('Your browser could not reach its notification service. Try again outside private browsing, or keep this page open.');

/** An operator's devices also get the shop's alerts, so the office has this switch with other words. */
export const customerPush = (invitation = t('Get order updates'), promise = t('You will get order updates on this device.')) =>
  pushSwitch({purpose: 'CUSTOMER'}, invitation, promise);

export const kitchenPush = restaurantId => pushSwitch({purpose: 'KITCHEN', restaurantId},
  t('Get new order alerts when the screen is off'), t('You will get new order alerts on this device, even when the screen is off.'));

/**
 * @param area as in deliveries/area.js; null for everywhere
 * @param where the area in words
 */
export function courierPush(area, where) {
  const place = area?.districts ? {districts: area.districts} : area && {postcode: area.postcode, withinMetres: area.metres};
  return pushSwitch({purpose: 'COURIER', ...place},
    t('Get alerts for nearby deliveries'), t('You will get alerts for deliveries {{where}}. Turn them off when you finish work.', {where}));
}

function pushSwitch(wish, invitation, promise) {
  const state = h('div', {role: 'status'});
  const show = obstacle => {
    toggle.textContent = isOn(wish) ? t('Turn off notifications') : invitation;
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
  renew(wish).catch(problem => show(`${t('Notifications may not arrive until you turn them off and on again.')} ${explain(problem)}`));
  return h('div', {id: 'push-switch'}, h('p', {class: 'actions'}, toggle), state);
}

const explain = problem => problem instanceof Problem ? problem.message : NO_SERVICE;
