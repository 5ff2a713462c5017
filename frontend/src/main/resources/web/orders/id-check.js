// The ID check for orders with items for adults only, at the door and at the counter.

import {managerDecidesNotice} from '../payments/manager-decides.js';
import {button, collapsible, h, notice} from '../shared/dom.js';
import {dishName, money, typed} from '../shared/format.js';
import {region, t} from '../shared/i18n.js';
import {NO_PROOF_OF_AGE} from '../shared/reasons.js';

export const ID_FAILED = 'fail-id-check';

/** What is for adults only, or was before the check failed. Of a meal deal, that can be some parts. */
const adultItems = order => order.lines.flatMap(line => {
  const parts = (line.parts ?? []).filter(part => part.adultsOnly && (line.quantity > 0 || line.adultsOnly));
  const names = parts.length > 0 ? parts.map(part => typed(part.choice)) : line.adultsOnly ? [dishName(line)] : [];
  return order.checkId && line.quantity === 0 ? [] : names.map(name => h('li', {}, `${line.quantity || line.ordered} × ${name}`));
});

/** Names what needs proof of age, or what must not be handed over. Null if there is nothing for adults only. */
export function idCheck(order) {
  const items = adultItems(order);
  return items.length === 0 ? null : notice('warn',
    h('p', {class: 'id-check'}, h('strong', {}, order.checkId ? t('Check ID. These items are for adults ({{age}} or over) only:', {age: region.adultAge})
      : t('Do not hand over these items:'))),
    h('ul', {}, items));
}

/** The order as far as it is known while the failed check waits to be sent. Its new total is not. */
export const afterFailedIdCheck = ({checkId, ...order}) => !checkId ? order
  : {...order, totalPence: undefined, toCollectPence: checkId.restToCollectPence, balance: order.balance && {...order.balance, duePence: checkId.restToCollectPence}};

/**
 * A button for a customer without proof of age, and the form that asks before anything is removed.
 *
 * @param command (name, body) sends a command for the order
 */
export function idCheckForm(order, command) {
  const {restLeft, restToCollectPence} = order.checkId;
  const end = () => command(order.status === 'OUT_FOR_DELIVERY' ? 'fail' : 'cancel', {reason: NO_PROOF_OF_AGE});
  const confirm = button(restLeft ? t('Remove these items') : t('End this order'), restLeft ? () => command(ID_FAILED) : end, {class: 'main', 'data-do': ID_FAILED});
  const rest = restToCollectPence > 0 ? t('Hand over everything except the items for adults, and collect {{amount}}.', {amount: money(restToCollectPence)})
    : t('Hand over everything except the items for adults, and collect nothing. Any money paid online for those items is refunded automatically.');
  const form = h('form', {class: 'reason', hidden: true}, h('p', {}, restLeft ? rest : t('Everything in this order is for adults only. Hand over nothing, and collect nothing.')),
    managerDecidesNotice(order), h('p', {class: 'actions'}, confirm, button(t('Back'), () => turn(false), {class: 'quiet'})));
  const {open, turn} = collapsible(t('No valid ID'), `no-id-${order.id}`, form, confirm);
  return {open, form};
}
