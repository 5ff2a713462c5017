// @ts-check
// Merges what a person has typed with what others have saved since the form was opened. All three values are JSON.

/** @typedef {'typed' | 'current'} Side */

/** @type {(value: any) => boolean} */
const isRecord = value => typeof value === 'object' && value !== null && !Array.isArray(value);

/** @type {(...records: any[]) => string[]} */
const keysOf = (...records) => [...new Set(records.flatMap(record => Object.keys(record ?? {})))];

/** @type {(one: any, other: any) => boolean} The order of fields does not count, and neither does a field that is null or empty. */
export function isSame(one, other) {
  if (Array.isArray(one) && Array.isArray(other)) {
    return one.length === other.length && one.every((each, index) => isSame(each, other[index]));
  }
  return isRecord(one) && isRecord(other) ? keysOf(one, other).every(key => isSame(one[key], other[key])) : (one ?? '') === (other ?? '');
}

/** @type {(before: any, after: any) => Record<string, any>} The fields of `after` that differ. */
export const changesBetween = (before, after) =>
  Object.fromEntries(Object.entries(after).filter(([key, value]) => !isSame(before?.[key], value)));

/**
 * Keeps the changes of both sides, field by field and row by row.
 *
 * @param {any} opened
 * @param {any} typed
 * @param {any} current
 * @param {object} [options]
 * @param {Side} [options.winner] whose value applies where both have changed the same thing in different ways
 * @param {string[]} [options.wordSets] the names of the fields, at any depth, whose lists keep what either side has added or removed
 * @return {{merged: any, hasConflict: boolean}}
 */
export function merge(opened, typed, current, {winner = 'typed', wordSets = []} = {}) {
  let hasConflict = false;
  /** @type {(base: any, mine: any, theirs: any, field?: string) => any} */
  const mergeValue = (base, mine, theirs, field = '') => {
    if (isSame(base, theirs) || isSame(mine, theirs)) {
      return mine;
    }
    if (isSame(base, mine)) {
      return theirs;
    }
    // The fields of one type, such as an offer's percentage, mean nothing in another.
    if (isRecord(mine) && isRecord(theirs) && mine.type === theirs.type) {
      return Object.fromEntries(keysOf(mine, theirs).map(key => [key, mergeValue(base?.[key], mine[key], theirs[key], key)]));
    }
    if (wordSets.includes(field) && Array.isArray(mine) && Array.isArray(theirs)) {
      return [...new Set([...mine, ...theirs])].filter(word => !base?.includes(word) || (mine.includes(word) && theirs.includes(word)));
    }
    const rows = matchRows(base, mine, theirs);
    if (rows) {
      return rows.map(versions => mergeValue(...versions)).filter(Boolean);
    }
    hasConflict = true;
    return winner === 'typed' ? mine : theirs;
  };
  const merged = mergeValue(opened, typed, current);
  return {merged, hasConflict};
}

/**
 * Finds the three versions of each row by its id or its name, and puts them in the merged order. Null if that would be a guess.
 *
 * @type {(base: any, mine: any, theirs: any) => [any, any, any][] | null}
 */
function matchRows(base, mine, theirs) {
  const lists = [base, mine, theirs];
  if (!lists.every(list => Array.isArray(list) && list.every(row => row?.id ?? row?.name))) {
    return null;
  }
  // A new row has no id until it is saved, and the save may be an earlier try of this form.
  const knownIds = new Set(base.map((/** @type {any} */ row) => row.id));
  const keyOf = (/** @type {any} */ row) => (row.id && (knownIds.has(row.id) || !row.name) ? `id ${row.id}` : `name ${row.name}`);
  const maps = lists.map(list => new Map(list.map((/** @type {any} */ row) => [keyOf(row), row])));
  const [before, own, other] = maps;
  // A row without an id that is missing may have been renamed, so the other side must have left it alone.
  const isContested = (/** @type {string} */ key) =>
    (!own.has(key) && !isSame(before.get(key), other.get(key))) || (!other.has(key) && !isSame(before.get(key), own.get(key)));
  if (maps.some((map, index) => map.size < lists[index].length) || [...before.keys()].some(isContested)) {
    return null;
  }
  const [oldOrder, ownOrder, otherOrder] = maps.map(map => [...map.keys()].filter(key => maps.every(each => each.has(key))));
  const isReordered = !isSame(oldOrder, ownOrder);
  if (isReordered && !isSame(oldOrder, otherOrder) && !isSame(ownOrder, otherOrder)) {
    return null;
  }
  const [leading, following] = isReordered ? [own, other] : [other, own];
  const order = [...leading.keys()];
  [...following.keys()].forEach((key, index, keys) => leading.has(key) || order.splice(order.indexOf(keys[index - 1]) + 1, 0, key));
  return order.map(key => [before.get(key), own.get(key), other.get(key)]);
}
