// The dialog for one dish: its photo, allergens and options. Customers and telephone orders both use it.

import {added, aloneHint, askBy, dishFacts, facts} from '../shared/dish-facts.js';
import {answerOf, fill, h, notice, setText, submitted} from '../shared/dom.js';
import {money} from '../shared/format.js';
import {t, tParts} from '../shared/i18n.js';
import {momentOf} from '../shared/opening.js';
import {picture, pictureUrl} from '../shared/picture.js';
import {basePence, choicePence, entryOf, lineOf, partOf, priceText, rulesOf, rulesText, unitPence, variantIn, variantsOf} from './dish-terms.js';

/** Of one basket line, with those of its parts. */
const CHOICES_MAX = 30;

let dialogs = 0;

/** Returns the line for the basket, or null if the user cancels. Only a dish with options needs the dialog. */
export const lineFor = (dish, more) => dish.options.length ? dishDialog(dish, more) : lineOf(dish, [], 1);

/**
 * @param more phone, photo and isSoldOut; service: whose prices are shown; isCollectable; rules: when the dish can be had; menu: has
 *   the parts of a meal deal; against(dish, option, choice): why the customer's filters rule a choice out; before: the choices of a
 *   line that is being changed
 */
export async function dishDialog(dish, more = {}) {
  const {phone, photo, isSoldOut = false, service = 'DELIVERY', rules = rulesText(dish, [dish.rules?.availability])} = more;
  const id = `dish-${++dialogs}`;
  const price = priceText(dish, service);
  const collected = more.isCollectable ? priceText(dish, 'COLLECTION') : price;
  let line = null;
  const wrong = h('div', {'aria-live': 'assertive'});
  const quantity = h('input', {id: `${id}-quantity`, type: 'number', min: 1, max: 99, value: '1', inputmode: 'numeric', required: true, 'aria-label': t('Quantity')});
  const total = h('strong');
  const update = () => {
    groups.update();
    total.textContent = money(unitPence(dish, groups.picked(), service) * Math.max(1, Number(quantity.value) || 1));
    fill(wrong);
  };
  const groups = optionGroups(id, dish, update, {...more, service});
  quantity.addEventListener('input', update);
  const step = (by, icon, label) => roundButton(icon, label, () => {
    quantity.stepUp(by);
    update();
  });
  const dialog = h('dialog', {class: photo ? 'sheet pictured' : 'sheet', 'aria-labelledby': id}, h('form', {onsubmit: submitted(() => {
    const open = groups.open();
    if (open) {
      fill(wrong, notice('bad', h('p', {}, `${t('{{label}}: {{amount}}', {label: open.option.name, amount: rule(open.option)})}.`)));
      open.querySelector('input:enabled')?.focus({preventScroll: true});
      open.scrollIntoView({block: 'center'});
      return;
    }
    const chosen = lineOf(dish, groups.picked(), Number(quantity.value));
    if (chosen.choices.length > CHOICES_MAX) {
      fill(wrong, notice('bad', h('p', {}, t('Choose at most {{max}} options in all.', {max: CHOICES_MAX}))));
      return;
    }
    line = chosen;
    dialog.close();
  })},
  h('button', {type: 'button', class: 'quiet round shut', 'data-icon': 'close', 'aria-label': t('Cancel'), onclick: () => dialog.close()}),
  photo && largePhoto(photo),
  h('h2', {id}, dish.name), h('p', {class: 'sheet-price'}, price, collected !== price && h('span', {class: 'small'}, ' ', t('Collection {{price}}', {price: collected}))),
  dish.description && h('p', {}, dish.description),
  (rules || dish.outsideHours) ? h('p', {class: 'notice small'}, rules, dish.outsideHours && h('strong', {}, ' ', t('Not served now, but you can order it for later.'))) : null,
  h('p', {}, dishFacts(dish, askBy(phone))), aloneHint(dish), groups.elements,
  h('div', {class: 'actions'}, wrong,
    !isSoldOut && h('span', {class: 'field amount'}, step(-1, 'minus', t('Remove one')), quantity, step(1, 'plus', t('Add one'))),
    h('button', {type: 'submit', class: 'main', disabled: isSoldOut}, isSoldOut ? t('Sold out') : tParts('Add for {{total}}', {total})))));
  // A click above the dialog arrives at the dialog itself.
  dialog.addEventListener('click', event => event.target === dialog && event.clientY < dialog.getBoundingClientRect().top && dialog.close());
  update();
  await answerOf(dialog);
  return line;
}

const roundButton = (icon, label, onclick) => h('button', {type: 'button', class: 'quiet round', 'data-icon': icon, 'aria-label': label, onclick});

/** The small photo has arrived already, and stands in until the large one has. */
function largePhoto(photo) {
  const image = picture(photo, 'medium');
  image.style.backgroundImage = `url("${pictureUrl(photo, 'small')}")`;
  return image;
}

/** The options of a dish, or of one portion of a deal's part. picked() has the chosen choices, and open() the first fieldset that needs more. */
function optionGroups(id, dish, changed, more) {
  const elements = dish.options.map(option => optionGroup(`${id}-${option.id}`, dish, option, changed, more));
  const picked = () => elements.flatMap(group => group.picked());
  return {elements, picked, open: () => elements.map(group => group.open()).find(Boolean), update: () => {
    const variant = variantIn(dish, picked());
    elements.forEach(group => group.update(variant));
  }};
}

/** The fieldset of one option. It has option, picked(), open() and update(variant). */
function optionGroup(id, dish, option, changed, more) {
  const {service, menu, isPart, against = () => null, before = []} = more;
  // What leaves nothing to choose, such as the chips of a meal deal, is chosen already.
  const [only] = option.choices.length === 1 ? option.choices : [];
  const isOpen = choice => choice && !choice.soldOut && !against(dish, option, choice);
  const kept = before.map(was => option.choices.find(choice => choice.id === was.id)).filter(isOpen).slice(0, option.max);
  let picked = kept.length === 0 && isOpen(only) ? Array(option.min).fill(only) : kept;
  const countOf = choice => picked.filter(each => each === choice).length;
  const set = (choice, count) => {
    picked = option.choices.flatMap(each => Array(each === choice ? count : option.max === 1 ? 0 : countOf(each)).fill(each));
    changed();
  };
  const rows = option.choices.map(choice => {
    const why = choice.soldOut ? soldOutText(choice.soldOut) : against(dish, option, choice) && t('Excluded by your filters: {{reason}}', {reason: against(dish, option, choice)});
    const box = h('input', {type: option.max === 1 && option.min === 1 ? 'radio' : 'checkbox', name: id, value: choice.id, onchange: () => set(choice, Number(box.checked))});
    const price = h('span', {class: 'price'});
    // Only a dish of a meal deal can be chosen twice.
    const again = choice.dish && option.max > 1 ? repeater(choice, by => set(choice, countOf(choice) + by)) : null;
    const part = partOf(menu, choice);
    const portions = part?.options.length > 0 ? portionsOf(`${id}-${choice.id}`, choice, part, changed, more) : null;
    const rules = part && rulesOf(entryOf(menu, part.id));
    const row = h('label', {class: 'choice'}, box, h('span', {}, choice.name, ' ', part ? partFacts(part, choice) : choiceFacts(dish, option, choice),
      rules ? h('span', {class: 'facts small'}, rules) : null, why && h('span', {class: 'facts small ruled-out'}, why)), price);
    return {elements: [row, again, portions], portions, picked: () => portions?.picked(countOf(choice)) ?? Array(countOf(choice)).fill(choice), update: variant => {
      const isFull = option.max > 1 && picked.length >= option.max;
      box.checked = countOf(choice) > 0;
      box.disabled = Boolean(why) || (isFull && !box.checked);
      setText(price, !option.variants ? extraText(dish, choice, variant)
        : isPart ? plus(basePence(dish, choice, service) - basePence(dish, null, service)) : money(basePence(dish, choice, service)));
      portions?.update(countOf(choice));
      again?.update(countOf(choice), isFull);
    }};
  });
  const element = h('fieldset', {id}, h('legend', {}, option.name, ' ', h('span', {class: option.min > 0 ? 'tag warn' : 'tag'}, rule(option))), rows.map(row => row.elements));
  return Object.assign(element, {option, picked: () => rows.flatMap(row => row.picked()), update: variant => rows.forEach(row => row.update(variant)),
    open: () => picked.length < option.min ? element : rows.map(row => row.portions?.open()).find(Boolean)});
}

/** The options of a deal's part, once for each portion that is chosen. */
function portionsOf(id, choice, part, changed, more) {
  const element = h('div');
  const portions = [];
  const resize = count => {
    portions.splice(count).forEach(({box}) => box.remove());
    while (portions.length < count) {
      const before = more.before?.filter(was => was.id === choice.id)[portions.length]?.own;
      const groups = optionGroups(`${id}-${portions.length}`, part, changed, {...more, before, isPart: true});
      const title = h('h3', {id: `${id}-${portions.length}`});
      const box = h('div', {class: 'portion', role: 'group', 'aria-labelledby': title.id}, title, aloneHint(part), groups.elements);
      element.append(box);
      portions.push({groups, title, box});
    }
    return portions;
  };
  return Object.assign(element, {
    picked: count => resize(count).map(({groups}) => ({...choice, part, own: groups.picked()})),
    open: () => portions.map(({groups}) => groups.open()).find(Boolean),
    update: count => resize(count).forEach(({groups, title}, index) => {
      setText(title, count > 1 ? t('{{name}}, {{number}} of {{all}}', {name: choice.name, number: index + 1, all: count}) : choice.name);
      title.classList.toggle('unseen', count === 1);
      groups.update();
    })});
}

/** What holds for a deal's part with any choice of its required options: a latte is not vegan until its milk is. */
const partFacts = (part, {allergens}) =>
  dishFacts({...part, allergens: allergens ?? [], allergensStated: Boolean(allergens), someVariantsContain: []}, askBy());

/** How often a chosen dish is in the deal. */
function repeater(choice, step) {
  const count = h('strong');
  const more = roundButton('plus', t('One more: {{name}}', {name: choice.name}), () => step(1));
  const element = h('p', {class: 'amount repeat'}, roundButton('minus', t('One fewer: {{name}}', {name: choice.name}), () => step(-1)), count, more);
  element.update = (times, isFull) => {
    element.hidden = times === 0;
    count.textContent = times;
    more.disabled = isFull;
  };
  return element;
}

/** A variant states everything. Variants that are all alike need not repeat the dish. */
function choiceFacts(dish, option, choice) {
  const claims = each => JSON.stringify([each.diet, each.allergens]);
  if (option.variants && option.choices.every(other => claims(other) === claims(choice))) {
    return null;
  }
  return option.variants ? facts(choice.diet, choice.allergens, askBy()) : added(dish, choice);
}

/** Until a variant is chosen, an extra shows its lowest price. */
function extraText(dish, choice, variant) {
  const prices = (variant || variantsOf(dish).length === 0 ? [variant] : variantsOf(dish)).map(each => choicePence(choice, each));
  const lowest = Math.min(...prices);
  return Math.max(...prices) > lowest ? t('from {{price}}', {price: `+${money(lowest)}`}) : plus(lowest);
}

const plus = pence => pence > 0 ? `+${money(pence)}` : '';

export const soldOutText = ({backAt}) => backAt ? t('Sold out, back {{moment}}', {moment: momentOf(backAt)}) : t('Sold out');

function rule({name, min, max, choices}) {
  // An imported price grid has this name, which the rule would only repeat.
  if (name === 'Choose one' && min === 1 && max === 1) {
    return t('required');
  }
  if (min > 0) {
    return min === max ? t('choose {{min}}', {min}) : t('choose {{min}} to {{max}}', {min, max});
  }
  return max >= choices.length ? t('optional') : t('optional, up to {{max}}', {max});
}
