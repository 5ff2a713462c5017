// The allergen and diet fields for a dish or a choice. Allergens are "not stated" (the default), "none" or a list.

import {allergenName, ALLERGENS, dietName, DIETS, factsText} from '../shared/dish-facts.js';
import {checkbox, h, radio, setText} from '../shared/dom.js';
import {capital} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {fold, unfold} from './kitchen-form.js';

export const NO_EXTRA_ALLERGENS = t('No extra allergens');

/** For a form with these fields. Choosing one person's list would drop the allergen that the other has added. */
export const ALLERGEN_SETS = ['allergens'];

let questions = 0;

/**
 * @param now a list, or null if it is not stated
 * @param words {legend, none, some}: the question, and its second and third answer
 * @return an element with read(): {allergens: null or a list}, or null after a complaint
 */
export function allergenQuestion(now, {legend, none, some}) {
  const name = `allergens-${++questions}`;
  const boxes = ALLERGENS.map(each => checkbox(capital(allergenName(each)), {value: each, checked: now?.includes(each)}));
  const which = h('div', {class: 'ticks', role: 'group', 'aria-label': some}, boxes);
  const wrong = h('p', {class: 'wrong', role: 'alert'});
  const answer = (value, label, isChosen) => radio(label, {name, value, checked: isChosen, onchange: () => turn(value)});
  const turn = value => {
    which.hidden = value !== 'some';
    wrong.textContent = '';
  };
  const element = h('fieldset', {class: 'allergens'}, h('legend', {}, legend),
    answer('unstated', t('Not stated: customers are told to ask you'), now === null),
    answer('none', none, now?.length === 0), answer('some', some, now?.length > 0), which, wrong);
  turn(now === null ? 'unstated' : now.length ? 'some' : 'none');
  const chosen = () => element.querySelector('input[type=radio]:checked').value;
  const ticked = () => boxes.filter(each => each.input.checked).map(each => each.input.value);
  element.stated = () => chosen() === 'none' ? [] : chosen() === 'some' && ticked().length > 0 ? ticked() : null;
  element.choose = value => {
    element.querySelector(`[type=radio][value=${value}]`).checked = true;
    turn(value);
  };
  element.read = () => {
    if (chosen() === 'some' && ticked().length === 0) {
      wrong.textContent = t('Tick at least one allergen, or choose a different answer.');
      unfold(element);
      boxes[0].input.focus();
      return null;
    }
    return {allergens: element.stated()};
  };
  return element;
}

/** The diets that a dish or a choice suits, with read(). */
export function dietQuestion(now, legend) {
  const boxes = DIETS.map(each => checkbox(capital(dietName(each)), {value: each, checked: now.includes(each)}));
  const element = h('fieldset', {}, h('legend', {}, legend), h('div', {class: 'ticks'}, boxes));
  element.tickAll = isTicked => boxes.forEach(each => (each.input.checked = isTicked));
  element.read = () => boxes.filter(each => each.input.checked).map(each => each.input.value);
  return element;
}

/**
 * What a variant or a choice states besides its name and price, folded away.
 *
 * @param words {diet, allergens}: the two questions
 * @return an element with read(): {diet, allergens, onMenu}, or null after a complaint. A choice is neutral if it adds no allergens and suits every diet
 */
export function choiceFacts(choice, words) {
  const diet = dietQuestion(choice.diet ?? [], words.diet);
  const none = h('span', {}, NO_EXTRA_ALLERGENS);
  const allergens = allergenQuestion(choice.allergens ?? null, {legend: words.allergens, none, some: t('Contains:')});
  const isOn = checkbox(t('On the menu'), {checked: choice.onMenu !== false});
  const isDefault = checkbox(t('Selected by default'), {checked: Boolean(choice.rules?.preselected), 'data-choice': 'preselected'});
  const gist = () => [!isOn.input.checked && t('Off the menu'), isDefault.input.checked && t('Selected by default'), factsText(diet.read()),
    allergens.stated()?.length === 0 ? none.textContent : factsText(null, allergens.stated())].filter(Boolean).join(' · ');
  const element = fold({title: t('Diets, allergens and more'), class: 'choice-facts', gist}, diet, allergens, isOn, isDefault);
  element.isBlank = () => allergens.stated() === null && diet.read().length === 0;
  element.isNeutral = () => allergens.stated()?.length === 0 && diet.read().length === DIETS.length;
  element.setNeutral = isNeutral => {
    diet.tickAll(isNeutral);
    allergens.choose(isNeutral ? 'none' : 'unstated');
    element.showGist();
  };
  element.nameNone = text => {
    setText(none, text);
    element.showGist();
  };
  element.read = () => {
    const stated = allergens.read();
    const suits = diet.read();
    // No tick is no statement, unless the choice has stated before that it suits no diet.
    return stated && {diet: suits.length > 0 || choice.diet?.length === 0 ? suits : null, allergens: stated.allergens, onMenu: isOn.input.checked,
      rules: choice.rules || isDefault.input.checked ? {...choice.rules, preselected: isDefault.input.checked} : undefined};
  };
  return element;
}
