// One connection to the event stream, /v1/events. It uses fetch, because an EventSource cannot send headers or switch to a
// different front end.

import {dropsUncovered, headers, isUnable, learn, mends, Problem, problemOf, seen, wait} from './api.js';
import {answered, base, failed, suspect, whileAlive} from './frontends.js';

export const SILENT_MILLIS = 25_000;
/** The watch that brings an event every second. */
export const SIDE = 'side';
/** After how much silence a stream makes its front end a suspect, and after how much it counts as failed. */
const USUAL = {suspect: 10_500, fail: SILENT_MILLIS};
const WITH_SIDE = {suspect: 1_800, fail: 8_000};
const WAIT_MILLIS = 1_000;
const WAIT_MILLIS_MAX = 10_000;
// A list has up to 1,000 orders.
const EVENT_CHARS_MAX = 32_000_000;

/**
 * Reads the events of these watches until the signal aborts. After a failure it reconnects, to any front end and with
 * growing pauses. A stream that is silent for too long counts as failed. A watch that is refused ends alone.
 *
 * @param tell is called with plain data, which can be sent to another tab: {events}, also empty as a sign of life;
 *   {waiting: watches, millis} before a pause; {refused: watches, problem}
 * @param side as in routeOrders, to read from that front end alone
 */
export async function readStream(watches, tell, signal, side = undefined) {
  let last = '';
  let tries = 0;
  const take = events => {
    for (const {id} of events.filter(event => event.id)) {
      // The token of a later event covers the earlier ones.
      side ? (side.tokens = [id]) : seen(id, new Set([last]));
      last = id;
    }
    tries = events.length > 0 ? 0 : tries;
    tell({events});
  };
  while (watches.length > 0 && !signal.aborted) {
    const from = side?.url ?? base();
    const problem = await once(from, watches, last, signal, take, side).catch(failure => failure);
    if (signal.aborted) {
      return;
    }
    if (side) {
      // Whatever the cause, a side can only be tried again. Its token may be what is wrong.
      last = '';
      side.tokens = [];
      tries = Math.min(tries, 1);
    } else if (problem instanceof Problem && dropsUncovered(problem, tries)) {
      last = '';
    } else if (problem instanceof Problem && !isUnable(problem)) {
      if (mends(problem)) {
        last = '';
      } else if (!problem.retryable || waitsForNewLevel(problem)) {
        const refused = watches.includes(problem.document.watch) ? [problem.document.watch] : watches;
        watches = watches.filter(watch => !refused.includes(watch));
        tell({refused, problem: {code: problem.code, status: problem.status, message: problem.message}});
        continue;
      }
    } else if (problem) {
      failed(from, problem instanceof Problem);
    }
    // Random, so that the pages of a front end that has died do not all come to the next one at once.
    const millis = (problem?.waitMillis ?? 0) + Math.min(WAIT_MILLIS * 2 ** tries++, WAIT_MILLIS_MAX) * (0.25 + Math.random());
    tell({waiting: watches, millis});
    await wait(millis, signal);
  }
}

/**
 * A new feature can wait for a day, and the other watches must not wait with it. A refusal that names no watch is about the whole
 * cluster, so the stream tries again.
 */
const waitsForNewLevel = ({code, document}) => code === 'UPGRADE_UNDER_WAY' && Boolean(document.watch);

async function once(from, watches, last, signal, take, side) {
  const attempt = new AbortController();
  const stop = () => attempt.abort();
  [signal, !side && whileAlive()].filter(Boolean).forEach(each => each.addEventListener('abort', stop, {signal: attempt.signal}));
  const limits = watches.includes(SIDE) ? WITH_SIDE : USUAL;
  let timers = [];
  const expect = millis => {
    timers.forEach(clearTimeout);
    timers = [setTimeout(stop, limits.fail), setTimeout(() => side || suspect(from), millis)];
  };
  expect(WITH_SIDE.suspect);
  try {
    take([]);
    const sent = headers({Accept: 'text/event-stream', ...(last && {'Last-Event-ID': last})}, side?.tokens);
    const answer = await fetch(`${from}/v1/events?${new URLSearchParams(watches.map(watch => ['watch', watch]))}`,
      {headers: sent, credentials: 'omit', cache: 'no-store', signal: attempt.signal});
    if (!answer.ok) {
      throw problemOf(answer, await answer.json(), sent);
    }
    if (!side) {
      learn(answer, sent);
      answered(from);
    }
    const reader = answer.body.pipeThrough(new TextDecoderStream()).getReader();
    const parse = parser();
    for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
      expect(limits.suspect);
      take(parse(piece.value));
    }
  } finally {
    timers.forEach(clearTimeout);
    stop();
  }
}

/** Returns a function that takes pieces of text and returns the events that they complete: {id, name, value}. */
export function parser() {
  let rest = '';
  let event = {id: '', name: 'message', data: []};
  return text => {
    rest += text;
    if (rest.length > EVENT_CHARS_MAX) {
      throw new Error('an event without an end');
    }
    const lines = rest.split(/\r\n|\n|\r(?!$)/);
    rest = lines.pop();
    const events = [];
    for (const line of lines) {
      if (line === '') {
        if (event.data.length) {
          events.push({id: event.id, name: event.name, value: JSON.parse(event.data.join('\n'))});
        }
        event = {id: '', name: 'message', data: []};
      } else {
        addLine(event, line);
      }
    }
    return events;
  };
}

function addLine(event, line) {
  const colon = line.indexOf(':');
  const name = colon < 0 ? line : line.slice(0, colon);
  const value = colon < 0 ? '' : line.slice(colon + 1).replace(/^ /, '');
  if (name === 'data') {
    event.data.push(value);
  } else if (name === 'id') {
    event.id = value;
  } else if (name === 'event') {
    event.name = value;
  }
}
