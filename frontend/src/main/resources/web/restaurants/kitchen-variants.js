// The editor for a dish's variants, such as sizes or main ingredients. Each has its own full price.

import {amountInput, penceOf, withSymbol} from '../shared/amounts.js';
import {NO_ALLERGENS} from '../shared/dish-facts.js';
import {field, h} from '../shared/dom.js';
import {t} from '../shared/i18n.js';
import {choiceFacts, NO_EXTRA_ALLERGENS} from './kitchen-allergens.js';
import {complete, fieldsOfRows, fold, growing} from './kitchen-form.js';
import {CHOICES_MAX, optionalAmount} from './kitchen-options.js';
import {kitchenNameCell, kitchenNamesBox} from './kitchen-words.js';

/**
 * @param option the option that holds the variants; undefined if the dish has none
 * @param renamed (before, now) is called when a variant gets another name
 * @param hasBothServices whether collection can have a price of its own
 * @return an element with names() and refresh(dishHasAllergens), and with `option`, fields() and read() as an option's editor has them
 */
export function variantsEditor(option, renamed, hasBothServices) {
  const name = field(t('What do customers choose?'), {id: 'variants-name', value: option?.name, required: true, autocomplete: 'off'},
    t('For example, Size or Main ingredient.'));
  const byService = hasBothServices || Boolean(option?.choices.some(variant => variant.fullPrice?.collectionPricePence !== undefined));
  const rows = growing({id: 'variants', words: [t('Add a variant'), t('Remove this variant')],
    values: option?.choices ?? [], make: variant => variantRow(renamed, byService, variant), max: CHOICES_MAX, isGrid: true});
  const named = kitchenNamesBox(option?.choices ?? []);
  const names = () => rows.rows().map(row => row.name());
  const element = fold({title: t('Sizes or variants'), id: 'variants-fold', open: Boolean(option), gist: () => names().filter(Boolean).join(', ')},
    h('p', {class: 'hint'}, t('Enter each full price, as on your printed menu. Sizes share the diets and allergens of the dish.'), ' ',
      t('For a variant such as Prawn, state which diets it suits and which allergens it adds.')), named, rows, name);
  const show = () => {
    name.hidden = name.input.disabled = names().length === 0;
    rows.rows().forEach(row => row.kitchenName.show(named.input.checked));
  };
  element.addEventListener('change', show);
  show();
  return Object.assign(element, {
    option, names,
    // If the dish states no allergens, the variant's answer is all that customers are told.
    refresh: dishHasAllergens => rows.rows().forEach(row => row.nameNone(dishHasAllergens ? NO_EXTRA_ALLERGENS : NO_ALLERGENS)),
    fields: () => ({'/name': name, ...fieldsOfRows('/choices', rows.rows())}),
    read() {
      const choices = complete(rows.read());
      return choices && {...option, name: name.input.value.trim(), min: 1, max: 1, variants: true, choices};
    },
  });
}

function variantRow(renamed, byService, variant = {name: ''}) {
  let before = variant.name;
  const name = field(t('Variant'), {value: variant.name, required: true, autocomplete: 'off', 'data-variant': 'name', onchange() {
    if (element.name()) {
      renamed(before, element.name());
      before = element.name();
    }
  }});
  const kitchenName = kitchenNameCell(variant, name);
  const price = field(withSymbol(t('Price')), {...amountInput(variant.fullPrice?.pricePence), 'data-variant': 'price'});
  const collection = field(withSymbol(t('Collection')), {...optionalAmount(variant.fullPrice?.collectionPricePence, t('same')), 'data-variant': 'collection'});
  const facts = choiceFacts(variant, {diet: t('This variant is suitable for'), allergens: t('Allergens in this variant')});
  const element = h('div', {class: 'variant-row'}, h('div', {class: 'cells'}, name, price, byService && collection), facts);
  return Object.assign(element, {
    name: () => name.input.value.trim(),
    nameNone: facts.nameNone, kitchenName,
    fields: () => ({'/name': name, '/kitchenName': kitchenName, '/fullPrice/pricePence': price, '/fullPrice/collectionPricePence': collection}),
    read() {
      const stated = facts.read();
      return stated && {...variant, ...stated, name: element.name(), kitchenName: kitchenName.read(),
        fullPrice: {pricePence: penceOf(price), collectionPricePence: penceOf(collection)}};
    },
  });
}
