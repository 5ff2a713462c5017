// What was understood of a menu's file, and what was not.

import {h, notice, select} from './dom.js';
import {facts} from './dish-facts.js';
import {money, plural} from './format.js';

const LEFT = {
  NOT_A_DISH: 'this is not a dish',
  NAME_MISSING: 'it has no name',
  PRICE_MISSING: 'it has no price',
  PRICE_UNCLEAR: 'its price could not be read',
};
const REFUSED = {
  PRICES_AMBIGUOUS: 'The file has only whole numbers and does not say. Think of the price of one dish, and choose.',
  NO_PRICE_COLUMN: 'No column with prices was found. Say below which it is, or add one with the heading “Price”.',
  NOT_A_MENU: 'This does not look like a menu. Choose a table with a dish in each row, or a menu that another service has exported.',
  OTHER_CURRENCY: 'The prices are not in pounds, and nothing is converted. Write them in pounds, with £, and choose the file again.',
  NO_SUCH_SHEET: 'The file has no such sheet.',
  NO_SUCH_COLUMN: 'The file has no such column.',
  ENCODING_UNKNOWN: 'Some letters in the file cannot be read. Save it as UTF-8 or for Excel, and choose it again.',
  TOO_LARGE: 'The file is too large. Remove pictures and other sheets from it, and choose it again.',
  TOO_MANY_DISHES: 'The file has more dishes than a menu can have. Remove some, and choose it again.',
};
const USES = {
  name: 'Name', price: 'Price', heading: 'Heading', description: 'Description',
  size: 'Size', diet: 'Diet', allergens: 'Allergens', available: 'On the menu or not',
};
const OTHER_USES = {currency: 'the currency', options: 'options', structure: 'telling the rows apart'};
const KINDS = {SHEET: 'Sheets', COLUMN: 'Columns', OPTION: 'Modifier sets and choices', PART: 'Parts', EMPTY_COLUMN: 'Empty columns'};

export const refusal = reason => REFUSED[reason] ?? 'The file could not be read. Try another format.';

export function menuTable(dishes) {
  let section = null;
  return h('table', {class: 'preview', id: 'understood'},
    h('thead', {}, h('tr', {}, h('th', {scope: 'col'}, 'Dish'), h('th', {scope: 'col', class: 'figure'}, 'Price'))),
    h('tbody', {}, dishes.map(dish => {
      const isNew = dish.section !== section;
      section = dish.section;
      return [isNew && h('tr', {}, h('th', {colspan: 2, scope: 'colgroup', class: 'heading'}, section ?? 'Without a heading')), row(dish)];
    })));
}

function row(dish) {
  return h('tr', {}, h('td', {}, dish.name, dish.onMenu === false && h('span', {class: 'tag'}, 'Off the menu'),
    dish.description && h('p', {class: 'soft small'}, dish.description),
    dish.options.map(option => h('p', {class: 'small'}, `${option.name}: `, option.choices.map(priced).join(', '))),
    h('p', {}, facts(dish.diet, dish.allergens, 'Allergens not stated'))), h('td', {class: 'figure'}, money(dish.pricePence)));
}

const priced = ({name, pricePence}) => pricePence ? `${name} (+ ${money(pricePence)})` : name;

/** The rows that are not on the menu, and why. */
export function leftOut(left) {
  return left.length > 0 && notice('warn', h('p', {}, `${plural(left.length, 'entry', 'entries')} left out:`),
    h('ul', {id: 'left'}, left.map(({row, name, reason, currency}) =>
      h('li', {}, `${[row && `Row ${row}`, name].filter(Boolean).join(', ') || 'One entry'}: ${why(reason, currency)}.`))));
}

const why = (reason, currency) => currency ? `its price is in ${currency}, not in pounds` : LEFT[reason] ?? 'it could not be read';

/** All else that the file has and the menu will not. An earlier release answers without a reading. */
export function notUsed(reading) {
  const unused = reading?.unused ?? [];
  const ofKind = ([kind, label]) => {
    const names = unused.filter(each => each.kind === kind).map(each => each.name);
    return names.length > 0 && h('li', {}, h('strong', {}, `${label}: `), names.join('; '));
  };
  return unused.length > 0 && notice('warn', h('p', {}, 'In the file, but not used:'),
    h('ul', {id: 'unused'}, Object.entries(KINDS).map(ofKind),
      unused.filter(({kind}) => !KINDS[kind]).map(({row, name}) => h('li', {}, row && `Row ${row}, `, name)),
      reading.moreUnused > 0 && h('li', {}, `And ${reading.moreUnused} more.`)));
}

/** Which sheet and which columns were taken for what. The owner can choose others. */
export function howRead(reading, chooseSheet, chooseColumn) {
  if (!reading) {
    return null;
  }
  const {form, sheet, sheets, columns} = reading;
  const others = Object.entries(OTHER_USES).map(([use, what]) => [what, columns.filter(column => column.use === use)])
    .filter(([, taken]) => taken.length > 0).map(([what, taken]) => `For ${what}: ${taken.map(called).join(', ')}.`);
  return h('section', {class: 'panel', id: 'how-read', 'aria-labelledby': 'how-read-title'},
    h('h2', {id: 'how-read-title'}, 'How the file was read'),
    form && h('p', {}, `It has the form of ${form}.`),
    columns.some(column => column.guessed) && notice('warn', h('p', {}, 'Some columns are guesses. Check them before you save.')),
    h('div', {class: 'pair'},
      sheets.length > 1 && select('Sheet', sheets.map(name => [name, name]), sheet, chooseSheet, {id: 'sheet'}),
      columns.length > 0 && Object.keys(USES).map(use => columnFor(use, columns, chooseColumn))),
    others.length > 0 && h('p', {class: 'soft small'}, others.join(' ')));
}

const called = ({letter, name, example}) => name ?? `Column ${letter} (${example})`;

function columnFor(use, columns, choose) {
  const taken = columns.filter(column => column.use === use);
  const now = taken.map(column => column.number).join(',') || 'none';
  const isNeeded = use === 'name' || use === 'price';
  const choices = [
    (!isNeeded || taken.length === 0) && ['none', isNeeded ? 'Choose a column' : 'No column'],
    taken.length > 1 && [now, taken.map(called).join(', ')],
    ...columns.map(column => [String(column.number), called(column)]),
  ].filter(Boolean);
  const label = taken.some(column => column.guessed) ? `${USES[use]} (a guess)` : USES[use];
  return select(label, choices, now, value => choose(use, value), {id: `column-${use}`});
}
