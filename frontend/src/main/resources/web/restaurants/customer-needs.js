// Decides which dishes and choices match a customer's filters: {diets, avoided}, two sets. Missing dietary or allergen
// information never counts as a match.

import {allergensOf, suitsDiet} from '../shared/dish-facts.js';
import {isSameFood} from './customer-sizes.js';

const BY_CHOICES = {one: 'has too few options marked as suitable', many: 'have too few options marked as suitable'};

/** Why a dish does not suit, in words for one dish and for many; null if it can be ordered so that it does. */
export function againstDish(dish, needs) {
  const lacksChoices = option => option.choices.filter(choice => !againstChoice(dish, option, choice, needs)).length < option.min;
  const hasNeeds = needs.diets.size + needs.avoided.size > 0;
  return against(dish.diet, allergensOf(dish), needs) ?? (hasNeeds && dish.options.some(lacksChoices) ? BY_CHOICES : null);
}

export const againstChoice = (dish, option, choice, needs) =>
  isSameFood(dish, option, choice) ? null : against(choice.diet, choice.allergens, needs);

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
