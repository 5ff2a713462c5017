// @ts-check
// The form in which somebody who is logged in chooses their PIN for paired tablets.

import {put} from '../shared/api.js';
import {field, fill, h, notice, submitted, unlessBusy} from '../shared/dom.js';
import {t} from '../shared/i18n.js';

/** @param {boolean} manages whether the person is an owner or a manager */
export function pinPanel(manages) {
  const pin = field(t('New PIN'), {id: 'new-pin', type: 'password', inputmode: 'numeric', autocomplete: 'off', required: true, maxlength: 12},
    manages ? t('Use 6 to 12 digits, so that it can also allow a refund or a correction.') : t('Use 4 to 12 digits.'));
  const said = h('div');
  const press = h('button', {type: 'submit', id: 'save-pin'}, t('Save PIN'));
  const save = async () => {
    pin.say('');
    fill(said);
    try {
      const {longEnoughToApprove} = await put('/v1/pin', {pin: pin.input.value.trim()});
      pin.input.value = '';
      const isTooShort = manages && !longEnoughToApprove;
      fill(said, notice(isTooShort ? 'warn' : 'good', h('p', {}, t('Your PIN is saved. Tablets that have a connection know it within a minute.')),
        isTooShort && h('p', {}, t('It is too short to allow a refund or a correction.'))));
    } catch (problem) {
      pin.say(/** @type {Error} */ (problem).message);
    }
  };
  return h('form', {class: 'panel login', onsubmit: submitted(() => unlessBusy(press, save))}, h('h2', {}, t('Your PIN')),
    h('p', {class: 'soft'}, t('On a paired tablet, you sign in with your name and this PIN.')), pin, said, h('p', {class: 'actions'}, press));
}
