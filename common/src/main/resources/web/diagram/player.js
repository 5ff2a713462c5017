// Plays a space-time diagram step by step, forwards or backwards, and can highlight the steps of one update.

import {el, say} from './dom.js';
import {complete, listOf, Picture, sentenceOf} from './picture.js';

const STEP_MILLIS = 700;

/** Explains the picture, once on a page. */
export const legend = () => el('p', {class: 'soft'}, 'Purple arrows are calls and their answers, green ones are gossip. A large dot is a step of one process, such as a write to its disk.');

export class Player {
  #picture;
  #diagram = {processes: [], steps: []};
  #now = 0;
  #isAtEnd = true;
  #timer = 0;
  #play = el('button', {type: 'button', onclick: () => this.#toggle()}, 'Play');
  #place = el('input', {type: 'range', min: 0, max: 0, value: 0, 'aria-label': 'Step',
    oninput: event => this.goTo(Number(event.target.value))});
  #lit = el('select', {onchange: () => this.#draw()});
  #chapter = el('p', {class: 'chapter'});
  #text = el('p', {class: 'step-text', role: 'status'});
  #all = el('details', {}, el('summary', {}, 'All steps as text'));

  constructor(box) {
    const drawing = el('div', {class: 'drawing'});
    this.#picture = new Picture(drawing, at => this.#choose(at));
    box.classList.add('diagram');
    box.append(this.#chapter, drawing, this.#text,
      el('div', {class: 'controls'},
        el('button', {type: 'button', onclick: () => this.goTo(this.#now - 1)}, 'Back'), this.#play,
        el('button', {type: 'button', onclick: () => this.goTo(this.#now + 1)}, 'Next'), this.#place,
        el('label', {}, 'Highlight ', this.#lit)),
      this.#all);
    this.#all.addEventListener('toggle', () => this.#listAll());
    new ResizeObserver(() => this.#draw()).observe(drawing);
  }

  /** Shows a diagram from its first step, or from `at`. If a promise is broken there, lights what it is about. */
  show(diagram, at = 0) {
    this.#set(diagram);
    const step = this.#diagram.steps[at];
    this.#lit.value = step?.do === 'broke' ? step.of?.[0] ?? '' : '';
    this.goTo(at);
  }

  /** Replaces the diagram by a longer one. The reader stays at the same step, or at the end. */
  grow(diagram) {
    const current = this.#diagram.steps[this.#now];
    this.#set(diagram);
    const at = diagram.steps.findIndex(it => it.key === current?.key && it.do === current?.do);
    this.#now = this.#isAtEnd ? diagram.steps.length - 1 : Math.max(0, at);
    this.#draw();
  }

  goTo(at) {
    const last = this.#diagram.steps.length - 1;
    this.#now = Math.max(0, Math.min(last, at));
    this.#isAtEnd = this.#now >= last;
    this.#draw();
  }

  #set(diagram) {
    this.#diagram = {...diagram, steps: complete(diagram.steps)};
    this.#picture.show(this.#diagram);
    this.#place.max = String(Math.max(0, diagram.steps.length - 1));
    const names = ['', ...new Set(this.#diagram.steps.flatMap(step => step.of ?? []))];
    if (this.#lit.dataset.names !== names.join()) {
      const chosen = this.#lit.value;
      this.#lit.dataset.names = names.join();
      this.#lit.replaceChildren(...names.map(name => el('option', {value: name, selected: name === chosen}, name || 'everything')));
    }
    this.#listAll();
  }

  #choose(at) {
    const updates = this.#diagram.steps[at]?.of ?? [];
    this.#lit.value = updates.includes(this.#lit.value) || updates.length === 0 ? this.#lit.value : updates[0];
    this.goTo(at);
  }

  #toggle() {
    if (this.#timer) {
      this.#stop();
      return;
    }
    if (this.#isAtEnd) {
      this.goTo(0);
    }
    say(this.#play, 'Pause');
    this.#timer = setInterval(() => {
      this.goTo(this.#now + 1);
      if (this.#isAtEnd) {
        this.#stop();
      }
    }, STEP_MILLIS);
  }

  #stop() {
    clearInterval(this.#timer);
    this.#timer = 0;
    say(this.#play, 'Play');
  }

  #draw() {
    const {steps} = this.#diagram;
    if (steps.length === 0) {
      return;
    }
    this.#picture.draw(this.#now, this.#lit.value);
    this.#place.value = String(this.#now);
    const step = steps[this.#now];
    const time = step.time ? `, ${step.time}` : '';
    say(this.#text, `${this.#now + 1} of ${steps.length}${time}. ${sentenceOf(step)}`);
    this.#text.classList.toggle('broke', step.do === 'broke');
    const chapter = steps.slice(0, this.#now + 1).reverse().find(it => it.do === 'say');
    say(this.#chapter, chapter?.text ?? '');
  }

  #listAll() {
    this.#all.querySelector('ol')?.remove();
    if (this.#all.open) {
      this.#all.append(listOf(this.#diagram.steps));
    }
  }
}

/** Shows the diagrams that stand in a page as JSON, each in front of its data. */
export function showAll() {
  const all = document.querySelectorAll('script[type="application/json"]');
  all[0]?.before(legend());
  for (const data of all) {
    const box = el('div', {});
    data.before(box);
    const diagram = JSON.parse(data.textContent);
    new Player(box).show(diagram, Number(data.dataset.at ?? 0));
  }
}
