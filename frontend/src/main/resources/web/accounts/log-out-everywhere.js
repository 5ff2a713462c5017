// @ts-check
// The dialog in which the logged-in user ends all their sessions, and gets a new one.

import {account} from '../shared/api.js';
import {answerOf, button, complaint, field, fill, h, submitted, unlessBusy} from '../shared/dom.js';
import {t} from '../shared/i18n.js';
import {afterEnding, endingSessions, whatElseEnded} from './ended-sessions.js';
import {forgotten} from './forgotten.js';

export function logOutEverywhere() {
  const password = field(t('Password'), {id: 'everywhere-password', type: 'password', required: true, autocomplete: 'current-password'});
  const said = h('div', {'aria-live': 'assertive'});
  const press = h('button', {type: 'submit', class: 'main', id: 'end-other-sessions'}, t('Log out everywhere else'));
  /** @param {string} label */
  const close = label => button(label, () => dialog.close(), {class: 'quiet', 'data-do': 'close'});
  const send = endingSessions('POST', '/v1/sessions/others');
  const end = async () => {
    password.say('');
    fill(said);
    try {
      const {toCheck} = await send({password: password.input.value});
      afterEnding(form, t('You have been logged out on all other devices.'), toCheck, close(t('Close')));
    } catch (thrown) {
      const problem = /** @type {import('../shared/api.js').Problem & {document: {pointer?: string}}} */ (thrown);
      problem.document?.pointer === '/password' ? password.say(problem.message) : fill(said, complaint(problem));
      password.input.focus();
    }
  };
  const form = h('form', {onsubmit: submitted(() => unlessBusy(press, end))},
    h('p', {}, t('You stay logged in here. If somebody may know your password, change it instead.'), ' ', whatElseEnded()),
    // Tells a password manager which of its entries is wanted.
    h('input', {hidden: true, autocomplete: 'username', value: account()?.name}), password, said,
    h('p', {class: 'actions'}, press, close(t('Cancel'))), forgotten(() => account()?.name));
  const dialog = /** @type {HTMLDialogElement} */ (h('dialog', {'aria-labelledby': 'everywhere-title'}, h('h2', {id: 'everywhere-title'}, t('Log out everywhere else')), form));
  return answerOf(dialog);
}
