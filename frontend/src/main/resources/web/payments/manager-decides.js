// @ts-check
// Warns a cook who is logged in, before they take money off a colleague's paid sale (T9). A paired tablet asks for a PIN instead.

import {isOwnSale} from '../pins/author.js';
import {actsAsTablet} from '../shared/api.js';
import {h, notice} from '../shared/dom.js';
import {t} from '../shared/i18n.js';
import {may} from '../shared/rights.js';
import {isPaidAtCounter} from './due.js';

/** @type {(order: Api<'Order'>) => boolean} */
export const needsManager = order => isPaidAtCounter(order) && !actsAsTablet() && !may('MANAGE', order.restaurantId) && !isOwnSale(order);

/** @type {(order: Api<'Order'>) => HTMLElement | false} */
export const managerDecidesNotice = order =>
  needsManager(order) &&
  notice(
    'warn',
    h(
      'p',
      {class: 'manager-decides'},
      t('Give no money back. Somebody else has made this sale, so its money stays in the till until a manager decides.'),
    ),
  );
