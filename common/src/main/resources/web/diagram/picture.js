// Draws a space-time diagram: a line for each process, with time running to the right, and an arrow for each message. Steps are
// evenly spaced, however much time passed between them.

import {el, svg} from './dom.js';

const STEP_WIDTH = 34;
const LINE_HEIGHT = 58;
const NAMES_WIDTH = 88;
const WAY_SHOWN = 4 * STEP_WIDTH;
const TOP = 26;
const COLUMNS_MIN = 8;
// The part of the picture that the past takes.
const PAST = 0.75;

/** Adds the text and the updates of a message to the steps in which it arrives or is lost. */
export function complete(steps) {
  const sent = new Map(steps.filter(it => it.do === 'send').map(it => [it.m, it]));
  return steps.map(step => {
    const message = step.do === 'get' || step.do === 'lose' ? sent.get(step.m) : null;
    return message ? {text: message.text, of: message.of, to: message.to, ...step} : step;
  });
}

/** Finds out, for each message, where it was sent and where it arrived, and when processes waited or were dead. */
function indexOf(steps) {
  const messages = new Map();
  const waits = [];
  const deaths = [];
  const open = {wait: new Map(), die: new Map()};
  const end = (kind, who, at) => {
    const span = open[kind].get(who);
    if (span) {
      span.to = at;
      open[kind].delete(who);
    }
  };
  steps.forEach((step, at) => {
    if (step.do === 'send') {
      messages.set(step.m, {from: step.at, to: step.to, sent: at, got: [], step});
    } else if (step.do === 'get') {
      messages.get(step.m)?.got.push(at);
    } else if (step.do === 'lose') {
      const message = messages.get(step.m);
      if (message) {
        message.lost = at;
      }
    } else if (step.do === 'wait' || step.do === 'die') {
      end(step.do, step.at, at);
      const span = {who: step.at, from: at, to: Infinity, step};
      open[step.do].set(step.at, span);
      (step.do === 'wait' ? waits : deaths).push(span);
    } else if (step.do === 'go') {
      end('wait', step.at, at);
    } else if (step.do === 'start') {
      end('die', step.at, at);
    }
    if (step.do === 'die') {
      end('wait', step.at, at);
    }
  });
  return {messages: [...messages.values()], waits, deaths};
}

export class Picture {
  #box;
  #choose;
  #diagram = {processes: [], steps: []};
  #index = indexOf([]);

  /** @param choose called with the place of a step that the reader clicks on */
  constructor(box, choose) {
    this.#box = box;
    this.#choose = choose;
    box.addEventListener('click', event => {
      const step = event.target.closest?.('[data-step]');
      if (step) {
        this.#choose(Number(step.dataset.step));
      }
    });
  }

  show(diagram) {
    this.#diagram = diagram;
    this.#index = indexOf(diagram.steps);
  }

  /**
   * @param now the place of the current step; later ones are pale
   * @param lit the update to light; empty for none
   */
  draw(now, lit) {
    const width = Math.max(NAMES_WIDTH + COLUMNS_MIN * STEP_WIDTH, this.#box.clientWidth || 900);
    const columns = Math.floor((width - NAMES_WIDTH) / STEP_WIDTH);
    const count = this.#diagram.steps.length;
    const first = Math.max(0, Math.min(count - columns, now - Math.floor(columns * PAST)));
    const view = {first, last: first + columns - 1, now, lit, width,
      x: at => NAMES_WIDTH + (Math.min(Math.max(at, first - 1), first + columns) - first + 0.5) * STEP_WIDTH,
      y: who => TOP + this.#diagram.processes.indexOf(who) * LINE_HEIGHT};
    const height = TOP + this.#diagram.processes.length * LINE_HEIGHT;
    this.#box.replaceChildren(svg('svg', {viewBox: `0 0 ${width} ${height}`, width, height, role: 'img',
      'aria-label': 'Space-time diagram. The text below it describes the current step.'},
      arrowheads(), this.#lines(view), this.#bars(view), this.#arrows(view), this.#dots(view), nowLine(view, height)));
  }

  #lines(view) {
    const end = view.x(view.last + 1);
    return this.#diagram.processes.map(name => svg('g', {class: 'process'},
      svg('line', {x1: NAMES_WIDTH, x2: end, y1: view.y(name), y2: view.y(name)}),
      this.#index.deaths.filter(it => it.who === name && isSeen(view, it.from, it.to)).map(it =>
        svg('line', {class: 'dead', x1: view.x(it.from), x2: view.x(it.to), y1: view.y(name), y2: view.y(name)})),
      svg('text', {x: 4, y: view.y(name) + 4, class: 'name'}, name)));
  }

  // A call that is held back is a bar, with the records that it waits for.
  #bars(view) {
    return this.#index.waits.filter(it => it.from <= view.now && isSeen(view, it.from, it.to)).map(it => {
      const from = view.x(it.from);
      const to = view.x(Math.min(it.to, view.now + 0.5));
      return svg('g', {class: 'waits', 'data-step': it.from},
        svg('title', {}, it.step.text),
        svg('rect', {x: from, y: view.y(it.who) - 5, width: Math.max(10, to - from), height: 10, rx: 5}),
        svg('text', {x: from, y: view.y(it.who) + 20}, it.step.text));
    });
  }

  #arrows(view) {
    const arrows = [];
    for (const message of this.#index.messages) {
      const ends = message.got.length > 0 ? message.got : [message.lost ?? Infinity];
      for (const end of ends.filter(it => isSeen(view, message.sent, it))) {
        arrows.push(this.#arrow(view, message, end));
      }
    }
    return arrows;
  }

  #arrow(view, message, end) {
    const isLost = message.lost === end;
    const from = {x: view.x(message.sent), y: view.y(message.from)};
    const to = {x: view.x(end), y: view.y(message.to)};
    // A message that is lost, or still on its way, ends between the lines.
    const isOnWay = end === Infinity || (message.sent <= view.now && end > view.now);
    const part = isLost || isOnWay ? 0.55 : 1;
    const right = part === 1 ? to.x : Math.min(to.x, from.x + WAY_SHOWN);
    const goal = {x: from.x + (right - from.x) * part, y: from.y + (to.y - from.y) * part};
    const isCall = message.step.isCall ?? !(isReplica(message.from) && isReplica(message.to));
    const kind = `message ${isCall ? 'call' : 'gossip'} ${isLost && end <= view.now ? 'lost' : ''} ${light(view, message.step)} ${message.sent > view.now ? 'later' : ''}`;
    return svg('g', {class: kind, 'data-step': message.sent},
      svg('title', {}, message.step.text ?? ''),
      svg('line', {class: 'touch', x1: from.x, y1: from.y, x2: goal.x, y2: goal.y}),
      svg('line', {x1: from.x, y1: from.y, x2: goal.x, y2: goal.y, 'marker-end': isLost ? false : `url(#arrowhead-${isCall ? 'call' : 'gossip'})`}),
      message.step.stamp ? svg('text', {class: 'stamp', x: goal.x - (goal.x - from.x) / 3, y: goal.y - (goal.y - from.y) / 3 + 4, 'text-anchor': 'middle'}, message.step.stamp) : null,
      isLost && end <= view.now ? svg('text', {x: goal.x, y: goal.y + 5, 'text-anchor': 'middle'}, '✕') : null);
  }

  #dots(view) {
    const dots = [];
    for (let at = view.first; at <= Math.min(view.last, this.#diagram.steps.length - 1); at++) {
      const step = this.#diagram.steps[at];
      if (step.at && step.do !== 'wait' && step.do !== 'go') {
        const kind = `step ${step.do} ${light(view, step)} ${at > view.now ? 'later' : ''} ${at === view.now ? 'now' : ''}`;
        dots.push(svg('g', {class: kind, 'data-step': at},
          svg('title', {}, step.text ?? ''),
          svg('circle', {cx: view.x(at), cy: view.y(step.at), r: step.do === 'event' ? 7 : 4})));
      }
    }
    return dots;
  }
}

function isSeen(view, from, to) {
  return from <= view.last && to >= view.first;
}

function light(view, step) {
  return !view.lit ? '' : step.of?.includes(view.lit) ? 'lit' : 'unlit';
}

/** In the simulator, replica managers have such names. */
const isReplica = name => /^(rm\d|forced)/.test(name);

function arrowheads() {
  return svg('defs', {}, ['call', 'gossip'].map(kind => svg('marker', {id: `arrowhead-${kind}`, class: kind, viewBox: '0 0 10 10', refX: 9, refY: 5,
    markerWidth: 7, markerHeight: 7, orient: 'auto-start-reverse'}, svg('path', {d: 'M 0 0 L 10 5 L 0 10 z'}))));
}

function nowLine(view, height) {
  return svg('line', {class: 'moment', x1: view.x(view.now), x2: view.x(view.now), y1: 4, y2: height - 4});
}

/** The steps as text, for readers who want to search them, and for screen readers. */
export function listOf(steps) {
  return el('ol', {tabindex: 0, 'aria-label': 'Steps'}, steps.map(step => el('li', {}, sentenceOf(step))));
}

export function sentenceOf(step) {
  const text = step.text ?? '';
  switch (step.do) {
    case 'send': return `${step.at} → ${step.to}: ${text}`;
    case 'get': return `${step.at} receives: ${text}`;
    case 'lose': return `Lost on the way to ${step.to}: ${text}`;
    case 'say': case 'note': case 'broke': return text;
    default: return `${step.at}: ${text}`;
  }
}
