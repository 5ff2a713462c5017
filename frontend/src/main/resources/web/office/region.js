// The cluster's region: the first question of the set-up, and its line in the settings.

import {whoIsIn} from '../accounts/login.js';
import {saving} from '../restaurants/kitchen-form.js';
import {get, put} from '../shared/api.js';
import {field, fill, h, notice} from '../shared/dom.js';
import {language, region, t, tParts} from '../shared/i18n.js';

const UNSUPPORTED = {
  CERTIFIED_TILLS: t('This country has rules for tills, which can require certification. Grapevine is not a certified till. Ask your tax adviser whether you also have to record its orders in one.'),
};

const countryNames = new Intl.DisplayNames(language, {type: 'region'});
const currencyName = code => `${new Intl.DisplayNames(language, {type: 'currency'}).of(code)} (${code})`;

/** A zone's id is English, so other languages get their own name for its time beside it. */
function zoneName(timeZone) {
  const id = timeZone.replaceAll('_', ' ');
  try {
    const name = new Intl.DateTimeFormat(language, {timeZone, timeZoneName: 'long'}).formatToParts().find(part => part.type === 'timeZoneName').value;
    return language.startsWith('en') ? id : `${name} (${id})`;
  } catch {
    // The browser is older than the zone's id.
    return id;
  }
}

let isFixed = false;

/** Until the country is chosen, the page's time zone is only a default. */
export const showZoneIfFixed = () => document.getElementById('zone')?.toggleAttribute('hidden', !isFixed);

/** Shows the question instead of any view until it is answered, because a first restaurant, voucher or fee would fix the default region. */
export async function inRegion(view, context) {
  if (!isFixed) {
    const settings = await get('/v1/settings', {signal: context.leaving});
    if (settings.needsRegion) {
      return regionView(context);
    }
    if (settings.region.country !== region.country || settings.region.timeZone !== region.timeZone) {
      // The page carries the region, and is older than the choice.
      location.reload();
      return h('p', {}, t('Loading…'));
    }
    isFixed = true;
    showZoneIfFixed();
  }
  return view(context);
}

export const regionLine = () => h('p', {id: 'region'},
  t('Country: {{country}}. Currency: {{currency}}. Time zone: {{zone}}. These cannot be changed.',
    {country: countryNames.of(region.country), currency: currencyName(region.currency), zone: zoneName(region.timeZone)}));

/** Browsers report some zones by their former names, such as Asia/Calcutta. */
function browserZone(zones) {
  const resolved = timeZone => {
    try {
      return new Intl.DateTimeFormat('en', {timeZone}).resolvedOptions().timeZone;
    } catch {
      return null;
    }
  };
  const own = resolved();
  return zones.find(zone => zone === own) ?? zones.find(zone => resolved(zone) === own);
}

async function regionView({again, leaving}) {
  const {items} = await get('/v1/countries', {signal: leaving});
  const countries = items.map(each => ({...each, name: countryNames.of(each.country)})).sort((a, b) => a.name.localeCompare(b.name, language));
  const ownZone = browserZone(countries.flatMap(each => each.timeZones));
  // eslint-disable-next-line compatible/scripts -- Safari 14 has Intl.Locale.maximize; the rule means the window's method.
  const suggested = countries.find(each => each.timeZones.includes(ownZone))?.country ?? new Intl.Locale(navigator.language).maximize().region;
  const option = (value, label, selected = false) => h('option', {value, selected}, label);
  const country = field(t('Country'), {tag: 'select', id: 'country', required: true, onchange: () => follow()});
  const zone = field(t('Time zone'), {tag: 'select', id: 'time-zone', required: true});
  const facts = h('div', {id: 'region-facts', 'aria-live': 'polite'});
  const follow = () => {
    const {currency, timeZones = [], unsupported = []} = countries.find(each => each.country === country.input.value) ?? {};
    zone.hidden = timeZones.length < 2;
    // A hidden field that is required would block the form.
    zone.input.disabled = zone.hidden;
    fill(zone.input, option('', t('Choose a time zone')), timeZones.map(each => option(each, zoneName(each), each === ownZone)));
    fill(facts, currency && h('p', {}, tParts('Prices will be in {{currency}}.', {currency: h('strong', {}, currencyName(currency))}),
      zone.hidden && [' ', t('The time zone is {{zone}}.', {zone: zoneName(timeZones[0])})]),
      unsupported.map(need => notice('warn', h('p', {}, UNSUPPORTED[need]))));
  };
  fill(country.input, option('', t('Choose a country')), countries.map(each => option(each.country, each.name, each.country === suggested)));
  follow();
  // The banner names the default time zone, which is not the cluster's yet. The page reloads after another choice.
  document.getElementById('zone')?.remove();
  return [h('h1', {}, t('Where is your business?')), whoIsIn(again), saving({
    id: 'region', label: t('Use this country'), fields: () => ({'/region/country': country, '/region/timeZone': zone}),
    read: () => ({region: {country: country.input.value, timeZone: zone.hidden ? null : zone.input.value}}),
    save: async (wanted, key) => {
      await put('/v1/settings', wanted, {key});
      again();
    },
  }, country, zone, facts, h('p', {}, h('strong', {}, t('You cannot change this later.')), ' ', t('All prices, addresses and opening hours depend on it.')))];
}
