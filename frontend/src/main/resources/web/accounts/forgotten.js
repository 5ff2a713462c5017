// The "Forgot your password?" dialog. It emails a reset link, or refers the user to the operator if the site sends no email.

import {get, post} from '../shared/api.js';
import {answerOf, button, field, fill, h, notice, submitted} from '../shared/dom.js';
import {t, tParts} from '../shared/i18n.js';

const OPERATOR = t('Ask the site operator for a password reset link.');

/** Everybody sees this, so that the dialog does not reveal which accounts are operators. */
const forOperators = () => h('p', {class: 'hint'},
  tParts('Do you run this site? Operators get no reset link by email. Run {{command}} on the server, which prints one.', {command: h('code', {}, 'grapevine serve --reset-password')}));

/** @param name () => the name that is known so far */
export const forgotten = name => h('p', {class: 'forgotten'},
  button(t('Forgot your password?'), () => askForLink(name()), {class: 'quiet', 'data-do': 'forgotten', 'aria-haspopup': 'dialog'}));

async function askForLink(known) {
  const settings = await get('/v1/settings', {patience: 0}).catch(() => ({}));
  const name = field(t('Username or email address'), {id: 'forgotten-name', required: true, autocomplete: 'username', value: known}, t('Your username, or the confirmed email address of your account.'));
  const close = label => button(label, () => dialog.close(), {class: 'quiet', 'data-do': 'close'});
  const send = button(t('Send reset link'), async () => {
    name.say('');
    try {
      if (form.reportValidity()) {
        await post('/v1/password-resets', {name: name.input.value.trim()});
        const done = close(t('Close'));
        fill(form, notice('info', h('p', {}, t('If the account has a confirmed email address and is not an operator’s, we have sent a link to that address. The link is valid for an hour. The email also includes your username.'))),
          h('p', {class: 'hint'}, t('No email? Check your spam folder. You can request three links, then one an hour. Still nothing?'), ' ', OPERATOR),
          forOperators(), h('p', {class: 'actions'}, done));
        done.focus();
      }
    } catch (problem) {
      name.say(problem.message);
    }
  }, {class: 'main', id: 'mail-link'});
  const form = h('form', {onsubmit: submitted(() => send.click())},
    settings.mailFrom ? [name, forOperators(), h('p', {class: 'actions'}, send, close(t('Cancel')))]
      : [h('p', {}, OPERATOR), forOperators(), h('p', {class: 'actions'}, close(t('Close')))]);
  const dialog = h('dialog', {'aria-labelledby': 'forgotten-title'}, h('h2', {id: 'forgotten-title'}, t('Forgot your password?')), form);
  return answerOf(dialog);
}
