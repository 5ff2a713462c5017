// Formats opening times and dates. They are always in UK time, wherever the reader is.

const london = options => new Intl.DateTimeFormat('en-GB', {timeZone: 'Europe/London', ...options});
const CLOCK = london({hour: '2-digit', minute: '2-digit'});
const WEEKDAY = london({weekday: 'short'});
const DATE = london({day: 'numeric', month: 'short'});
// Swedish dates are written like 2026-12-25.
const DAY = new Intl.DateTimeFormat('sv-SE', {timeZone: 'Europe/London'});
const DAY_MILLIS = 86_400_000;

const dayNumber = instant => Date.parse(DAY.format(instant)) / DAY_MILLIS;

/** "17:00", "tomorrow 12:00", "Fri 17:00", or "2 Jan 12:00" if it is a week away or more. */
export function momentOf(instant, now = new Date()) {
  const date = new Date(instant);
  const days = dayNumber(date) - dayNumber(new Date(now));
  const day = days === 0 ? '' : days === 1 ? 'tomorrow ' : `${(days < 7 ? WEEKDAY : DATE).format(date)} `;
  return day + CLOCK.format(date);
}

/** The date in London, like 2026-12-25. */
export const dateOf = instant => DAY.format(new Date(instant));

/** "Today", "Tomorrow", or "Fri 25 Dec". */
export function dayOf(instant, now = new Date()) {
  const date = new Date(instant);
  const days = dayNumber(date) - dayNumber(now);
  return ['Today', 'Tomorrow'][days] ?? `${WEEKDAY.format(date)} ${DATE.format(date)}`;
}

/** "Opens 17:00", or "Closed now" if it is not known when. */
export const openingOf = ({opensAt}, now = new Date()) => opensAt ? `Opens ${momentOf(opensAt, now)}` : 'Closed now';

/** Today as restaurants count it, like 2026-12-25. A night belongs to the evening before, until London's clocks show 04:00. */
export const today = (now = Date.now()) => dateOf(CLOCK.format(now) < '04:00' ? Date.parse(`${dateOf(now)}T12:00Z`) - DAY_MILLIS : now);

/** The spans that begin on a date, and those of the day before. */
function spansAround(date, {week, dates = {}}) {
  const noon = Date.parse(`${date}T12:00Z`);
  return [noon, noon - DAY_MILLIS].map(at => dates[dateOf(at)] ?? week[WEEKDAY.format(at).toLowerCase()] ?? []);
}

/** Whether the hours leave nothing of a date, not even the end of the night before. */
export function isClosedOn(date, hours) {
  const [spans, before] = spansAround(date, hours);
  return spans.length === 0 && !before.some(([opens, closes]) => closes <= opens && closes !== '00:00');
}

/** Whether an instant is within the hours, which are {week, dates}. */
export function covers(hours, millis) {
  const [spans, before] = spansAround(dateOf(millis), hours);
  const time = CLOCK.format(millis);
  return spans.some(([opens, closes]) => opens <= time && (time < closes || closes <= opens)) || before.some(([opens, closes]) => closes <= opens && time < closes);
}

/** A line for each run of days with the same hours, and then the other lines. A browser does not break them inside "17:00–22:30". */
export const hoursText = ({line}, others = []) => [...line.split('; '), ...others].join('\n')
  .replaceAll('00:00-00:00', 'all day').replace(/(\d)-(\d)/g, '$1\u2060–\u2060$2');
