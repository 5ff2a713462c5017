// The sizes and options of a dish: what customers choose, what it costs, and what it adds.

import {penceOf, pounds} from '../shared/amounts.js';
import {field, h} from '../shared/dom.js';
import {allergenQuestion, dietQuestion} from './kitchen-allergens.js';
import {growing, tick} from './kitchen-form.js';

const OPTIONS_MAX = 20;
const CHOICES_MAX = 100;

/** An element with read(): the options as the API takes them, or null after a complaint. */
export function optionsEditor(options) {
  const rows = growing({id: 'options', what: 'size or option', values: options, make: optionRow, max: OPTIONS_MAX});
  const element = h('section', {'aria-labelledby': 'options-title'}, h('h2', {id: 'options-title'}, 'Sizes and options'),
    h('p', {class: 'hint'}, 'Such as Size, of which one must be chosen, or Extras, of which any number may be.'), rows);
  element.read = () => complete(rows.read());
  return element;
}

/** Null if one of them is. */
const complete = list => list.includes(null) ? null : list;

function optionRow(option = {name: '', min: 1, max: 1, choices: [undefined]}) {
  const name = field('Name of the option', {value: option.name, required: true, 'data-option': 'name'});
  const count = (label, value, min) => field(label, {type: 'number', min, max: CHOICES_MAX, inputmode: 'numeric', required: true, value: String(value)});
  const least = count('At least', option.min, 0);
  const most = count('At most', option.max, 1);
  const choices = growing({id: null, what: 'choice', values: option.choices, make: choiceRow, max: CHOICES_MAX});
  const element = h('fieldset', {class: 'option'}, h('legend', {}, 'Size or option'), name,
    h('div', {class: 'pair'}, least, most), choices);
  element.read = () => {
    const [min, max] = [least, most].map(each => Number(each.input.value));
    const read = complete(choices.read());
    least.say(min > max ? 'This is more than “at most”.' : read && min > read.length ? 'There are not so many choices.' : '');
    name.say(read?.length === 0 ? 'Add at least one choice.' : '');
    const wrong = [name, least].find(each => each.input.hasAttribute('aria-invalid'));
    wrong?.input.focus();
    return wrong || !read ? null : {...(option.id && {id: option.id}), name: name.input.value.trim(), min, max, choices: read};
  };
  return element;
}

function choiceRow(choice = {name: '', pricePence: 0}) {
  const name = field('Choice', {value: choice.name, required: true, 'data-choice': 'name'});
  const price = field('Adds to the price, in pounds', {...pounds(choice.pricePence), 'data-choice': 'price'});
  const isOn = tick('Can be had', {checked: choice.onMenu !== false});
  const diet = dietQuestion(choice.diet ?? [], 'The dish with it still suits');
  const allergens = allergenQuestion(choice.allergens ?? null,
    {legend: 'Allergens that it adds', none: 'It adds none of the fourteen', some: 'It adds these:'});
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
