// @ts-check
// Computes the id and the number of an order that is taken on this device, as DerivedIds.java and OrderNumber.java do.

import {hashOf, orderIdOf, remainderOf} from '../shared/hash.js';

const LETTERS = 'DFHKMRWX';

/** @type {(restaurantId: string, key: string) => {id: string, number: string}} */
export function identityOf(restaurantId, key) {
  const callId = hashOf('grapevine/device-call/1', restaurantId, key);
  const number = remainderOf(callId, 64_000);
  return {id: orderIdOf(callId), number: `${LETTERS[Math.floor(number / 8_000)]}${LETTERS[Math.floor(number / 1_000) % 8]} ${String(number % 1_000).padStart(3, '0')}`};
}
