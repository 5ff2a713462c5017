// What a dish costs with its choices, and when it can be had. Pricing.java decides both; this file lets the pages say so before
// there is a quote. DishView.java writes the same texts for the shop that the server renders.

import {money, partLabel} from '../shared/format.js';
import {region, t} from '../shared/i18n.js';
import {localHours} from '../shared/opening.js';
import {wordsOf} from '../shared/search-words.js';

const SERVICES = ['DELIVERY', 'COLLECTION'];

/** Of one basket line, with those of its parts. */
export const CHOICES_MAX = 30;

/** The variants of a dish; empty if it has none. */
export const variantsOf = dish => dish.options.find(option => option.variants)?.choices ?? [];

/** The price of the dish, or of this variant of it, without extras. */
export function basePence(dish, variant, service) {
  const price = variant?.fullPrice ?? {pricePence: dish.pricePence, collectionPricePence: dish.rules?.collectionPricePence};
  return service === 'COLLECTION' ? price.collectionPricePence ?? price.pricePence : price.pricePence;
}

/** Case and accents in a variant's name do not matter. */
const isNameOf = (variant, name) => wordsOf(name).join(' ') === wordsOf(variant.name).join(' ');

/** HIGHER or AVERAGE for a dish that is half one pizza and half another; else undefined. */
export const halfPricing = dish => dish.options.find(option => option.half)?.half;

/** A half with its `pizza`, from which its price comes. Other choices stay as they are. */
export const withPizza = (menu, choice) => choice.rules?.halfOf ? {...choice, pizza: entryOf(menu, choice.rules.halfOf)?.dish} : choice;

/** A pizza's variant that has the name of this size. */
export const sizeOf = (pizza, size) => size && variantsOf(pizza).find(each => isNameOf(size, each.name));

/** What the chosen halves add to the price of their dish in this size; see ChosenHalves.java. */
function halvesPence(dish, choices, size, service) {
  const prices = choices.filter(choice => choice.pizza).map(({pizza}) => basePence(pizza, sizeOf(pizza, size), service));
  const average = Math.floor(prices.reduce((sum, pence) => sum + pence, 0) / prices.length / region.priceStep) * region.priceStep;
  return prices.length === 0 ? 0 : Math.max(0, (halfPricing(dish) === 'HIGHER' ? Math.max(...prices) : average) - basePence(dish, size, service));
}

/** What a choice adds to the price of this variant. A choice that is on one half has `side`: left or right. */
export function choicePence(choice, variant) {
  const {pricePence, pricesByVariant = {}} = choice.side ? choice.rules.halfPrice : choice;
  const prices = variant ? Object.entries(pricesByVariant) : [];
  return (prices.find(([name]) => name === variant.name) ?? prices.find(([name]) => isNameOf(variant, name)))?.[1] ?? pricePence;
}

/** The option with the choices that this variant has; see Menu.Option.forVariant(). Until a variant is chosen, it has all halves, and other choices that all variants have. */
export function optionFor(dish, option, variant) {
  const lacks = (one, choice) => choice.rules?.notWith?.some(name => isNameOf(one, name));
  const sizes = variant ? [variant] : variantsOf(dish);
  const choices = option.choices.filter(choice => option.variants || (option.half && !variant) || !sizes.some(one => lacks(one, choice)));
  return {...option, choices, min: choices.length === 0 && option.choices.length > 0 ? 0 : option.min};
}

/** "Any two pizzas" in a meal deal can always be the same pizza twice. */
export const mayRepeat = (option, choice) => Boolean(option.repeatable || choice.dish);

/** How often a choice can be taken. */
export const timesAllowed = (option, choice) => mayRepeat(option, choice) ? Math.min(option.max, choice.max ?? option.max) : 1;

/** What is selected at first: the owner's defaults, or what leaves nothing to choose, such as the chips of a meal deal. */
export const firstChoices = ({choices, min, max}) =>
  choices.length === 1 && min > 0 ? Array(min).fill(choices[0]) : choices.filter(choice => choice.rules?.preselected).slice(0, max);

/**
 * The choices of the dish as it usually comes; null if somebody has to choose.
 *
 * @param {object} [answer] a choice that somebody has made
 */
export function plainChoices(dish, answer = undefined) {
  const chosenIn = option => option.choices.includes(answer) ? [answer] : firstChoices(option);
  const variant = variantIn(dish, dish.options.flatMap(chosenIn));
  const options = dish.options.map(option => optionFor(dish, option, variant));
  const choices = options.flatMap(chosenIn);
  return options.every(option => chosenIn(option).length >= option.min) && !choices.some(choice => choice.soldOut || choice.dish || choice.rules?.halfOf) ? choices : null;
}

/** The variant among these choices; undefined if there is none. */
export const variantIn = (dish, choices) => choices.find(choice => variantsOf(dish).some(({id}) => id === choice.id));

/** The dish that a choice of a meal deal stands for, with the options that the deal asks for; see MealDeals.Part.asked(). */
export function partOf(menu, choice) {
  const dish = choice.dish && entryOf(menu, choice.dish.itemId)?.dish;
  if (!dish) {
    return null;
  }
  const variant = variantsOf(dish).find(({id}) => id === choice.dish.variantId);
  const halfPrice = each => each.rules?.halfPrice && {pricePence: choicePence({...each, side: 'left'}, variant)};
  const priced = each => variant ? {...each, pricePence: choicePence(each, variant), pricesByVariant: {}, rules: {...each.rules, halfPrice: halfPrice(each)}} : each;
  const options = (variant ? dish.options.filter(option => !option.variants).map(option => optionFor(dish, option, variant)) : dish.options)
    .map(option => ({...option, choices: option.choices.filter(each => !each.dish).map(priced)}));
  return {...dish, size: variant, diet: choice.diet ?? [], options: options.filter(option => option.choices.length > 0)};
}

const SIDES = [undefined, 'left', 'right'];

/**
 * The choices, each with `pence`: what it adds to the dish's price. The dearest choices of an option are its free ones, and of equal
 * prices the one that a quote lists first; see FreeChoices.java.
 */
export function charged(dish, choices) {
  const variant = variantIn(dish, choices);
  const priced = choices.map(choice => ({...choice, pence: choice === variant ? 0 : choicePence(choice, variant)}));
  for (const option of dish.options.filter(each => each.free)) {
    const place = choice => option.choices.findIndex(({id}) => id === choice.id);
    priced.filter(choice => place(choice) >= 0)
      .sort((a, b) => b.pence - a.pence || SIDES.indexOf(a.side) - SIDES.indexOf(b.side) || place(a) - place(b))
      .slice(0, option.free).forEach(choice => (choice.pence = 0));
  }
  return priced;
}

/** @param choices each portion of a deal's part can have `part`, from partOf(), and `own`, the choices for that dish */
export function unitPence(dish, choices, service) {
  const variant = variantIn(dish, choices);
  const ownPence = ({part, own}) => part ? unitPence(part, own, service) - basePence(part, null, service) : 0;
  return charged(dish, choices).reduce((sum, choice) => sum + choice.pence + ownPence(choice),
    basePence(dish, variant, service) + halvesPence(dish, choices, variant ?? dish.size, service));
}

export const choicesOf = ({options}) => options.flatMap(option => option.choices);

/** The id under which a basket line has a choice. */
const idOf = ({id, side}) => side ? `${id}@${side}` : id;

/** The choices with these ids of a basket line, as lineOf() takes them. A choice that is taken twice is there twice. */
export function chosenOf(menu, dish, ids, prefix = '') {
  const portion = (choice, index) => {
    const part = partOf(menu, choice);
    return part ? {...choice, part, own: chosenOf(menu, part, ids, `${index}/`)} : withPizza(menu, choice);
  };
  return choicesOf(dish).flatMap(choice => choice.rules?.halfPrice ? [choice, {...choice, side: 'left'}, {...choice, side: 'right'}] : [choice])
    .flatMap(choice => ids.flatMap((id, index) => id === prefix + idOf(choice) ? [portion(choice, index)] : []));
}

/** @type {(choices: any[]) => any[]} With the own choices of a meal deal's parts. */
export const withOwn = choices => choices.flatMap(choice => [choice, ...choice.own ?? []]);

/** @type {(choices: any[]) => any[]} Also with those parts, and with the pizzas of halves. */
export const withParts = choices => withOwn(choices).flatMap(choice => [choice, choice.pizza, choice.part]).filter(Boolean);

/** @type {(dish: any, chosen: any[]) => string[]} Those that the menu states. Only the server knows whether there can be others. */
export const allergensWith = (dish, chosen) => [...new Set([dish, ...withParts(chosen)].flatMap(each => each.allergens ?? []))].sort();

/** Such as "2 × Ham (left half)". */
export function sidedName(name, count, side) {
  const choice = count > 1 ? `${count} × ${name}` : name;
  return {left: t('{{choice}} (left half)', {choice}), right: t('{{choice}} (right half)', {choice})}[side] ?? choice;
}

/** What the basket says until a quote has the labels that the kitchen gets. */
export function namesOf(choices) {
  return choices.flatMap((choice, index) => {
    const same = choice.dish ? [choice] : choices.filter(other => idOf(other) === idOf(choice));
    const name = sidedName(choice.name, same.length, choice.side);
    const isFirst = choice.dish || choices.findIndex(other => idOf(other) === idOf(choice)) === index;
    return isFirst ? [partLabel({choice: name, choices: choice.own && namesOf(choice.own)})] : [];
  });
}

/** A line for the basket; see basket.js. The id of a part's own choice begins with the part's index. */
export const lineOf = (dish, choices, quantity) => ({
  itemId: dish.id, name: dish.name, number: dish.number,
  choices: [...choices.map(idOf), ...choices.flatMap(({own = []}, index) => own.map(each => `${index}/${idOf(each)}`))],
  choiceNames: namesOf(choices), isDeal: choices.some(choice => choice.dish),
  unitPence: unitPence(dish, choices, 'DELIVERY'), collectionPence: unitPence(dish, choices, 'COLLECTION'), quantity});

/** The lowest price with the choices that are required, after "from" if other such choices cost more. */
export function priceText(dish, service) {
  const left = choices => choices.some(choice => !choice.soldOut) ? choices.filter(choice => !choice.soldOut) : choices;
  const variants = left(variantsOf(dish));
  const required = variant => dish.options.filter(option => option.min > 0 && !option.variants).map(option => optionFor(dish, option, variant));
  const totals = order => (variants.length > 0 ? variants : [null]).map(variant => required(variant).reduce((sum, option) => sum + left(option.choices)
    .flatMap(choice => Array(Math.min(option.min, timesAllowed(option, choice))).fill(choicePence(choice, variant)))
    .sort(order).slice(0, option.min).sort((a, b) => b - a).slice(option.free ?? 0).reduce((a, b) => a + b, 0), basePence(dish, variant, service)));
  const lowest = Math.min(...totals((a, b) => a - b));
  return Math.max(...totals((a, b) => b - a)) > lowest || halfPricing(dish) ? t('from {{price}}', {price: money(lowest)}) : money(lowest);
}

/**
 * Whether a meal deal consists only of the dishes that its steps name. As in a quote, a deal that can cost more than those is taken
 * to contain something else too.
 *
 * @param dishOf (id) => a dish of the menu, or undefined
 */
export function isOnlyParts(deal, dishOf) {
  const steps = deal.options.filter(option => option.min > 0 || option.choices.some(choice => choice.dish));
  const worth = ({dish: named, pricePence}, service) => {
    const part = named && dishOf(named.itemId);
    return part ? basePence(part, variantsOf(part).find(variant => variant.id === named.variantId), service) - pricePence : -Infinity;
  };
  const leastWorth = (step, service) => {
    const least = Math.min(...step.choices.map(choice => worth(choice, service)));
    return least * (least < 0 ? step.max : step.min);
  };
  return !halfPricing(deal) && steps.some(step => step.min > 0 && step.choices.length > 0)
    && SERVICES.every(service => basePence(deal, null, service) <= steps.reduce((sum, step) => sum + leastWorth(step, service), 0));
}

/** The dish with this id and its heading, as {category, dish}; undefined if the menu has none. */
export function entryOf(menu, itemId) {
  const category = menu.categories.find(({items}) => items.some(dish => dish.id === itemId));
  return category && {category, dish: category.items.find(dish => dish.id === itemId)};
}

/** The limits of the heading and of the dish, each with hours or services. An order must satisfy all of them. */
export const limitsOf = ({category, dish}) => [category.availability, dish.rules?.availability].filter(Boolean);

/** The services for which a dish can be ordered, delivery first. Never empty, so that every dish has a price. */
export function servicesOf(entry, restaurant) {
  const offered = SERVICES.filter(service => [restaurant, ...limitsOf(entry)].every(({services}) => services?.includes(service) ?? true));
  return offered.length > 0 ? offered : SERVICES;
}

/** The weekly hours of the basket's dishes, and of the dishes in its meal deals. */
export function hoursOfLines(menu, lines) {
  const entries = lines.flatMap(({itemId, choices}) => {
    const entry = entryOf(menu, itemId);
    const parts = entry?.dish.options.flatMap(option => option.choices).filter(choice => choices.includes(choice.id)) ?? [];
    return [entry, ...parts.map(part => part.dish?.itemId ?? part.rules?.halfOf).filter(Boolean).map(id => entryOf(menu, id))];
  });
  return entries.filter(Boolean).flatMap(limitsOf).filter(limit => limit.hours).map(limit => ({week: limit.hours}));
}

/** Such as "Mon–Fri 12:00–14:00 · Collection only"; empty without limits. Daily hours name no days, because the restaurant may close on some. */
export const limitText = ({line, services} = {}) =>
  [line && localHours(line.replace(/^Mon-Sun /, '')).replaceAll('-', '–'), services && (services.includes('DELIVERY') ? t('Delivery only') : t('Collection only'))].filter(Boolean).join(' · ');

/** The limits of a dish, and whether it is for adults only. */
export const rulesText = (dish, limits) => [...limits.map(limitText), dish.rules?.adultsOnly && t('{{age}}+ only', {age: region.adultAge})].filter(Boolean).join(' · ');

/** The same for an entry of the menu, with the limits of its heading; empty without an entry. */
export const rulesOf = entry => entry ? rulesText(entry.dish, limitsOf(entry)) : '';
