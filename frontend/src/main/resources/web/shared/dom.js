// Builds DOM elements without parsing markup, so that names of restaurants and people are never interpreted as HTML.

import {showModal} from './old-browsers.js';

const PROPERTIES = new Set(['checked', 'disabled', 'value', 'hidden', 'required', 'open', 'selected', 'multiple']);

/**
 * Creates an element. Attributes that are false, null or undefined are left out; on… adds a listener. Children
 * are elements, text, or lists of them.
 */
export function h(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes ?? {})) {
    if (value === null || value === undefined || value === false) {
      continue;
    }
    if (name.startsWith('on')) {
      element.addEventListener(name.slice(2), value);
    } else if (PROPERTIES.has(name)) {
      element[name] = value;
    } else {
      element.setAttribute(name, value === true ? '' : String(value));
    }
  }
  element.append(...flat(children));
  return element;
}

function flat(children) {
  return children.flat(Infinity).filter(child => child !== null && child !== undefined && child !== false)
    .map(child => child instanceof Node ? child : String(child));
}

/** People's words with commas between them. Each keeps its own direction: an Arabic name must not move the house number. */
export const parts = (...texts) => texts.filter(Boolean).map((text, index) => [index > 0 && ', ', h('bdi', {}, text)]);

/** Sets an attribute, or removes it if there is no value. Zero is none. */
export const setOrRemove = (element, name, value) => value ? element.setAttribute(name, value) : element.removeAttribute(name);

/** Sets an element's text only if it differs, so that screen readers do not announce it again. */
export function setText(element, text) {
  if (element.textContent !== text) {
    element.textContent = text;
  }
}

/** Repeats the work at this interval until the signal aborts. */
export function every(millis, work, signal) {
  const timer = setInterval(work, millis);
  signal.addEventListener('abort', () => clearInterval(timer), {once: true});
}

/** Replaces everything in an element. */
export function fill(element, ...children) {
  element.replaceChildren(...flat(children));
  return element;
}

/** A button that ignores clicks while its work is running. */
export function button(label, work, attributes = {}) {
  const element = h('button', {type: 'button', ...attributes}, label);
  element.addEventListener('click', event => unlessBusy(element, () => work(event)));
  return element;
}

/** Marks the element while the work runs, and does nothing if it is marked. A disabled button would lose the focus. */
export async function unlessBusy(element, work) {
  if (element.getAttribute('aria-busy') === 'true') {
    return;
  }
  element.setAttribute('aria-busy', 'true');
  try {
    await work();
  } finally {
    element.removeAttribute('aria-busy');
  }
}

/** A form's listener, which does the work instead of loading another page. */
export const submitted = work => event => {
  event.preventDefault();
  work();
};

let fields = 0;

/** A labelled input with a hint and an error text: `field.input`, `field.say(text)`. */
export function field(label, attributes = {}, hint = '') {
  const id = attributes.id ?? `field-${++fields}`;
  const hintId = `${id}-hint`;
  const wrong = h('p', {class: 'wrong', id: `${id}-wrong`, hidden: true});
  const tag = attributes.tag ?? 'input';
  const described = [hint && hintId, `${id}-wrong`].filter(Boolean).join(' ');
  const input = h(tag, {...attributes, tag: null, id, 'aria-describedby': described});
  const element = h('div', {class: 'field'}, h('label', {for: id}, label), input,
    hint && h('p', {class: 'hint', id: hintId}, hint), wrong);
  element.input = input;
  element.say = text => {
    wrong.textContent = text ?? '';
    wrong.hidden = !text;
    setOrRemove(input, 'aria-invalid', text && 'true');
  };
  return element;
}

const labelled = type => (label, attributes = {}) => {
  const input = h('input', {type, ...attributes});
  return Object.assign(h('label', {class: 'choice'}, input, label), {input});
};

/** A labelled checkbox or radio button. The attributes go to the input, which is `element.input`. */
export const checkbox = labelled('checkbox');
export const radio = labelled('radio');

/** A button that shows and hides a form. Returns {open: the button, turn(isOpen)}; `first` gets the focus when the form opens. */
export function collapsible(label, name, form, first) {
  const open = button(label, () => turn(true), {class: 'quiet', 'aria-expanded': 'false', 'data-do': name});
  const turn = isOpen => {
    form.hidden = !isOpen;
    open.setAttribute('aria-expanded', String(isOpen));
    (isOpen ? first : open).focus();
    // WebKit does not scroll to a field that was hidden a moment ago.
    isOpen && first.scrollIntoView({block: 'nearest'});
  };
  return {open, turn};
}

/** A list of choices; each is [value, text]. */
export function select(label, choices, chosen, changed, attributes = {}) {
  const element = field(label, {tag: 'select', ...attributes});
  element.input.append(...choices.map(([value, text]) => h('option', {value, selected: value === chosen}, text)));
  element.input.addEventListener('change', () => changed?.(element.input.value));
  return element;
}

/** Shows a dialog. Returns its answer, or '' if the user has gone to another view. */
export function answerOf(dialog) {
  return new Promise(decide => {
    const leave = () => dialog.close('');
    window.addEventListener('hashchange', leave);
    dialog.addEventListener('close', () => {
      window.removeEventListener('hashchange', leave);
      dialog.remove();
      decide(dialog.returnValue);
    }, {once: true});
    showModal(dialog);
  });
}

/** Asks a question in a dialog. Returns whether the answer was yes. With `noFirst`, a second Enter says no. */
export async function confirmed(title, text, yes, no, {noFirst = false} = {}) {
  const dialog = h('dialog', {'aria-labelledby': 'question'},
    h('h2', {id: 'question'}, title), h('p', {}, text),
    h('p', {class: 'actions'},
      h('button', {type: 'button', class: 'main', onclick: () => dialog.close('yes')}, yes),
      h('button', {type: 'button', class: 'quiet', autofocus: noFirst, onclick: () => dialog.close('no')}, no)));
  return await answerOf(dialog) === 'yes';
}

/**
 * Asks a question in a dialog. Returns what was chosen, or null if the dialog was left.
 *
 * @param content (choose) => what stands below the title; choose(answer) closes the dialog
 * @return {Promise<any>}
 */
export async function choiceOf(id, title, content) {
  let chosen = null;
  const dialog = h('dialog', {'aria-labelledby': id}, h('h2', {id}, title), content(answer => {
    chosen = answer;
    dialog.close();
  }));
  await answerOf(dialog);
  return chosen;
}

/** Hands a file to the browser's downloads. */
export function saveAs(file, name) {
  const url = URL.createObjectURL(file);
  h('a', {href: url, download: name}).click();
  URL.revokeObjectURL(url);
}

/** A message that screen readers read aloud; kind is info, good, warn or bad. */
export function notice(kind, ...children) {
  return h('div', {class: `notice ${kind}`, role: kind === 'bad' ? 'alert' : 'status'}, ...children);
}

export const complaint = problem => notice('bad', h('p', {}, problem.message));

/** Does the work. If that fails, the element says why. */
export async function trying(said, work) {
  try {
    await work();
  } catch (problem) {
    fill(said, complaint(problem));
  }
}
