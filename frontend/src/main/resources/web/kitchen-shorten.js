// Takes dishes off an accepted order because they have run out.

import {button, field, h} from './dom.js';
import {withChoices} from './kitchen-cards.js';

/** @param command (name, body) => sends it */
export function shortening(order, command) {
  const left = order.lines.map((line, index) => field(withChoices(line),
    {type: 'number', min: 0, max: line.quantity, value: String(line.quantity), required: true, inputmode: 'numeric', 'data-left': index}));
  const why = field('What should the customer know?', {id: `short-${order.id}-why`, required: true});
  const changed = () => order.lines.flatMap(({quantity}, line) =>
    Number(left[line].input.value) < quantity ? [{line, quantity: Number(left[line].input.value)}] : []);
  const form = h('form', {class: 'reason', hidden: true, onsubmit: event => {
    event.preventDefault();
    if (changed().length) {
      command('shorten', {lines: changed(), reason: why.input.value.trim()});
    } else {
      left[0].input.focus();
    }
  }}, h('p', {}, 'How many of each are left? The customer can cancel afterwards.'), h('div', {class: 'pair'}, left), why,
  h('p', {class: 'actions'}, h('button', {type: 'submit', class: 'main'}, 'Take off'), button('Back', () => turn(false), {class: 'quiet'})));
  const open = button('Something ran out', () => turn(true), {class: 'quiet', 'aria-expanded': 'false', 'data-do': 'shorten'});
  const turn = isOpen => {
    form.hidden = !isOpen;
    open.setAttribute('aria-expanded', String(isOpen));
    (isOpen ? left[0].input : open).focus();
  };
  return {open, form};
}
