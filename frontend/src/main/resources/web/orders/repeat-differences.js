// @ts-check
// Says how a repeated order differs from the earlier one, for the customer and for staff on the telephone.

import {allergensWith, chosenOf} from '../dishes/dish-terms.js';
import {factsText} from '../shared/dish-facts.js';
import {dishName, money} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {linePence} from './basket.js';

/**
 * The names of the dishes that are left out, and a sentence for each other difference.
 *
 * @param {Api<'Order'>} order the earlier one
 * @param {Api<'Basket'>} basket as the server repeats it
 * @param {{name: string, choices: string[]}[]} lines the basket's lines that the page's own menu has, which can be newer
 * @param {Map<string, any>} dishes of that menu, by their ids
 * @param {Api<'Menu'>} menu
 */
export function differencesOf(order, {request, missing, renamed = []}, lines, dishes, menu) {
  const asked = (request.lines ?? []).filter(line => dishes.has(line.itemId));
  const earlier = order.lines.filter(old => asked.some(line => line.itemId === old.itemId));
  const gone = [...order.lines.filter(line => !dishes.has(line.itemId)), ...missing.filter(each => !each.choice)];
  const sentences = [
    ...missing
      .filter(each => each.choice)
      .map(({name, choice}) => t('{{dish}}: the choice “{{choice}}” could not be kept.', {dish: name, choice})),
    ...renamed.map(({dish, before, now}) =>
      dish ? t('{{dish}}: “{{before}}” is now “{{now}}”.', {dish, before, now}) : t('“{{before}}” is now “{{now}}”.', {before, now}),
    ),
    ...asked.flatMap(({itemId, choices = []}, index) => {
      const {name, allergens, knownAllergens} = earlier[index];
      const before = allergens ?? knownAllergens?.contains ?? [];
      const dish = dishes.get(itemId);
      const now = allergensWith(dish, chosenOf(menu, dish, choices));
      const hasMore = now.some(word => !before.includes(word));
      return hasMore ? t('{{dish}} has other allergens now. {{facts}}.', {dish: name, facts: factsText(null, now)}) : [];
    }),
    ...lines
      .filter((line, index) => line.choices.length < (asked[index].choices ?? []).length)
      .map(({name}) => t('{{dish}} has just changed on the menu. Check its choices.', {dish: name})),
  ];
  return {gone: [...new Set(gone.map(each => each.name))], sentences: [...new Set(sentences)]};
}

/**
 * A sentence for each dish whose price may have changed. An order does not keep the prices of its choices, so a line that has lost one
 * always gets both prices: its total can stay or fall although the dish has become dearer.
 *
 * @param {Api<'Order'>} order the earlier one
 * @param {Api<'Basket'>} basket as the server repeats it
 * @param {any[]} lines as for differencesOf(), in the order's sequence
 */
export function newPricesOf(order, {missing}, lines) {
  const earlier = order.lines.filter(old => lines.some(line => line.itemId === old.itemId));
  return lines.flatMap((line, index) => {
    const old = earlier[index];
    const pence = linePence(line, order.service);
    const words = {dish: dishName(line), price: money(pence), before: money(old.unitPricePence)};
    const lost = lostChoices(old, line.choices, missing);
    if (lost.length > 0) {
      return t('{{dish}} is now {{price}} without “{{choices}}” (last time {{before}} with everything you chose).', {
        ...words,
        choices: lost.join(', '),
      });
    }
    return pence === old.unitPricePence ? [] : t('{{dish}} is now {{price}} (last time {{before}}).', words);
  });
}

/**
 * The server names a lost choice by its dish, and another line of that dish can have kept it.
 *
 * @param {Api<'Order'>['lines'][number]} old
 * @param {string[]} keptIds one for each time that a choice is taken
 * @param {Api<'Basket'>['missing']} missing
 */
function lostChoices({itemId, choices, parts = [], selections}, keptIds, missing) {
  const ordered = selections?.flatMap(it => [it, ...(it.own ?? [])]).reduce((sum, it) => sum + it.quantity, 0);
  const labels = ordered === keptIds.length ? [] : [...choices, ...parts.flatMap(part => part.choices ?? [])];
  return [...new Set(labels)].filter(label => missing.some(it => it.itemId === itemId && it.choice === label));
}
