// @ts-check
// The fields in which an owner types a tax rate that the lists do not offer yet. A rate can consist of several named taxes.

import {byName, millionths} from '../dishes/tax-rates.js';
import {button, field, fill, h} from '../shared/dom.js';
import {t} from '../shared/i18n.js';

/** @typedef {import('../dishes/tax-rates.js').Tax} Tax */

const TAXES_MAX = 4;
const NAME_CHARS_MAX = 20;

/** @type {(hasNames: boolean, add: (taxes: Tax[]) => string) => unknown[]} `add` returns what to tell the owner. */
export function newRateFields(hasNames, add) {
  const rows = [taxRow(hasNames, 0)];
  const said = h('p', {'aria-live': 'polite', id: 'vat-other-said'});
  const submit = () => {
    const used = rows.filter((row, index) => index === 0 || !row.isBlank());
    const taxes = used.map(row => row.read(used.filter(other => other !== row).map(other => other.name()))).flatMap(tax => tax ?? []);
    const isTooMuch = taxes.reduce((sum, tax) => sum + millionths(tax), 0) > 1_000_000;
    fill(said, taxes.length === used.length && (isTooMuch ? t('Together, these taxes must not exceed 100%.') : add(taxes.sort(byName))));
  };
  const list = h('div', {onkeydown: (/** @type {KeyboardEvent} */ event) => event.key === 'Enter' && (event.preventDefault(), submit())}, rows[0].element);
  const another = button(t('Another tax on the same price'), () => {
    const row = taxRow(true, rows.length);
    another.disabled = rows.push(row) >= TAXES_MAX;
    list.appendChild(row.element).querySelector('input').focus();
  }, {class: 'quiet', id: 'vat-other-more'});
  return [list, h('p', {class: 'actions'}, button(t('Add this rate'), submit, {class: 'quiet', id: 'vat-other-add'}), hasNames && another), said];
}

/**
 * @param {boolean} hasName
 * @param {number} index
 */
function taxRow(hasName, index) {
  const id = index === 0 ? 'vat-other' : `vat-other-${index}`;
  const name = field(t('Name of the tax'), {id: `${id}-name`, maxlength: NAME_CHARS_MAX, autocomplete: 'off'}, index === 0 ? t('Customers see it, such as HST.') : undefined);
  const rate = field(t('Rate in percent'), {id, inputmode: 'decimal', autocomplete: 'off'}, !hasName ? t('Only if the lists below lack your rate.') : undefined);
  /** @type {() => string} */
  const typedName = () => name.input.value.trim();
  return {
    element: h('div', {class: hasName && 'pair'}, hasName && name, rate),
    name: typedName,
    isBlank: () => !typedName() && !rate.input.value.trim(),
    /** @type {(otherNames: string[]) => Tax | null} Null after saying what is wrong. */
    read(otherNames) {
      const text = rate.input.value.normalize('NFKC').replace(/\s*%?\s*$/, '').trim().replace(',', '.');
      // 0.2 is far more likely to mean 20% than 0.2%. Beside another tax, it can be a county's.
      const isFraction = otherNames.length === 0 && Number(text) > 0 && Number(text) < 1;
      const isRate = !isFraction && /^\d{1,3}(\.\d{1,4})?$/.test(text) && Number(text) <= 100;
      const isNamed = otherNames.length === 0 || (typedName() !== '' && !otherNames.includes(typedName()));
      rate.say(isRate ? '' : isFraction ? t('Enter the rate in percent, such as 20 for 20%.') : t('Enter a number from 0 to 100, with at most four decimals.'));
      name.say(isNamed ? '' : t('Give each tax a name of its own.'));
      return isRate && isNamed ? {name: typedName() || undefined, percent: Number(text)} : null;
    },
  };
}
