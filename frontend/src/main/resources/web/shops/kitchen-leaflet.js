// A shop's QR code, and the sheets to print it on.

import {printSheet} from '../orders/kitchen-print.js';
import {button, h} from '../shared/dom.js';
import {pictureUrl} from '../shared/picture.js';

const LEAFLETS_A_SHEET = 4;

export const qrPath = shop => `/r/${shop.address}/qr.svg`;

export const qrCode = shop => h('img', {class: 'qr', src: qrPath(shop), alt: `QR code of ${shop.url}`, width: 192, height: 192});

export const printButtons = (shop, name) => [
  button('Print for the counter', () => printCards(shop, name, 1), {id: 'print-counter'}),
  button('Print leaflets', () => printCards(shop, name, LEAFLETS_A_SHEET), {id: 'print-leaflets'}),
];

async function printCards(shop, name, count) {
  const sheet = h('section', {class: count === 1 ? 'sheet leaflets' : 'sheet leaflets several'}, Array.from({length: count}, () => h('div', {},
    shop.logo && h('img', {class: 'logo', src: pictureUrl(shop.logo, 'medium'), alt: ''}),
    h('h1', {}, h('bdi', {}, name)), h('p', {}, 'Scan to see our menu and order'), qrCode(shop),
    h('p', {}, shop.url.replace(/^https:\/\//, '')))));
  // The browser prints only the pictures that have arrived. The link is on the sheet in any case.
  await Promise.allSettled([...sheet.querySelectorAll('img')].map(image => image.decode()));
  printSheet(sheet);
}
