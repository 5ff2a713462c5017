// Shows a photo or a drawing.

import {h} from './dom.js';

/** Width and height that hold a picture's place until it has loaded. A style may give it others. */
const PLACES = {small: [96, 96], medium: [720, 480], large: [1440, 960]};
const BLANK = 'data:image/svg+xml,%3Csvg xmlns="http://www.w3.org/2000/svg"/%3E';

/** The address of a picture in the size small, medium or large. Drawings have no sizes. */
export const pictureUrl = (path, size) => path.startsWith('/photos/') ? `${path}/${size}` : path;

/** A picture that loads when it comes near the screen; null without a path. One that fails leaves a plain tile. */
export function picture(path, size, alt = '') {
  if (!path) {
    return null;
  }
  const [width, height] = PLACES[size];
  const image = h('img', {class: 'picture', loading: 'lazy', decoding: 'async', width, height, alt, src: pictureUrl(path, size)});
  image.addEventListener('error', () => image.setAttribute('src', BLANK), {once: true});
  return image;
}
