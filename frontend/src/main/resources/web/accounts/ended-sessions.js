// @ts-check
// What the dialogs for a new password and for logging out everywhere have in common.

import {account, call, newKey} from '../shared/api.js';
import {fill, h, notice} from '../shared/dom.js';
import {t} from '../shared/i18n.js';
import {toCheckList} from './access-to-check.js';
import {addressQuestion} from '../contacts/address-question.js';

/** @typedef {import('./access-entries.js').Entry} Entry */

/**
 * Returns a function that sends the request and keeps the new session. After a missing answer, the next try has the same key, because
 * nothing else works with a session that has ended.
 *
 * @type {(method: string, path: string) => (body: object) => Promise<{toCheck: Entry[]}>}
 */
export const endingSessions = (method, path) => {
  let key = newKey();
  return async body => {
    try {
      return (await call(method, path, body, {key, replacesSession: true})).json;
    } catch (problem) {
      key = /** @type {import('../shared/api.js').Problem} */ (problem).isOpen ? key : newKey();
      throw problem;
    }
  };
};

/** @type {(content: HTMLElement, news: string, toCheck: Entry[], close: HTMLElement) => void} Shows what has ended, and what needs a check. */
export const afterEnding = (content, news, toCheck, close) => {
  const address = toCheck.find(({kind}) => kind === 'EMAIL_ADDRESS');
  fill(
    content,
    notice('good', h('p', {}, news, ' ', whatElseEnded())),
    address?.name && addressQuestion(address.name),
    toCheckList(toCheck.filter(entry => entry !== address)),
    close,
  );
  close.focus();
};

/** Customers have no PIN and no invitations, so they are not told. Staff have a customer's account, so the kitchen's page is what tells them apart. */
export const whatElseEnded = () =>
  (['RESTAURANT', 'OPERATOR'].includes(account()?.role) || location.pathname.startsWith('/kitchen')) &&
  t('This also ends your PIN for tablets, and your unused invitations.');
