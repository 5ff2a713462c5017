// Formats money, times, distances and order statuses for display.

const POUNDS = new Intl.NumberFormat('en-GB', {style: 'currency', currency: 'GBP'});
// The restaurants' clock, wherever the reader is.
const timeZone = 'Europe/London';
const CLOCK = new Intl.DateTimeFormat('en-GB', {hour: '2-digit', minute: '2-digit', timeZone});
const DAY = new Intl.DateTimeFormat('en-GB', {weekday: 'short', day: 'numeric', month: 'short', timeZone});

export const money = pence => POUNDS.format(pence / 100);

export const clock = instant => CLOCK.format(new Date(instant));

const FULL_DATE = new Intl.DateTimeFormat('en-GB', {dateStyle: 'long', timeStyle: 'short', timeZone});

/** With the year, for what is printed or read much later. */
export const fullDate = instant => FULL_DATE.format(new Date(instant));

/** In place of the name and address of an erased order. */
export const ERASED = 'Customer’s data erased';

const WEEK_MILLIS = 7 * 86_400_000;

/** Whether the reader's own clock shows another time. */
export function isElsewhere(now = new Date()) {
  const here = new Intl.DateTimeFormat('en-GB', {hour: '2-digit', minute: '2-digit'});
  return here.format(now) !== CLOCK.format(now);
}

/** Date and time, or only the time if it is today. */
export function when(instant) {
  const date = new Date(instant);
  return DAY.format(date) === DAY.format(new Date()) && Math.abs(Date.now() - date) < WEEK_MILLIS ? clock(date) : `${DAY.format(date)}, ${CLOCK.format(date)}`;
}

const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/;

/** People's words inside a sentence: Arabic or Hebrew must not move the numbers around it. */
export const typed = text => RIGHT_TO_LEFT.test(text) ? `\u2068${text}\u2069` : text;

/** A part of a meal deal with the names of its own choices, as a quote has it among the line's choices. */
export const partLabel = ({choice, choices = []}) => [choice, ...choices].join(' + ');

/** The dish of a line, with its heading if another dish has the same name. */
export const dishName = ({name, heading}) => heading ? `${typed(name)} (${typed(heading)})` : typed(name);

/** The minutes and seconds that are left, like 8:05; 0:00 if the time is over. */
export function clockLeft(millis) {
  const seconds = Math.max(0, Math.floor(millis / 1000));
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

export const distance = metres =>
  metres === null ? '' : metres < 1000 ? `${metres} m` : `${(metres / 1000).toFixed(1)} km`;

/** Writes a valid postcode in the usual way: dh13le becomes DH1 3LE. */
export const tidyPostcode = typed => typed.normalize('NFKC').toUpperCase().replace(/[^A-Z0-9]/g, '').replace(/(?=...$)/, ' ');

/** The lines of an address. A bare flat such as 2b gets its word and comes first, or it reads like a house number. */
export const addressLines = ({line1, line2}) => /^(\d+ ?[a-z]?|[a-z]\d*|\d+\/\d+)$/i.test(line2 ?? '') ? [`Flat ${line2}`, line1] : [line1, line2];

export const plural = (count, one, many = one + 's') => `${count} ${count === 1 ? one : many}`;

export const rating = (value, count) => value === null ? 'No reviews yet' : `★ ${value.toFixed(1)} (${count})`;

export const capital = text => text.charAt(0).toUpperCase() + text.slice(1);

/** Turns an identifier into words: fish-and-chips becomes Fish and chips. */
export const word = text => capital(text.replaceAll('-', ' ').replaceAll('_', ' ').toLowerCase());

const STATUSES = {
  AWAITING_PAYMENT: 'Waiting for payment',
  PLACED: 'Placed: waiting for the restaurant',
  ACCEPTED: 'Accepted',
  PREPARING: 'Being prepared',
  READY: 'Ready',
  OUT_FOR_DELIVERY: 'On its way',
  COMPLETED: 'Completed',
  DELAYED: 'Running late',
  SHORTENED: 'Items removed',
  REFUND: 'Refund requested',
  HANDED_OVER: 'The restaurant will deliver your order',
  TAKEN_BACK: 'The restaurant is finding another driver',
  EXPIRED: 'Expired: the restaurant did not respond',
  REJECTED: 'Declined by the restaurant',
  CANCELLED: 'Cancelled',
  DELIVERY_FAILED: 'Could not be delivered',
};

export const statusText = status => STATUSES[status] ?? word(status);

export const isOver = status =>
  ['COMPLETED', 'EXPIRED', 'REJECTED', 'CANCELLED', 'DELIVERY_FAILED'].includes(status);

/** Whether it was to be paid online, and is over without having reached the kitchen. */
export const endedUnpaid = ({status, payment}) => isOver(status) && Boolean(payment?.online) && !payment.openedAt;

/** The words for an order's status, or for that of one of its events. A restaurant is not blamed for an order that it never saw. */
export const statusOf = (order, status = order.status) => status === 'EXPIRED' && endedUnpaid(order) ? 'Expired: not paid in time' : statusText(status);

/** The VAT that the total of a quote or an order includes, as [label, pence] for each rate. */
export const vatRows = ({vat = []}) => vat.filter(share => share.percent !== undefined)
  .map(share => [`Includes VAT at ${share.percent}%`, share.vatPence]);

/** The discounts of a quote, an order or a receipt, as [label, pence, type]. Orders from before feature level 7 do not name theirs. */
export function discountRows({discountPence, breakdown, offers = breakdown?.offers}) {
  if (!offers) {
    return discountPence > 0 ? [['Discount', discountPence]] : [];
  }
  return offers.map(offer => [offer.id === offer.code ? `Voucher ${offer.code}` : typed(offer.name), offer.discountPence, offer.type]);
}

/** The rows between subtotal and total, as [label, pence]. A discount is negative, and follows what it is taken off. */
export function chargeRows(priced, showsDelivery = priced.deliveryFeePence !== 0) {
  const off = isDelivery => discountRows(priced).filter(([, , type]) => (type === 'FREE_DELIVERY') === isDelivery).map(([label, pence]) => [label, -pence]);
  return [...off(false), showsDelivery && ['Delivery', priced.deliveryFeePence], ...off(true),
    priced.serviceFeePence > 0 && ['Service fee', priced.serviceFeePence], priced.tipPence > 0 && ['Tip', priced.tipPence]].filter(Boolean);
}
