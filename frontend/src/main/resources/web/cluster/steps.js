// Fetches the newest messages and records from the replica managers, and turns them into a space-time diagram.

import {lastOf, timeLimit} from '../shared/old-browsers.js';
import {rightsHeaders} from './rights.js';

const ASK_MILLIS = 700;
const ANSWER_MILLIS = 2000;
const EVENTS_MAX = 250;
// Front ends do not report their steps. A call leaves them shortly before it arrives.
const TRAVEL_MICROS = 150;
const SHOWN_MAX = 30;
const NEW_MICROS = 4_000_000;
// A message that has not arrived after this time was lost.
const LOST_MICROS = 1_500_000;

export class LiveSteps {
  #events = new Map();
  #newest = new Map();
  #nameOf;
  #onChange;
  #frontEnds = [];
  /** Whether there are too many messages to show each, or the replica managers do not report them. */
  isBusy = true;

  /**
   * @param nameOf the name of an update by its tag
   * @param onChange gets the diagram, and the messages that have just arrived
   */
  constructor(nameOf, onChange) {
    this.#nameOf = nameOf;
    this.#onChange = onChange;
  }

  start() {
    setInterval(() => this.#ask(), ASK_MILLIS);
  }

  /** Draws the lines of these front ends even if they are idle. */
  knows(frontEnds) {
    this.#frontEnds = frontEnds;
  }

  async #ask() {
    if (document.hidden || document.body.classList.contains('locked')) {
      return;
    }
    try {
      const answer = await fetch('/v1/cluster/steps', {headers: rightsHeaders(), credentials: 'omit', cache: 'no-store', signal: timeLimit(ANSWER_MILLIS)});
      if (answer.ok) {
        this.#take(await answer.json());
      }
    } catch {
      // The page already reports a lost connection.
    }
  }

  #take(page) {
    const fresh = [];
    for (const replica of page.replicaManagers.filter(it => it.steps.length > 0)) {
      // Numbers start again when the process does.
      const last = lastOf(replica.steps).number;
      const known = (this.#newest.get(replica.name) ?? 0) > last ? 0 : this.#newest.get(replica.name) ?? 0;
      for (const step of replica.steps.filter(it => it.number > known)) {
        fresh.push({...step, who: replica.name, key: `${replica.name} ${step.atMicros} ${step.number}`});
      }
      this.#newest.set(replica.name, last);
    }
    if (fresh.length === 0) {
      return;
    }
    fresh.forEach(event => this.#events.set(event.key, event));
    const all = [...this.#events.values()].sort((a, b) => a.atMicros - b.atMicros).slice(-EVENTS_MAX);
    this.#events = new Map(all.map(event => [event.key, event]));
    const names = page.replicaManagers.map(it => it.name);
    const nowMicros = Date.parse(page.at) * 1000;
    const steps = this.#stepsOf(all, names, nowMicros);
    // The first answer also has steps from before this page was opened.
    const isNew = new Set(fresh.filter(event => event.atMicros > nowMicros - NEW_MICROS).map(event => event.key));
    const arrived = steps.filter(it => it.do === 'get' && isNew.has(it.key));
    this.isBusy = arrived.length > SHOWN_MAX;
    this.#onChange({processes: [...this.#frontEnds, ...names], steps}, this.isBusy ? [] : arrived);
  }

  #stepsOf(events, names, nowMicros) {
    const called = new Map();
    for (const event of events.filter(it => it.kind === 'CALLED')) {
      const call = `${event.with} ${event.message}`;
      const atMicros = Math.min(called.get(call)?.atMicros ?? Infinity, event.atMicros);
      called.set(call, {atMicros, update: event.update});
    }
    const steps = events.flatMap(event => this.#steps(event, called, names));
    const got = new Set(steps.filter(it => it.do === 'get').map(it => it.m));
    for (const {m, to, key, micros, of} of steps.filter(it => it.do === 'send' && !got.has(it.m) && nowMicros - it.micros > LOST_MICROS)) {
      steps.push({do: 'lose', m, to, key, of, micros: micros + TRAVEL_MICROS});
    }
    return steps.sort((a, b) => a.micros - b.micros).map(step => ({...step, time: timeOf(step.micros)}));
  }

  /** One event becomes up to two steps, because only one end of a call reports it. */
  #steps(event, called, names) {
    const {who, key, atMicros: micros} = event;
    const peer = event.with;
    const call = called.get(`${peer} ${event.message}`);
    const of = [...new Set([event.update ?? call?.update, ...event.records.map(it => it.update)].filter(Boolean).map(it => this.#nameOf(it)))];
    const what = of.length > 0 ? of.join(', ') : 'a query';
    const records = event.records.map(it => `${it.origin} ${it.number}`).join(', ');
    const stamp = event.timestamp && names.map(name => event.timestamp[name] ?? 0).join(' ');
    const gossip = `${records ? `${what} (${records})` : 'a pull'}${stamp ? `, with the timestamp ${stamp}` : ''}`;
    const base = {key, of, micros};
    switch (event.kind) {
      case 'CALLED': return [
        {...base, do: 'send', at: peer, to: who, m: key, isCall: true, text: what, micros: call.atMicros - TRAVEL_MICROS},
        {...base, do: 'get', at: who, from: peer, m: key, text: what}];
      case 'ANSWERED': return [
        {...base, do: 'send', at: who, to: peer, m: key, isCall: true, text: of.length > 0 ? `${what} is on my disk` : 'the answer'},
        {...base, do: 'get', at: peer, from: who, m: key, text: 'the answer', micros: micros + TRAVEL_MICROS}];
      case 'SENT': return [{...base, do: 'send', at: who, to: peer, m: `${who}>${peer} ${event.message}`, isCall: false, stamp, text: gossip}];
      case 'HEARD': return [{...base, do: 'get', at: who, from: peer, m: `${peer}>${who} ${event.message}`, text: gossip}];
      case 'LOGGED': return [{...base, do: 'event', at: who, text: `${what} is on disk, as record ${records}`}];
      case 'APPLIED': return [{...base, do: 'event', at: who, text: `has applied ${what}`}];
      default: return [event.records.length > 0
        ? {...base, do: 'wait', at: who, of: [], text: `waits for ${records}`}
        : {...base, do: 'go', at: who, of: [], text: 'stops waiting'}];
    }
  }
}

function timeOf(micros) {
  const time = new Date(micros / 1000);
  const part = (value, length = 2) => String(value).padStart(length, '0');
  return `${part(time.getHours())}:${part(time.getMinutes())}:${part(time.getSeconds())}.${part(time.getMilliseconds(), 3)}`;
}

/** The messages as dots for the picture of the connections, in slow motion: what front ends send comes first. */
export function travels(arrived, frontEnds) {
  const isCall = step => frontEnds.includes(step.from);
  return arrived.filter(step => !frontEnds.includes(step.at) && step.of.length > 0)
    .map(step => ({from: step.from, to: step.at, label: labelOf(step.of), kind: isCall(step) ? 'calls' : 'gossip', delay: isCall(step) ? 0 : 1000}));
}

/** The number of an order, with … if there are more. */
function labelOf(names) {
  const first = names[0].replace(/\D+/, '');
  return names.length > 1 && first ? `${first}…` : first;
}
