// The editor for one option, of a dish or shared: how many choices a customer makes, and each choice's prices and allergens.

import {amountInput, penceOf, withSymbol} from '../shared/amounts.js';
import {checkbox, field, h, select, setText} from '../shared/dom.js';
import {t} from '../shared/i18n.js';
import {choiceFacts} from './kitchen-allergens.js';
import {complete, fieldsOfRows, growing, refuse} from './kitchen-form.js';
import {distinct, keyOf} from './kitchen-menu-parts.js';

export const OPTIONS_MAX = 20;
export const CHOICES_MAX = 100;

/** The usual answers to "how many", each with its [min, max] for a number of choices. */
const RULES = [[t('Exactly one'), () => [1, 1]], [t('One or none'), () => [0, 1]], [t('Any number, or none'), count => [0, count]]];

/** The attributes of a field for money that may stay empty. */
export const optionalAmount = (pence, placeholder) => ({...amountInput(pence), required: false, placeholder});

/** An element with read(count): {min, max} for that many choices, or null after a complaint. */
export function howMany({min, max, choices}, rules = RULES) {
  const count = (label, value, from) => field(label, {type: 'number', min: from, max: CHOICES_MAX, inputmode: 'numeric', required: true, value: String(value)});
  const [least, most] = [count(t('At least'), min, 0), count(t('At most'), max, 1)];
  const range = h('div', {class: 'pair'}, least, most);
  const show = () => (range.hidden = least.input.disabled = most.input.disabled = rule.input.value !== '-1');
  const now = rules.findIndex(([, of]) => String(of(choices.length)) === String([min, max]));
  const rule = select(t('Customers choose'), [...rules.map(([text], index) => [String(index), text]), ['-1', t('Another number…')]], String(now), show, {'data-option': 'rule'});
  show();
  return Object.assign(h('div', {}, rule, range), {
    rule,
    read(available) {
      const [from, to] = rules[rule.input.value]?.[1](available) ?? [least, most].map(each => Number(each.input.value));
      return from > to ? refuse(rule, t('The minimum cannot be more than the maximum.'))
        : from > available ? refuse(rule, t('Customers cannot choose {{number}} from a list of {{total}}.', {number: from, total: available})) : {min: from, max: to};
    },
  });
}

/**
 * @param sizes () => the names of the variants for which a choice can have its own price
 * @return an element with `option`; fields(); read(): the option as the API takes it, or null after a complaint; refresh(), for when
 *     the sizes have changed; and rename(before, now), for when one of them has a new name
 */
export function optionEditor(sizes, option = {name: '', min: 1, max: 1, choices: [undefined]}) {
  const name = field(t('Option name'), {value: option.name, required: true, autocomplete: 'off', 'data-option': 'name'}, t('For example, Heat or Extra toppings.'));
  const count = howMany(option);
  const hadSizes = option.choices.some(choice => choice?.pricesByVariant);
  const bySize = checkbox(t('Prices depend on the size'), {checked: hadSizes, 'data-option': 'by-size'});
  const hint = h('p', {class: 'hint'}, t('Sizes without a price cost what you enter under “Other”. If that is empty, they cost the highest price in the row.'));
  const choices = growing({id: null, words: [t('Add a choice'), t('Remove this choice')], values: option.choices, make: choiceRow, max: CHOICES_MAX, isGrid: true});
  const facts = () => choices.rows().map(row => row.facts);
  const neutral = checkbox(t('These choices add no allergens and change no diet'), {'data-option': 'neutral',
    onchange: () => facts().forEach(each => each.setNeutral(neutral.input.checked))});
  const unstated = h('p', {class: 'small warned-of', 'data-option': 'unstated'});
  const refresh = () => {
    // The tick never overwrites what a choice states, and does not cover a choice that is added later.
    neutral.hidden = !facts().every(each => each.isBlank() || each.isNeutral());
    neutral.input.checked = facts().length > 0 && facts().every(each => each.isNeutral());
    const blank = choices.rows().filter(row => row.facts.isBlank()).map(row => row.name()).filter(Boolean);
    setText(unstated, blank.length === 0 ? '' : [t('Diets and allergens are not stated for {{names}}.', {names: blank.join(', ')}),
      t('Customers are told to ask you, and diet and allergy filters hide every dish that needs such a choice.')].join(' '));
    const columns = distinct([...sizes(), ...choices.rows().flatMap(row => row.pricedSizes())].filter(Boolean));
    bySize.hidden = columns.length === 0;
    hint.hidden = bySize.hidden || !bySize.input.checked;
    choices.rows().forEach(row => row.showSizes(hint.hidden ? [] : columns));
  };
  refresh();
  return Object.assign(h('div', {class: 'option', onchange: refresh}, h('div', {class: 'pair'}, name, count), bySize, hint, choices, neutral, unstated), {
    option, refresh,
    name: () => name.input.value.trim(),
    rename: (before, now) => choices.rows().forEach(row => row.rename(before, now)),
    fields: () => ({'/name': name, '/min': count.rule, ...fieldsOfRows('/choices', choices.rows())}),
    read() {
      const read = complete(choices.rows().map(row => row.read(hadSizes)));
      const range = read && (read.length === 0 ? refuse(name, t('Add at least one choice.')) : count.read(read.length));
      return range && {...option, ...range, name: name.input.value.trim(), choices: read};
    },
  });
}

function choiceRow(choice = {name: '', pricePence: 0}) {
  const name = field(t('Choice'), {value: choice.name, required: true, autocomplete: 'off', 'data-choice': 'name'});
  const price = field('', {...optionalAmount(choice.pricePence || (choice.pricesByVariant && 0), ''), 'data-choice': 'price'});
  const facts = choiceFacts(choice, {diet: t('With this choice, the dish is still suitable for'), allergens: t('Allergens in this choice')});
  const sizeField = (size, pence) => Object.assign(field(size, {...optionalAmount(pence, ''), 'data-size': size}), {size});
  // A field outlives its column, so that a slip of the finger loses no prices.
  const known = new Map(Object.entries(choice.pricesByVariant ?? {}).map(([size, pence]) => [keyOf(size), sizeField(size, pence)]));
  const cells = h('div', {class: 'cells'}, name, price);
  let shown = [];
  const priced = fields => fields.filter(each => penceOf(each) !== null);
  return Object.assign(h('div', {class: 'choice-row'}, cells, facts), {
    facts,
    name: () => name.input.value.trim(),
    pricedSizes: () => priced([...known.values()]).map(each => each.size),
    showSizes(sizes) {
      const wanted = sizes.map(size => known.set(keyOf(size), known.get(keyOf(size)) ?? sizeField(size)).get(keyOf(size)));
      // Moving a field would take the focus from it.
      if (wanted.length !== shown.length || wanted.some((each, index) => each !== shown[index])) {
        shown.forEach(each => each.remove());
        price.before(...wanted);
        shown = wanted;
      }
      price.querySelector('label').textContent = shown.length > 0 ? t('Other_sizes') : withSymbol(t('Extra charge'));
      price.input.placeholder = shown.length > 0 ? '' : t('free_choice');
    },
    rename(before, now) {
      const old = known.get(keyOf(before));
      known.delete(keyOf(before));
      if (old && penceOf(old) !== null) {
        known.set(keyOf(now), sizeField(now, penceOf(old)));
      }
    },
    fields: () => ({'/name': name, '/pricePence': price}),
    /** @param hadSizes the API keeps prices by size that a request leaves out */
    read(hadSizes) {
      const stated = facts.read();
      const prices = Object.fromEntries(priced(shown).map(each => [each.size, penceOf(each)]));
      return stated && {
        ...choice, ...stated, name: name.input.value.trim(), pricePence: penceOf(price) ?? Math.max(0, ...Object.values(prices)),
        pricesByVariant: hadSizes || shown.length > 0 ? prices : undefined,
      };
    },
  });
}
