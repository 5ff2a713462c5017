// A restaurant's VAT settings: its VAT number, the rates of its dishes, options and fees, and changes that are entered ahead.

import {isOnlyParts} from '../dishes/dish-terms.js';
import {briefPercent} from '../shared/amounts.js';
import {get, put} from '../shared/api.js';
import {button, checkbox, field, fill, h, notice, select} from '../shared/dom.js';
import {capital, typed} from '../shared/format.js';
import {dateFormat, labelled, region, t} from '../shared/i18n.js';
import {address as addressOf} from '../shared/router.js';
import {tax, TAX_TITLE} from '../shared/tax-name.js';
import {saving} from './kitchen-form.js';
import {servicesOffered, staffMenu} from './kitchen-menu-parts.js';

const NONE = '';
const MIXED = 'mixed';
const USUAL_RATES = (region.taxRates ?? []).map(String);
/** What it means to have no rate. */
const WITHOUT_RATE = {DISH: t('Not set'), DISH_AT_TABLE: t('Same as the dish'), OPTION: t('Same as the dish'),
  DELIVERY: t('Follows the food'), SERVICE_FEE: t('Follows the food')};
const NAMES_MAX = 5;
const DAY = dateFormat({dateStyle: 'long', timeZone: 'UTC'});

const valueOf = percent => String(percent ?? NONE);
const keyOf = ({of, which, option}) => JSON.stringify([of, which, option]);
const dayText = day => DAY.format(new Date(day));

function someOf(all) {
  const names = all.slice(0, NAMES_MAX).map(typed).join(', ');
  return all.length > NAMES_MAX ? t('{{names}} and {{number}} more', {names, number: all.length - NAMES_MAX}) : names;
}

function grouped(items, nameOf) {
  const groups = new Map();
  items.forEach(item => groups.set(nameOf(item), [...groups.get(nameOf(item)) ?? [], item]));
  return [...groups];
}

export async function vatView({argument: id, leaving}) {
  const path = `/v1/restaurants/${encodeURIComponent(id)}/vat`;
  const [stated, menu, {delivery}] = await Promise.all([get(path, {signal: leaving}), staffMenu(id, leaving), servicesOffered(id, leaving)]);
  const now = withoutDeals(stated, menu);
  const number = field(capital(t('{{tax}} number', {tax})), {id: 'vat-number', value: now.number ?? '', autocomplete: 'off'},
    [region.taxNumber && t('For example, {{example}}.', {example: region.taxNumber.example}),
      t('Leave blank if you are not {{tax}} registered, and receipts will show no {{tax}}.', {tax})].filter(Boolean).join(' '));
  const name = field(t('Name on receipts'), {id: 'vat-name', value: now.name ?? '', maxlength: 100},
    t('Only needed if your registered name differs from the restaurant name.'));
  const address = field(t('Address on receipts'), {id: 'vat-address', value: now.address ?? '', maxlength: 500},
    now.profileAddress ? t('Only needed if your registered address differs from {{address}}.', {address: typed(now.profileAddress)})
      : t('Receipts with a {{tax}} number need an address, and your profile has none.', {tax}));
  let form = new RatesForm(now, delivery);
  const rates = h('div', {}, form.element);
  return [h('h1', {}, TAX_TITLE), saving({
    id: 'vat', label: t('Save {{tax}}', {tax}),
    fields: () => ({'/number': number, '/name': name, '/address': address, '/rates/0/firstDay': form.firstDay}),
    read: () => form.checkFirstDay() ? {number: number.input.value, name: name.input.value, address: address.input.value, ...form.read()} : null,
    save: async (wanted, key) => {
      const saved = withoutDeals(await put(path, wanted, {key}), menu);
      form = new RatesForm(saved, delivery);
      fill(rates, form.element);
      number.input.value = saved.number ?? '';
      const day = wanted.rates[0]?.firstDay;
      const missing = unrated(saved).length;
      return [t('Saved.'), day ? t('The new rates apply from {{date}}.', {date: dayText(day)}) : t('This applies to new orders.'),
        missing > 0 && t('No rate is set for {{count}} dishes.', {count: missing})].filter(Boolean).join(' ');
    },
  }, number, name, address, rates)];
}

/** Leaves out the meal deals that need no rate, because their whole price has the rates of their dishes. */
function withoutDeals(settings, {items}) {
  const dishes = new Map(items.map(dish => [dish.id, dish]));
  // A choice such as that of the rice leaves the price alone, unless it is among the paid options.
  const withoutPlainOptions = deal => ({...deal, options: deal.options.filter(({variants, half, choices}) => variants || half || choices.some(choice => choice.dish))});
  const needsNone = ({id, percent, tablePercent, options}) => percent === undefined && tablePercent === undefined
    && !options && dishes.has(id) && isOnlyParts(withoutPlainOptions(dishes.get(id)), part => dishes.get(part));
  const isDeal = ({id}) => dishes.get(id)?.options.some(option => option.choices.some(choice => choice.dish));
  return {...settings, dishes: settings.dishes.filter(dish => !needsNone(dish)).map(dish => ({...dish, isDeal: isDeal(dish)}))};
}

const unrated = ({number, dishes}) => number ? dishes.filter(dish => dish.percent === undefined) : [];

/** The dishes that need a rate and have none. */
export const unratedDishes = async (id, settings, signal) => unrated(settings).length === 0 ? [] : unrated(withoutDeals(settings, await staffMenu(id, signal)));

/** Warns other views of dishes without a rate. It stays empty if the settings cannot be read, so that it holds up no view. */
export function unratedNotice(id, signal) {
  const element = h('div', {id: 'unrated'});
  get(`/v1/restaurants/${encodeURIComponent(id)}/vat`, {signal}).then(settings => unratedDishes(id, settings, signal)).catch(() => []).then(dishes => fill(element, dishes.length > 0
    && notice('warn', h('p', {}, t('No {{tax}} rate is set for {{names}}.', {tax, names: someOf(dishes.map(dish => dish.name))}), ' ',
      t('No {{tax}} is counted for such a dish, and its order gets no {{tax}} receipt.', {tax}), ' ',
      dishes.some(dish => dish.isDeal) && [t('A meal deal needs its own rate if it can cost more than its dishes do on their own, for example with a paid extra.'), ' '],
      h('a', {href: addressOf('vat', id)}, t('Set {{tax}} rates', {tax}))))));
  return element;
}

/** One row for each thing that can have a rate. */
const rowsOf = ({dishes, deliveryPercent, servicePercent}) => [
  ...dishes.flatMap(({id, category, name, percent, tablePercent, options = []}) => [
    {of: 'DISH', which: id, category, name, percent},
    {of: 'DISH_AT_TABLE', which: id, category, name, percent: tablePercent},
    ...options.map(option => ({of: 'OPTION', which: id, option: option.id, name: labelled(option.group, option.name), percent: option.percent})),
  ]),
  {of: 'DELIVERY', name: t('Delivery fee'), percent: deliveryPercent},
  {of: 'SERVICE_FEE', name: t('Service fee'), percent: servicePercent},
].map(row => ({...row, value: valueOf(row.percent), isEdited: false}));

/** The rates as they are on the chosen first day. Only edits are sent, so that a colleague's changes stay. */
class RatesForm {
  constructor(settings, delivers) {
    this.rows = rowsOf(settings);
    this.planned = settings.changes ?? [];
    this.offered = new Set([...USUAL_RATES, ...[...this.rows, ...this.planned].map(row => valueOf(row.percent))]);
    this.offered.delete(NONE);
    this.lists = [];
    this.cancelled = new Set();
    this.firstDay = field(t('First day of these rates'), {id: 'vat-first-day', type: 'date', onchange: () => this.showDay()},
      t('Leave blank to apply your changes now. To enter a change ahead, choose its first day. A day begins at 04:00, and an order gets the rates of the day that it is for.'));
    const missing = unrated(settings).map(dish => dish.name);
    const ofKind = kind => this.rows.filter(row => row.of === kind);
    this.element = h('div', {}, h('h2', {}, t('Rates')),
      missing.length > 0 && notice('warn', h('p', {id: 'vat-missing'}, t('No rate is set for {{names}}. An order with such a dish gets no {{tax}} receipt.', {names: someOf(missing), tax}))),
      h('p', {class: 'hint'}, t('Your prices include {{tax}}. A dish that you add later has no rate until you set one here. A meal deal has the rates of its dishes, and needs its own only for what it costs beyond them.', {tax})),
      this.otherRate(), this.dishes(ofKind('DISH')), this.tableRates(ofKind('DISH_AT_TABLE')), this.options(ofKind('OPTION')),
      h('fieldset', {}, h('legend', {}, t('Fees')),
        h('p', {class: 'hint'}, t('A fee that follows the food is split between the rates of the ordered food, in proportion to its prices. Tips have no {{tax}}.', {tax})),
        delivers && this.list(t('Delivery fee'), ofKind('DELIVERY'), {id: 'vat-delivery'}), this.list(t('Service fee'), ofKind('SERVICE_FEE'), {id: 'vat-service'})),
      this.firstDay, this.plannedChanges());
    this.showChoices();
  }

  checkFirstDay() {
    // A date that is only half typed reads as blank, which would apply the rates at once.
    const isBad = this.firstDay.input.validity.badInput;
    this.firstDay.say(isBad ? t('Enter the whole date, or clear it.') : '');
    return !isBad;
  }

  read() {
    const before = this.savedValues();
    const firstDay = this.firstDay.input.value || undefined;
    const rates = this.rows.map(row => row.of === 'DISH_AT_TABLE' && !this.atTable.input.checked ? {...row, value: NONE} : row)
      .filter(row => row.value !== before.get(keyOf(row)))
      .map(({of, which, option, value}) => ({...of === 'DISH_AT_TABLE' ? {of: 'DISH', atTable: true} : {of},
        which, option, percent: value === NONE ? undefined : Number(value), firstDay}));
    return {rates, cancelChanges: [...this.cancelled]};
  }

  /** The saved rates on the first day, by the keys of the rows. */
  savedValues() {
    const due = this.planned.filter(({firstDay}) => firstDay <= this.firstDay.input.value && !this.cancelled.has(firstDay));
    return new Map([...this.rows, ...due].map(rate => [keyOf(rate), valueOf(rate.percent)]));
  }

  showDay() {
    const saved = this.savedValues();
    this.rows.filter(row => !row.isEdited).forEach(row => { row.value = saved.get(keyOf(row)); });
    this.showValues();
  }

  showChoices() {
    const rates = [...this.offered].sort((a, b) => b - a);
    this.lists.forEach(({input, rows}) => fill(input, h('option', {value: NONE}, WITHOUT_RATE[rows[0].of]),
      rates.map(value => h('option', {value}, briefPercent(value))), rows.length > 1 && h('option', {value: MIXED, disabled: true}, t('Mixed rates'))));
    this.showValues();
  }

  showValues() {
    this.lists.forEach(({input, rows}) => { input.value = rows.every(row => row.value === rows[0].value) ? rows[0].value : MIXED; });
  }

  /** A drop-down list that sets the rate of all these rows. */
  list(label, rows, attributes) {
    const element = select(label, [], NONE, value => {
      rows.forEach(row => Object.assign(row, {value, isEdited: true}));
      this.showValues();
    }, attributes);
    this.lists.push({input: element.input, rows});
    return element;
  }

  otherRate() {
    const rate = field(t('Rate in percent'), {id: 'vat-other', inputmode: 'decimal', autocomplete: 'off'}, t('Only if the lists below lack your rate.'));
    const said = h('p', {'aria-live': 'polite', id: 'vat-other-said'});
    const add = () => {
      const text = rate.input.value.normalize('NFKC').replace(/\s*%?\s*$/, '').trim().replace(',', '.');
      // 0.2 is far more likely to mean 20% than 0.2%.
      const isFraction = Number(text) > 0 && Number(text) < 1;
      const isRate = !isFraction && /^\d{1,3}(\.\d{1,2})?$/.test(text) && Number(text) <= 100;
      rate.say(isRate ? '' : isFraction ? t('Enter the rate in percent, such as 20 for 20%.') : t('Enter a number from 0 to 100, with at most two decimals.'));
      fill(said, isRate && t('You can now choose {{rate}} in the lists below.', {rate: briefPercent(Number(text))}));
      if (isRate) {
        this.offered.add(String(Number(text)));
        this.showChoices();
      }
    };
    rate.input.addEventListener('keydown', event => {
      if (event.key === 'Enter') {
        event.preventDefault();
        add();
      }
    });
    const usual = USUAL_RATES.map(briefPercent).reduce((first, last, index) =>
      index === 0 ? last : index < USUAL_RATES.length - 1 ? `${first}, ${last}` : t('{{first}} or {{last}}', {first, last}), '');
    return h('details', {id: 'vat-another', open: this.offered.size === 0}, h('summary', {}, usual ? t('Use a rate other than {{rates}}', {rates: usual}) : t('Add the rates that apply to you')), rate,
      h('p', {class: 'actions'}, button(t('Add this rate'), add, {class: 'quiet', id: 'vat-other-add'})), said);
  }

  /** @param prefix keeps the ids and attributes of a second set of lists apart */
  dishes(rows, prefix = '') {
    return rows.length === 0 ? h('p', {}, t('Your menu has no dishes yet.')) : [this.list(t('All dishes'), rows, {id: `vat-${prefix}all`}),
      grouped(rows, row => row.category).map(([heading, some]) => h('fieldset', {}, h('legend', {}, h('bdi', {}, heading)),
        this.list(t('All in this category'), some, {[`data-${prefix}heading`]: heading}),
        h('details', {}, h('summary', {}, t('Each dish ({{number}})', {number: some.length})),
          some.map(row => this.list(h('bdi', {}, row.name), [row], {[`data-${prefix}dish`]: row.which})))))];
  }

  /** Most restaurants need no second set of lists, so it is built at the first tick. Saving without the tick takes its rates back. */
  tableRates(rows) {
    const lists = h('fieldset', {id: 'vat-table'});
    const show = () => {
      lists.hidden = !this.atTable.input.checked;
      if (!lists.hidden && !lists.firstChild) {
        fill(lists, h('legend', {}, t('Only for orders at a table')), this.dishes(rows, 'table-'));
        this.showChoices();
      }
    };
    const checked = rows.some(row => row.value !== NONE) || this.planned.some(change => change.of === 'DISH_AT_TABLE');
    this.atTable = checkbox(t('Orders at a table have different rates'), {id: 'at-table', checked, onchange: show});
    show();
    return rows.length > 0 && [this.atTable, lists];
  }

  /** An option that several dishes have is listed once. */
  options(rows) {
    const groups = grouped(rows, row => row.name);
    return groups.length > 0 && h('fieldset', {}, h('legend', {}, t('Options')),
      h('p', {class: 'hint'}, t('An option, such as a can with a meal, can have its own rate. The rate applies to the price that the option adds, so free options are not listed.')),
      h('details', {id: 'vat-options'}, h('summary', {}, t('Each option ({{number}})', {number: groups.length})),
        groups.map(([name, some]) => this.list(h('bdi', {}, name), some, {'data-option': name}))));
  }

  plannedChanges() {
    const names = new Map(this.rows.map(row => [keyOf(row), row.of === 'DISH_AT_TABLE' ? t('{{name}} (at a table)', {name: row.name}) : row.name]));
    const rateOf = change => change.percent === undefined ? WITHOUT_RATE[change.of] : briefPercent(change.percent);
    const cancel = (day, isChecked) => {
      this.cancelled[isChecked ? 'add' : 'delete'](day);
      this.showDay();
    };
    const shown = this.planned.filter(change => names.has(keyOf(change)));
    return shown.length > 0 && h('div', {id: 'vat-planned'}, h('h2', {}, t('Planned changes')),
      grouped(shown, change => change.firstDay).map(([day, changes]) => h('fieldset', {}, h('legend', {}, t('From {{date}}', {date: dayText(day)})),
        grouped(changes, rateOf).map(([rate, some]) => h('p', {}, labelled(rate, someOf([...new Set(some.map(change => names.get(keyOf(change))))])))),
        checkbox(t('Cancel this change when I save'), {onchange: event => cancel(day, event.target.checked)}))));
  }
}
