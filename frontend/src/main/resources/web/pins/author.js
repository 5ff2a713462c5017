// @ts-check
// Knows who works at a paired tablet, so that each tap has an author.

import {account, actsAsTablet} from '../shared/api.js';
import {today} from '../shared/opening.js';
import {forget, onChange, read, write} from '../shared/store.js';

/** @typedef {Api<'TabletPerson'>} Person */

/** @type {Set<() => void>} */
const listeners = new Set();
const tell = () => listeners.forEach(listener => listener());
onChange(['signed-in', 'tablet-people'], tell);

/** @param {() => void} listener is called when another person, or nobody, has signed in */
export const onAuthor = listener => listeners.add(listener);

/** @type {() => Person[]} The owner, managers and cooks, as the server last named them. */
export const people = () => read('tablet-people') ?? [];

/** @param {Person[]} all */
export function setPeople(all) {
  const before = signedIn();
  const pinCheck = all.find(person => person.id === before?.id)?.pinCheck;
  // Whoever has signed in without the new PIN may be somebody else.
  pinCheck !== undefined && pinCheck !== before?.pinCheck && forget('signed-in');
  write('tablet-people', all);
  tell();
}

/** @return {Person | undefined} Signing in lasts for the day. The only person of a shop never has to. */
export function signedIn() {
  const {id, day} = read('signed-in') ?? {};
  return people().length === 1 ? people()[0] : people().find(person => person.id === id && day === today());
}

/** @param {Person | null} person */
export function setSignedIn(person) {
  person ? write('signed-in', {id: person.id, day: today()}) : forget('signed-in');
  tell();
}

/** @type {() => string | undefined} The account that is logged in, or else who has signed in, or else the tablet. */
export const authorId = () => (actsAsTablet() && signedIn()?.id) || account()?.id;

/** Nobody could act in a colleague's name then, so a name needs no PIN (T9). */
export const worksAlone = () => people().length < 2;

/** @type {(order: Pick<Api<'Order'>, 'payment'>) => boolean} */
export const isOwnSale = ({payment}) => payment?.door?.soldBy === authorId();
