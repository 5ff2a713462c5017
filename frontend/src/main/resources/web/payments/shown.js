// @ts-check
// What a command about money says of the screen, so that the server can tell if the order has changed since.

import {isAtLevel} from '../shared/frontends.js';

const ACCOUNTS_LEVEL = 10;

/** Whether the cluster takes tips at the hand-over, the method of a refund, and a new service or fee. */
export const hasAccounts = () => isAtLevel(ACCOUNTS_LEVEL);

/**
 * A front end of the previous release sends no balance, and would refuse this field.
 *
 * @param {Api<'Order'>} order
 * @return {Api<'Shown'> | undefined}
 */
export const shownOf = ({totalPence, toCollectPence, balance, amendments = []}) =>
  balance && {totalPence, toCollectPence, refundablePence: balance.refundablePence, amendments: amendments.length};
