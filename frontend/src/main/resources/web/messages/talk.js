// The chat about an order: the list of messages and the form for sending one.

import {get, newKey, post} from '../shared/api.js';
import {button, every, field, fill, h, notice} from '../shared/dom.js';
import {when} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {lastOf} from '../shared/old-browsers.js';

const LOOK_MILLIS = 5_000;

/**
 * Polls for messages, because the streams of orders do not include them.
 *
 * @param roles the names to show, by role
 * @param isMine (role) => whether the reader wrote the message
 * @param heard called with the id of the newest message that is shown
 * @return {list, look}
 */
function messageList(path, leaving, roles, isMine, heard = undefined) {
  const list = h('ul', {class: 'plain talk', 'aria-live': 'polite', 'aria-label': t('Messages'), tabindex: 0});
  const shown = each => h('li', {class: isMine(each.role) ? 'mine' : null},
    h('p', {class: 'soft small'}, `${roles[each.role] ?? each.role}, `, h('time', {datetime: each.at}, when(each.at))), h('p', {class: 'typed'}, each.text));
  let last = null;
  const look = async () => {
    if (document.hidden || leaving.aborted) {
      return;
    }
    try {
      const page = await get(`${path}/messages?limit=50`, {signal: leaving, patience: LOOK_MILLIS});
      // Compares ids, not the number of messages: a full page always has fifty.
      const newest = page.items.map(message => message.id).join();
      if (newest !== last) {
        last = newest;
        fill(list, page.items.length === 0 ? h('li', {class: 'soft'}, t('No messages yet.')) : page.items.map(shown));
        list.scrollTop = list.scrollHeight;
        page.items.length > 0 && heard?.(lastOf(page.items).id);
      }
    } catch {
      // It polls again soon, and the banner reports connection problems.
    }
  };
  every(LOOK_MILLIS, look, leaving);
  look();
  return {list, look};
}

/** The form for a new message; calls done() when it has arrived. */
function writing(path, done) {
  const text = field(t('Message'), {tag: 'textarea', id: 'message', rows: 2});
  const said = h('div', {'aria-live': 'assertive'});
  let draft = {key: newKey(), text: ''};
  const send = button(t('Send'), async () => {
    const words = text.input.value.trim();
    if (!words) {
      text.input.focus();
      return;
    }
    // Until there is an answer, sending the same text again repeats the same message.
    draft = draft.text === words ? draft : {key: newKey(), text: words};
    try {
      await post(`${path}/messages`, {text: words}, {key: draft.key});
      draft = {key: newKey(), text: ''};
      text.input.value = '';
      fill(said);
      await done();
    } catch (problem) {
      fill(said, notice('bad', h('p', {}, problem.isOpen ? t('We could not confirm that your message was sent. Send it again: it will not appear twice.') : problem.message)));
    }
  }, {id: 'send', class: 'main'});
  return [text, said, h('p', {class: 'actions'}, send)];
}

const NAMES_FOR_CUSTOMERS = {customer: t('You'), restaurant: t('Restaurant'), courier: t('Courier'), operator: t('Operator')};

/** The messages about one order, for its customer. */
export function customerTalk(path, leaving) {
  const {list, look} = messageList(path, leaving, NAMES_FOR_CUSTOMERS, role => role === 'customer');
  return h('section', {class: 'panel', 'aria-labelledby': 'talk'},
    h('h2', {id: 'talk'}, t('Messages')), h('p', {class: 'soft small'}, t('The restaurant can read these messages. For a delivery, so can the courier.')),
    list, writing(path, look));
}

const NAMES_FOR_WORKERS = {customer: t('Customer'), restaurant: t('Restaurant'), courier: t('Courier'), operator: t('Operator')};

/**
 * The messages about one order, for the restaurant, the courier and operators.
 *
 * @param ours the reader's role: restaurant, courier or operator
 * @param heard called with the id of the newest message that is shown
 */
export function workerTalk(path, leaving, ours, heard = undefined) {
  const {list, look} = messageList(path, leaving, NAMES_FOR_WORKERS, role => role === ours, heard);
  return h('section', {class: 'panel', 'aria-labelledby': 'talk'}, h('h2', {id: 'talk'}, t('Messages')), list,
    ours === 'operator' ? h('p', {class: 'soft'}, t('Operators can read messages but cannot send them.')) : writing(path, look));
}
