// @ts-check
// The dialog that connects an authenticator app to the account. Nothing changes until the app has shown a right code.

import {newKey, post, put} from '../shared/api.js';
import {CODE_INPUT} from '../shared/code-dialog.js';
import {answerOf, button, field, h, submitted, unlessBusy} from '../shared/dom.js';
import {t} from '../shared/i18n.js';
import {copying} from '../shared/link-box.js';

export const SECOND_FACTOR = '/v1/second-factor';

/**
 * @param {boolean} isReplacement whether the account has a second factor already
 * @return {Promise<string[] | null>} the new recovery codes, or null if the person has given up
 */
export async function enrol(isReplacement) {
  /** @type {Api<'SecondFactorSecret'>} */
  const {secret, uri, qrCode} = await post(`${SECOND_FACTOR}/secrets`);
  const inGroups = secret.replace(/.{4}(?=.)/g, '$& ');
  const typedKey = field(t('Or enter this key in the app'), {
    id: 'second-factor-secret',
    tag: 'textarea',
    class: 'codes',
    rows: 2,
    readonly: true,
    value: inGroups,
  });
  const code = field(t('Code from the app'), {id: 'new-factor-code', ...CODE_INPUT}, t('Enter the six digits that the app now shows.'));
  const press = h('button', {type: 'submit', class: 'main', id: 'confirm-factor'}, isReplacement ? t('Use this phone') : t('Turn on'));
  let key = newKey();
  /** @type {Promise<string[] | null>} */
  let outcome = Promise.resolve(null);
  const confirm = async () => {
    try {
      const {recoveryCodes} = await put(SECOND_FACTOR, {secret, code: code.input.value.trim()}, {key, replacesSession: true});
      dialog.close();
      return recoveryCodes;
    } catch (thrown) {
      const problem = /** @type {import('../shared/api.js').Problem} */ (thrown);
      key = problem.isOpen ? key : newKey();
      code.say(problem.message);
      code.input.focus();
      return null;
    }
  };
  const send = () => {
    code.say('');
    outcome = confirm();
    return outcome;
  };
  const dialog = /** @type {HTMLDialogElement} */ (
    h(
      'dialog',
      {'aria-labelledby': 'enrolment-title'},
      h(
        'h2',
        {id: 'enrolment-title', tabindex: -1, autofocus: true},
        isReplacement ? t('Move to a new phone') : t('Turn on the second factor'),
      ),
      h(
        'p',
        {},
        t('Scan this QR code with an authenticator app, such as Google Authenticator, Microsoft Authenticator or your password manager.'),
      ),
      h(
        'p',
        {class: 'to-scan'},
        h('img', {src: qrCode, alt: t('QR code for your authenticator app'), width: 208, height: 208}),
        h('a', {href: uri, class: 'button quiet', id: 'open-authenticator'}, t('Open the app on this phone')),
      ),
      typedKey,
      h('p', {class: 'actions before-form'}, copying(typedKey.input, 'secret')),
      h(
        'form',
        {onsubmit: submitted(() => unlessBusy(press, send))},
        code,
        h(
          'p',
          {class: 'hint'},
          t('You will be logged out on all other devices.'),
          ' ',
          isReplacement && t('The codes of your old phone and your old recovery codes will stop working.'),
        ),
        h(
          'p',
          {class: 'actions'},
          press,
          button(t('Cancel'), () => dialog.close(), {class: 'quiet', 'data-do': 'close'}),
        ),
      ),
    )
  );
  await answerOf(dialog);
  // Closing the dialog does not stop a request that is on its way, and its recovery codes must still be shown.
  return outcome;
}
