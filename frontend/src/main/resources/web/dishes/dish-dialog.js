// The dialog for one dish: its photo, allergens and options. Customers and telephone orders both use it.

import {added, aloneHint, askBy, dishFacts, facts} from '../shared/dish-facts.js';
import {answerOf, fill, h, notice, radio, setText, submitted} from '../shared/dom.js';
import {money} from '../shared/format.js';
import {t, tParts} from '../shared/i18n.js';
import {momentOf} from '../shared/opening.js';
import {picture, pictureUrl} from '../shared/picture.js';
import {basePence, charged, choicePence, CHOICES_MAX, entryOf, firstChoices, halfPricing, lineOf, mayRepeat, namesOf, optionFor, partOf, priceText, rulesOf,
  rulesText, sizeOf, timesAllowed, unitPence, variantIn, variantsOf, withPizza} from './dish-terms.js';

/** A longer group is folded, unless it needs an answer. */
const OPEN_ROWS_MAX = 8;

let dialogs = 0;

/** Returns the line for the basket, or null if the user cancels. Only a dish with options needs the dialog. */
export const lineFor = (dish, more) => dish.options.length ? dishDialog(dish, more) : lineOf(dish, [], 1);

/**
 * @param more phone, photo and isSoldOut; service: whose prices are shown; isCollectable; rules: when the dish can be had; menu: has
 *   the parts of a meal deal; against(dish, option, choice): why the customer's filters rule a choice out; before: the choices of a
 *   line that is being changed; quantity: at first; hasTiles: for the counter, where choices stand side by side
 */
export async function dishDialog(dish, more = {}) {
  const {phone, photo, isSoldOut = false, service = 'DELIVERY', rules = rulesText(dish, [dish.rules?.availability])} = more;
  const id = `dish-${++dialogs}`;
  const price = priceText(dish, service);
  const collected = more.isCollectable ? priceText(dish, 'COLLECTION') : price;
  let line = null;
  const wrong = h('div', {'aria-live': 'assertive'});
  const quantity = h('input', {id: `${id}-quantity`, type: 'number', min: 1, max: 99, value: String(more.quantity ?? 1), inputmode: 'numeric', required: true, 'aria-label': t('Quantity')});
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
  const dialog = h('dialog', {class: ['sheet', photo && 'pictured', more.hasTiles && 'tiled'].filter(Boolean).join(' '), 'aria-labelledby': id}, h('form', {onsubmit: submitted(() => {
    const open = groups.open();
    if (open) {
      fill(wrong, notice('bad', h('p', {}, `${t('{{label}}: {{amount}}', {label: open.option.name, amount: rule(open.option)})}.`)));
      open.querySelector('details')?.setAttribute('open', '');
      open.querySelector('.choice-line:not([hidden]) input:enabled')?.focus({preventScroll: true});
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
  h('p', {}, dishFacts(dish, askBy(phone))), aloneHint(dish), halvesHint(dish), groups.elements,
  h('div', {class: 'actions'}, wrong,
    !isSoldOut && h('span', {class: 'field amount'}, step(-1, 'minus', t('Remove one')), quantity, step(1, 'plus', t('Add one'))),
    h('button', {type: 'submit', class: 'main', disabled: isSoldOut}, isSoldOut ? t('Sold out') : tParts('Add for {{total}}', {total})))));
  // A click above the dialog arrives at the dialog itself.
  dialog.addEventListener('click', event => event.target === dialog && event.clientY < dialog.getBoundingClientRect().top && dialog.close());
  update();
  await answerOf(dialog);
  return line;
}

const halvesHint = dish => halfPricing(dish)
  && h('p', {class: 'hint'}, halfPricing(dish) === 'HIGHER' ? t('You pay the higher of the two prices.') : t('You pay the average of the two prices.'));

const roundButton = (icon, label, onclick) => h('button', {type: 'button', class: 'quiet round', 'data-icon': icon, 'aria-label': label, onclick});

/** The small photo has arrived already, and stands in until the large one has. */
function largePhoto(photo) {
  const image = picture(photo, 'medium');
  image.style.backgroundImage = `url("${pictureUrl(photo, 'small')}")`;
  return image;
}

/** The options of a dish, or of one portion of a deal's part. picked() has the chosen choices, and open() the first fieldset that needs more. */
function optionGroups(id, dish, changed, more) {
  const groups = dish.options.map(option => optionGroup(`${id}-${option.id}`, dish, option, changed, more));
  // What must be answered comes first on the screen. The basket keeps the menu's order.
  const elements = [...groups.filter(group => group.option.min > 0), ...groups.filter(group => group.option.min === 0)];
  return {elements, picked: () => groups.flatMap(group => group.picked()), open: () => elements.map(group => group.open()).find(Boolean), update: () => {
    const variant = variantIn(dish, groups.find(group => group.option.variants)?.picked() ?? []);
    groups.forEach(group => group.update(variant));
  }};
}

/** The fieldset of one option. It has option, picked(), open() and update(variant). */
function optionGroup(id, dish, option, changed, more) {
  const {against = () => null, before} = more;
  const isOpen = choice => choice && !choice.soldOut && !against(dish, option, choice);
  const kept = (before ?? []).map(was => option.choices.find(choice => choice.id === was.id)).filter(isOpen)
    .filter((choice, index, all) => all.slice(0, index).filter(other => other === choice).length < timesAllowed(option, choice)).slice(0, option.max);
  // Another variant may lack some of these. They come back if the customer returns to this one.
  let ticked = kept.length > 0 || (before && option.min === 0) ? kept : firstChoices(option).filter(isOpen);
  let offered = option;
  const countOf = choice => offered.choices.includes(choice) ? ticked.filter(each => each === choice).length : 0;
  const count = () => offered.choices.reduce((sum, choice) => sum + countOf(choice), 0);
  const set = (choice, times) => {
    ticked = option.choices.flatMap(each => Array(each === choice ? times : option.max === 1 ? 0 : countOf(each)).fill(each));
    changed();
  };
  const rows = option.choices.map(choice => choiceRow(id, dish, option, choice, times => set(choice, times), changed, more));
  const picked = () => rows.flatMap(row => row.picked(countOf(row.choice)));
  const summary = h('summary');
  const isFolded = option.choices.length > OPEN_ROWS_MAX && !option.variants && ticked.length >= option.min;
  const list = h('div', {class: 'choice-lines'}, rows);
  const allowance = option.free ? h('p', {class: 'hint allowance', 'aria-live': 'polite'}) : null;
  const element = h('fieldset', {id}, h('legend', {}, option.name, ' ', h('span', {class: option.min > 0 ? 'tag warn' : 'tag'}, rule(option))),
    allowance, isFolded ? h('details', {}, summary, list) : list);
  return Object.assign(element, {option, picked,
    open: () => count() < offered.min || count() > offered.max ? element : rows.map(row => row.open()).find(Boolean),
    update: variant => {
      offered = optionFor(dish, option, variant);
      element.hidden = offered.choices.length === 0;
      const isFull = option.max > 1 && count() >= option.max;
      const free = allowance && freeOf(dish, offered, picked(), variant);
      allowance && setText(allowance, free.text);
      rows.forEach(row => {
        row.hidden = !offered.choices.includes(row.choice);
        row.update(variant, countOf(row.choice), isFull, free);
      });
      setText(summary, namesOf(picked()).join(', ') || t('Show all {{number}}', {number: offered.choices.length}));
    }});
}

/** How an option's free choices are used: `left`, timesOf(choice), and a `text` that says so. A choice without a price uses none. */
function freeOf(dish, option, picked, variant) {
  const used = charged(dish, variant ? [...picked, variant] : picked).slice(0, picked.length).filter(choice => choice.pence < choicePence(choice, variant));
  const all = Math.min(option.free, option.max);
  const left = Math.max(0, all - used.length);
  const prices = new Set(option.choices.map(choice => choicePence(choice, variant)).filter(Boolean));
  const canDiffer = option.max > all && (prices.size > 1 || option.choices.some(choice => choice.rules?.halfPrice));
  return {left, timesOf: choice => used.filter(({id}) => id === choice.id).length,
    text: [t('Free choices left: {{left}} of {{all}}.', {left, all}), canDiffer && t('The most expensive ones are free.')].filter(Boolean).join(' ')};
}

/** One choice with its quantity and side. It has choice, picked(times), open() and update(variant, times, isFull, free). */
function choiceRow(groupId, dish, option, choice, setTimes, changed, more) {
  const {service, menu, isPart, against = () => null, before = []} = more;
  const id = `${groupId}-${choice.id}`;
  const {pizza} = withPizza(menu, choice);
  const why = choice.soldOut || pizza?.inStock === false ? soldOutText(choice.soldOut ?? pizza) : against(dish, option, choice) && t('Excluded by your filters: {{reason}}', {reason: against(dish, option, choice)});
  const box = h('input', {type: option.max === 1 && option.min === 1 ? 'radio' : 'checkbox', name: groupId, value: choice.id, onchange: () => setTimes(Number(box.checked))});
  const price = h('span', {class: 'price'});
  const most = timesAllowed(option, choice);
  const again = most > 1 ? repeater(choice, setTimes) : null;
  const sides = choice.rules?.halfPrice && sidePicker(`${id}-side`, choice, before.find(was => was.id === choice.id)?.side, changed);
  const onSide = () => sides?.chosen() ? {...choice, side: sides.chosen()} : withPizza(menu, choice);
  const part = partOf(menu, choice);
  const portions = part?.options.length > 0 ? portionsOf(id, choice, part, changed, more) : null;
  const rules = (part ?? pizza) && rulesOf(entryOf(menu, (part ?? pizza).id));
  const controls = h('div', {class: 'choice-controls'}, again, sides);
  const element = h('div', {class: 'choice-line'},
    h('label', {class: 'choice'}, box, h('span', {}, choice.name, ' ', part ? partFacts(part, choice) : choiceFacts(dish, option, choice),
      rules ? h('span', {class: 'facts small'}, rules) : null,
      mayRepeat(option, choice) && most < option.max ? h('span', {class: 'facts small'}, t('Up to {{max}}', {max: most})) : null,
      why && h('span', {class: 'facts small ruled-out'}, why)), price),
    controls, portions);
  return Object.assign(element, {choice, open: () => portions?.open(), picked: times => portions?.picked(times) ?? Array(times).fill(onSide()),
    update: (variant, times, isFull, free) => {
      box.checked = times > 0;
      box.disabled = Boolean(why) || (isFull && !box.checked);
      controls.hidden = times === 0 || !(again || sides);
      element.classList.toggle('chosen', times > 0);
      element.classList.toggle('wide', times > 0 && Boolean(again || sides || portions));
      setText(price, pizza ? halfText(dish, pizza, variant ?? dish.size, more) : !option.variants ? withFree(extraText(dish, times > 0 ? onSide() : choice, variant), choice, times, free)
        : isPart ? plus(basePence(dish, choice, service) - basePence(dish, null, service))
          : halfPricing(dish) ? t('from {{price}}', {price: money(basePence(dish, choice, service))}) : money(basePence(dish, choice, service)));
      portions?.update(times);
      again?.update(times, isFull || times >= most);
    }});
}

/** Where a topping goes. chosen() is left or right, or empty for the whole dish. */
function sidePicker(name, choice, first, changed) {
  const buttons = [['left', t('Left_half')], ['', t('Whole_dish')], ['right', t('Right_half')]]
    .map(([value, label]) => radio(label, {name, value, checked: value === (first ?? ''), onchange: changed}));
  return Object.assign(h('div', {class: 'sides', role: 'radiogroup', 'aria-label': t('Where {{name}} goes', {name: choice.name})}, buttons),
    {chosen: () => buttons.find(each => each.input.checked).input.value});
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
      const box = h('div', {class: 'portion', role: 'group', 'aria-labelledby': title.id}, title, aloneHint(part), halvesHint(part), groups.elements);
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

/** How often a choice is taken. */
function repeater(choice, setTimes) {
  const count = h('strong');
  const step = by => () => setTimes(Number(count.textContent) + by);
  const more = roundButton('plus', t('One more: {{name}}', {name: choice.name}), step(1));
  const element = h('p', {class: 'amount repeat'}, roundButton('minus', t('One fewer: {{name}}', {name: choice.name}), step(-1)), count, more);
  element.update = (times, isFull) => {
    count.textContent = times;
    more.disabled = isFull;
  };
  return element;
}

/** A variant or a half states everything. Those that are all alike need not repeat the dish. */
function choiceFacts(dish, option, choice) {
  const claims = each => JSON.stringify([each.diet, each.allergens]);
  if ((option.variants || option.half) && option.choices.every(other => claims(other) === claims(choice))) {
    return null;
  }
  return option.variants || option.half ? facts(choice.diet, choice.allergens, askBy()) : added(dish, choice);
}

/** Until a variant is chosen, an extra shows its lowest price. */
function extraText(dish, choice, variant) {
  const prices = (variant || variantsOf(dish).length === 0 ? [variant] : variantsOf(dish)).map(each => choicePence(choice, each));
  const lowest = Math.min(...prices);
  return Math.max(...prices) > lowest ? t('from {{price}}', {price: `+${money(lowest)}`}) : plus(lowest);
}

/** What a row says in place of its price, as far as the choice is free or would be. */
function withFree(price, choice, times, free) {
  if (!free || !price) {
    return price;
  }
  const count = free.timesOf(choice);
  const isFree = times > 0 ? count === times : free.left > 0;
  return isFree ? t('free_choice') : count > 0 ? t('{{number}} free, then {{price}}', {number: count, price}) : price;
}

/** The price of the whole pizza, once the size is known. In a deal, it is what the pizza costs more than the cheapest. */
function halfText(dish, pizza, size, {service, isPart}) {
  const pence = basePence(pizza, sizeOf(pizza, size), service);
  const extra = pence - basePence(dish, size, service);
  return !size && variantsOf(pizza).length > 0 ? '' : isPart ? plus(halfPricing(dish) === 'HIGHER' ? extra : Math.floor(extra / 2)) : money(pence);
}

const plus = pence => pence > 0 ? `+${money(pence)}` : '';

export const soldOutText = ({backAt}) => backAt ? t('Sold out, back {{moment}}', {moment: momentOf(backAt)}) : t('Sold out');

function rule({name, min, max, choices, repeatable}) {
  // An imported price grid has this name, which the rule would only repeat.
  if (name === 'Choose one' && min === 1 && max === 1) {
    return t('required');
  }
  if (min > 0) {
    return min === max ? t('choose {{min}}', {min}) : t('choose {{min}} to {{max}}', {min, max});
  }
  return max >= (repeatable ? CHOICES_MAX : choices.length) ? t('optional') : t('optional, up to {{max}}', {max});
}
