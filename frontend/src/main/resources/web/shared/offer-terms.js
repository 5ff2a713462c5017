// Describes an offer in sentences. The owner and the customer read the same ones.

import {money, plural, typed} from './format.js';
import {hoursText} from './opening.js';

const DAY = new Intl.DateTimeFormat('en-GB', {dateStyle: 'medium', timeZone: 'UTC'});
export const EITHER = new Intl.ListFormat('en-GB', {type: 'disjunction'});
const ALL = new Intl.ListFormat('en-GB');

const day = date => DAY.format(Date.parse(date));

/** The headings and dishes of a selection. Dishes that have left the menu have no name. */
export const namesOf = ({itemIds = [], headings = []} = {}, dishes) =>
  [...headings, ...dishes.filter(dish => itemIds.includes(dish.id)).map(dish => dish.name)];

function listed(selection, dishes, format) {
  const names = namesOf(selection, dishes).map(typed);
  return names.length > 0 ? format.format(names) : 'dishes that are not on the menu';
}

function rewardSentence({type, percent, pence, count, dishes: selection}, dishes) {
  const all = selection && listed(selection, dishes, ALL);
  const either = selection && listed(selection, dishes, EITHER);
  switch (type) {
    case 'PERCENT': return all ? `${percent}% off ${all}.` : `${percent}% off all dishes.`;
    case 'AMOUNT': return all ? `${money(pence)} off ${all}.` : `${money(pence)} off the order.`;
    case 'FREE_DISH': return selection.headings?.length > 0 ? `One dish from ${either} is free when you add it to the basket. Its extras are free too.`
      : `One ${either} is free when you add it to the basket. Its extras are free too.`;
    case 'CHEAPEST_FREE': return all ? `Buy any ${count} from ${all}, and the cheapest is free. Its extras are free too.`
      : `Buy any ${count} dishes, and the cheapest is free. Its extras are free too.`;
    default: return 'Delivery is free.';
  }
}

const stampSentence = ({everyNthOrder, dishes: selection}, dishes) =>
  `${selection ? `Each order with ${listed(selection, dishes, EITHER)} earns a stamp.` : 'Each order earns a stamp.'} The reward comes after ${plural(everyNthOrder - 1, 'stamp')}.`;

const datesSentence = ({firstDay, lastDay}) => firstDay && lastDay ? `From ${day(firstDay)} to ${day(lastDay)}.`
  : firstDay ? `From ${day(firstDay)}.` : lastDay && `Until ${day(lastDay)}.`;

/** @param dishes the menu's dishes, each with an id and a name */
export function offerTerms({code, reward, conditions, hoursLine, combines}, dishes) {
  const {minimumPence, service, firstOrder, everyNthOrder, limit, limitPerCustomer} = conditions;
  return [
    everyNthOrder && stampSentence(conditions, dishes),
    rewardSentence(reward, dishes),
    reward.maxPence && `Saves up to ${money(reward.maxPence)} an order.`,
    service && (service === 'COLLECTION' ? 'Collection only.' : 'Delivery only.'),
    minimumPence && `Minimum spend ${money(minimumPence)}.`,
    conditions.dishes && !everyNthOrder && `The order must include ${listed(conditions.dishes, dishes, EITHER)}.`,
    firstOrder && 'First order only.',
    hoursLine && `Only ${hoursText({line: hoursLine}).replaceAll('\n', '; ')}.`,
    datesSentence(conditions),
    limit && (limit === 1 ? 'Limited to one order in all.' : `Limited to ${limit} orders in all.`),
    limitPerCustomer && (limitPerCustomer === 1 ? 'Once per customer.' : `Up to ${limitPerCustomer} times per customer.`),
    code && `Enter the code ${code} at the checkout.`,
    combines && 'Can be combined with other offers.',
  ].filter(Boolean).join(' ');
}
