// Shared building blocks for settings forms: a form that is safe to submit twice, and a list of editable rows.

import {newKey} from '../shared/api.js';
import {button, complaint, fill, h, notice, submitted} from '../shared/dom.js';

/**
 * A form that saves something. A second click is ignored, and after a missing answer the same content is sent with
 * the same key. A refusal is shown at the field that it names.
 *
 * @param read returns what to save, or null if something typed is wrong
 * @param save (content, key) => the words that say what was done, or [those words, an element to show below them]
 * @param fields () => the fields by the pointers of refusals, such as {'/name': field}
 */
export function saving({id, label, read, save, fields = () => ({})}, ...content) {
  const said = h('div', {id: `${id}-said`, 'aria-live': 'polite'});
  const press = h('button', {type: 'submit', class: 'main', id: `save-${id}`}, label);
  let open = null;
  return h('form', {class: 'panel editor', id, onsubmit: submitted(async () => {
    Object.values(fields()).forEach(each => each.say(''));
    const wanted = press.getAttribute('aria-busy') === 'true' ? null : read();
    if (wanted === null) {
      return;
    }
    const text = JSON.stringify(wanted);
    open = open?.text === text ? open : {text, key: newKey()};
    press.setAttribute('aria-busy', 'true');
    try {
      const [done, below] = [await save(wanted, open.key)].flat();
      open = null;
      fill(said, done && notice('good', h('p', {}, done)), below);
    } catch (problem) {
      open = problem.isOpen || problem.retryable ? open : null;
      const wrong = fields()[problem.document?.pointer];
      fill(said, !wrong && complaint(problem));
      wrong?.say(problem.message);
      wrong?.input.focus();
    } finally {
      press.removeAttribute('aria-busy');
    }
  })}, ...content, said, h('p', {class: 'actions'}, press));
}

/**
 * A list to which the user adds rows, and from which they take them.
 *
 * @param make (value) => an element with read(); the value is undefined for a new row
 * @param what what a row is, such as "date"
 * @return an element with rows(), and read(): what they read
 */
export function growing({id, what, values, make, max}) {
  const list = h('ul', {class: 'plain'});
  const rows = new Map();
  const add = button(`Add a ${what}`, () => {
    append(undefined).querySelector('input')?.focus();
  }, {class: 'quiet', id: id && `${id}-add`});
  const append = value => {
    const row = make(value);
    const item = h('li', {class: 'grown'}, row, button(`Remove this ${what}`, () => {
      rows.delete(item);
      item.remove();
      add.disabled = false;
      add.focus();
    }, {class: 'quiet'}));
    rows.set(item, row);
    list.append(item);
    add.disabled = rows.size >= max;
    return item;
  };
  values.forEach(append);
  const element = h('div', {id}, list, h('p', {class: 'actions'}, add));
  element.rows = () => [...rows.values()];
  element.read = () => element.rows().map(row => row.read());
  return element;
}
