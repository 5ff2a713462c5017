// The fields of an address, by the country's row. Where postcodes are optional or absent, the API's field postcode also holds an area:
// "Rathmines", or "Rathmines, D06 X285".

import {field, h, select} from '../shared/dom.js';
import {areaName, tidyPostcode} from '../shared/format.js';
import {language, region, t} from '../shared/i18n.js';

/** Whether a customer may give the name of an area in place of a postcode. */
export const hasNamedAreas = !region.postcode?.required;

/** Whether delivery areas are whole districts, and not any beginning of a postcode. */
export const hasDistricts = Boolean(region.postcode?.districtLetters);

/** Whether the position of a postcode can be known, and so distances can be measured. */
export const hasPositions = Boolean(region.openData);

/** Only English has the country's own word, such as Eircode. */
export const POSTCODE = language === 'en' && region.postcode ? region.postcode.name : t('Postcode');

/** The label of one field that takes whatever the country allows. */
export const PLACE = !hasNamedAreas ? POSTCODE : region.postcode ? t('{{postcode}} or area', {postcode: POSTCODE}) : t('Area');

export const isPostcodeFirst = region.address === 'POSTCODE_TOWN_STREET';

export const LINE1_HINT = isPostcodeFirst ? t('Prefecture and city first, then the block and the house number.')
  : region.address === 'STREET_POSTCODE_TOWN' ? t('Street and house number.') : '';

export const LINE2 = isPostcodeFirst ? t('Building and room (optional)') : t('Flat (optional)');

/**
 * The customer's postcode, with a choice of the restaurant's areas where the country has named areas.
 *
 * @return {fields, value(), set(text), say(text), offer(areas)}
 */
export function placeFields(value, attributes) {
  const postcode = region.postcode && field(hasNamedAreas ? t('{{postcode}} (optional)', {postcode: POSTCODE}) : POSTCODE, {...attributes, required: !hasNamedAreas});
  const area = hasNamedAreas && select(t('Area'), [], '', null, {id: postcode ? `${attributes.id}-area` : attributes.id});
  const fields = [area, postcode].filter(Boolean);
  let offered = [];
  // An area that the restaurant does not list stays a choice, so that the quote can say what is wrong with it.
  const choose = wanted => {
    const chosen = offered.find(each => each.localeCompare(wanted, 'en', {sensitivity: 'base'}) === 0) ?? wanted;
    area.input.replaceChildren(...[...new Set(['', ...offered, chosen])].map(each => h('option', {value: each}, areaName(each) || t('Choose your area'))));
    area.input.value = chosen;
  };
  const set = text => {
    const parts = area ? tidyPostcode(text).split(', ') : [text];
    const code = !area || isPostcode(parts[parts.length - 1]) ? parts.pop() : '';
    if (postcode) {
      postcode.input.value = code;
    }
    if (area) {
      choose(parts[0] ?? '');
    }
  };
  set(value);
  return {
    fields,
    set,
    value: () => fields.map(({input}) => input.value.trim()).filter(Boolean).join(', '),
    say: text => {
      const cause = postcode && postcode.input.value.trim() ? postcode : fields[0];
      fields.forEach(each => each.say(each === cause ? text : ''));
    },
    offer: areas => {
      offered = areas;
      if (area) {
        choose(area.input.value);
      }
    },
  };
}

/**
 * The postcode of a place that is within the delivery area only by its name, although the restaurant lists postcodes too; else null.
 * Postcode.fit decides in the same way.
 */
export function unlistedPostcode(place, areas) {
  const [, code] = place?.split(', ') ?? [];
  const codes = areas.filter(area => /^[A-Z\d -]+$/.test(area) && /\d/.test(area));
  const compact = text => text.replace(/[ -]/g, '');
  const covers = area => /^\d/.test(code) ? compact(code).startsWith(compact(area)) : `${code} `.startsWith(`${area} `);
  return code && codes.length > 0 && !codes.some(covers) ? code : null;
}

/** Without a pattern, a text with a digit and no word counts as a postcode. */
function isPostcode(text) {
  const pattern = region.postcode?.pattern;
  return pattern ? new RegExp(`^(?:${pattern})$`).test(text.replace(/[ -]/g, '')) : Boolean(region.postcode) && /\d/.test(text) && !/\p{L}{3}/u.test(text);
}
