// The data retention setting, and the confirmation shown before a shorter period erases more data.

import {get} from '../shared/api.js';
import {checkbox, confirmed, field, h, notice} from '../shared/dom.js';
import {locale, region, t, tParts} from '../shared/i18n.js';
import {address} from '../shared/router.js';
import {tax} from '../shared/tax-name.js';

const MONTHS_MAX = 120;
const MONTHS_USUAL = 13;
const DATE = new Intl.DateTimeFormat(locale, {dateStyle: 'long', timeZone: region.browserTimeZone});

const NONE_SET = t('No retention period is set, so names, addresses and phone numbers are kept until someone asks to erase them. An upgraded cluster erases nothing until you set a period.');

/** NaN unless it is a whole number, alone or with the word for months. */
function monthsIn(text) {
  const [, digits, unit] = /^(\d+)\s*(.*)$/.exec(text.normalize('NFKC').trim().toLowerCase()) ?? [];
  const units = ['', 'month', 'months', ...[1, 2].map(count => t('{{count}} months', {count}).replace(/\d/, '').trim().toLowerCase())];
  return units.includes(unit) ? Number(digits) : NaN;
}

/** For the views that are not the settings. Nothing if a retention is set. */
export const retentionHint = ({retentionMonths}) => !retentionMonths
  && notice('info', h('p', {id: 'no-retention'}, NONE_SET, ' ', h('a', {href: address('settings')}, t('Set a retention period'))));

/** A group of the settings' form. */
export function retentionChoice(months) {
  const on = checkbox(t('Erase the personal data of old orders'), {id: 'retention', checked: months > 0, onchange: () => turn()});
  const kept = field(t('Retention period in months'), {id: 'retention-months', inputmode: 'numeric', required: true, value: String(months || MONTHS_USUAL)},
    t('From 1 to {{most}} months. If you keep personal data for {{usual}} months, you can still look up an order from a year ago.', {most: MONTHS_MAX, usual: MONTHS_USUAL}));
  const turn = () => (kept.hidden = kept.input.disabled = !on.input.checked);
  turn();
  const read = () => {
    const typed = monthsIn(kept.input.value);
    const isWrong = on.input.checked && !(typed >= 1 && typed <= MONTHS_MAX);
    kept.say(isWrong ? t('Enter a whole number of months from 1 to {{most}}.', {most: MONTHS_MAX}) : '');
    isWrong && kept.input.focus();
    return isWrong ? null : {retentionMonths: on.input.checked ? typed : 0};
  };
  const hint = !months && notice('info', h('p', {id: 'no-retention'}, NONE_SET));
  const saved = now => hint && (hint.hidden = now > 0);
  return Object.assign(h('fieldset', {}, h('legend', {}, t('How long personal data is kept')), hint, on, kept,
    h('p', {class: 'hint'}, t('About once a day, names, addresses, phone numbers, notes and messages are erased from older orders.'), ' ',
      t('The email addresses and notification settings of inactive guests are also erased. This cannot be undone.')),
    h('p', {class: 'hint'}, t('Amounts, dishes and {{tax}} are kept, so takings and receipts still add up. Accounts, saved addresses, reviews and direct messages are also kept.', {tax}), ' ',
      tParts('Customers can see the retention period under {{privacy}}.', {privacy: h('a', {href: '/privacy'}, t('Privacy'))}))), {read, saved});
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
  const now = before ? t('It is currently kept for {{count}} months.', {count: before}) : t('It is currently kept until someone asks to erase it.');
  const loss = t('All orders from before {{date}} will lose their names, addresses, phone numbers, notes and messages. This may start immediately and cannot be undone.',
    {date: DATE.format(first)});
  return confirmed(t('Erase personal data after {{count}} months?', {count: months}), `${now} ${loss}`,
    t('Yes, erase old data'), t('No, keep it'), {noFirst: true});
}
