// @ts-check
// Describes a basket's line as a quote would, so that the board and the ticket read the same without a connection. SelectionLabels.java
// and ChosenParts.java do this on the server, and CounterPricesTest compares the two.

import {allergensWith, chosenOf, entryOf, optionFor, sidedName, variantIn, withOwn, withParts} from '../dishes/dish-terms.js';
import {allergensOf} from '../shared/dish-facts.js';
import {partLabel} from '../shared/format.js';

/** @typedef {import('./staff-kitchen-names.js').KitchenNames} KitchenNames */
/** @typedef {Api<'Option'>} Option */

/** Under such a group, "Onions" does not mean onions on all of the dish. */
const CHANGES_MEANING = new RegExp('(^|\\P{L})(without|remove|no|left|right|half|ohne|entfernen|links|linke|rechts|rechte|hälfte|zonder|weglaten'
  + '|(linker|rechter)?helft|sans|retirer|gauche|droite|moitié|sin|quitar|izquierda|derecha|mitad)($|\\P{L})', 'iu');
/** These say nothing without their question. */
const UNCLEAR = /^(yes|no|ja|nein|nee|oui|non|sí|si|regular|normale?|standard|normaal|standaard|estándar)$/i;

/** @type {(line: {itemId: string, choices: string[]}, menu: Api<'Menu'>, names: KitchenNames) => object} What addUp() needs besides the basket's line. */
export function described(line, menu, names) {
  const dish = entryOf(menu, line.itemId)?.dish;
  if (!dish) {
    return {...line, someAllergens: []};
  }
  const chosen = chosenOf(menu, dish, line.choices);
  const all = [dish, ...withParts(chosen)];
  // Only the server knows what choices do to a dish's allergens and diets.
  const known = line.choices.length === 0 ? {allergens: allergensOf(dish), diet: dish.diet} : {someAllergens: allergensWith(dish, chosen)};
  const facts = {adultsOnly: all.some(each => each.rules?.adultsOnly) || undefined, ...known};
  const worded = wordsFor(dish, chosen, names);
  const parts = worded.flatMap(({part}) => part ?? []);
  const kitchen = orNone({number: dish.number, name: names(dish.id), choices: kitchenLabels(worded),
    parts: parts.some(part => part.kitchen) ? parts.map(part => part.kitchen ?? {}) : undefined});
  // A choice that has left the menu since it was sold must still reach the cook.
  const isWhole = withOwn(chosen).length === line.choices.length;
  return isWhole ? {...line, ...facts, choiceNames: worded.map(({label}) => label), variant: variantIn(dish, chosen)?.name, parts: parts.map(part => part.quoted), kitchen}
    : {...line, ...facts, kitchen: orNone({number: dish.number, name: names(dish.id)})};
}

/** @type {(words: object) => object | undefined} */
const orNone = words => Object.values(words).some(Boolean) ? words : undefined;

/** @typedef {{label: string, forKitchen: string, part?: {quoted: object, kitchen?: object}}} Worded */

/** @type {(worded: Worded[]) => string[] | undefined} None if they would only repeat the customer's. */
const kitchenLabels = worded => worded.some(({label, forKitchen}) => label !== forKitchen) ? worded.map(({forKitchen}) => forKitchen) : undefined;

/** @type {(dish: any, chosen: any[], names: KitchenNames) => Worded[]} In the menu's order. Within an option, toppings on one half come last. */
function wordsFor(dish, chosen, names) {
  /** @type {Option[]} */
  const options = dish.options.map((/** @type {Option} */ option) => optionFor(dish, option, variantIn(dish, chosen)));
  /** @param {any} choice */
  const kitchenNameOf = choice => names(dish.id, choice.id) ?? (choice.rules?.halfOf && names(choice.rules.halfOf));
  return options.flatMap(option => [undefined, 'left', 'right'].flatMap(side => option.choices.flatMap(({id}) => {
    const same = chosen.filter(choice => choice.id === id && choice.side === side);
    return (same[0]?.part ? same : same.slice(0, 1)).map(choice => {
      const {part, pizza} = choice;
      const label = labeller(options, option, choice, part ? 1 : same.length, kitchenNameOf);
      if (!part) {
        return {label: label(), forKitchen: label(kitchenNameOf(choice) ?? null, pizza?.number)};
      }
      const own = wordsFor(part, choice.own, names);
      const name = kitchenNameOf(choice) ?? partName(part, names) ?? null;
      const quoted = {itemId: part.id, name: part.name, choice: label(), choices: own.length > 0 ? own.map(each => each.label) : undefined,
        adultsOnly: (part.rules?.adultsOnly && !dish.rules?.adultsOnly) || undefined};
      return {label: partLabel(quoted), forKitchen: partLabel({choice: label(name, part.number), choices: own.map(each => each.forKitchen)}),
        part: {quoted, kitchen: orNone({number: part.number, name: name ? label(name) : undefined, choices: kitchenLabels(own)})}};
    });
  })));
}

/** @type {(part: any, names: KitchenNames) => string | undefined} */
function partName({id, name, size}, names) {
  const [ofDish, ofSize] = [names(id), size && names(id, size.id)];
  return size && (ofDish || ofSize) ? `${ofDish ?? name} (${ofSize ?? size.name})` : ofDish;
}

/**
 * Returns label(), for the customer, and label(kitchenName, number), for the cook. A kitchen name of null stands for the choice's own.
 *
 * @param {Option[]} options all of the dish
 * @param {Option} option
 * @param {any} choice
 * @param {number} count
 * @param {(choice: object) => string | undefined} kitchenNameOf
 * @return {(kitchenName?: string | null, number?: string) => string}
 */
function labeller(options, option, choice, count, kitchenNameOf) {
  const others = options.filter(other => other !== option).flatMap(other => other.choices);
  const needsGroup = CHANGES_MEANING.test(option.name) || option.choices.some(({name}) => UNCLEAR.test(name) || others.some(other => isSame(other.name, name)));
  return (kitchenName, number) => {
    const name = kitchenName ?? toldApart(choice, option.choices);
    const isShared = kitchenName !== undefined && others.some(other => isSame(kitchenNameOf(other), name) || isSame(other.name, kitchenName));
    const label = sidedName(number ? `${name} #${number}` : name, count, choice.side);
    return !option.variants && (needsGroup || isShared) ? `${toldApart(option, options)}: ${label}` : label;
  };
}

/** @type {(one?: string | null, other?: string | null) => boolean} */
const isSame = (one, other) => one?.toLowerCase() === other?.toLowerCase();

/** @type {(one: {id: string, name: string}, all: {id: string, name: string}[]) => string} The second group that is called "Toppings" becomes "Toppings #2". */
function toldApart({id, name}, all) {
  const place = all.filter(other => isSame(other.name, name)).findIndex(other => other.id === id);
  return place > 0 ? `${name} #${place + 1}` : name;
}
