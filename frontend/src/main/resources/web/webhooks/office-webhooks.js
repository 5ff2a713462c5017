// The operators' webhooks for all restaurants, and the private addresses that webhooks may call.

import {saving} from '../restaurants/kitchen-form.js';
import {get, put} from '../shared/api.js';
import {field, h} from '../shared/dom.js';
import {webhooksPanel} from './webhooks.js';

const EXCEPTIONS = '/v1/address-exceptions';

export async function officeWebhooksView({leaving}) {
  const [panel, {addresses}] = await Promise.all([webhooksPanel(undefined, leaving), get(EXCEPTIONS, {signal: leaving})]);
  return [
    h('h1', {}, 'Webhooks'),
    h('p', {class: 'soft'}, 'These are told of the orders of all restaurants, as a fleet needs it. Those of one restaurant are in its kitchen.'),
    panel, exceptions(addresses)];
}

function exceptions(addresses) {
  const lines = field('Hosts and ports', {id: 'exception-lines', tag: 'textarea', rows: 3, value: addresses.join('\n'), autocapitalize: 'off', spellcheck: 'false'},
    'One on each line, such as till.lan:8080. Every owner can then send webhooks to any path there, also by plain http.');
  return saving({
    id: 'exceptions', label: 'Save the exceptions',
    read: () => ({addresses: lines.input.value.split(/[\s,]+/).filter(Boolean)}),
    save: async (wanted, key) => {
      lines.input.value = (await put(EXCEPTIONS, wanted, {key})).addresses.join('\n');
      return 'Saved. It counts from the next try of each delivery.';
    },
  }, h('h2', {}, 'Exceptions'), h('p', {}, 'Webhooks go only to public addresses, by https. Name here what they may call besides.'), lines);
}
