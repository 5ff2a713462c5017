// Adds a restaurant's payment issues to kitchen views, as a notice or as a list below the view's title.

import {may} from '../shared/rights.js';
import {address} from '../shared/router.js';
import {casesNotice, casesPanel} from './cases.js';

const pathOf = id => `/v1/restaurants/${encodeURIComponent(id)}/money-cases`;

export const withCasesNotice = view => async context => {
  const id = context.argument;
  const [title, ...rest] = await view(context);
  return [title, may('MANAGE', id) && casesNotice(pathOf(id), address('payments', id), context.leaving), rest];
};

export const withCases = view => async context => {
  const [[title, ...rest], cases] = await Promise.all([view(context),
    casesPanel(pathOf(context.argument), order => address('order', order), context.leaving)]);
  return [title, cases.querySelector('li') && cases, rest];
};
