// @ts-check
// Compares the numbers of dishes as people type them.

/** As in DishNumberParser.java, and with leading zeros. */
const AROUND_NUMBER = /^\(?(#|n°|(no|nr|n[uú]m|number)(?=[.: #\d]))?[.: #]*(0+(?=\d))?|[.:)、。 ]+$/g;

/** @type {(code: number) => number} Unicode has the digits of each script in a row from 0 to 9, and some rows follow each other. */
const digitValue = code => /\p{Nd}/u.test(String.fromCodePoint(code - 1)) ? (digitValue(code - 1) + 1) % 10 : 0;

/** @type {(typed: string) => string} The same for "18a", "No. 18 A", "#018a." and "１８ａ", and for the digits of any script. */
export const numberKey = typed => typed.normalize('NFKC').trim().toLowerCase().replace(/(?!\d)\p{Nd}/gu, digit => String(digitValue(digit.codePointAt(0) ?? 0)))
  .replace(AROUND_NUMBER, '').replace(/(\d) (?=\p{L})|(\p{L}) (?=\d)/gu, '$1$2');

/** @type {(dish: {number?: string | null}, key: string) => boolean} 18 finds the dishes 18 and 18a, but not 180. */
export function hasNumber({number}, key) {
  const own = numberKey(number ?? '');
  return key !== '' && (own === key || own.replace(/\p{L}+$/u, '') === key);
}
