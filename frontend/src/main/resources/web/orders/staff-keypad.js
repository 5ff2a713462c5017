// @ts-check
// The counter's keys for dish numbers and quantities. They type into the search without giving it the focus, which would raise the
// tablet's own keyboard over the dishes.

import {h} from '../shared/dom.js';
import {t} from '../shared/i18n.js';

/** An x counts only before a number, because a dish may be called "2 x Sausage". */
const TIMES = /^\s*([1-9]\d?)\s*(?:[×*]|x(?=\s*\d))\s*/i;

/** @type {(typed: string) => {quantity: number, rest: string, isCounted: boolean}} Reads "3 × 18", "3*18" and "3x18". */
export function counted(typed) {
  const [start = '', quantity = 1] = TIMES.exec(typed.normalize('NFKC')) ?? [];
  return {quantity: Number(quantity), rest: typed.normalize('NFKC').slice(start.length), isCounted: start !== ''};
}

/**
 * @param {HTMLInputElement} input
 * @param {() => void} enter
 */
export function keypad(input, enter) {
  /** @param {(typed: string) => string} change */
  const edit = change => () => {
    // A number that was refused makes way for the next one.
    input.value = change(input.hasAttribute('aria-invalid') ? '' : input.value);
    input.dispatchEvent(new Event('input'));
  };
  /** @type {(sign: string, onclick: () => void, label?: string) => HTMLElement} A keyboard has these keys itself, so Tab skips them. */
  const key = (sign, onclick, label) => h('button', {type: 'button', class: sign === '↵' ? 'main' : 'quiet', tabindex: -1, 'data-key': sign, 'aria-label': label, onclick}, sign);
  return h('div', {class: 'keys', role: 'group', 'aria-label': t('Keypad')},
    [...'1234567890'].map(digit => key(digit, edit(typed => typed + digit))),
    key('×', edit(typed => /^[1-9]\d?$/.test(typed) ? `${typed} × ` : typed), t('Quantity')),
    key('⌫', edit(typed => typed.replace(/( × |.)$/u, '')), t('Delete the last digit')),
    key('↵', enter, t('Add')));
}
