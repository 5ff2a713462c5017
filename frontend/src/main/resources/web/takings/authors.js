// @ts-check
// Says who has sold, who has voided, and who has allowed it.

import {typed} from '../shared/format.js';
import {t} from '../shared/i18n.js';

/** @type {(author?: Api<'Author'>, tablet?: string) => string} If nobody had signed in, the author is the tablet itself. */
export const personAt = (author, tablet) => [...new Set([author?.name, tablet])].flatMap(name => name ? typed(name) : []).join(', ');

/** @type {(authors?: Api<'SaleAuthors'>) => string} Empty if nobody is known. */
export const authorsText = ({soldBy, voidedBy, voidedOn, allowedBy, saleStands} = {}) => [
  soldBy?.name && t('Sold by {{name}}', {name: personAt(soldBy)}),
  voidedBy?.name && (saleStands ? t('Void asked for by {{name}}, but the sale counts', {name: personAt(voidedBy, voidedOn)}) : t('Voided by {{name}}', {name: personAt(voidedBy, voidedOn)})),
  allowedBy?.name && t('Allowed by {{name}}', {name: personAt(allowedBy)}),
].filter(Boolean).join(' · ');
