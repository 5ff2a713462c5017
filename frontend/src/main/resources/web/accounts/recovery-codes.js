// @ts-check
// The dialog that shows new recovery codes. The server cannot show them again, so they can be copied, downloaded and printed.

import {printSheet} from '../printing/browser-printer.js';
import {account} from '../shared/api.js';
import {button, field, h, saveAs} from '../shared/dom.js';
import {t} from '../shared/i18n.js';
import {copying} from '../shared/link-box.js';
import {showModal} from '../shared/old-browsers.js';

/** @param {string[]} codes */
export function showRecoveryCodes(codes) {
  const title = t('Recovery codes of {{name}} at {{site}}', {name: account()?.name, site: location.host});
  const use = t('If you lose your phone, log in with your password and one of these codes. Each works once.');
  const text = [title, use, '', ...codes, ''].join('\n');
  const list = field(t('Recovery codes'), {
    id: 'recovery-codes',
    tag: 'textarea',
    class: 'codes',
    rows: codes.length,
    readonly: true,
    value: codes.join('\n'),
  });
  const [copy, copied] = copying(list.input, 'text');
  const dialog = /** @type {HTMLDialogElement} */ (
    h(
      'dialog',
      {'aria-labelledby': 'recovery-title'},
      h('h2', {id: 'recovery-title', tabindex: -1, autofocus: true}, t('Save your recovery codes')),
      h('p', {}, use, ' ', t('Keep them away from your phone. They are shown only now.')),
      list,
      h(
        'p',
        {class: 'actions'},
        copy,
        button(t('Download'), () => saveAs(new Blob([text], {type: 'text/plain'}), 'recovery-codes.txt'), {id: 'download-codes'}),
        button(
          t('Print'),
          () => printSheet(h('section', {class: 'printout'}, h('p', {}, title), h('p', {}, use), h('pre', {}, codes.join('\n')))),
          {id: 'print-codes'},
        ),
        copied,
      ),
      h(
        'p',
        {class: 'actions'},
        button(t('I have saved them'), () => dialog.close(), {class: 'main', id: 'codes-saved'}),
      ),
    )
  );
  // Unlike other dialogs, it outlasts its view: the kitchen draws a new one as soon as a manager's rights are back.
  showModal(dialog);
  return new Promise(closed => dialog.addEventListener('close', () => closed(dialog.remove())));
}
