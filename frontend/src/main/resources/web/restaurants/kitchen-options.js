// The editor for a dish's sizes and options, with the price and allergens of each choice.

import {penceOf, pounds} from '../shared/amounts.js';
import {checkbox, field, h} from '../shared/dom.js';
import {allergenQuestion, dietQuestion} from './kitchen-allergens.js';
import {growing} from './kitchen-form.js';

const OPTIONS_MAX = 20;
const CHOICES_MAX = 100;

/** An element with read(): the options as the API takes them, or null after a complaint. */
export function optionsEditor(options) {
  const rows = growing({id: 'options', what: 'size or option', values: options, make: optionRow, max: OPTIONS_MAX});
  const element = h('section', {'aria-labelledby': 'options-title'}, h('h2', {id: 'options-title'}, 'Sizes and options'),
    h('p', {class: 'hint'}, 'For example, Size (customers must choose one) or Extras (customers can choose any number).'), rows);
  element.read = () => complete(rows.read());
  return element;
}

/** Null if one of them is. */
const complete = list => list.includes(null) ? null : list;

function optionRow(option = {name: '', min: 1, max: 1, choices: [undefined]}) {
  const name = field('Option name', {value: option.name, required: true, 'data-option': 'name'});
  const count = (label, value, min) => field(label, {type: 'number', min, max: CHOICES_MAX, inputmode: 'numeric', required: true, value: String(value)});
  const least = count('Minimum choices', option.min, 0);
  const most = count('Maximum choices', option.max, 1);
  const choices = growing({id: null, what: 'choice', values: option.choices, make: choiceRow, max: CHOICES_MAX});
  const element = h('fieldset', {class: 'option'}, h('legend', {}, 'Size or option'), name,
    h('div', {class: 'pair'}, least, most), choices);
  element.read = () => {
    const [min, max] = [least, most].map(each => Number(each.input.value));
    const read = complete(choices.read());
    least.say(min > max ? 'The minimum cannot be more than the maximum.' : read && min > read.length ? 'The minimum cannot be more than the number of choices.' : '');
    name.say(read?.length === 0 ? 'Add at least one choice.' : '');
    const wrong = [name, least].find(each => each.input.hasAttribute('aria-invalid'));
    wrong?.input.focus();
    return wrong || !read ? null : {...(option.id && {id: option.id}), name: name.input.value.trim(), min, max, choices: read};
  };
  return element;
}

function choiceRow(choice = {name: '', pricePence: 0}) {
  const name = field('Choice', {value: choice.name, required: true, 'data-choice': 'name'});
  const price = field('Extra charge (£)', {...pounds(choice.pricePence), 'data-choice': 'price'});
  const isOn = checkbox('Available', {checked: choice.onMenu !== false});
  const diet = dietQuestion(choice.diet ?? [], 'With this choice, the dish is still suitable for');
  const allergens = allergenQuestion(choice.allergens ?? null,
    {legend: 'Allergens in this choice', none: 'None of the 14 allergens', some: 'Contains:'});
  const element = h('div', {class: 'choice-row'}, h('div', {class: 'pair'}, name, price), isOn,
    h('details', {}, h('summary', {}, 'Diets and allergens', h('span', {class: 'unseen'}, ` of ${choice.name || 'the new choice'}`)), diet, allergens));
  element.read = () => {
    const stated = allergens.read();
    // A choice that says nothing of diets suits none, so an empty list is not sent as a statement.
    const suits = diet.read();
    return stated && {
      ...(choice.id && {id: choice.id}), name: name.input.value.trim(), pricePence: penceOf(price),
      diet: suits.length ? suits : null, allergens: stated.allergens, onMenu: isOn.input.checked,
    };
  };
  return element;
}
