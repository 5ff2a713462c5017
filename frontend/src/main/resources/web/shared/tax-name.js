// The name of the region's tax in the page's language.

import {capital} from './format.js';
import {taxName} from './i18n.js';

/** Inside a sentence, such as VAT or consumption tax. */
export const tax = taxName();

/** At the beginning of a heading or a label. */
export const TAX_TITLE = capital(tax);
