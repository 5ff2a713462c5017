// @ts-check
// Prints with the browser's own printing, on any installed printer.

import {h} from '../shared/dom.js';

const TOUCHES = ['pointerdown', 'keydown'];

/**
 * Prints this element of the class `printout`, and nothing else of the page. Chrome on Android reports the end of printing before
 * it has drawn the pages, so the sheet stays until the page is used again. It is hidden on the screen.
 *
 * @param {HTMLElement} sheet
 */
export function printSheet(sheet) {
  tidy();
  document.body.append(sheet);
  document.body.classList.add('printing');
  TOUCHES.forEach(name => window.addEventListener(name, tidy, {once: true}));
  window.print();
}

function tidy() {
  document.querySelector('.printout')?.remove();
  document.body.classList.remove('printing');
}

/** @type {import('./printer.js').Printer} The browser never says what became of a sheet, so it counts as printed. */
export const browserPrinter = {
  // A hidden page cannot print. On Android, the next sheet would replace one that is not drawn yet.
  check: async () => document.hidden || (/Android/.test(navigator.userAgent) && document.querySelector('.printout')) ? {code: 'NEEDS_TAP'} : null,
  async print(canvases) {
    printSheet(h('section', {class: 'printout roll'}, canvases));
    return null;
  },
};
