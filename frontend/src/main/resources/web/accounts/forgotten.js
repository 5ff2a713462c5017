// "Forgot your password?": a link by e-mail, or from the operator.

import {get, post} from '../shared/api.js';
import {answerOf, button, field, fill, h, notice, submitted} from '../shared/dom.js';

const OPERATOR = 'Ask the people who run this site for a link with which you choose a new password.';

/** @param name () => the name that is known so far */
export const forgotten = name => h('p', {class: 'forgotten'},
  button('Forgot your password?', () => askForLink(name()), {class: 'quiet', 'data-do': 'forgotten', 'aria-haspopup': 'dialog'}));

async function askForLink(known) {
  const settings = await get('/v1/settings', {patience: 0}).catch(() => ({}));
  const name = field('Name or e-mail address', {id: 'forgotten-name', required: true, autocomplete: 'username', value: known}, 'The name with which you log in, or the address that you have confirmed for your account.');
  const close = label => button(label, () => dialog.close(), {class: 'quiet', 'data-do': 'close'});
  const send = button('Mail me a link', async () => {
    name.say('');
    try {
      if (form.reportValidity()) {
        await post('/v1/password-resets', {name: name.input.value.trim()});
        const done = close('Close');
        fill(form, notice('info', h('p', {}, 'If the account has a confirmed e-mail address, a link is on its way there. It works for an hour. The mail also has the account’s name.')),
          h('p', {class: 'hint'}, `No mail? Look in your spam folder. We send three links, and then one an hour. Still none? ${OPERATOR}`), done);
        done.focus();
      }
    } catch (problem) {
      name.say(problem.message);
    }
  }, {class: 'main', id: 'mail-link'});
  const form = h('form', {onsubmit: submitted(() => send.click())},
    settings.mailFrom ? [name, h('p', {class: 'actions'}, send, close('Cancel'))] : [h('p', {}, OPERATOR), close('Close')]);
  const dialog = h('dialog', {'aria-labelledby': 'forgotten-title'}, h('h2', {id: 'forgotten-title'}, 'Forgot your password?'), form);
  return answerOf(dialog);
}
