// Places test orders. They are not sent to a kitchen and do not count towards takings.

import {newKey} from '../shared/api.js';
import {timeLimit} from '../shared/old-browsers.js';
import {read, write} from '../shared/store.js';
import {rightsHeaders} from './rights.js';

const TRIES = 3;
const ANSWER_MILLIS = 8000;
const EVERY_MILLIS = 2500;
const KEPT = 50;
const MINE = 'tester';
const TRACE = 'X-Grapevine-Trace';
const TOO_SLOW = 'No replica manager confirmed the order in time. They are slow just after their start, so try again.';

export class TestOrders {
  /**
   * The newest orders of this page: {name, id, tag, millis, durability, takers}. The tag stands for the id where everybody can read it.
   * The takers are the replica managers that confirmed it to the front end.
   */
  placed = [];
  /** What the tokens of this page's orders name, as a timestamp. Most are of a new customer, so no one token has them all. */
  #acknowledged = {};
  #count = 0;
  #timer = 0;

  /** Places an order, of the reader if `isMine`, else of a customer who has not ordered before. */
  async place(isMine = false) {
    const name = `order ${++this.#count}`;
    const since = performance.now();
    const {body, trace, token} = await this.#call('POST', '/v1/cluster/test-orders', {'Idempotency-Key': newKey(), 'Content-Type': 'application/json'}, isMine);
    const order = {name, id: body.id, tag: tagOf(body.id), millis: Math.round(performance.now() - since), durability: body.durability,
      takers: trace.answered.sort()};
    this.placed = [...this.placed, order].slice(-KEPT);
    contentOf([token]).then(content => (this.#acknowledged = withWrites(content, this.#acknowledged)), () => {});
    return order;
  }

  /** What this browser knows, its acknowledged writes included: {timestamp, pending}. */
  async known() {
    const content = await contentOf([...read('tokens', []), read(MINE, {}).token].filter(Boolean));
    return {...content, timestamp: withWrites(content, this.#acknowledged)};
  }

  /** Reads one of the reader's own orders, and returns which replica managers were `asked`, and which `answered`. */
  async readBack(order) {
    return (await this.#call('GET', `/v1/orders/${order.id}`, {}, true)).trace;
  }

  /** The replica managers that made a record of the order. A taker makes none if gossip has brought it the order first (R6). */
  async origins(order) {
    const places = await this.#places(order);
    return [...new Set(places.flatMap(it => it.records.map(record => record.origin)))].sort();
  }

  /** The replica managers that answer, and have the order on their disks. */
  async holders(order) {
    return (await this.#places(order)).filter(it => it.received).map(it => it.name);
  }

  async #places(order) {
    return (await this.#call('GET', `/v1/cluster/orders/${order.id}`, {}, false)).body.replicaManagers;
  }

  /** Starts or stops an order every few seconds. */
  keepComing(isOn) {
    clearInterval(this.#timer);
    this.#timer = isOn ? setInterval(() => {
      if (!document.hidden) {
        this.place().catch(() => {}); // The next one comes anyway.
      }
    }, EVERY_MILLIS) : 0;
  }

  nameOf(tag) {
    return this.placed.find(it => it.tag === tag)?.name ?? 'another update';
  }

  /** Repeats a call without an answer. A write has a key, so it happens once. */
  async #call(method, path, headers, isMine) {
    const me = isMine ? read(MINE, {}) : {};
    const sent = {...headers, [TRACE]: 'true', ...(me.guest && {'Grapevine-Guest': me.guest}), ...(me.token && {'Causal-Token': me.token})};
    for (let left = TRIES; ; left--) {
      try {
        const answer = await fetch(path, {method, headers: sent, credentials: 'omit', cache: 'no-store',
          body: method === 'POST' ? '{}' : undefined, signal: timeLimit(ANSWER_MILLIS)});
        const body = await answer.json();
        if (answer.ok) {
          if (isMine) {
            write(MINE, {guest: answer.headers.get('Grapevine-Guest') ?? me.guest, token: answer.headers.get('Causal-Token') ?? me.token});
          }
          return {body, trace: JSON.parse(answer.headers.get(TRACE)), token: answer.headers.get('Causal-Token')};
        }
        if (isMine && body.code?.startsWith('TOKEN_')) {
          write(MINE, {}); // The cluster has begun anew.
        }
        if (left <= 1 || answer.status < 500) {
          throw new Refused(body.code === 'OUTCOME_UNKNOWN' ? TOO_SLOW : `${body.title}. ${body.detail}`);
        }
      } catch (failure) {
        if (failure instanceof Refused || left <= 1) {
          throw failure instanceof Refused ? failure : new Refused('This front end is not responding. Try again.');
        }
      }
    }
  }
}

class Refused extends Error {}

/** What is in these tokens. One that is refused, because the cluster has begun anew, has nothing. */
async function contentOf(tokens) {
  const answer = await fetch('/v1/cluster/token', {headers: {...rightsHeaders(), ...(tokens.length > 0 && {'Causal-Token': tokens.join(',')})},
    credentials: 'omit', cache: 'no-store', signal: timeLimit(ANSWER_MILLIS)});
  return answer.ok ? answer.json() : {timestamp: {}, pending: []};
}

/** Merges a token's timestamp and the records of its writes into another timestamp. */
function withWrites({timestamp, pending}, other) {
  const merged = {...other};
  for (const [origin, number] of [...Object.entries(timestamp), ...pending.flat().map(record => [record.origin, record.number])]) {
    merged[origin] = Math.max(merged[origin] ?? 0, number);
  }
  return merged;
}

const tagOf = id => id.slice(2, 10);
