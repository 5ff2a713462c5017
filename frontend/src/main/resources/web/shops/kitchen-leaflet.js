// A shop's QR code, and the printable counter sign and leaflets that carry it.

import {printSheet} from '../printing/browser-printer.js';
import {button, h, parts} from '../shared/dom.js';
import {restaurantLines} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {hoursText} from '../shared/opening.js';
import {pictureUrl} from '../shared/picture.js';

const LEAFLETS_A_SHEET = 4;

export const qrPath = shop => `/r/${shop.address}/qr.svg`;

export const qrCode = shop => h('img', {class: 'qr', src: qrPath(shop), alt: t('QR code for {{url}}', {url: shop.url}), width: 192, height: 192});

/** @param about the restaurant's profile, with its `opening` */
export const printButtons = (shop, about) => [
  button(t('Print counter sign'), () => printCards(shop, about, 1), {id: 'print-counter'}),
  button(t('Print leaflets'), () => printCards(shop, about, LEAFLETS_A_SHEET), {id: 'print-leaflets'}),
];

async function printCards(shop, {name, address, postcode, phone, opening}, count) {
  const sheet = h('section', {class: count === 1 ? 'printout leaflets' : 'printout leaflets several'}, Array.from({length: count}, () => h('div', {},
    shop.cover && h('img', {class: 'cover', src: pictureUrl(shop.cover, 'large'), alt: ''}),
    shop.logo && h('img', {class: 'logo', src: pictureUrl(shop.logo, 'medium'), alt: ''}),
    h('h1', {}, h('bdi', {}, name)), h('p', {}, t('Scan to see our menu and order')), qrCode(shop),
    h('p', {}, shop.url.replace(/^https:\/\//, '')),
    phone && h('p', {}, h('strong', {}, phone)),
    address && h('p', {class: 'detail'}, parts(...restaurantLines(address, !address.includes(postcode) && postcode))),
    // A week without hours is written "closed".
    opening && opening.line !== 'closed' && h('p', {class: 'detail'}, hoursText(opening).split('\n').map(line => h('span', {}, line))))));
  sheet.style.setProperty('--band', shop.colour ?? 'transparent');
  // The browser prints only the pictures that have arrived. The link is on the sheet in any case.
  await Promise.allSettled([...sheet.querySelectorAll('img')].map(image => image.decode()));
  printSheet(sheet);
}
