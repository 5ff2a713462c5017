// Registers and lists webhooks: those of one restaurant, or those for all restaurants.

import {saving, tick} from '../restaurants/kitchen-form.js';
import {get, post, put, remove, withQuery} from '../shared/api.js';
import {button, confirmed, field, fill, h, trying} from '../shared/dom.js';
import {copying} from '../shared/link-box.js';
import {deliveries} from './deliveries.js';

const ALL = '/v1/webhooks';
const TYPES = ['placed', 'accepted', 'expired', 'rejected', 'cancelled', 'preparing', 'ready', 'out_for_delivery', 'delivery_failed', 'completed',
  'delayed', 'shortened', 'handed_over', 'taken_back', 'claimed', 'unclaimed', 'refund', 'refund_failed', 'payment_released'];
const STOPPED = {
  OFF: 'Somebody has switched it off, or its receiver has answered 410. What happens meanwhile is never sent.',
  OWNER_CHANGED: 'The restaurant’s owner has changed, so it gets nothing any more. Remove it, and add a new one if you need it.',
  KEY_REPLACED: 'The cluster key was replaced, so its secret no longer works. Remove it, and add a new one.',
};

export const webhooksView = async ({argument: id, leaving}) => [
  h('h1', {}, 'Webhooks'),
  h('p', {class: 'soft'}, 'A webhook tells another program, such as your till, what happens to your orders.'),
  await webhooksPanel(id, leaving)];

/** @param restaurantId undefined for all restaurants */
export async function webhooksPanel(restaurantId, leaving) {
  const list = h('ul', {class: 'plain', id: 'webhooks', tabindex: -1});
  const ask = () => get(withQuery(ALL, {restaurantId}), {signal: leaving});
  const show = ({items}) => fill(list, items.length === 0 ? h('li', {class: 'none'}, 'None yet.') : items.map(webhook => card(webhook, ask, removed, leaving)));
  // The card that had the focus is replaced.
  const removed = answer => show(answer).focus();
  const load = async () => show(await ask());
  await load();
  return [list, form(restaurantId, load)];
}

function form(restaurantId, load) {
  const url = field('The receiver’s address', {id: 'webhook-url', required: true, maxlength: 500, inputmode: 'url', autocomplete: 'off', autocapitalize: 'off'},
    'It begins with https://. The receiver gets customers’ names, addresses and phone numbers.');
  const ticks = TYPES.map(type => tick(type.replaceAll('_', ' '), {value: `order.${type}`}));
  const some = h('div', {class: 'ticks', hidden: true}, ticks);
  const all = tick('All events, also those that later releases add', {id: 'all-events', checked: true, onchange: () => (some.hidden = all.input.checked)});
  const wrong = h('p', {class: 'wrong', role: 'alert'});
  return saving({
    id: 'webhook', label: 'Add the webhook',
    read() {
      const types = all.input.checked ? undefined : ticks.filter(each => each.input.checked).map(each => each.input.value);
      wrong.textContent = types?.length === 0 ? 'Tick at least one event.' : '';
      return wrong.textContent ? null : {restaurantId, url: url.input.value.trim(), types};
    },
    save: async (wanted, key) => {
      const {secret} = await post(ALL, wanted, {key});
      url.input.value = '';
      // The secret must be shown even if the list cannot be read.
      const more = await load().then(() => '', () => ' Reload the page later to see it in the list.');
      return [`Added. It is told of orders that are placed from now on.${more}`, secretBox(secret)];
    },
  }, h('h2', {}, 'A new webhook'), url, h('fieldset', {}, h('legend', {}, 'What it is told'), all, some, wrong));
}

function secretBox(value) {
  const secret = field('Its secret', {id: 'webhook-secret', readonly: true, value, onfocus: () => secret.input.select()},
    'Enter it in the receiving program now. It is not shown again.');
  return h('div', {}, secret, h('p', {class: 'actions'}, copying(secret.input, 'secret')));
}

function card(first, ask, removed, leaving) {
  const path = `${ALL}/${first.id}`;
  const head = h('div', {tabindex: -1});
  const said = h('div');
  const action = (label, name, work) => button(label, async () => {
    fill(said);
    await trying(said, work);
  }, {class: 'quiet', 'data-do': name});
  const ownIn = ({items}) => items.find(each => each.id === first.id) ?? first;
  // A try can switch the webhook off.
  const last = deliveries(path, action, async () => show(ownIn(await ask())), leaving);
  const turn = on => async () => show(ownIn(await put(path, {on}))).focus();
  const drop = async () => {
    if (await confirmed('Remove this webhook?', 'It gets nothing more, not even what is waiting. A new one has another secret.', 'Remove', 'Keep')) {
      removed(await remove(path));
    }
  };
  const show = ({url, types, state}) => fill(head,
    h('div', {class: 'row'}, h('h2', {}, url), h('span', {class: `tag ${state === 'ON' ? 'good' : 'warn'}`}, state === 'ON' ? 'On' : 'Off')),
    h('p', {class: 'soft small'}, types ? types.join(', ') : 'All events'),
    STOPPED[state] && h('p', {}, STOPPED[state]),
    h('p', {class: 'actions'},
      action('Show the deliveries', 'deliveries', last.load),
      state === 'ON' && [action('Send a test', 'test', last.test), action('Switch off', 'off', turn(false))],
      state === 'OFF' && action('Switch on', 'on', turn(true)),
      action('Remove', 'remove', drop)));
  return h('li', {class: 'panel editor webhook', 'data-webhook': first.id}, show(first), said, last.element);
}
