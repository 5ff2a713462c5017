// Components shared by the office's views.

import {get, post, withQuery} from '../shared/api.js';
import {button, fill, h, trying} from '../shared/dom.js';
import {region, t} from '../shared/i18n.js';
import {linkBox, publicOrigin} from '../shared/link-box.js';
import {dial} from '../shared/phone.js';

/** One click asks for no more pages than this, and for none once it has found so many. */
const PAGES_MAX = 10;
const FOUND_ENOUGH = 20;

/**
 * A section with what one of the office's queries finds. It says how far it has looked, and goes on when asked.
 *
 * @param counted (count) => the words for what was looked at, such as "3 orders"
 * @param card (item) => the content of its card
 * @param none the words for when everything was looked at and nothing found
 * @param later compares two items; without it they stay as they come
 */
export function sought({id, title, hint, kind, query, counted, card, none, later, leaving}) {
  const list = h('ul', {class: 'plain'});
  const state = h('p', {class: 'soft', role: 'status'});
  const shown = new Set();
  let cursor = null;
  let looked = 0;
  const look = async () => {
    const items = [];
    let page;
    state.textContent = t('Searching…');
    try {
      for (let pages = 0; pages < PAGES_MAX && items.length < FOUND_ENOUGH && (pages === 0 || cursor); pages++) {
        page = await get(withQuery(`/v1/office/${kind}`, {...query, cursor}), {signal: leaving});
        items.push(...page.items.filter(item => !shown.has(item.id)));
        looked += page.looked;
        cursor = page.nextCursor;
      }
      state.textContent = howFar(shown.size + items.length, page);
      state.classList.toggle('none', !cursor && shown.size + items.length === 0);
      more.hidden = !cursor;
    } catch (problem) {
      state.textContent = `${t('This list is incomplete.')} ${problem.message}`;
      more.hidden = false;
    }
    for (const item of later ? items.sort(later) : items) {
      shown.add(item.id);
      list.append(h('li', {class: 'panel ticket', 'data-id': item.id}, card(item)));
    }
  };
  const howFar = (found, {restaurantsLeft}) => cursor
    ? [t('Found {{count}} matches among {{searched}} so far.', {count: found, searched: counted(looked)}),
      restaurantsLeft > 1 ? t('There are more to search, in {{number}} restaurants.', {number: restaurantsLeft}) : t('There are more to search.')].join(' ')
    : found === 0 ? none : t('The search found {{count}} matches in total.', {count: found});
  const more = button(t('Search more'), look, {class: 'quiet', hidden: true, 'data-do': 'more'});
  look();
  return h('section', {id, 'aria-labelledby': `${id}-title`}, h('h2', {id: `${id}-title`}, title), hint && h('p', {class: 'soft small'}, hint), list, state, more);
}

/** A button whose work returns what to show in `said`. A refusal is shown there too. */
export const action = (label, name, said, work) =>
  button(label, () => trying(said, async () => fill(said, await work())), {class: 'quiet', 'data-do': name});

export const saying = () => h('div', {'aria-live': 'polite'});

/** Makes a link that works once, and returns the box that shows it. */
export const issued = async (wanted, purpose) => linkBox(await publicOrigin(), await post('/v1/links', wanted), purpose);

export const ringing = phone => dial(phone, region.callingCode) ? h('a', {href: dial(phone, region.callingCode)}, phone) : phone;
