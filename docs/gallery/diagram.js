(() => {
// Builds DOM elements without parsing markup, so that process names are never interpreted as HTML.

const SVG = 'http://www.w3.org/2000/svg';

const $ = id => document.getElementById(id);

function el(tag, attributes = {}, ...children) {
  return build(document.createElement(tag), attributes, children);
}

function svg(tag, attributes = {}, ...children) {
  return build(document.createElementNS(SVG, tag), attributes, children);
}

function build(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    if (name.startsWith('on')) {
      element.addEventListener(name.slice(2), value);
    } else if (value !== false && value !== null && value !== undefined) {
      element.setAttribute(name, value === true ? '' : value);
    }
  }
  element.append(...children.flat(Infinity).filter(child => child !== null));
  return element;
}

/** Changes a text only if it differs, so that screen readers keep their place between frames. */
function say(element, text) {
  if (element.textContent !== text) {
    element.textContent = text;
  }
}

function plural(count, one, many = `${one}s`) {
  return `${count} ${count === 1 ? one : many}`;
}

const isMotionReduced = () => matchMedia('(prefers-reduced-motion: reduce)').matches;
// Draws a space-time diagram: a line for each process, with time running to the right, and an arrow for each message. Steps are
// evenly spaced, however much time passed between them.


const STEP_WIDTH = 34;
const LINE_HEIGHT = 58;
const NAMES_WIDTH = 88;
const WAY_SHOWN = 4 * STEP_WIDTH;
const TOP = 26;
const COLUMNS_MIN = 8;
// The part of the picture that the past takes.
const PAST = 0.75;

/** Adds the text and the updates of a message to the steps in which it arrives or is lost. */
function complete(steps) {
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

class Picture {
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
function listOf(steps) {
  return el('ol', {tabindex: 0, 'aria-label': 'Steps'}, steps.map(step => el('li', {}, sentenceOf(step))));
}

function sentenceOf(step) {
  const text = step.text ?? '';
  switch (step.do) {
    case 'send': return `${step.at} → ${step.to}: ${text}`;
    case 'get': return `${step.at} receives: ${text}`;
    case 'lose': return `Lost on the way to ${step.to}: ${text}`;
    case 'say': case 'note': case 'broke': return text;
    default: return `${step.at}: ${text}`;
  }
}
// Plays a space-time diagram step by step, forwards or backwards, and can highlight the steps of one update.


const STEP_MILLIS = 700;

/** Explains the picture, once on a page. */
const legend = () => el('p', {class: 'soft'}, 'Purple arrows are calls and their answers, green ones are gossip. A large dot is a step of one process, such as a write to its disk.');

class Player {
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
function showAll() {
  // A front end serves the gallery without the docs around it.
  if (location.pathname.startsWith('/gallery/')) {
    document.querySelectorAll('.of-docs').forEach(it => it.remove());
  }
  const all = document.querySelectorAll('script[type="application/json"]');
  all[0]?.before(legend());
  for (const data of all) {
    const box = el('div', {});
    data.before(box);
    const diagram = JSON.parse(data.textContent);
    new Player(box).show(diagram, Number(data.dataset.at ?? 0));
  }
}
showAll();
})();
