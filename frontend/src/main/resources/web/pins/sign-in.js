// @ts-check
// The dialogs in which staff tap their name and their PIN on a paired tablet: to sign in, or to allow a refund or a correction.

import {actsAsTablet, onSession} from '../shared/api.js';
import {button, choiceOf, field, fill, h, submitted} from '../shared/dom.js';
import {isOffline} from '../shared/frontends.js';
import {t} from '../shared/i18n.js';
import {read, write} from '../shared/store.js';
import {authorId, onAuthor, people, setSignedIn, signedIn} from './author.js';
import {mustWait, passes} from './pin-rules.js';

/**
 * @typedef {Api<'TabletPerson'>} Person
 * @typedef {{person: Person, pin: string}} Proof
 */

const DIGITS_MAX = 12;
const DAY_CHECK_MILLIS = 60_000;

/** @type {(person: Person, digits: string) => string} Empty if the PIN passes. */
function faultOf(person, digits) {
  const all = read('wrong-pins') ?? {};
  const guesses = all[person.id];
  if (mustWait(guesses, Date.now())) {
    return t('Too many wrong PINs. Wait a minute, and try again.');
  }
  const isRight = passes(person, digits);
  write('wrong-pins', {...all, [person.id]: isRight ? undefined : {count: (guesses?.count ?? 0) + 1, at: Date.now()}});
  return isRight ? '' : t('This PIN is wrong. If you have forgotten yours, log in with your password and choose a new one.');
}

/** @type {(person: Person, choose: (proof: Proof | null) => void) => HTMLElement} The keypad keeps the tablet's own keyboard away. */
function pinForm(person, choose) {
  const pin = field(t('PIN for {{name}}', {name: person.name}), {id: 'pin', type: 'password', inputmode: 'none', autocomplete: 'off', maxlength: DIGITS_MAX, required: true});
  const check = () => {
    const digits = pin.input.value;
    const fault = faultOf(person, digits);
    pin.input.value = '';
    fault ? pin.say(fault) : choose({person, pin: digits});
  };
  /** @param {string} digit */
  const key = digit => h('button', {type: 'button', 'data-digit': digit, onclick: () => (pin.input.value = (pin.input.value + digit).slice(0, DIGITS_MAX))}, digit);
  return h('form', {onsubmit: submitted(check)}, pin, h('p', {class: 'keypad'}, [...'123456789'].map(key),
    h('button', {type: 'button', 'aria-label': t('Delete the last digit'), onclick: () => (pin.input.value = pin.input.value.slice(0, -1))}, '⌫'), key('0'),
    h('button', {type: 'submit', class: 'main', id: 'pin-done'}, t('OK'))));
}

/** @type {(title: string, text: string, among: Person[], more?: (close: () => void) => unknown) => Promise<Proof | null>} */
const askWho = (title, text, among, more) => choiceOf('who-acts', title, (/** @type {(proof: Proof | null) => void} */ choose) => {
  const form = h('div');
  /** @param {Person} person */
  const pick = person => {
    names.forEach((name, index) => name.setAttribute('aria-pressed', String(among[index] === person)));
    person.pinCheck === undefined ? choose({person, pin: ''}) : fill(form, pinForm(person, choose)).querySelector('input').focus();
  };
  /** @type {HTMLElement[]} */
  const names = among.map(person => button(h('bdi', {}, person.name), () => pick(person), {'data-person': person.name, 'aria-pressed': 'false'}));
  return [text && h('p', {}, text), h('p', {class: 'actions'}, names), form,
    h('p', {class: 'actions'}, more?.(() => choose(null)), button(t('Back'), () => choose(null), {class: 'quiet', 'data-do': 'close'}))];
});

async function signIn() {
  const proof = await askWho(t('Who is using this tablet?'), '', people(),
    close => signedIn() && button(t('Sign out'), () => (setSignedIn(null), close()), {class: 'quiet', id: 'sign-out'}));
  proof && setSignedIn(proof.person);
  return proof !== null;
}

/** Call it before money is taken. Returns false if staff have gone back instead of signing in. */
export const hasAuthor = async () => !actsAsTablet() || people().length === 0 || signedIn() !== undefined || signIn();

/**
 * On a paired tablet, asks for a manager's PIN. It is never stored, so it needs a connection.
 *
 * @param {{sellerId?: string, later?: string}} [sale] if money comes off a paid sale (T9): its seller, whose PIN will do too, and the label of
 *   the button that leaves it to a manager
 * @return {Promise<{tap?: {author?: string, approver?: string, pin: string}, waits?: true} | null>} options for one request; null if staff have gone back
 */
export async function approval({sellerId, later} = {}) {
  if (!actsAsTablet()) {
    return {};
  }
  const seller = people().find(person => person.id === sellerId && person.pinCheck !== undefined);
  const allowing = isOffline() ? [] : people().filter(person => person.canApprove || person === seller);
  const text = isOffline() ? t('Without a connection, a PIN cannot allow this. Try again when it is back.') : allowing.length > 0 ? t('Tap your name, and enter your PIN.')
    : t('Nobody has a PIN that can allow this. The owner or a manager can log in under Account, and choose a PIN of at least six digits there.');
  let waits = false;
  const advice = !seller && sellerId === authorId() ? ` ${t('With a PIN of your own, you would need no manager for your own sales.')}` : '';
  const proof = await askWho(seller ? t('This needs the seller or a manager') : t('This needs the owner or a manager'), text + advice, allowing,
    close => later && button(later, () => ((waits = true), close()), {id: 'decide-later'}));
  if (!proof) {
    return waits ? {waits} : null;
  }
  const {person: {id}, pin} = proof;
  return {tap: {author: authorId(), approver: id, pin}};
}

/** Shows who has signed in, and lets the next person do so. */
export function signInButton() {
  const element = button('', signIn, {id: 'sign-in', class: 'quiet', 'aria-haspopup': 'dialog'});
  const show = () => {
    element.hidden = !actsAsTablet() || people().length < 2;
    const person = signedIn();
    // Only a person's name may be shortened.
    fill(element, person ? h('bdi', {}, person.name) : t('Choose your name'));
  };
  onAuthor(show);
  onSession(show);
  setInterval(show, DAY_CHECK_MILLIS);
  show();
  return element;
}
