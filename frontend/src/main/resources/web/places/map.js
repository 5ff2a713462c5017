// Links that open an address in the phone's map app.

import {h} from '../shared/dom.js';

/** Android asks which app to open. iPhones do not know such links, but open Apple's own in their app. */
function href(place) {
  const text = encodeURIComponent(place);
  if (/Android/.test(navigator.userAgent)) {
    return `geo:0,0?q=${text}`;
  }
  return /iPhone|iPad|Macintosh/.test(navigator.userAgent) ? `https://maps.apple.com/?q=${text}`
    : `https://www.openstreetmap.org/search?query=${text}`;
}

/** @param place what the map app looks for, if that is not the text: an address or coordinates */
export const mapLink = (text, place = text) =>
  h('a', {href: href(place), target: '_blank', rel: 'noopener noreferrer'}, h('bdi', {}, text));
