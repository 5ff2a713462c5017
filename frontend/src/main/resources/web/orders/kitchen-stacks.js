// @ts-check
// Stacks the cards of a list in columns, so that a long order takes room only from its own column. CSS alone cannot do that without
// moving cards to other columns whenever one changes its height.

/** @type {(list: HTMLElement) => HTMLElement[]} */
const cardsOf = list => /** @type {HTMLElement[]} */ ([...list.children]);

/**
 * Puts each new card below the shortest column. The others keep their column, and do not shrink. All share the grid's first row, and
 * a margin holds each below those before it.
 *
 * @param {HTMLElement} list a grid
 */
export function stack(list) {
  const {gridTemplateColumns, columnGap} = getComputedStyle(list);
  const ends = gridTemplateColumns.split(' ').map(() => 0);
  // Measuring between the changes would force a layout for each card.
  const heights = cardsOf(list).map(card => card.offsetHeight);
  cardsOf(list).forEach(({style}, index) => {
    const column = style.gridColumnStart ? Number(style.gridColumnStart) - 1 : ends.indexOf(Math.min(...ends));
    style.gridArea = `1 / ${column + 1}`;
    style.marginTop = `${ends[column]}px`;
    style.setProperty('--height', `${heights[index]}px`);
    ends[column] += heights[index] + Math.round(parseFloat(columnGap));
  });
}

/**
 * Stacks all cards anew, the oldest at the top.
 *
 * @param {HTMLElement} list
 */
export function restack(list) {
  // Without its margins the list is shorter for a moment, and the page would scroll.
  list.style.minHeight = `${list.offsetHeight}px`;
  cardsOf(list).forEach(card => card.removeAttribute('style'));
  stack(list);
  list.style.minHeight = '';
}
