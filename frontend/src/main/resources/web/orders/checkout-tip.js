// The checkout's tip: a few amounts or percentages to tap, and a field for any other.

import {amountInput, penceOf, scaled} from '../shared/amounts.js';
import {field, h, radio} from '../shared/dom.js';
import {money, percent} from '../shared/format.js';
import {region, t} from '../shared/i18n.js';

const SMALLEST_SHARE = 0.05;
export const TIP_PENCE_MAX = scaled(10_000);

/** A round amount near a share of the basket. It suits any currency, whatever its unit is worth. */
function stepFor(foodPence) {
  const share = Math.max(1, foodPence * SMALLEST_SHARE);
  const power = 10 ** Math.floor(Math.log10(share));
  return power * [1, 2, 5, 10].find(round => share < round * power * 1.5);
}

/** The amount of a tip. A percentage follows the basket, and is taken of the food at the menu's prices. */
export const tipPenceOf = ({tipPence, tipPercent}, foodPence) => tipPercent ? Math.min(TIP_PENCE_MAX, Math.round(foodPence * tipPercent / 100)) : tipPence;

/** @param chosen called with {tipPence, tipPercent} for each new choice. At most one of them is not 0 */
export function tipChoice({tipPence, tipPercent = 0}, foodPence, chosen) {
  const step = region.tipStepPence ?? stepFor(foodPence);
  const offered = [[0, 0], ...region.tipPercents?.map(share => [0, share]) ?? [1, 2, 3].map(steps => [steps * step, 0])];
  const isChosen = ([pence, share]) => pence === tipPence && share === tipPercent;
  const isOther = !offered.some(isChosen);
  const other = field(t('Tip amount'), {id: 'tip', ...amountInput(isOther ? tipPence : undefined, {maxPence: TIP_PENCE_MAX}), required: false});
  const typed = () => chosen({tipPence: other.input.validity.valid ? penceOf(other) ?? 0 : 0, tipPercent: 0});
  // Disabled too, because a wrong amount would block the form even while hidden.
  const showOther = isShown => (other.hidden = other.input.disabled = !isShown);
  // The price follows the typing. If it changed when the field is left, it would move the order button from under the click.
  other.input.addEventListener('input', () => {
    other.say('');
    typed();
  });
  other.input.addEventListener('blur', () => other.say(other.input.validationMessage));
  showOther(isOther);
  const amount = ([pence, share]) => radio(share ? percent(share) : pence ? money(pence) : t('No tip'),
    {name: 'tip', id: share ? `tip-${share}-percent` : `tip-${pence}`, checked: isChosen([pence, share]), onchange: () => {
      showOther(false);
      chosen({tipPence: pence, tipPercent: share});
    }});
  return h('fieldset', {class: 'tips'}, h('legend', {}, t('Add a tip')),
    h('div', {class: 'segments'}, offered.map(amount), radio(t('Other_tip'), {name: 'tip', id: 'tip-other', checked: isOther, onchange: () => {
      showOther(true);
      other.input.focus();
      typed();
    }})), other);
}
