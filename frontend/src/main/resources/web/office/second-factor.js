// @ts-check
// The second factor in the office: the operator's own, and the button that resets somebody else's.

import {whoIsIn} from '../accounts/login.js';
import {fewCodesText, secondFactorPanel, withFactor} from '../accounts/second-factor.js';
import {remove} from '../shared/api.js';
import {confirmed, fill, h, notice} from '../shared/dom.js';
import {isAvailable, onLevel} from '../shared/features.js';
import {typed} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {address} from '../shared/router.js';
import {action} from './parts.js';
import {problemsChanged} from './problem-strip.js';

/** @param {{leaving: AbortSignal, again: () => unknown}} context */
export function ownAccountView({leaving, again}) {
  const waits = notice('info', h('p', {}, t('You can turn on a second factor once the update has finished.')));
  const showIfWaiting = () => (waits.hidden = isAvailable('secondFactor'));
  onLevel(showIfWaiting, leaving);
  showIfWaiting();
  return [h('h1', {}, t('Your account')), whoIsIn(again), waits, secondFactorPanel(leaving, {changed: problemsChanged})];
}

/** @param {AbortSignal} leaving */
export const setUpOffer = leaving =>
  secondFactorPanel(leaving, {
    hint: t('We recommend it, because your account controls the shop’s money and data. You can also do this later, under Settings.'),
  });

/** @param {AbortSignal} leaving */
export function fewCodesNotice(leaving) {
  const place = h('div');
  withFactor(leaving, factor =>
    fill(
      place,
      fewCodesText(factor) &&
        notice('warn', h('p', {}, fewCodesText(factor), ' ', h('a', {href: address('account')}, t('Open your account')))),
    ),
  );
  return place;
}

/**
 * @param {{id: string, name: string}} person
 * @param {HTMLElement} said
 * @param {() => void} onReset
 */
export const resetButton = ({id, name}, said, onReset) =>
  action(t('Reset second factor'), 'reset-factor', said, async () => {
    const who = {name: typed(name)};
    if (
      !(await confirmed(
        t('Reset the second factor of {{name}}?', who),
        t('Make sure that you are talking to {{name}}: afterwards, the password alone gives access to the account.', who),
        t('Reset second factor'),
        t('Cancel'),
        {noFirst: true},
      ))
    ) {
      return null;
    }
    await remove(`/v1/accounts/${encodeURIComponent(id)}/second-factor`);
    onReset();
    problemsChanged();
    return notice('good', h('p', {}, t('{{name}} can now log in with the password, and turn on a new second factor.', who)));
  });
