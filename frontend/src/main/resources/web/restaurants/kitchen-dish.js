// The form for adding, copying or editing a dish or a meal deal. What a simple dish does not need is folded away. Each part sends
// back what it was given with its own changes, so that saving drops no field that the form does not show.

import {halfPricing, limitText} from '../dishes/dish-terms.js';
import {photoOrNull, picturesOf, setDishPhoto} from '../photos/dish-photos.js';
import {photoField} from '../photos/upload.js';
import {amountInput, penceOf, withSymbol} from '../shared/amounts.js';
import {get, post, put} from '../shared/api.js';
import {allergensOf, factsText, NO_ALLERGENS} from '../shared/dish-facts.js';
import {checkbox, field, h, notice, setText} from '../shared/dom.js';
import {described} from '../shared/form-values.js';
import {money} from '../shared/format.js';
import {region, t} from '../shared/i18n.js';
import {address, go} from '../shared/router.js';
import {tax} from '../shared/tax-name.js';
import {ALLERGEN_SETS, allergenQuestion, dietQuestion, NO_EXTRA_ALLERGENS} from './kitchen-allergens.js';
import {availabilityFields, headingAvailability} from './kitchen-availability.js';
import {stepEditor} from './kitchen-deal.js';
import {dishTaxField} from './kitchen-dish-tax.js';
import {complete, fieldsOfRows, fold, growing, saving} from './kitchen-form.js';
import {halvesEditor} from './kitchen-halves.js';
import {distinct, isDeal, isPizza, isStep, keyOf, menuPath, servicesOffered, staffMenu} from './kitchen-menu-parts.js';
import {optionalAmount, optionEditor, OPTIONS_MAX} from './kitchen-options.js';
import {variantsEditor} from './kitchen-variants.js';
import {dishWordsFold} from './kitchen-words.js';

const NEW = {name: '', description: '', diet: [], allergens: [], allergensStated: false, options: []};

/** The query names the `dish` to edit, one to `copy`, or the `category` of a new one; `deal` starts a meal deal, and `halves` a half-and-half pizza. */
export async function dishView(context) {
  const {argument: id, query, leaving} = context;
  const [wanted, copied] = [query.get('dish'), query.get('copy')];
  const [menu, {delivery, collection}, pictures, known, taxes] = await Promise.all([staffMenu(id, leaving), servicesOffered(id, leaving), wanted && picturesOf(id, leaving),
    (wanted ?? copied) && get(menuPath(id, 'items', wanted ?? copied), {signal: leaving}), dishTaxField(id, {editedId: wanted, copiedId: copied}, leaving)]);
  const asDeal = known ? isDeal(known) : query.has('deal');
  const asHalves = known ? Boolean(halfPricing(known)) : query.has('halves');
  const category = query.get('category') ?? (asDeal ? menu.items.find(isDeal) : asHalves ? menu.items.find(isPizza) : menu.items[menu.items.length - 1])?.category ?? '';
  const dish = wanted ? known : {...NEW, category, ...known, id: undefined, name: '', number: undefined, kitchenName: undefined};
  const before = wanted ? photoOrNull(pictures.get(wanted)) : null;
  const photo = photoField({restaurantId: id, label: t('Photo (optional)'), picture: before, onChange: () => void photo.dispatchEvent(new Event('change', {bubbles: true}))});
  described(photo, t('Photo (optional)'), () => photo.picture ?? '');
  // Known after the first save, so that a second one, for the photo's sake, adds no second dish.
  let dishId = wanted;
  let pressed = null;
  const andCopy = h('button', {type: 'submit', 'data-do': 'save-and-copy'}, t('Save and copy'));
  const beside = [menu.roomLeft > (wanted ? 0 : 1) && andCopy, h('a', {class: 'button quiet', href: address('menu', id, {at: known?.id})}, t('Cancel'))];
  const current = wanted && (() => dishView(context));
  const element = form({menu, dish, asDeal, asHalves, taxes, photo, beside, current, hasBothServices: delivery && collection}, async (edited, key, changes) => {
    if (!await photo.settled) {
      photo.settled = Promise.resolve(true);
      throw new Error(t('The photo failed to upload, so nothing was saved. Choose a different one, or save again without it.'));
    }
    if (dishId) {
      // An empty list of allergens means "none" only together with the statement.
      const stated = (changes?.allergens || changes?.allergensStated !== undefined) && {allergens: edited.allergens, allergensStated: edited.allergensStated};
      await put(menuPath(id, 'items', dishId), wanted ? {...changes, ...stated} : edited, wanted ? {key} : {});
    } else {
      dishId = (await post(menuPath(id, 'items'), edited, {key})).id;
    }
    if (photo.picture !== before) {
      await setDishPhoto(id, dishId, photo.picture);
    }
    go(pressed === andCopy ? address('dish', id, {copy: dishId}) : address('menu', id, {at: dishId}));
  });
  // Safari 15 does not say which button has sent a form.
  element.addEventListener('click', ({target}) => (pressed = target.closest('[type=submit]') ?? pressed));
  if (copied) {
    // The router neither scrolls nor moves the focus if only the query has changed.
    setTimeout(() => {
      window.scrollTo(0, 0);
      element.querySelector('input').focus();
    });
  }
  return [
    h('h1', {}, wanted ? dish.name : asDeal ? t('Add a meal deal') : asHalves ? t('Add half and half') : t('Add a dish')),
    copied && notice('info', h('p', {}, t('This is a copy of {{name}}. Give it a name, and check its prices, description and allergens.', {name: known.name}))),
    element,
  ];
}

function form({menu, dish, asDeal, asHalves, taxes, photo, beside, current, hasBothServices}, save) {
  const name = field(t('Name'), {id: 'dish-name', value: dish.name, required: true, autocomplete: 'off'});
  const heading = field(t('Menu category'), {id: 'dish-heading', value: dish.category, required: true, list: 'headings', autocomplete: 'off'},
    t('A section of your menu, such as Starters or Pizza.'));
  const known = h('datalist', {id: 'headings'}, distinct(menu.items.map(each => each.category)).map(value => h('option', {value})));
  const price = field(withSymbol(t('Price')), {id: 'dish-price', ...amountInput(dish.pricePence)});
  const description = field(t('Description (optional)'), {tag: 'textarea', id: 'dish-description', rows: 2, value: dish.description ?? ''});
  const words = dishWordsFold(dish, menu.items);
  const diet = dietQuestion(dish.diet, t('Suitable for'));
  const allergens = allergenQuestion(allergensOf(dish), {legend: t('Allergens'), none: asDeal ? NO_EXTRA_ALLERGENS : NO_ALLERGENS, some: t('Contains:')});
  const facts = asDeal ? fold({title: t('Other food in the deal'), id: 'other-food', gist: () => factsText(diet.read(), allergens.stated())},
    h('p', {class: 'hint'}, t('Only for food that no step lists, such as a dip. A deal that costs more than its dishes is taken to have such food.')), diet, allergens)
    : [diet, allergens];
  const variants = variantsEditor(dish.options.find(option => option.variants), (before, now) => options.rows().forEach(row => row.rename(before, now)), hasBothServices);
  const halves = asHalves && halvesEditor(menu.items, dish);
  const options = optionsFold(menu, dish, halves ? halves.sizes : variants.names);
  const deal = dealFold(menu, dish, asDeal);
  const rules = rulesFields(hasBothServices, dish.rules);
  const hasVariants = () => !halves && variants.names().length > 0;
  const place = ({option}) => dish.options.includes(option) ? dish.options.indexOf(option) : option ? dish.options.length : -1;
  const editors = () => [...hasVariants() ? [variants] : [], ...deal.rows(), ...options.rows()].sort((one, other) => place(one) - place(other));
  const element = saving({
    id: 'dish', label: t('Save dish'), save, beside, current, wordSets: ALLERGEN_SETS,
    fields: () => ({'/name': name, '/category': heading, '/pricePence': price, '/description': description, ...words.fields, ...rules.fields,
      ...taxes && {'/taxesLike': taxes, '/taxPercent': taxes}, ...!halves && fieldsOfRows('/options', editors())}),
    read() {
      const stated = allergens.read();
      const first = halves ? halves.read() : [];
      const own = stated && first && complete([...first, ...editors().map(editor => editor.read())]);
      const [groupIds, conditions] = [options.groupIds(), rules.read()];
      return own && {
        name: name.input.value.trim(), category: heading.input.value.trim(), pricePence: hasVariants() ? undefined : halves ? halves.lowestPence() : penceOf(price),
        description: description.input.value.trim(), diet: diet.read(), allergens: stated.allergens ?? [], allergensStated: stated.allergens !== null,
        ...words.read(), ...taxes?.read(), options: own.map(option => variants.option ? {variants: false, ...option} : option),
        optionGroupIds: groupIds.length > 0 || dish.optionGroupIds ? groupIds : undefined,
        rules: Object.values(conditions).some(value => value !== null) || dish.rules ? conditions : undefined,
      };
    },
  }, name, h('div', {class: 'pair'}, heading, price), known, taxes, description, words,
  halves || [asDeal ? deal : variants, facts], rules.adults, photo, options, !halves && (asDeal ? variants : deal), rules.folds);
  const refresh = () => {
    [price, rules.collection].forEach(each => (each.hidden = each.input.disabled = hasVariants() || asHalves));
    rules.collectionFold.hidden = hasVariants() || asHalves || (!hasBothServices && dish.rules?.collectionPricePence === undefined);
    variants.refresh(allergens.stated()?.length > 0);
    const limits = limitText(headingAvailability(menu, heading.input.value));
    setText(rules.inherited, limits && t('The limits of the category also apply: {{limits}}', {limits}));
    options.refresh();
    taxes?.follow(heading.input.value.trim(), itemId => menu.items.some(each => each.id === itemId && each.onMenu && !isDeal(each)));
    taxes?.require(deal.rows().length === 0);
  };
  element.addEventListener('change', refresh);
  refresh();
  return element;
}

/** Ticks for the shared groups, and editors for the dish's own options. */
function optionsFold(menu, dish, sizes) {
  const had = dish.optionGroupIds ?? [];
  const ticks = menu.optionGroups.map(group => {
    const unpriced = h('span', {class: 'facts small warned-of'});
    // An import can give several groups the same name.
    const user = menu.optionGroups.some(other => other !== group && keyOf(other.name) === keyOf(group.name))
      && menu.items.find(each => each.optionGroupIds?.includes(group.id));
    const box = checkbox(h('span', {}, user ? t('{{group}} (as on {{dish}})', {group: group.name, dish: user.name}) : group.name,
      h('span', {class: 'facts soft small'}, group.choices.map(choice => choice.name).join(', ')), unpriced),
      {checked: had.includes(group.id), 'data-group': group.name});
    return Object.assign(box, {group, unpriced});
  });
  const ticked = () => ticks.filter(box => box.input.checked).map(box => box.group);
  const own = growing({id: 'options', words: [t('Add an option'), t('Remove this option')],
    values: dish.options.filter(option => !option.variants && !option.half && !isStep(option)),
    make: option => optionEditor(sizes, option), max: OPTIONS_MAX});
  const gist = () => [...own.rows().map(row => row.name()), ...ticked().map(group => group.name)].filter(Boolean).join(', ');
  const element = fold({title: t('Options and extras'), id: 'options-fold', open: gist() !== '', gist},
    ticks.length > 0 ? h('fieldset', {class: 'group-ticks'}, h('legend', {}, t('Shared option groups')), ticks)
      : h('p', {class: 'hint'}, t('If many dishes have the same option, save this dish first. Then enter the option once in your kitchen, under Menu > Option groups.')),
    h('p', {class: 'hint'}, t('Options for this dish alone:')), own);
  return Object.assign(element, {
    rows: own.rows,
    groupIds: () => [...new Set([...had.filter(groupId => ticks.every(box => box.group.id !== groupId || box.input.checked)), ...ticked().map(group => group.id)])],
    refresh() {
      own.rows().forEach(row => row.refresh());
      // A group finds its prices by the names of the sizes, so a size that is spelled differently gets none.
      for (const {group, input, unpriced} of ticks) {
        const priced = group.choices.flatMap(choice => Object.keys(choice.pricesByVariant ?? {})).map(keyOf);
        const missing = input.checked && priced.length > 0 ? sizes().filter(size => size && !priced.includes(keyOf(size))) : [];
        setText(unpriced, missing.length > 0 ? t('This group has no prices for {{sizes}}, so its price for other sizes applies.', {sizes: missing.join(', ')}) : '');
      }
    },
  });
}

function dealFold(menu, dish, asDeal) {
  const now = dish.options.filter(isStep);
  const steps = growing({id: 'steps', words: [t('Add a step'), t('Remove this step')], values: asDeal && now.length === 0 ? [undefined] : now,
    make: option => stepEditor(menu.items.filter(each => each.id !== dish.id), option), max: OPTIONS_MAX});
  return Object.assign(fold({title: t('Meal deal'), id: 'deal-fold', open: steps.rows().length > 0, gist: () => steps.rows().map(row => row.name()).filter(Boolean).join(', ')},
    h('p', {class: 'hint'}, t('Add a step for each part of the deal, such as two pizzas, a side and a drink. Stock, allergens and {{tax}} come from the dishes that you tick.', {tax})),
    steps), {rows: steps.rows});
}

function rulesFields(hasBothServices, rules = {}) {
  const availability = availabilityFields(hasBothServices, rules.availability);
  const inherited = h('p', {class: 'hint'});
  const collection = field(withSymbol(t('Price for collection')), {id: 'dish-collection', ...optionalAmount(rules.collectionPricePence, t('same'))},
    t('Leave empty if collection and delivery cost the same.'));
  const adults = checkbox(t('Adults only: customers confirm that they are {{age}} or over, and staff check ID', {age: region.adultAge}),
    {id: 'dish-adults', checked: rules.adultsOnly});
  const collectionPence = () => collection.hidden ? null : penceOf(collection);
  const collectionFold = fold({title: t('Collection price'), id: 'collection-fold', gist: () => collectionPence() !== null && money(collectionPence())}, collection);
  return {
    collection, collectionFold, inherited, adults,
    folds: [fold({title: t('Hours and services'), id: 'hours-fold', gist: availability.text}, inherited, availability), collectionFold],
    fields: {'/rules/availability/hours': availability.hours, '/rules/collectionPricePence': collection},
    read: () => ({...rules, availability: availability.read(), collectionPricePence: collectionPence(), adultsOnly: adults.input.checked || null}),
  };
}
