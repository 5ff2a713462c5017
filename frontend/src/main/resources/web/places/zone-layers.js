// @ts-check
// Draws delivery zones on a map, and lists their fees.

import {h} from '../shared/dom.js';
import {money} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {nearest} from './position.js';

/**
 * @typedef {import('./leaflet.js').Opened} Opened
 * @typedef {import('./geojson.js').Outline} Outline
 */

/** From the palette of Okabe and Ito, whose colours differ also for the colour-blind. */
const COLOURS = ['#0072b2', '#d55e00', '#009e73', '#cc79a7', '#e69f00', '#56b4e9'];

/** @param {number} index */
export const colourOf = index => COLOURS[index % COLOURS.length];

/** @type {(pair: number[], centre: Api<'Position'>) => [number, number]} From GeoJSON's order to Leaflet's. */
export const latLngOf = ([longitude, latitude], centre) => [latitude, nearest(longitude, centre.longitude)];

/** @type {(geometry: Outline['geometry']) => number[][][][]} */
export const polygonsOf = ({type, coordinates}) => /** @type {any} */ (type === 'Polygon' ? [coordinates] : coordinates);

/**
 * A tap on a zone also reaches the map.
 *
 * @param {Opened} opened
 * @param {Outline[]} zones
 * @param {Api<'Position'>} centre
 * @param {{chosen: Outline | null, choose: (zone: Outline) => unknown}} [editing]
 */
export function zoneLayers({L}, zones, centre, editing) {
  const layers = zones.map((zone, index) => {
    const style = {color: colourOf(index), weight: zone === editing?.chosen ? 4 : 2, fillOpacity: 0.15, interactive: Boolean(editing)};
    return zone.radiusMetres ? L.circle(latLngOf(/** @type {number[]} */ (zone.geometry.coordinates), centre), {...style, radius: zone.radiusMetres})
      : L.polygon(polygonsOf(zone.geometry).map(rings => rings.map(ring => ring.map(pair => latLngOf(pair, centre)))), style);
  });
  layers.forEach((layer, index) => layer.on('click', () => editing?.choose(zones[index])));
  // The first zone wins, so it lies on top.
  return L.featureGroup(layers.reverse());
}

/** @param {Api<'DeliveryZone'>[]} zones */
export const zoneList = zones => h('ul', {class: 'plain small zone-fees'}, zones.map(({name, feePence, minimumOrderPence}, index) => {
  const item = h('li', {}, h('bdi', {}, name), ' · ', t('Delivery {{fee}}', {fee: money(feePence)}),
    minimumOrderPence > 0 && [', ', t('minimum order {{amount}}', {amount: money(minimumOrderPence)})]);
  item.style.setProperty('--zone', colourOf(index));
  return item;
}));
