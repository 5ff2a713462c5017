// The logged-in account's current permissions, which can change during a session. Pages use them to hide actions that the API
// would reject.

import {account, actsAsTablet, tablet} from './api.js';
import {getAndCopy, getOrCopy} from './copies.js';

const NONE = {accountId: null, restaurants: [], jobs: new Map(), permissions: new Map(), deliversForAll: false, secondFactorMissingAt: []};
const listeners = new Set();
let known = NONE;
let asked = 0;
let answered = 0;

/** A tablet's rights never change, so it needs no connection to know them (T1). */
const ofTablet = ({restaurantId}) => ({...NONE, jobs: new Map([[restaurantId, 'COOK']]), permissions: new Map([[restaurantId, ['COOK']]])});

const mine = () => actsAsTablet() ? ofTablet(tablet()) : known.accountId === account()?.id ? known : NONE;

/** Asks what the account may do, and tells the listeners if that has changed. Without a connection, the last answer holds. */
export async function askRights(read = getOrCopy) {
  if (actsAsTablet()) {
    return;
  }
  const turn = ++asked;
  const me = await read('/v1/sessions');
  if (turn < answered || !me.account || actsAsTablet()) {
    return;
  }
  answered = turn;
  const before = mine();
  const {restaurants, jobs, permissions, deliversForAll, secondFactorMissingAt = []} = me;
  known = {accountId: me.account.id, restaurants, jobs: new Map(Object.entries(jobs)), permissions: new Map(Object.entries(permissions)),
    deliversForAll, secondFactorMissingAt, text: JSON.stringify([restaurants, jobs, deliversForAll, secondFactorMissingAt])};
  if (before !== NONE && before.text !== known.text) {
    listeners.forEach(listener => listener());
  }
}

/** Asks unless the rights are known. The functions below say no until then. */
export const knowRights = () => mine() === NONE ? askRights() : Promise.resolve();

/**
 * For a stream that has opened or was refused. A front end ends a stream when its user's rights change, so no page has to poll.
 * If this gets no answer, the stream has failed too, and it is called again.
 */
export const recheckRights = () => askRights(getAndCopy).catch(() => {});

export function onRights(listener) {
  listeners.add(listener);
}

/** MANAGER, COOK or DRIVER; undefined for somebody who has no job there. */
export const jobAt = id => mine().jobs.get(id);

/** Whether the account is a manager there, but has only a cook's job until it turns on a second factor. */
export const lacksSecondFactorAt = id => mine().secondFactorMissingAt.includes(id);

/** The job that the owner gave the account, which is the one to show. */
export const givenJobAt = id => lacksSecondFactorAt(id) ? 'MANAGER' : jobAt(id);

const mayAsInsider = (permission, id) => mine().restaurants.includes(id) || (mine().permissions.get(id) ?? []).includes(permission);

/** @param permission COOK, MANAGE or OWN */
export const may = (permission, id) => account()?.role === 'OPERATOR' || mayAsInsider(permission, id);

/** A paired tablet asks for a manager's PIN. */
export const mayRefund = id => actsAsTablet() || may('MANAGE', id);

/** Whether the account answers this restaurant's orders. Operators of other restaurants only watch. */
export const cooksAt = id => mayAsInsider('COOK', id);

/** The ids of the restaurants in whose kitchens the account works. */
export const kitchens = () => [...new Set([...mine().restaurants, ...mine().jobs.keys()])].filter(cooksAt);

/** The ids of the restaurants whose own driver the account is. */
export const drivesFor = () => [...mine().jobs.keys()].filter(id => jobAt(id) === 'DRIVER');

export const deliversForAll = () => mine().deliversForAll;
