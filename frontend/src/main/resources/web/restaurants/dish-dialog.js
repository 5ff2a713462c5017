// The dialog for one dish: its photo, allergens and options.

import {added, allergensOf, aloneHint, askBy, facts} from '../shared/dish-facts.js';
import {answerOf, h, notice, submitted} from '../shared/dom.js';
import {money, plural} from '../shared/format.js';
import {picture, pictureUrl} from '../shared/picture.js';

let dialogs = 0;

/** Returns the line for the basket, or null if the user cancels. Only a dish with options needs the dialog. */
export const lineFor = (dish, more) => dish.options.length ? dishDialog(dish, more) : lineOf(dish, new Map(), 1);

/** @param more phone, photo, isSoldOut, and against(option, choice): why the customer's filters rule a choice out */
export async function dishDialog(dish, {phone, photo, isSoldOut = false, against = () => null} = {}) {
  const id = `dish-${++dialogs}`;
  const chosen = new Map(dish.options.map(option => [option.id, new Set()]));
  let line = null;
  const wrong = h('div', {'aria-live': 'assertive'});
  const quantity = h('input', {id: `${id}-quantity`, type: 'number', min: 1, max: 99, value: '1', inputmode: 'numeric', required: true, 'aria-label': 'Quantity'});
  const total = h('strong');
  const sum = () => (total.textContent = money(unitPence(dish, chosen) * Math.max(1, Number(quantity.value) || 1)));
  quantity.addEventListener('input', sum);
  const step = (by, icon, label) => h('button', {type: 'button', class: 'quiet round', 'data-icon': icon, 'aria-label': label, onclick: () => {
    quantity.stepUp(by);
    sum();
  }});
  const dialog = h('dialog', {class: photo ? 'sheet pictured' : 'sheet', 'aria-labelledby': id}, h('form', {onsubmit: submitted(() => {
    const open = dish.options.find(option => chosen.get(option.id).size < option.min || chosen.get(option.id).size > option.max);
    if (open) {
      wrong.replaceChildren(notice('bad', h('p', {}, `${open.name}: ${rule(open)}.`)));
      document.getElementById(`${id}-${open.id}`)?.querySelector('input:enabled')?.focus();
      return;
    }
    line = lineOf(dish, chosen, Number(quantity.value));
    dialog.close();
  })},
  h('button', {type: 'button', class: 'quiet round shut', 'data-icon': 'close', 'aria-label': 'Cancel', onclick: () => dialog.close()}),
  photo && largePhoto(photo),
  h('h2', {id}, dish.name), dish.description && h('p', {}, dish.description), h('p', {}, facts(dish.diet, allergensOf(dish), askBy(phone))),
  aloneHint(dish),
  dish.options.map(option => optionChoices(`${id}-${option.id}`, dish, option, chosen.get(option.id), sum, against)),
  h('div', {class: 'actions'}, wrong,
    !isSoldOut && h('span', {class: 'field amount'}, step(-1, 'minus', 'Remove one'), quantity, step(1, 'plus', 'Add one')),
    h('button', {type: 'submit', class: 'main', disabled: isSoldOut}, isSoldOut ? 'Sold out' : ['Add for ', total]))));
  // A click above the dialog arrives at the dialog itself.
  dialog.addEventListener('click', event => event.target === dialog && event.clientY < dialog.getBoundingClientRect().top && dialog.close());
  sum();
  await answerOf(dialog);
  return line;
}

/** The small photo has arrived already, and stands in until the large one has. */
function largePhoto(photo) {
  const image = picture(photo, 'medium');
  image.style.backgroundImage = `url("${pictureUrl(photo, 'small')}")`;
  return image;
}

function optionChoices(id, dish, option, chosen, changed, against) {
  const isOne = option.max === 1;
  const boxes = option.choices.map(choice => {
    const box = h('input', {type: isOne && option.min === 1 ? 'radio' : 'checkbox', name: id, value: choice.id, disabled: Boolean(against(option, choice))});
    box.addEventListener('change', () => {
      if (isOne) {
        chosen.clear();
        boxes.filter(other => other !== box).forEach(other => (other.checked = false));
      }
      if (box.checked) {
        chosen.add(choice.id);
      } else {
        chosen.delete(choice.id);
      }
      changed();
    });
    return box;
  });
  return h('fieldset', {id}, h('legend', {}, option.name, ' ', h('span', {class: 'soft small'}, rule(option))),
    option.choices.map((choice, index) => h('label', {class: 'choice'}, boxes[index], h('span', {}, choice.name,
      choice.pricePence > 0 && h('span', {class: 'soft'}, ` + ${money(choice.pricePence)}`), ' ', added(dish, choice),
      against(option, choice) && h('span', {class: 'facts small ruled-out'}, `Excluded by your filters: it ${against(option, choice)}`)))));
}

function rule({min, max}) {
  if (min === max) {
    return `choose ${min}`;
  }
  return min === 0 ? `up to ${plural(max, 'choice')}` : `choose ${min} to ${max}`;
}

const picked = (dish, chosen) =>
  dish.options.flatMap(option => option.choices.filter(choice => chosen.get(option.id).has(choice.id)));

const unitPence = (dish, chosen) =>
  picked(dish, chosen).reduce((sum, choice) => sum + choice.pricePence, dish.pricePence);

function lineOf(dish, chosen, quantity) {
  const choices = picked(dish, chosen);
  return {itemId: dish.id, name: dish.name, choices: choices.map(choice => choice.id),
    choiceNames: choices.map(choice => choice.name), unitPence: unitPence(dish, chosen), quantity};
}
