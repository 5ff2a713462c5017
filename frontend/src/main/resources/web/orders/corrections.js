// The forms that remove items from an order, and that let an operator correct a completed order.

import {isPaidOnline, refundedPence} from '../payments/due.js';
import {button, collapsible, field, h, submitted} from '../shared/dom.js';
import {money} from '../shared/format.js';
import {cancelForm, withChoices} from './cards.js';

/**
 * Takes dishes off: of an accepted order because they have run out, of a completed one because they were not in the bag.
 *
 * @param command (name, body) => sends it
 */
export function shortening(order, command) {
  const isDone = order.status === 'COMPLETED';
  const left = order.lines.map((line, index) => field(withChoices(line),
    {type: 'number', min: 0, max: line.quantity, value: String(line.quantity), required: true, inputmode: 'numeric', 'data-left': index}));
  const why = field('Message to the customer', {id: `short-${order.id}-why`, required: true});
  const changed = () => order.lines.flatMap(({quantity}, line) =>
    Number(left[line].input.value) < quantity ? [{line, quantity: Number(left[line].input.value)}] : []);
  const form = h('form', {class: 'reason', hidden: true, onsubmit: submitted(() => {
    if (changed().length) {
      command('shorten', {lines: changed(), reason: why.input.value.trim()});
    } else {
      left[0].input.focus();
    }
  })}, h('p', {}, isDone ? `How many of each did the customer get? ${refundAdvice(order)}` : 'How many of each can you still make? The customer can cancel afterwards.'), h('div', {class: 'pair'}, left), why,
  h('p', {class: 'actions'}, h('button', {type: 'submit', class: 'main'}, 'Remove items'), button('Back', () => turn(false), {class: 'quiet'})));
  const {open, turn} = collapsible(isDone ? 'Remove missing items' : 'Item unavailable', 'shorten', form, left[0].input);
  return {open, form};
}

const refundAdvice = order => [
  isPaidOnline(order) ? 'The overpayment is refunded to the card automatically.' : 'No automatic refund is made: the restaurant must refund the overpayment itself.',
  refundedPence(order) > 0 && `${money(refundedPence(order))} has already been refunded and will not be refunded again.`,
].filter(Boolean).join(' ');

/** What an operator can do with a completed order. */
export function corrections(order, command) {
  const short = shortening(order, command);
  const cancel = cancelForm(order, command);
  cancel.form.prepend(h('p', {}, refundAdvice(order)));
  return [h('p', {class: 'actions'}, short.open, cancel.open), short.form, cancel.form];
}
