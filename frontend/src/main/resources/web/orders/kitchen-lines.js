// @ts-check
// An order's dishes in the words that the cook reads. The board, its totals and the tickets all show these.

import {dishName, partLabel, typed} from '../shared/format.js';
import {t} from '../shared/i18n.js';

/**
 * @typedef {Api<'QuotedLine'>} Line
 * @typedef {{text: string, isKey: boolean, count?: number, number?: string, adultsOnly?: boolean, own: string[], menuName?: string}} KitchenChoice
 *   A key choice is a variant, or a dish of a meal deal. Only such a dish has a count, a number and choices of its own.
 * @typedef {{number?: string, name: string, menuName?: string, choices: KitchenChoice[]}} KitchenDish
 *   menuName is what the customer has ordered, if the kitchen has another name for it.
 */

/** @type {(line: Line) => KitchenDish} */
export function kitchenDish(line) {
  const {number, name} = line.kitchen ?? {};
  return {number, name: name ? typed(name) : dishName(line), menuName: name && dishName(line), choices: line.choices.flatMap((_, index) => kitchenChoice(line, index))};
}

/** @type {(line: Line, index: number) => KitchenChoice[]} Only a meal deal's equal dishes are added up. The choice for such a dish need not name it. */
function kitchenChoice({choices, variant, parts = [], kitchen}, index) {
  const label = choices[index];
  const place = parts.findIndex(each => partLabel(each) === label);
  if (place < 0) {
    const text = kitchen?.choices?.[index] ?? label;
    return [{text: typed(text), isKey: label === variant, own: [], menuName: text === label ? undefined : typed(label)}];
  }
  if (choices.indexOf(label) < index) {
    return [];
  }
  const {name, choice, choices: own = [], adultsOnly} = parts[place];
  const named = kitchen?.parts?.[place];
  const text = named?.name ? typed(named.name) : choice.includes(name) ? typed(choice) : `${typed(name)} (${typed(choice)})`;
  const isRenamed = named?.name || named?.choices?.some((each, at) => each !== own[at]);
  return [{text, isKey: true, count: choices.filter(each => each === label).length, number: named?.number, adultsOnly, own: (named?.choices ?? own).map(typed),
    menuName: isRenamed ? typed(label) : undefined}];
}

/** @type {(choice: KitchenChoice, quantity: number) => string} For a dish of a meal deal, the count is that of all the line's portions. */
export const countPrefix = ({count}, quantity) => count ? `${count * quantity} × ` : '';

/** @type {(choice: KitchenChoice, quantity: number) => string} Keeps the cook from multiplying that count again. */
export const perMeal = ({count}, quantity) => count && quantity > 1 ? t('({{number}} per meal)', {number: count}) : '';

/** @type {(dish: {name: string, number?: string}) => string} The number follows the name, because after "2 ×" it would read as a quantity. */
export const numbered = ({name, number}) => number ? `${name} #${number}` : name;

/** @type {(line: Line) => string} A line without its quantity, for use in a sentence. */
export function kitchenText(line) {
  const dish = kitchenDish(line);
  const choices = dish.choices.map(choice => {
    const name = numbered({name: choice.text, number: choice.number});
    const each = perMeal(choice, line.quantity);
    return [each ? `${name} ${each}` : countPrefix(choice, 1) + name, ...choice.own].join(' + ');
  });
  return `${numbered(dish)}${dish.menuName ? ` · ${dish.menuName}` : ''}${choices.length > 0 ? ` (${choices.join(', ')})` : ''}`;
}
