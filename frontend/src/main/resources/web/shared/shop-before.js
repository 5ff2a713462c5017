// Remembers the shop that this tab showed last, so that other pages can lead back to it.

import {read, write} from './store.js';

/** The shop that this tab showed last, as {id, name, colour}; null if there was none. It outlasts a reload, and the visit to a payment page. */
export const shopBefore = () => read('shop');

export const rememberShop = ({id, name}, {colour}) => write('shop', {id, name, colour});
