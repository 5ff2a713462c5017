// @ts-check
// The parts of the Access view in which a manager pairs this device, and sees and removes the restaurant's tablets.

import {saving} from '../restaurants/kitchen-form.js';
import {logOut, post, remove, setTablet, tablet} from '../shared/api.js';
import {button, confirmed, field, fill, h, notice, trying} from '../shared/dom.js';
import {typed, when} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {address, go} from '../shared/router.js';
import {forget} from '../shared/store.js';
import {mayHoldText} from '../takings/heard-tablets.js';

/**
 * Returns a section with show(tablets).
 *
 * @param {string} path the restaurant's
 * @param {import('../accounts/access-entries.js').Access} access
 * @param {() => Promise<unknown>} refresh reads everything again, and calls show
 */
export function tabletList(path, access, refresh) {
  const list = h('ul', {class: 'plain', id: 'tablets'});
  const said = h('div', {id: 'tablets-said', 'aria-live': 'polite', tabindex: -1});
  /** @param {Api<'Tablets'>['items'][number]} each */
  const row = each => {
    const name = typed(each.name);
    const end = async () => await confirmed(t('Remove {{name}}?', {name}),
      [t('It loses its access at once, and deletes its customers’ details when it next has a connection. Its unsent sales wait until a manager logs in on it.'),
        each.mayHoldMore && mayHoldText(each), t('Anybody who was logged in on it should tap “Log out everywhere else” under Account.')].filter(Boolean).join(' '),
      t('Remove'), t('Back'), {noFirst: true}) && trying(said, async () => {
      await remove(`${path}/tablets/${encodeURIComponent(each.id)}`);
      await refresh();
      // The row that had the focus is gone.
      fill(said, notice('good', h('p', {}, t('The tablet {{name}} no longer has access. If it was stolen, the owner and the managers should choose new PINs.', {name})))).focus();
    });
    return h('li', {class: 'person', 'data-tablet': each.name},
      h('div', {}, h('strong', {}, h('bdi', {}, each.name), each.id === tablet()?.id && [' ', h('span', {class: 'tag'}, t('This device'))]), access.note('TABLET', each.id),
        h('span', {class: 'soft small'}, t('Last heard {{time}}.', {time: when(each.heardAt)}), each.mayHoldMore && [' ', t('It may hold sales that are not sent yet.')])),
      button(t('Remove'), end, {class: 'quiet', 'data-do': 'remove', 'aria-label': t('Remove {{name}}', {name})}));
  };
  /** @param {Api<'Tablets'>['items']} items */
  const show = items => fill(list, items.length === 0 ? h('li', {class: 'none'}, t('None yet.')) : items.map(row));
  return Object.assign(h('section', {class: 'panel editor'}, h('h2', {}, t('Paired tablets')),
    h('p', {class: 'soft'}, t('A paired tablet opens and sells on any day, with or without a connection, and needs no login. It can do what a cook can.')), list, said), {show});
}

/** @type {(id: string, path: string) => HTMLElement} */
export function pairing(id, path) {
  const name = field(t('Name of this tablet'), {id: 'tablet-name', required: true, maxlength: 30, autocomplete: 'off'}, t('Such as Counter or Kitchen. Pairing logs you out on this device.'));
  /** @type {(body: {name: string}, key: string) => Promise<void>} */
  const save = async (body, key) => {
    const credential = await post(`${path}/tablets`, body, {key});
    // The session ends on this device even if no server answers.
    await logOut().catch(() => {});
    forget('unpaired');
    setTablet(credential);
    navigator.storage?.persist?.().catch(() => {});
    go(address('inbox', id));
  };
  return saving({id: 'pair', label: t('Pair'), read: () => ({name: name.input.value.trim()}), save}, name);
}
