// Adds a restaurant's payment issues to kitchen views, as a status or as a list below the view's title.

import {may} from '../shared/rights.js';
import {address} from '../shared/router.js';
import {reporter} from '../status/status-line.js';
import {casesPanel, watchCases} from './cases.js';

const pathOf = id => `/v1/restaurants/${encodeURIComponent(id)}/money-cases`;

export const withCasesStatus = view => context => {
  const {argument: id, leaving} = context;
  const tell = reporter('cases', leaving);
  may('MANAGE', id) && watchCases(pathOf(id), leaving, text => tell(text ? {text, href: address('payments', id)} : undefined));
  return view(context);
};

export const withCases = view => async context => {
  const [[title, ...rest], cases] = await Promise.all([view(context),
    casesPanel(pathOf(context.argument), order => address('order', order), context.leaving)]);
  return [title, cases.querySelector('li') && cases, rest];
};
