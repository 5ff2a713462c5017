// Keeps the new-order alarm working, and reports when it may not: the sound is blocked, the connection is down, or the screen may
// go to sleep.

import {when} from '../shared/format.js';
import {read, write} from '../shared/store.js';
import {report} from '../status/status-line.js';
import {keepAwake, whySleeps} from './kitchen-awake.js';
import {canRing, checkSound, obeysSilentMode, playTones, startSound} from './kitchen-sound.js';
import {onOrders} from './kitchen-watch.js';

const SECOND_MILLIS = 1_000;
/** What browsers take for a person's consent. For a finger, pointerdown is not among them. */
const BY_HAND = ['click', 'touchend', 'keydown'];

/** A server that no kitchen reaches has alerted the owner by then. */
const PARTIAL_WARNING_MILLIS = 120_000;

let watched = null;

/** True or false; null until somebody has chosen. */
const choice = () => read('alarm');

/** Rings once, unless the page is to stay silent. */
export function ring() {
  if (choice() === true) {
    // A sound that another app has interrupted may come back without a tap.
    canRing() ? playTones() : startSound(false);
  }
}

export function startReadiness() {
  const show = () => report({
    stream: watched ? {state: watched.state, isRecent: Date.now() - watched.since < PARTIAL_WARNING_MILLIS,
      completeAt: watched.state === 'waiting' && watched.at ? when(new Date(watched.at).toISOString()) : undefined} : undefined,
    sound: watched?.orders ? {isOn: choice(), isBlocked: !canRing(), mayBeMuted: obeysSilentMode(), turn} : undefined,
    sleeps: watched?.orders ? whySleeps() : undefined,
  });
  const turn = isOn => {
    write('alarm', isOn);
    if (isOn) {
      startSound(true).then(() => (playTones(), show()));
      askToNotify();
    } else {
      show();
    }
  };
  const prepare = isByHand => {
    keepAwake(watched !== null);
    if (watched && choice() === true) {
      startSound(isByHand);
    }
  };
  // These leave the page as it is: nothing may move between a touch and its click.
  BY_HAND.forEach(name => window.addEventListener(name, () => prepare(true), {passive: true}));
  document.addEventListener('visibilitychange', () => document.hidden || prepare(false));
  onOrders(now => {
    const isOther = now?.id !== watched?.id;
    watched = now;
    isOther && prepare(false);
    show();
  });
  setInterval(() => {
    checkSound();
    show();
  }, SECOND_MILLIS);
}

function askToNotify() {
  const Notice = window.Notification ?? null;
  if (Notice?.permission === 'default') {
    Notice.requestPermission();
  }
}
