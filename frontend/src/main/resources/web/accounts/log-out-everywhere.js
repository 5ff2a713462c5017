// @ts-check
// The dialog in which the logged-in user ends all their other sessions.

import {account, remove} from '../shared/api.js';
import {answerOf, button, fill, h, notice, trying} from '../shared/dom.js';
import {t} from '../shared/i18n.js';
import {toCheckList} from './access-to-check.js';

export function logOutEverywhere() {
  const said = h('div', {'aria-live': 'assertive'});
  /** @param {string} label */
  const close = label => button(label, () => dialog.close(), {class: 'quiet', 'data-do': 'close'});
  const end = () => trying(said, async () => {
    const {toCheck} = await remove('/v1/sessions/others');
    const done = close(t('Close'));
    fill(content, notice('good', h('p', {}, t('You have been logged out on all other devices.'), ' ', whatElseEnded())), toCheckList(toCheck), done);
    done.focus();
  });
  const content = h('div', {}, h('p', {}, t('You stay logged in here. If somebody may know your password, change it instead.'), ' ', whatElseEnded()), said,
    h('p', {class: 'actions'}, button(t('Log out everywhere else'), end, {class: 'main', id: 'end-other-sessions'}), close(t('Cancel'))));
  const dialog = /** @type {HTMLDialogElement} */ (h('dialog', {'aria-labelledby': 'everywhere-title'}, h('h2', {id: 'everywhere-title'}, t('Log out everywhere else')), content));
  return answerOf(dialog);
}

/** Customers have no PIN and no invitations, so they are not told. Staff have a customer's account, so the kitchen's page is what tells them apart. */
export const whatElseEnded = () => (['RESTAURANT', 'OPERATOR'].includes(account()?.role) || location.pathname.startsWith('/kitchen'))
  && t('This also ends your PIN for tablets, and your unused invitations.');
