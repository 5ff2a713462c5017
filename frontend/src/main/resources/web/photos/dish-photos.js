// Reads and changes which dish has which picture.

import {get, put, remove} from '../shared/api.js';

const pathOf = restaurantId => `/v1/restaurants/${encodeURIComponent(restaurantId)}`;

/** A map from the ids of dishes to their pictures. */
export const picturesOf = async (restaurantId, signal) =>
  new Map(Object.entries((await get(`${pathOf(restaurantId)}/shop`, {signal})).pictures ?? {}));

/** Null for a drawing, which stands in for a photo and cannot be removed. */
export const photoOrNull = picture => picture?.startsWith('/photos/') ? picture : null;

/** Null removes the photo. */
export function setDishPhoto(restaurantId, dishId, picture) {
  const path = `${pathOf(restaurantId)}/menu/items/${encodeURIComponent(dishId)}/photo`;
  return picture ? put(path, {picture}) : remove(path);
}
