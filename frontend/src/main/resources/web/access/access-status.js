// @ts-check
// Tells an owner in the kitchen's status line that some access needs a check.

import {entriesOf, needsCheck} from '../accounts/access-entries.js';
import {account} from '../shared/api.js';
import {may} from '../shared/rights.js';
import {address, place} from '../shared/router.js';
import {lookRegularly} from '../status/regular-look.js';
import {report} from '../status/status-line.js';

/** @param {string} id The owner of a single shop is its operator too. */
export const restaurantAndSite = id => account()?.role === 'OPERATOR' ? [id, undefined] : [id];

/** @type {(id: string, entries: import('../accounts/access-entries.js').Entry[]) => void} */
export function reportAccess(id, entries) {
  const count = may('OWN', id) ? entries.filter(needsCheck).length : 0;
  report({access: count > 0 && place().argument === id ? {count, href: address('access', id)} : undefined});
}

/** @param {() => string} restaurant the id of the one that the page shows, or '' */
export function watchAccess(restaurant) {
  // After a failure, the status stays as it is. The banner tells of connection problems.
  lookRegularly('OWN', restaurant, id => entriesOf(restaurantAndSite(id)).then(entries => reportAccess(id, entries), () => {}), () => report({access: undefined}));
}
