// Shows a single-use link with buttons to copy or share it.

import {get} from './api.js';
import {button, field, h, notice} from './dom.js';
import {when} from './format.js';
import {t} from './i18n.js';

export const isThisMachine = hostname => /^(localhost|127\.[\d.]+|\[::1\])$/.test(hostname);

/** Where links for other people begin. This page may have come from one machine's own name, which does not outlive that machine. */
export const publicOrigin = async () => (await get('/v1/settings')).publicUrl ?? location.origin;

/**
 * @param origin from publicOrigin
 * @param issued the answer of POST /v1/links
 * @param purpose a sentence that is sent with the link, such as "Join Tikka House as a cook."
 */
export function linkBox(origin, {id, path, expiresAt}, purpose) {
  const url = origin + path;
  const link = field(t('Link'), {readonly: true, value: url, onfocus: () => link.input.select()},
    t('This link can be used once, until {{time}}. Anyone who has it can use it, so send it to one person only.', {time: when(expiresAt)}));
  const [copy, said] = copying(link.input, 'link');
  // It fails when the user closes the list of apps, which needs no message.
  const send = navigator.share ? button(t('Send'), () => navigator.share?.({text: purpose, url}).catch(() => {}))
    : h('a', {class: 'button', href: `mailto:?subject=${encodeURIComponent(purpose)}&body=${encodeURIComponent(`${purpose}\n${url}`)}`}, t('Send by email'));
  return h('div', {class: 'link-box', 'data-link': id}, link,
    isThisMachine(new URL(origin).hostname) && notice('warn', h('p', {},
      t('This link only works on this computer. To use one on another device, set the site’s public address in the office, and create a new link.'))),
    h('p', {class: 'actions'}, copy, send, said));
}

const SELECTED = {
  link: t('The link is selected. Copy it with your keyboard or a long press.'),
  secret: t('The secret is selected. Copy it with your keyboard or a long press.'),
  text: t('The text is selected. Copy it with your keyboard or a long press.'),
};

/**
 * Returns a button that copies the input's text, and the element that says how that went.
 *
 * @param what link, secret or text
 */
export function copying(input, what) {
  const said = h('span', {role: 'status'});
  const copy = async () => {
    said.textContent = await isCopied(input) ? t('Copied.') : SELECTED[what];
  };
  return [button(t('Copy'), copy, {'data-do': 'copy'}), said];
}

async function isCopied(input) {
  input.select();
  try {
    await navigator.clipboard.writeText(input.value);
    return true;
  } catch {
    // Without https, there is only the older way.
    return document.execCommand('copy');
  }
}
