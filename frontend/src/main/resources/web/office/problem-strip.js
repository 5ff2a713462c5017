// @ts-check
// One line above an operator's pages that names the shop's worst problem.

import {account, get, onSession} from '../shared/api.js';
import {fill, h} from '../shared/dom.js';
import {language, t} from '../shared/i18n.js';

export const PROBLEMS = '/v1/office/problems';

const LOOK_MILLIS = 20_000;
const CHANGED = 'problems-changed';

/** In German, the full stop after a day of the month ends no sentence. */
const AFTER_FIRST_SENTENCE = language === 'de' ? /(\D|[\d:]{3})\. .*/ : /(.)\. .*/;

/** Makes the strip look again now. */
export const problemsChanged = () => window.dispatchEvent(new Event(CHANGED));

/**
 * @param {HTMLElement} banner the strip goes below it
 * @param {(problem: Api<'ShopProblem'>) => boolean} isShown
 */
export function startProblemStrip(banner, isShown) {
  const strip = h('div', {id: 'problem-strip', role: 'status'});
  banner.after(strip);
  let shown = '';
  watchProblems(isShown, worst => {
    strip.className = worst ? `banner ${worst.isSerious ? 'bad' : 'warn'}` : '';
    if (shown !== `${worst?.text}${worst?.link}`) {
      shown = `${worst?.text}${worst?.link}`;
      fill(strip, worst && h('p', {}, `${worst.text} `, h('a', {href: '/office#/problems'}, worst.link)));
    }
  });
}

/**
 * @param {(problem: Api<'ShopProblem'>) => boolean} isShown
 * @param {(worst?: {text: string, link: string, isSerious: boolean}) => void} tell link is the text of a link to all problems
 */
export function watchProblems(isShown, tell) {
  /** @type {Api<'ShopProblem'>[]} */
  let known = [];
  const show = () => {
    const [worst, ...others] = account()?.role === 'OPERATOR' ? known.filter(isShown) : [];
    tell(worst && {text: worst.message.replace(AFTER_FIRST_SENTENCE, '$1.'), isSerious: worst.severity === 'SERIOUS',
      link: others.length === 0 ? t('See what to do') : t('See the {{number}} problems', {number: others.length + 1})});
  };
  // The banner says so if the shop does not answer, and the strip keeps what it last heard.
  const look = async () => {
    if (account()?.role === 'OPERATOR' && !document.hidden) {
      known = await get(PROBLEMS, {patience: 0}).then(answer => answer.problems, () => known);
    }
    show();
  };
  setInterval(look, LOOK_MILLIS);
  window.addEventListener(CHANGED, look);
  window.addEventListener('hashchange', show);
  document.addEventListener('visibilitychange', look);
  onSession(look);
  look();
}
