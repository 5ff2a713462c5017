// @ts-check
// Plays many shops' evenings against one real server. They take their steps together, because they share the server's clock, backup and
// restore. It asks TabletEveningsTest for those on lines that begin with a question mark, and prints a line for each broken promise.

import {Evening} from './evening.js';

const {process} = /** @type {any} */ (globalThis);
const AT_ONCE = 6;
const STEP_MILLIS = 3 * 60_000;
const NIGHT_MILLIS = 17 * 3_600_000;
const PASSWORD = 'correct horse';

const {first, count, credential} = JSON.parse(process.argv[2]);
let home = '';
let aheadMillis = 0;
let session = '';
let keys = 0;

/** @param {string} what */
async function ask(what) {
  console.log(`? ${what}`);
  const [url, millis] = String(await new Promise(done => process.stdin.once('data', done))).trim().split(' ');
  [home, aheadMillis] = [url, Number(millis) - Date.now()];
}

/** @type {import('./device.js').World['call']} It waits while the server is busy, as a page does, so that a seed always takes the same course. */
async function call(method, path, body, headers) {
  const answer = await fetch(home + path, {method, body: JSON.stringify(body), headers: {...headers, ...body !== undefined && {'Content-Type': 'application/json'}}});
  const json = await answer.json();
  if (json.code === 'OVERLOADED') {
    await new Promise(done => setTimeout(done, 1_000 * Number(answer.headers.get('Retry-After'))));
    return call(method, path, body, headers);
  }
  return answer.ok ? json : Promise.reject(Object.assign(new Error(`${method} ${path}: ${json.detail}`), {status: answer.status, code: json.code, retryable: json.retryable}));
}

/** @type {(method: string, path: string, body?: object) => Promise<any>} */
const manage = (method, path, body) => call(method, path, body, {Authorization: `Bearer ${session}`, ...method !== 'GET' && {'Idempotency-Key': `key-${++keys}`}});

/** @type {(name: string, role: string) => Promise<import('./evening.js').Cook>} */
const signUp = (name, role) => call('POST', '/v1/accounts', {name, password: PASSWORD, role}, {'Grapevine-Credential': credential, 'Idempotency-Key': name});

async function logIn() {
  session = await sessionOf('Olive');
}

/** @type {(name: string) => Promise<string>} */
const sessionOf = async name => (await call('POST', '/v1/sessions', {name, password: PASSWORD}, {})).session;

/** @param {string} restaurantId */
async function hire(restaurantId) {
  for (const cook of cookSessions) {
    const {secret} = await manage('POST', '/v1/links', {purpose: 'STAFF', restaurantId, job: 'COOK'});
    await call('POST', '/v1/links/use', {secret}, {Authorization: `Bearer ${cook}`, 'Idempotency-Key': `key-${++keys}`});
  }
}

const now = () => Date.now() + aheadMillis;

await ask('skip 0');
await signUp('Olive', 'OPERATOR');
await logIn();
const server = {now, call, manage, hire, cooks: [await signUp('Kim', 'CUSTOMER'), await signUp('Lee', 'CUSTOMER')],
  days: [0, NIGHT_MILLIS].map(millis => new Date(now() + millis).toISOString().slice(0, 10))};
const cookSessions = [await sessionOf('Kim'), await sessionOf('Lee')];
const evenings = Array.from({length: count}, (_, index) => new Evening(first + index, server));

/** @param {(evening: Evening) => Promise<void>} work */
async function all(work) {
  const left = [...evenings];
  await Promise.all(Array.from({length: AT_ONCE}, async () => {
    for (let evening; (evening = left.shift());) {
      await work(evening);
    }
  }));
}

/** @type {(number: number, mayBeLost: boolean) => Promise<void>} */
async function steps(number, mayBeLost) {
  for (let step = 0; step < number; step++) {
    await all(evening => evening.step(mayBeLost));
    await ask(`skip ${STEP_MILLIS}`);
  }
}

await all(evening => evening.open());
await steps(3, true);
await ask('back-up');
await steps(4, true);
await ask('restore');
await logIn();
await steps(7, false);
await all(evening => evening.cashUp());
await ask(`skip ${NIGHT_MILLIS}`);
await logIn();
await all(evening => evening.wake());
await steps(4, false);
await all(evening => evening.close());
evenings.forEach(({seed, broken}) => broken.forEach(promise => console.log(`seed ${seed}: ${promise}`)));
process.stdin.destroy();
