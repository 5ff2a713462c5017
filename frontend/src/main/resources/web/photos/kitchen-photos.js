// The view for uploading photos of many dishes in one go.

import {get} from '../shared/api.js';
import {answerOf, button, field, fill, h} from '../shared/dom.js';
import {t} from '../shared/i18n.js';
import {picture} from '../shared/picture.js';
import {address} from '../shared/router.js';
import {batchOf} from './batch.js';
import {photoOrNull, picturesOf} from './dish-photos.js';
import {plain} from './matching.js';
import {PICTURE_TYPES} from './upload.js';

const BUSY = {waiting: t('Waiting'), sending: t('Uploading…'), giving: t('Saving…')};

export async function photosView({argument: id, leaving}) {
  const batch = batchOf(id);
  const [menu, pictures] = await Promise.all([get(`/v1/restaurants/${encodeURIComponent(id)}/menu/items`, {signal: leaving}), picturesOf(id, leaving)]);
  Object.assign(batch, {dishes: menu.items, pictures});
  const chooser = field(t('Choose photos'), {type: 'file', id: 'photo-files', multiple: true, accept: PICTURE_TYPES, onchange: ({target}) => {
    batch.add([...target.files]);
    target.value = '';
  }}, t('Choose as many JPEG, PNG or WebP files as you like. A file named after a dish, such as leek-pie.jpg, is added to that dish automatically.'));
  const bar = h('progress', {'aria-label': t('Photos uploaded')});
  const summary = h('p', {id: 'photo-summary', role: 'status'});
  const list = h('ul', {class: 'plain photo-list'});
  const rows = new Map();
  batch.listener = entry => {
    if (!rows.has(entry)) {
      rows.set(entry, list.appendChild(h('li', {class: 'panel', 'data-file': entry.file.name, tabindex: -1})));
    }
    draw(rows.get(entry), entry, batch, chooser.input);
    const busy = batch.count('waiting', 'sending');
    Object.assign(bar, {max: batch.entries.length || 1, value: batch.entries.length - busy, hidden: busy === 0});
    summary.textContent = summaryOf(batch);
  };
  bar.hidden = true;
  batch.entries.forEach(batch.listener);
  return [
    h('h1', {}, t('Add photos')),
    h('p', {class: 'soft'}, t('We rotate and resize each photo, and remove its location data. Customers see it as soon as it is assigned to a dish.')),
    h('div', {class: 'panel photo-choice'}, chooser, bar, summary), list,
    h('p', {}, h('a', {href: address('menu', id)}, t('Back to the menu'))),
  ];
}

function summaryOf(batch) {
  const busy = batch.count('waiting', 'sending');
  const [given, loose, failed] = ['given', 'loose', 'failed'].map(state => batch.count(state));
  return [
    busy > 0 && t('Uploading {{number}} of {{total}}. Keep this tab open.', {number: batch.entries.length - busy + 1, total: batch.entries.length}),
    given > 0 && t('{{count}} photos are on the menu.', {count: given}),
    loose > 0 && t('{{count}} photos need a dish.', {count: loose}),
    failed > 0 && t('{{count}} files have failed.', {count: failed}),
  ].filter(Boolean).join(' ');
}

/** @param fallback gets the focus if the row goes */
function draw(row, entry, batch, fallback) {
  const hadFocus = row.contains(document.activeElement);
  if (entry.state === 'dropped') {
    row.remove();
    hadFocus && fallback.focus();
    return;
  }
  row.dataset.state = entry.state;
  fill(row, picture(entry.picture, 'small') ?? h('span', {class: 'picture', 'data-icon': 'camera'}),
    h('div', {}, h('strong', {}, wordsFor(entry)), h('p', {class: 'soft small'}, entry.file.name),
      entry.problem && h('p', {class: 'wrong'}, entry.problem.message)),
    !BUSY[entry.state] && h('p', {class: 'actions'}, actionsFor(entry, batch)));
  hadFocus && row.focus({preventScroll: true});
}

const wordsFor = ({state, dish}) => BUSY[state] ?? {failed: t('Upload failed'), loose: t('Which dish is this?')}[state] ?? dish.name;

function actionsFor(entry, batch) {
  const action = (name, label, work, kind = 'quiet') =>
    button([label, h('span', {class: 'unseen'}, `: ${entry.file.name}`)], work, {class: kind, 'data-do': name});
  const choose = async () => {
    const dish = await chosenDish(entry, batch);
    dish && await batch.give(entry, dish);
  };
  const drop = action('drop', t('Skip'), () => batch.leaveOut(entry));
  if (entry.state === 'failed') {
    return [action('again', t('Try again'), () => batch.send(entry), ''), drop];
  }
  if (entry.state === 'given') {
    return action('choose', t('Change dish'), choose);
  }
  const {suggested} = entry;
  const label = suggested && (photoOrNull(batch.pictures.get(suggested.id))
    ? t('Replace the photo of {{name}}', {name: suggested.name}) : t('Use for {{name}}', {name: suggested.name}));
  return [suggested && action('suggested', label, () => batch.give(entry, suggested), 'main'),
    action('choose', t('Choose dish'), choose, suggested ? 'quiet' : 'main'), drop];
}

/** Dishes without a photo come first, so that the next one is near the top. */
async function chosenDish(entry, {dishes, pictures}) {
  const has = dish => Boolean(photoOrNull(pictures.get(dish.id)));
  const sorted = [...dishes.filter(dish => !has(dish)), ...dishes.filter(has)];
  const list = h('ul', {class: 'plain dish-choices'});
  const show = typed => {
    const found = sorted.filter(dish => plain(dish.category + dish.name).includes(plain(typed)));
    fill(list, found.length === 0 ? h('li', {}, t('No matching dish. Add it to your menu first, then come back.')) : found.map(dish =>
      h('li', {}, h('button', {type: 'button', class: 'quiet', 'data-choice': dish.id, onclick: () => dialog.close(`dish ${dish.id}`)}, h('span', {}, dish.name, ' ',
        h('span', {class: 'soft small'}, dish.category, !dish.onMenu && [' · ', t('off the menu')], has(dish) && [' · ', t('replaces its photo')]))))));
  };
  const dialog = h('dialog', {'aria-labelledby': 'which-dish'},
    h('div', {class: 'photo-asked'}, picture(entry.picture, 'small'), h('h2', {id: 'which-dish'}, t('Which dish is this?')),
      h('button', {type: 'button', class: 'quiet', onclick: () => dialog.close('')}, t('Cancel'))),
    field(t('Search dishes'), {type: 'search', id: 'dish-search', autocomplete: 'off', oninput: ({target}) => show(target.value)}), list);
  show('');
  const answer = await answerOf(dialog);
  return dishes.find(dish => answer === `dish ${dish.id}`);
}
