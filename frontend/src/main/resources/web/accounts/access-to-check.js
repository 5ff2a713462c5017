// @ts-check
// Lists the access that has outlived its reason, with a button to keep and one to remove each entry.

import {account, get, post, put, remove} from '../shared/api.js';
import {button, fill, h, notice, setText, trying} from '../shared/dom.js';
import {typed} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {needsCheck, originOf, staffPath} from './access-entries.js';
import {confirmedDeletion, revocationOffer} from './operators.js';

/** @typedef {import('./access-entries.js').Entry} Entry */

/** @type {Record<string, (name: string) => string>} */
const TITLES = {
  TABLET: name => t('Tablet: {{name}}', {name}),
  STAFF: name => t('{{name}}, on your staff', {name}),
  OPERATOR: name => t('The operator {{name}}', {name}),
  OWNER: name => t('{{name}}, the owner of a restaurant', {name}),
  WEBHOOK: name => t('The webhook to {{name}}', {name}),
};

/** @type {Record<Entry['reasonsToCheck'][number], (name: string) => string>} */
const REASONS = {
  NEW_PASSWORD: name => t('{{name}} has changed the password since.', {name}),
  LOGOUT_EVERYWHERE: name => t('{{name}} has logged out everywhere since.', {name}),
  DISMISSAL: name => name ? t('{{name}} is no longer a manager here.', {name}) : t('A manager has left since, and may have paired it.'),
  DELETED_ACCOUNT: name => t('The account of {{name}} was deleted.', {name}),
  NEW_OWNER: () => t('The restaurant’s owner has changed.'),
  RESTORE: () => t('The shop was restored from a backup, which can bring back what you removed in its last minutes.'),
  PASSED_ON: name => t('The access of {{name}} needs a check too.', {name}),
  REVOKED_KIT: () => t('The emergency kit was revoked. Whoever had it could have added this.'),
};

/** @param {Entry} entry */
const titleOf = ({kind, name = ''}) => TITLES[kind](typed(name));

/** @type {(title: HTMLElement, owner: Entry) => Promise<unknown>} One person can own several. If the name cannot be read, the id tells them apart. */
const nameRestaurant = (title, {name = '', restaurantId = ''}) => get(`/v1/restaurants/${encodeURIComponent(restaurantId)}/profile`, {patience: 0})
  .then(profile => profile.name, () => restaurantId)
  .then(restaurant => setText(title, t('{{name}}, the owner of {{restaurant}}', {name: typed(name), restaurant: typed(restaurant)})));

/** @param {Entry} entry */
function whyOf({grantedBy, keptBy, reasonsToCheck}) {
  const person = keptBy ?? grantedBy;
  return reasonsToCheck.filter(reason => reason !== 'DISMISSAL' || !reasonsToCheck.includes('DELETED_ACCOUNT'))
    .map(reason => REASONS[reason](person ? typed(person) : reason === 'DISMISSAL' ? '' : t('The owner'))).join(' ');
}

/** @param {Entry} entry */
function pathOf({kind, id, restaurantId = '', name = ''}) {
  return kind === 'TABLET' ? `/v1/restaurants/${encodeURIComponent(restaurantId)}/tablets/${encodeURIComponent(id)}` : kind === 'STAFF' ? staffPath(restaurantId, name)
    : kind === 'WEBHOOK' ? `/v1/webhooks/${id}` : `/v1/accounts/${encodeURIComponent(name)}`;
}

/** @type {(entry: Entry) => Promise<unknown>} */
const removeEntry = entry => entry.kind === 'OWNER' ? put(`/v1/restaurants/${encodeURIComponent(entry.restaurantId ?? '')}/owner`, {account: null}) : remove(pathOf(entry));

/** @param {Entry[]} entries */
async function keep(entries) {
  for (const restaurantId of new Set(entries.map(each => each.restaurantId))) {
    await post('/v1/access/kept', {restaurantId, entries: entries.filter(each => each.restaurantId === restaurantId).map(({kind, id}) => ({kind, id}))});
  }
}

/** @type {(entry: Entry) => string} */
const keyOf = ({kind, id, restaurantId}) => `${kind} ${id} ${restaurantId}`;

/**
 * Returns an element with show(entries). It is empty while nothing needs a check. A decided entry keeps its place and says what was
 * done, so that the next one does not move under a finger.
 *
 * @param {Entry[]} first
 * @param {{mayKeep?: boolean, changed?: () => unknown}} [options] changed is called after each decision
 */
export function toCheckList(first, {mayKeep = ['RESTAURANT', 'OPERATOR'].includes(account()?.role), changed = () => {}} = {}) {
  const element = h('section', {class: 'panel editor to-check', hidden: true});
  const lead = h('p');
  const list = h('ul', {class: 'plain'});
  const said = h('div', {'aria-live': 'polite'});
  /** @type {Map<string, {entry: Entry, row: HTMLElement, choices: HTMLElement}>} */
  const open = new Map();

  /** It is empty until an operator is removed. */
  const kit = h('div');

  const showLead = () => setText(lead, open.size === 0 ? (kit.hasChildNodes() ? '' : t('You have checked everything.'))
    : mayKeep ? t('These still work. Keep what you know and need, and remove the rest.') : t('These still work. Remove any that you do not know. The owner is asked about the rest.'));

  /** @type {(entries: Entry[], work: () => Promise<unknown>, done: string) => Promise<unknown>} */
  const decide = (entries, work, done) => trying(fill(said), async () => {
    await work();
    for (const entry of entries) {
      const choices = open.get(keyOf(entry))?.choices;
      choices && fill(choices, notice('good', h('p', {}, done))).focus();
      open.delete(keyOf(entry));
    }
    all.hidden ||= open.size === 0;
    showLead();
    await changed();
  });
  /** @param {Entry[]} entries */
  const keeping = entries => decide(entries, () => keep(entries), t('Kept.'));
  /** @param {Entry} entry A deleted account cannot be brought back. */
  const removing = async entry => (entry.kind !== 'OPERATOR' || await confirmedDeletion(entry.name))
    && decide([entry], () => removeEntry(entry).then(() => entry.kind === 'OPERATOR' && fill(kit, revocationOffer())),
      entry.kind === 'TABLET' ? t('Removed. Any unsent sales wait until a manager logs in on it.') : t('Removed.'));
  const all = button(t('Keep all of these'), () => keeping([...open.values()].map(({entry}) => entry)), {class: 'quiet', 'data-do': 'keep-all'});

  /** @param {Entry} entry */
  const add = entry => {
    const name = titleOf(entry);
    const choices = h('div', {class: 'actions', tabindex: -1},
      mayKeep && button(t('Keep'), () => keeping([entry]), {'data-do': 'keep', 'aria-label': t('Keep: {{name}}', {name})}),
      button(t('Remove'), () => removing(entry), {class: 'quiet', 'data-do': 'remove', 'aria-label': t('Remove: {{name}}', {name})}));
    const title = h('strong', {}, name);
    entry.kind === 'OWNER' && nameRestaurant(title, entry);
    const row = h('li', {'data-entry': entry.name}, h('div', {}, title, h('p', {class: 'soft small'}, originOf(entry), ' ', whyOf(entry))), choices);
    open.set(keyOf(entry), {entry, row, choices});
    list.append(row);
  };
  /** @param {Entry[]} entries */
  const show = entries => {
    const wanted = new Map(entries.filter(needsCheck).map(entry => [keyOf(entry), entry]));
    for (const [key, {row}] of open) {
      if (!wanted.has(key)) {
        row.remove();
        open.delete(key);
      }
    }
    [...wanted].filter(([key]) => !open.has(key)).forEach(([, entry]) => add(entry));
    all.hidden = !mayKeep || open.size < 2;
    showLead();
    element.hidden = list.childElementCount === 0;
  };

  fill(element, h('h2', {}, t('Check this access')), lead, list, kit, said, all);
  show(first);
  return Object.assign(element, {show});
}
