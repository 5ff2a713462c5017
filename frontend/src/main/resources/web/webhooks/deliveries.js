// The recent deliveries of one webhook, with buttons to resend them.

import {get, post, wait} from '../shared/api.js';
import {fill, h} from '../shared/dom.js';
import {clock, when} from '../shared/format.js';
import {labelled, t} from '../shared/i18n.js';

const STATES = {WAITING: ['warn', t('Waiting')], SENDING: ['', t('Being sent')], DELIVERED: ['good', t('Delivered_webhook')], GIVEN_UP: ['bad', t('Failed')]};
/** A try takes at most 15 seconds. */
const LOOKS_MAX = 40;
const LOOK_MILLIS = 500;

/**
 * Returns {element, load(), test()}.
 *
 * @param action (label, name, work) => a button that shows why its work has failed
 * @param tried is called when a try that the user has asked for is over
 */
export function deliveries(path, action, tried, leaving) {
  const element = h('div', {'data-deliveries': true, tabindex: -1});
  const ask = () => get(`${path}/deliveries`, {signal: leaving});
  const show = ({items}) => fill(element,
    h('p', {class: 'soft small', role: 'status'}, items.length === 0 ? t('Nothing has been sent yet.')
      : t('As of {{time}}. Only the last hundred are shown.', {time: clock(Date.now())})),
    h('ul', {class: 'plain'}, items.map(row)));
  /** Shows the answer, and looks again until the delivery has had more tries than these. */
  const follow = async (first, id, tries) => {
    let page = first;
    const isOpen = () => page.items.some(each => each.id === id && (each.tries <= tries || each.state === 'SENDING'));
    show(page).focus();
    for (let looks = 0; looks < LOOKS_MAX && isOpen() && !leaving.aborted; looks++) {
      await wait(LOOK_MILLIS, leaving);
      page = await ask();
      show(page);
    }
    await tried();
  };
  const row = ({id, type, timestamp, orderNumber, state, tries, nextTryAt, note}) => h('li', {class: 'person', 'data-delivery': id},
    h('strong', {}, orderNumber && labelled(orderNumber), type),
    h('span', {class: `tag ${STATES[state]?.[0] ?? ''}`}, STATES[state]?.[1] ?? state),
    h('span', {class: 'soft small'}, t('{{time}}, {{count}} attempts.', {time: when(timestamp), count: tries}), ' ', note,
      nextTryAt && [' ', t('Next attempt: {{time}}.', {time: when(nextTryAt)})]),
    action(t('Resend'), 'resend', async () => follow(await post(`${path}/deliveries/${id}/resend`), id, tries)));
  return {
    element,
    load: async () => show(await ask()),
    async test() {
      const page = await post(`${path}/test`);
      await follow(page, page.items.find(each => each.type === 'webhook.test')?.id, 0);
    },
  };
}
