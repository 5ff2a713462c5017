// @ts-check
// The kitchen's names for dishes and choices. The menu that the counter sells from is public, so it lacks them.

import {copyOf, getAndCopy} from '../shared/copies.js';
import {every} from '../shared/dom.js';
import {isAvailable} from '../shared/features.js';

/** @typedef {(itemId: string, choiceId?: string) => string | undefined} KitchenNames The name of a dish, or of one of its choices. */

const REFRESH_MILLIS = 60_000;

/** The counter is drawn anew after each sale, which is no reason to read them again. */
let readAt = 0;

/** @type {(dishes: Pick<Api<'KitchenDishes'>, 'items' | 'optionGroups'>) => KitchenNames} */
export function kitchenNamesIn({items, optionGroups = []}) {
  const dishes = new Map(items.map(dish => [dish.id, dish]));
  return (itemId, choiceId) => {
    const dish = dishes.get(itemId);
    const named = dish && choiceId
      ? [...dish.options, ...optionGroups.filter(({id}) => dish.optionGroupIds?.includes(id))].flatMap(({choices}) => choices).find(({id}) => id === choiceId) : dish;
    return named?.kitchenName ?? undefined;
  };
}

/**
 * No sale waits for the names. Until they arrive, the cook gets the menu's own.
 *
 * @param {string} restaurantId
 * @param {AbortSignal} leaving
 * @param {() => void} changed
 * @return {KitchenNames}
 */
export function followKitchenNames(restaurantId, leaving, changed) {
  const path = `/v1/restaurants/${encodeURIComponent(restaurantId)}/menu/items`;
  let names = kitchenNamesIn({items: []});
  /** @param {Api<'KitchenDishes'>} dishes */
  const learn = dishes => {
    names = kitchenNamesIn(dishes);
    changed();
  };
  const read = () => isAvailable('kitchenNames') && getAndCopy(path, {patience: 0}).then(dishes => ((readAt = Date.now()), learn(dishes)), () => {});
  copyOf(path).then(copy => {
    copy && learn(copy);
    (!copy || Math.abs(Date.now() - readAt) > REFRESH_MILLIS) && read();
  });
  every(REFRESH_MILLIS, read, leaving);
  return (itemId, choiceId) => names(itemId, choiceId);
}
