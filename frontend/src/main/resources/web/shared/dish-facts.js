// Describes a dish's dietary and allergen information. "Not stated" must never look like "none".

import {h} from './dom.js';
import {capital} from './format.js';
import {region, t, tParts} from './i18n.js';
import {dial} from './phone.js';
import {read, write} from './store.js';

export const DIETS = ['vegetarian', 'vegan', 'halal', 'kosher'];

/** The allergens that owners in this country state. "None" claims nothing about others. */
export const ALLERGENS = region.allergens;
export const NO_ALLERGENS = t('None of the {{number}} allergens', {number: ALLERGENS.length - region.addedAllergens.length});

const DIET_NAMES = {vegetarian: t('vegetarian'), vegan: t('vegan'), halal: t('halal'), kosher: t('kosher')};
const DIET_OPTIONS = {vegetarian: t('Vegetarian option'), vegan: t('Vegan option'), halal: t('Halal option'), kosher: t('Kosher option')};
const ALLERGEN_NAMES = {
  celery: t('celery'), gluten: t('gluten'), crustaceans: t('crustaceans'), eggs: t('eggs'), fish: t('fish'), lupin: t('lupin'), milk: t('milk'),
  molluscs: t('molluscs'), mustard: t('mustard'), nuts: t('nuts'), peanuts: t('peanuts'), sesame: t('sesame'), soya: t('soya'), sulphites: t('sulphites'),
  buckwheat: t('buckwheat'), cashews: t('cashews'), crab: t('crab'), shrimp: t('shrimp'), walnuts: t('walnuts'), wheat: t('wheat'),
};

/** As it is written inside a sentence. DietWords.java has the same names. */
export const dietName = diet => DIET_NAMES[diet] ?? diet;
export const allergenName = allergen => ALLERGEN_NAMES[allergen] ?? allergen;

export const allergenList = allergens => allergens.map(allergenName).join(', ');

let isInKitchen = false;

/** For the kitchen's page, whose reader cannot ask the restaurant. */
export function speakToTheKitchen() {
  isInKitchen = true;
}

/** The allergens of a dish on a menu; null if nobody has stated them. */
export const allergensOf = dish => (dish.allergensStated ?? dish.allergens.length > 0) ? dish.allergens : null;

/**
 * @param diet a list, or nothing if it is not stated
 * @param allergens a list, or nothing if they are not all stated
 * @param unstated what to say then
 */
export const facts = (diet, allergens, unstated = t('Allergens: ask the restaurant')) => warned(factsText(diet, allergens), !allergens && unstated);

export const warned = (stated, warning) => h('span', {class: 'facts soft small'}, stated, warning && h('span', {class: 'caveat'}, stated && ' · ', h('span', {class: 'ask'}, warning)));

/** "Vegan" says "vegetarian" too. */
const dietText = diet => diet.filter(each => each !== 'vegetarian' || !diet.includes('vegan')).map(dietName).map(capital).join(', ');

/** Only what is stated. Whoever shows this must warn of what is not. */
export const factsText = (diet, allergens) =>
  [diet && dietText(diet), allergens && (allergens.length ? t('Contains {{allergens}}', {allergens: allergenList(allergens)}) : NO_ALLERGENS)].filter(Boolean).join(' · ');

/**
 * The facts of a quote's or an order's line. An extra that states nothing does not hide the allergens that are known. A line that no
 * server has seen has only `someAllergens`.
 */
export function lineFacts({diet, allergens, knownAllergens: known, someAllergens}, phone) {
  if (someAllergens) {
    return warned(factsText(null, someAllergens.length > 0 && someAllergens), t('Allergens not checked yet'));
  }
  if (!known) {
    return facts(diet, allergens, askBy(phone));
  }
  const names = known.notStatedFor.join(', ');
  return warned(factsText(diet, known.contains), isInKitchen ? t('Allergens not stated for {{names}}', {names})
    : phone ? tParts('Ask the restaurant about {{names}}: {{phone}}', {names, phone: call(phone)}) : t('Ask the restaurant about {{names}}', {names}));
}

/** What holds for all variants and required choices of a dish on a menu, and what holds for only some. */
export function dishFactsText(dish) {
  const required = dish.options.filter(option => option.min > 0 && !option.variants).map(option => option.choices.filter(choice => !choice.dish)).filter(choices => choices.length > 0);
  const some = [...new Set([...dish.someVariantsContain ?? [], ...required.flat().flatMap(choice => choice.allergens ?? [])])].filter(each => !dish.allergens.includes(each)).sort();
  const isStated = allergensOf(dish) !== null;
  const variants = dish.options.find(option => option.variants)?.choices ?? [];
  // A choice that states no diet counts against one only if it adds an allergen.
  const keeps = diet => choice => choice.diet ? suitsDiet(choice.diet, diet) : !choice.allergens?.length;
  const always = DIETS.filter(diet => suitsDiet(dish.diet, diet) && required.flat().every(keeps(diet)));
  const diets = DIETS.filter(diet => !always.includes(diet) && [dish, ...variants].some(each => each.diet?.includes(diet)) && required.every(choices => choices.some(keeps(diet))));
  return [
    factsText(always, dish.allergens.length > 0 || (isStated && some.length === 0) ? dish.allergens : null),
    some.length > 0 && t('Some options contain {{allergens}}', {allergens: allergenList(some)}),
    !isStated && dish.allergens.length + some.length > 0 && t('Other allergens not stated'),
    ...diets.map(diet => DIET_OPTIONS[diet]),
  ].filter(Boolean).join(' · ');
}

/** The same with a warning of what is not stated. */
export const dishFacts = (dish, unstated) => warned(dishFactsText(dish), !allergensOf(dish) && unstated);

/** What vegans eat suits vegetarians, too. */
export const suitsDiet = (stated, diet) => Boolean(stated?.includes(diet) || (diet === 'vegetarian' && stated?.includes('vegan')));

/** What a choice adds to its dish; nothing if it states nothing. A vegan sauce does not make a sausage vegan. */
export function added(dish, choice) {
  if (!choice.diet && !choice.allergens) {
    return null;
  }
  const {allergens} = choice;
  const diet = (choice.diet ?? []).filter(each => suitsDiet(dish.diet, each));
  return h('span', {class: 'facts soft small'}, diet.length > 0 && `${dietText(diet)} · `,
    !allergens ? (isInKitchen ? t('allergens not stated') : t('allergens: ask the restaurant'))
      : allergens.length ? t('adds {{allergens}}', {allergens: allergenList(allergens)}) : t('adds no allergens'));
}

/** A warning that what a dish states need not hold with its choices; nothing if there is no doubt. */
export function aloneHint(dish) {
  const statesAny = dish.diet.length > 0 || allergensOf(dish) !== null;
  const isOpen = dish.options.some(option => !option.variants && option.choices.some(choice => !choice.dish && (!choice.diet || !choice.allergens)));
  return statesAny && isOpen && h('p', {class: 'hint'}, t('Options may add allergens or change the diet.'));
}

/** A longer text is more than one number, and may not fit into a line. */
const ONE_NUMBER_CHARS = 20;

/** A link that calls the number, or only the text if it has none. */
export const call = phone => h(dial(phone, region.callingCode) ? 'a' : 'span', {href: dial(phone, region.callingCode), class: phone.length <= ONE_NUMBER_CHARS && 'unbroken'}, phone);

/** A paragraph with that link; nothing without a number. */
export const callLine = (phone, attributes = {}) => phone && h('p', attributes, tParts('Call the restaurant: {{phone}}', {phone: call(phone)}));

/** Tells customers to ask, and where if the restaurant has given its number. */
export const askBy = phone => isInKitchen ? t('Allergens not stated') : [t('Allergens: ask the restaurant'), phone && [', ', call(phone)]];

/** What the customer filters menus by. It tells of health and faith, so it lasts only as long as the tab. */
export const needs = keptNeeds();

function keptNeeds() {
  const {diets, avoided} = read('needs') ?? {};
  return {diets: new Set(diets), avoided: new Set(avoided)};
}

export const keepNeeds = () => write('needs', {diets: [...needs.diets], avoided: [...needs.avoided]});
