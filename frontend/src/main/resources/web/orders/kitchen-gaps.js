// @ts-check
// Keeps the board's cards from moving under a finger. The place of a card that has left stays empty, and a card that needs more room
// waits for it, until nobody is tapping.

import {every, h} from '../shared/dom.js';
import {restack, stack} from './kitchen-stacks.js';

const QUIET_MILLIS = 3_000;
const LOOK_MILLIS = 250;
/** A tap that lands this soon after the cards have moved was aimed at another card. */
const AIM_MILLIS = 400;

/**
 * Returns the function to call with a card that is about to leave.
 *
 * @param {HTMLElement} board
 * @param {HTMLElement} stacked the list that has several columns
 * @param {HTMLElement} floor the bar that covers the end of that list
 * @param {AbortSignal} leaving
 */
export function keepGaps(board, stacked, floor, leaving) {
  let busyAt = -Infinity;
  let width = 0;
  const hold = () => {
    busyAt = performance.now();
    board.classList.add('held');
  };
  const arrange = () => {
    if (stacked.clientWidth === 0) {
      return;
    }
    const isQuiet = performance.now() - busyAt > QUIET_MILLIS;
    const gaps = isQuiet ? [...board.querySelectorAll('.gap')] : [];
    const cards = /** @type {HTMLElement[]} */ ([...board.querySelectorAll('.ticket')]);
    const places = () => cards.map(card => `${card.offsetLeft} ${card.offsetTop}`);
    const isPlaced = cards.map(card => card.parentElement !== stacked || card.style.gridArea !== '');
    const before = places();
    const isResized = width !== stacked.clientWidth;
    width = stacked.clientWidth;
    board.classList.toggle('held', !isQuiet);
    gaps.forEach(gap => gap.remove());
    isResized ? restack(stacked) : stack(stacked, isQuiet ? floor.getBoundingClientRect().top : Infinity);
    if (isQuiet && !isResized && places().some((place, index) => isPlaced[index] && place !== before[index])) {
      board.classList.add('moved');
      setTimeout(() => board.classList.remove('moved'), AIM_MILLIS);
    }
  };
  ['pointerdown', 'pointerup', 'touchmove', 'keydown'].forEach(name => board.addEventListener(name, hold, {passive: true}));
  every(LOOK_MILLIS, arrange, leaving);
  // These two arrange the cards before the change is drawn.
  new MutationObserver(arrange).observe(stacked, {childList: true, subtree: true});
  window.addEventListener('resize', arrange);
  leaving.addEventListener('abort', () => window.removeEventListener('resize', arrange), {once: true});
  return (/** @type {HTMLElement} */ card) => {
    const gap = h('li', {class: 'gap', 'aria-hidden': 'true'});
    gap.style.cssText = card.style.cssText;
    gap.style.height = `${card.getBoundingClientRect().height}px`;
    card.removeAttribute('style');
    card.before(gap);
    hold();
  };
}
