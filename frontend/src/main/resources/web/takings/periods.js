// Periods of business days, {from, to}, and the controls that choose one. A day is written like 2026-12-25.

import {button, collapsible, field, h, submitted} from '../shared/dom.js';
import {dateFormat, t} from '../shared/i18n.js';
import {today} from '../shared/opening.js';

const DAY_MILLIS = 86_400_000;
const DAYS_MAX = 366;

/** Returns a function that formats a day. A day has no time zone. */
export function dayFormat(options) {
  const format = dateFormat({timeZone: 'UTC', ...options});
  return day => format.format(Date.parse(day));
}

export const shortDay = dayFormat({weekday: 'short', day: 'numeric', month: 'short'});
const longDay = dayFormat({dateStyle: 'full'});
const withYear = dayFormat({dateStyle: 'medium'});

export const plusDays = (day, days) => new Date(Date.parse(day) + days * DAY_MILLIS).toISOString().slice(0, 10);
export const dayCount = ({from, to}) => (Date.parse(to) - Date.parse(from)) / DAY_MILLIS + 1;
export const periodName = ({from, to}) => from === to ? longDay(from) : t('{{first}} to {{last}}', {first: withYear(from), last: withYear(to)});

const isDay = text => /^\d{4}-\d\d-\d\d$/.test(text) && !Number.isNaN(Date.parse(text));

/** The period of an address. It is today if the address names none. */
export function periodIn(query) {
  const from = query.get('from') ?? today();
  return {from, to: query.get('to') ?? from};
}

/** Why the period cannot be shown; empty if it can. */
export function faultOf(period) {
  if (!isDay(period.from) || !isDay(period.to)) {
    return t('Choose a first and a last day.');
  }
  return dayCount(period) < 1 ? t('The last day must not be before the first day.') : dayCount(period) > DAYS_MAX ? t('Choose at most {{number}} days.', {number: DAYS_MAX}) : '';
}

function presets() {
  const now = today();
  const firstOfMonth = day => `${day.slice(0, 8)}01`;
  const endOfLastMonth = plusDays(firstOfMonth(now), -1);
  return [
    [t('Today'), now, now], [t('Yesterday'), plusDays(now, -1), plusDays(now, -1)], [t('Last 7 days'), plusDays(now, -6), now],
    [t('This month'), firstOfMonth(now), now], [t('Last month'), firstOfMonth(endOfLastMonth), endOfLastMonth], [t('This year'), `${now.slice(0, 5)}01-01`, now],
  ];
}

/** @param choose is called with the chosen period */
export function periodChooser(shown, choose) {
  const from = field(t('From_date'), {type: 'date', id: 'from', value: shown.from, max: today(), required: true});
  const to = field(t('To_date'), {type: 'date', id: 'to', value: shown.to, max: today(), required: true});
  const form = h('form', {class: 'dates', onsubmit: submitted(() => {
    const period = {from: from.input.value, to: to.input.value};
    to.say(faultOf(period));
    faultOf(period) || choose(period);
  })}, from, to, h('button', {type: 'submit', class: 'main', id: 'show'}, t('Show')));
  const current = presets().findIndex(([, first, last]) => first === shown.from && last === shown.to);
  const {open} = collapsible(t('Other dates'), 'dates', form, from.input);
  open.className = 'chip';
  form.hidden = current >= 0;
  open.setAttribute('aria-expanded', String(!form.hidden));
  // A tablet can stay on this view for days, so each click works out its dates again.
  const chips = presets().map(([label], index) => button(label, () => {
    const [, first, last] = presets()[index];
    choose({from: first, to: last});
  }, {class: 'chip', id: `period-${index}`, 'aria-pressed': String(index === current)}));
  return [h('div', {class: 'chips periods', role: 'group', 'aria-label': t('Period')}, chips, open), form];
}
