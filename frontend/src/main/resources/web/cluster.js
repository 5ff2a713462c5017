// The live cluster page. It receives snapshots of the cluster ("frames") from one front end and draws the selected one.

import {Actions} from './cluster/actions.js';
import {Cards} from './cluster/cards.js';
import {drawCurve} from './cluster/curve.js';
import {Feed} from './cluster/feed.js';
import {Follow} from './cluster/follow.js';
import {Frames, machinesLine, mood, sentence} from './cluster/frames.js';
import {dotsOf, flowsBetween, Graph} from './cluster/graph.js';
import {drawMatrix} from './cluster/matrix.js';
import {rightsHeaders} from './cluster/rights.js';
import {LiveSteps, travels} from './cluster/steps.js';
import {Story} from './cluster/story.js';
import {TestOrders} from './cluster/test-orders.js';
import {$, say} from './diagram/dom.js';
import {legend, Player} from './diagram/player.js';
import {parser} from './shared/stream.js';

const TOKEN_MILLIS = 2000;
const LOST_MILLIS = 3000;
const CURVE_MILLIS = 1000;
const FLOWS_SHOWN_MILLIS = 1500;

/** A real shop has no tour and no test orders, and shows the page only to operators. */
const isForOperators = document.body.classList.contains('for-operators');
const frames = new Frames();
const graph = new Graph($('graph'), (one, other) => other ? actions.toggleLink(frames.newest, one, other) : choose(one));
const feed = new Feed($('feed'));
const actions = new Actions(isForOperators, admit);
const orders = new TestOrders();
const story = isForOperators ? null : new Story($('story'), orders);
const player = new Player($('diagram'));
$('diagram').after(legend());
const steps = new LiveSteps(tag => orders.nameOf(tag), showSteps);
const cards = new Cards((box, replica, details) => actions.draw(box, replica, details));
let token = null;
let flows = [];
let flowsAt = 0;
let curveAt = 0;
let heardAt = performance.now();
let chosen = null;
let isWatching = false;
let listening = null;

function take(frame) {
  const before = frames.newest;
  // Frame numbers start again at 1 when the front end restarts.
  frames.add(frame);
  heardAt = performance.now();
  if (before) {
    feed.add(before, frame);
    const now = flowsBetween(before, frame);
    if (now.length > 0) {
      flows = now;
      flowsAt = performance.now();
    }
    if (frames.isLive) {
      // Messages with records travel one by one, unless there are too many.
      graph.send(dotsOf(steps.isBusy ? now : now.filter(it => it.kind === 'gossip' && it.count === 0), frame));
    }
  }
  steps.knows(frame.cluster.frontEnds.map(it => it.name));
  story?.follow(frame, actions.mayBreak(frame));
  draw();
}

function draw() {
  const frame = frames.shown;
  if (!frame || document.hidden) {
    return;
  }
  say($('health'), `${sentence(frame)}.`);
  $('health').dataset.mood = mood(frame);
  const isRecent = performance.now() - flowsAt < FLOWS_SHOWN_MILLIS;
  graph.draw(frame, !frames.isLive && frames.before ? flowsBetween(frames.before, frame) : isRecent ? flows : [],
    frames.isLive && actions.mayBreak(frames.newest));
  drawChosen();
  drawMatrix($('matrix'), frame, frames.isLive ? token : null);
  say($('machines'), frame.cluster.machines ? machinesLine(frame.cluster.machines) : '');
  cards.draw($('cards'), frames);
  if (performance.now() - curveAt > CURVE_MILLIS || !frames.isLive) {
    curveAt = performance.now();
    drawCurve($('curve'), $('curve-text'), frames.upToShown);
  }
  drawTime();
}

/** Shows what the reader can do to one replica manager. */
function choose(name) {
  chosen = chosen === name ? null : name;
  drawChosen();
}

function drawChosen() {
  const isShown = chosen !== null && actions.mayBreak(frames.newest);
  const shape = isShown ? JSON.stringify([chosen, frames.newest.details[chosen]?.chaos, frames.newest.details[chosen]?.orderedStatus]) : '';
  if ($('chosen').dataset.shape !== shape) {
    $('chosen').dataset.shape = shape;
    $('chosen').replaceChildren(...isShown ? actions.breakers(frames.newest, chosen) : []);
  }
}

function showSteps(diagram, arrived) {
  player.grow(diagram);
  if (arrived.length > 0 && frames.isLive) {
    graph.send(travels(arrived, frames.newest?.cluster.frontEnds.map(it => it.name) ?? []));
  }
}

async function placeOrder() {
  try {
    const order = await orders.place();
    say($('order-result'), `${order.name} is stored by ${order.takers.length === 1 ? 'only ' : ''}${order.takers.join(' and ')}, after ${order.millis} ms. Its ID is ${order.id}`);
  } catch (refused) {
    say($('order-result'), refused.message);
  }
}

function drawTime() {
  const scrubber = $('scrubber');
  scrubber.max = String(Math.max(0, frames.size - 1));
  scrubber.value = String(frames.place);
  const ago = Math.round(frames.agoMillis / 1000);
  const text = frames.isLive ? 'now' : `${ago} s ago`;
  say($('moment'), text);
  scrubber.setAttribute('aria-valuetext', text);
  $('live').setAttribute('aria-pressed', String(frames.isLive));
  document.body.classList.toggle('past', !frames.isLive);
  feed.showUpTo(frames.isLive ? Number.MAX_SAFE_INTEGER : frames.shown.frame);
}

async function readToken() {
  if (document.hidden || document.body.classList.contains('locked')) {
    return;
  }
  try {
    token = await orders.known();
  } catch {
    // The page already reports a lost connection.
  }
}

function reportLoss() {
  const seconds = Math.round((performance.now() - heardAt) / 1000);
  const isLost = performance.now() - heardAt > LOST_MILLIS;
  $('connection').hidden = !isLost;
  if (isLost) {
    say($('connection'), `This page's front end has not answered for ${seconds} s, so this view is out of date. Retrying. You can also open /cluster on a different front end.`);
  }
}

/** An EventSource could not send the operator's login. */
async function listen(signal) {
  let hasHeard = false;
  try {
    const answer = await fetch('/v1/cluster/events', {headers: {Accept: 'text/event-stream', ...rightsHeaders()}, credentials: 'omit', cache: 'no-store', signal});
    if (answer.status === 401) {
      actions.refused();
    }
    const reader = answer.body.pipeThrough(new TextDecoderStream()).getReader();
    const parse = parser();
    for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
      for (const event of parse(piece.value).filter(each => each.name === 'frame')) {
        hasHeard = true;
        take(event.value);
      }
    }
  } catch {
    // The page already reports a lost connection.
  }
  setTimeout(() => signal.aborted || listen(signal), hasHeard ? 0 : LOST_MILLIS);
}

/** Called at the start, and after each login and logout. */
function admit(isOperator) {
  const isLocked = isForOperators && !isOperator;
  document.body.classList.toggle('locked', isLocked);
  listening?.abort();
  if (isLocked) {
    return;
  }
  heardAt = performance.now();
  listening = new AbortController();
  void listen(listening.signal);
  if (isWatching) {
    return;
  }
  isWatching = true;
  new Follow().start();
  steps.start();
  void readToken();
  setInterval(readToken, TOKEN_MILLIS);
  setInterval(reportLoss, 1000);
}

$('scrubber').addEventListener('input', event => {
  frames.goTo(Number(event.target.value));
  draw();
});
$('live').addEventListener('click', () => {
  frames.goLive();
  draw();
});
$('place-order')?.addEventListener('click', placeOrder);
$('keep-coming')?.addEventListener('change', event => orders.keepComing(event.target.checked));
document.addEventListener('visibilitychange', draw);
actions.start();
