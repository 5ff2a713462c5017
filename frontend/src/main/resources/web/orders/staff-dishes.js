// @ts-check
// The menu as a grid of large buttons, which put dishes into the order that staff are entering.

import {dishDialog} from '../dishes/dish-dialog.js';
import {entryOf, lineOf, plainChoices, priceText, rulesOf, variantIn} from '../dishes/dish-terms.js';
import {getOrCopy} from '../shared/copies.js';
import {button, every, field, fill, h} from '../shared/dom.js';
import {money} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {finds, wordsOf} from '../shared/search-words.js';
import {add, areLeft, headingOf, limitBy, linePence, mayFill} from './basket.js';
import {readKitchenNames} from './staff-kitchen-names.js';
import {oftenSold} from './staff-often-sold.js';

/** @typedef {Api<'Menu'>['categories'][number]} Category */
/** @typedef {Category['items'][number]} Dish */

const MINUTE_MILLIS = 60_000;

/** As in DishNumberParser.java, and with leading zeros. */
const AROUND_NUMBER = /^\(?(#|n°|(no|nr|n[uú]m|number)(?=[.: #\d]))?[.: #]*(0+(?=\d))?|[.:)、。 ]+$/g;

/** @type {(code: number) => number} Unicode has the digits of each script in a row from 0 to 9, and some rows follow each other. */
const digitValue = code => /\p{Nd}/u.test(String.fromCodePoint(code - 1)) ? (digitValue(code - 1) + 1) % 10 : 0;

/** @type {(typed: string) => string} The same for "18a", "No. 18 A", "#018a." and "１８ａ", and for the digits of any script. */
const numberKey = typed => typed.normalize('NFKC').trim().toLowerCase().replace(/(?!\d)\p{Nd}/gu, digit => String(digitValue(digit.codePointAt(0) ?? 0)))
  .replace(AROUND_NUMBER, '').replace(/(\d) (?=\p{L})|(\p{L}) (?=\d)/gu, '$1$2');

/** @param {Dish} dish */
const isGone = dish => !dish.inStock || dish.portionsLeft === 0;

/**
 * Returns an element with followService(), which draws the prices again if the service has changed, menu(), kitchenNames and refresh().
 *
 * @param {Api<'Restaurant'>} restaurant
 * @param {Api<'Menu'>} firstMenu
 * @param {() => string} service whose prices are shown
 * @param {AbortSignal} leaving
 * @param {(line: ReturnType<typeof lineOf>) => string} [take] gets each chosen dish in place of the basket, and says what has become of it
 */
export function dishGrid(restaurant, firstMenu, service, leaving, take) {
  let menu = firstMenu;
  const search = field(t('Find a dish'), {id: 'find-dish', type: 'search', autocomplete: 'off', enterkeyhint: 'enter',
    placeholder: t('Dish name or number')});
  search.dataset.icon = 'search';
  const headings = h('p', {class: 'chips'});
  const list = h('div', {class: 'choosing'});
  const said = h('p', {role: 'status', id: 'added', class: 'small'});
  // The page stays open all evening, while other screens mark things as sold out.
  const refresh = async () => {
    const newer = await getOrCopy(`/v1/restaurants/${encodeURIComponent(restaurant.id)}/menu`, {signal: leaving}).catch(() => menu);
    if (JSON.stringify(newer) !== JSON.stringify(menu)) {
      menu = newer;
      limitBy(menu);
      show();
    }
  };
  every(MINUTE_MILLIS, refresh, leaving);
  const kitchenNames = readKitchenNames(restaurant.id, () => search.input.value && show());
  /** @type {(listed: Dish, rules: unknown, isAsked: boolean) => Promise<void>} */
  const choose = async (listed, rules, isAsked) => {
    // The cook is about to read the choices out to the customer.
    if (isAsked) {
      await refresh();
    }
    if (leaving.aborted) {
      return;
    }
    const dish = entryOf(menu, listed.id)?.dish ?? listed;
    const plain = !isAsked && plainChoices(dish);
    const line = (take || await mayFill(restaurant)) && (plain ? lineOf(dish, plain, 1)
      : await dishDialog(dish, {service: service(), rules, isCollectable: restaurant.services?.includes('COLLECTION'), menu, hasTiles: true}));
    if (line) {
      said.textContent = take ? take(line) : !areLeft(restaurant.id, dish.id, line.quantity) ? t('Not added: only {{count}} portions left.', {count: dish.portionsLeft})
        : add(restaurant, {...line, heading: headingOf(menu, dish)}) ? t('Added {{quantity}} × {{dish}}.', {quantity: line.quantity, dish: dish.name})
          : t('Not added: the order has too many items.');
    }
  };
  /** @type {(category: Category, dish: Dish) => HTMLElement} */
  const press = (category, dish) => {
    const rules = rulesOf({category, dish});
    // One tap adds the dish as it usually comes, so the button shows that size and that price.
    const plain = plainChoices(dish);
    const size = plain && variantIn(dish, plain)?.name;
    const price = isGone(dish) ? t('Sold out') : plain ? money(linePence(lineOf(dish, plain, 1), service())) : priceText(dish, service());
    return h('div', {class: 'dish-tile'},
      button([h('span', {}, dish.name, size && h('small', {}, size), rules && h('small', {}, rules)),
        h('span', {class: 'tile-foot'}, h('span', {class: 'soft'}, price), dish.number && [' ', h('bdi', {}, `#${dish.number}`)])],
        () => choose(dish, rules, !plain), {class: 'quiet', disabled: isGone(dish), 'data-dish': dish.id}),
      plain && dish.options.length > 0 && !isGone(dish) && button(t('Options'), () => choose(dish, rules, true),
        {class: 'quiet', 'data-options': dish.id, 'aria-label': t('Options for {{dish}}', {dish: dish.name})}));
  };
  /** The dishes that have the number in the search, and those such as 18a that add letters to it. */
  const numbered = () => {
    const typed = numberKey(search.input.value);
    const entries = !typed ? [] : menu.categories.flatMap(category => category.items.map(dish => ({category, dish, key: numberKey(dish.number ?? '')})));
    return {exact: entries.filter(({key}) => key === typed), lettered: entries.filter(({key}) => key !== typed && key.replace(/\p{L}+$/u, '') === typed)};
  };
  const addByNumber = async () => {
    const {exact} = numbered();
    const number = numberKey(search.input.value);
    const why = exact.length === 0 ? t('No dish has the number {{number}}.', {number})
      : exact.length > 1 ? t('Several dishes have the number {{number}}. Tap the right one.', {number})
        : isGone(exact[0].dish) && t('Not added: {{dish}} is sold out.', {dish: exact[0].dish.name});
    if (!why) {
      search.input.value = '';
      show();
      await choose(exact[0].dish, rulesOf(exact[0]), !plainChoices(exact[0].dish));
      // After a tap in a dialog, Chrome gives the field its focus back, but no caret.
      search.input.select();
    } else if (exact.length > 0 || /\d/.test(number)) {
      said.textContent = '';
      search.say(why);
      // The next number replaces this one.
      search.input.select();
    }
  };
  let shownService = '';
  const show = () => {
    shownService = service();
    const wanted = wordsOf(search.input.value);
    const byNumber = Object.values(numbered()).flat();
    const isFound = (/** @type {Category} */ category, /** @type {Dish} */ dish) => !byNumber.some(entry => entry.dish === dish)
      && finds(wanted, wordsOf(`${category.name} ${dish.name} ${kitchenNames(dish.id) ?? ''}`));
    const sections = menu.categories.map(category => ({name: category.name, entries: category.items.filter(dish => isFound(category, dish)).map(dish => ({category, dish}))}));
    const first = byNumber.length > 0 ? {name: `#${numberKey(search.input.value)}`, entries: byNumber}
      : {name: t('Often sold'), entries: wanted.length > 0 ? [] : oftenSold(restaurant.id, sections.flatMap(({entries}) => entries))};
    const found = [first, ...sections].filter(({entries}) => entries.length > 0).map(section => ({...section, title: h('h2', {}, section.name)}));
    fill(headings, found.map(({name, title}) => button(name, () => (list.scrollTop = title.offsetTop), {class: 'chip'})));
    fill(list, found.map(({title, entries}) => [title, entries.map(({category, dish}) => press(category, dish))]),
      found.length === 0 && h('p', {class: 'soft'}, t('No matching dishes.')));
  };
  search.input.addEventListener('input', () => {
    search.say('');
    show();
    list.scrollTop = 0;
  });
  // An input method for Chinese or Japanese ends its word with Enter. Safari shows that only by the key code.
  search.input.addEventListener('keydown', (/** @type {KeyboardEvent} */ event) => {
    if (event.key === 'Enter' && !event.isComposing && event.keyCode !== 229) {
      // The key would otherwise press the first button of a dialog that it opens.
      event.preventDefault();
      addByNumber();
    }
  });
  search.querySelector('.wrong').setAttribute('role', 'alert');
  show();
  const followService = () => shownService === service() || show();
  return Object.assign(h('section', {class: 'panel dish-grid', 'aria-label': t('Menu')}, search, headings, list, said), {followService, menu: () => menu, kitchenNames, refresh});
}
