// The data retention setting, and the confirmation shown before a shorter period erases more data.

import {get} from '../shared/api.js';
import {checkbox, confirmed, field, h, notice} from '../shared/dom.js';
import {plural} from '../shared/format.js';
import {locale, region} from '../shared/i18n.js';
import {address} from '../shared/router.js';
import {tax} from '../shared/tax-name.js';

const MONTHS_MAX = 120;
const MONTHS_USUAL = 13;
const DATE = new Intl.DateTimeFormat(locale, {dateStyle: 'long', timeZone: region.browserTimeZone});

const NONE_SET = 'No retention period is set, so names, addresses and phone numbers are kept until someone asks to erase them. An upgraded cluster erases nothing until you set a period. ';

/** For the views that are not the settings. Nothing if a retention is set. */
export const retentionHint = ({retentionMonths}) => !retentionMonths
  && notice('info', h('p', {id: 'no-retention'}, NONE_SET, h('a', {href: address('settings')}, 'Set a retention period')));

/** A group of the settings' form. */
export function retentionChoice(months) {
  const on = checkbox('Erase the personal data of old orders', {id: 'retention', checked: months > 0, onchange: () => turn()});
  const kept = field('Retention period in months', {id: 'retention-months', inputmode: 'numeric', required: true, value: String(months || MONTHS_USUAL)},
    `From 1 to ${MONTHS_MAX} months. If you keep personal data for ${MONTHS_USUAL} months, you can still look up an order from a year ago.`);
  const turn = () => (kept.hidden = kept.input.disabled = !on.input.checked);
  turn();
  const read = () => {
    const typed = Number(/^\s*(\d+)\s*(?:months?)?\s*$/i.exec(kept.input.value.normalize('NFKC'))?.[1]);
    const isWrong = on.input.checked && !(typed >= 1 && typed <= MONTHS_MAX);
    kept.say(isWrong ? `Enter a whole number of months from 1 to ${MONTHS_MAX}.` : '');
    isWrong && kept.input.focus();
    return isWrong ? null : {retentionMonths: on.input.checked ? typed : 0};
  };
  const hint = !months && notice('info', h('p', {id: 'no-retention'}, NONE_SET));
  const saved = now => hint && (hint.hidden = now > 0);
  return Object.assign(h('fieldset', {}, h('legend', {}, 'How long personal data is kept'), hint, on, kept,
    h('p', {class: 'hint'}, 'About once a day, names, addresses, phone numbers, notes and messages are erased from older orders. ',
      'The email addresses and notification settings of inactive guests are also erased. This cannot be undone.'),
    h('p', {class: 'hint'}, `Amounts, dishes and ${tax} are kept, so takings and receipts still add up. Accounts, saved addresses, reviews and direct messages are also kept. `,
      'Customers can see the retention period under ', h('a', {href: '/privacy'}, 'Privacy'), '.')), {read, saved});
}

/** Asks first if these months erase what is kept now. Another operator may have changed that since the form was drawn. */
export async function mayRetain(months) {
  const before = months && (await get('/v1/settings')).retentionMonths;
  if (!months || months >= before) {
    return true;
  }
  const first = new Date();
  const day = first.getUTCDate();
  // Day 0 is the last one of the month before, which can be shorter than this month.
  first.setUTCMonth(first.getUTCMonth() - months + 1, 0);
  first.setUTCDate(Math.min(day, first.getUTCDate()));
  return confirmed(`Erase personal data after ${plural(months, 'month')}?`,
    `It is currently kept ${before ? `for ${plural(before, 'month')}` : 'until someone asks to erase it'}. All orders from before ${DATE.format(first)} `
    + 'will lose their names, addresses, phone numbers, notes and messages. This may start immediately and cannot be undone.',
    'Yes, erase old data', 'No, keep it', {noFirst: true});
}
