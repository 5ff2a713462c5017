// Form fields for amounts of money. They are text fields, because a number field would drop the p of "60p" and read it as 60
// pounds.

const PENCE = /^(\d+) ?(?:p|pence)$/;
// A p after pounds counts only with the sign, as in £7.50p: 0.60p could be meant either way.
const POUNDS = /^(?:£ ?)?(?=[.,]?\d)(\d*)(?:[.,](\d{0,2}))?(?: ?(?:£|pounds?))?$|^£ ?(\d+)[.,](\d\d)p$/;

/** The pence of an amount as people type it, such as 60p, £7.50, 7,50 or 7.5; null if it is none. */
export function penceIn(typed) {
  const text = typed.normalize('NFKC').trim().toLowerCase();
  const [, pence] = PENCE.exec(text) ?? [];
  if (pence) {
    return Number(pence);
  }
  const [, whole, part = ''] = POUNDS.exec(text)?.filter(group => group !== undefined) ?? [];
  return whole === undefined ? null : Number(whole) * 100 + Number(part.padEnd(2, '0'));
}

const written = pence => (pence / 100).toFixed(2);

/** The attributes of a field for money. Its form cannot be sent while it holds anything else, and says why. */
export function pounds(pence, {minPence = 0, maxPence = 100_000} = {}) {
  const check = ({target}) => {
    const typed = penceIn(target.value);
    target.setCustomValidity(target.value === '' ? '' : typed === null ? 'Enter an amount such as 7.50 or 60p.'
      : typed < minPence || typed > maxPence ? `Enter an amount from £${written(minPence)} to £${written(maxPence)}.` : '');
  };
  // Shows how the amount was read.
  const tidy = event => {
    check(event);
    if (event.target.value !== '' && event.target.validity.valid) {
      event.target.value = written(penceIn(event.target.value));
    }
  };
  return {inputmode: 'decimal', autocomplete: 'off', required: true, value: pence === undefined ? '' : written(pence), oninput: check, onchange: tidy};
}

export const penceOf = field => penceIn(field.input.value);
