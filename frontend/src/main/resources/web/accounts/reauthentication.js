// @ts-check
// The dialog that asks for the password before a page grants access.

import {account, reauthenticate} from '../shared/api.js';
import {answerOf, button, field, h, submitted, unlessBusy} from '../shared/dom.js';
import {t} from '../shared/i18n.js';
import {forgotten} from './forgotten.js';

/** Returns whether the right password was given. */
export async function askForPassword() {
  const password = field(t('Password'), {id: 'password-again', type: 'password', required: true, autocomplete: 'current-password'});
  const press = h('button', {type: 'submit', class: 'main', id: 'confirm-password'}, t('Continue'));
  const confirm = async () => {
    password.say('');
    try {
      await reauthenticate(password.input.value);
      dialog.close('confirmed');
    } catch (problem) {
      password.say(/** @type {Error} */ (problem).message);
      password.input.focus();
    }
  };
  const dialog = /** @type {HTMLDialogElement} */ (h('dialog', {'aria-labelledby': 'password-again-title'}, h('h2', {id: 'password-again-title'}, t('Enter your password')),
    h('form', {onsubmit: submitted(() => unlessBusy(press, confirm))},
      h('p', {}, t('Before we do this, we need to know that it is you.')),
      // Tells a password manager which of its entries is wanted.
      h('input', {hidden: true, autocomplete: 'username', value: account()?.name}), password,
      h('p', {class: 'actions'}, press, button(t('Cancel'), () => dialog.close(), {class: 'quiet', 'data-do': 'close'})), forgotten(() => account()?.name))));
  return await answerOf(dialog) === 'confirmed';
}
