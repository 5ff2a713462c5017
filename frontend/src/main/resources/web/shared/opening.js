// Formats opening times and dates. They are always in the region's time zone, wherever the reader is.

import {clock, clock24, ownHours} from './format.js';
import {dateFormat, region, t} from './i18n.js';

const timeZone = region.browserTimeZone;
// These two format calendar dates, which parse as midnight in UTC.
const WEEKDAY = dateFormat({weekday: 'short', timeZone: 'UTC'});
const DATE = dateFormat({day: 'numeric', month: 'short', timeZone: 'UTC'});
// Swedish dates are written like 2026-12-25.
const DAY = new Intl.DateTimeFormat('sv-SE', {timeZone});
/** As the API names them, in the order of getUTCDay(). */
const WEEK = ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'];
const A_SUNDAY = Date.parse('2023-01-01');
const DAY_MILLIS = 86_400_000;

/** "17:00", "tomorrow 12:00", "Fri 17:00", or "2 Jan 12:00" if it is a week away or more. */
export function momentOf(instant, now = new Date()) {
  const date = Date.parse(dateOf(instant));
  const days = (date - Date.parse(dateOf(now))) / DAY_MILLIS;
  const time = clock(instant);
  return days === 0 ? time : days === 1 ? t('tomorrow {{time}}', {time}) : `${(days < 7 ? WEEKDAY : DATE).format(date)} ${time}`;
}

/** The date in the region, like 2026-12-25. */
export const dateOf = instant => DAY.format(new Date(instant));

/** Counts on the calendar and not in a zone, where noon in UTC can be the next day. */
export const addDays = (date, days) => new Date(Date.parse(date) + days * DAY_MILLIS).toISOString().slice(0, 10);

/** "Today", "Tomorrow", or "Fri 25 Dec". Both dates are like 2026-12-25. */
export function dayName(date, from = dateOf(Date.now())) {
  const at = Date.parse(date);
  return [t('Today'), t('Tomorrow')][(at - Date.parse(from)) / DAY_MILLIS] ?? `${WEEKDAY.format(at)} ${DATE.format(at)}`;
}

/** "Opens 17:00", or "Closed now" if it is not known when. */
export const openingOf = ({opensAt}, now = new Date()) => opensAt ? t('Opens {{moment}}', {moment: momentOf(opensAt, now)}) : t('Closed now');

/** Today as restaurants count it, like 2026-12-25. A night belongs to the evening before, until the region's clocks show 04:00. */
export const today = (now = Date.now()) => addDays(dateOf(now), clock24(now) < '04:00' ? -1 : 0);

/** The spans that begin on a date, and those of the day before. */
function spansAround(date, {week, dates = {}}) {
  return [date, addDays(date, -1)].map(day => dates[day] ?? week[WEEK[new Date(day).getUTCDay()]] ?? []);
}

/** Whether the hours leave nothing of a date, not even the end of the night before. */
export function isClosedOn(date, hours) {
  const [spans, before] = spansAround(date, hours);
  return spans.length === 0 && !before.some(([opens, closes]) => closes <= opens && closes !== '00:00');
}

/** Whether an instant is within the hours, which are {week, dates}. */
export function covers(hours, millis) {
  const [spans, before] = spansAround(dateOf(millis), hours);
  const time = clock24(millis);
  return spans.some(([opens, closes]) => opens <= time && (time < closes || closes <= opens)) || before.some(([opens, closes]) => closes <= opens && time < closes);
}

const isWholeDay = ([opens, closes]) => opens === '00:00' && closes === '00:00';

/** Like covers, for the hours of an offer or a dish. There, a whole day is the trading day: it includes the night that follows. */
export function appliesAt({week}, millis) {
  const parts = Object.fromEntries(Object.entries(week).map(([day, spans]) => [day, spans.filter(span => !isWholeDay(span))]));
  return spansAround(today(millis), {week})[0].some(isWholeDay) || covers({week: parts}, millis);
}

/** Hours as the API writes them, such as "Mon-Fri 12:00-14:00", with the reader's days and clock. */
export const localHours = line => ownHours(line.replaceAll('00:00-00:00', t('all day')))
  .replace(/\b(Mon|Tue|Wed|Thu|Fri|Sat|Sun)\b/g, day => WEEKDAY.format(A_SUNDAY + WEEK.indexOf(day.toLowerCase()) * DAY_MILLIS));

/** A line for each run of days with the same hours, and then the other lines. A browser does not break them inside "17:00–22:30". */
export const hoursText = ({line}, others = []) => [...(line === 'closed' ? t('closed') : localHours(line)).split('; '), ...others].join('\n')
  .replace(/(\d|[ap]m)-(\d)/g, '$1\u2060–\u2060$2');
