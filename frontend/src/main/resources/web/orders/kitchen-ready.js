// Keeps the new-order alarm working, and warns when it may not: the sound is blocked, the connection is down, or the screen may
// go to sleep.

import {button, fill, h} from '../shared/dom.js';
import {t} from '../shared/i18n.js';
import {read, write} from '../shared/store.js';
import {keepAwake, whySleeps} from './kitchen-awake.js';
import {canRing, checkSound, obeysSilentMode, playTones, startSound} from './kitchen-sound.js';
import {onOrders} from './kitchen-watch.js';

const SECOND_MILLIS = 1_000;
/** What browsers take for a person's consent. For a finger, pointerdown is not among them. */
const BY_HAND = ['click', 'touchend', 'keydown'];

/** A server that no kitchen reaches has alerted the owner by then, and a dead one must not leave a warning for ever. */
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

/**
 * @param settings gets the switch for the sound
 * @param warning gets the reason why the page cannot ring
 */
export function startReadiness(settings, warning) {
  const sleeps = h('p', {id: 'sleeps', role: 'status'});
  const asking = h('div');
  fill(settings, sleeps, asking);
  let shown = '';
  const show = () => {
    const now = {isWorking: Boolean(watched?.orders), choice: choice(), obstacle: obstacle(), sleeps: whySleeps()};
    if (shown !== JSON.stringify(now)) {
      shown = JSON.stringify(now);
      settings.hidden = !now.isWorking;
      sleeps.textContent = now.sleeps;
      fill(asking, soundSwitch(now, decide));
      fill(warning, now.obstacle && h('p', {class: 'calling cannot', id: 'silent'}, OBSTACLES[now.obstacle], ' ',
        now.obstacle === 'sound' && decide(true, t('Turn sound on'), {class: 'main', id: 'sound-on'})));
    }
  };
  const decide = (isOn, text, attributes) => button(text, () => {
    write('alarm', isOn);
    if (isOn) {
      startSound(true).then(() => (playTones(), show()));
      askToNotify();
    } else {
      show();
    }
  }, attributes);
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

const OBSTACLES = {
  waiting: t('Order alerts are not working: this page is not receiving orders. Reconnecting…'),
  partial: t('New orders may be missing: this page cannot reach one of the servers.'),
  refused: t('Order alerts are not working: this page could not load your orders. Open “Orders” to see why.'),
  sound: t('Order alerts are not working: the browser is blocking the sound.'),
};

/** One of OBSTACLES, or null. */
function obstacle() {
  if (watched?.state in OBSTACLES && watched.state !== 'partial') {
    return watched.state;
  }
  if (watched?.orders && choice() === true && !canRing()) {
    return 'sound';
  }
  return watched?.state === 'partial' && Date.now() - watched.since < PARTIAL_WARNING_MILLIS ? 'partial' : null;
}

/** Asks once whether it may ring. Afterwards a small button changes the answer. */
function soundSwitch(now, decide) {
  if (now.choice === null) {
    return h('p', {class: 'calling'}, t('Play a sound for new orders until someone responds?'), ' ',
      h('span', {class: 'answers'}, decide(true, t('Turn sound on'), {class: 'main', id: 'ring'}), ' ', decide(false, t('Keep sound off'), {class: 'quiet'})));
  }
  const state = !now.choice ? t('Sound is off.') : now.obstacle && now.obstacle !== 'partial' ? t('Alerts are not working.') : t('Sound is on.');
  return h('p', {class: 'soft small'}, h('span', {id: 'sound'}, state), ' ',
    now.choice && obeysSilentMode() && [h('span', {id: 'silent-mode'}, t('Turn off this device’s silent mode, which mutes the alarm.')), ' '],
    decide(!now.choice, now.choice ? t('Turn sound off') : t('Turn sound on'), {class: 'quiet tiny', id: 'sound-switch'}));
}

function askToNotify() {
  const Notice = window.Notification ?? null;
  if (Notice?.permission === 'default') {
    Notice.requestPermission();
  }
}
