// A single text field for a week's opening hours, with a preview of how the API parses the text.

import {ask} from '../shared/api.js';
import {field, fill, h} from '../shared/dom.js';
import {capital, ownHours, TIME_ZONE_NAME} from '../shared/format.js';
import {dateFormat, t} from '../shared/i18n.js';

const WEEKDAY = dateFormat({weekday: 'long', timeZone: 'UTC'});
// 2024 began on a Monday.
const DAYS = Object.fromEntries(['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'].map((day, index) => [day, capital(WEEKDAY.format(Date.UTC(2024, 0, index + 1)))]));
const TYPING_MILLIS = 400;
const OPENING_HINT = t('For example, “Tue-Sun 5pm-10:30pm, Fri Sat till 11pm” or “Mon-Fri 12-2, 5-10; Sat 12-11”. You are closed on any days you leave out.');

/**
 * A field as in dom.js. Its value can be sent as `hours`.
 *
 * @param none what the preview says for a day without hours
 * @param limit true for the hours of a dish, a category or an offer, which need only days or only times
 */
export function hoursLine(line = '', {hint = OPENING_HINT, none = t('closed'), limit} = {}) {
  const element = field(t('Days and hours'), {id: 'hours-line', value: ownHours(line), maxlength: 1000, autocomplete: 'off', autocapitalize: 'off', spellcheck: 'false'}, hint);
  // The table is always there, so that the button below does not move under a finger.
  const reading = h('div', {id: 'hours-read', 'aria-live': 'polite'}, table(null));
  let timer = null;
  const read = async () => {
    const typed = element.input.value;
    const {hours, issue} = typed.trim() ? await ask('/v1/hours/reading', {line: typed, limit}).catch(problem => ({issue: problem.message})) : {};
    if (typed === element.input.value) {
      element.say(issue);
      fill(reading, table(hours, none));
    }
  };
  element.input.addEventListener('input', () => {
    element.say('');
    clearTimeout(timer);
    timer = setTimeout(read, TYPING_MILLIS);
  });
  element.append(reading);
  read();
  return element;
}

const table = (hours, none) => h('table', {}, h('caption', {class: 'hint'}, t('Preview ({{place}} time)', {place: TIME_ZONE_NAME})),
  h('tbody', {}, Object.entries(DAYS).map(([day, name]) =>
    h('tr', {'data-day': day}, h('th', {scope: 'row'}, name), h('td', {}, hours ? ownHours(hours[day].map(spoken).join(', ')) || none : '–')))));

function spoken([from, to]) {
  if (to === '00:00') {
    return from === to ? t('all day') : t('{{from}} to midnight', {from});
  }
  return to <= from ? t('{{from}} to {{to}} the next day', {from, to}) : t('{{from}} to {{to}}', {from, to});
}
