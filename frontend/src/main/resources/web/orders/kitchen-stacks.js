// @ts-check
// Stacks the cards of a list in columns. A card that a cook can see stays where it is, and the next card takes the place that another
// has left. CSS alone would move all cards whenever one leaves or changes its height.

/** @typedef {{height: number, column: number, top: number, mayMove: boolean}} Place in pixels. A new card has the column -1. */

/**
 * Gives each new card the highest place that it fits, the oldest card first. So does a card that may move, if that place is higher.
 *
 * @param {Place[]} cards the oldest first
 * @param {number} columns
 * @return {Place[]}
 */
export function placed(cards, columns) {
  const places = cards.map(card => ({...card}));
  const stacks = Array.from({length: columns}, (_, column) => places.filter(each => each.column === column).sort(byTop));
  // A card that has grown pushes down those below it.
  stacks.forEach(all => all.reduce((end, each) => (each.top = Math.max(each.top, end)) + each.height, 0));
  for (const card of places.filter(each => each.column < 0 || each.mayMove)) {
    stacks[card.column]?.splice(stacks[card.column].indexOf(card), 1);
    const tops = stacks.map(all => all.reduce((top, each) => top + card.height <= each.top ? top : each.top + each.height, 0));
    const highest = Math.min(...tops);
    if (card.column < 0 || highest < card.top) {
      card.column = tops[card.column] === highest ? card.column : tops.indexOf(highest);
      card.top = highest;
    }
    stacks[card.column].push(card);
    stacks[card.column].sort(byTop);
  }
  return places;
}

/** @type {(one: Place, other: Place) => number} */
const byTop = (one, other) => one.top - other.top;

/** @type {(list: HTMLElement) => HTMLElement[]} */
const cardsOf = list => /** @type {HTMLElement[]} */ ([...list.children]);

/**
 * All cards share the grid's first row, and a margin holds each in its place.
 *
 * @param {HTMLElement} list a grid
 * @param {number} screenEnd the cards that reach below this line of the screen may move up
 */
export function stack(list, screenEnd) {
  const {gridTemplateColumns, columnGap} = getComputedStyle(list);
  const columns = gridTemplateColumns.split(' ').length;
  const gap = Math.round(parseFloat(columnGap));
  // In the single column of a phone, a hole would hide all that follows.
  const end = columns === 1 && screenEnd < Infinity ? 0 : screenEnd - list.getBoundingClientRect().top;
  // Measuring between the changes would force a layout for each card.
  const before = cardsOf(list).map(({style, offsetHeight}) => {
    const top = parseFloat(style.marginTop) || 0;
    return {height: offsetHeight + gap, column: Number(style.gridColumnStart) - 1, top, mayMove: top + offsetHeight > end};
  });
  const places = placed(before, columns);
  cardsOf(list).forEach(({style}, index) => {
    const {column, top, height} = places[index];
    style.gridArea = `1 / ${column + 1}`;
    style.marginTop = `${top}px`;
    style.setProperty('--height', `${height - gap}px`);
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
  stack(list, Infinity);
  list.style.minHeight = '';
}
