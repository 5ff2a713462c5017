// @ts-check
// The panel in which the logged-in person turns their second factor on or off, moves it to a new phone, and renews the recovery codes.

import {get, post, remove} from '../shared/api.js';
import {button, complaint, confirmed, fill, h, notice} from '../shared/dom.js';
import {isAvailable, onLevel} from '../shared/features.js';
import {t} from '../shared/i18n.js';
import {enrol, SECOND_FACTOR} from './enrolment.js';
import {showRecoveryCodes} from './recovery-codes.js';

/** @typedef {Api<'SecondFactor'>} Factor */

const FEW_CODES = 3;

const mustEnrolText = () => t('The owner requires a second factor of managers. Until you turn yours on, you can only do what a cook can.');

/** @type {(factor: Factor) => string | false} */
export const fewCodesText = ({enrolled, recoveryCodesLeft = 0}) =>
  enrolled &&
  recoveryCodesLeft <= FEW_CODES &&
  (recoveryCodesLeft === 0
    ? t('You have no recovery codes. Create new ones now, or you cannot log in if you lose your phone.')
    : t('You are running out of recovery codes. Create new ones.'));

/**
 * Tells of the account's second factor. It stays silent while the feature waits for the end of an upgrade.
 *
 * @param {AbortSignal} leaving
 * @param {(factor: Factor) => void} tell
 * @param {(problem: Error) => void} [failed]
 */
export function withFactor(leaving, tell, failed = () => {}) {
  const look = () => isAvailable('secondFactor') && get(SECOND_FACTOR, {signal: leaving}).then(tell, failed);
  onLevel(look, leaving);
  look();
}

/**
 * @param {AbortSignal} leaving
 * @param {{changed?: () => unknown, hint?: string}} options `hint` is shown while the second factor is off
 */
export function secondFactorPanel(leaving, {changed, hint} = {}) {
  const title = h('h2', {id: 'second-factor-title', tabindex: -1});
  const said = h('div', {id: 'second-factor-said', 'aria-live': 'polite'});
  const content = h('div');
  const panel = h('section', {class: 'panel editor', id: 'second-factor', 'aria-labelledby': title.id, hidden: true}, title, said, content);

  /** @type {(label: string, id: string, work: () => Promise<string | false>, look?: string) => HTMLElement} The work returns what it has done, if anything. */
  const action = (label, id, work, look = 'quiet') =>
    button(
      label,
      async () => {
        fill(said);
        try {
          const done = await work();
          if (done) {
            fill(said, notice('good', h('p', {}, done)));
            show(await get(SECOND_FACTOR));
            // The button that had the focus is gone.
            title.focus();
            await changed?.();
          }
        } catch (problem) {
          said.append(complaint(problem));
        }
      },
      {class: look, id, 'aria-haspopup': 'dialog'},
    );

  /** @param {Factor} factor */
  const whileOff = ({required}) => [
    required && notice('warn', h('p', {}, mustEnrolText())),
    h(
      'p',
      {},
      t('With a second factor, a stolen password is not enough to get into your account. You also enter a code from an app on your phone.'),
      ' ',
      hint,
    ),
    h(
      'p',
      {class: 'actions'},
      action(t('Turn on'), 'turn-on-factor', () => connectApp(false), required ? 'main' : ''),
    ),
  ];
  /** @param {Factor} factor */
  const whileOn = factor => [
    fewCodesText(factor) && notice('warn', h('p', {}, fewCodesText(factor))),
    h(
      'p',
      {},
      t('You log in with your password and a code from your authenticator app.'),
      ' ',
      t('Recovery codes left: {{number}}.', {number: factor.recoveryCodesLeft ?? 0}),
    ),
    h(
      'p',
      {class: 'actions'},
      action(t('New recovery codes'), 'new-recovery-codes', () => renewCodes(factor), fewCodesText(factor) ? 'main' : 'quiet'),
      action(t('Move to a new phone'), 'replace-factor', () => connectApp(true)),
      action(t('Turn off'), 'turn-off-factor', () => turnOff(factor)),
    ),
  ];
  /** @param {Factor} factor */
  const show = factor => {
    fill(
      title,
      t('Second factor'),
      ' ',
      h('span', {class: factor.enrolled ? 'tag good' : 'tag'}, factor.enrolled ? t('On_factor') : t('Off_factor')),
    );
    fill(content, factor.enrolled ? whileOn(factor) : whileOff(factor));
    panel.hidden = false;
  };
  withFactor(leaving, show, problem => {
    fill(title, t('Second factor'));
    fill(content, h('p', {class: 'soft'}, problem.message));
    panel.hidden = false;
  });
  return panel;
}

/** @param {boolean} isReplacement */
async function connectApp(isReplacement) {
  const codes = await enrol(isReplacement);
  if (!codes) {
    return false;
  }
  await showRecoveryCodes(codes);
  return isReplacement ? t('From now on, use the codes of your new phone.') : t('Your second factor is on.');
}

/** @param {Factor} factor */
async function renewCodes({recoveryCodesLeft}) {
  if (
    recoveryCodesLeft &&
    !(await confirmed(
      t('Create new recovery codes?'),
      t('Your old recovery codes will stop working.'),
      t('New recovery codes'),
      t('Cancel'),
    ))
  ) {
    return false;
  }
  await showRecoveryCodes((await post(`${SECOND_FACTOR}/recovery-codes`)).recoveryCodes);
  return t('You have new recovery codes. The old ones no longer work.');
}

/** @param {Factor} factor */
async function turnOff({required}) {
  const effect = [t('Your password alone will be enough to log in.'), required && mustEnrolText()].filter(Boolean).join(' ');
  if (!(await confirmed(t('Turn off the second factor?'), effect, t('Turn off'), t('Cancel'), {noFirst: true}))) {
    return false;
  }
  await remove(SECOND_FACTOR);
  return t('Your second factor is off. You can delete its entry in your authenticator app.');
}
