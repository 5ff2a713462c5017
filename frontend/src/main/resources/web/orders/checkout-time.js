// The checkout's time picker: as soon as possible, or one of the restaurant's available time slots.

import {hasNamedAreas} from '../places/address.js';
import {get, withQuery} from '../shared/api.js';
import {button, fill, h, select} from '../shared/dom.js';
import {clock, when} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {addDays, appliesAt, covers, dateOf, dayName, isClosedOn} from '../shared/opening.js';
import {knownRestaurant} from './shop-reads.js';

const DAYS_AHEAD = 14;
const PATIENCE_MILLIS = 5_000;

/** The days for which orders are taken, each as [date, name]. */
export function orderDays() {
  const today = dateOf(Date.now());
  return Array.from({length: DAYS_AHEAD + 1}, (_, ahead) => addDays(today, ahead)).map(date => [date, dayName(date, today)]);
}

/**
 * Offers only what the restaurant would take.
 *
 * @param chosen the time that was chosen before; null for as soon as possible
 * @param order postcode(): empty for a collection; lacksPostcode(); isCollected(); mayBeNow(): a promise of whether an order for now would be
 *   taken; dishHours(): a promise of the hours to which the basket's dishes are limited; shown(): called when the times have changed
 * @param changed called with the new choice
 * @return {element, later, lacksTime(), refresh()}: later may offer a time to tap; refresh is called when the service, the postcode or the basket has changed
 */
export function timeForm(restaurantId, chosen, order, changed, leaving) {
  const today = dateOf(Date.now());
  let wanted = chosen;
  let turn = 0;
  const hours = openingHoursOf(restaurantId);
  const day = select(t('Day'), orderDays(), wanted ? dateOf(wanted) : today, () => refresh(), {id: 'day'});
  let dayOfWanted = day.input.value;
  const time = select(t('Time'), [], null, value => {
    wanted = value || null;
    time.input.setCustomValidity('');
    fill(later);
    changed(wanted);
  }, {id: 'time'});
  const why = h('p', {class: 'wrong wide', id: 'no-times', role: 'status', hidden: true});
  const later = h('p', {class: 'later'});
  /** The times of a day that suit the service and all dishes; null if they are not known. */
  const timesOn = async date => {
    const [free, opening, dishHours] = await Promise.all([slotsOf(restaurantId, date, order.postcode(), leaving), hours, order.dishHours()]);
    // The kitchen finishes its last orders after closing, but nobody should plan to come to a locked door.
    const isOpen = millis => !order.isCollected() || !opening || covers(opening, millis - 1);
    return free && free.filter(({at}) => isOpen(Date.parse(at)) && dishHours.every(each => appliesAt(each, Date.parse(at))));
  };
  /** Offers the first time if this day has none, or for dishes that are not served now. It is not chosen unasked, because the customer may want food now. */
  const offerFirst = async (dishHours, mine) => {
    for (const {value: date} of [...day.input.options].filter(each => !each.disabled && !dishHours.some(week => isClosedOn(each.value, week) && isClosedOn(addDays(each.value, -1), week)))) {
      const slots = await timesOn(date);
      if (!slots || mine !== turn) {
        return;
      }
      if (slots.length > 0) {
        fill(later, button(t('Set the time to {{time}}', {time: when(slots[0].at)}), () => {
          day.input.value = dayOfWanted = date;
          wanted = slots[0].at;
          changed(wanted);
          time.input.focus();
          return refresh();
        }, {id: 'first-time'}));
        return;
      }
    }
  };
  /** Another day has no "as soon as possible", so its first time is chosen. An order for later never becomes one for now. */
  const refresh = async () => {
    const mine = ++turn;
    const isToday = day.input.value === today;
    // The times of a delivery depend on where it goes.
    const lacksPostcode = order.lacksPostcode();
    const [slots, mayBeNow, dishHours] = await Promise.all([lacksPostcode ? null : timesOn(day.input.value), isToday && order.mayBeNow(), order.dishHours()]);
    if (leaving.aborted || mine !== turn) {
      return;
    }
    const keep = day.input.value === dayOfWanted ? wanted : isToday ? null : slots?.[0]?.at ?? null;
    dayOfWanted = day.input.value;
    const none = lacksPostcode ? (hasNamedAreas ? t('Choose area') : t('Enter postcode')) : !slots ? t('Unavailable') : slots.length ? t('Choose a time') : t('No times');
    time.input.replaceChildren(...options(slots, mayBeNow, keep, none));
    time.input.required = !mayBeNow;
    why.hidden = Boolean(lacksPostcode || mayBeNow || keep || slots?.length);
    why.textContent = why.hidden ? '' : slots ? t('No times are available on this day. Choose another day.') : t('We could not load the times. Choose the day again.');
    time.input.setCustomValidity(why.textContent);
    fill(later);
    if ((dishHours.length > 0 || slots?.length === 0) && !lacksPostcode && !mayBeNow && !slots?.some(slot => slot.at === keep)) {
      offerFirst(dishHours, mine);
    }
    order.shown();
    if (keep !== wanted) {
      wanted = keep;
      changed(wanted);
    }
  };
  time.input.append(h('option', {value: wanted ?? ''}, wanted ? clock(wanted) : '…'));
  refresh();
  hours.then(opening => markClosedDays(day.input, opening));
  return {element: h('div', {class: 'fields'}, day, time, why), later, lacksTime: () => !time.input.validity.valid, refresh};
}

const openingHoursOf = async id => (await knownRestaurant(id).catch(() => ({}))).opening;

/** Without the hours all days stay, and each says for itself that it has no times. */
function markClosedDays(days, opening) {
  for (const option of days.options) {
    if (opening && !option.selected && isClosedOn(option.value, opening)) {
      option.disabled = true;
      option.textContent = t('{{day}}: closed', {day: option.textContent});
    }
  }
}

/** A time that was chosen and is gone stays in view, so that the customer chooses the next one. */
function options(slots, mayBeNow, wanted, none) {
  const option = (value, text, disabled = false) => h('option', {value, disabled, selected: value === (wanted ?? '')}, text);
  return [
    mayBeNow ? option('', t('ASAP')) : !wanted && option('', none, true),
    wanted && !slots?.some(slot => slot.at === wanted) && option(wanted, slots ? t('{{time}}: no longer available', {time: when(wanted)}) : clock(wanted), Boolean(slots)),
    ...(slots ?? []).map(slot => option(slot.at, slotText(slot))),
  ].filter(Boolean);
}

const slotText = ({at, ordersLeft: count}) => count > 0 && count < 3 ? t('{{time}} ({{count}} slots left)', {time: slotClock(at), count}) : slotClock(at);

/** When the clocks go back, by an hour or by half an hour, some times come twice. */
function slotClock(at) {
  const time = clock(at);
  const recurs = direction => [30, 60].some(minutes => clock(Date.parse(at) + direction * minutes * 60_000) === time);
  return recurs(1) ? t('{{time}} (summer time)', {time}) : recurs(-1) ? t('{{time}} (winter time)', {time}) : time;
}

/** The times of a day for which the restaurant takes orders; null if they are not known. */
export async function slotsOf(restaurantId, date, postcode, leaving) {
  try {
    const path = withQuery(`/v1/restaurants/${encodeURIComponent(restaurantId)}/slots`, {date, postcode});
    return (await get(path, {signal: leaving, patience: PATIENCE_MILLIS})).slots;
  } catch {
    // Orders for now are possible without them.
    return null;
  }
}
