// @ts-check
// What a command about money says of the screen, so that the server can tell if the order has changed since.

/**
 * A front end of the previous release sends no balance, and would refuse this field.
 *
 * @param {Api<'Order'>} order
 * @return {Api<'Shown'> | undefined}
 */
export const shownOf = ({totalPence, toCollectPence, balance, amendments = []}) =>
  balance && {totalPence, toCollectPence, refundablePence: balance.refundablePence, amendments: amendments.length};
