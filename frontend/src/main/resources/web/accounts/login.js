// Login, sign-up and logout, for all pages.

import {signUpEmail} from '../contacts/email.js';
import {account, logIn, logOut, onNewSession, onPasswordRequired, onSession, signUp} from '../shared/api.js';
import {button, field, h, notice, submitted} from '../shared/dom.js';
import {t, tParts} from '../shared/i18n.js';
import {privacyLink} from '../shared/privacy-link.js';
import {read} from '../shared/store.js';
import {askAboutAddress} from '../contacts/address-question.js';
import {forgotten} from './forgotten.js';
import {logOutEverywhere} from './log-out-everywhere.js';
import {changePassword} from './password.js';
import {askForPassword} from './reauthentication.js';

onPasswordRequired(askForPassword);
onSession((me, why) => me && why === '' && askAboutAddress());
onNewSession(() => read('push') && import('../contacts/push-preferences.js').then(({renewAll}) => renewAll()));

/**
 * A form to log in or sign up.
 *
 * @param options role: the role for new accounts (default CUSTOMER); canSignUp; done: called after a login, with the
 *   account and whether it has an address to confirm
 */
export function loginForm({role = null, canSignUp = true, done}) {
  const name = field(t('Username'), {name: 'name', required: true, autocomplete: 'username'}, t('To log in, you can also use your confirmed email address.'));
  const password = field(t('Password'), {name: 'password', type: 'password', required: true,
    autocomplete: 'current-password'}, canSignUp ? t('To sign up, use at least 8 characters.') : '');
  const email = canSignUp && signUpEmail();
  const said = h('div', {'aria-live': 'assertive'});
  const buttons = [];
  const work = async action => {
    name.say('');
    said.replaceChildren();
    if (!form.reportValidity()) {
      return;
    }
    buttons.forEach(each => (each.disabled = true));
    try {
      const isNew = action !== logIn;
      if (!isNew || await email.check()) {
        await action(name.input.value.trim(), password.input.value);
        const hasAddress = isNew && await email.send();
        done?.(account(), hasAddress);
      }
    } catch (problem) {
      if (problem.code === 'NAME_TAKEN' || problem.code === 'NAME_INVALID') {
        name.say(problem.message);
        name.input.focus();
      } else {
        const isAddress = action === logIn && problem.status === 401 && name.input.value.includes('@');
        said.replaceChildren(notice('bad', h('p', {}, problem.message, isAddress && [' ', t('An email address works only after you have confirmed it.')])));
      }
    } finally {
      buttons.forEach(each => (each.disabled = false));
    }
  };
  buttons.push(h('button', {type: 'submit', class: 'main'}, t('Log in')));
  if (canSignUp) {
    buttons.push(button(t('Sign up'), () => work((who, secret) => signUp(who, secret, role))));
    // Whoever presses Enter in this field does not want to log in.
    email.addEventListener('keydown', event => {
      if (event.key === 'Enter') {
        event.preventDefault();
        buttons[1].click();
      }
    });
  }
  const form = h('form', {class: 'panel login', onsubmit: submitted(() => work(logIn))},
    name, password, email, canSignUp && privacyLink(), said, h('p', {class: 'actions'}, buttons), forgotten(() => name.input.value));
  return form;
}

let mayLogOut = async () => true;

/** Lets a page ask before a logout. */
export function beforeLogOut(question) {
  mayLogOut = question;
}

/** Shows who is logged in, with buttons to log out, here or everywhere else, and to change the password. */
export function whoIsIn(done) {
  const me = account();
  return me && h('p', {class: 'who'}, tParts('Logged in as {{name}}', {name: h('strong', {}, me.name)}), ' ',
    button(t('Log out'), async () => {
      if (!await mayLogOut()) {
        return;
      }
      try {
        await logOut();
      } catch {
        // This browser has dropped the session anyway, and it expires by itself.
      }
      done?.();
    }, {class: 'quiet'}),
    button(t('Change password'), changePassword, {class: 'quiet', id: 'change-password', 'aria-haspopup': 'dialog'}),
    button(t('Log out everywhere else'), logOutEverywhere, {class: 'quiet', id: 'log-out-everywhere', 'aria-haspopup': 'dialog'}));
}
