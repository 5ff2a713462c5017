// @ts-check
// The dialog that asks for the second factor's code after a right password. The form with the password stays as it is, behind it.

import {answerOf, button, field, fill, h, submitted, unlessBusy} from './dom.js';
import {t, tParts} from './i18n.js';

/** The attributes of a field for the app's code, with which phones and password managers fill it in. */
export const CODE_INPUT = {
  required: true,
  autocomplete: 'one-time-code',
  inputmode: 'numeric',
  autocapitalize: 'none',
  autocorrect: 'off',
  spellcheck: 'false',
  maxlength: 60,
};

/** The app shows each code for this long. */
const CODE_MILLIS = 30_000;
/** The dialog stays open after these, because another code may work. */
const ASK_AGAIN = ['CODE_WRONG', 'CODE_REQUIRED', 'TOO_MANY_ATTEMPTS'];

let lastUsedAt = 0;

/** Whether a code was accepted since the page was loaded. */
export const hasGivenCode = () => lastUsedAt > 0;

/**
 * Asks until a code is accepted, the request is refused for another reason, or the person gives up.
 *
 * @template T
 * @param {(code: string) => Promise<T>} send repeats the request with the code
 * @param {Error} refusal the answer to the request without a code
 * @return {Promise<T>} the outcome of the last request
 */
export async function askForCode(send, refusal) {
  const code = field(
    t('Code'),
    {id: 'second-factor-code', ...CODE_INPUT},
    t('Enter the six digits from your authenticator app. A recovery code works too.'),
  );
  const press = h('button', {type: 'submit', class: 'main', id: 'confirm-code'}, t('Continue'));
  /** @type {Promise<T> | null} */
  let sent = null;
  const confirm = async () => {
    code.say('');
    try {
      sent = send(code.input.value.trim());
      await sent;
      lastUsedAt = Date.now();
    } catch (thrown) {
      const problem = /** @type {import('./api.js').Problem} */ (thrown);
      // After a missing answer, the code stays in its field, so that the same request can be sent again.
      if (ASK_AGAIN.includes(problem.code) || problem.isOpen || problem.retryable) {
        // Only the server's own words say whether the passwords or the codes were too many.
        code.say(ASK_AGAIN.includes(problem.code) ? /** @type {Api<'Problem'>} */ (problem.document).detail : problem.message);
        code.input.focus();
        code.input.select();
        return;
      }
    }
    dialog.close();
  };
  // A phone's keypad for digits has no letters, and changes only when the field gets the focus again.
  const useRecoveryCode = button(
    t('Use a recovery code'),
    () => {
      code.input.setAttribute('inputmode', 'text');
      fill(
        /** @type {HTMLElement} */ (code.querySelector('.hint')),
        t('Enter one of the recovery codes that you saved. If you have none, ask an operator of this site to reset your second factor.'),
        ' ',
        tParts('If you run the server, run {{command}} there.', {command: h('code', {}, 'grapevine serve --reset-second-factor')}),
      );
      code.say('');
      useRecoveryCode.remove();
      code.input.blur();
      code.input.focus();
    },
    {class: 'quiet', id: 'use-recovery-code'},
  );
  const dialog = /** @type {HTMLDialogElement} */ (
    h(
      'dialog',
      {'aria-labelledby': 'code-title'},
      h('h2', {id: 'code-title'}, t('Enter your code')),
      // For example, somebody logs in and changes the password at once.
      Date.now() - lastUsedAt < CODE_MILLIS &&
        h('p', {}, t('Your last code was accepted. This step needs a new one, so wait until your app shows the next.')),
      h(
        'form',
        {onsubmit: submitted(() => unlessBusy(press, confirm))},
        code,
        h(
          'p',
          {class: 'actions'},
          press,
          button(t('Cancel'), () => dialog.close(), {class: 'quiet', 'data-do': 'close'}),
        ),
        h('p', {class: 'forgotten'}, useRecoveryCode),
      ),
    )
  );
  await answerOf(dialog);
  // Closing the dialog does not stop a request that is on its way.
  return sent ?? Promise.reject(refusal);
}
