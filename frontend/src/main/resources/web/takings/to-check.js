// @ts-check
// Shows the till's log on the Money view: at the top what needs the owner, and folded away what is only a record.

import {settings} from '../orders/kitchen-accept.js';
import {openOrder} from '../orders/kitchen-order.js';
import {get} from '../shared/api.js';
import {button, h, trying} from '../shared/dom.js';
import {when} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {authorsText} from './authors.js';
import {handOverList, settleAll, settlement, whereAndWhen} from './discrepancies.js';
import {entriesOf, isAmiss, isRefusedVoid, isVoidFor, mostImportantFirst, needsAnswer, needsOwner, what} from './till-log.js';

/**
 * @typedef {import('./till-log.js').Item} Item
 * @typedef {import('./till-log.js').Entry} Entry
 * @typedef {import('./discrepancies.js').Shop & {orderChanged: () => Promise<void>}} Shop
 */

const UNFOLDED_MAX = 4;

/** @type {(item: Item) => HTMLElement} */
const circumstances = item =>
  handOverList(item) ||
  h(
    'p',
    {class: 'soft small typed'},
    [item.discrepancy ? whereAndWhen(item.discrepancy) : when(item.at), item.accountName, item.reason].filter(Boolean).join(' · '),
  );

/** @type {(orderId: string, shop: Shop) => HTMLElement} A payment is corrected or refunded in its order. */
function orderButton(orderId, {orderChanged}) {
  const said = h('span', {role: 'alert'});
  const open = async () => {
    await openOrder(await get(`/v1/orders/${encodeURIComponent(orderId)}`), settings().minutes, true).closed;
    await orderChanged();
  };
  return h(
    'p',
    {class: 'actions'},
    button(t('View order'), () => trying(said, open), {'data-do': 'view-order', 'aria-haspopup': 'dialog'}),
    said,
  );
}

/** @type {(entries: Entry[], shop: Shop, days: Api<'LedgerReport'>['days']) => HTMLElement} */
const listOf = (entries, shop, days) =>
  h(
    'ul',
    {class: 'plain'},
    entries.map(({items}) => {
      const [first, ...others] = items;
      const needsCorrection = items.some(
        item =>
          isRefusedVoid(item) ||
          item.kind === 'REMOVAL_FROM_OTHERS_SALE' ||
          (isAmiss(item) && !needsAnswer(item) && item.kind !== 'MISSING_SALES'),
      );
      return h(
        'li',
        {class: 'entry', 'data-kind': first.kind},
        h('strong', {}, what(first)),
        circumstances(first),
        first.authors?.voidedBy && h('p', {class: 'soft small'}, authorsText(first.authors)),
        others
          .filter(item => !items.some(request => isVoidFor(item, request)))
          .map(item => [h('p', {class: 'small'}, what(item)), circumstances(item)]),
        settlement(items, shop, days),
        needsCorrection && first.orderId && orderButton(first.orderId, shop),
      );
    }),
  );

/**
 * @param {Api<'LedgerReport'>} ledger
 * @param {Shop} shop
 * @param {Set<string>} listed the entries that this view has shown at the top. They stay there when they are settled, and show the answer
 * @return {{toCheck: HTMLElement | false, record: unknown[] | false}} false if it would be empty
 */
export function tillLog(ledger, shop, listed) {
  const {items = [], omitted = 0} = ledger.till ?? {};
  const {days} = ledger;
  const entries = entriesOf(items);
  const open = entries.filter(needsOwner);
  open.forEach(({key}) => listed.add(key));
  const top = mostImportantFirst(entries.filter(({key}) => listed.has(key)));
  const rest = entries.filter(({key}) => !listed.has(key));
  const folded = top.slice(UNFOLDED_MAX);
  return {
    toCheck:
      top.length > 0 &&
      h(
        'section',
        {class: 'panel', id: 'to-check'},
        h(
          'div',
          {class: 'title-row'},
          h(
            'h2',
            {id: 'to-check-title', tabindex: -1},
            t('To check'),
            ' ',
            h('span', {class: open.length > 0 ? 'tag warn' : 'tag good'}, open.length),
          ),
          settleAll(items, shop),
        ),
        listOf(top.slice(0, UNFOLDED_MAX), shop, days),
        folded.length > 0 &&
          h(
            'details',
            {class: 'fold', id: 'more-to-check'},
            h('summary', {}, t('And {{number}} more.', {number: folded.length})),
            listOf(folded, shop, days),
          ),
      ),
    record: rest.length + omitted > 0 && [
      listOf(rest, shop, days),
      omitted > 0 && h('p', {class: 'soft'}, t('And {{number}} more.', {number: omitted})),
    ],
  };
}
