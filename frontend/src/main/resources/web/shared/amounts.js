// Form fields for amounts of money. They are text fields, because a number field would drop the p of "60p" and read a hundred
// times as much. As in the API, "pence" means the minor unit of the cluster's currency.

import {money, percent, taxLabel} from './format.js';
import {language, locale, region, t} from './i18n.js';

const {country, currency, currencyDigits: digits, amountScale} = region;
const minorUnitNames = region.minorUnitNames ?? [];

const partOf = (type, tag, options, number = 1) => new Intl.NumberFormat(tag, {style: 'currency', currency, minimumFractionDigits: 0, ...options})
  .formatToParts(number).find(part => part.type === type)?.value;

export const symbol = partOf('currency', locale);

// eslint-disable-next-line compatible/scripts -- Safari 14 has Intl.Locale.maximize; the rule means the window's method.
const COUNTRY_LOCALE = `${new Intl.Locale(`und-${country}`).maximize().language}-${country}`;
const decimalSignOf = tag => partOf('decimal', [tag, 'en'], {minimumFractionDigits: 1, numberingSystem: 'latn'});

/** Whether people in the region, and so their spreadsheets, write 8,50. */
export const hasDecimalComma = decimalSignOf(COUNTRY_LOCALE) === ',';

// People who read English pages still type numbers as their country does.
const DECIMAL_SIGN = decimalSignOf(locale.startsWith('en') ? COUNTRY_LOCALE : locale);

/** A label with the currency's symbol after it. */
export const withSymbol = label => `${label} (${symbol})`;

/** A limit that suits pounds and euros, raised for currencies in which prices are larger numbers. */
export const scaled = pence => pence * amountScale;

/** Whether amounts that suit pounds and euros can serve as examples. */
export const hasExamples = amountScale === 1;

/** An amount as on a poster, without decimals if it is whole. */
export const brief = pence => pence % 10 ** digits === 0 && digits > 0 ? money(pence).replace(/[.,]0+(?!.*\d)/, '') : money(pence);

/** A percentage as on a poster. English has no space before the sign, whatever the country. */
export const briefPercent = value => language === 'en' ? `${value}%` : percent(Number(value));

/** @type {(taxes: {name?: string, percent: number}[]) => string} The taxes on one price, such as "20%" or "GST 5% + PST 7%". */
export const ratesText = taxes => taxes.map(each => each.name ? taxLabel(each) : briefPercent(each.percent)).join(' + ');

const plain = text => text.normalize('NFKC').trim().toLowerCase();

/** What people write beside an amount: the currency's code, its symbols, and its name in the page's and in the country's language. */
function currencyMarks() {
  const marks = [locale, COUNTRY_LOCALE].flatMap(tag => [
    partOf('currency', tag), partOf('currency', tag, {currencyDisplay: 'narrowSymbol'}),
    ...[1, 2].flatMap(number => partOf('currency', tag, {currencyDisplay: 'name'}, number).split(' ').slice(-1))]);
  return [currency, ...marks].map(mark => plain(mark).replace(/\.$/, ''));
}

let marks;
const isMark = text => (marks ??= currencyMarks()).includes(text.replace(/\.$/, ''));

// What stands before the number, the number, and what follows. "8,-" is a whole amount.
const AMOUNT = /^(\D*?) ?([.,]?\d[\d.,'’ ]*?)(?:[.,][-–]+)? ?([^\d.,'’ ]\D*)?$/;
// India puts a separator after every two digits above the thousands.
const WHOLE = /^\d*$|^[1-9]\d{0,2}([.,'’ ])(?:\d{2,3}\1)*\d{3}$/;

/** The pence of a number whose decimals, if it has any, follow this sign; null if it cannot be read so. */
function penceWith(sign, number) {
  const [whole, part = '', ...more] = number.split(sign);
  return more.length === 0 && WHOLE.test(whole) && /^\d*$/.test(part) && /^0*$/.test(part.slice(digits))
    ? Number(whole.replace(/\D/g, '') + part.slice(0, digits).padEnd(digits, '0')) : null;
}

/** The amounts that a number can mean. 1.200 has two, unless the currency is used without decimals. */
function meanings(number) {
  const isThousands = /^[1-9]\d{0,2}[.,]\d{3}$/.test(number);
  const all = [...new Set(['.', ','].map(sign => penceWith(sign, number)))].filter(pence => pence !== null).sort((a, b) => a - b);
  if (!isThousands) {
    return all;
  }
  const usualDigits = new Intl.NumberFormat(locale, {style: 'currency', currency}).resolvedOptions().maximumFractionDigits;
  if (digits === 0 || usualDigits === 0) {
    return all.slice(-1);
  }
  if (digits === 3 && number.includes(DECIMAL_SIGN)) {
    return all.slice(0, 1);
  }
  // 7.505 is more likely a slip than 7505.
  return all.length === 2 ? all : [Math.floor(all[0] / 1000), all[0]];
}

/** An amount as a field shows it, without symbol and thousands separators. */
export const written = pence => (pence / 10 ** digits).toFixed(digits).replace('.', DECIMAL_SIGN);

/** Reads an amount as people type it, such as 60p, 8,50 €, 1.234,50 or 1200円. Returns {pence} or {wrong: a message}. */
function read(typed) {
  const [, before, number = '', after = ''] = AMOUNT.exec(plain(typed)) ?? [];
  // Spain writes 6'50. In Switzerland, three digits follow an apostrophe.
  const found = number ? meanings(number.replace(/^(\d{1,3})['’](\d\d)$/, '$1,$2')) : [];
  const isMinor = minorUnitNames.includes(after);
  if (isMinor && before === '' && /^\d+$/.test(number)) {
    return {pence: Number(number)};
  }
  // The minor unit may follow decimals only together with the symbol: 0.60p could be meant either way.
  const others = [before, isMinor && before && /[.,]\d\d$/.test(number) ? '' : after].filter(text => text && !isMark(text));
  if (others.some(text => /\p{Sc}|^[a-z]{3}$/u.test(text) && !minorUnitNames.includes(text))) {
    return {wrong: t('Enter the amount in {{currency}}.', {currency})};
  }
  if (others.length > 0 || found.length === 0) {
    return {wrong: minorUnitNames.length > 0 ? t('Enter an amount such as {{one}} or {{other}}.', {one: written(750), other: `60${minorUnitNames[0]}`})
      : t('Enter an amount such as {{amount}}.', {amount: written(digits === 0 ? 750 : 7.5 * 10 ** digits)})};
  }
  return found.length === 1 ? {pence: found[0]}
    : {wrong: t('This amount can be read in two ways. Enter {{one}} or {{other}}.', {one: written(found[0]), other: found[1] / 10 ** digits})};
}

/** The pence of a typed amount; null if it is none. */
export const penceIn = typed => read(typed).pence ?? null;

/** Like read(), but the amount can begin with a minus. */
function readSigned(typed) {
  const unsigned = plain(typed).replace(/^[-−–]/, '');
  const amount = read(unsigned);
  // Subtracting from 0 avoids a negative zero.
  return amount.wrong || unsigned === plain(typed) ? amount : {pence: 0 - amount.pence};
}

/** The attributes of a field for money. Its form cannot be sent while it holds anything else, and says why. */
export function amountInput(pence, {minPence = 0, maxPence = scaled(100_000)} = {}) {
  const parse = minPence < 0 ? readSigned : read;
  const check = ({target}) => {
    const typed = parse(target.value);
    target.setCustomValidity(target.value === '' ? '' : typed.wrong ?? (typed.pence < minPence || typed.pence > maxPence
      ? t('Enter an amount from {{min}} to {{max}}.', {min: money(minPence), max: money(maxPence)}) : ''));
  };
  // Shows how the amount was read.
  const tidy = event => {
    check(event);
    if (event.target.value !== '' && event.target.validity.valid) {
      event.target.value = written(parse(event.target.value).pence);
    }
  };
  return {inputmode: 'decimal', autocomplete: 'off', required: true, value: pence === undefined ? '' : written(pence), oninput: check, onchange: tidy};
}

export const penceOf = field => penceIn(field.input.value);

/** For a field whose minPence is negative. */
export const signedPenceOf = field => readSigned(field.input.value).pence ?? null;
