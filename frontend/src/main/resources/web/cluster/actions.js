// The operator's controls on the cluster page: setting a replica manager's status and injecting faults.

import {$, el, say} from '../diagram/dom.js';
import {timeLimit} from '../shared/old-browsers.js';
import {forget, read, write} from '../shared/store.js';
import {useRights} from './rights.js';

const SURE_MILLIS = 4000;
const SEND_MILLIS = 5000;
// The status pages show a new fault within a second.
const KNOWN_MILLIS = 2500;
const PRESSED = 'button, select, input';
/** Only a launch.sh that still runs restarts a playground's processes, and the page cannot see whether one does. */
export const RESTART = 'If it does not come back within 15 seconds, run ./launch.sh --detach again, with the same --data.';
const DELAYS = {'500': 'delayed by 0.5 s', '3000': 'delayed by 3 s', '10000': 'delayed by 10 s'};

export class Actions {
  #rights = read('operator');
  #faults = new Map();
  #last = Promise.resolve();
  #isForOperators;
  #onRights;

  /** @param onRights is told whether an operator is logged in */
  constructor(isForOperators, onRights) {
    this.#isForOperators = isForOperators;
    this.#onRights = onRights;
    this.#rights ??= isForOperators ? officeRights() : null;
  }

  start() {
    this.#drawLogin();
  }

  /** Rebuilds the controls only when they have changed, and keeps the focus. */
  draw(box, replica, details) {
    const peers = (details?.peers ?? []).map(it => it.name);
    const shape = JSON.stringify([Boolean(this.#rights), peers, details?.chaos, details?.orderedStatus]);
    if (box.dataset.shape === shape) {
      return;
    }
    const focused = [...box.querySelectorAll(PRESSED)].indexOf(document.activeElement);
    box.dataset.shape = shape;
    box.replaceChildren(...this.#rights ? this.#controls(replica.name, details, peers) : []);
    if (focused >= 0) {
      box.querySelectorAll(PRESSED)[focused]?.focus({preventScroll: true});
    }
  }

  /** Whether the reader may inject faults, and the replica managers allow it. */
  mayBreak(frame) {
    return (frame.playground || Boolean(this.#rights)) && Object.values(frame.details).some(it => it.chaos);
  }

  /** Cuts the link between two replica managers, or mends it. Either end can have the fault. */
  toggleLink(frame, one, other) {
    const ends = [[one, other], [other, one]].map(([at, peer]) => ({at, peer, faults: this.#faultsOf(frame, at)})).filter(it => it.faults);
    const cut = ends.filter(it => it.faults.cut.includes(it.peer));
    for (const {at, peer, faults} of cut) {
      this.#setChaos(at, {...faults, cut: faults.cut.filter(it => it !== peer)});
    }
    if (cut.length === 0 && ends.length > 0) {
      const {at, peer, faults} = ends[0];
      this.#setChaos(at, {...faults, cut: [...faults.cut, peer]});
    }
  }

  /** Buttons that break or mend one replica manager. */
  breakers(frame, name) {
    const faults = this.#faultsOf(frame, name);
    if (!faults) {
      return [frame.playground ? `${name} is not responding. ${RESTART}` : `${name} is not responding. Restart it with ./launch.sh --detach.`];
    }
    const kill = () => this.#setChaos(name, {killed: true});
    return [
      el('label', {class: 'side-by-side'}, `Status of ${name}`, this.#statusChoice(name, frame.details[name])),
      frame.playground ? el('button', {type: 'button', class: 'kill', onclick: kill}, `Kill ${name}`) : surely(`Kill ${name}`, `Really kill ${name}?`, kill),
      el('button', {type: 'button', onclick: () => this.#setChaos(name, {...faults, gossipPaused: !faults.gossipPaused})},
        faults.gossipPaused ? `Resume ${name}'s gossip` : `Pause ${name}'s gossip`)];
  }

  // A click can come before the status page shows the effect of the one before.
  #faultsOf(frame, name) {
    const known = this.#faults.get(name);
    return known && performance.now() - known.at < KNOWN_MILLIS ? known.faults : frame.details[name]?.chaos;
  }

  #controls(name, details, peers) {
    const isDrained = details?.orderedStatus === 'OFFLINE';
    const controls = [el('div', {class: 'side-by-side'},
      el('button', {type: 'button', class: 'drain', onclick: () => this.#setStatus(name, isDrained ? 'AUTO' : 'OFFLINE')},
        isDrained ? `Return ${name} to service` : `Drain ${name}`), this.#statusChoice(name, details))];
    if (details?.chaos) {
      controls.push(el('div', {class: 'chaos'}, this.#chaos(name, details.chaos, peers)));
    }
    return controls;
  }

  #statusChoice(name, details) {
    const status = el('select', {'aria-label': `Status of ${name}`},
      ['AUTO', 'ACTIVE', 'OVERLOADED', 'OFFLINE'].map(it => el('option', {value: it, selected: it === details?.orderedStatus}, it)));
    status.addEventListener('change', () => this.#setStatus(name, status.value));
    return status;
  }

  #chaos(name, chaos, peers) {
    const pause = el('input', {type: 'checkbox', checked: chaos.gossipPaused});
    const links = peers.map(peer => {
      const now = chaos.cut.includes(peer) ? 'cut' : String(chaos.delayMillis[peer] ?? '');
      return {peer, select: el('select', {'data-peer': peer},
        el('option', {value: ''}, 'normal'), el('option', {value: 'cut', selected: now === 'cut'}, 'cut'),
        Object.entries(DELAYS).map(([millis, text]) => el('option', {value: millis, selected: now === millis}, text)))};
    });
    const apply = () => this.#setChaos(name, {
      gossipPaused: pause.checked,
      cut: links.filter(it => it.select.value === 'cut').map(it => it.peer),
      delayMillis: Object.fromEntries(links.filter(it => it.select.value in DELAYS).map(it => [it.peer, Number(it.select.value)])),
    });
    pause.addEventListener('change', apply);
    links.forEach(it => it.select.addEventListener('change', apply));
    return [el('label', {class: 'side-by-side'}, pause, 'Pause gossip'),
      links.map(it => el('label', {class: 'side-by-side'}, `Link to ${it.peer}`, it.select)),
      el('div', {class: 'side-by-side'},
        el('button', {type: 'button', class: 'heal', onclick: () => this.#setChaos(name, {})}, 'Heal all'),
        surely('Kill', `Really kill ${name}?`, () => this.#setChaos(name, {killed: true})))];
  }

  #setStatus(name, status) {
    this.#instruct(`/v1/cluster/replicas/${name}/status`, {status}, `The status of ${name} is set to ${status}.`);
  }

  #setChaos(name, chaos) {
    const faults = chaos.killed ? null : {gossipPaused: false, cut: [], delayMillis: {}, ...chaos};
    this.#faults.set(name, {faults, at: performance.now()});
    const done = chaos.killed ? `${name} was killed.` : `Injected faults updated for ${name}.`;
    this.#instruct(`/v1/cluster/replicas/${name}/chaos`, chaos, done);
  }

  /** Instructions are sent one after the other, because each replaces the one before. */
  #instruct(path, body, done) {
    this.#last = this.#last.then(() => this.#send(path, body, done));
  }

  async #send(path, body, done) {
    say($('action-result'), 'Sending…');
    const result = await send('PUT', path, body, this.#rights);
    say($('action-result'), result.isDone ? done : result.text);
    if (result.status === 401) {
      this.#forget();
    }
  }

  #drawLogin() {
    useRights(this.#rights);
    this.#onRights(Boolean(this.#rights));
    if (this.#rights) {
      $('operator').replaceChildren(
        el('p', {}, `Logged in as ${this.#rights.name}. Use the controls on the cards. The front end logs each action.`),
        this.#rights.isFromOffice ? el('a', {class: 'button', href: '/office'}, 'Back to the office')
          : el('button', {type: 'button', id: 'log-out', onclick: () => this.#logOut()}, 'Log out'),
        el('p', {class: 'soft'}, 'You can change your password on ', el('a', {href: '/#/account'}, 'your account page'), ', which also explains how to reset a forgotten one.'));
      return;
    }
    const name = el('input', {id: 'operator-name', autocomplete: 'username', required: true});
    const password = el('input', {id: 'operator-password', type: 'password', autocomplete: 'current-password', required: true});
    const code = el('input', {id: 'operator-code', autocomplete: 'one-time-code', autocapitalize: 'none'});
    const codeLabel = el('label', {for: 'operator-code'}, 'Code from your authenticator app, or a recovery code');
    const form = el('form', {id: 'operator-form', class: 'stack'},
      el('p', {class: 'soft'}, this.#isForOperators ? 'This page is for the operators of this site.'
        : 'To drain a replica manager, or to inject faults into one that runs with --chaos, log in as an operator.',
      ' If no replica manager answers, use the name cluster and the credential that the command grapevine credential prints.'),
      el('label', {for: 'operator-name'}, 'Name'), name,
      el('label', {for: 'operator-password'}, 'Password or credential'), password,
      el('button', {type: 'submit'}, 'Log in'));
    form.addEventListener('submit', event => {
      event.preventDefault();
      void this.#logIn(name.value.trim(), password.value, code.value.trim(), () => {
        password.after(codeLabel, code);
        code.focus();
      });
    });
    $('operator').replaceChildren(form);
  }

  async #logIn(name, password, code, askForCode) {
    if (name === 'cluster') {
      const refusal = await refusalOf(password.trim());
      if (!refusal) {
        this.#keep({name: 'the cluster\'s key', header: ['Grapevine-Credential', password.trim()]});
      }
      say($('action-result'), refusal);
      return;
    }
    const result = await send('POST', '/v1/sessions', {name, password, ...(code && {code})}, read('device') && {header: ['Grapevine-Device', read('device')]});
    if (result.body.code === 'CODE_REQUIRED') {
      askForCode();
    }
    result.body.device && write('device', result.body.device);
    if (result.isDone && result.body.account.role === 'OPERATOR') {
      this.#keep({name: result.body.account.name, header: ['Authorization', `Bearer ${result.body.session}`]});
    }
    say($('action-result'), !result.isDone ? result.text
      : this.#rights ? '' : `${name} is not an operator. Create one with ./grapevine account create --role operator.`);
  }

  /** Ends the session. The cluster's credential has no session and is only forgotten. */
  async #logOut() {
    const rights = this.#rights;
    this.#forget();
    if (rights.header[0] === 'Authorization') {
      const result = await send('DELETE', '/v1/sessions', undefined, rights);
      say($('action-result'), result.isDone || result.status === 401 ? 'Logged out.'
        : 'Logged out on this page. The session will expire automatically.');
    }
  }

  /** The front end has refused the operator's login. */
  refused() {
    if (this.#rights) {
      this.#forget();
    }
  }

  #keep(rights) {
    this.#rights = rights;
    write('operator', rights);
    this.#drawLogin();
  }

  #forget() {
    this.#rights = null;
    forget('operator');
    this.#drawLogin();
  }
}

/** An operator who comes from the office need not log in again. */
function officeRights() {
  const kept = read('session');
  return kept?.account.role === 'OPERATOR' && Date.parse(kept.expiresAt) > Date.now()
    ? {name: kept.account.name, header: ['Authorization', `Bearer ${kept.session}`], isFromOffice: true} : null;
}

/** Empty if the credential is right. The front end guards /metrics by itself, so this needs no replica manager. */
async function refusalOf(credential) {
  const wrong = 'This credential is wrong. Run grapevine credential to print the correct one.';
  // A header cannot hold other characters.
  if (!/^[!-~]+$/.test(credential)) {
    return wrong;
  }
  try {
    const answer = await fetch('/metrics', {method: 'HEAD', headers: {Authorization: `Bearer ${credential}`}, credentials: 'omit', signal: timeLimit(SEND_MILLIS)});
    // A proxy may hide /metrics. That must not lock the operator out, and each action is checked anyway.
    return answer.status === 401 ? wrong : '';
  } catch {
    return 'This front end is not responding. Try again.';
  }
}

async function send(method, path, body, rights) {
  const headers = body === undefined ? {} : {'Content-Type': 'application/json'};
  if (rights) {
    headers[rights.header[0]] = rights.header[1];
  }
  try {
    const answer = await fetch(path, {method, headers, body: JSON.stringify(body),
      credentials: 'omit', signal: timeLimit(SEND_MILLIS)});
    const json = await answer.json();
    return {isDone: answer.ok, status: answer.status, body: json, text: answer.ok ? '' : `${json.title}. ${json.detail}`};
  } catch {
    return {isDone: false, status: 0, body: {}, text: 'This front end is not responding. Check whether the action took effect, then try again.'};
  }
}

/** A button that needs a second click to confirm. */
function surely(label, question, act) {
  const button = el('button', {type: 'button', class: 'kill'}, label);
  let isAsked = false;
  button.addEventListener('click', () => {
    if (isAsked) {
      act();
    }
    isAsked = !isAsked;
    say(button, isAsked ? question : label);
    setTimeout(() => {
      isAsked = false;
      say(button, label);
    }, SURE_MILLIS);
  });
  return button;
}
