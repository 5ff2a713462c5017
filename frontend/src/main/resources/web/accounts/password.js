// The dialog in which the logged-in user changes their password.

import {account} from '../shared/api.js';
import {answerOf, button, checkbox, complaint, field, fill, h, submitted, unlessBusy} from '../shared/dom.js';
import {t} from '../shared/i18n.js';
import {forgotten} from './forgotten.js';
import {afterEnding, endingSessions} from './ended-sessions.js';

export function changePassword() {
  const old = field(t('Current password'), {id: 'old-password', type: 'password', required: true, autocomplete: 'current-password'});
  const next = field(t('New password'), {id: 'new-password', type: 'password', required: true, autocomplete: 'new-password'},
    t('Use at least 8 characters. Three words are easy to remember.'));
  const shown = checkbox(t('Show the new password'), {onchange: event => (next.input.type = event.target.checked ? 'text' : 'password')});
  const said = h('div', {'aria-live': 'assertive'});
  const press = h('button', {type: 'submit', class: 'main', id: 'save-password'}, t('Change password'));
  const close = label => button(label, () => dialog.close(), {class: 'quiet', 'data-do': 'close'});
  const send = endingSessions('PUT', '/v1/password');
  const save = async () => {
    [old, next].forEach(each => each.say(''));
    fill(said);
    try {
      const {toCheck} = await send({oldPassword: old.input.value, password: next.input.value});
      afterEnding(form, t('Your password has been changed. You have been logged out on all other devices.'), toCheck, close(t('Close')));
    } catch (problem) {
      const wrong = {'/oldPassword': old, '/password': next}[problem.document?.pointer];
      wrong ? wrong.say(problem.message) : fill(said, complaint(problem));
      wrong?.input.focus();
    }
  };
  const form = h('form', {onsubmit: submitted(() => unlessBusy(press, save))},
    // Tells a password manager which of its entries changes.
    h('input', {hidden: true, autocomplete: 'username', value: account()?.name}),
    old, next, shown, said, h('p', {class: 'actions'}, press, close(t('Cancel'))), forgotten(() => account()?.name));
  const dialog = h('dialog', {'aria-labelledby': 'password-title'}, h('h2', {id: 'password-title'}, t('Change your password')), form);
  return answerOf(dialog);
}
