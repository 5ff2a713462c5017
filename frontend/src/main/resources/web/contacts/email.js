// The fields and notices for a customer's email address: at checkout, at sign-up, on the order page and in the account.

import {addressQuestion, onAddressChange} from './address-question.js';
import {get, post, put, remove, wait} from '../shared/api.js';
import {button, field, fill, h, notice, submitted} from '../shared/dom.js';
import {when} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {forget, read, write} from '../shared/store.js';

const PATH = '/v1/email';
/** The outbox decides about a mail within seconds, and a mail server may take half a minute. */
const LOOK_AFTER_MILLIS = [3_000, 30_000];

/** Not type="email", because browsers then refuse "Ann <ann@example.org>", which the server can read. */
export const ADDRESS = {inputmode: 'email', autocomplete: 'email', autocapitalize: 'none', spellcheck: 'false', maxlength: 500};

/** Null if the cluster sends no mail, or does not answer. Then the page does not ask for an address. */
async function own(signal) {
  const found = await get(PATH, {signal}).catch(() => null);
  return found?.mailIsOn ? remembered(found) : null;
}

function remembered(found) {
  found.email ? write('hasEmail', true) : forget('hasEmail');
  return found;
}

const keptBack = ({email, keptBack: last}) => last && notice('warn',
  h('p', {id: 'kept-back'}, t('Our last email to {{email}} was not sent ({{time}}).', {email, time: when(last.at)}), ' ', last.detail));

/** The checkout's optional field. Its save() says whether the order can go ahead. */
export function emailField(leaving) {
  const email = field(t('Email (optional)'), {id: 'email', ...ADDRESS}, t('We will email your confirmation and any changes to your order.'));
  const element = h('div', {hidden: true}, email);
  element.field = email;
  let saved = '';
  own(leaving).then(found => {
    element.hidden = !found;
    email.input.value = saved = found?.email ?? '';
  });
  element.save = async () => {
    const typed = email.input.value.trim();
    email.say('');
    try {
      if (typed !== saved) {
        const found = remembered(await (typed ? put(PATH, {email: typed}) : remove(PATH)));
        email.input.value = saved = found.email ?? '';
      }
      return true;
    } catch (problem) {
      email.say(problem.message);
      email.input.focus();
      return false;
    }
  };
  return element;
}

/** The optional field for signing up, with the guest's address in it. */
export function signUpEmail() {
  const email = field(t('Email (optional, for new accounts)'), {id: 'sign-up-email', ...ADDRESS},
    t('You need an email address to reset a forgotten password. We will send you a confirmation link.'));
  const element = h('div', {hidden: true}, email);
  const typed = () => email.input.value.trim();
  own().then(found => {
    element.hidden = !found;
    email.input.value = found?.email ?? '';
  });
  // The guest saves it first, so that a mistyped address is refused before there is an account.
  element.check = async () => {
    email.say('');
    try {
      await (typed() && put(PATH, {email: typed()}));
      return true;
    } catch (problem) {
      email.say(problem.message);
      email.input.focus();
      return false;
    }
  };
  // Says whether an address was given. After a failure, the account's page says that it has none.
  element.send = async () => {
    await (typed() && post(`${PATH}/confirmation`, {email: typed()}).then(remembered, () => {}));
    return Boolean(typed());
  };
  return element;
}

/** Says so if a mail about this order was not sent. */
export function mailTrouble(order, leaving) {
  const element = h('div');
  const look = async () => {
    for (const millis of LOOK_AFTER_MILLIS) {
      await wait(millis, leaving);
      const found = !leaving.aborted && await own(leaving);
      fill(element, found && Date.parse(found.keptBack?.at) >= Date.parse(order.placedAt) && keptBack(found));
    }
  };
  if (read('hasEmail')) {
    look();
  }
  return element;
}

/** The address of the account. It shows nothing while mail is off and there is no address to remove. */
export function emailPanel(me, leaving) {
  const element = h('section', {class: 'panel', id: 'email-panel', 'aria-labelledby': 'email-title', hidden: true});
  const show = (found, news = '') => {
    const email = field(t('Email address'), {id: 'email', ...ADDRESS, required: true, value: found.email ?? ''}, [standing(found, me), found.email && t('If you change it, the old address leaves all mailing lists.')].filter(Boolean).join(' '));
    const act = async (work, done) => {
      try {
        const after = remembered(await work());
        show(after, after.keptBack ? '' : done(after));
        element.querySelector('h2').focus();
      } catch (problem) {
        email.say(problem.message);
        email.input.focus();
      }
    };
    const send = button(found.email && !found.confirmed ? t('Send confirmation link') : t('Save'), () => form.reportValidity() && act(
      () => found.confirmed && email.input.value.trim() === found.email ? found : post(`${PATH}/confirmation`, {email: email.input.value}),
      after => after.confirmed ? t('Saved.') : t('We have sent a link to {{email}}. Open it to confirm the address.', {email: after.email})), {class: 'main', id: 'save-email'});
    const form = h('form', {onsubmit: submitted(() => send.click())},
      email, h('p', {class: 'actions'}, found.mailIsOn && send,
      found.email && button(t('Remove'), () => act(() => remove(PATH), () => t('Your email address has been removed.')), {class: 'quiet', id: 'remove-email'})));
    element.hidden = !found.mailIsOn && !found.email && !news;
    fill(element, h('h2', {id: 'email-title', tabindex: -1}, t('Email')), news && notice('good', h('p', {}, news)), found.reasonToCheck && addressQuestion(found.email),
      keptBack(found), unconfirmed(found, me), form);
  };
  const look = () => get(PATH, {signal: leaving}).then(found => show(remembered(found)), () => {});
  onAddressChange(look, leaving);
  look();
  return element;
}

const unconfirmed = ({email, confirmed, mailIsOn}, {role}) => mailIsOn && !confirmed && role !== 'OPERATOR' && notice('warn',
  h('p', {id: 'unconfirmed'}, t('Your account has no confirmed email address, so you cannot reset a forgotten password.'), ' ',
    email ? t('Open the link we sent to {{email}}, or request a new one.', {email}) : t('Add one here.')));

function standing({email, confirmed, mailIsOn, reasonToCheck}, {role}) {
  if (!mailIsOn) {
    return t('This site is not sending emails at the moment.');
  }
  if (confirmed) {
    return role === 'OPERATOR' || reasonToCheck ? t('Confirmed. We send order updates to this address.') : t('Confirmed. We send order updates and password reset links to this address.');
  }
  const uses = role === 'OPERATOR' ? t('Once you confirm this address, we will send order updates to it.')
    : t('Once you confirm this address, we will send order updates and password reset links to it.');
  return email ? `${t('Not confirmed yet.')} ${uses}` : uses;
}
