// The kitchen's menu table: prices, stock, remaining portions and thumbnails. The full form for a dish is in kitchen-dish.js.

import {batchOf} from '../photos/batch.js';
import {picturesOf} from '../photos/dish-photos.js';
import {penceIn, pounds} from '../shared/amounts.js';
import {get, put} from '../shared/api.js';
import {allergensOf} from '../shared/dish-facts.js';
import {button, complaint, fill, h, notice, submitted, unlessBusy} from '../shared/dom.js';
import {money, plural} from '../shared/format.js';
import {momentOf} from '../shared/opening.js';
import {picture} from '../shared/picture.js';
import {may} from '../shared/rights.js';
import {address} from '../shared/router.js';
import {unratedNotice} from './kitchen-vat.js';

export async function menuView({argument: id, leaving}) {
  const path = `/v1/restaurants/${encodeURIComponent(id)}/menu/items`;
  const [dishes, menu, pictures] = await Promise.all([get(path, {signal: leaving}),
    get(`/v1/restaurants/${encodeURIComponent(id)}/menu`, {signal: leaving}).catch(() => ({categories: []})),
    picturesOf(id, leaving).catch(() => new Map())]);
  // Only the customers' menu says how many portions are left.
  const portions = new Map(menu.categories.flatMap(category => category.items).map(dish => [dish.id, dish.portionsLeft ?? null]));
  const said = h('div', {id: 'said', 'aria-live': 'polite'});
  const isManager = may('MANAGE', id);
  const {unfinished} = batchOf(id);
  const rows = dishes.items.map(dish => row(`${path}/${encodeURIComponent(dish.id)}`, {...dish, portionsLeft: portions.get(dish.id), picture: pictures.get(dish.id)},
    said, isManager && address('dish', id, {dish: dish.id})));
  return [
    h('h1', {}, 'Menu'),
    h('p', {class: 'soft'}, 'Changes apply to new orders. Existing orders keep their prices.'),
    isManager && h('p', {class: 'actions'}, dishes.added < dishes.addedMax && h('a', {class: 'button main', id: 'new-dish', href: address('dish', id)}, 'Add a dish'),
      h('a', {class: 'button', id: 'from-file', href: address('file', id)}, 'Import menu'),
      rows.length > 0 && h('a', {class: 'button', id: 'add-photos', 'data-icon': 'camera', href: address('photos', id)}, 'Add photos')),
    isManager && unratedNotice(id, leaving),
    isManager && unfinished > 0 && notice('warn', h('p', {}, `${plural(unfinished, 'photo is', 'photos are')} not on the menu yet. `,
      h('a', {href: address('photos', id)}, 'Continue adding photos'))),
    h('p', {class: 'soft small'}, `You have ${plural(rows.length, 'dish', 'dishes')}.`,
      isManager && dishes.added >= dishes.addedMax && ` You cannot add more than ${dishes.addedMax} one by one. Import the menu from a file instead.`), said,
    rows.length === 0 ? notice('info', h('p', {}, 'There are no dishes yet.', isManager && ' Add the first one, or import your menu from a file.')) : h('table', {class: 'dishes'},
      h('thead', {}, h('tr', {}, ['Dish', 'Price', 'In stock', 'Portions left', 'On the menu'].map(name => h('th', {scope: 'col'}, name)))),
      h('tbody', {}, rows)),
  ];
}

/** Runs the work and shows its result, which screen readers read aloud. */
async function report(said, work, done) {
  try {
    await work();
    fill(said, notice('good', h('p', {}, done)));
    return true;
  } catch (problem) {
    fill(said, complaint(problem));
    return false;
  }
}

/** @param editor the address of the dish's form; false for cooks, who only say what is left */
function row(path, dish, said, editor) {
  let now = dish;
  const name = h('th', {scope: 'row'}, picture(dish.picture, 'small'), editor ? h('a', {href: editor}, dish.name) : dish.name, h('span', {class: 'soft small'}, ` ${dish.category}`),
    allergensOf(dish) === null && h('span', {class: 'tag warn'}, 'Allergens not stated'));
  const price = h('input', {'aria-label': `Price of ${dish.name} in pounds`, ...pounds(dish.pricePence), 'data-price': dish.id});
  const portions = number(`Portions of ${dish.name} left, empty for no limit`, {value: dish.portionsLeft ?? '', step: '1', max: 100000,
    placeholder: dish.portionsLeft === undefined ? '' : 'any', 'data-portions': dish.id});
  const save = () => {
    const pence = penceIn(price.value);
    return report(said, () => put(path, {pricePence: pence}), `${dish.name} costs ${money(pence)}.`);
  };
  const limit = () => {
    const left = portions.value === '' ? null : Number(portions.value);
    return report(said, () => put(`${path}/stock`, {portions: left}),
      left === null ? `${dish.name}: no limit.` : `${dish.name}: ${left} left.`);
  };
  const back = h('p', {class: 'soft small'});
  const switched = async state => {
    now = await put(`${path}/availability`, state);
    showStock();
  };
  const stock = turning(() => now.inStock, 'In stock', 'Sold out', dish.name, isOn =>
    report(said, () => switched({inStock: isOn}), `${dish.name} is ${isOn ? 'in stock' : 'sold out'}.`));
  stock.dataset.stock = dish.id;
  const tomorrow = button('Sold out until tomorrow', async () => {
    await report(said, () => switched({inStock: false, until: 'TOMORROW'}), `${dish.name} is sold out until tomorrow's opening.`);
    stock.show();
    // The button is hidden now, and must not take the focus with it.
    stock.focus();
  }, {class: 'quiet', 'data-tomorrow': dish.id, 'aria-label': `Sold out until tomorrow: ${dish.name}`});
  const showStock = () => {
    tomorrow.hidden = !now.inStock;
    back.textContent = now.backAt ? `Back ${momentOf(now.backAt)}` : '';
  };
  showStock();
  const listed = turning(() => now.onMenu, 'On the menu', 'Off the menu', dish.name, isOn => report(said, async () => {
    now = await put(path, {onMenu: isOn});
  }, `${dish.name} is ${isOn ? 'on' : 'off'} the menu.`));
  return h('tr', {'data-dish': dish.id}, name,
    h('td', {}, editor ? form(price, 'Save', `the price of ${dish.name}`, save) : money(dish.pricePence)), h('td', {}, stock, ' ', tomorrow, back),
    h('td', {}, form(portions, 'Set', `how many portions of ${dish.name} are left`, limit)), h('td', {}, editor ? listed : listed.textContent));
}

const number = (label, attributes) =>
  h('input', {type: 'number', min: 0, inputmode: 'decimal', 'aria-label': label, ...attributes});

function form(input, label, of, work) {
  const press = h('button', {type: 'submit', class: 'quiet'}, label, h('span', {class: 'unseen'}, ` ${of}`));
  return h('form', {onsubmit: submitted(() => unlessBusy(press, work))}, input, press);
}

/** A switch with a text for on and off. */
function turning(isOn, on, off, of, work) {
  const label = h('span', {});
  const press = button(label, async () => {
    await work(!isOn());
    show();
  }, {class: 'quiet', role: 'switch', 'aria-label': `${on}: ${of}`});
  const show = () => {
    label.textContent = isOn() ? on : off;
    press.setAttribute('aria-checked', String(isOn()));
  };
  show();
  press.show = show;
  return press;
}
