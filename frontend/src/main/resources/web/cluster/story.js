// A guided tour in nine steps for people who are new to replication. The reader advances each step.

import {el, isMotionReduced, say} from '../diagram/dom.js';
import {lastOf, timeLimit} from '../shared/old-browsers.js';
import {read, write} from '../shared/store.js';
import {RESTART} from './actions.js';
import {isHeard} from './frames.js';
import {linkOf, mostOf} from './graph.js';

const SPLIT_ORDERS = 3;
const ASK_MILLIS = 5_000;
const KEPT = 'story';

export class Story {
  #box;
  #orders;
  #at = -1;
  #frame = null;
  #isBreakable = false;
  #result = '';
  #isBusy = false;
  #isDone = false;
  #parts = {};

  constructor(box, orders) {
    this.#box = box;
    this.#orders = orders;
    this.#drawStep(false);
  }

  /** Called with every new state of the cluster. */
  follow(frame, isBreakable) {
    this.#frame = frame;
    this.#isBreakable = isBreakable;
    this.#update();
  }

  #go(at) {
    this.#at = at;
    this.#result = '';
    this.#isDone = false;
    this.#drawStep(true);
    document.body.classList.toggle('telling', at >= 0 && at < STEPS.length - 1);
    if (at === STEPS.length - 1) {
      write(KEPT, 'read');
    }
  }

  #drawStep(isChosen) {
    const step = STEPS[this.#at] ?? START;
    const title = el('h2', {id: 'story-title', tabindex: -1}, this.#at < 0 ? step.title : `${this.#at + 1} of ${STEPS.length}: ${step.title}`);
    const text = el('p', {class: 'story-text'});
    const result = el('p', {class: 'story-result', role: 'status', hidden: true});
    const hint = el('p', {class: 'story-hint', hidden: true});
    const act = step.label ? el('button', {type: 'button', class: 'main', id: 'story-act', onclick: () => this.#act(step)}, step.label) : null;
    const next = el('button', {type: 'button', id: 'story-next', onclick: () => this.#go(this.#at + 1)}, this.#at < 0 ? 'Start' : 'Next');
    const back = el('button', {type: 'button', onclick: () => this.#go(this.#at - 1)}, 'Back');
    const isLast = this.#at === STEPS.length - 1;
    const rule = step.rule ? el('p', {class: 'soft'}, el('a', {href: `/gallery/${step.rule.toLowerCase()}.html`}, isLast ? 'All rules of the protocol' : `Rule ${step.rule}`), ', with moving pictures') : null;
    this.#box.replaceChildren(title, text, ...[act].filter(Boolean), result, hint, ...[rule].filter(Boolean),
      el('div', {class: 'side-by-side'}, ...this.#at >= 0 ? [back] : [], ...isLast ? [] : [next]));
    this.#parts = {text, result, hint, next};
    this.#update();
    if (isChosen) {
      title.focus({preventScroll: true});
      this.#box.scrollIntoView({block: 'nearest', behavior: isMotionReduced() ? 'auto' : 'smooth'});
    }
  }

  async #act(step) {
    if (this.#isBusy) {
      return;
    }
    this.#isBusy = true;
    try {
      this.#result = await step.act(this.#orders, this.#frame) ?? '';
    } catch (refused) {
      this.#result = refused.message;
    }
    this.#isBusy = false;
    this.#update();
  }

  /** What an action has returned: a text, or a function that makes one from each frame until it is final. */
  #resultAt(frame) {
    if (typeof this.#result === 'string') {
      return this.#result;
    }
    const {text, isFinal} = this.#result(frame);
    if (isFinal) {
      this.#result = text;
    }
    return text;
  }

  #update() {
    const step = STEPS[this.#at] ?? START;
    const frame = this.#frame;
    if (!frame) {
      say(this.#parts.text, 'Loading…');
      return;
    }
    const {text, result, hint, next} = this.#parts;
    say(text, step.text(frame));
    const isNow = step.isDone ? step.isDone(frame) : !step.label || this.#result !== '';
    // What was reached once counts: a killed process, for example, soon starts again.
    this.#isDone ||= isNow;
    const found = this.#resultAt(frame) || (isNow && step.result ? step.result(frame) : result.textContent);
    say(result, found);
    result.hidden = !found;
    const isBarred = Boolean(step.breaks) && !this.#isBreakable;
    say(hint, isBarred ? 'Only operators can inject faults here, so just read on. To try it yourself, start a cluster with ./launch.sh --playground.' : '');
    hint.hidden = !isBarred;
    next.disabled = !this.#isDone && !isBarred;
  }
}

const namesOf = frame => frame.cluster.replicaManagers.map(it => it.name);
const loneOf = frame => frame.cluster.replicaManagers[0];
const othersOf = frame => frame.cluster.replicaManagers.slice(1);
const isCutOff = frame => othersOf(frame).every(it => linkOf(frame, loneOf(frame), it) === 'cut');
const isWhole = frame => frame.cluster.replicaManagers.every(isHeard) && frame.cluster.converged;

/** Whether each of the two has records that the other one lacks. */
function differ(one, other) {
  const names = [...new Set([...Object.keys(one.replicaTimestamp), ...Object.keys(other.replicaTimestamp)])];
  const gap = name => (one.replicaTimestamp[name] ?? 0) - (other.replicaTimestamp[name] ?? 0);
  return names.some(name => gap(name) > 0) && names.some(name => gap(name) < 0);
}

const and = names => names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${lastOf(names)}`;

async function firstSideEvent() {
  const ending = new AbortController();
  try {
    const answer = await fetch('/v1/events?watch=side', {signal: timeLimit(ASK_MILLIS, ending.signal)});
    const {value} = await answer.body.pipeThrough(new TextDecoderStream()).getReader().read();
    return JSON.parse(/^data: (.*)$/m.exec(value)[1]);
  } catch {
    throw new Error('The front end did not answer. Try again.');
  } finally {
    ending.abort();
  }
}

const START = {
  title: read(KEPT) === 'read' ? 'Break it again' : 'Break it, and lose nothing',
  text: () => 'This system takes orders for restaurants. In three minutes you will cut its network, kill one of its servers, and see that no order is lost. No prior knowledge is needed. These are test orders, so nobody will cook them.',
};

const STEPS = [{
  title: 'One order, two copies',
  text: () => 'The box takes orders from customers. It is called the front end. Each circle is a replica manager: a running program that keeps its own copy of all orders. Place an order, and watch where it goes.',
  label: 'Place a test order',
  act: async (orders, frame) => {
    const order = await orders.place();
    if (order.durability < 2) {
      return `Only ${and(order.takers)} answered in time, so ${order.name} was confirmed with only one copy, as the response reports. Normally there are two, so try again.`;
    }
    const others = namesOf(frame).filter(it => !order.takers.includes(it));
    return `The front end sent ${order.name} to ${and(order.takers)}. When both had written it to disk, the order was confirmed to the customer. That took ${order.millis} milliseconds. Even if one of them loses its data now, the other still has the order.`
      + (others.length > 0 ? ` A moment later ${and(others)} had it too, because they tell each other about new orders. This is called gossip.` : '');
  },
  rule: 'R11',
}, {
  title: 'Who knows what?',
  text: frame => `When the front end sends a replica manager a new order, the replica manager writes a record of it and gives that record the next number. Gossip copies the records to the other replica managers. Below each circle are ${frame.cluster.replicaManagers.length} numbers: how many records it has received from each of ${and(namesOf(frame))}. Together they form its timestamp, which has nothing to do with the time of day. Place another order, and see which numbers grow.`,
  label: 'Place another order',
  act: async (orders, frame) => {
    const order = await orders.place();
    const origins = await orders.origins(order);
    const told = order.takers.filter(it => !origins.includes(it));
    const counted = told.length === 0 ? 'and each wrote its own record of it'
      : `but gossip reached ${and(told)} before the front end did, so only ${and(origins)} made a record. Both still have the order`;
    const grown = origins.map(it => `${it} (it was ${mostOf(frame, it)})`);
    return `${and(order.takers)} took ${order.name}, ${counted}. So the count of ${and(grown)} grew by one, and gossip spread the new count. A number that lags behind is red and underlined: it shows exactly which records that replica manager is missing.`;
  },
  rule: 'R1',
}, {
  title: 'Cut the lines',
  text: frame => `Now separate ${loneOf(frame).name} from the other circles: click on each line between it and ${and(othersOf(frame).map(it => it.name))}. Nothing gets through a red line. The front end still reaches all of them.`,
  breaks: true,
  isDone: isCutOff,
  rule: 'R12',
  result: frame => `${loneOf(frame).name} no longer receives gossip. It cannot tell whether the others have crashed or are just unreachable. See what happens when customers order now.`,
}, {
  title: 'Keep taking orders',
  text: frame => `Let ${SPLIT_ORDERS} customers order, and compare the numbers below ${loneOf(frame).name} with those of the others.`,
  label: `Place ${SPLIT_ORDERS} orders`,
  breaks: true,
  act: async orders => {
    await Promise.all(Array.from({length: SPLIT_ORDERS}, () => orders.place()));
  },
  isDone: frame => othersOf(frame).some(it => differ(loneOf(frame), it)),
  result: frame => {
    const lone = loneOf(frame).name;
    return `All orders were confirmed, because the front end always found two replica managers. But ${lone} has not received the others’ new records, and they have not received ${lone}’s. So each side is behind on at least one number, and neither has all the records. An order usually has two records, and either one is enough to know about the order.`;
  },
  rule: 'R6a',
}, {
  title: 'Where is my order?',
  text: () => 'Now you are the customer. You place an order and check on it straight away. Two replica managers store it. What if you ask the third, which has not heard of it? It could say that you never ordered.',
  label: 'Order, then check on it',
  act: async orders => {
    const order = await orders.place(true);
    const {asked, answered} = await orders.readBack(order);
    return `${and(order.takers)} took your ${order.name}. Then the front end asked ${and(asked.sort())} for it, and it was there: ${and(answered)} answered first. This was not luck. Each response gives your browser a timestamp covering just the records you have written or seen, and your browser sends it with the next request. A replica manager that is missing your order notices this, and waits instead of giving a stale answer. It may still be missing other people's records.`;
  },
  rule: 'R7',
}, {
  title: 'Restore the lines',
  text: () => 'Click on the red lines to reconnect the circles, and watch the numbers below them.',
  breaks: true,
  isDone: frame => isWhole(frame) && frame.cluster.replicaManagers.every(one => frame.cluster.replicaManagers.every(it => linkOf(frame, one, it) !== 'cut')),
  result: () => 'The numbers are the same everywhere, so every replica manager has the same orders again. They compared numbers to see what each had missed, and sent only those records. Every order also has a unique ID, so an order that two of them recorded is recognised and cooked only once.',
  rule: 'R10',
}, {
  title: 'Kill one',
  text: () => 'Click on a circle, and then on Kill. The program stops immediately, as in a power cut. Then place another order.',
  label: 'Place an order',
  breaks: true,
  act: async orders => {
    const order = await orders.place();
    const taken = `${and(order.takers)} took ${order.name}`;
    // The page may hear of a death only after the order.
    return frame => {
      const dead = frame.cluster.replicaManagers.filter(it => !isHeard(it) && !order.takers.includes(it.name)).map(it => it.name);
      return dead.length === 0 ? {text: `${taken}. Order again while one of them is dead.`}
        : {isFinal: true, text: `${and(dead)} is dead, but ${taken} after ${order.millis} milliseconds. The orders that ${and(dead)} took before are safe too: each had a second copy before it was confirmed to the customer.`};
    };
  },
  rule: 'R19',
  isDone: frame => frame.cluster.replicaManagers.some(it => !isHeard(it)),
}, {
  title: 'Does the kitchen know?',
  text: () => 'A kitchen must see every order. But a front end cannot tell whether a silent replica manager is dead, or is still taking orders behind a broken line. If all circles are back, kill one again. Then ask what the front end tells its kitchens.',
  label: 'Ask the front end',
  breaks: true,
  act: async () => {
    const {unheard} = await firstSideEvent();
    return unheard.length === 0 ? 'It hears every replica manager, so a kitchen’s page says “Live”. Ask again while one of them is dead.'
      : `It says that it cannot hear ${and(unheard)}. A kitchen’s page then stops saying “Live”, and watches the other front ends too, until it hears all of them through one or another. If no kitchen sees an order, its restaurant’s owner is alerted.`;
  },
  rule: 'R31',
}, {
  title: 'What you have seen',
  text: frame => `No order was lost, because each has two copies before it is confirmed. And no replica manager stays behind, because the timestamps, those numbers below the circles, show which records each one is missing. When the program that you killed starts again, its numbers catch up.${frame.cluster.replicaManagers.every(isHeard) ? '' : ` ${RESTART}`} The page now shows more: what each process has seen, your own timestamp (called your token), and every message.`,
  label: 'Check all my orders',
  act: async (orders, frame) => {
    const holders = [];
    for (const order of orders.placed) {
      holders.push(await orders.holders(order));
    }
    const counts = frame.cluster.replicaManagers.map(replica => isHeard(replica)
      ? `${replica.name} has ${holders.filter(it => it.includes(replica.name)).length} on its disk.`
      : `${replica.name} did not respond: check again when it is back.`);
    const missing = holders.filter(it => it.length === 0).length;
    return `${holders.length} placed, ${missing} missing. ${counts.join(' ')}`;
  },
  rule: 'index',
}];
