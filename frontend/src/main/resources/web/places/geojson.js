// @ts-check
// Reads delivery zones from a GeoJSON file. The server checks their geometry.

import {t} from '../shared/i18n.js';

/** @typedef {Pick<Api<'DeliveryZone'>, 'name' | 'geometry' | 'radiusMetres'>} Outline */

/** Such as "name", "NAME", "zone_name" and "Gemeinde_name". The first pattern that a property matches wins. */
const NAME_KEYS = [/^(name|title|label|nom|naam|nombre)$/i, /name|naam|nombre|^nom/i, /zone|district|bezirk|wijk|barrio/i];
const TYPES = ['FeatureCollection', 'Feature', 'GeometryCollection', 'Point', 'Polygon', 'MultiPolygon'];
const NAME_CHARS_MAX = 100;

/** @type {(bytes: Uint8Array) => string} GeoJSON is UTF-8, but editors on Windows also save these. */
function decoded(bytes) {
  const utf16 = bytes[0] === 0xff || bytes[1] === 0 ? 'utf-16le' : (bytes[0] === 0xfe || bytes[0] === 0) && 'utf-16be';
  try {
    return new TextDecoder(utf16 || 'utf-8', {fatal: true}).decode(bytes);
  } catch {
    return new TextDecoder('windows-1252').decode(bytes);
  }
}

/** @type {(node: any) => string | undefined} A file that was written by hand may have "polygon". */
const typeOf = node => TYPES.find(type => type.toLowerCase() === String(node?.type).normalize('NFKC').replace(/\W/g, '').toLowerCase());

/** @type {(node: any, properties?: object) => {geometry: any, properties: Record<string, unknown>}[]} */
const featuresOf = (node, properties = {}) => Array.isArray(node) ? node.flatMap(each => featuresOf(each, properties))
  : typeOf(node) === 'FeatureCollection' ? featuresOf(node.features)
    : typeOf(node) === 'Feature' ? featuresOf(node.geometry, node.properties ?? {})
      : typeOf(node) === 'GeometryCollection' ? featuresOf(node.geometries, properties) : [{geometry: node, properties: {...properties}}];

/** @type {(value: any) => any} Six decimals are 11 cm, and an altitude is of no use. */
const rounded = value => Array.isArray(value) ? (Array.isArray(value[0]) ? value : value.slice(0, 2)).map(rounded)
  : /^-?\d/.test(value) && Number.isFinite(Number(value)) ? Number(Number(value).toFixed(6)) : value;

/** @type {(properties: Record<string, unknown>) => string} */
function nameIn(properties) {
  const texts = Object.entries(properties).filter(([, value]) => ['string', 'number'].includes(typeof value) && String(value).trim() !== '');
  const [, name = ''] = NAME_KEYS.map(pattern => texts.find(([key]) => pattern.test(key))).find(Boolean) ?? [];
  return String(name).trim().slice(0, NAME_CHARS_MAX);
}

/**
 * A polygon is a shape, and a point with the property "radius" in metres is a circle. Fails with a sentence for the owner.
 *
 * @param {Uint8Array} bytes
 * @return {{outlines: Outline[], skipped: number}} an outline's name is empty if the file has none
 */
export function readGeoJson(bytes) {
  const text = decoded(bytes).trim();
  let features;
  try {
    features = featuresOf(JSON.parse(text));
  } catch (problem) {
    throw new Error(/^(<|PK)/.test(text) ? t('This looks like a KML, KMZ or ZIP file. Convert it to GeoJSON first.')
      : t('This file is not valid GeoJSON: {{cause}}', {cause: /** @type {Error} */ (problem).message}));
  }
  const outlines = features.flatMap(({geometry, properties}) => {
    const type = /** @type {Outline['geometry']['type']} */ (typeOf(geometry));
    const radiusMetres = type === 'Point' ? Math.round(Number(properties.radius)) : undefined;
    return ['Polygon', 'MultiPolygon'].includes(type) || radiusMetres
      ? [{name: nameIn(properties), geometry: {type, coordinates: rounded(geometry.coordinates)}, radiusMetres}] : [];
  });
  if (outlines.length === 0) {
    throw new Error(t('This file has no polygons. Lines and single points cannot be zones.'));
  }
  return {outlines, skipped: features.length - outlines.length};
}
