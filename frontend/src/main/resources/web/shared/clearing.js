// @ts-check
// Deletes what this browser has stored, when the list in stored.js says so.

import {changedAtOf, forget, onChange, read, storedNames, tellThisTab, write} from './store.js';
import {rowOf, STORED} from './stored.js';

/** @typedef {import('./stored.js').Row} Row */

const HOUR_MILLIS = 3_600_000;
const JUMP_MILLIS_MAX = 7 * 24 * HOUR_MILLIS;
const EXPIRY_CHECK_MILLIS = 60_000;

/**
 * Values are gone when this returns, and databases when its promise resolves. It never fails.
 *
 * @param {import('./stored.js').Ending} ending
 */
export function clearAt(ending) {
  storedNames().filter(name => rowOf(name)?.clearedBy.includes(ending)).forEach(forget);
  const databases = STORED.filter(row => row.place === 'IndexedDB' && row.clearedBy.includes(ending)).flatMap(row => row.names);
  return Promise.allSettled(databases.map(deleteDatabase));
}

/** @type {(name: string) => Promise<unknown>} If another tab blocks this, the browser deletes the database once that tab lets go. */
const deleteDatabase = name => new Promise(done => Object.assign(indexedDB.deleteDatabase(name), {onsuccess: done, onerror: done, onblocked: done}));

/** @type {(name: string, listener: () => void, signal: AbortSignal) => void} Calls the listener when a row with expiryHours has expired, in any tab. */
export const onExpiry = (name, listener, signal) => onChange([changedAtOf(name)], () => read(changedAtOf(name)) || listener(), signal);

/** The server's time when this page's own running time began. It is not a number until the server has answered. */
let serverOriginMillis = NaN;

/** @param {number} millis from the Date header of an answer */
export function hearServerTime(millis) {
  const isFirst = Number.isNaN(serverOriginMillis);
  if (!Number.isNaN(millis)) {
    serverOriginMillis = millis - performance.now();
    isFirst && clearExpired();
  }
}

/**
 * A time far ahead counts too, or a wrong date would keep a value for years. Over a week may be a jump of the device's clock, so then the
 * server's clock has to agree.
 *
 * @type {(millis: number, hours: number) => boolean}
 */
function isOlder(millis, hours) {
  const ageMillis = Math.abs(Date.now() - millis);
  const limitMillis = hours * HOUR_MILLIS;
  return ageMillis > limitMillis && (ageMillis <= JUMP_MILLIS_MAX || Math.abs(serverOriginMillis + performance.now() - millis) > limitMillis);
}

/** @type {(names: string[], hours: number) => void} */
function expireTogether(names, hours) {
  const changedAt = changedAtOf(names[0]);
  if (read(changedAt) === null) {
    // An old page stored no time, so the hours of its values begin now.
    names.some(name => read(name) !== null) && write(changedAt, Date.now());
  } else if (isOlder(read(changedAt), hours)) {
    [...names, changedAt].forEach(forget);
    [...names, changedAt].forEach(tellThisTab);
  }
}

/** @type {(name: string, hours: number) => void} */
function expireItems(name, hours) {
  /** @type {{at: number}[]} */
  const items = read(name) ?? [];
  const left = items.filter(item => !isOlder(item.at, hours));
  if (left.length < items.length) {
    left.length > 0 ? write(name, left) : forget(name);
    tellThisTab(name);
  }
}

function clearExpired() {
  for (const {names, expiryHours, itemExpiryHours} of STORED) {
    expiryHours && expireTogether(names, expiryHours);
    itemExpiryHours && names.forEach(name => expireItems(name, itemExpiryHours));
  }
}

clearExpired();
setInterval(clearExpired, EXPIRY_CHECK_MILLIS);
// Timers stand still while a tablet sleeps.
document.addEventListener('visibilitychange', clearExpired);
