// Adds a restaurant's payment issues to kitchen views, as a status, a notice, or a list below the view's title.

import {get} from '../shared/api.js';
import {button, h, trying} from '../shared/dom.js';
import {t} from '../shared/i18n.js';
import {may} from '../shared/rights.js';
import {address} from '../shared/router.js';
import {reporter} from '../status/status-line.js';
import {casesNotice, casesPanel, watchCases} from './cases.js';

const pathOf = id => `/v1/restaurants/${encodeURIComponent(id)}/money-cases`;

export const withCasesStatus = view => context => {
  const {argument: id, leaving} = context;
  const tell = reporter('cases', leaving);
  may('MANAGE', id) && watchCases(pathOf(id), leaving, text => tell(text ? {text, href: address('payments', id)} : undefined));
  return view(context);
};

export const issuesNotice = (id, leaving) => casesNotice(pathOf(id), address('payments', id), leaving, 'open-issues');

async function issuesPanel(id, openOrder, leaving) {
  const viewOrder = orderId => {
    const said = h('span', {role: 'alert'});
    const open = async () => {
      const order = await get(`/v1/orders/${encodeURIComponent(orderId)}`, {signal: leaving});
      const opened = openOrder(order);
      await opened.closed;
      // A refund in the order can change or end its issue.
      if (!leaving.aborted && JSON.stringify(opened.order()) !== JSON.stringify(order)) {
        panel.replaceWith(await issuesPanel(id, openOrder, leaving));
      }
    };
    return [button(t('View order'), () => trying(said, open), {class: 'quiet', 'data-do': 'view-order', 'aria-haspopup': 'dialog'}), said];
  };
  const panel = await casesPanel(pathOf(id), viewOrder, leaving);
  return panel;
}

// `openOrder` opens the kitchen's dialog of an order. The caller passes it, because that dialog imports this folder.
export const withCases = (view, openOrder) => async context => {
  const [[title, ...rest], cases] = await Promise.all([view(context), issuesPanel(context.argument, openOrder, context.leaving)]);
  return [title, cases.querySelector('li') && cases, rest];
};
