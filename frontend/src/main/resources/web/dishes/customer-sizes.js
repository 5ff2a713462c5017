// Distinguishes sizes from other choices, as DishSizeDetector.java does for quotes; MenuFiltersTest checks that the two agree.
// A dish's dietary and allergen information applies to all its sizes.

import {sizes} from '../shared/i18n.js';
import {wordsOf} from '../shared/search-words.js';

const AMOUNT = new RegExp(`(^|[^\\p{L}\\d])(${sizes.amount})(?![\\p{L}\\d])`, 'gu');

export const isSameFood = (dish, option, choice) => !choice.diet && !choice.allergens?.length && isAmount(choice.name) && isSize(dish, option);

const isAmount = name => /^[\s(),/-]*$/.test(name.toLowerCase().replaceAll('”', '"').replace(AMOUNT, '$1'));

function isSize(dish, option) {
  const words = wordsOf(option.name);
  const allowed = [...sizes.sizeWords, ...sizes.asking, ...wordsOf(dish.name)];
  return option.min === 1 && option.max === 1 && words.some(word => sizes.sizeWords.includes(word)) && words.every(word => allowed.includes(word));
}
