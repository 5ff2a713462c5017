// The client for the public API. Each request carries the caller's identity and causal token (ADR 19). A request that gets no
// response is retried, on a different front end if there is one. A write is retried with the same idempotency key.

import {clearAt, hearServerTime} from './clearing.js';
import {askForCode} from './code-dialog.js';
import {isAvailable} from './features.js';
import {answered, base, failed, SLOW_MILLIS, suspect, whileAlive} from './frontends.js';
import {fullTag, t} from './i18n.js';
import {timeLimit} from './old-browsers.js';
import {forget, onChange, read, write} from './store.js';
import {LOGIN_END, LOGOUT, UNPAIRING} from './stored.js';
import {words} from './words.js';

const READ_MILLIS = 8_000;
const WRITE_MILLIS = 12_000;
/** How long one try of a report may take, for which the server may have to read all orders of many days. */
export const REPORT_MILLIS = 120_000;
const READ_PATIENCE_MILLIS = 20_000;
const WRITE_PATIENCE_MILLIS = 45_000;
const WAIT_MILLIS = 250;
const WAIT_MILLIS_MAX = 4_000;
// Front ends accept eight, and a stream also sends the id of its last event.
const TOKENS_MAX = 7;
/** A session lasts twelve hours, so a page can be without a connection for eleven before it is logged out. */
const RENEW_MILLIS = 3_600_000;
const RENEW_LOOK_MILLIS = 120_000;
const SAFE = new Set(['GET', 'HEAD']);
/** In place of a guest who has logged out, so that a cookie that is still there does not bring them back. */
const LEFT = '';
/** On other pages, a paired tablet is a browser like any other. */
const IS_STAFF_PAGE = /^\/(kitchen|receipt)\b/.test(location.pathname);

/** A refusal, or a missing answer. The message is shown to the user. */
export class Problem extends Error {
  constructor(code, message, {status = 0, retryable = true, document = {}} = {}) {
    super(message);
    this.code = code;
    this.status = status;
    this.retryable = retryable;
    this.document = document;
  }

  /** Whether the request may have been carried out nevertheless. */
  get isOpen() {
    return this.code === 'NO_ANSWER' || this.code === 'OUTCOME_UNKNOWN' || this.status === 500 || this.code === 'STOPPED';
  }
}

export function newKey() {
  // Not randomUUID, because it needs TLS, which front ends in a private network may lack.
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  return [...bytes].map(byte => byte.toString(16).padStart(2, '0')).join('');
}

/** @return {Api<'TabletCredential'> | null} null unless a manager has paired this browser */
export const tablet = () => read('tablet');

/** The account that somebody has logged in to with a password. */
export function loggedIn() {
  const session = read('session');
  return session && Date.parse(session.expiresAt) > Date.now() ? session.account : null;
}

/** Whether this page calls with the tablet's credential, because nobody is logged in. */
export const actsAsTablet = () => IS_STAFF_PAGE && tablet() !== null && !loggedIn();

/** The account that is logged in, or else the paired tablet: {id, name, role, customerId}; null for guests. */
export const account = () => actsAsTablet() ? {id: tablet().id, name: tablet().name, role: 'CUSTOMER', customerId: tablet().id} : loggedIn();

/** @param {Api<'TabletCredential'> | null} credential null ends the pairing, and the result is then the promise of clearAt */
export function setTablet(credential) {
  const cleared = credential ? write('tablet', credential) : clearAt(UNPAIRING);
  sessionChanged('elsewhere');
  return cleared;
}

/** Identifies the customer. A guest who signs up keeps the same identity. */
export function caller() {
  const mine = account();
  return mine && mine.customerId !== read('guestId') ? mine.id : read('guest');
}

const sessionListeners = new Set();

/**
 * Calls the listener with (account, why, previousId) after a login or logout in any tab. `why` is '', 'expired' or 'elsewhere', and
 * `previousId` is the id of the account that was logged in before, if any.
 */
export function onSession(listener) {
  sessionListeners.add(listener);
}

const loggedInId = () => read('session')?.account.id;
let toldId = loggedInId();

function sessionChanged(why = '') {
  const previousId = toldId;
  previousId && previousId !== loggedInId() && clearAt(LOGIN_END);
  toldId = loggedInId();
  renewCookie();
  sessionListeners.forEach(listener => listener(account(), why, previousId));
}

// A renewal in another tab changes nothing that this one shows.
onChange(['session'], () => toldId !== loggedInId() && sessionChanged('elsewhere'));
onChange(['tablet'], () => IS_STAFF_PAGE && sessionChanged('elsewhere'));

const lossListeners = new Set();
let hasLost = false;

/** Calls the listener when data that this browser has seen is lost: the cluster was restored from a backup. */
export function onLoss(listener) {
  lossListeners.add(listener);
  // A shop's page makes its first calls before anybody listens.
  if (hasLost) {
    listener();
  }
}

/** Whether this browser has noticed a restore in the last two days. */
export const wasRestored = () => Date.now() - read('restored', 0) < 2 * 86_400_000;

const factorListeners = new Set();

/** Calls the listener when a manager is refused for lack of a second factor. */
export function onSecondFactorRequired(listener) {
  factorListeners.add(listener);
}

const commandListeners = new Set();
const COMMAND = /^\/v1\/orders\/([^/]+)\/([a-z-]+)$/;

/** Calls the listener with the answer and the name of each command of this tab for an order, such as accept or claim. */
export function onCommand(listener) {
  commandListeners.add(listener);
}

const OF_ORDER = /^\/v1\/orders\/([^/?]+)/;
let sidesWith = null;

/**
 * Lets a kitchen say where its orders are during a network partition. No replica manager covers the causal tokens of two sides, so
 * each side has its own: {url, tokens, signal}.
 *
 * @param find (orderId) => the sides that have the order, the best first; null stands for this page's own front end
 */
export function routeOrders(find) {
  sidesWith = find;
}

const sidesFor = path => OF_ORDER.test(path) && sidesWith ? sidesWith(decodeURIComponent(OF_ORDER.exec(path)[1])) : [];

/**
 * A kitchen may have seen what only a dead machine has. Older data is better than none for it, so it goes on without its tokens.
 * Returns whether it does.
 */
export function dropsUncovered(problem, tries) {
  const isStuck = sidesWith !== null && problem.code === 'NOT_COVERED' && tries > 0;
  if (isStuck) {
    forget('tokens');
  }
  return isStuck;
}

export function headers(extra = {}, tokens = read('tokens', [])) {
  const session = actsAsTablet() ? tablet() : read('session');
  return {
    'Content-Language': fullTag,
    ...(read('guest') && {'Grapevine-Guest': read('guest')}),
    ...(tokens.length && {'Causal-Token': tokens.join(',')}),
    ...(session && {Authorization: `Bearer ${session.session}`}),
    ...extra,
  };
}

/** Stores the identity and the causal token of an answer. The new token replaces those that were sent. */
export function learn(answer, sent, takesGuest = true) {
  const guest = answer.headers.get('Grapevine-Guest');
  if (guest && takesGuest && !read('guest')) {
    write('guest', guest);
  }
  const token = answer.headers.get('Causal-Token');
  if (token) {
    const covered = new Set((sent['Causal-Token'] ?? '').split(','));
    seen(token, covered);
  }
}

/** Adds a causal token, such as the id of an event. Tokens in `covered` are dropped. */
export function seen(token, covered = new Set()) {
  const open = read('tokens', []).filter(known => known !== token && !covered.has(known));
  write('tokens', [...open, token].slice(-TOKENS_MAX));
}

/** During an upgrade, another front end may be of the previous release, whose CORS rules refuse this header. */
const showsDevice = ({path, replacesSession}, from) => (path === '/v1/sessions' || replacesSession) && read('device') && (from === location.origin || isAvailable('knownDevices'));

/** Tries a call once, at the current front end or at the side that has its order. */
async function attempt(call, signal) {
  call.check?.();
  const side = call.side === undefined ? sidesFor(call.path)[0] : call.side;
  const from = side?.url ?? base();
  const isFile = call.body instanceof Blob;
  const sent = headers({
    ...(call.key && {'Idempotency-Key': call.key}),
    ...(call.asTablet && {Authorization: `Bearer ${call.asTablet.session}`}),
    ...(call.tap && {'Grapevine-Tap': JSON.stringify(call.tap)}),
    ...(showsDevice(call, from) && {'Grapevine-Device': read('device')}),
    ...(call.body !== undefined && {'Content-Type': isFile ? 'application/octet-stream' : 'application/json'}),
  }, side?.tokens);
  // A file can fill the connection, so that a health check would be slow too.
  const slow = !side && !isFile && setTimeout(() => suspect(from), SLOW_MILLIS);
  let answer;
  let document;
  try {
    answer = await fetch(from + call.path, {
      method: call.method,
      headers: sent,
      body: call.body === undefined || isFile ? call.body : JSON.stringify(call.body),
      credentials: call.withCookie ? 'same-origin' : 'omit',
      cache: 'no-store',
      keepalive: call.keepalive,
      signal: timeLimit(call.millis, signal, side?.signal ?? whileAlive()),
    });
    document = await (call.wantsFile && answer.ok ? answer.blob() : answer.json());
  } catch {
    if (signal?.aborted) {
      throw new Problem('STOPPED', t('Stopped.'));
    }
    side || failed(from);
    throw new Problem('NO_ANSWER', t('We could not reach the server. Check your connection.'));
  } finally {
    clearTimeout(slow);
  }
  hearServerTime(Date.parse(answer.headers.get('Date')));
  side || learn(answer, sent, !call.isPublic);
  if (side) {
    side.tokens = isUnable(document) ? [] : [answer.headers.get('Causal-Token') ?? side.tokens].flat();
  } else if (isUnable(document)) {
    failed(from, true);
  } else {
    answered(from);
  }
  if (answer.ok) {
    return {status: answer.status, json: document, replayed: answer.headers.get('Idempotent-Replayed') === 'true'};
  }
  throw Object.assign(problemOf(answer, document, sent), {isOfTablet: Boolean(call.asTablet), replacesSession: call.replacesSession});
}

/** The refusal in an answer, with the time that its Retry-After asks for. */
export function problemOf(answer, document, sent = {}) {
  const problem = new Problem(document.code ?? 'UNKNOWN', words(document),
    {status: answer.status, retryable: document.retryable === true, document});
  problem.authorization = sent.Authorization;
  problem.waitMillis = 1000 * (Number(answer.headers.get('Retry-After')) || 0);
  return problem;
}

/** Whether another front end may be able to answer. */
export const isUnable = ({code}) => code === 'NO_REPLICA_AVAILABLE' || code === 'NOT_COVERED';

/** Drops an identity or token that was refused. Returns whether the call can then be repeated. */
export function mends(problem) {
  if (problem.code.startsWith('TOKEN_')) {
    forget('tokens');
    if (problem.code === 'TOKEN_DATA_LOST') {
      write('restored', Date.now());
      hasLost = true;
      lossListeners.forEach(listener => listener());
    }
    return true;
  }
  if (problem.code === 'SECOND_FACTOR_REQUIRED') {
    factorListeners.forEach(listener => listener());
  }
  if (problem.code === 'GUEST_INVALID') {
    forget('guest');
    return true;
  }
  if ((problem.code === 'SESSION_INVALID' || problem.code === 'SESSION_EXPIRED') && read('session') && !problem.isOfTablet) {
    if (problem.authorization !== headers().Authorization) {
      // A new session has arrived since the call was sent.
      return true;
    }
    if (read('session').beingReplacedUntil > Date.now() && !problem.replacesSession) {
      problem.retryable = true;
    } else {
      forget('session');
      sessionChanged('expired');
    }
  }
  return false;
}

/** A full disk lasts for hours. */
function mayAgain(problem) {
  return problem.retryable && problem.status !== 507 && !['STOPPED', 'TOO_MANY_ATTEMPTS'].includes(problem.code);
}

/** Ends early when the connection is back, or when nobody waits any more. */
export const wait = (millis, signal) => new Promise(done => {
  const ended = new AbortController();
  const end = () => (ended.abort(), done());
  const timer = setTimeout(end, millis);
  ended.signal.addEventListener('abort', () => clearTimeout(timer));
  addEventListener('online', end, {signal: ended.signal});
  signal?.addEventListener('abort', end, {signal: ended.signal});
});

async function persist(call, {signal, patience, waiting}) {
  const until = Date.now() + patience;
  let mended = 0;
  for (let tries = 0; ; tries++) {
    try {
      return await attempt(call, signal);
    } catch (problem) {
      if (!(problem instanceof Problem)) {
        throw problem;
      }
      if ((mends(problem) || dropsUncovered(problem, tries)) && mended++ < 2) {
        continue;
      }
      const pause = Math.max(problem.waitMillis ?? 0, Math.min(WAIT_MILLIS * 2 ** tries, WAIT_MILLIS_MAX));
      // After the first missing answer, try the next front end at once.
      const millis = tries === 0 && problem.code === 'NO_ANSWER' ? 0 : pause * (0.75 + Math.random() / 2);
      if (!mayAgain(problem) || Date.now() + millis > until) {
        throw problem;
      }
      waiting?.(problem, tries + 1);
      await wait(millis, signal);
    }
  }
}

// All calls wait for the first identity, because each answer would bring another one. No caller can cancel it.
let identity = null;

async function ensureGuest() {
  if (!read('guest') && !read('session') && !actsAsTablet()) {
    identity ??= findGuest().finally(() => (identity = null));
    await identity;
  }
}

/** Safari empties the storage after seven days without a visit, but it keeps the server's cookie, which names the guest too. */
async function findGuest() {
  const whoAmI = withCookie => persist({method: 'GET', path: '/v1/sessions', millis: READ_MILLIS, withCookie}, {patience: READ_PATIENCE_MILLIS});
  if (read('guest') !== LEFT) {
    await whoAmI(true);
    inCookie = read('guest') && base() === location.origin ? who() : '';
  }
  // Without a usable cookie, the server makes a new guest.
  if (!read('guest')) {
    await whoAmI(false);
  }
}

let inCookie = '';
let renewing = Promise.resolve();
const who = () => `${read('guest')} ${account()?.id}`;

/** Renews the cookie, once for each visit and each change of person. The server removes it if the guest is the account's. */
function renewCookie() {
  if (read('guest') && !actsAsTablet() && inCookie !== who() && base() === location.origin) {
    inCookie = who();
    // One after the other, so that the last person's answer comes last. After a failure, the next visit tries again.
    renewing = renewing.then(() => fetch('/v1/sessions', {headers: headers(), cache: 'no-store', signal: timeLimit(READ_MILLIS)})).catch(() => {});
  }
}

/**
 * @param body sent as JSON, or as it is if it is a file
 * @param options key (for a write), signal, patience (milliseconds), waiting(problem, tries): called before each retry,
 *   check(): throws a Problem if the call must not be sent again; wantsFile: whether the answer is a file;
 *   millis: how long one try may take; side: where to send it, as in routeOrders; keepalive: whether it outlasts the page;
 *   isPublic: whether every guest gets the same answer, so that it need not wait for the first identity;
 *   asTablet: a credential to use whoever is logged in; tap: the header Grapevine-Tap;
 *   replacesSession: whether the call ends this session, and answers with the fields of a login
 */
export async function call(method, path, body, options = {}) {
  const isRead = SAFE.has(method);
  const patience = options.patience ?? (isRead ? READ_PATIENCE_MILLIS : WRITE_PATIENCE_MILLIS);
  const full = {...options, patience};
  await (options.isPublic || ensureGuest());
  renewCookie();
  const {isPublic, key, check, side, wantsFile, keepalive, asTablet, tap, millis = isRead ? READ_MILLIS : WRITE_MILLIS} = options;
  const request = {method, path, body, isPublic, key, check, side, wantsFile, keepalive, asTablet, tap, millis, replacesSession: options.replacesSession};
  const send = () => deliver(request, full).catch(problem => problem.code === 'CODE_REQUIRED' ? sendWithCode(request, full, problem) : Promise.reject(problem));
  return send().catch(async problem => problem.code === 'PASSWORD_REQUIRED' && await askForPassword() ? send() : Promise.reject(problem));
}

const newSessionListeners = new Set();

/** Calls the listener when this tab has got a new session in place of one that has ended, as after a new password. */
export function onNewSession(listener) {
  newSessionListeners.add(listener);
}

const deliver = (request, options) => request.replacesSession ? replaceSession(request, options) : persist(request, options);

/**
 * The server ends the old session before the new one arrives. A stream or a call that is refused in between, in any tab, must wait for
 * the new session instead of logging the person out.
 */
async function replaceSession(request, options) {
  const mark = beingReplacedUntil => read('session') && write('session', {...read('session'), beingReplacedUntil});
  const accountId = loggedInId();
  mark(Date.now() + options.patience + request.millis);
  try {
    const answer = await persist(request, options);
    const {session, expiresAt, authenticatedAt, account: owner, device} = answer.json;
    // Somebody may have logged out in the meantime.
    if (session && loggedInId() === accountId) {
      keepSession({session, expiresAt, authenticatedAt, account: owner, device});
      newSessionListeners.forEach(listener => listener());
    }
    return answer;
  } finally {
    mark(undefined);
  }
}

/** Any request with a password may need the second factor's code. A code works once, and only a retry with the same key can repeat it. */
function sendWithCode(request, options, refusal) {
  const key = request.key ?? newKey();
  return askForCode(code => deliver({...request, key, body: {...request.body, code}}, options), refusal);
}

let askForPassword = async () => false;

/** @param {() => Promise<boolean>} question asks for the password, and returns whether the call can be repeated */
export function onPasswordRequired(question) {
  askForPassword = question;
}

/** Stores the answer to a login or a renewal. With `device`, a stranger's wrong passwords cannot keep this browser from logging in again. */
function keepSession({device, ...session}) {
  device && write('device', device);
  write('session', {...session, renewedAt: Date.now()});
}

/** Lets this session grant access for ten minutes. */
export async function reauthenticate(password) {
  const {json} = await call('PUT', '/v1/sessions', {password});
  // Somebody may have logged out in the meantime.
  loggedInId() === json.account.id && keepSession(json);
}

export const get = async (path, options) => (await call('GET', path, undefined, options)).json;

/** A write. It gets a new key unless one is given. */
export const put = async (path, body, options = {}) =>
  (await call('PUT', path, body, {key: newKey(), ...options})).json;
export const remove = async (path, options = {}) =>
  (await call('DELETE', path, undefined, {key: newKey(), ...options})).json;

export async function post(path, body, options = {}) {
  const sent = {key: newKey(), ...options};
  const {json} = await call('POST', path, body, sent);
  const [, orderId, command] = COMMAND.exec(path) ?? [];
  if (json.id && orderId === encodeURIComponent(json.id)) {
    // A side that does not hear of the kitchen's answer would let the order expire. If this fails, the sides merge later.
    sidesFor(path).slice(1).forEach(side => call('POST', path, body, {key: sent.key, asTablet: sent.asTablet, tap: sent.tap, side, patience: 0}).catch(() => {}));
    commandListeners.forEach(listener => listener(json, command));
  }
  return json;
}

/** A POST that only reads, so it needs no key. */
export const ask = async (path, body, options = {}) => (await call('POST', path, body, options)).json;

/** @param opened the login that a reset link has already given, if any */
export async function logIn(name, password, opened) {
  const before = read('session');
  forget('session');
  try {
    // Logging out needs to know whether this browser's guest belongs to the account.
    actsAsTablet() || write('guestId', (await get('/v1/sessions')).customerId);
    keepSession(opened ?? await ask('/v1/sessions', {name, password}));
  } catch (problem) {
    if (before) {
      write('session', before);
    }
    throw problem;
  }
  sessionChanged();
}

/** Keeps the session alive while a page is open. The stream changes over to the new one by itself. */
async function renewSession() {
  const before = read('session');
  if (before && actsAsTablet()) {
    // No call is going to be refused, so nothing else would tell the page.
    forget('session');
    sessionChanged('elsewhere');
  }
  if (!loggedIn() || Math.abs(Date.now() - (before.renewedAt ?? 0)) < RENEW_MILLIS) {
    return;
  }
  try {
    const {json} = await call('PUT', '/v1/sessions', undefined, {patience: 0});
    // Somebody may have logged out in the meantime.
    if (read('session')?.session === before.session) {
      keepSession(json);
    }
  } catch {
    // It tries again soon, and the banner reports connection problems.
  }
}

setInterval(renewSession, RENEW_LOOK_MILLIS);
// Timers stand still while a tablet sleeps.
document.addEventListener('visibilitychange', renewSession);
window.addEventListener('load', renewSession);

let signing = null;

/** Guests keep their orders when they sign up. A second click without an answer repeats the same call. */
export async function signUp(name, password, role) {
  const body = role ? {name, password, role} : {name, password};
  const text = JSON.stringify(body);
  signing = signing?.text === text ? signing : {text, key: newKey()};
  try {
    await post('/v1/accounts', body, {key: signing.key});
    signing = null;
  } catch (problem) {
    signing = problem.isOpen ? signing : null;
    throw problem;
  }
  await logIn(name, password);
}

/**
 * Ends the session, at least in this browser if no front end answers. If the guest belongs to the account, the
 * guest is forgotten too, so that the next user of this browser does not see the account's orders.
 */
export async function logOut() {
  const mine = account()?.customerId;
  try {
    await call('DELETE', '/v1/sessions', undefined, {patience: 3_000});
  } finally {
    if (mine === undefined || mine === read('guestId')) {
      write('guest', LEFT);
    }
    clearAt(LOGOUT);
    sessionChanged();
  }
}

/** After an erasure, which ends the sessions itself. Scripts cannot remove the cookie, so a new guest takes its place. */
export async function leaveForGood(keepsGuest) {
  if (!keepsGuest) {
    write('guest', LEFT);
  }
  try {
    await ensureGuest();
  } finally {
    sessionChanged();
  }
  await renewing;
}

/** A path with its query parameters, without empty ones. */
export function withQuery(path, query) {
  const parameters = new URLSearchParams();
  for (const [name, value] of Object.entries(query)) {
    if (value !== '' && value !== null && value !== undefined && value !== false) {
      parameters.set(name, value);
    }
  }
  const text = parameters.toString();
  return text ? `${path}?${text}` : path;
}
