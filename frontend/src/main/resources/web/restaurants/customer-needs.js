// Which dishes and choices suit a customer's needs: {diets, avoided}, two sets. What nobody has stated suits no need.

import {allergensOf, suitsDiet} from '../shared/dish-facts.js';
import {isSameFood} from './customer-sizes.js';

const BY_CHOICES = {one: 'has too few choices that are stated to suit you', many: 'have too few choices that are stated to suit you'};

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
    return {one: 'does not state its allergens', many: 'do not state their allergens'};
  }
  if ([...diets].some(wanted => !suitsDiet(diet, wanted))) {
    const named = [...diets].sort().join(' and ');
    return {one: `is not marked ${named}`, many: `are not marked ${named}`};
  }
  return null;
}
