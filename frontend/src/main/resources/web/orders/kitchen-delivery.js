// The kitchen's delivery actions: assigning one of its drivers, delivering the order itself, or unassigning the driver.

import {authorId} from '../pins/author.js';
import {hasAuthor} from '../pins/sign-in.js';
import {getOrCopy} from '../shared/copies.js';
import {isInKitchen} from '../shared/dish-steps.js';
import {answerOf, button, complaint, confirmed, fill, h} from '../shared/dom.js';
import {typed} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {may} from '../shared/rights.js';
import {address, progress} from '../shared/router.js';
import {completion, deliverTo, isInHouse, stepOf, withReason} from './cards.js';
import {counterPaths} from './kitchen-offline.js';

/**
 * Returns an element with show(order).
 *
 * @param command (name, body) => whether it was done
 * @param isOpened whether it is in the order's dialog, which has the address already, and room for rare steps
 */
export function deliverySteps(command, isOpened) {
  const element = h('div', {class: 'delivering'});
  let shown = '';
  element.show = order => {
    const which = JSON.stringify([stepOf(order), order.courier, isInHouse(order), order.doorNote, order.deliverTo]);
    if (shown !== which) {
      shown = which;
      fill(element, order.service === 'DELIVERY' && steps(order, command, isOpened));
    }
  };
  return element;
}

function steps(order, command, isOpened) {
  const isOurs = Boolean(order.courier) && isInHouse(order);
  const isOut = order.status === 'OUT_FOR_DELIVERY';
  const main = (label, name, work = () => command(name)) => button(label, work, {class: 'main', 'data-do': name});
  const quiet = (label, name, work) => button(label, work, {class: 'quiet', 'data-do': name});
  const hand = quiet(order.courier ? t('Change driver') : t('Assign driver'), 'hand-over', () => handOver(order, command));
  const way = !isOpened && order.courier === authorId() && (isOut || order.status === 'READY') && deliverTo(order);
  if (isOut) {
    const failed = withReason(`fail-${isOpened ? 'opened-' : ''}${order.id}`, t('Could not deliver'), t('What went wrong?'), reason => command('fail', {reason}));
    const done = completion(order, command, isOpened);
    return [way, (isOurs || isOpened) && h('p', {class: 'actions'}, isOurs && [done.buttons, failed.open], isOpened && hand), isOurs && [done.form, failed.form]];
  }
  const takeOut = async () => await hasAuthor() && await command('hand-over') && command('pick-up');
  // A card that is being cooked has one button, so that it keeps its height.
  return (isOpened ? isInKitchen(order) : order.status === 'READY') && [way, h('p', {class: 'actions'},
    order.status === 'READY' && (order.courier ? isOurs && main(t('Out for delivery'), 'pick-up') : main(t('Deliver it myself'), 'take-out', takeOut)),
    (isOpened || !order.courier) && hand,
    order.courier && quiet(t('Unassign driver'), 'take-back', async () => await maySnatch(order) && command('take-back')))];
}

/** A courier who has claimed the delivery may be on the way already. */
const maySnatch = order => !order.courier || isInHouse(order)
  || confirmed(order.courierName ? t('Unassign {{name}} from {{number}}?', {name: typed(order.courierName), number: order.number})
    : t('Unassign the courier from {{number}}?', {number: order.number}),
    t('The courier has claimed this delivery. It will be removed from their list.'), t('Unassign'), t('Keep courier'));

async function handOver(order, command) {
  const body = await maySnatch(order) && await chosenDriver(order);
  // Without a driver's name, the delivery and its cash go to whoever has signed in.
  if (body && (body.driver || await hasAuthor())) {
    await command('hand-over', body);
  }
}

/** Asks who takes the order. Returns the body of the hand-over, or null. */
async function chosenDriver(order) {
  let chosen = null;
  const choice = (label, body, attributes) => button(label, () => {
    chosen = body;
    dialog.close();
  }, attributes);
  const drivers = h('div', {}, progress());
  const dialog = h('dialog', {'aria-labelledby': 'who-drives'}, h('h2', {id: 'who-drives'}, t('Who is delivering {{number}}?', {number: order.number})), drivers,
    h('p', {class: 'actions'}, choice(t('Me'), {}, {'data-do': 'myself'}), choice(t('Back'), null, {class: 'quiet'})));
  // Asked each time, because somebody may have joined a minute ago.
  getOrCopy(counterPaths(order.restaurantId).staff).then(({items}) => {
    const names = items.filter(person => person.job === 'DRIVER').map(person => person.name);
    fill(drivers, names.length > 0
      ? h('p', {class: 'actions'}, names.map(name => choice(h('bdi', {}, name), {driver: name}, {class: 'main', 'data-driver': name})))
      : h('p', {}, t('The restaurant has no drivers yet.'), ' ',
        may('OWN', order.restaurantId) ? h('a', {href: address('staff', order.restaurantId)}, t('Invite one')) : t('The owner can invite them.')));
  }, problem => fill(drivers, complaint(problem)));
  await answerOf(dialog);
  return chosen;
}
