// @ts-check
// The links to a restaurant's legal notice and terms of sale, and the view that they lead to.

import {get} from './api.js';
import {fill, h} from './dom.js';
import {t} from './i18n.js';

/** @typedef {Promise<Api<'Restaurant'> | null>} Reading */

const LEGAL_TITLES = {notice: t('Legal notice'), terms: t('Terms of sale')};

/**
 * Returns an element that gets a link for each text that the owner has entered.
 *
 * @param {Reading} reading
 * @param {boolean} [isBesideForm] the links then open a new tab, so that the form stays as it is
 */
export function legalLinks(reading, isBesideForm) {
  const element = h(isBesideForm ? 'p' : 'span', {class: 'legal-links small'});
  /** @type {(text: 'notice' | 'terms', id: string) => HTMLElement} */
  const link = (text, id) => h('a', {href: `/#/${text}/${encodeURIComponent(id)}`, target: isBesideForm && '_blank'}, LEGAL_TITLES[text]);
  reading.then(found => fill(element, found?.hasLegalNotice && link('notice', found.id), found?.hasTerms && link('terms', found.id)), () => {});
  return element;
}

/** @param {Reading | null} reading of the restaurant that the page is about; null if it is about none */
export const linkInFooter = reading => fill(document.getElementById('legal'), reading && legalLinks(reading));

/** @param {{name: 'notice' | 'terms', argument: string, leaving: AbortSignal}} context */
export async function legalTextView({name, argument: id, leaving}) {
  const [texts, restaurant] = await Promise.all(['/legal', ''].map(part => get(`/v1/restaurants/${encodeURIComponent(id)}${part}`, {signal: leaving})));
  return [h('h1', {}, LEGAL_TITLES[name]), h('p', {class: 'soft'}, h('bdi', {}, restaurant.name)),
    h('p', {class: 'panel typed', id: 'legal-text', dir: 'auto'}, texts[name] || t('The restaurant has not entered this text.'))];
}
