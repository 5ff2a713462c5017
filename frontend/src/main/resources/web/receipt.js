// The receipt of an order: /receipt#ORDER. It prints on one sheet.

import {get} from './shared/api.js';
import {startBanner} from './shared/banner.js';
import {brandAs, brandName} from './shared/brand.js';
import {h} from './shared/dom.js';
import {start} from './shared/router.js';
import {empty} from './shared/states.js';
import {receiptPaper} from './takings/receipt-paper.js';

async function receiptView({name: id, leaving}) {
  if (!id) {
    return [h('h1', {}, 'Receipt'), empty('receipt', 'No order selected', 'Open an order and select Receipt.')];
  }
  const path = `/v1/orders/${encodeURIComponent(id)}`;
  const receipt = await get(`${path}/receipt`, {signal: leaving});
  await get(path, {signal: leaving, patience: 0}).then(order => brandAs(order.restaurantId, order.restaurantName), () => {});
  return receiptPaper(receipt);
}

startBanner(document.getElementById('banner'));
start(document.getElementById('main'), {'': receiptView}, brandName);
