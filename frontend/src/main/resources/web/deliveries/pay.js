// @ts-check
// What a delivery pays a public courier, in words.

import {h} from '../shared/dom.js';
import {money} from '../shared/format.js';
import {t} from '../shared/i18n.js';

/** @param {Api<'CourierPay'>} pay */
const payText = ({feePence, tipPence}) =>
  feePence + tipPence === 0
    ? t('You get no fee and no tip for this delivery.')
    : t('You earn {{amount}}: {{fee}} fee and {{tip}} tip.', {
        amount: money(feePence + tipPence),
        fee: money(feePence),
        tip: money(tipPence),
      });

/** @param {Api<'CourierPay'> | undefined} pay */
export const payLine = pay => pay && h('p', {class: 'pay'}, h('strong', {}, payText(pay)));
