// Distinguishes sizes from other choices, as Sizes.java does for quotes; MenuFiltersTest checks that the two agree. A dish's
// dietary and allergen information applies to all its sizes.

import {wordsOf} from '../shared/search-words.js';

const AMOUNT = new RegExp('(^|[^\\p{L}\\d])('
  + '(extra |x)?(small|medium|large|regular|standard|single|double|half|full|whole|mini|kids|pint|half pint|glass|bottle|can|mug|cup|bowl|plate|portion|slice)'
  + '|\\d+([.,]\\d+)?\\s?("|\'\'|in|inch|inches|cm|ml|cl|l|g|kg|oz|pieces|pcs)|s|m|l|xx?l|big|family|size'
  + '|junior|senior|sénior|m[eé]ga|maxi|normale?|normaal|petite?|moyen(ne)?|grande?|géante?|familiale?|demie?|simple|triple|verre|bouteille|taille'
  + '|klein|mittel|gro(ß|ss)|familie|glas|flasche|middel|groot|fles|[0-9]+ ?(pièces|stück|stuks|piezas)|pequeñ[oa]|median[oa]|medi[oa]|enter[oa]|familiar|ración|tapa|copa|botella|piccol[oa]|[小中大並]|[小並大特]盛り?|[sml]サイズ)(?![\\p{L}\\d])', 'gu');
const SIZE_WORDS = ['size', 'sizes', 'portion', 'portions', 'taille', 'grosse', 'maat', 'formaat', 'tamano'];
const ASKING = ['choose', 'select', 'pick', 'a', 'your', 'of'];

export const isSameFood = (dish, option, choice) => !choice.diet && !choice.allergens?.length && isAmount(choice.name) && isSize(dish, option);

const isAmount = name => /^[\s(),/-]*$/.test(name.toLowerCase().replaceAll('”', '"').replace(AMOUNT, '$1'));

function isSize(dish, option) {
  const words = wordsOf(option.name);
  const allowed = [...SIZE_WORDS, ...ASKING, ...wordsOf(dish.name)];
  return option.min === 1 && option.max === 1 && words.some(word => SIZE_WORDS.includes(word)) && words.every(word => allowed.includes(word));
}
