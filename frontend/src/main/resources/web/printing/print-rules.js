// @ts-check
// Decides which tickets a device has to print. It compares each order with what is on paper already, so it does not matter how often,
// or in how many tabs, it sees an order. These functions are pure.

import {dishesOf, isInKitchen, lineNames} from '../shared/dish-steps.js';
import {atStation, hasDishes, dishStationsOf, withDishStations} from '../shared/stations.js';

/**
 * @typedef {Api<'Order'>} Order
 * @typedef {import('../shared/stations.js').Station} Station
 * @typedef {import('../shared/stations.js').StationOrder} StationOrder
 * @typedef {'kitchen' | 'bag' | 'receipt'} Kind
 *
 * @typedef {object} Facts what a ticket says that can change. It has no personal data
 * @property {number[]} quantities
 * @property {string[]} [names] of the lines that have these quantities, because concurrent amendments can move a line
 * @property {number[]} [timesSentBack] for each of these lines
 * @property {number} removedParts
 * @property {string[]} amendments their ids
 * @property {number} toCollectPence
 * @property {boolean} mentionsAllergy
 * @property {number} [allergyLength] of the stated allergy. An amendment only adds to it, so the length shows every change
 * @property {boolean} isCalledOff
 * @property {number} [notesElsewhere] how many notes of other stations' dishes it has because of an allergy
 *
 * @typedef {object} Job a ticket that waits
 * @property {number} at
 * @property {boolean} [isWhole] somebody has asked for the whole ticket, and not for its changes
 * @property {number} tries how often it was sent without a known outcome
 * @property {Order} [sent] the order as it was first sent, or as it was paid. A retry prints the same, so that it is a true copy
 * @property {{tab: string, at: number}} [claim] who is sending it now
 *
 * @typedef {object} Entry what a device knows of one order's tickets
 * @property {string} id the order's
 * @property {number} version the number of the order's events
 * @property {number} seenAt
 * @property {boolean} isOpen whether the order can still need a ticket
 * @property {Partial<Record<Kind, Facts>>} printed
 * @property {Partial<Record<Kind, Job>>} jobs
 * @property {import('../shared/stations.js').DishStations} [dishStations] at a station. A dish keeps its place, so that choosing another station prints nothing again
 * @property {Order} [order] only while there are jobs, so that the customer's details leave the device afterwards
 *
 * @typedef {{entry: Entry, kind: Kind, job: Job}} Waiting
 * @typedef {{kind: Kind, order: StationOrder, status: Order['status'], before?: Facts, isWhole: boolean, mayBeCopy: boolean, isLate?: boolean, opensDrawer: boolean}} Ticket
 *   status is the order's newest, and before is what its earlier ticket says.
 */

/** @type {Kind[]} */
const KINDS = ['receipt', 'kitchen', 'bag'];
/** A new address or price is no reason for a ticket at every station. */
const NEWS_FOR_COOKS = ['TIME', 'SERVICE'];
const CALLED_OFF = ['CANCELLED', 'REJECTED', 'EXPIRED'];
/** A printer that prints and never answers must not use up its roll. */
const TRIES_MAX = 3;
/** Longer than a printer may take to answer. */
const CLAIM_MILLIS = 30_000;
/** Later, nobody may be standing at the till. */
const DRAWER_MILLIS = 30_000;
/** By then, staff have called an order out to a kitchen that has no ticket for it. */
const LATE_MILLIS = 120_000;
const DAY_MILLIS = 86_400_000;
/** An order can be printed days before it is cooked. */
const OPEN_MILLIS_MAX = 31 * DAY_MILLIS;

/** @type {(order: StationOrder) => string[]} */
const namesOf = order => order.elsewhere ? order.lines.map(line => line.dishName ?? '') : lineNames(order);

/** @type {(order: StationOrder) => Facts} */
export function factsOf(order) {
  const {lines, amendments = [], toCollectPence, allergy, mentionsAllergy, status, elsewhere} = order;
  const facts = {
    names: namesOf(order), timesSentBack: lines.map(line => line.timesSentBack ?? 0),
    quantities: lines.map(line => line.quantity), removedParts: lines.flatMap(line => line.parts ?? []).filter(part => part.removed).length,
    amendments: amendments.map(({id}) => id), toCollectPence, mentionsAllergy: Boolean(mentionsAllergy), isCalledOff: CALLED_OFF.includes(status),
    ...(allergy && {allergyLength: allergy.length}),
  };
  // A station's ticket has no amount, and a dish that was added and removed before it could print is no news.
  return !elsewhere ? facts : {...facts, toCollectPence: 0,
    amendments: amendments.filter(({changes}) => changes.length > 0).map(({id}) => id), notesElsewhere: mentionsAllergy ? elsewhere.notes.length : 0};
}

/** @type {(entry: Pick<Entry, 'dishStations'> | undefined, kind: Kind, order: Order) => StationOrder} The order as this ticket has it. Only a kitchen ticket leaves dishes out. */
export function onTicket(entry, kind, order) {
  if (kind !== 'kitchen' || !entry?.dishStations) {
    return kind === 'kitchen' ? atStation(order, null) : order;
  }
  const own = withDishStations(order, entry.dishStations);
  return {...own, amendments: own.amendments?.map(each => ({...each, changes: each.changes.filter(change => NEWS_FOR_COOKS.includes(change))}))};
}

/** @type {(facts: Facts) => string} All but the lines. */
const headOf = facts => JSON.stringify({...facts, names: undefined, quantities: undefined, timesSentBack: undefined});

/** @type {(printed: Facts, order: Order) => boolean} */
export const differs = (printed, order) => headOf(printed) !== headOf(factsOf(order)) || changedLines(order, printed).length > 0 || linesSentBack(order, printed).length > 0;

/** @type {(printed: Facts, order: Order) => boolean} A station that had no dish, and has none, does not need to hear of the order. */
const isNews = (printed, order) => differs(printed, order) && (printed.quantities.some(Boolean) || hasDishes(order));

/** @type {(printed: Facts, order: Order) => boolean} Once the food has left, only a cancellation is news. */
const needsAnother = (printed, order) => isNews(printed, order) && (isInKitchen(order) || (CALLED_OFF.includes(order.status) && !printed.isCalledOff));

/** @type {(ticket: Ticket) => boolean} Whether it lists only what has changed, so that nobody cooks the rest twice. */
export const isAboutChanges = ({kind, order, before, isWhole}) => kind === 'kitchen' && before !== undefined && !isWhole && !before.isCalledOff && !factsOf(order).isCalledOff
  && before.mentionsAllergy === Boolean(order.mentionsAllergy) && before.allergyLength === order.allergy?.length && differs(before, order);

/** @type {(order: StationOrder, before: Facts) => {line: StationOrder['lines'][number], place: number}[]} Each line with its place on the earlier ticket. */
const withEarlierPlaces = (order, before) => namesOf(order).map((name, index) => ({line: order.lines[index], place: before.names?.indexOf(name) ?? index}));

/** @type {(order: StationOrder, before: Facts) => {line: StationOrder['lines'][number], count: number}[]} The count is negative for what is to be left out. */
export const changedLines = (order, before) => withEarlierPlaces(order, before)
  .map(({line, place}) => ({line, count: line.quantity - (before.quantities[place] ?? 0)})).filter(({count}) => count !== 0);

/** @type {(order: StationOrder, before: Facts) => StationOrder['lines']} Those of the earlier ticket that have to be cooked again. */
export const linesSentBack = (order, before) => withEarlierPlaces(order, before)
  .filter(({line, place}) => !line.isDone && (line.timesSentBack ?? 0) > (before.timesSentBack?.[place] ?? Infinity)).map(({line}) => line);

/** @type {(order: Order) => boolean} A late order can arrive ahead of the hand-over or void that has finished it (T7). */
const isWork = order => isInKitchen(order) && !order.takenOffline?.finished;

/** @type {(entry: Entry, jobs: Entry['jobs'], order?: Order) => Entry} */
const having = (entry, jobs, order = entry.order) => ({...entry, jobs, order: KINDS.some(kind => jobs[kind]) ? order : undefined});

/** @type {(entry: Entry, order: Order) => boolean} A station's dishes can be removed while their ticket waits for the printer. */
function hasEmptyJob(entry, order) {
  const {jobs: {kitchen: job}, printed: {kitchen: printed}, dishStations} = entry;
  const own = onTicket(entry, 'kitchen', order);
  return dishStations !== undefined && job !== undefined && !job.sent && !(printed && !job.isWhole ? isNews(printed, own) : hasDishes(own));
}

/** @type {(entry: Entry | undefined, order: Order, dishStations: Entry['dishStations'], now: number) => Entry} A tab or a stored copy can be behind. */
function updated(entry, order, dishStations, now) {
  if (entry && entry.version > order.events.length) {
    return entry;
  }
  const isOpen = order.status === 'PLACED' || isInKitchen(order);
  const known = {printed: {}, jobs: {}, ...entry, id: order.id, version: order.events.length, seenAt: now, isOpen, dishStations};
  return having(known, hasEmptyJob(known, order) ? {...known.jobs, kitchen: undefined} : known.jobs, order);
}

/** @type {(entry: Entry | undefined, sight: Sight) => Entry['dishStations']} They are decided when the first kitchen ticket is due, even if that has no dish. */
function dishStationsAfter(entry, {order, isDue, kinds, station = null}) {
  const isFirstDue = !entry?.printed.kitchen && !entry?.jobs.kitchen && kinds.includes('kitchen') && isDue && isWork(order);
  return entry?.dishStations || (station && isFirstDue) ? {...dishStationsOf(order, station), ...entry?.dishStations} : undefined;
}

/** @typedef {{order: Order, isDue: boolean, kinds: Kind[], station?: Station | null}} Sight kinds are the tickets to print without being asked */

/**
 * Adds the jobs that this state of an order needs. A job that waits prints the order as it is by then.
 *
 * @param {Entry | undefined} entry
 * @param {Sight} sight
 * @param {number} now
 * @return {Entry | undefined}
 */
export function seen(entry, sight, now) {
  const {order, isDue, kinds} = sight;
  if (entry && entry.version > order.events.length) {
    return entry;
  }
  const dishStations = dishStationsAfter(entry, sight);
  const needed = kinds.filter(kind => {
    const printed = entry?.printed[kind];
    const own = onTicket({dishStations}, kind, order);
    return !entry?.jobs[kind] && (kind === 'receipt' ? !printed : printed ? needsAnother(printed, own) : isDue && isWork(order) && hasDishes(own));
  });
  if (!entry && !dishStations && needed.length === 0) {
    return undefined;
  }
  const known = updated(entry, order, dishStations, now);
  return having(known, {...known.jobs, ...Object.fromEntries(needed.map(kind => [kind, {at: now, tries: 0, sent: kind === 'receipt' ? order : undefined}]))}, order);
}

/**
 * Somebody has tapped a print button. A whole kitchen ticket has the dishes that the board shows now.
 *
 * @type {(entry: Entry | undefined, request: {order: Order, kind: Kind, isWhole: boolean, station: Station | null}, now: number) => Entry}
 */
export function asked(entry, {order, kind, isWhole, station}, now) {
  const isAnew = kind === 'kitchen' && isWhole && !entry?.jobs.kitchen?.sent;
  const known = updated(entry, order, dishStationsAfter(entry, {order, isDue: false, kinds: [], station}), now);
  const dishStations = isAnew ? (station ? dishStationsOf(known.order ?? order, station) : undefined) : known.dishStations;
  const job = known.jobs[kind] ?? {at: now, tries: 0};
  return having({...known, dishStations}, {...known.jobs, [kind]: job.sent ? {...job, tries: Math.min(job.tries, 1)} : {...job, isWhole}}, known.order ?? order);
}

/** @type {(entries: Entry[]) => Waiting[]} The oldest first. */
export const waitingIn = entries => entries.flatMap(entry => KINDS.flatMap(kind => entry.jobs[kind] ? {entry, kind, job: entry.jobs[kind]} : []))
  .sort((one, other) => one.job.at - other.job.at);

/** @typedef {{now: number, isGone: (tab: string) => boolean}} Moment */

/** @type {(job: Job, moment: Moment) => boolean} */
export const isClaimed = ({claim}, {now, isGone}) => claim !== undefined && !isGone(claim.tab) && Math.abs(now - claim.at) < CLAIM_MILLIS;

/** @type {(job: Job, moment: Moment) => boolean} Such a job waits for a person. */
export const isGivenUp = (job, moment) => job.tries >= TRIES_MAX && !isClaimed(job, moment);

/** @type {(entries: Entry[], moment: Moment) => Waiting | undefined} Nothing while a ticket is being sent, so that tickets keep their order. */
export function nextIn(entries, moment) {
  const all = waitingIn(entries);
  return all.some(({job}) => isClaimed(job, moment)) ? undefined : all.find(({job}) => !isGivenUp(job, moment));
}

/** @type {(entry: Entry, kind: Kind, change: (job: Job) => Job | undefined) => Entry} */
const withJob = (entry, kind, change) => entry.jobs[kind] ? having(entry, {...entry.jobs, [kind]: change(entry.jobs[kind])}) : entry;

/** @type {(entry: Entry, kind: Kind, tab: string, moment: Moment) => Entry} This must be on the disk before the ticket leaves. */
export const claimed = (entry, kind, tab, moment) => withJob(entry, kind, job => isClaimed(job, moment) || isGivenUp(job, moment) ? job
  : {...job, tries: job.tries + 1, sent: job.sent ?? entry.order, claim: {tab, at: moment.now}});

/** @type {(order: Order, now: number) => boolean} Whether it may be cooked already, because the counter or the kitchen was cut off (T7). */
const isLate = ({takenOffline, atCounter, byTelephone, wantedAt, placedAt}, now) =>
  Boolean(takenOffline || ((atCounter || byTelephone) && !wantedAt && Math.abs(now - Date.parse(placedAt)) > LATE_MILLIS));

/** @type {(entry: Entry, order: Order) => Order['status']} A station's ticket is not late because another station has begun. */
function statusOnTicket({dishStations}, order) {
  const own = dishesOf(order).filter(({name, isLeft}) => isLeft && dishStations?.[name] !== 'elsewhere');
  return order.status === 'PREPARING' && order.cooking && own.every(({step}) => step === 0) ? 'ACCEPTED' : order.status;
}

/** @type {(entry: Entry | undefined, kind: Kind, tab: string) => Ticket | undefined} Undefined unless this tab has claimed the job. */
export function ticketOf(entry, kind, tab) {
  const job = entry?.jobs[kind];
  if (!entry?.order || !job?.sent || job.claim?.tab !== tab) {
    return undefined;
  }
  const mayBeCopy = job.tries > 1;
  return {kind, order: onTicket(entry, kind, job.sent), status: statusOnTicket(entry, entry.order), before: entry.printed[kind], isWhole: job.isWhole ?? false, mayBeCopy, isLate: isLate(job.sent, job.claim.at),
    opensDrawer: kind === 'receipt' && !mayBeCopy && job.claim.at - job.at < DRAWER_MILLIS};
}

/** @type {(entry: Entry, kind: Kind) => Entry} The printer has not confirmed the ticket, so nobody knows whether it is on paper. */
export const unconfirmed = (entry, kind) => withJob(entry, kind, job => ({...job, claim: undefined}));

/** @type {(entry: Entry, kind: Kind, sent: Order, now: number) => Entry} The order may have changed while its ticket was on the way. */
export function printed(entry, kind, sent, now) {
  const facts = factsOf(sent);
  const isOutdated = kind !== 'receipt' && entry.order !== undefined && needsAnother(facts, onTicket(entry, kind, entry.order));
  return withJob({...entry, printed: {...entry.printed, [kind]: facts}}, kind, () => isOutdated ? {at: now, tries: 0} : undefined);
}

/** @type {(entry: Entry, kind: Kind) => Entry} Somebody does without the ticket. Later changes print as usual. */
export const dismissed = (entry, kind) => entry.order ? withJob({...entry, printed: {...entry.printed, [kind]: factsOf(onTicket(entry, kind, entry.order))}}, kind, () => undefined) : entry;

/** @type {(entry: Entry, now: number) => boolean} A device keeps a day's orders, which bounds the tickets that wait too. */
export const isExpired = ({isOpen, seenAt}, now) => now - seenAt > (isOpen ? OPEN_MILLIS_MAX : DAY_MILLIS);
