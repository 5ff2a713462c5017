// @ts-check
// The one line at the bottom of the kitchen's page. It shows the most urgent status, and a tap lists the others.

import {button, fill, h, setText} from '../shared/dom.js';
import {t} from '../shared/i18n.js';
import {statusesOf} from './status-rules.js';

/**
 * @typedef {import('./status-rules.js').PageState} PageState
 * @typedef {import('./status-rules.js').Status} Status
 * @typedef {import('./status-rules.js').Action} Action
 */

/** @type {PageState} */
const state = {};
/** @type {Status[]} */
let statuses = [];
/** @type {Map<string, HTMLElement>} A status that says the same keeps its row, because its button may be under a finger. */
let rows = new Map();
let isOpen = false;

const list = h('ul', {class: 'plain', 'aria-live': 'polite'});
const toggle = button('', () => turn(!isOpen), {id: 'all-statuses', class: 'quiet', 'aria-expanded': 'false'});
export const statusLine = h('section', {id: 'status', 'aria-label': t('Status'), hidden: true}, list, toggle);

/**
 * Changes parts of the page's state.
 *
 * @param {PageState} parts
 */
export function report(parts) {
  Object.assign(state, parts);
  statuses = statusesOf(state);
  const before = rows;
  rows = new Map(statuses.map(status => [JSON.stringify(status), before.get(JSON.stringify(status)) ?? rowOf(status)]));
  if ([...rows.keys()].join() !== [...before.keys()].join()) {
    draw();
  }
}

/**
 * Returns a function that reports one part for as long as a view is shown.
 *
 * @template {keyof PageState} Name
 * @param {Name} name
 * @param {AbortSignal} leaving
 * @return {(part: PageState[Name]) => void}
 */
export function reporter(name, leaving) {
  leaving.addEventListener('abort', () => report({[name]: undefined}), {once: true});
  return part => leaving.aborted || report({[name]: part});
}

function draw() {
  const focused = document.activeElement;
  const others = statuses.slice(1).filter(({level}) => level !== 'fine');
  fill(list, [...rows.values()]);
  statusLine.hidden = statuses.length === 0;
  statusLine.className = [statuses[0]?.level, isOpen && 'open'].filter(Boolean).join(' ');
  toggle.setAttribute('aria-expanded', String(isOpen));
  toggle.classList.toggle('has-more', others.length > 0 && !isOpen);
  setText(toggle, isOpen ? t('Close') : others.length > 0 ? t('{{number}} more', {number: others.length}) : t('Details'));
  if (focused instanceof HTMLElement && focused !== document.activeElement) {
    (list.contains(focused) ? focused : toggle).focus({preventScroll: true});
  }
}

/** @param {boolean} isWanted */
function turn(isWanted) {
  if (isOpen !== isWanted) {
    isOpen = isWanted;
    draw();
  }
}

/** @param {Status} status */
const rowOf = ({id, level, text, more, actions = []}) => h('li', {id, class: level},
  h('p', {role: level === 'call' && 'alert', onclick: () => turn(!isOpen)}, h('strong', {}, text), more && h('span', {class: 'more'}, ' ', more)),
  actions.map((action, index) => action && control(action, () => statuses.find(each => each.id === id)?.actions?.[index])));

/** @type {(action: Action, current: () => Action | false | undefined) => HTMLElement} A row outlasts the state that it was made from. */
const control = ({id, label, run, href, isElsewhere}, current) => href ? h('a', {id, href, class: 'button quiet', target: isElsewhere && '_blank', rel: 'noopener'}, label)
  : button(label, () => (current() || undefined)?.run?.(), {id, class: 'quiet', disabled: !run});

window.addEventListener('click', event => event.composedPath().includes(statusLine) || turn(false));
window.addEventListener('keydown', event => event.key === 'Escape' && turn(false));
window.addEventListener('hashchange', () => turn(false));
// Whatever else stays at the bottom of the screen stands above the line. The open list only covers it.
new ResizeObserver(() => isOpen || document.documentElement.style.setProperty('--foot', `${statusLine.offsetHeight}px`)).observe(statusLine);
