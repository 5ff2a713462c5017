// What a new offer can start from, and the name that the form suggests for it.

import {brief, briefPercent, hasExamples} from '../shared/amounts.js';
import {language, t} from '../shared/i18n.js';
import {namesOf} from '../shared/offer-terms.js';

const NAME_MAX = 100;
const NAMED_DISHES_MAX = 2;
const ORDINALS = new Intl.PluralRules('en', {type: 'ordinal'});

const withMinimum = (offer, pence) => pence ? t('{{offer}} over {{amount}}', {offer, amount: brief(pence)}) : offer;

/** An empty selection or code is one that the owner has yet to fill in. */
export const TEMPLATES = new Map([
  ['collection', {icon: 'bag', title: withMinimum(t('{{discount}} off collection', {discount: briefPercent(20)}), hasExamples && 2000),
    about: t('Brings customers to your counter.'),
    offer: {reward: {type: 'PERCENT', percent: 20}, conditions: {minimumPence: hasExamples ? 2000 : undefined, service: 'COLLECTION'}}}],
  ['tenth', {icon: 'star', title: t('Every tenth coffee free'), about: t('A stamp card for any dish.'),
    offer: {reward: {type: 'FREE_DISH', dishes: {}}, conditions: {everyNthOrder: 10, dishes: {}}}}],
  ['two-for-one', {icon: 'plus', title: t('Buy one, get one free'), about: t('Or three for the price of two.'),
    offer: {reward: {type: 'CHEAPEST_FREE', count: 2, dishes: {}}, conditions: {}}}],
  ['delivery', {icon: 'bike', title: t('Free delivery'), about: t('Always, or above a minimum spend.'),
    offer: {reward: {type: 'FREE_DELIVERY'}, conditions: {}}}],
  ['first', {icon: 'heart', title: t('First order'), about: t('A discount for new customers.'),
    offer: {reward: {type: 'PERCENT', percent: 10}, conditions: {firstOrder: true}}}],
  ['code', {icon: 'offer', title: t('Code'), about: t('For a leaflet, or to say sorry.'),
    offer: {code: '', reward: {type: 'AMOUNT'}, conditions: {}}}],
]);

/** The other languages have one ending for all numbers, which is part of their texts. */
const ordinal = number => language === 'en' ? `${number}${{one: 'st', two: 'nd', few: 'rd'}[ORDINALS.select(number)] ?? 'th'}` : number;

/** The name follows the form until the owner changes it, so that it does not promise other figures than the offer has. */
export function suggestedName({reward, conditions: {service, minimumPence, firstOrder, everyNthOrder}}, dishes) {
  const names = namesOf(reward.dishes, dishes);
  const what = names.length > NAMED_DISHES_MAX ? t('Selected dishes') : names.join(', ');
  const isStampCard = reward.type === 'FREE_DISH' && Boolean(everyNthOrder);
  const nth = everyNthOrder && ordinal(everyNthOrder);
  const order = firstOrder ? 'FIRST' : everyNthOrder && !isStampCard ? 'NTH' : service === 'DELIVERY' && reward.type === 'FREE_DELIVERY' ? undefined : service;
  const discount = reward.type === 'PERCENT' ? briefPercent(reward.percent) : reward.type === 'AMOUNT' && brief(reward.pence);
  const offer = discount ? discountName(discount, order, nth) : giftName(giftOf(reward, nth), order, nth);
  // German keeps its capital after a colon.
  const afterColon = discount || language === 'de' ? offer : offer.charAt(0).toLowerCase() + offer.slice(1);
  return withMinimum(what ? t('{{dishes}}: {{offer}}', {dishes: what, offer: afterColon}) : offer, minimumPence).slice(0, NAME_MAX);
}

const discountName = (discount, order, nth) => ({
  FIRST: t('{{discount}} off your first order', {discount}),
  NTH: t('{{discount}} off every {{nth}} order', {discount, nth}),
  COLLECTION: t('{{discount}} off collection', {discount}),
  DELIVERY: t('{{discount}} off delivered orders', {discount}),
})[order] ?? t('{{discount}} off', {discount});

const giftOf = ({type, count}, nth) => ({
  FREE_DELIVERY: t('Free delivery'),
  FREE_DISH: nth ? t('Every {{nth}} free', {nth}) : t('One free'),
  CHEAPEST_FREE: count === 2 ? t('Buy one, get one free') : t('{{number}} for the price of {{paid}}', {number: count, paid: count - 1}),
})[type];

const giftName = (offer, order, nth) => ({
  FIRST: t('{{offer}} with your first order', {offer}),
  NTH: t('{{offer}} with every {{nth}} order', {offer, nth}),
  COLLECTION: t('{{offer}} with collection', {offer}),
  DELIVERY: t('{{offer}} with delivered orders', {offer}),
})[order] ?? offer;
