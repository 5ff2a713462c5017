// The receipt of an order, /receipt#ORDER, and the credit note of one of its refunds, /receipt#ORDER/REFUND. Each prints on one sheet.

import {creditNoteLink, creditNotesOf} from './payments/refunds.js';
import {get} from './shared/api.js';
import {startBanner} from './shared/banner.js';
import {brandAs, brandName} from './shared/brand.js';
import {fill, h} from './shared/dom.js';
import {start} from './shared/router.js';
import {empty} from './shared/states.js';
import {creditNotePaper, receiptPaper} from './takings/receipt-paper.js';

async function receiptView({name: id, argument: refundId, leaving}) {
  if (!id) {
    return [h('h1', {}, 'Receipt'), empty('receipt', 'No order selected', 'Open an order and select Receipt.')];
  }
  const path = `/v1/orders/${encodeURIComponent(id)}`;
  const receipt = await get(`${path}/receipt`, {signal: leaving});
  await get(path, {signal: leaving, patience: 0}).then(order => brandAs(order.restaurantId, order.restaurantName), () => {});
  if (refundId) {
    const note = (await creditNotesOf(id, {signal: leaving})).items.find(each => each.refundId === refundId);
    const back = h('a', {href: `#${encodeURIComponent(id)}`, class: 'button quiet'}, 'View receipt');
    return note ? creditNotePaper(note, receipt, back)
      : [h('h1', {}, 'Credit note'), empty('receipt', 'This refund has no credit note', 'The refund may have been cancelled.', back)];
  }
  const notes = h('p', {class: 'actions', id: 'credit-notes'});
  if (receipt.refunds.length > 0) {
    // Below feature level 7 there are no credit notes, and the receipt lists the refunds anyway.
    creditNotesOf(id, {signal: leaving}).then(({items}) => fill(notes, items.map(creditNoteLink)), () => {});
  }
  return [receiptPaper(receipt), notes];
}

startBanner(document.getElementById('banner'));
start(document.getElementById('main'), {'': receiptView}, brandName);
