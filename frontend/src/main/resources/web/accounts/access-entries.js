// @ts-check
// Reads who has access to a restaurant or to the whole site, and says who granted each entry.

import {account, get, withQuery} from '../shared/api.js';
import {h, setText} from '../shared/dom.js';
import {typed, when} from '../shared/format.js';
import {t} from '../shared/i18n.js';

/** @typedef {Api<'AccessEntry'>} Entry */

/**
 * @param {(string | undefined)[]} places ids of restaurants; undefined stands for the whole site
 * @param {AbortSignal} [signal]
 * @return {Promise<Entry[]>}
 */
export async function entriesOf(places, signal) {
  const lists = await Promise.all(places.map(restaurantId => get(withQuery('/v1/access', {restaurantId}), {signal})));
  // The site's list repeats an owner who is in question.
  return lists.flatMap(({items}, i) => items.filter((/** @type {Entry} */ each) => places[i] || !each.restaurantId || !places.includes(each.restaurantId)));
}

/** @type {(restaurantId: string, name: string) => string} */
export const staffPath = (restaurantId, name) => `/v1/restaurants/${encodeURIComponent(restaurantId)}/staff/${encodeURIComponent(name)}`;

/** @type {(entry: Entry) => boolean} Nobody is asked about their own account. */
export const needsCheck = ({id, reasonsToCheck}) => reasonsToCheck.length > 0 && id !== account()?.id;

/** @param {Entry} entry */
export function originOf({grantedBy, grantedAt, keptBy}) {
  const time = grantedAt && when(grantedAt);
  return [
    !time ? t('Added before this was recorded.') : grantedBy ? t('Added by {{name}}, {{time}}.', {name: typed(grantedBy), time}) : t('Added {{time}}.', {time}),
    keptBy && t('Kept by {{name}}.', {name: typed(keptBy)}),
  ].filter(Boolean).join(' ');
}

/**
 * The entries behind a view's lists. A row's note follows each refresh, so no row is replaced under a finger.
 *
 * @param {(string | undefined)[]} places as in entriesOf
 * @param {AbortSignal} leaving
 */
export async function loadAccess(places, leaving) {
  let entries = await entriesOf(places, leaving);
  /** @type {Map<string, () => void>} */
  const notes = new Map();
  /** @type {Set<() => void>} */
  const listeners = new Set();
  let reads = 0;
  return {
    entries: () => entries,
    /** @type {(kind: Entry['kind'], id: string) => HTMLElement} */
    note(kind, id) {
      const element = h('span', {class: 'soft small'});
      const show = () => setText(element, entries.filter(each => each.kind === kind && each.id === id).map(originOf).join(''));
      notes.set(`${kind} ${id}`, show);
      show();
      return element;
    },
    /** @param {() => void} listener */
    onRefresh: listener => listeners.add(listener),
    async refresh() {
      const read = ++reads;
      const found = await entriesOf(places, leaving);
      // A slow answer must not replace a later one.
      if (read === reads) {
        entries = found;
        [...notes.values(), ...listeners].forEach(each => each());
      }
    },
  };
}

/** @typedef {Awaited<ReturnType<typeof loadAccess>>} Access */
