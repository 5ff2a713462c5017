// @ts-check
// A paired tablet's steady time, which runs on when somebody changes the tablet's date (T4). These functions are pure, and import nothing.

/**
 * @typedef {object} Clock
 * @property {number} steady in milliseconds. Within one era, a difference is the time that has passed
 * @property {number} era counts the breaks in which the tablet could not measure that: it slept, or its date was changed
 * @property {number} wall what the device's own clock said
 * @property {number} [offset] the server's time less the steady time; unknown after the date was put back while no page ran
 * @property {[number, number][]} [offsets] for each of the last eras in which the tablet heard the server, that era and its offset
 *
 * @typedef {{steady: number, era: number, at?: number}} Moment at is by the server's clock
 */

const SLACK_MILLIS = 5_000;
/** A page that was closed for longer may have missed a change of the date. */
const RELOAD_MILLIS_MAX = 10 * 60_000;
/** A longer sleep is a wrong date. */
const SLEEP_MILLIS_MAX = 31 * 86_400_000;
const ERAS_MAX = 200;

/**
 * @param {Clock | null} clock
 * @param {number} wall
 * @param {number} [ranMillis] how long this page has run since the clock was read. Unknown after a load
 * @return {Clock}
 */
export function ticked(clock, wall, ranMillis) {
  if (!clock) {
    return {steady: 0, era: 0, wall};
  }
  const {steady, era} = clock;
  const passed = wall - clock.wall;
  const unmeasured = passed - (ranMillis ?? 0);
  if (unmeasured < -SLACK_MILLIS || unmeasured > SLEEP_MILLIS_MAX) {
    return ranMillis === undefined ? {...clock, era: era + 1, wall, offset: undefined} : {...clock, steady: steady + ranMillis, wall};
  }
  const isBreak = unmeasured > (ranMillis === undefined ? RELOAD_MILLIS_MAX : SLACK_MILLIS);
  return {...clock, steady: steady + passed, era: era + (isBreak ? 1 : 0), wall};
}

/** @type {(clock: Clock, serverMillis: number) => Clock} */
export function setBy(clock, serverMillis) {
  const offset = serverMillis - clock.steady;
  const earlier = (clock.offsets ?? []).filter(([era]) => era !== clock.era).slice(1 - ERAS_MAX);
  return {...clock, offset, offsets: [...earlier, [clock.era, offset]]};
}

/** @type {(clock: Clock) => Moment} */
export const momentOf = ({steady, era, offset}) => ({steady, era, at: offset === undefined ? undefined : Math.round(steady + offset)});

/**
 * What the server needs to date a tap. If the tablet has heard the server in the tap's era, even after the tap, that is better than what
 * it believed at the time.
 *
 * @type {(then: Moment, clock: Clock) => {agoMillis: number, atMillis?: number}}
 */
export function timeOf(then, {steady, era, offsets = []}) {
  const [, offset] = offsets.find(([heard]) => heard === then.era) ?? [];
  return {agoMillis: Math.max(0, Math.round(steady - then.steady)), atMillis: then.era === era ? undefined : offset === undefined ? then.at : Math.round(then.steady + offset)};
}
