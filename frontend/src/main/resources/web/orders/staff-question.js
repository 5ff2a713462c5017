// @ts-check
// Asks the one question that a dish needs, such as "Rice or chips?", so that the answer adds the dish.

import {firstChoices, lineOf, plainChoices} from '../dishes/dish-terms.js';
import {button, choiceOf, h} from '../shared/dom.js';
import {money} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {linePence} from './basket.js';

/**
 * @typedef {Api<'Menu'>['categories'][number]['items'][number]} Dish
 * @typedef {ReturnType<typeof lineOf>} Line
 * @typedef {{name: string, answers: {id: string, name: string, line: Line | null}[]}} Question an answer without a line is sold out
 */

/** @type {(dish: Dish) => Question | null} Null if the dish needs more than one answer. */
export function onlyQuestion(dish) {
  const [option, another] = dish.options.filter(each => firstChoices(each).length < each.min);
  if (!option || another || option.max !== 1) {
    return null;
  }
  const answers = option.choices.map(choice => ({choice, all: plainChoices(dish, choice)}));
  return answers.every(({choice, all}) => choice.soldOut || all?.includes(choice))
    ? {name: option.name, answers: answers.map(({choice: {id, name}, all}) => ({id, name, line: all && lineOf(dish, all, 1)}))} : null;
}

/**
 * @param {Dish} dish
 * @param {Question} question
 * @param {string} service whose prices are shown
 * @return {Promise<Line | 'more' | null>} 'more' if staff want all of the dish's options; null if they go back
 */
export const answerTo = (dish, {name, answers}, service) => choiceOf('only-question', dish.name, (/** @type {(line: Line | 'more' | null) => void} */ choose) => [
  h('p', {class: 'tenders', role: 'group', 'aria-label': name}, answers.map(answer => button(
    [answer.name, h('small', {}, answer.line ? money(linePence(answer.line, service)) : t('Sold out'))], () => choose(answer.line), {value: answer.id, disabled: !answer.line}))),
  h('p', {class: 'actions'}, button(t('All options'), () => choose('more'), {class: 'quiet', id: 'all-options'}), button(t('Back'), () => choose(null), {class: 'quiet'}))]);
