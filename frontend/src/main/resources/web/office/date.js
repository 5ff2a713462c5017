// @ts-check
// Lets an operator confirm today's date after a machine's clock has jumped.

import {get, put} from '../shared/api.js';
import {button, fill, h, notice, trying} from '../shared/dom.js';
import {dateFormat, t} from '../shared/i18n.js';
import {dateOf} from '../shared/opening.js';
import {problemsChanged} from './problem-strip.js';

const DATE = '/v1/office/date';
const DAY = dateFormat({dateStyle: 'long', timeZone: 'UTC'});

/** The button names this device's date, so a machine with a wrong clock refuses it. */
export function dateConfirmation() {
  const date = dateOf(Date.now());
  const said = h('div', {'aria-live': 'polite'});
  const confirm = () =>
    trying(said, async () => {
      await put(DATE, {date});
      fill(said, notice('good', h('p', {}, t('The date is confirmed.'))));
      problemsChanged();
    });
  const label = t('Confirm that today is {{date}}', {date: DAY.format(Date.parse(date))});
  return h('div', {class: 'confirm-date'}, h('p', {}, button(label, confirm, {class: 'main'})), said);
}

/**
 * A cluster without `serve` has no list of problems, so the list of erasures says it too.
 *
 * @param {AbortSignal} signal
 */
export function doubtedDateNotice(signal) {
  const place = h('div', {});
  /** @param {Api<'Clocks'>} clocks */
  const show = ({trusted}) =>
    trusted ||
    fill(
      place,
      notice(
        'bad',
        h('p', {}, t('A clock has jumped, so old personal data is not erased until you confirm the date.')),
        dateConfirmation(),
      ),
    );
  // The page's banner says so if the shop does not answer.
  get(DATE, {signal, patience: 0}).then(show, () => {});
  return place;
}
