// @ts-check
// Counts what is still to be cooked across all orders, so that a cook can put five pizzas into the oven at once.

import {fill, h} from '../shared/dom.js';
import {typed} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {nameMark, numberMark, sharedMark} from './cards.js';
import {kitchenDish, numbered} from './kitchen-lines.js';

/** @typedef {{name: string, number?: string, count: number, menuName?: string, isChoice?: boolean, isShared?: boolean}} Portions menuName is there if the name is the kitchen's own */

/**
 * A deal names the size of a part after the dish, as in "Margherita (Large)".
 *
 * @param {{name: string, choice: string}} part
 */
const withSize = ({name, choice}) => choice.includes(`${name} (`) ? choice.slice(choice.indexOf(`${name} (`)) : name;

/** @type {(text: string, menuName?: string) => Portions} A choice that was taken twice reads "2 × Cheese", also inside the marks of typed(). */
function portionsOfChoice(text, menuName) {
  const times = /^(\u2068?)(\d+) × /;
  return {name: text.replace(times, '$1'), count: Number(times.exec(text)?.[2] ?? 1), menuName, isChoice: true};
}

/**
 * What one portion of a line needs: its dish, the dishes of a meal deal, and the choices for them, such as rice or chips.
 *
 * @param {Api<'QuotedLine'>} line
 * @return {Portions[]}
 */
function portionsOf(line) {
  const {name, number, menuName, choices} = kitchenDish(line);
  const variant = choices.find(choice => choice.isKey && !choice.count);
  const own = {name: variant ? `${name} (${variant.text})` : name, number, count: 1, menuName};
  const parts = (line.parts ?? []).flatMap((part, index) => {
    const named = line.kitchen?.parts?.[index];
    const itsChoices = (part.choices ?? []).map((label, at) => {
      const text = named?.choices?.[at] ?? label;
      return portionsOfChoice(typed(text), text === label ? undefined : label);
    });
    return part.removed ? [] : [{name: typed(named?.name ?? withSize(part)), number: named?.number, count: 1, menuName: named?.name && part.name}, ...itsChoices];
  });
  // A burger meal names only its side and its drink, and keeps the rest of its price for the burger.
  const isOnlyParts = parts.length > 0 && (line.parts ?? []).reduce((sum, part) => sum + part.sharePence, 0) >= line.unitPricePence;
  return [...isOnlyParts ? [] : [own], ...parts, ...choices.filter(choice => !choice.isKey).map(choice => portionsOfChoice(choice.text, choice.menuName))];
}

/** Returns an element with show(orders), and markCut(), which shows whether more totals follow than fit. */
export function cookingTotals() {
  const element = h('ul', {class: 'plain totals', id: 'to-cook', 'aria-label': t('To cook'), tabindex: 0});
  /** @param {import('../shared/stations.js').StationOrder[]} orders */
  const show = orders => {
    /** @type {Map<string, Portions>} */
    const totals = new Map();
    for (const line of orders.flatMap(order => order.test ? [] : order.lines).filter(each => each.quantity > 0)) {
      for (const each of portionsOf(line)) {
        const key = `${numbered(each)} ${Boolean(line.isShared)}`;
        totals.set(key, {...each, isShared: line.isShared, count: (totals.get(key)?.count ?? 0) + each.count * line.quantity});
      }
    }
    const sorted = [...totals.values()].sort((one, other) => other.count - one.count || Number(one.isChoice ?? 0) - Number(other.isChoice ?? 0)
      || numbered(one).localeCompare(numbered(other)));
    fill(element, sorted.map(({name, number, count, menuName, isShared}) => h('li', {}, h('strong', {}, `${count} ×`), ' ', nameMark(name, menuName), numberMark(number), isShared && sharedMark())));
  };
  const markCut = () => element.classList.toggle('cut', element.scrollHeight - element.scrollTop > element.clientHeight + 2);
  return Object.assign(element, {show, markCut});
}
