// @ts-check
// Keeps a status up to date that no stream brings, for the people who can act on it.

import {account, onLoss, onSession} from '../shared/api.js';
import {knowRights, may, onRights} from '../shared/rights.js';

/** What is looked up in this way is rare, and can wait for some minutes. */
const LOOK_MILLIS = 300_000;

/**
 * @param {'MANAGE' | 'OWN'} permission
 * @param {() => string} restaurant the id of the one that the page shows, or ''
 * @param {(id: string) => Promise<void>} look reads the status, and reports it
 * @param {() => void} clear removes the status, if the account lacks the permission there
 */
export function lookRegularly(permission, restaurant, look, clear) {
  let asked = '';
  const permitted = () => (may(permission, restaurant()) ? restaurant() : '');
  const lookNow = () => {
    asked = permitted();
    asked ? look(asked) : clear();
  };
  const lookIfMoved = async () => {
    if (account() && restaurant()) {
      // A page that has just loaded knows no rights yet. If this fails, its view says so.
      await knowRights().catch(() => {});
    }
    asked !== permitted() && lookNow();
  };
  window.addEventListener('hashchange', lookIfMoved);
  onSession(lookIfMoved);
  onRights(lookIfMoved);
  onLoss(lookNow);
  setInterval(lookNow, LOOK_MILLIS);
  lookIfMoved();
}
