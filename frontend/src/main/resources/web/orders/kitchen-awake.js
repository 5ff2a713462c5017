// Keeps the screen on, because a tablet that sleeps neither shows orders nor rings.

import {t} from '../shared/i18n.js';

/** Browsers have it only with https, and Safari since 16.4. */
const locks = navigator.wakeLock ?? null;

let isWanted = false;
let isAsking = false;
let lock = null;

/** Call it again after a tap, and when the page is visible again: browsers let go of a hidden page's lock, and Safari wants a tap first. */
export async function keepAwake(isOn) {
  isWanted = isOn;
  if (isWanted && !isHeld() && !isAsking && locks && !document.hidden) {
    isAsking = true;
    lock = await locks.request('screen').catch(() => null);
    isAsking = false;
  }
  if (!isWanted && isHeld()) {
    await lock.release();
  }
}

const isHeld = () => lock !== null && !lock.released;

/** Why the screen may go to sleep, and what helps, as a status's {text, more}. Undefined while it stays on. */
export function whySleeps() {
  const more = t('Set this device’s screen to stay on. Order alerts do not sound while it is asleep.');
  if (!locks) {
    return {text: window.isSecureContext ? t('This browser cannot keep the screen on.') : t('Without https, this page cannot keep the screen on.'), more};
  }
  // From iOS 16.4 to 18.3, an app on the home screen gets the lock, and the screen goes to sleep all the same.
  if (navigator.standalone === true) {
    return {text: more};
  }
  return isHeld() || (isAsking && lock === null) ? undefined : {text: t('The screen may go to sleep. Tap the page to keep it awake, or change a setting.'), more};
}
