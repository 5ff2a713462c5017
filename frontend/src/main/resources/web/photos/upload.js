// Uploads a photo to the front end, and provides the form field for choosing one.

import {ask, Problem} from '../shared/api.js';
import {button, field, fill, h} from '../shared/dom.js';
import {t} from '../shared/i18n.js';
import {pictureUrl} from '../shared/picture.js';

/** With these types, an iPhone turns its HEIC photos into JPEG when they are chosen. */
export const PICTURE_TYPES = 'image/jpeg,image/png,image/webp';

const MEGABYTES_MAX = 25;
/** The largest photo takes this long at 350 kbit/s. */
const SEND_MILLIS = 600_000;

/** Sends one file, and returns its picture, such as /photos/HASH. Throws a Problem that says what to do. */
export async function uploadPhoto(restaurantId, file) {
  if (file.size > MEGABYTES_MAX * 2 ** 20) {
    // The front end would say the same, but only after the phone has sent it all.
    throw new Problem('BODY_TOO_LARGE', t('The file is larger than {{size}} MB. Choose a smaller one.', {size: MEGABYTES_MAX}), {retryable: false});
  }
  // Otherwise a file that has been moved would look like a lost connection.
  await file.slice(0, 1).arrayBuffer().catch(() => {
    throw new Problem('UNREADABLE', t('This file cannot be opened. Save it on this device, and choose it again.'), {retryable: false});
  });
  const path = `/v1/restaurants/${encodeURIComponent(restaurantId)}/photos`;
  return (await ask(path, file, {millis: SEND_MILLIS})).picture;
}

/**
 * Shows a picture, and lets somebody add, replace or remove it. `element.picture` is the present one, or null, and
 * `element.settled` resolves when no file is on its way, to false if the last change has failed.
 *
 * @param onChange called with the new picture, or with null. If it throws, the field shows why and keeps the old one
 */
export function photoField({restaurantId, label, picture = null, onChange, hint = t('A JPEG, PNG or WebP picture.')}) {
  const chooser = field(label, {type: 'file', accept: PICTURE_TYPES}, hint);
  const preview = h('div', {class: 'photo-preview'});
  const status = h('p', {class: 'soft small', role: 'status'});
  const remove = button(t('Remove'), () => change(() => null, t('Removing…'), t('Removed.')).then(() => chooser.input.focus()),
    {class: 'quiet', 'aria-label': t('Remove: {{name}}', {name: label})});
  const element = h('div', {class: 'photo-field'}, chooser, preview, remove, status);
  element.input = chooser.input;
  element.say = chooser.say;
  element.settled = Promise.resolve(true);

  function show(shown) {
    element.picture = shown;
    remove.hidden = !shown;
    fill(preview, shown && h('img', {src: pictureUrl(shown, 'medium'), alt: t('Current image: {{name}}', {name: label}), height: 120}));
  }

  // One after the other, so that the last choice wins.
  const change = (find, doing, done) => (element.settled = element.settled.then(async () => {
    chooser.say('');
    status.textContent = doing;
    try {
      const next = await find();
      await onChange?.(next);
      show(next);
      status.textContent = done;
      return true;
    } catch (problem) {
      status.textContent = '';
      chooser.say(problem.message);
      return false;
    }
  }));

  chooser.input.addEventListener('change', () => {
    const [file] = chooser.input.files;
    // Emptied, so that the same file can be chosen again after a failure.
    chooser.input.value = '';
    if (file) {
      change(() => uploadPhoto(restaurantId, file), t('Uploading {{name}}…', {name: file.name}), t('{{name}} uploaded.', {name: file.name}));
    }
  });
  show(picture);
  return element;
}
