// @ts-check
// Opens a map. Leaflet is loaded only then, and the tile server learns of a visitor only then.

import {button, fill, h, notice} from '../shared/dom.js';
import {t} from '../shared/i18n.js';

/**
 * @typedef {InstanceType<Leaflet['Map']>} LeafletMap
 * @typedef {{L: Leaflet, map: LeafletMap}} Opened
 */

const SCRIPT = '/assets/leaflet/leaflet.js';
const SHEETS = ['/assets/leaflet/leaflet.css', '/assets/places/maps.css'];
const TILE_PIXELS = 256;
const TILE_MILLIS = 10_000;
const ZOOM_MAX = 19;
const TOWN_ZOOM = 13;

/** @type {Promise<Leaflet> | null} */
let loading = null;

/** @type {(element: HTMLElement) => Promise<unknown>} */
const added = element => new Promise((resolve, reject) => {
  element.addEventListener('load', resolve);
  element.addEventListener('error', () => reject(new Error(t('The map could not be loaded. Check your connection.'))));
  document.head.append(element);
});

function load() {
  // Leaflet tests the browser with this markup. Its controls and pop-ups write other markup, so the pages do not use them.
  const types = Reflect.get(window, 'trustedTypes');
  types?.defaultPolicy ?? types?.createPolicy('default', {
    createHTML: (/** @type {string} */ markup) => markup === '<svg/>' ? markup : null,
    createScriptURL: (/** @type {string} */ url) => url === SCRIPT ? url : null,
  });
  loading ??= Promise.all([...SHEETS.map(href => h('link', {rel: 'stylesheet', href})), h('script', {src: SCRIPT})].map(added))
    .then(() => Reflect.get(window, 'L'), problem => {
      loading = null;
      throw problem;
    });
  return loading;
}

/**
 * Fills an element with a map, which has no view yet. It has no streets without a tile server, but still shows zones and pins.
 *
 * @param {HTMLElement} element
 * @param {Api<'MapServices'>} services
 * @param {AbortSignal} leaving
 * @return {Promise<Opened>}
 */
export async function openMap(element, {tileUrl, tileCredit}, leaving) {
  const L = await load();
  const surface = h('div', {class: 'map-surface', role: 'application', 'aria-label': t('Map')});
  const said = h('div', {'aria-live': 'polite', class: 'map-said'});
  const credit = /OpenStreetMap/i.test(tileCredit ?? '') ? h('a', {href: 'https://www.openstreetmap.org/copyright', target: '_blank', rel: 'noopener'}, tileCredit) : tileCredit;
  fill(element, h('div', {class: 'map'}, surface,
    h('div', {class: 'map-zoom'}, button('+', () => map.zoomIn(), {'aria-label': t('Zoom in')}), button('−', () => map.zoomOut(), {'aria-label': t('Zoom out')})),
    tileUrl ? h('p', {class: 'map-credit'}, credit) : null), said);
  const map = L.map(surface, {zoomControl: false, attributionControl: false, doubleClickZoom: false, maxZoom: ZOOM_MAX, minZoom: 1});
  // The view may not be on the page yet, and a tablet can be turned.
  const sizes = new ResizeObserver(() => map.invalidateSize());
  sizes.observe(surface);
  leaving.addEventListener('abort', () => (sizes.disconnect(), map.remove()), {once: true});
  if (tileUrl) {
    tiles(L, tileUrl).addTo(map)
      .on('tileerror', () => said.firstChild ?? fill(said, notice('warn', h('p', {}, t('The streets of the map could not be loaded.')))))
      .on('tileload', () => fill(said));
  }
  return {L, map};
}

/**
 * Tiles are fetched and drawn, so that the content policy need not allow pictures from other sites.
 *
 * @param {Leaflet} L
 * @param {string} template
 */
const tiles = (L, template) => Object.assign(L.gridLayer({maxZoom: ZOOM_MAX, updateWhenIdle: true}), {
  /** @type {(at: {x: number, y: number, z: number}, done: (error?: Error, tile?: HTMLElement) => void) => HTMLElement} */
  createTile({x, y, z}, done) {
    const canvas = h('canvas', {width: TILE_PIXELS, height: TILE_PIXELS});
    const late = new AbortController();
    setTimeout(() => late.abort(), TILE_MILLIS);
    // OpenStreetMap blocks requests that name no site.
    fetch(L.Util.template(template, {x, y, z, s: 'a', r: ''}), {referrerPolicy: 'origin', credentials: 'omit', signal: late.signal})
      .then(response => response.ok ? response.blob() : Promise.reject(new Error(response.statusText)))
      .then(picture => createImageBitmap(picture))
      .then(picture => {
        canvas.getContext('2d').drawImage(picture, 0, 0, TILE_PIXELS, TILE_PIXELS);
        done(undefined, canvas);
      }, problem => done(problem, canvas));
    return canvas;
  },
});

/**
 * A marker that a finger can drag. Its class in maps.css gives it its look.
 *
 * @type {(opened: Opened, at: [number, number], kind: string, title: string) => ReturnType<Leaflet['marker']>}
 */
export const handle = ({L}, at, kind, title) =>
  L.marker(at, {draggable: true, keyboard: false, title, icon: L.divIcon({html: h('span'), className: `map-handle ${kind}`, iconSize: [44, 44]})});

/** @type {(opened: Opened, centre: Api<'Position'> | null) => void} Without a centre, it shows the world. */
export const showTown = ({map}, centre) => void map.setView(centre ? [centre.latitude, centre.longitude] : [30, 0], centre ? TOWN_ZOOM : 1, {animate: false});
