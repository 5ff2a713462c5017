// Shows which replica managers have received and applied an order, and how quickly.

import {$, el, say} from '../diagram/dom.js';
import {rightsHeaders} from './rights.js';

const LOOK_MILLIS = 500;
const LOOKS_MAX = 1200;

export class Follow {
  #order = '';
  #looks = 0;
  #timer = 0;

  start() {
    $('follow-form').addEventListener('submit', event => {
      event.preventDefault();
      const order = $('order-id').value.trim();
      history.replaceState(null, '', order ? `#${order}` : location.pathname);
      this.#follow(order);
    });
    addEventListener('hashchange', () => this.#fromAddress());
    this.#fromAddress();
  }

  #fromAddress() {
    const order = decode(location.hash.slice(1));
    if (order.startsWith('o-')) {
      $('order-id').value = order;
      this.#follow(order);
    }
  }

  #follow(order) {
    clearTimeout(this.#timer);
    this.#order = order;
    this.#looks = 0;
    $('follow-table').hidden = true;
    if (/^o-[a-z2-7]{26}$/.test(order)) {
      say($('follow-text'), `Looking for ${order}…`);
      void this.#look(order);
    } else {
      say($('follow-text'), 'This is not an order ID. An ID begins with o- and has 28 characters. You can find it on the order page.');
    }
  }

  async #look(order) {
    let isOver = false;
    try {
      const answer = await fetch(`/v1/cluster/orders/${encodeURIComponent(order)}`, {headers: {Accept: 'application/json', ...rightsHeaders()}});
      const found = await answer.json();
      if (order !== this.#order) {
        return;
      }
      if (answer.ok) {
        isOver = this.#show(found);
      } else {
        say($('follow-text'), `${found.title}. ${found.detail}`);
      }
    } catch {
      say($('follow-text'), 'This front end is not responding. Retrying.');
    }
    if (!isOver && order === this.#order && ++this.#looks < LOOKS_MAX) {
      this.#timer = setTimeout(() => this.#look(order), LOOK_MILLIS);
    }
  }

  #show(found) {
    const places = found.replicaManagers;
    const first = Math.min(...places.filter(it => it.receivedAt).map(it => Date.parse(it.receivedAt)));
    const rows = places.map(place => el('tr', {'data-place': place.name, class: place.answered ? '' : 'old'},
      el('th', {scope: 'row'}, place.name),
      place.answered
        ? [step(place.received, place.receivedAt, first), step(place.applied, place.appliedAt, first), step(place.knownByAll)]
        : el('td', {colspan: 3}, 'not responding'),
      el('td', {}, place.records.map(it => `${it.origin} ${it.number}`).join(', '))));
    const head = ['where', 'received', 'applied', 'known by all', 'records'].map(text => el('th', {scope: 'col'}, text));
    $('follow-table').replaceChildren(el('thead', {}, el('tr', {}, head)), el('tbody', {}, rows));
    $('follow-table').hidden = false;
    const received = places.filter(it => it.received).length;
    const applied = places.filter(it => it.applied).length;
    say($('follow-text'), `${found.orderId}: on disk at ${received} of ${places.length}, applied at ${applied}`
      + (found.knownEverywhere ? '; known everywhere. ' : '. ')
      + 'Times are relative to the first replica manager to receive the order. Each time is measured on that replica manager\'s own clock.');
    return places.every(it => it.applied && it.knownByAll);
  }
}

function decode(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    // The address may be malformed.
    return '';
  }
}

function step(isDone, at, first) {
  const after = at && Number.isFinite(first) ? ` +${Date.parse(at) - first} ms` : '';
  return el('td', {class: isDone ? 'done' : 'open'}, isDone ? `yes${after}` : 'not yet');
}
