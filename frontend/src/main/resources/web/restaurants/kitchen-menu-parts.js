// What the views of the owner's menu have in common: reading the menu as its staff see it, and switches for what is in stock.

import {get, put} from '../shared/api.js';
import {button, complaint, fill, h, notice} from '../shared/dom.js';
import {money} from '../shared/format.js';
import {t} from '../shared/i18n.js';

const REPORT_MILLIS = 5_000;

/** The path of something on a restaurant's menu, such as menuPath(id, 'items', dishId). */
export const menuPath = (id, ...parts) => `/v1/restaurants/${[id, 'menu', ...parts].map(encodeURIComponent).join('/')}`;

/** All dishes as `items`, with `optionGroups` and `headings`, which the API leaves out if there are none. */
export const staffMenu = async (id, signal) => ({optionGroups: [], headings: [], ...await get(menuPath(id, 'items'), {signal})});

/** Which services the restaurant offers, as {delivery, collection}. In doubt both, so that a form hides nothing. */
export const servicesOffered = (id, signal) => get(`/v1/restaurants/${encodeURIComponent(id)}/profile`, {signal}).catch(() => ({delivery: true, collection: true}));

/** Names with the same key mean the same variant or category. */
export const keyOf = name => name.normalize('NFKD').toLowerCase().replace(/[\u0300-\u036f]/g, '')
  .replaceAll('&', ' and ').replace(/\s+/g, ' ').replace(/:$/, '').trim();

/** The first of all names that have the same key. */
export const distinct = names => [...byName(names, name => name)].map(([name]) => name);

/** A map from each name, as it is first spelled, to the things that have it. */
export function byName(things, nameOf) {
  const groups = new Map();
  for (const thing of things) {
    const key = keyOf(nameOf(thing));
    groups.set(key, groups.get(key) ?? [nameOf(thing), []]).get(key)[1].push(thing);
  }
  return new Map(groups.values());
}

/** Whether the option is a step of a meal deal: its choices stand for dishes. */
export const isStep = option => !option.variants && !option.half && option.choices.some(choice => choice.dish);

export const isPizza = dish => /pizz/i.test(`${dish.category} ${dish.name}`);

export const isDeal = dish => dish.options.some(option => isStep(option) && option.min > 0);

/** One price, or the lowest of several. */
export const fromPrice = all => new Set(all).size > 1 ? t('from {{price}}', {price: money(Math.min(...all))}) : money(all[0]);

/** A message that floats above a long list, with report(work, done, next): it runs the work, and shows the result and a button for a next step, if any. */
export function reporter() {
  const said = h('div', {id: 'said', class: 'floating', 'aria-live': 'polite'});
  let timer = null;
  const close = () => button(t('Close'), () => fill(said), {class: 'quiet'});
  said.report = async (work, done, next) => {
    try {
      await work();
      clearTimeout(timer);
      fill(said, notice('good', h('p', {}, done), next && h('p', {}, next, ' ', close())));
      timer = next ? null : setTimeout(() => fill(said), REPORT_MILLIS);
    } catch (problem) {
      clearTimeout(timer);
      fill(said, complaint(problem), close());
    }
  };
  return said;
}

/** A switch with a text for on and off. `show()` draws it again. */
export function turning({isOn, on, off, label}, work, attributes = {}) {
  const text = h('span', {});
  const press = button(text, async () => {
    // A switch for many dishes takes a while, and must not claim the old state meanwhile.
    text.textContent = t('Saving…');
    try {
      await work(!isOn());
    } finally {
      press.show();
    }
  }, {class: 'quiet turning', role: 'switch', 'aria-label': label, ...attributes});
  press.show = () => {
    text.textContent = isOn() ? on : off;
    press.setAttribute('aria-checked', String(isOn()));
  };
  press.show();
  return press;
}

export const stockText = ({name}, inStock) => inStock ? t('{{name}} is in stock.', {name}) : t('{{name}} is sold out.', {name});

export async function switchChoice(path, choice, inStock) {
  await put(`${path}/choices/${encodeURIComponent(choice.id)}/availability`, {inStock});
  choice.soldOut = inStock ? undefined : {};
}

/**
 * A list of an option's choices with their prices, and a switch for each that marks it as sold out.
 *
 * @param path that of the dish or the shared group
 * @param changed is called after a choice's `soldOut` has changed
 * @param next (choice, inStock) => a button to offer after a switch, or nothing
 */
export function choiceSwitches(path, option, said, changed, next) {
  return h('ul', {class: 'plain choice-stock'}, option.choices.filter(choice => choice.onMenu !== false).map(choice => {
    const prices = choice.fullPrice ? [choice.fullPrice.pricePence] : [choice.pricePence, ...Object.values(choice.pricesByVariant ?? {})];
    const turn = inStock => said.report(async () => {
      await switchChoice(path, choice, inStock);
      changed?.();
    }, stockText(choice, inStock), next?.(choice, inStock));
    return h('li', {}, h('span', {}, h('bdi', {}, choice.name), ' ', prices.some(Boolean) && h('span', {class: 'soft small'}, fromPrice(prices))),
      turning({isOn: () => !choice.soldOut, on: t('In stock'), off: t('Sold out'), label: t('In stock: {{name}}', {name: choice.name})}, turn));
  }));
}
