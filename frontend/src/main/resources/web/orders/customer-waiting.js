// @ts-check
// Tells a customer whose order has not been answered how long that can go on, and whom to ring. The page works this out itself, so
// it does so even while no server answers.

import {callLine} from '../shared/dish-facts.js';
import {fill, h, notice} from '../shared/dom.js';
import {clock} from '../shared/format.js';
import {t} from '../shared/i18n.js';

const ANSWER_MILLIS = 10 * 60_000;
/** As KitchenMonitor.ALERT_MILLIS, when the owner of an absent kitchen is alerted. */
const WAITED_MILLIS = 70_000;

/**
 * @param {string | undefined} phone of the restaurant
 * @param {AbortSignal} leaving
 */
export function waitingNotice(phone, leaving) {
  const element = h('div', {role: 'status'});
  let timer = 0;
  leaving.addEventListener('abort', () => clearTimeout(timer));
  /** @param {Api<'Order'>} order */
  const show = ({status, answerBy}) => {
    clearTimeout(timer);
    const millis = status === 'PLACED' && answerBy ? Date.parse(answerBy) - ANSWER_MILLIS + WAITED_MILLIS - Date.now() : null;
    const say = () => fill(element, notice('warn',
      h('p', {id: 'unanswered'}, t('The restaurant has not answered yet. If it does not answer by {{time}}, your order will expire.', {time: clock(answerBy)})),
      callLine(phone)));
    if (millis !== null && millis <= 0) {
      say();
    } else {
      fill(element);
      timer = millis === null ? 0 : window.setTimeout(say, millis);
    }
  };
  return {element, show};
}
