// Bar charts of the net takings by hour, by day and by month. A chart is a list, so screen readers read each bar as a line of text.

import {brief} from '../shared/amounts.js';
import {h} from '../shared/dom.js';
import {money, ownHours} from '../shared/format.js';
import {labelled, region, t} from '../shared/i18n.js';
import {dayCount, dayFormat, plusDays, shortDay} from './periods.js';

const FIRST_HOUR = 4;
const HOURS_MIN = 6;
/** A longer period gets a bar for each month. */
const DAY_BARS_MAX = 62;
const LABELS_MAX = 12;
const BY_HOUR = {title: t('By hour'), label: t('Net takings by hour'), bestText: values => t('Busiest hour: {{name}}, with {{amount}}.', values)};
const BY_DAY = {title: t('By day'), label: t('Net takings by day'), bestText: values => t('Best day: {{name}}, with {{amount}}.', values)};
const BY_MONTH = {title: t('By month'), label: t('Net takings by month'), bestText: values => t('Best month: {{name}}, with {{amount}}.', values)};

const weekday = dayFormat({weekday: 'short'});
const dayOfMonth = dayFormat({day: 'numeric'});
const shortMonth = dayFormat({month: 'short'});
const longMonth = dayFormat({month: 'long', year: 'numeric'});

/** Shows the hours from the first sale to the last, in the order of a business day. */
export function hourChart({hours, totals}) {
  const hoursPence = hours.reduce((pence, {grossPence}) => pence + grossPence, 0);
  const note = hoursPence !== totals.grossPence && h('p', {class: 'hint', id: 'hours-note'},
    t('The hours add up to {{sum}}. The net takings are {{net}}, because changes after a cash-up count on the next open day.', {sum: money(hoursPence), net: money(totals.grossPence)}));
  const places = hours.map(({hour}) => (hour + 24 - FIRST_HOUR) % 24);
  const first = Math.max(0, Math.min(...places, Math.max(...places) + 1 - HOURS_MIN));
  const time = hour => ownHours(`${String(hour % 24).padStart(2, '0')}:00`);
  const count = Math.max(HOURS_MIN, Math.max(...places) + 1 - first);
  return chart(BY_HOUR, Array.from({length: count}, (_, index) => {
    const hour = (FIRST_HOUR + first + index) % 24;
    const {grossPence = 0, sales = 0} = hours.find(each => each.hour === hour) ?? {};
    return {label: count > HOURS_MIN ? time(hour).replace(/:00|m/, '') : time(hour), name: t('{{from}} to {{to}}', {from: time(hour), to: time(hour + 1)}), pence: grossPence, detail: t('{{count}} orders', {count: sales})};
  }), note);
}

export function dayChart(period, days) {
  const all = Array.from({length: dayCount(period)}, (_, index) => plusDays(period.from, index));
  const sum = start => days.filter(({day}) => day.startsWith(start)).reduce((pence, {totals}) => pence + totals.grossPence, 0);
  if (all.length <= DAY_BARS_MAX) {
    return chart(BY_DAY, all.map(day => ({label: (all.length <= 7 ? weekday : dayOfMonth)(day), name: shortDay(day), pence: sum(day)})));
  }
  return chart(BY_MONTH, [...new Set(all.map(day => day.slice(0, 8)))]
    .map(month => ({label: shortMonth(`${month}01`), name: longMonth(`${month}01`), pence: sum(month)})));
}

/** @param bars each is {label, name, pence, detail}; a negative bar hangs below the axis */
function chart({title, label, bestText}, bars, note) {
  const best = bars.reduce((one, other) => other.pence > one.pence ? other : one);
  const bottom = Math.min(0, ...bars.map(bar => bar.pence));
  const step = roundStep((Math.max(0, best.pence) - bottom) / 4);
  const top = Math.max(1, Math.ceil(best.pence / step)) * step;
  const placed = (element, fromPence, sizePence = 0) => {
    element.style.bottom = `${100 * (fromPence - bottom) / (top - bottom)}%`;
    element.style.height = `${100 * sizePence / (top - bottom)}%`;
    return element;
  };
  const text = ({name, pence, detail}) => labelled(name, `${money(pence)}${detail ? `, ${detail}` : ''}`);
  const gridLines = Array.from({length: Math.floor((top - bottom) / step) + 1}, (_, index) => top - index * step);
  const labelEvery = Math.ceil(bars.length / LABELS_MAX);
  return h('section', {class: 'panel'}, h('h2', {}, title),
    best.pence > 0 && h('p', {class: 'soft small'}, bestText({name: best.name, amount: money(best.pence)})),
    h('div', {class: 'chart'},
      h('div', {'aria-hidden': 'true'}, gridLines.map(pence => placed(h('div', {class: 'grid-line'}, h('span', {}, brief(pence))), pence))),
      h('ol', {class: 'plain', 'aria-label': label}, bars.map((bar, index) => h('li', {title: text(bar)},
        placed(h('div', {class: bar.pence < 0 ? 'column below' : 'column'}), Math.min(0, bar.pence), Math.abs(bar.pence)),
        index % labelEvery === 0 && h('span', {class: 'axis-label', 'aria-hidden': 'true'}, bar.label),
        h('span', {class: 'unseen'}, text(bar)))))),
    note);
}

/** The smallest of 1, 2, 5, 10, 20 and so on, in whole units of the currency, that is at least this amount. */
function roundStep(pence) {
  const power = 10 ** Math.floor(Math.log10(Math.max(10 ** region.currencyDigits, pence)));
  return [1, 2, 5, 10].map(factor => factor * power).find(step => step >= pence);
}
