// Decides which dishes and choices match a customer's filters: {diets, avoided}, two sets. Missing dietary or allergen
// information never counts as a match.

import {allergensOf, suitsDiet} from '../shared/dish-facts.js';
import {isSameFood} from './customer-sizes.js';
import {entryOf, isOnlyParts, variantsOf} from './dish-terms.js';

const BY_CHOICES = {one: 'has no suitable option available', many: 'have no suitable option available'};

/** Why a dish does not suit, in words for one dish and for many; null if it can be ordered so that it does. */
export function againstDish(dish, needs, menu) {
  const suits = option => choice => !choice.soldOut && !againstChoice(dish, option, choice, needs);
  // A meal deal can have the same dish several times.
  const lacksChoices = option => option.choices.filter(suits(option)).reduce((sum, choice) => sum + (choice.dish ? option.min : 1), 0) < option.min;
  const whyNot = isJudgedByParts(dish, menu) ? null : against(dish.diet, allergensOf(dish), needs);
  if (needs.diets.size + needs.avoided.size > 0 && dish.options.some(lacksChoices)) {
    return whyNot ?? BY_CHOICES;
  }
  // Each variant states everything, so one that suits is enough.
  return variantsOf(dish).length > 0 ? null : whyNot;
}

/** Whether the dish is a meal deal with no diets or allergens but those of its dishes. */
const isJudgedByParts = (dish, menu) => dish.diet.length === 0 && isOnlyParts(dish, id => entryOf(menu, id)?.dish)
  && dish.allergens.every(allergen => dish.options.some(option => option.min > 0 && option.choices.every(choice => choice.allergens?.includes(allergen))));

export const againstChoice = (dish, option, choice, needs) =>
  !option.variants && !choice.dish && isSameFood(dish, option, choice) ? null : against(choice.diet, choice.allergens, needs);

function against(diet, allergens, {diets, avoided}) {
  if (allergens?.some(allergen => avoided.has(allergen))) {
    const named = [...avoided].sort().join(' or ');
    return {one: `contains ${named}`, many: `contain ${named}`};
  }
  if (avoided.size > 0 && !allergens) {
    return {one: 'has no allergen information', many: 'have no allergen information'};
  }
  if ([...diets].some(wanted => !suitsDiet(diet, wanted))) {
    const named = [...diets].sort().join(' and ');
    return {one: `is not marked ${named}`, many: `are not marked ${named}`};
  }
  return null;
}
