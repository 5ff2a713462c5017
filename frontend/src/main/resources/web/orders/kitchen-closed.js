// @ts-check
// The board's notice that the restaurant takes no orders for now, and why.

import {get, put} from '../shared/api.js';
import {button, every, fill, h, notice, trying} from '../shared/dom.js';
import {isAvailable} from '../shared/features.js';
import {t} from '../shared/i18n.js';
import {address} from '../shared/router.js';

const OPEN_MILLIS = 60_000;
/** An automatic pause ends a few seconds after the board has opened. */
const CLOSED_MILLIS = 3_000;

/**
 * A board stays open all day, so this asks again whether the restaurant is.
 *
 * @param {string} path of the restaurant
 * @param {Api<'Restaurant'>} first
 * @param {AbortSignal} leaving
 */
export function closedNotice(path, first, leaving) {
  const said = h('div', {'aria-live': 'assertive'});
  const text = h('p', {id: 'closed'});
  const element = notice('warn', text, said);
  /** @type {string | null | undefined} */
  let paused;
  const resume = button(t('Resume orders'), () => trying(said, () => put(`${path}/pause`, {until: null}).then(ask)), {class: 'main', id: 'resume'});
  /** @param {string | null} now why the cluster has paused it */
  const explain = now => {
    if (now !== paused) {
      paused = now;
      fill(text, now === 'UNANSWERED' ? [t('New orders are paused, because two in a row were not answered.'), ' ', resume]
        : now ? t('New orders were paused while no kitchen screen was open. They will resume in a moment.')
          : [t('You are currently closed for new orders.'), ' ', h('a', {href: address('hours', first.id)}, t('Opening hours and pause'))]);
    }
  };
  /** @param {Api<'Restaurant'>} restaurant */
  const show = async ({openNow, opensAt}) => {
    element.hidden = openNow;
    const mayBePaused = !openNow && !opensAt && isAvailable('outagePolicy');
    explain(mayBePaused ? (await get(`${path}/outage-policy`, {signal: leaving})).paused : null);
  };
  const ask = () => get(path, {signal: leaving}).then(show).catch(() => {});
  every(OPEN_MILLIS, ask, leaving);
  every(CLOSED_MILLIS, () => paused && ask(), leaving);
  explain(null);
  show(first).catch(() => {});
  return element;
}
