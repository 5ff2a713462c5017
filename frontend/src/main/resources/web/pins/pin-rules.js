// @ts-check
// Checks a PIN on the tablet, as Pin.java describes (T3). That only says who acts: the server decides what a PIN allows. These functions
// are pure.

import {hashOf, remainderOf} from '../shared/hash.js';

/** @typedef {{count: number, at: number}} Guesses one person's wrong PINs since the last right one, and the time of the last */

const CHECKS = 1_000;
const GUESSES_AT_ONCE = 5;
const WAIT_MILLIS = 60_000;

/** @type {(person: Api<'TabletPerson'>, digits: string) => boolean} */
export const passes = ({id, pinCheck}, digits) => remainderOf(hashOf('grapevine/pin-check/1', id, digits), CHECKS) === pinCheck;

/** @type {(guesses: Guesses | undefined, now: number) => boolean} After five wrong PINs, there is one try a minute. */
export const mustWait = (guesses, now) => guesses !== undefined && guesses.count >= GUESSES_AT_ONCE && Math.abs(now - guesses.at) < WAIT_MILLIS;
