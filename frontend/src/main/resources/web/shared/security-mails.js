// @ts-check
// The names of the emails that tell an account of a change of its second factor or its address.

import {t} from './i18n.js';

/** By the kind of the email. */
export const SECURITY_MAILS = {
  SECOND_FACTOR_ENROLLED: t('Your account has a second factor'),
  SECOND_FACTOR_REPLACED: t('Your second factor was replaced'),
  SECOND_FACTOR_REMOVED: t('Your second factor was removed'),
  SECOND_FACTOR_RESET: t('Your second factor was reset'),
  RECOVERY_CODES_REPLACED: t('You have new recovery codes'),
  ADDRESS_CHANGED: t('Your email address was changed'),
};
