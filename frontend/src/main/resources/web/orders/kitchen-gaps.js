// @ts-check
// Keeps the board's cards from moving under a finger. A card that leaves its list leaves a gap, which closes when nobody is tapping.

import {every, h} from '../shared/dom.js';

const QUIET_MILLIS = 3_000;
const LOOK_MILLIS = 250;
/** A tap that lands this soon after the cards have moved was aimed at another card. */
const AIM_MILLIS = 400;

/**
 * Returns the function to call with a card that is about to leave.
 *
 * @param {HTMLElement} board
 * @param {AbortSignal} leaving
 */
export function keepGaps(board, leaving) {
  let busyAt = 0;
  ['pointerdown', 'pointerup', 'touchmove', 'keydown'].forEach(name => board.addEventListener(name, () => (busyAt = performance.now()), {passive: true}));
  every(LOOK_MILLIS, () => {
    const gaps = [...board.querySelectorAll('.gap')];
    if (gaps.length > 0 && performance.now() - busyAt > QUIET_MILLIS) {
      const moves = board.querySelector('.gap ~ .ticket') !== null;
      gaps.forEach(gap => gap.remove());
      board.classList.toggle('moved', moves);
      setTimeout(() => board.classList.remove('moved'), AIM_MILLIS);
    }
  }, leaving);
  return (/** @type {HTMLElement} */ card) => {
    const gap = h('li', {class: 'gap', 'aria-hidden': 'true'});
    gap.style.height = `${card.getBoundingClientRect().height}px`;
    card.before(gap);
    busyAt = performance.now();
  };
}
