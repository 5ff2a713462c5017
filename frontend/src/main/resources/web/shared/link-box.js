// A link that works once, ready to be copied or sent.

import {button, field, h, notice} from './dom.js';
import {when} from './format.js';

export const isThisMachine = hostname => /^(localhost|127\.[\d.]+|\[::1\])$/.test(hostname);

/**
 * @param issued the answer of POST /v1/links
 * @param purpose a sentence that is sent with the link, such as "Join Tikka House as a cook."
 */
export function linkBox({path, expiresAt}, purpose) {
  const url = location.origin + path;
  const link = field('The link', {readonly: true, value: url, onfocus: () => link.input.select()},
    `It works once, until ${when(expiresAt)}. Whoever has it can use it, so send it to one person only.`);
  const [copy, said] = copying(link.input, 'link');
  // It fails when the user closes the list of apps, which needs no message.
  const send = navigator.share ? button('Send', () => navigator.share?.({text: purpose, url}).catch(() => {}))
    : h('a', {class: 'button', href: `mailto:?subject=${encodeURIComponent(purpose)}&body=${encodeURIComponent(`${purpose}\n${url}`)}`}, 'Send by email');
  return h('div', {class: 'link-box'}, link,
    isThisMachine(location.hostname) && notice('warn', h('p', {},
      'This link opens only on this computer. For another device, make it on a page that you opened by the site’s public address.')),
    h('p', {class: 'actions'}, copy, send, said));
}

/** Returns a button that copies the input's text, and the element that says how that went. */
export function copying(input, what) {
  const said = h('span', {role: 'status'});
  const copy = async () => {
    said.textContent = await isCopied(input) ? 'Copied.' : `The ${what} is selected. Copy it with your keyboard or a long press.`;
  };
  return [button('Copy', copy, {'data-do': 'copy'}), said];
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
