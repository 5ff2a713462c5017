// @ts-check
// What the views of a marketplace's statements share: the month, its chooser, and reading all restaurants. A month is written like 2027-01.

import {hasDecimalComma} from '../shared/amounts.js';
import {get, REPORT_MILLIS, withQuery} from '../shared/api.js';
import {button, fill, h, notice, saveAs, trying} from '../shared/dom.js';
import {fullDate} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {today} from '../shared/opening.js';
import {progress} from '../shared/router.js';
import {dayFormat} from '../takings/periods.js';

const named = dayFormat({month: 'long', year: 'numeric'});

/** @param {string} month */
export const monthName = month => named(`${month}-01`);

export const thisMonth = () => today().slice(0, 7);

/** @param {URLSearchParams} query */
export const monthIn = query => /^2\d{3}-(0[1-9]|1[0-2])$/.exec(query.get('month') ?? '')?.[0] ?? thisMonth();

/** @type {(month: string, months: number) => string} */
function plusMonths(month, months) {
  const [year, number] = month.split('-').map(Number);
  return new Date(Date.UTC(year, number - 1 + months)).toISOString().slice(0, 7);
}

/** @type {(month: string, addressOf: (month: string) => string) => HTMLElement} */
export function monthChooser(month, addressOf) {
  /** @type {(other: string, id: string) => HTMLElement} */
  const link = (other, id) =>
    h('a', {href: addressOf(other), class: 'button quiet', id}, other < month ? `‹ ${monthName(other)}` : `${monthName(other)} ›`);
  return h(
    'p',
    {class: 'actions months screen-only'},
    link(plusMonths(month, -1), 'month-before'),
    month < thisMonth() && link(plusMonths(month, 1), 'month-after'),
  );
}

/** @param {boolean} isOver */
export const openMonthNotice = isOver =>
  !isOver && notice('info', h('p', {id: 'month-open'}, t('This month is not over, so its amounts will still change.')));

/** @type {(label: string, id: string, path: string, query: object, name: string, said: HTMLElement) => HTMLElement} */
export const download = (label, id, path, query, name, said) =>
  button(
    label,
    () =>
      trying(said, async () => {
        fill(said);
        saveAs(
          await get(withQuery(path, {...query, ...(hasDecimalComma && {decimalComma: true})}), {wantsFile: true, millis: REPORT_MILLIS}),
          `${name}.csv`,
        );
      }),
    {class: 'quiet', id},
  );

/** A late order can change a month, so a printed page says when it was read. */
export const readAt = () => h('p', {class: 'hint'}, t('As of {{date}}.', {date: fullDate(new Date().toISOString())}));

export const printButton = () => button(t('Print'), () => window.print(), {class: 'quiet'});

/**
 * Reads every page of a month, and shows in `where` how far it is. Returns the restaurants, and each courier's sums over all of them.
 *
 * @param {string} month
 * @param {HTMLElement} where
 * @param {AbortSignal} signal
 */
export async function readMonth(month, where, signal) {
  /** @type {Api<'Statement'>[]} */
  const restaurants = [];
  /** @type {Map<string, Api<'StatementCourier'>>} */
  const couriers = new Map();
  fill(where, progress());
  for (let cursor = null, looked = 0; ;) {
    /** @type {Api<'Statements'>} */
    const page = await get(withQuery(`/v1/statements/${month}`, {cursor}), {signal, millis: REPORT_MILLIS});
    restaurants.push(...page.restaurants);
    page.couriers.forEach(each => couriers.set(each.id, plus(each, couriers.get(each.id))));
    cursor = page.nextCursor;
    if (!cursor) {
      return {restaurants, couriers: [...couriers.values()], isOver: page.over};
    }
    looked += page.looked;
    fill(where, progress(t('Restaurants read so far: {{number}}', {number: looked})));
  }
}

/** @type {(one: Api<'StatementCourier'>, other?: Api<'StatementCourier'>) => Api<'StatementCourier'>} */
const plus = (one, other) =>
  !other
    ? one
    : {
        ...one,
        deliveries: one.deliveries + other.deliveries,
        feePence: one.feePence + other.feePence,
        tipPence: one.tipPence + other.tipPence,
        owedPence: one.owedPence + other.owedPence,
        cashPence: one.cashPence + other.cashPence,
        restaurantIds: [...other.restaurantIds, ...one.restaurantIds],
      };
