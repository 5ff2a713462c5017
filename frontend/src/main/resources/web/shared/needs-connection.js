// @ts-check
// For what staff can do only with a connection, unlike the taps that wait in the queue.

import {fill, h, notice} from './dom.js';
import {isOffline} from './frontends.js';
import {t} from './i18n.js';

/**
 * Returns false, and says what to do instead, if there is no connection.
 *
 * @param {HTMLElement} said
 */
export function hasConnection(said) {
  const isConnected = !isOffline();
  fill(said, !isConnected && notice('warn', h('p', {}, t('This needs a connection. Write it down, and enter it later.'))));
  isConnected || said.scrollIntoView({block: 'center'});
  return isConnected;
}
