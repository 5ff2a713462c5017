// @ts-check
// The owner's view of the delivery zones: the map, its tools, and each zone's name, fee and minimum order.

import {readGeoJson} from '../places/geojson.js';
import {openMap} from '../places/leaflet.js';
import {canLocate, devicePosition, lookUp, mapServices, positionIn, positionOfShop, positionText} from '../places/position.js';
import {movableCorners, RADIUS_METRES_MAX, shapeOf, zoneEditor} from '../places/zone-editor.js';
import {colourOf} from '../places/zone-layers.js';
import {amountInput, penceOf, withSymbol} from '../shared/amounts.js';
import {get, put} from '../shared/api.js';
import {button, complaint, field, fill, h, notice, setText, trying} from '../shared/dom.js';
import {money} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {address} from '../shared/router.js';
import {fieldsOfRows, saving} from './kitchen-form.js';

/**
 * @typedef {import('../places/geojson.js').Outline} Outline
 * @typedef {Outline & {row: ReturnType<typeof zoneRow>}} Zone
 */

const FILE_BYTES_MAX = 20_000_000;
const RADIUS_STEP_METRES = 2_000;

/** @type {Map<string, ZonesForm>} By restaurant. A new order can call the owner away in the middle of drawing. */
const forms = new Map();

window.addEventListener('beforeunload', event => [...forms.values()].some(form => form.isUnsaved()) && event.preventDefault());

/** @param {{argument: string, leaving: AbortSignal}} context */
export async function zonesView({argument: id, leaving}) {
  const path = `/v1/restaurants/${encodeURIComponent(id)}`;
  const [services, saved, terms, profile] = await Promise.all([mapServices(leaving),
    ...['delivery-zones', 'terms', 'profile'].map(part => get(`${path}/${part}`, {signal: leaving}))]);
  const before = forms.get(id);
  const form = before?.isUnsaved() ? before : new ZonesForm(`${path}/delivery-zones`, saved, saved.centre ?? await ownPosition(profile, services, leaving));
  forms.set(id, form);
  leaving.addEventListener('abort', () => (form.editor = null), {once: true});
  openMap(form.place, services, leaving).then(opened => form.drawOn(opened), problem => fill(form.place, complaint(problem)));
  return [h('h1', {}, t('Delivery zones')),
    !services.tileUrl && notice('info', h('p', {id: 'no-tiles'}, t('The map has no streets until the operator turns it on, in the office under Settings. You can still add circles, and import a file.'))),
    !services.geocoderUrl && notice('info', h('p', {id: 'no-geocoder'}, t('Addresses are not looked up until the operator turns that on, in the office under Settings. Until then, customers have to set their pin themselves.'))),
    form.view(terms.bands[0].feePence, address('terms', id))];
}

/** @type {(profile: Api<'Profile'>, services: Api<'MapServices'>, signal: AbortSignal) => Promise<Api<'Position'> | null>} */
async function ownPosition(profile, {geocoderUrl}, signal) {
  const {address: street, postcode} = profile;
  const found = geocoderUrl && street && postcode ? (await lookUp({line1: street.replace(/\n/g, ', ').slice(0, 100), postcode}, signal)).position : null;
  return found ?? positionOfShop(profile);
}

class ZonesForm {
  /**
   * @param {string} path
   * @param {Api<'DeliveryZones'>} saved
   * @param {Api<'Position'> | null} centre
   */
  constructor(path, saved, centre) {
    this.path = path;
    /** @type {Omit<import('../places/zone-editor.js').Drawing, 'zones'> & {zones: Zone[]}} */
    this.drawing = {centre, zones: [], chosen: null, draft: null};
    /** @type {ReturnType<typeof zoneEditor> | null} */
    this.editor = null;
    this.place = h('div', {id: 'zone-map'});
    this.tools = h('p', {class: 'actions'});
    this.advice = h('p', {class: 'hint', id: 'zone-advice', role: 'status'});
    this.said = h('div', {'aria-live': 'polite', id: 'zone-said'});
    this.unsaved = h('span', {class: 'soft', id: 'zones-unsaved'});
    this.cheaper = h('strong');
    this.postcodeFeePence = 0;
    this.list = h('ol', {class: 'plain', id: 'zone-list'});
    this.file = h('input', {type: 'file', id: 'zone-file', hidden: true, onchange: () => trying(this.said, () => this.importFile())});
    this.centre = field(t('Position of your restaurant'), {id: 'zone-centre', autocomplete: 'off', onchange: () => this.readCentre()},
      t('Latitude and longitude, as a map app copies them.'));
    saved.zones.forEach(zone => this.add(zone));
    this.savedText = JSON.stringify(this.read());
  }

  /**
   * @param {number} postcodeFeePence what an order without a pin pays
   * @param {string} feesLink
   */
  view(postcodeFeePence, feesLink) {
    this.postcodeFeePence = postcodeFeePence;
    const hint = h('p', {class: 'hint', id: 'without-pin'},
      t('An order without a pin, such as one by telephone, pays the fee for its postcode. That is {{fee}} unless the postcode has its own.', {fee: money(postcodeFeePence)}), ' ',
      this.cheaper, ' ', h('a', {href: feesLink}, t('Delivery fees')));
    this.changed();
    const locate = () => trying(this.said, async () => this.moveTo(await devicePosition()));
    const form = saving({
      id: 'zones', label: t('Save zones'), beside: this.unsaved,
      fields: () => ({'/centre': this.centre, ...fieldsOfRows('/zones', this.drawing.zones.map(zone => zone.row))}),
      read: () => this.drawing.draft ? (fill(this.said, notice('warn', h('p', {}, t('Finish or cancel the shape that you are drawing.')))), null) : this.read(),
      save: async (/** @type {Api<'DeliveryZones'>} */ wanted, /** @type {string} */ key) => {
        await put(this.path, wanted, {key});
        this.savedText = JSON.stringify(wanted);
        this.markUnsaved();
        return t('Saved. These fees apply to new orders.');
      },
    }, this.centre, canLocate && h('p', {}, button(t('Use this device’s position'), locate, {class: 'quiet', id: 'zone-locate'})),
    h('p', {class: 'hint'}, t('Where zones overlap, the first in this list applies. A delivery to a pin outside all zones is refused.')), this.list, hint);
    form.addEventListener('input', () => this.markUnsaved());
    return h('div', {class: 'zones'}, h('div', {class: 'zone-drawing'}, this.tools, this.file, this.advice, this.said, this.place), form);
  }

  /** @param {import('../places/leaflet.js').Opened} opened */
  drawOn(opened) {
    this.editor = zoneEditor(opened, this.drawing, () => this.changed());
    opened.map.once('resize', () => this.editor?.fit());
    this.editor.fit();
    this.changed();
  }

  read() {
    const {centre, zones} = this.drawing;
    return {centre, zones: zones.map(({row, geometry, radiusMetres}) => ({...row.read(), geometry, radiusMetres}))};
  }

  isUnsaved() {
    return JSON.stringify(this.read()) !== this.savedText;
  }

  markUnsaved() {
    setText(this.unsaved, this.isUnsaved() ? t('Not saved yet') : '');
    setText(this.cheaper, this.read().zones.some(({feePence}) => (feePence ?? 0) > this.postcodeFeePence) ? t('That is lower than in some of your zones, and customers can remove their pin.') : '');
  }

  changed() {
    const {centre, zones, chosen, draft} = this.drawing;
    if (centre) {
      this.centre.input.value = positionText(centre);
      this.centre.say('');
    }
    const rows = zones.map((zone, index) => zone.row.show(index, zone === chosen));
    // A row that is put back would lose the focus.
    if (rows.length !== this.list.children.length || rows.some((row, index) => row !== this.list.children[index])) {
      fill(this.list, rows);
    }
    this.showTools();
    setText(this.advice, !centre ? t('First set the position of your restaurant.') : draft ? t('Tap the corners of the zone on the map, one after the other.')
      : chosen?.radiusMetres ? t('Drag the handles to move the circle, and to change its size.')
        : chosen && movableCorners(chosen) ? t('Drag a corner to move it, or tap it to remove it. Drag a small handle to add a corner.')
          : chosen ? t('This shape is too detailed to change here. Import it again to change it.') : t('Add a zone, or choose one in the list to change it.'));
    this.editor?.show();
    this.markUnsaved();
  }

  showTools() {
    const {centre, draft} = this.drawing;
    const focused = this.tools.querySelector(':focus')?.id;
    /** @type {(label: string, id: string, isReady: unknown, work: () => void) => HTMLElement} */
    const tool = (label, id, isReady, work) => button(label, () => (fill(this.said), work(), this.changed()), {id, disabled: !isReady, class: id === 'finish-shape' && 'main'});
    fill(this.tools, draft ? [
      tool(t('Finish the shape'), 'finish-shape', draft.length >= 3, () => this.addNew({geometry: shapeOf(draft)})),
      tool(t('Undo'), 'undo-corner', draft.length > 0, () => draft.pop()),
      tool(t('Cancel'), 'cancel-shape', true, () => (this.drawing.draft = null)),
    ] : [
      tool(t('Add a circle'), 'add-circle', centre, () => this.addCircle()),
      tool(t('Draw a shape'), 'draw-shape', centre && this.editor, () => Object.assign(this.drawing, {draft: [], chosen: null})),
      tool(t('Import GeoJSON'), 'import-zones', centre, () => this.file.click()),
    ]);
    focused && document.getElementById(focused)?.focus();
  }

  readCentre() {
    const typed = positionIn(this.centre.input.value);
    typed ? this.moveTo(typed) : this.centre.say(t('Enter the latitude and then the longitude, such as {{example}}.', {example: '52.5163, 13.3777'}));
  }

  /** @param {Api<'Position'>} centre */
  moveTo(centre) {
    this.drawing.centre = centre;
    this.editor?.fit();
    this.changed();
  }

  addCircle() {
    const {centre, zones} = this.drawing;
    const radiusMetres = Math.min(RADIUS_METRES_MAX, RADIUS_STEP_METRES + Math.max(0, ...zones.map(zone => zone.radiusMetres ?? 0)));
    this.addNew({geometry: {type: 'Point', coordinates: [centre?.longitude, centre?.latitude]}, radiusMetres});
    this.editor?.fit();
  }

  /** @param {Omit<Outline, 'name'>} outline */
  addNew(outline) {
    const zone = this.add({...outline, name: t('Zone {{number}}', {number: this.drawing.zones.length + 1})});
    Object.assign(this.drawing, {chosen: zone, draft: null});
    this.changed();
    zone.row.element.scrollIntoView({block: 'nearest'});
  }

  /** @param {Outline & Partial<Api<'DeliveryZone'>>} value a new zone has no fee, so that the owner has to enter one */
  add(value) {
    const {zones} = this.drawing;
    const zone = /** @type {Zone} */ ({...value});
    /** @type {(work: () => unknown) => () => void} */
    const then = work => () => (work(), this.changed());
    zone.row = zoneRow(zone, value, {
      choose: then(() => this.drawing.draft ?? (this.drawing.chosen = zone)),
      fit: () => this.editor?.fit(),
      raise: then(() => zones.splice(zones.indexOf(zone) - 1, 2, zone, zones[zones.indexOf(zone) - 1])),
      remove: then(() => (zones.splice(zones.indexOf(zone), 1), this.drawing.chosen = null)),
    });
    zones.push(zone);
    return zone;
  }

  async importFile() {
    const [file] = this.file.files;
    if (file.size > FILE_BYTES_MAX) {
      this.file.value = '';
      throw new Error(t('This file is larger than {{max}} MB. Simplify the shapes.', {max: FILE_BYTES_MAX / 1_000_000}));
    }
    const bytes = new Uint8Array(await file.arrayBuffer());
    // Otherwise the same file could not be chosen again after it was corrected.
    this.file.value = '';
    const {outlines, skipped} = readGeoJson(bytes);
    const named = outlines.map((outline, index) =>
      ({...outline, name: outline.name || t('Zone {{number}}', {number: this.drawing.zones.length + index + 1}), feePence: 0, minimumOrderPence: 0}));
    /** @type {Api<'DeliveryZones'>} */
    const checked = await put(`${this.path}?dryRun=true`, {centre: this.drawing.centre, zones: named});
    checked.zones.forEach(({name, geometry, radiusMetres}) => this.add({name, geometry, radiusMetres}));
    this.editor?.fit();
    this.changed();
    fill(this.said, notice('good', h('p', {}, t('Zones added: {{number}}. Enter their fees, and save.', {number: outlines.length}),
      skipped > 0 && [' ', t('Lines and points left out: {{number}}.', {number: skipped})])));
  }
}

/**
 * @param {Outline} zone whose radius the row changes
 * @param {Partial<Api<'DeliveryZone'>>} value
 * @param {Record<'choose' | 'fit' | 'raise' | 'remove', () => void>} actions
 */
function zoneRow(zone, value, {choose, fit, raise, remove}) {
  const name = field(t('Name'), {value: zone.name, required: true, maxlength: 100, 'data-zone': 'name'});
  const fee = field(withSymbol(t('Delivery fee')), {...amountInput(value.feePence), 'data-zone': 'fee'});
  const minimum = field(withSymbol(t('Minimum order')), {...amountInput(value.minimumOrderPence ?? 0), 'data-zone': 'minimum'});
  const radius = field(t('Radius (km)'), {type: 'number', min: 0.01, max: RADIUS_METRES_MAX / 1000, step: 'any', inputmode: 'decimal', required: true, 'data-zone': 'radius',
    oninput: () => radius.input.validity.valid && (zone.radiusMetres = Math.round(radius.input.value * 1000), choose(), fit())});
  const up = button(t('Move up'), () => (raise(), name.input.scrollIntoView({block: 'nearest'})), {class: 'quiet', 'data-do': 'up'});
  const element = h('li', {class: 'zone', onfocusin: choose}, h('div', {class: 'pair'}, name, zone.radiusMetres ? radius : null), h('div', {class: 'pair'}, fee, minimum),
    h('p', {class: 'actions'}, button(t('Change on the map'), choose, {class: 'quiet', 'data-do': 'choose'}), up, button(t('Remove'), remove, {class: 'quiet', 'data-do': 'remove'})));
  let shownGeometry = zone.geometry;
  return {
    element,
    fields: () => ({'/name': name, '/geometry': name, '/radiusMetres': radius, '/feePence': fee, '/minimumOrderPence': minimum}),
    read: () => ({name: name.input.value.trim(), feePence: penceOf(fee), minimumOrderPence: penceOf(minimum)}),
    /** @type {(index: number, isChosen: boolean) => HTMLElement} */
    show(index, isChosen) {
      element.style.setProperty('--zone', colourOf(index));
      element.classList.toggle('chosen', isChosen);
      up.disabled = index === 0;
      if (shownGeometry !== zone.geometry) {
        shownGeometry = zone.geometry;
        name.say('');
      }
      if (zone.radiusMetres && Math.round(radius.input.value * 1000) !== zone.radiusMetres) {
        radius.input.value = String(zone.radiusMetres / 1000);
      }
      return element;
    },
  };
}
