// @ts-check
// Connects the steady time of clock-rules.js to the browser. Its tabs share one clock.

import {tablet} from '../shared/api.js';
import {read, write} from '../shared/store.js';
import {momentOf, setBy, ticked} from './clock-rules.js';

const TICK_MILLIS = 5_000;

/** @type {{wall: number, at: number} | null} What this page has stored last, and when. */
let own = null;

/** @param {number} [serverMillis] the time that the server has just told */
export const now = serverMillis => momentOf(readClock(serverMillis));

/** @param {number} [serverMillis] */
export function readClock(serverMillis) {
  const before = read('tablet-clock');
  // If another tab has read the clock since, this one does not know how long ago that was.
  const ranMillis = own && own.wall === before?.wall ? performance.now() - own.at : undefined;
  const clock = ticked(before, Date.now(), ranMillis);
  const set = serverMillis ? setBy(clock, serverMillis) : clock;
  write('tablet-clock', set);
  own = {wall: set.wall, at: performance.now()};
  return set;
}

setInterval(() => tablet() && now(), TICK_MILLIS);
