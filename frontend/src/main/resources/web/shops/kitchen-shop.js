// The owner's settings for the online shop: its link and QR code, web address, colour, logo and cover photo.

import {photoField} from '../photos/upload.js';
import {saving} from '../restaurants/kitchen-form.js';
import {get, put} from '../shared/api.js';
import {checkbox, field, fill, h, notice} from '../shared/dom.js';
import {copying, isThisMachine} from '../shared/link-box.js';
import {printButtons, qrCode, qrPath} from './kitchen-leaflet.js';

/** What the colour chooser shows until the owner has chosen: the colour of the pages. */
const usualColour = () => getComputedStyle(document.documentElement).getPropertyValue('--accent').trim();

export async function shopView({argument: id, leaving}) {
  const restaurant = `/v1/restaurants/${encodeURIComponent(id)}`;
  const [shop, profile, {opening}] = await Promise.all(['/shop', '/profile', ''].map(part => get(restaurant + part, {signal: leaving})));
  const about = {...profile, opening};
  const link = h('section', {class: 'panel editor', id: 'shop-link'}, linkOf(shop, about));
  const change = async (changes, key) => {
    const changed = await put(`${restaurant}/shop`, changes, {key});
    fill(link, linkOf(changed, about));
    return changed;
  };
  const photo = (part, label, hint) => photoField({
    restaurantId: id, label, hint,
    // The demo's drawing is not the owner's to remove.
    picture: shop[part]?.startsWith('/photos/') ? shop[part] : null,
    onChange: picture => change({[part]: picture ?? ''}),
  });
  return [
    h('h1', {}, 'Shop'), link,
    h('section', {class: 'panel editor', id: 'shop-pictures'}, h('h2', {}, 'Pictures'),
      photo('logo', 'Logo', 'A square picture works best. It is saved as soon as you choose it.'),
      h('div', {id: 'cover'}, photo('cover', 'Cover photo',
        'A wide photo of your food. It appears at the top of your shop, cropped as shown here on a screen of this size. It is also shown when someone shares your link.'))),
    colourForm(shop, change), addressForm(shop, change),
  ];
}

function linkOf(shop, about) {
  const link = field('Your shop link', {id: 'shop-url', readonly: true, value: shop.url, onfocus: () => link.input.select()});
  const [copy, said] = copying(link.input, 'link');
  return [
    h('h2', {}, 'Share your shop'), link,
    isThisMachine(new URL(shop.url).hostname) && notice('warn', h('p', {},
      'This link and its QR code only work on this computer. Before you print them, the public address must be entered in the office, under Settings.')),
    h('p', {class: 'actions'}, copy, h('a', {class: 'button', id: 'to-shop', href: `/r/${shop.address}`, target: '_blank'}, 'Open your shop'), said),
    qrCode(shop),
    h('p', {class: 'actions'}, printButtons(shop, about),
      h('a', {class: 'button quiet', href: qrPath(shop), download: `${shop.address}.svg`}, 'Download QR code')),
  ];
}

function colourForm(shop, change) {
  const own = checkbox('Use our own brand colour', {id: 'own-colour', checked: Boolean(shop.colour)});
  const colour = field('Colour', {id: 'colour', type: 'color', value: shop.colour ?? usualColour(), oninput: () => (own.input.checked = true)},
    'Buttons use this colour, with black or white text to keep them readable.');
  return saving({
    id: 'shop-colour', label: 'Save colour', fields: () => ({'/colour': colour}),
    read: () => ({colour: own.input.checked ? colour.input.value : ''}),
    save: async (wanted, key) => {
      await change(wanted, key);
      return 'Saved.';
    },
  }, h('h2', {}, 'Colour'), own, colour);
}

function addressForm(shop, change) {
  const address = field('Last part of your link', {id: 'shop-address', required: true, value: shop.address, autocomplete: 'off', autocapitalize: 'none', spellcheck: 'false'},
    'For example, nonnas-pizza. Links and QR codes with an old address will keep working.');
  return saving({
    id: 'address', label: 'Save address', fields: () => ({'/address': address}),
    read: () => ({address: address.input.value}),
    save: async (wanted, key) => {
      const changed = await change(wanted, key);
      address.input.value = changed.address;
      return `Saved. Your link is ${changed.url}`;
    },
  }, h('h2', {}, 'Web address'), address);
}
