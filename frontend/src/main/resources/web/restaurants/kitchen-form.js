// Shared building blocks for settings forms: a form that is safe to submit twice, a part that folds away, and a list of editable rows.

import {newKey} from '../shared/api.js';
import {button, complaint, fill, h, notice, setText, submitted} from '../shared/dom.js';
import {valuesOf} from '../shared/form-values.js';
import {t} from '../shared/i18n.js';
import {isSame} from '../shared/three-way.js';
import {guardFields} from '../shared/unsaved.js';
import {withNewerChanges} from './kitchen-newer.js';

/** What each form of `saving` would save and shows: () => a snapshot as in kitchen-newer.js. */
const snapshots = new WeakMap();

/**
 * A form that saves something. A second click is ignored, and after a missing answer the same content is sent with
 * the same key. A refusal is shown at the field that it names. Leaving it with unsaved changes needs the person's consent.
 *
 * @param read (isQuiet) returns what to save, or null if something typed is wrong. It is quiet when nobody has pressed the button
 * @param save (content, key, changes) => the words that say what was done, or [those words, an element to show below them], or false
 *     if the person has declined. `changes` has only those fields of the content that differ from what is stored
 * @param current for a form that edits something stored: draws it again from fresh data, as any content that has this form in it.
 *     What others have saved in the meantime then goes into the content for `save`
 * @param storedAtFirst the stored content, if the form opens with a proposal instead. That then counts as typed
 * @param wordSets as in three-way.js
 * @param redraw (fresh content) shows that in place of the form, if more than the form has to be replaced
 * @param fields () => the fields by the pointers of refusals, such as {'/name': field}
 * @param beside further buttons and links, shown after the one that saves
 * @return the form, with settle(): to be called after a script has filled it with what is stored
 */
export function saving({id, label, read, save, current = /** @type {any} */ (null), storedAtFirst = /** @type {any} */ (null), wordSets = /** @type {string[]} */ ([]),
  redraw = /** @type {any} */ (null), fields = () => ({}), beside = null}, ...content) {
  const said = h('div', {id: `${id}-said`, 'aria-live': 'polite'});
  const press = h('button', {type: 'submit', class: 'main', id: `save-${id}`}, label);
  const snapshot = () => ({content: (current && copyOf(read(true))) ?? {}, values: valuesOf(form)});
  let open = null;
  let opened = null;
  let lastTry = null;
  let markSaved = null;
  // Whether the person has typed on since pressing the button.
  let isEdited = false;
  const settle = () => {
    opened = snapshot();
    markSaved();
  };
  const drawCurrent = async () => {
    const drawn = h('div', {}, await current());
    const twin = [...drawn.querySelectorAll('form')].find(each => each.getAttribute('id') === id);
    if (!twin) {
      throw new Error(t('Nothing was saved, because this has been deleted or cannot be read at the moment.'));
    }
    return {...snapshots.get(twin)(), twin, drawn};
  };
  /** A save that has failed may have been stored all the same, and is then nobody else's change. */
  const readCurrent = async () => {
    const stored = await drawCurrent();
    Object.assign(opened.content, Object.fromEntries(Object.entries(lastTry ?? {}).filter(([name, value]) => isSame(value, stored.content[name]))));
    return stored;
  };
  /** Returns the form that is on the page afterwards. It is a new one if the stored values differ from the typed ones. */
  const showStored = async (typed, isStaying) => {
    // It is saved even if this fails, and the next save compares again.
    const stored = current && isStaying && await drawCurrent().catch(() => null);
    if (isEdited) {
      opened = typed;
      markSaved(typed.values);
    } else if (stored && !isSame(stored.content, snapshot().content)) {
      const focused = form.contains(document.activeElement) && document.activeElement.id;
      redraw ? redraw([...stored.drawn.children]) : form.replaceWith(stored.twin);
      focused && document.getElementById(focused)?.focus({preventScroll: true});
      return stored.twin;
    } else {
      settle();
    }
    return form;
  };
  const send = async typed => {
    const request = current ? await withNewerChanges(opened, typed, readCurrent, wordSets) : {wanted: typed.content};
    if (!request) {
      return false;
    }
    lastTry = typed.content;
    const text = JSON.stringify(request);
    open = open?.text === text ? open : {text, key: newKey()};
    return save(request.wanted, open.key, request.changes);
  };
  const form = h('form', {class: 'panel editor', id, oninput: () => (isEdited = true), onsubmit: submitted(async () => {
    Object.values(fields()).forEach(each => each.say(''));
    const wanted = press.getAttribute('aria-busy') === 'true' ? null : read(false);
    if (wanted === null) {
      return;
    }
    const typed = {content: copyOf(wanted), values: valuesOf(form)};
    isEdited = false;
    press.setAttribute('aria-busy', 'true');
    try {
      const [done, below] = [await send(typed)].flat();
      open = lastTry = null;
      if (done === false) {
        fill(said, notice('info', h('p', {}, t('Nothing was saved.'))));
      } else {
        const shown = await showStored(typed, done !== undefined);
        fill(shown.said, done && notice('good', h('p', {}, done)), below);
      }
    } catch (problem) {
      open = problem.isOpen || problem.retryable ? open : null;
      const wrong = fields()[problem.document?.pointer];
      fill(said, !wrong && complaint(problem));
      if (wrong) {
        refuse(wrong, problem.message);
      }
    } finally {
      press.removeAttribute('aria-busy');
    }
  })}, ...content, said, h('p', {class: 'actions'}, press, beside));
  // A browser cannot show its complaint at a field that is folded away.
  form.addEventListener('invalid', ({target}) => unfold(target), true);
  snapshots.set(form, snapshot);
  // The caller may still be filling the form.
  queueMicrotask(() => {
    markSaved = guardFields(form);
    opened = {...snapshot(), ...(storedAtFirst && {content: storedAtFirst})};
  });
  return Object.assign(form, {settle, said});
}

/** Editors change some values in place, such as the corners of a zone. */
const copyOf = content => content && JSON.parse(JSON.stringify(content));

/** Opens all folds around the element. */
export function unfold(element) {
  for (let around = element.closest('details'); around; around = around.parentElement.closest('details')) {
    around.open = true;
  }
}

/** Says beside a field what is wrong, and takes the user there. Returns null, as read() does after a complaint. */
export function refuse(field, text) {
  field.say(text);
  field.input.addEventListener('input', () => field.say(''), {once: true});
  unfold(field);
  field.input.focus();
  return null;
}

/** The fields of a list's rows by their pointers, such as /choices/0/name. Each row has fields(). */
export const fieldsOfRows = (pointer, rows) => Object.fromEntries(rows.flatMap((row, index) =>
  Object.entries(row.fields()).map(([within, field]) => [`${pointer}/${index}${within}`, field])));

/** Null if one of them is. */
export const complete = list => list.includes(null) ? null : list;

/**
 * A part of a form that is folded away.
 *
 * @param gist () => what the part holds, in a few words beside its title
 */
export function fold({title, gist, ...attributes}, ...content) {
  const words = h('span', {class: 'soft small'});
  const show = () => setText(words, gist() || '');
  show();
  return Object.assign(h('details', {class: 'fold', ...attributes, onchange: show, ontoggle: show}, h('summary', {}, h('span', {}, title), ' ', words), content), {showGist: show});
}

/** A card that is folded away. */
export const foldedCard = (title, attributes, ...content) => fold({title, gist: () => '', class: 'fold panel', ...attributes}, content);

/**
 * A list to which the user adds rows, and from which they take them.
 *
 * @param make (value) => an element with read(); the value is undefined for a new row
 * @param words the labels of the buttons that add and remove a row
 * @param isGrid whether the rows are short and stand in columns
 * @return an element with rows(), and read(): what they read. It fires `change` when a row comes or goes
 */
export function growing({id, words: [addLabel, removeLabel], values, make, max, isGrid = false}) {
  const list = h('ul', {class: isGrid ? 'plain row-grid' : 'plain'});
  const changed = () => list.dispatchEvent(new Event('change', {bubbles: true}));
  const rows = new Map();
  const add = button(addLabel, () => {
    append(undefined).querySelector('input')?.focus();
    changed();
  }, {class: 'quiet', id: id && `${id}-add`});
  const append = value => {
    const row = make(value);
    const item = h('li', {class: !isGrid && 'grown'}, row, button(!isGrid && removeLabel, () => {
      rows.delete(item);
      item.remove();
      add.disabled = false;
      add.focus();
      changed();
    }, isGrid ? {class: 'quiet round', 'data-icon': 'close', 'aria-label': removeLabel} : {class: 'quiet'}));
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
