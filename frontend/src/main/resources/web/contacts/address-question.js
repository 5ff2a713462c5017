// @ts-check
// Asks whether the account's email address is the person's own. Whoever had the old password could have confirmed another one.

import {get, loggedIn, onNewSession, post, remove} from '../shared/api.js';
import {answerOf, button, fill, h, notice, trying} from '../shared/dom.js';
import {isAvailable} from '../shared/features.js';
import {t} from '../shared/i18n.js';

const changes = new EventTarget();
const tellChange = () => changes.dispatchEvent(new Event('change'));
onNewSession(tellChange);

/** @type {(listener: () => unknown, leaving: AbortSignal) => void} Calls the listener when this tab raises or answers the question. */
export const onAddressChange = (listener, leaving) => changes.addEventListener('change', listener, {signal: leaving});

/** @param {string} email */
export function addressQuestion(email) {
  const said = h('div', {'aria-live': 'polite'});
  /** @type {(work: () => Promise<unknown>, done: string) => Promise<unknown>} */
  const answer = (work, done) =>
    trying(fill(said), async () => {
      await work();
      fill(choices, notice('good', h('p', {}, done))).focus();
      tellChange();
    });
  // Operators get no reset links by email.
  const getsResets = loggedIn()?.role !== 'OPERATOR';
  const choices = h(
    'div',
    {tabindex: -1},
    h(
      'p',
      {},
      t('Somebody who had your login could have entered it.'),
      ' ',
      getsResets &&
        (isAvailable('addressQuestions')
          ? t('Until you keep it, it may get no link to reset a forgotten password.')
          : t('Whoever reads it can reset your password.')),
    ),
    h(
      'p',
      {class: 'actions'},
      button(t('Keep'), () => answer(() => post('/v1/email/kept', {email}), t('Kept.')), {'data-do': 'keep'}),
      button(t('Remove'), () => answer(() => remove('/v1/email'), t('Your email address has been removed.')), {
        class: 'quiet',
        'data-do': 'remove',
      }),
    ),
  );
  return h(
    'div',
    {class: 'address-question'},
    notice('warn', h('p', {}, t('Is this your email address?'), ' ', h('strong', {}, h('bdi', {}, email))), choices, said),
  );
}

/** @type {Promise<unknown> | null} */
let asking = null;

/** Opens a dialog if the question is open, and returns when that is closed. Each login asks again until the person has answered. */
export const askAboutAddress = () => (asking ??= ask().finally(() => (asking = null)));

async function ask() {
  // After a failure, the account's page still has the question.
  const found = loggedIn() && (await get('/v1/email', {patience: 0}).catch(() => null));
  if (found && found.reasonToCheck) {
    const dialog = /** @type {HTMLDialogElement} */ (
      h(
        'dialog',
        {'aria-labelledby': 'address-title'},
        h('h2', {id: 'address-title'}, t('Check your email address')),
        addressQuestion(found.email),
        h(
          'p',
          {class: 'actions'},
          button(t('Close'), () => dialog.close(), {class: 'quiet', 'data-do': 'close'}),
        ),
      )
    );
    await answerOf(dialog);
  }
}
