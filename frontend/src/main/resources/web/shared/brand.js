// Gives a page outside the shop a restaurant's name, logo, colour and legal links. The page must load customer-first.js.

import {get} from './api.js';
import {fill, h} from './dom.js';
import {linkInFooter} from './legal-links.js';
import {pictureUrl} from './picture.js';

const link = document.querySelector('.bar .name');
const colour = document.body.appendChild(h('div', {hidden: true}));
/** The page works without the brand, so it tries only once. */
const look = path => get(path, {patience: 0}).catch(() => null);

/** For the page's title. */
export const brandName = () => link.textContent;

export async function brandAs(restaurantId, name) {
  linkInFooter(look(`/v1/restaurants/${encodeURIComponent(restaurantId)}`));
  const shop = await look(`/v1/restaurants/${encodeURIComponent(restaurantId)}/shop`);
  if (shop) {
    show(shop, name);
  }
}

/** Changes nothing unless the cluster is for one restaurant. Returns that restaurant's profile, or null. */
export async function brandAsOnlyShop() {
  const id = (await look('/v1/only-restaurant'))?.restaurantId;
  const profile = id && await look(`/v1/restaurants/${encodeURIComponent(id)}/profile`);
  if (profile) {
    await brandAs(id, profile.name);
  }
  return profile || null;
}

function show(shop, name) {
  link.href = `/r/${encodeURIComponent(shop.address)}`;
  fill(link, shop.logo && h('img', {src: pictureUrl(shop.logo, 'medium'), alt: '', width: 30, height: 30}), h('span', {}, name));
  fill(colour, shop.colour && h('shop-colour', {'data-colour': shop.colour}));
}
