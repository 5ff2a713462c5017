// @ts-check
// An owner requires a second factor of managers, and the kitchen tells a manager who has none.

import {saving} from '../restaurants/kitchen-form.js';
import {get, onSecondFactorRequired, onSession, put} from '../shared/api.js';
import {checkbox, h} from '../shared/dom.js';
import {isAvailable, onLevel} from '../shared/features.js';
import {t, tParts} from '../shared/i18n.js';
import {askRights, jobAt, onRights} from '../shared/rights.js';
import {address} from '../shared/router.js';
import {report} from '../status/status-line.js';
import {SECOND_FACTOR} from './enrolment.js';
import {secondFactorPanel} from './own-factor.js';

/**
 * The owner's form. It is null while the feature waits for the end of an upgrade.
 *
 * @param {string} restaurantPath
 * @param {AbortSignal} leaving
 */
export async function requirementForm(restaurantPath, leaving) {
  if (!isAvailable('secondFactor')) {
    return null;
  }
  const path = `${restaurantPath}/second-factor`;
  const {requiredOfManagers} = await get(path, {signal: leaving});
  const required = checkbox(t('Managers must have a second factor'), {id: 'factor-required', checked: requiredOfManagers});
  return saving({
    id: 'factor-rule', label: t('Save'), beside: null, read: () => ({requiredOfManagers: required.input.checked}),
    /** @type {(wanted: {requiredOfManagers: boolean}, key: string) => Promise<string>} */
    save: async (wanted, key) => {
      await put(path, wanted, {key});
      return t('Saved.');
    },
  }, h('h2', {}, t('Second factor')), required,
  h('p', {class: 'hint'}, t('A manager without one can only do what a cook can, and is asked to turn it on. Tablets need none.'), ' ',
    tParts('Your own is under {{link}}.', {link: h('a', {href: address('account')}, t('Account'))})));
}

/** The restaurant that the page has shown last. */
let restaurantId = '';

async function look() {
  const isManager = () => isAvailable('secondFactor') && jobAt(restaurantId) === 'MANAGER';
  // After a failure, the reminder is left out. The banner tells of connection problems.
  const factor = isManager() && (await get(SECOND_FACTOR, {patience: 0}).catch(() => null));
  report({mustEnrol: isManager() && factor?.required && !factor.enrolled ? {href: address('account')} : undefined});
}

/** Keeps a reminder in the status line while a manager must turn on a second factor. */
export const watchRequirement = () => [onSession, onRights, onLevel, onSecondFactorRequired].forEach(on => on(look));

/** @param {string} id the restaurant whose view is being shown */
export function recheckRequirement(id) {
  restaurantId = id;
  look();
}

/**
 * The panel on the kitchen's page. A change to the second factor can change what a manager may do.
 *
 * @param {AbortSignal} leaving
 * @param {() => unknown} [changed]
 */
export const kitchenFactorPanel = (leaving, changed) =>
  secondFactorPanel(leaving, {changed: () => Promise.all([askRights(), look()]).then(changed)});

/** @param {{leaving: AbortSignal, again: () => unknown}} context Stands in for a view that the manager cannot use yet. */
export const mustEnrolView = ({leaving, again}) => [h('h1', {}, t('Turn on the second factor')), kitchenFactorPanel(leaving, again)];
