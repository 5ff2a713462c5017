// @ts-check
// The taxes on one price, as lists. TaxRate.java and Vat.java have the same rules.

/**
 * @typedef {{name?: string, percent: number}} Tax
 * @typedef {Tax & {netPence: number, taxPence: number}} TaxAmount
 * @typedef {{of: string, which?: string, option?: string}} Rated A dish, an option or a fee.
 * @typedef {Rated & {firstDay: string, name?: string, percent?: number}} Change
 * @typedef {{kind: string, line?: number, name?: string, amountPence: number, taxes?: Tax[], followsFood?: boolean}} Piece A line of a breakdown.
 */

/** @param {Rated} rated */
export const keyOf = ({of, which, option}) => JSON.stringify([of, which, option]);

/** @type {(percent?: number, named?: object[] | null) => Tax[]} The API lists taxes only if they have names. Its answers omit what is null. */
export const taxesOf = (percent, named) => /** @type {Tax[] | undefined} */ (named) ?? (percent === undefined ? [] : [{percent}]);

/** @param {Tax} tax */
export const millionths = ({percent}) => Math.round(percent * 10_000);

/** @type {(one: Tax, other: Tax) => number} The server's order, which is that of no language. */
export const byName = ({name: one = '', percent}, {name: other = '', percent: otherPercent}) => Number(one > other) - Number(one < other) || percent - otherPercent;

/** @type {(taxes: Tax[], change: Change) => Tax[]} A change with a name leaves the other named taxes alone. */
function after(taxes, {name, percent}) {
  const stay = name ? taxes.filter(tax => tax.name ? tax.name !== name : percent === undefined) : [];
  return [...stay, ...percent === undefined ? [] : [{name, percent}]].sort(byName);
}

/** @type {(changes: Change[], day: string) => (rated: Rated, stated: Tax[]) => Tax[]} Gives the taxes of a thing on that day. */
export function onDay(changes, day) {
  /** @type {Map<string, Change[]>} */
  const due = new Map();
  changes.filter(change => change.firstDay <= day).forEach(change => due.set(keyOf(change), [...due.get(keyOf(change)) ?? [], change]));
  return (rated, stated) => (due.get(keyOf(rated)) ?? []).reduce(after, stated);
}

/** @type {<T extends Tax>(lines: {taxes?: T[]}[]) => T[][]} The entries of each tax in these lines of a breakdown, by name. */
export function byTax(lines) {
  const all = lines.flatMap(line => line.taxes ?? []);
  return all.filter((tax, index) => all.findIndex(other => byName(tax, other) === 0) === index).sort(byName).map(tax => all.filter(other => byName(tax, other) === 0));
}
