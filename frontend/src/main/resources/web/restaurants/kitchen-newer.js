// @ts-check
// Compares an editor with what is stored now, so that saving it undoes nothing that the person has not seen.

import {button, choiceOf, h} from '../shared/dom.js';
import {differingKeys} from '../shared/form-values.js';
import {t} from '../shared/i18n.js';
import {changesBetween, isSame, merge} from '../shared/three-way.js';

/**
 * @typedef {object} Snapshot a form at one moment
 * @property {any} content what it would save
 * @property {import('../shared/form-values.js').FormValues} values what it shows
 */

/**
 * Adds the changes of others to what was typed, and asks where both have changed the same thing.
 *
 * @param {Snapshot} opened
 * @param {Snapshot} typed
 * @param {() => Promise<Snapshot>} readCurrent
 * @param {string[]} wordSets as in three-way.js
 * @return {Promise<{wanted: any, changes: Record<string, any>} | null>} null if the person goes back to the form
 */
export async function withNewerChanges(opened, typed, readCurrent, wordSets) {
  /** @type {{content: any, winner: import('../shared/three-way.js').Side} | null} */
  let answer = null;
  // There can be more changes by the time the question is answered.
  for (;;) {
    const current = await readCurrent();
    const winner = answer && isSame(answer.content, current.content) ? answer.winner : undefined;
    const {merged, hasConflict} = merge(opened.content, typed.content, current.content, {winner, wordSets});
    if (!hasConflict || winner) {
      return {wanted: merged, changes: changesBetween(current.content, merged)};
    }
    const chosen = await askWhoWins(opened, typed, current);
    if (!chosen) {
      return null;
    }
    answer = {content: current.content, winner: chosen};
  }
}

/** @type {(opened: Snapshot, typed: Snapshot, current: Snapshot) => Promise<import('../shared/three-way.js').Side | null>} */
function askWhoWins({values: opened}, {values: typed}, {values: current}) {
  const [mine, unlike] = [new Set(differingKeys(opened, typed)), new Set(differingKeys(typed, current))];
  // A list can be in conflict as a whole, so all their changes are shown. Those that meet the person's own come first.
  const keys = differingKeys(opened, current)
    .filter(key => unlike.has(key))
    .sort((one, other) => Number(mine.has(other)) - Number(mine.has(one)));
  const row = (/** @type {string} */ key) =>
    h(
      'tr',
      {class: mine.has(key) && 'both'},
      h('th', {scope: 'row'}, (typed.get(key) ?? current.get(key))?.label),
      [typed, current].map(values => h('td', {}, h('bdi', {}, values.get(key)?.text || '–'))),
    );
  const headings = [t('Field'), t('Your value'), t('Newer value')].map(text => h('th', {scope: 'col'}, text));
  return choiceOf('newer', t('Somebody else has changed this'), (/** @type {(answer: string | null) => void} */ choose) => [
    h(
      'p',
      {tabindex: -1, autofocus: true},
      t('Nothing is saved yet. Choose whose values apply where you have both made changes. All other changes are kept.'),
    ),
    h('table', {class: 'newer'}, h('thead', {}, h('tr', {}, headings)), h('tbody', {}, keys.map(row))),
    h(
      'p',
      {class: 'answers-below'},
      button(t('Save with my values'), () => choose('typed'), {id: 'keep-typed'}),
      button(t('Save with the newer values'), () => choose('current'), {id: 'keep-newer'}),
      button(t('Keep editing'), () => choose(null), {class: 'quiet', id: 'keep-editing'}),
    ),
  ]);
}
