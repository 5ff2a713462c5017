// Imports a menu from a file, with a preview before anything is saved. Also exports the menu as a file.

import {isSameFood} from '../dishes/customer-sizes.js';
import {hasDecimalComma, scaled, symbol, written} from '../shared/amounts.js';
import {ask, get, post, withQuery} from '../shared/api.js';
import {allergenName, ALLERGENS, facts, factsText, warned} from '../shared/dish-facts.js';
import {button, checkbox, complaint, field, fill, h, notice, radio, saveAs, select, trying} from '../shared/dom.js';
import {capital, money, percent} from '../shared/format.js';
import {labelled, language, region, t} from '../shared/i18n.js';
import {localHours} from '../shared/opening.js';
import {address, progress} from '../shared/router.js';
import {tax, TAX_TITLE} from '../shared/tax-name.js';
import {gloriaFoodKey} from './gloriafood-key.js';
import {saving} from './kitchen-form.js';
import {dishesWith, effectTags, planView, withKeptAllergens} from './kitchen-import-plan.js';

const CURRENCY_NAME = new Intl.NumberFormat(language, {style: 'currency', currency: region.currency, currencyDisplay: 'name'})
  .formatToParts(2).find(part => part.type === 'currency').value;
/** The names of the currency's units, such as euros and cents. Only in English is the last word of a name enough. */
const MAJOR = language === 'en' ? CURRENCY_NAME.split(' ').pop().toLowerCase() : CURRENCY_NAME;
const MINOR = region.minorUnitNames?.includes('pence') ? t('pence') : t('cents');

/** A longer list is folded, so that the preview fits one screen. */
const OPEN_ENTRIES_MAX = 3;
const OPEN_DISHES_MAX = 8;

const menuOf = id => `/v1/restaurants/${encodeURIComponent(id)}/menu`;

/** @param onward the link that is shown once the menu is saved */
export function fileReading({argument: id, query, leaving}, onward) {
  const reading = new Reading(`${menuOf(id)}/import`, onward, leaving);
  return [reading.chooser, gloriaFoodKey(menuOf(id), query.get('from') === 'gloriafood', leaving, content => reading.preview(content)), reading.found];
}

export async function fileView(context) {
  const id = context.argument;
  const onward = h('a', {href: address('menu', id), class: 'button'}, t('Go to the menu'));
  return [h('h1', {}, t('Import menu')), fileReading(context, onward), asFile(`${menuOf(id)}/export`, id)];
}

class Reading {
  constructor(path, onward, leaving) {
    this.path = path;
    this.onward = onward;
    this.leaving = leaving;
    this.content = null;
    this.encoding = '';
    this.prices = '';
    this.sheet = '';
    this.columns = {};
    this.turn = 0;
    this.file = field(t('File'), {type: 'file', id: 'menu-file',
      onchange: () => this.choose()}, t('From Excel, a till or another ordering service: CSV, Excel (.xlsx) or JSON.'));
    this.found = h('div', {id: 'found', 'aria-live': 'polite'});
    this.chooser = h('section', {class: 'panel', 'aria-label': t('Import a file')}, this.file,
      h('p', {}, button(t('Download a template (CSV)'), saveTemplate, {class: 'quiet', id: 'menu-template'})));
  }

  async choose() {
    const [file] = this.file.input.files;
    // Read at once, because the file may change before it is saved.
    const content = file ? new Blob([await file.arrayBuffer()]) : null;
    if (file === this.file.input.files[0]) {
      await this.preview(content);
    }
  }

  async preview(content) {
    this.content = content;
    this.encoding = '';
    this.prices = '';
    this.sheet = '';
    this.columns = {};
    const looked = this.look();
    this.found.scrollIntoView({block: 'nearest'});
    await looked;
    this.found.scrollIntoView({block: 'nearest'});
  }

  /** Asks what the API understands. If another file is chosen meanwhile, its answer counts. */
  async look() {
    const turn = ++this.turn;
    fill(this.found, this.content && progress(t('Reading the file…')));
    if (!this.content) {
      return;
    }
    let shown;
    try {
      const seen = await ask(this.address({dryRun: true}), this.content, {signal: this.leaving});
      const needsChoosing = Boolean(seen.refused) || Object.keys(this.columns).length > 0 || seen.dishes.length === 0;
      const how = howRead(seen.reading, needsChoosing, sheet => this.chooseSheet(sheet),
        (use, column) => this.chooseColumn(seen.reading.sheet, use, column));
      shown = seen.spellings ? this.whichSpelling(seen.spellings) : seen.refused ? [this.refused(seen.refused), how] : [how, this.understood(seen)];
    } catch (problem) {
      shown = problem.document?.reason ? this.refused(problem.document.reason) : complaint(problem);
    }
    if (turn === this.turn) {
      fill(this.found, shown);
    }
  }

  /** The preview and the import are asked alike, so that what is saved is what was shown. */
  address(query, acceptedHours = []) {
    const url = new URL(withQuery(this.path, {...query, prices: this.prices, sheet: this.sheet, encoding: this.encoding}), location.href);
    Object.entries(this.columns).forEach(([use, column]) => url.searchParams.append('column', `${use}=${column}`));
    acceptedHours.forEach(section => url.searchParams.append('acceptHours', section));
    return url.pathname + url.search;
  }

  async chooseSheet(sheet) {
    this.sheet = sheet;
    this.prices = '';
    this.columns = {};
    await this.look();
    this.found.querySelector('#sheet')?.focus();
  }

  /** A column has one use, so it loses the one that was chosen for it before. */
  async chooseColumn(sheet, use, column) {
    // With other columns, another sheet might look more like a menu.
    this.sheet = sheet;
    const others = Object.entries(this.columns).filter(([, chosen]) => chosen === 'none' || chosen !== column);
    this.columns = {...Object.fromEntries(others), [use]: column};
    // The unit was said of another column.
    this.prices = use === 'price' ? '' : this.prices;
    await this.look();
    this.found.querySelector(`#column-${use}`)?.focus();
  }

  refused(reason) {
    return reason === 'PRICES_AMBIGUOUS' ? this.whichUnit() : notice('bad', h('p', {}, refusal(reason)));
  }

  whichSpelling(spellings) {
    const answer = ({encoding, words}) => h('p', {}, h('strong', {id: `words-${encoding}`}, words.join(', ')), ' ', button(t('These are right'), () => {
      this.encoding = encoding;
      return this.look();
    }, {id: `in-${encoding}`, 'aria-describedby': `words-${encoding}`}));
    return h('fieldset', {}, h('legend', {}, t('Are these words spelled correctly?')),
      h('p', {}, t('The file does not name its encoding. Choose the words that are right. If none are, save the file as “CSV UTF-8” or for Excel, and choose it again.')),
      spellings.map(answer));
  }

  whichUnit() {
    const answer = (prices, label, example) => button([h('strong', {}, label), ` ${example}`], () => {
      this.prices = prices;
      return this.look();
    }, {id: `in-${prices}`});
    const five = 5 * 10 ** region.currencyDigits;
    return h('fieldset', {}, h('legend', {}, t('Are the prices in {{major}} or {{minor}}?', {major: MAJOR, minor: MINOR})), h('p', {}, refusal('PRICES_AMBIGUOUS')),
      h('p', {class: 'actions'}, answer('pounds', capital(MAJOR), t('({{number}} is {{amount}})', {number: 5, amount: money(five)})),
        answer('pence', capital(MINOR), t('({{number}} is {{amount}})', {number: five, amount: money(five)}))));
  }

  understood(first) {
    if (first.dishes.length === 0) {
      return [foundTitle(first.dishes), leftOut(first.left), notUsed(first.reading)];
    }
    const choices = importChoices(first.proposedHours ?? []);
    const body = h('div', {});
    const draw = seen => {
      const wasOpen = body.querySelector('#all-dishes')?.open;
      fill(body, previewOf(seen, wasOpen));
      choices.offerFor(seen.plan);
    };
    draw(first);
    // Each choice changes what the import does. Only the newest preview is drawn, and only its plan can be saved.
    let newest = Promise.resolve(first);
    const lookAgain = () => {
      const {hours, ...chosen} = choices.read();
      const mine = ask(this.address({...chosen, dryRun: true}, hours), this.content, {signal: this.leaving});
      newest = mine;
      return mine.then(seen => newest === mine && draw(seen), problem => newest === mine && fill(body, complaint(problem)));
    };
    choices.addEventListener('change', lookAgain);
    const save = async ({hours, ...chosen}, key) => {
      const shown = await newest.catch(async problem => {
        await lookAgain();
        throw problem;
      });
      try {
        fill(this.found, this.saved(await post(this.address({...chosen, plan: shown.plan?.id}, hours), this.content, {key})));
      } catch (problem) {
        if (problem.document?.reason === 'MENU_CHANGED') {
          await lookAgain();
        }
        throw problem;
      }
    };
    return saving({id: 'menu', label: t('Save menu'), read: choices.read, save}, body, h('p', {}, t('Nothing has been saved yet.')), choices);
  }

  saved({added, changed, removed, unchanged, left, reading}) {
    return [
      notice('good', h('p', {}, t('Saved: {{added}} added, {{changed}} changed, {{removed}} taken off the menu, {{unchanged}} unchanged.', {added, changed, removed, unchanged}))),
      leftOut(left), notUsed(reading), h('p', {}, this.onward),
    ];
  }
}

const foundTitle = dishes => h('h2', {}, t('{{count}} dishes found', {count: dishes.length}));

function previewOf({dishes: inFile, left, reading, plan}, isOpen = inFile.length <= OPEN_DISHES_MAX) {
  const dishes = inFile.map((dish, i) => withKeptAllergens(dish, plan?.dishes[i]));
  return [foundTitle(dishes), plan && planView(plan), leftOut(left), offMenu(dishes), notUsed(reading), notes(reading, dishes), unstatedVariants(dishes), notOnSale(dishes),
    h('details', {id: 'all-dishes', open: isOpen}, h('summary', {}, t('Dishes and prices')), menuTable(dishes), sharedOptions(dishes))];
}

/** What the owner decides about an import, with read(). offerFor(plan) shows the questions that a plan raises. */
function importChoices(proposedHours) {
  const choice = (value, label) => radio(label, {name: 'missing', value, id: `missing-${value}`, checked: value === 'keep'});
  const missing = h('fieldset', {}, h('legend', {}, t('Dishes on your menu that are not in the file')),
    choice('keep', t('Keep them on the menu')), choice('leave', t('Take them off the menu')));
  const proposed = proposals(proposedHours);
  const withdrawn = checkbox(t('Do not put withdrawn dishes back on sale'), {id: 'keep-withdrawn'});
  const moved = checkbox(t('Do not move dishes to another category, but add them as new'), {id: 'no-moves'});
  const questions = [[h('div', {class: 'field'}, withdrawn), withdrawn, 'BACK_ON_SALE'], [h('div', {class: 'field'}, moved), moved, 'MOVED']];
  return Object.assign(h('div', {}, proposed, questions.map(([around]) => around), missing), {
    read: () => ({replace: missing.querySelector('input:checked').value === 'leave', keepWithdrawn: withdrawn.input.checked, noMoves: moved.input.checked,
      hours: [...proposed.querySelectorAll('input:checked')].map(input => input.value)}),
    offerFor: plan => questions.forEach(([around, box, effect]) => (around.hidden = !box.input.checked && dishesWith(plan, effect).length === 0)),
  });
}

/** One dish in two sizes. Each translation of the headings must be among the importer's words, in words.json. */
function saveTemplate() {
  const allergens = ALLERGENS.filter(each => ['gluten', 'wheat', 'milk'].includes(each)).map(allergenName).join(', ');
  const row = (size, pence) => [t('Pizzas'), t('Margherita'), t('Tomato and mozzarella'), size, written(scaled(pence)), allergens];
  const lines = [t('Category, Name, Description, Size, Price, Allergens').split(', '), row('S', 850), row('L', 1150)]
    .map(cells => cells.map(cell => `"${cell}"`).join(hasDecimalComma ? ';' : ','));
  // Without the byte order mark, Excel does not read UTF-8.
  saveAs(new Blob([`\ufeff${lines.join('\r\n')}\r\n`], {type: 'text/csv'}), 'menu-template.csv');
}

function asFile(path, id) {
  const said = h('div', {'aria-live': 'assertive'});
  const save = (format, label) => button(label, () => trying(said, async () => {
    const file = await get(withQuery(path, {format, decimalComma: hasDecimalComma}), {wantsFile: true});
    saveAs(file, `menu-${id}.${format}`);
    fill(said);
  }), {id: `save-${format}`});
  return h('section', {class: 'panel', 'aria-labelledby': 'as-file'}, h('h2', {id: 'as-file'}, t('Export menu')),
    h('p', {class: 'soft'}, t('To change many dishes at once: export the menu, edit the file, and import it again.')), said,
    h('p', {class: 'actions'}, save('csv', t('Export as CSV')), save('xlsx', t('Export for Excel'))));
}

const LEFT = {
  NOT_A_DISH: t('this is not a dish'),
  NAME_MISSING: t('it has no name'),
  PRICE_MISSING: t('it has no price'),
  PRICE_UNCLEAR: t('its price could not be read'),
};
const REFUSED = {
  PRICES_AMBIGUOUS: t('All the prices in the file are whole numbers with no unit. Check the price of one dish, then choose.'),
  NO_PRICE_COLUMN: t('The file has no prices that we could find. Add a column with the heading “Price”, or choose the column below.'),
  NAME_COLUMN_UNCLEAR: t('We cannot tell which column has the names of the dishes. Choose it below.'),
  PRICE_COLUMN_UNCLEAR: t('We cannot tell which column has the prices. Choose it below.'),
  NOT_A_MENU: t('This does not look like a menu. Choose a table with a dish in each row, or a menu that another service has exported.'),
  OTHER_CURRENCY: t('The prices are not in {{currency}}, and we do not convert currencies. Enter them in {{currency}}, with {{symbol}}, and choose the file again.', {currency: MAJOR, symbol}),
  PRICES_WITHOUT_TAX: [t('The prices are marked as without tax. Enter the prices that customers pay and choose the file again, or choose their column below.'),
    region.addsTax && t('If tax is added at the checkout, first turn that on in the {{tax}} settings.', {tax})].filter(Boolean).join(' '),
  PRICES_WITH_TAX: t('The prices are marked as with tax, but you add tax to your prices. Enter the prices before tax and choose the file again, or choose their column below.'),
  NO_SUCH_SHEET: t('The sheet that you chose is not in the file.'),
  NO_SUCH_COLUMN: t('The column that you chose is not in the file.'),
  ENCODING_UNKNOWN: t('Some characters in the file cannot be read. Save it as UTF-8 or for Excel, and choose it again.'),
  TOO_LARGE: t('The file is too large. Remove pictures and other sheets from it, and choose it again.'),
  TOO_MANY_DISHES: t('The file has more dishes than a menu can have. Remove some, and choose it again.'),
};
const USES = {
  name: t('Name'), price: t('Price'), heading: t('Category'), description: t('Description'),
  size: t('Size or variant'), diet: t('Diet'), allergens: t('Allergens'), available: t('Availability'),
  hours: t('Hours'), services: t('Delivery or collection'), collection: t('Collection price'), adults: t('Adults only'),
  number: t('Dish number'), kitchen: t('Kitchen name'), choices: t('Required choice'), tax: t('Tax rate'),
};
const ONLY = {DELIVERY: t('Delivery only'), COLLECTION: t('Collection only')};
const OTHER_USES = {
  currency: columns => t('Columns used for the currency: {{columns}}.', {columns}),
  options: columns => t('Columns used for options: {{columns}}.', {columns}),
  structure: columns => t('Columns used for row types: {{columns}}.', {columns}),
};
const KINDS = {SHEET: t('Sheets'), COLUMN: t('Columns'), PART: t('Parts'), EMPTY_COLUMN: t('Empty columns')};

const refusal = reason => REFUSED[reason] ?? t('The file could not be read. Try another format.');

/** The hours that headings have in their names. They apply only if the owner ticks them. */
const proposals = all => h('fieldset', {id: 'proposed-hours', hidden: all.length === 0},
  h('legend', {}, t('Do these categories have their own hours?')),
  all.map(({section, hours}, i) => checkbox(t('Sell “{{section}}” only at these hours: {{hours}}', {section, hours}), {id: `accept-hours-${i}`, value: section})));

/** Only sizes share the allergens of their dish. Any other variant has to state its own. */
function unstatedVariants(dishes) {
  const lines = dishes.flatMap(dish => dish.options.filter(option => option.kind === 'VARIANTS').flatMap(option => {
    const unstated = option.choices.filter(variant => !variant.allergens && !isSameFood(dish, {...option, min: 1, max: 1}, variant));
    return unstated.length > 0 ? [h('li', {}, h('bdi', {}, dish.name), ` (${unstated.map(variant => variant.name).join(', ')})`)] : [];
  }));
  return finding('warn', t('The variants of {{count}} dishes state no allergens of their own.', {count: lines.length}), lines, {id: 'unstated-variants'},
    h('p', {}, t('These variants are not known sizes and state no allergens of their own, so customers will see their allergens as not stated. You can state them in each dish after saving.')));
}

/** One sentence, with the list behind it; nothing if the list is empty. */
const finding = (kind, sentence, entries, attributes, advice) => entries.length > 0
  && h('details', {class: `notice ${kind} finding`, open: entries.length <= OPEN_ENTRIES_MAX}, h('summary', {}, sentence), advice, h('ul', attributes, entries));

function offMenu(dishes) {
  const off = dishes.filter(dish => !dish.onMenu).map(dish => h('li', {}, h('bdi', {}, dish.name)));
  return finding('warn', t('{{count}} dishes stay off the menu.', {count: off.length}), off, {},
    h('p', {}, t('The file hides them, or their selling times or choices could not be read. You can put them on the menu after saving.')));
}

/** What the import does unasked, or beyond the menu. */
function notes(reading, dishes) {
  const all = [...reading.notes ?? [], dishes.some(dish => dish.taxPercent !== undefined)
    && t('The file’s tax rates apply from when you save. You can check them on the kitchen’s page under Money, in the tab {{tax}}.', {tax: TAX_TITLE})].filter(Boolean);
  return all.length > 0 && h('div', {id: 'import-notes'}, notice('info', all.map(note => h('p', {}, note))));
}

/** What the file itself keeps from customers at times. */
function notOnSale(dishes) {
  const entry = (name, ...more) => h('li', {}, h('bdi', {}, name), more);
  const sold = dishes.filter(dish => dish.onMenu);
  const soldOut = [...new Set(sold.flatMap(dish => [dish.terms?.soldOut && dish.name, ...dish.options.flatMap(option => option.choices).map(each => each.soldOut && each.name)]))]
    .filter(Boolean).map(name => entry(name));
  const timed = sold.filter(dish => dish.terms?.hours).map(dish => entry(dish.name, limits(dish.terms.hours)));
  return [finding('info', t('{{count}} dishes or choices are sold out.', {count: soldOut.length}), soldOut),
    finding('info', t('{{count}} dishes are sold only at certain times.', {count: timed.length}), timed)];
}

/** Each shared option once, with the number of its dishes. */
function sharedOptions(dishes) {
  const uses = new Map();
  dishes.flatMap(dish => dish.options).filter(option => option.kind === 'SHARED').map(option => JSON.stringify(option))
    .forEach(option => uses.set(option, (uses.get(option) ?? 0) + 1));
  const shown = (option, count) => h('tr', {}, h('td', {}, h('strong', {}, option.name), choices(option)),
    h('td', {class: 'figure'}, count));
  return uses.size > 0 && table('shared-options', t('Shared option'), t('Dishes'), [...uses].map(([option, count]) => shown(JSON.parse(option), count)));
}

const table = (id, first, second, rows) => h('table', {class: 'preview', id},
  h('thead', {}, h('tr', {}, h('th', {scope: 'col'}, first), h('th', {scope: 'col', class: 'figure'}, second))), h('tbody', {}, rows));

function menuTable(dishes) {
  let section = null;
  return table('understood', t('Dish'), t('Price'), dishes.map(dish => {
    const isNew = dish.section !== section;
    section = dish.section;
    return [isNew && h('tr', {}, h('th', {colspan: 2, scope: 'colgroup', class: 'heading'}, section ?? t('No category'),
      limits(dish.terms?.sectionHours, dish.terms?.sectionServices))), row(dish)];
  }));
}

const tag = text => text && [' ', h('span', {class: 'tag'}, text)];
const limits = (hours, services) => [tag(hours && localHours(hours)), tag(services?.length === 1 && ONLY[services[0]])];
const forCollection = (pence, collection) => collection !== undefined && collection !== pence && t('{{amount}} for collection', {amount: money(collection)});

const forCooks = kitchenName => kitchenName && labelled(t('Kitchen name'), kitchenName);

const isHalf = option => option.kind?.startsWith('HALF');

function row(dish) {
  const {hours, services, adultsOnly, collectionPricePence} = dish.terms ?? {};
  const variants = dish.options.find(option => option.kind === 'VARIANTS')?.choices ?? [];
  // What holds for all variants would read as "no allergens" beside a variant that has some.
  const isByVariant = variants.some(variant => variant.allergens);
  const shared = dish.options.filter(option => option.kind === 'SHARED').map(option => option.name);
  const isDeal = dish.options.some(option => !isHalf(option) && option.choices.some(choice => choice.part));
  return h('tr', {}, h('td', {}, dish.number && [h('span', {class: 'tag'}, t('No. {{number}}', {number: dish.number})), ' '], h('strong', {}, dish.name), effectTags(dish.planned), tag(dish.onMenu === false && t('Off the menu')), tag(isDeal && t('Meal deal')),
    tag(adultsOnly && t('Adults only')), limits(hours, services), tag(forCollection(dish.pricePence, collectionPricePence)),
    tag(dish.taxPercent !== undefined && labelled(t('Tax rate'), percent(dish.taxPercent))),
    dish.kitchenName && h('p', {class: 'small'}, forCooks(dish.kitchenName)),
    dish.description && h('p', {class: 'soft small'}, dish.description),
    variants.map(variant => variantLine(dish, variant, isByVariant)),
    dish.options.filter(option => !option.kind || isHalf(option)).map(option => choices(option, labelled(option.name))),
    shared.length > 0 && h('p', {class: 'small'}, t('Shared options: {{names}}', {names: shared.join(', ')})),
    !isByVariant && h('p', {}, facts(dish.diet, dish.allergens, t('Allergens not stated'))),
    dish.keepsAllergens && h('p', {class: 'soft small'}, t('Allergens are kept from your menu.'))),
  h('td', {class: 'figure'}, variants.some(variant => variant.pricePence > 0) ? t('from {{price}}', {price: money(dish.pricePence)}) : money(dish.pricePence)));
}

function variantLine(dish, {name, kitchenName, pricePence, collectionPricePence, onMenu, diet, allergens}, showsAllergens) {
  const pence = dish.pricePence + pricePence;
  // A variant contains the allergens of its dish too.
  const known = [...new Set([...dish.allergens ?? [], ...allergens ?? []])].sort();
  const claims = !showsAllergens ? facts(diet, null, false)
    : allergens ? facts(diet, known)
      : known.length > 0 ? warned(factsText(diet, known), t('Other allergens not stated')) : facts(diet, null, t('Allergens not stated'));
  return h('p', {class: 'small'}, `${name} ${money(pence)}`, tag(forCooks(kitchenName)), tag(onMenu === false && t('Off the menu')), tag(forCollection(pence, collectionPricePence)),
    ' ', claims);
}

const choices = (option, label) => h('p', {class: 'small'}, label, option.choices.map(priced).join(', '),
  tag(option.free && labelled(t('Free choices'), String(option.free))));

function priced({name, kitchenName, max, rules = {}, ...prices}) {
  const added = ({pricePence, pricesByVariant = {}}) =>
    Object.entries(pricesByVariant).map(([variant, pence]) => `${variant} + ${money(pence)}`).join(', ') || (pricePence ? `+ ${money(pricePence)}` : '');
  const notes = [added(prices), max && t('Up to {{max}}', {max}), rules.halfPrice && labelled(t('On one half'), added(rules.halfPrice) || money(0)),
    rules.notWith && labelled(t('Not available with'), rules.notWith.join(', ')), rules.preselected && t('Selected by default'), forCooks(kitchenName)].filter(Boolean);
  return notes.length > 0 ? `${name} (${notes.join('; ')})` : name;
}

/** The rows that are not on the menu, and why. */
function leftOut(left) {
  return finding('warn', t('{{count}} entries were skipped, and will not be sold.', {count: left.length}), left.map(({row, name, reason, currency}) =>
    h('li', {}, labelled([row && t('Row {{row}}', {row}), name].filter(Boolean).join(', ') || t('One entry'), `${why(reason, currency)}.`))), {id: 'left'});
}

const why = (reason, currency) => currency ? t('its price is in {{currency}}, not in {{expected}}', {currency, expected: MAJOR}) : LEFT[reason] ?? t('it could not be read');

const TAX_COLUMN = /\b(vat|[ghpq]st|tps|tvq|tax|impuesto|btw|mwst|ust|tva|iva)\b|steuer|税率|消費税/i;

/** The paths of JSON fields mean nothing to an owner, so they are only counted. */
function shownNames(kind, names) {
  const worded = names.filter(name => kind !== 'PART' || !/^…?[\w.@-]+$/.test(name));
  return worded.length === names.length ? names : [...worded, t('{{count}} fields that Grapevine does not use', {count: names.length - worded.length})];
}

/** All else that the file has and the menu will not. */
function notUsed(reading) {
  const unused = reading.unused ?? [];
  const namesOf = kind => unused.filter(each => each.kind === kind).map(each => each.name);
  const options = namesOf('OPTION').map(name => h('li', {}, name));
  const details = unused.filter(({kind}) => kind !== 'OPTION' && !KINDS[kind]).map(({row, name}) => h('li', {}, row && [t('Row {{row}}', {row}), ', '], name));
  const rest = Object.entries(KINDS).filter(([kind]) => namesOf(kind).length > 0)
    .map(([kind, label]) => h('li', {}, h('strong', {}, labelled(label)), shownNames(kind, namesOf(kind)).join('; ')));
  // A column may hold what a dish cannot be sold without, so a dropped one is never folded.
  const dropsColumn = namesOf('COLUMN').length > 0;
  const others = finding(dropsColumn ? 'warn' : 'info', t('In the file, but not used'), [...rest, reading.moreUnused > 0 && h('li', {}, t('And {{number}} more.', {number: reading.moreUnused}))].filter(Boolean));
  if (others) {
    others.open = dropsColumn || unused.length - options.length - details.length <= OPEN_ENTRIES_MAX;
  }
  return unused.length > 0 && h('div', {id: 'unused'},
    finding('warn', t('{{count}} options or choices were not imported, so nobody can order them.', {count: options.length}), options),
    finding('warn', t('{{count}} details were not imported. Check them.', {count: details.length}), details), others,
    namesOf('COLUMN').some(name => TAX_COLUMN.test(name))
      && notice('warn', h('p', {}, t('The file’s tax rates were not imported. After saving the menu, enter them on the kitchen’s page under Money, in the tab {{tax}}.', {tax: TAX_TITLE}))));
}

/** Which sheet and which columns were taken for what. The owner can choose others. */
function howRead(reading, needsChoosing, chooseSheet, chooseColumn) {
  if (!reading) {
    return null;
  }
  const {form, sheet, sheets, columns} = reading;
  const others = Object.entries(OTHER_USES).map(([use, sentence]) => [sentence, columns.filter(column => column.use === use)])
    .filter(([, taken]) => taken.length > 0).map(([sentence, taken]) => sentence(taken.map(called).join(', ')));
  const isGuessed = columns.some(column => column.guessed);
  return h('details', {class: 'finding', id: 'how-read', open: needsChoosing || isGuessed || sheets.length > 1},
    h('summary', {}, form ? t('Detected format: {{format}}.', {format: form}) : t('How the file was read')),
    isGuessed && notice('warn', h('p', {}, t('We guessed what some of the file’s columns mean. Check them before you save.'))),
    h('div', {class: 'pair'},
      sheets.length > 1 && select(t('Sheet'), sheets.map(name => [name, name]), sheet, chooseSheet, {id: 'sheet'}),
      columns.length > 0 && Object.keys(USES).map(use => columnFor(use, columns, chooseColumn))),
    others.length > 0 && h('p', {class: 'soft small'}, others.join(' ')));
}

const called = ({letter, name, example}) => name ?? t('Column {{letter}} ({{example}})', {letter, example});

function columnFor(use, columns, choose) {
  const taken = columns.filter(column => column.use === use);
  const now = taken.map(column => column.number).join(',') || 'none';
  const isNeeded = use === 'name' || use === 'price';
  const choices = [
    (!isNeeded || taken.length === 0) && ['none', isNeeded ? t('Choose a column') : t('No column')],
    taken.length > 1 && [now, taken.map(called).join(', ')],
    ...columns.map(column => [String(column.number), called(column)]),
  ].filter(Boolean);
  const label = taken.some(column => column.guessed) ? t('{{name}} (guessed)', {name: USES[use]}) : USES[use];
  return select(label, choices, now, value => choose(use, value), {id: `column-${use}`});
}
