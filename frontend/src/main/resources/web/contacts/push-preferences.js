// This device's notification preferences. Each is {purpose, restaurantId}, plus the area for a courier, in the form the API
// takes.

import {account, get, onSession, post, remove} from '../shared/api.js';
import {forget, read, write} from '../shared/store.js';
import {isAllowed, subscribe, unsubscribe} from './push-browser.js';

const SCOPES = {CUSTOMER: '/', KITCHEN: '/kitchen', COURIER: '/courier'};
/** Somebody waits at the button. */
const BRIEFLY = {patience: 5_000};

/** [{wish, id, accountId}], where id is that of the subscription in the cluster. */
const kept = () => read('push', []);
const isSame = (one, other) => one.purpose === other.purpose && one.restaurantId === other.restaurantId;
const keptFor = wish => kept().find(each => isSame(each.wish, wish));
const others = wish => kept().filter(each => !isSame(each.wish, wish));
const isAnothers = ({accountId}) => Boolean(accountId && account()) && accountId !== account().id;

let last = Promise.resolve();

/** One change after the other, so that a slow renewal cannot undo a later switching off. */
function inTurn(work) {
  const result = last.then(work);
  last = result.catch(() => {});
  return result;
}

export const isOn = wish => isAllowed() && Boolean(keptFor(wish)) && !isAnothers(keptFor(wish));

export const switchOn = wish => inTurn(() => send(wish));

/** One side is enough: either the cluster sends nothing more, or the browser takes nothing more. */
export const switchOff = wish => inTurn(async () => {
  const isLast = others(wish).every(each => each.wish.purpose !== wish.purpose);
  const hasLeft = isLast && await unsubscribe(SCOPES[wish.purpose]).then(() => true, () => false);
  await drop(keptFor(wish)?.id).catch(problem => hasLeft || Promise.reject(problem));
  write('push', others(wish));
});

/**
 * Sends a wish again if it is on, and those for the other kitchens. The session, the courier's area, the cluster's key
 * or the browser's subscription may have changed. If nothing has, the cluster writes nothing.
 */
export const renew = wish => inTurn(async () => {
  if (isOn(wish)) {
    await send(wish);
  }
  for (const {wish: other} of others(wish).filter(each => each.wish.purpose === wish.purpose && isOn(each.wish))) {
    // Its own page says what is wrong.
    await send(other).catch(() => {});
  }
});

/** The cluster ends subscriptions with their session, so a new session has to send them all again. */
export const renewAll = () => inTurn(async () => {
  for (const {wish} of kept().filter(each => isOn(each.wish))) {
    // Its own page sends it again when it opens, and says what is wrong.
    await send(wish).catch(() => {});
  }
});

async function send(wish) {
  const accountId = account()?.id;
  const {applicationServerKey} = await get('/v1/push-key', BRIEFLY);
  const {endpoint, keys: {p256dh, auth}} = await subscribe(SCOPES[wish.purpose], applicationServerKey);
  const {id} = await post('/v1/push-subscriptions', {endpoint, p256dh, auth, ...wish}, BRIEFLY);
  const before = keptFor(wish)?.id;
  write('push', [...others(wish), {wish, id, accountId}]);
  if (before !== id) {
    // If this fails, the push service ends the old one at the next message.
    await drop(before).catch(() => {});
  }
}

const drop = async id => id && remove(`/v1/push-subscriptions/${encodeURIComponent(id)}`, BRIEFLY);

/** The cluster ends an account's subscriptions with its session, but a logout may not have reached it. */
const endAll = () => inTurn(async () => {
  const purposes = new Set(kept().map(each => each.wish.purpose));
  forget('push');
  await Promise.allSettled([...purposes].map(purpose => unsubscribe(SCOPES[purpose])));
});

const endThoseOfOthers = () => kept().some(isAnothers) && endAll();

// A session that has only expired ends nothing: a tablet that has slept all night must still hear of the first order.
onSession((me, why) => !me && why === '' ? endAll() : endThoseOfOthers());
endThoseOfOthers();
