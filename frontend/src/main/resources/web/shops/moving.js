// @ts-check
// The checklist for a restaurant that moves here from another service. Nothing is stored: a tick comes from the restaurant's data.

import {printerSettings} from '../printing/printer.js';
import {unratedDishes} from '../restaurants/kitchen-vat.js';
import {get} from '../shared/api.js';
import {h} from '../shared/dom.js';
import {t} from '../shared/i18n.js';
import {address} from '../shared/router.js';
import {tax} from '../shared/tax-name.js';

/** @typedef {{name: string, label: string, href: string, text: string, isDone?: boolean}} Item */

/** @param {{argument: string, leaving: AbortSignal}} context */
export const movingView = async ({argument: id, leaving}) => [h('h1', {}, t('Moving here')), await movingChecklist(id, leaving)];

/**
 * @param {string} id of the restaurant
 * @param {AbortSignal} signal
 */
export async function movingChecklist(id, signal) {
  const items = [...await checkedItems(id, signal), ...uncheckedItems(id)];
  return h('section', {class: 'panel editor', id: 'moving'}, h('h2', {}, t('Checklist for moving')),
    h('p', {class: 'soft'}, t('Grapevine marks a step as done when it can see that. It cannot see the last three.')),
    h('ol', {}, items.map(row)));
}

/** @param {string} id of the restaurant */
export const toChecklist = id => h('p', {}, h('a', {href: address('moving', id), id: 'to-moving'}, t('Moving from another service? See the checklist.')));

/** @type {(view: string, id: string) => string} */
const inKitchen = (view, id) => `/kitchen${address(view, id)}`;

/** @type {(id: string, signal: AbortSignal) => Promise<Item[]>} */
async function checkedItems(id, signal) {
  const [menu, shop, vat] = await Promise.all(['menu/items', 'shop', 'vat'].map(part => get(`/v1/restaurants/${encodeURIComponent(id)}/${part}`, {signal})));
  /** @type {{id: string}[]} */
  const dishes = menu.items;
  const total = dishes.length;
  // The demo's drawings are no photos.
  const number = dishes.filter(dish => shop.pictures[dish.id]?.startsWith('/photos/')).length;
  const hasRates = total > 0 && Boolean(vat.number || vat.added) && (await unratedDishes(id, vat, signal)).length === 0;
  return [
    {name: 'menu', label: t('Import your menu'), href: inKitchen('file', id), isDone: total > 0,
      text: t('Dishes so far: {{total}}. Compare them and their prices with your old menu.', {total})},
    {name: 'photos', label: t('Add your photos'), href: inKitchen('photos', id), isDone: total > 0 && number === total,
      text: t('Dishes with a photo: {{number}} of {{total}}. An import brings no photos.', {number, total})},
    {name: 'tax', label: t('Set {{tax}} rates', {tax}), href: inKitchen('vat', id), isDone: hasRates,
      text: hasRates ? t('Every dish has a rate.') : t('If you charge {{tax}}, set it up for every dish before the first order.', {tax})},
    {name: 'printer', label: t('Connect your printer'), href: inKitchen('printer', id), isDone: printerSettings().way !== 'none',
      text: t('Do this on the device that prints, and print a test. Only that device shows this step as done.')},
  ];
}

/** @type {(id: string) => Item[]} */
const uncheckedItems = id => [
  {name: 'button', label: t('Replace the button on your website'), href: inKitchen('shop', id),
    text: t('Paste the HTML code of your new button in place of the old one.')},
  {name: 'google', label: t('Change your link on Google'), href: 'https://business.google.com/',
    text: t('In your Business Profile, add your shop link for food orders, and remove your old provider.')},
  {name: 'export', label: t('Save your data from GloriaFood'), href: 'https://www.gloriafood.com/',
    text: t('GloriaFood is said to be closing. While you can, export your clients and orders, save your photos, and note your hours, delivery zones and promotions.')},
];

/** @param {Item} item */
const row = ({name, label, href, text, isDone}) => h('li', {'data-step': name},
  h('p', {}, h('a', {href, target: href.startsWith(`${location.pathname}#`) ? null : '_blank', rel: 'noreferrer'}, label),
    isDone && [' ', h('strong', {'data-icon': 'check'}, t('Done'))], h('br'), h('span', {class: 'soft small'}, text)));
