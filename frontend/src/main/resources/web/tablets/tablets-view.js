// @ts-check
// The view in which a manager pairs this device, and sees and removes the restaurant's tablets.

import {saving} from '../restaurants/kitchen-form.js';
import {logOut, post, remove, setTablet, tablet} from '../shared/api.js';
import {button, confirmed, field, h, notice, trying} from '../shared/dom.js';
import {isAvailable} from '../shared/features.js';
import {typed, when} from '../shared/format.js';
import {t, tParts} from '../shared/i18n.js';
import {address, go} from '../shared/router.js';
import {forget} from '../shared/store.js';
import {mayHoldText, tabletsAt} from '../takings/heard-tablets.js';

/** @param {{argument: string, again: () => void}} context */
export async function tabletsView({argument: id, again}) {
  const title = h('h1', {}, t('Tablets'));
  if (!isAvailable('tablets')) {
    return [title, notice('info', h('p', {}, t('You can pair tablets when the upgrade has finished, usually a day after it began.')))];
  }
  const path = `/v1/restaurants/${encodeURIComponent(id)}`;
  const {items, people} = await tabletsAt(path);
  const said = h('div');
  /** @param {Api<'Tablets'>['items'][number]} each */
  const row = each => {
    const end = async () => await confirmed(t('Remove {{name}}?', {name: typed(each.name)}),
      [t('It loses its access at once, and deletes its customers’ details when it next has a connection. Its unsent sales wait until a manager logs in on it.'),
        each.mayHoldMore && mayHoldText(each), t('Anybody who was logged in on it should change their password.')].filter(Boolean).join(' '),
      t('Remove'), t('Back'), {noFirst: true}) && trying(said, () => remove(`${path}/tablets/${encodeURIComponent(each.id)}`).then(again));
    return h('li', {class: 'row', 'data-tablet': each.name},
      h('span', {}, h('strong', {}, h('bdi', {}, each.name)), each.id === tablet()?.id && [' ', h('span', {class: 'tag'}, t('This device'))], h('br'),
        h('span', {class: 'soft small'}, t('Last heard {{time}}.', {time: when(each.heardAt)}), each.mayHoldMore && [' ', t('It may hold sales that are not sent yet.')])),
      button(t('Remove'), end, {class: 'quiet', 'data-do': 'remove'}));
  };
  return [title, h('p', {class: 'soft'}, t('A paired tablet opens and sells on any day, with or without a connection, and needs no login. It can do what a cook can.')),
    items.length > 0 && h('section', {class: 'panel'}, h('h2', {}, t('Paired tablets')), h('ul', {class: 'plain', id: 'tablets'}, items.map(row)), said),
    !tablet() && pairing(id, path), people.length > 1 && pins(people)];
}

/** @type {(id: string, path: string) => HTMLElement} */
function pairing(id, path) {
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
  return h('section', {class: 'panel'}, h('h2', {}, t('Pair this device')), saving({id: 'pair', label: t('Pair'), read: () => ({name: name.input.value.trim()}), save}, name));
}

/** @type {(person: Api<'Tablets'>['people'][number]) => string} */
const pinState = ({manages, hasPin, canApprove, locked}) => !hasPin ? t('No PIN yet, so anybody can sign in with this name')
  : locked ? t('PIN locked after five wrong guesses') : canApprove ? t('PIN can allow refunds and corrections') : manages ? t('PIN is too short to allow refunds') : t('Has a PIN');

/** @param {Api<'Tablets'>['people']} people */
const pins = people => h('section', {class: 'panel'}, h('h2', {}, t('PINs')),
  h('p', {class: 'soft'}, tParts('Staff tap their name and their PIN on a tablet. Each person logs in on any device, and chooses a PIN under {{link}}.', {link: h('a', {href: '#/account'}, t('Account'))})),
  h('ul', {class: 'plain', id: 'pins'}, people.map(person => h('li', {}, h('strong', {}, h('bdi', {}, person.name)), ' · ', pinState(person)))));
