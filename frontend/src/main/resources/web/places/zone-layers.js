// @ts-check
// Draws delivery zones on a map.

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
 * Taps pass through the zones to the map.
 *
 * @param {Opened} opened
 * @param {Outline[]} zones
 * @param {Api<'Position'>} centre
 * @param {Outline | null} [chosen]
 */
export function zoneLayers({L}, zones, centre, chosen) {
  const layers = zones.map((zone, index) => {
    const style = {color: colourOf(index), weight: zone === chosen ? 4 : 2, fillOpacity: 0.15, interactive: false};
    return zone.radiusMetres ? L.circle(latLngOf(/** @type {number[]} */ (zone.geometry.coordinates), centre), {...style, radius: zone.radiusMetres})
      : L.polygon(polygonsOf(zone.geometry).map(rings => rings.map(ring => ring.map(pair => latLngOf(pair, centre)))), style);
  });
  // The first zone wins, so it lies on top.
  return L.featureGroup(layers.reverse());
}
