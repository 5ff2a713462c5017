// @ts-check
// Settings > Stations: the owner names the kitchen's stations, and gives each category to one of them.

import {oldChoiceAt} from '../migration/device-station.js';
import {learnStations} from '../orders/kitchen-station.js';
import {get, put} from '../shared/api.js';
import {field, fill, h, select} from '../shared/dom.js';
import {typed} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {growing, saving} from './kitchen-form.js';

/**
 * @typedef {{id?: number, name: string}} Row
 * @typedef {Row & {categories: string[]}} Filled
 * @typedef {{stations: Row[], fallback: string, makers: Record<string, string>}} Content the last two name a station by keyOf
 */

const STATIONS_MAX = 20;
const NAME_CHARS = 30;

/** @type {(row: Row) => string} A new station has no id yet. */
const keyOf = ({id, name}) => (id ? String(id) : `new ${name}`);

/** @param {{argument: string, leaving: AbortSignal}} context */
export async function stationsView({argument: id, leaving}) {
  const path = `/v1/restaurants/${encodeURIComponent(id)}`;
  /** @type {(rowsOf: (shop: Api<'Stations'>) => Filled[]) => Promise<HTMLElement>} */
  const draw = async rowsOf => {
    const [shop, {items}] = await Promise.all([get(`${path}/stations`, {signal: leaving}), get(`${path}/menu/items`, {signal: leaving})]);
    const categories = /** @type {Api<'KitchenDishes'>['items']} */ (items).map(dish => dish.category);
    return stationsForm(path, shop, rowsOf(shop), [...new Set(categories)], () => draw(({stations}) => stations));
  };
  return [h('h1', {}, t('Stations')), await draw(proposed)];
}

/** @type {(shop: Api<'Stations'>) => Filled[]} A shop without stations starts from what this device has shown so far. */
function proposed({restaurantId, stations}) {
  const old = stations.length === 0 && oldChoiceAt(restaurantId);
  const named = (/** @type {string[]} */ categories) => ({name: categories[0].slice(0, NAME_CHARS), categories});
  return old ? [old.hidden, old.shown].filter(each => each.length > 0).map(named) : stations;
}

/** @type {(path: string, shop: Api<'Stations'>, first: Filled[], categories: string[], current: () => Promise<HTMLElement>) => HTMLElement} */
function stationsForm(path, shop, first, categories, current) {
  const list = growing({
    id: 'station-rows',
    words: [t('Add a station'), t('Remove this station')],
    values: first,
    max: STATIONS_MAX,
    isGrid: true,
    make: stationRow,
  });
  /** @type {() => any[]} */
  const rows = () => list.rows();
  const [firstRow] = rows();
  const fallback = stationChoice(t('A new category goes to'), 'default-station', firstRow);
  const makers = categories.map((category, index) =>
    stationChoice(typed(category), `maker-${index}`, rows()[first.findIndex(each => each.categories.includes(category))] ?? firstRow),
  );
  const choices = h('div', {}, h('h2', {}, t('Who makes what')), h('div', {class: 'station-categories'}, makers), fallback);
  const showChoices = () => {
    fallback.offer(rows(), rows()[0]);
    makers.forEach(each => each.offer(rows(), fallback.row()));
    choices.hidden = rows().length === 0;
  };
  ['input', 'change'].forEach(name => list.addEventListener(name, showChoices));
  showChoices();
  const keyIn = (/** @type {typeof fallback} */ choice) => (choice.row() ? keyOf(choice.row().read()) : '');
  return saving(
    {
      id: 'stations',
      label: t('Save stations'),
      beside: null,
      current,
      storedAtFirst: shop.stations.length === 0 && {stations: [], fallback: '', makers: {}},
      read: () => ({
        stations: list.read(),
        fallback: keyIn(fallback),
        makers: Object.fromEntries(categories.map((name, index) => [name, keyIn(makers[index])])),
      }),
      save: async (/** @type {Content} */ wanted, /** @type {string} */ key) => {
        learnStations(await put(`${path}/stations`, requestOf(wanted), {key}));
        return wanted.stations.length > 0 ? t('Saved. Now choose the station on each device, in the settings of its board.') : t('Saved.');
      },
    },
    h(
      'p',
      {},
      t('Each station, such as the grill or the bar, sees and finishes its own dishes. An order is ready when the last station is done.'),
    ),
    list,
    choices,
  );
}

/** @param {Row} [station] */
function stationRow(station) {
  const name = field(t('Name of the station'), {value: station?.name ?? '', required: true, maxlength: NAME_CHARS, autocomplete: 'off'});
  return Object.assign(h('div', {}, h('div', {class: 'cells'}, name)), {
    read: () => ({...(station?.id && {id: station.id}), name: name.input.value.trim()}),
  });
}

/**
 * A choice among the stations' rows, which follows their names as they are typed.
 *
 * @type {(label: string, id: string, row: any) => HTMLElement & {row: () => any, offer: (rows: any[], otherwise: any) => void}}
 */
function stationChoice(label, id, row) {
  /** @type {any[]} */
  let offered = [];
  let chosen = row;
  const element = select(label, [], '', (/** @type {string} */ index) => (chosen = offered[Number(index)]), {id});
  return Object.assign(element, {
    row: () => chosen,
    /** @type {(rows: any[], otherwise: any) => void} */
    offer(rows, otherwise) {
      offered = rows;
      chosen = rows.includes(chosen) ? chosen : otherwise;
      fill(
        element.input,
        rows.map((each, index) => h('option', {value: index, selected: each === chosen}, each.read().name)),
      );
    },
  });
}

/** @type {(content: Content) => Api<'StationsRequest'>} The API takes the default station first. */
function requestOf({stations, fallback, makers}) {
  const sorted = [...stations.filter(each => keyOf(each) === fallback), ...stations.filter(each => keyOf(each) !== fallback)];
  return {stations: sorted.map(each => ({...each, categories: Object.keys(makers).filter(name => makers[name] === keyOf(each))}))};
}
