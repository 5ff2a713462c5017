// @ts-check
// Tells a manager in the kitchen's status line that a void or a removal of dishes waits under Money (T9).

import {get, withQuery} from '../shared/api.js';
import {today} from '../shared/opening.js';
import {may} from '../shared/rights.js';
import {address, place} from '../shared/router.js';
import {lookRegularly} from '../status/regular-look.js';
import {report} from '../status/status-line.js';
import {plusDays} from './periods.js';
import {EARLIER_DAYS, entriesOf, isLeftToManager, isUnsettled} from './till-log.js';

let looks = 0;

/** @param {string} id the restaurant's */
export async function lookForVoids(id) {
  const turn = ++looks;
  const to = today();
  /** @param {{ledger: Api<'LedgerReport'>}} takings */
  const show = ({ledger}) => {
    const waiting = ledger.till?.items.filter(item => isLeftToManager(item) && isUnsettled(item)) ?? [];
    const [from = to] = waiting.map(({at}) => today(Date.parse(at))).sort();
    const isShown = waiting.length > 0 && place().argument === id && may('MANAGE', id);
    const href = address('money', id, from < to ? {from, to} : {});
    // An older answer must not bring back what has just been decided.
    turn === looks && report({voids: isShown ? {count: entriesOf(waiting).length, href} : undefined});
  };
  const path = withQuery(`/v1/restaurants/${encodeURIComponent(id)}/takings`, {from: plusDays(to, -EARLIER_DAYS), to});
  // After a failure, the status stays as it is. The banner tells of connection problems.
  await get(path).then(show, () => {});
}

/** @param {() => string} restaurant the id of the one that the page shows, or '' */
export const watchVoids = restaurant => lookRegularly('MANAGE', restaurant, lookForVoids, () => report({voids: undefined}));
