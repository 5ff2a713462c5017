// E-mail in the office: the sender's address, a test, and how the last mails went.

import {ADDRESS} from '../contacts/email.js';
import {saving} from '../restaurants/kitchen-form.js';
import {get, post, put, wait} from '../shared/api.js';
import {button, complaint, field, fill, h, notice} from '../shared/dom.js';
import {when} from '../shared/format.js';
import {address} from '../shared/router.js';

const KINDS = {
  PLACED: 'Confirmation of an order', REJECTED: 'Refusal', EXPIRED: 'Order not answered', CANCELLED: 'Cancellation', DELIVERY_FAILED: 'Failed delivery',
  RESUMED: 'Order goes ahead', DELAYED: 'Delay', CONFIRM: 'Link to confirm an address', RESET: 'Link for a new password', TEST: 'Test',
};
const STATES = {WANTED: ['Waiting', 'warn'], TAKEN: ['Being sent', 'warn'], DONE: ['Sent', 'good'], GIVEN_UP: ['Not sent', 'bad']};
const LOOK_MILLIS = 1_000;
const LOOKS_MAX = 40;

export async function mailView({leaving}) {
  const [settings, own, first] = await Promise.all(['/v1/settings', '/v1/email', '/v1/mails'].map(path => get(path, {signal: leaving})));
  const list = h('div', {id: 'mails'});
  const show = ({items}) => fill(list, items.length === 0 ? h('p', {class: 'soft'}, 'None yet.') : h('ul', {class: 'plain'}, items.map(card)));
  const look = () => get('/v1/mails', {signal: leaving});
  const from = field('Sender’s address', {id: 'mail-from', ...ADDRESS, autocomplete: 'off', value: settings.mailFrom ?? ''},
    'Your mail server must be allowed to send from it, and customers’ replies go there. Leave it empty to send no mail.');
  const to = field('Your own address', {id: 'test-to', ...ADDRESS, required: true, value: own.email ?? ''}, 'It becomes the address of your account.');
  const test = async (body, key) => {
    let page = await post('/v1/mails/test', body, {key});
    const id = page.items.find(({kind}) => kind === 'TEST')?.id;
    const mine = () => page.items.find(each => each.id === id);
    for (let looks = 0; looks < LOOKS_MAX && ['WANTED', 'TAKEN'].includes(mine()?.state); looks++) {
      await wait(LOOK_MILLIS, leaving);
      page = await look();
    }
    show(page);
    return mine()?.state === 'DONE' ? 'The mail server has taken it. Look in your mailbox, and among the spam.'
      : ['', notice('bad', h('p', {}, mine()?.note ?? 'It has not been sent yet. See the list below.'))];
  };
  show(first);
  return [
    h('h1', {}, 'E-mail'),
    h('p', {}, 'Customers get their confirmation, news of a refusal or a delay, and links for a new password. Start every replica manager with ',
      h('code', {}, '--mail-server'), ' first.'),
    !settings.publicUrl && notice('warn', h('p', {}, 'Mails have links, so first give this site’s public address in the ', h('a', {href: address('settings')}, 'settings'), '.')),
    saving({
      id: 'mail', label: 'Save', fields: () => ({'/mailFrom': from}),
      read: () => ({mailFrom: from.input.value.trim()}),
      save: async (body, key) => {
        from.input.value = (await put('/v1/settings', body, {key})).mailFrom ?? '';
        return body.mailFrom ? 'Saved. Mail is on.' : 'Saved. Mail is off.';
      },
    }, from),
    saving({id: 'test', label: 'Send a test mail', fields: () => ({'/email': to}), read: () => ({email: to.input.value}), save: test}, to),
    h('h2', {}, 'The last mails'),
    h('p', {}, button('Look again', () => look().then(show, problem => fill(list, complaint(problem))), {class: 'quiet', id: 'again'})),
    list,
  ];
}

const card = ({kind, orderId, state, at, nextAt, note}) => h('li', {class: 'panel ticket'},
  h('p', {}, h('span', {class: `tag ${STATES[state][1]}`}, STATES[state][0]), ' ', h('strong', {}, KINDS[kind] ?? kind), `, ${when(at)}`),
  orderId && h('p', {class: 'soft small'}, orderId),
  note && state !== 'DONE' && h('p', {}, note, nextAt && ` Next try: ${when(nextAt)}.`));
