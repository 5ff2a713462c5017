// @ts-check
// Keeps a copy of what the kitchen's page has read, so that it opens without a connection. Logging out deletes the copies, except
// those of a paired tablet's restaurant.

import {account, get, loggedIn, tablet} from './api.js';
import {clearAt} from './clearing.js';
import {Database} from './database.js';
import {isSettledIn} from './frontends.js';
import {LOGIN_END} from './stored.js';

/** A connection that drops packets never says so. */
const PATIENCE_MILLIS = 1_000;

const copies = new Database('grapevine-copies', 'relaxed');
const tabletCopies = new Database('grapevine-tablet-copies', 'relaxed');
const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
/** After one late answer, which can be the page itself, further reads do not wait until the server has answered again. */
let isSilent = navigation?.responseStart > PATIENCE_MILLIS;

loggedIn() || clearAt(LOGIN_END);

/** @type {(name: string) => [Database, string]} A tablet's copies stay fresh while a manager is logged in on it. */
const placeOf = name => tablet() && (name === '/v1/settings' || name.split(/[ /]/).includes(tablet()?.restaurantId ?? '')) ? [tabletCopies, name] : [copies, `${account().id} ${name}`];

/** @type {(name: string) => Promise<any>} Undefined without one. */
export async function copyOf(name) {
  const [database, key] = account() ? placeOf(name) : [];
  return database?.get(key ?? '').catch(() => undefined);
}

/** @type {(name: string, value: unknown) => void} Without room for it, the page only needs its connection to open. */
export function keepCopy(name, value) {
  const [database, key] = account() ? placeOf(name) : [];
  database?.change([key ?? ''], () => [value]).catch(() => {});
}

/** @type {(path: string, options?: object) => Promise<any>} Reads from the server, and keeps a copy. */
export async function getAndCopy(path, options) {
  const reader = account()?.id;
  const value = await get(path, options);
  isSilent = false;
  reader === account()?.id && keepCopy(path, value);
  return value;
}

/**
 * Reads from the server, or from the copy if there is no connection or the answer is late.
 *
 * @param {string} path
 * @param {{signal?: AbortSignal, isUrgent?: boolean}} [options] if it is urgent, any copy will do
 */
export async function getOrCopy(path, {signal, isUrgent = false} = {}) {
  const fresh = getAndCopy(path, {signal});
  fresh.catch(() => {});
  const copy = await copyOf(path);
  if (copy === undefined) {
    return fresh;
  }
  if (isUrgent || isSilent) {
    return copy;
  }
  isSilent = !await isSettledIn(fresh, PATIENCE_MILLIS);
  return isSilent ? copy : fresh.catch((/** @type {{retryable?: boolean}} */ problem) => problem.retryable ? copy : Promise.reject(problem));
}
