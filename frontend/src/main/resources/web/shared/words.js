// User-facing messages for the API's problem codes. For a code that is not listed here, the page shows the API's own detail.

import {t} from './i18n.js';

const WORDS = {
  CREDENTIALS_WRONG: t('Incorrect username or password. After 10 failed attempts, wait 15 minutes.'),
  TOO_MANY_ATTEMPTS: t('Too many failed login attempts. Wait 15 minutes, then check your username and password.'),
  LOGIN_REQUIRED: t('Log in first.'),
  PASSWORD_REQUIRED: t('This needs your password. Try again, and enter it.'),
  CODE_REQUIRED: t('This needs the code from your authenticator app.'),
  SECOND_FACTOR_REQUIRED: t('The owner requires a second factor of managers. Turn yours on under Account, then try again.'),
  SESSION_INVALID: t('You are no longer logged in. Log in again.'),
  SESSION_EXPIRED: t('You are no longer logged in. Log in again.'),
  NAME_TAKEN: t('This name is already taken. Choose a different one.'),
  RESTAURANT_UNKNOWN: t('We could not find this restaurant. Search again with your postcode.'),
  ORDER_UNKNOWN: t('We could not find this order. If you placed it in another browser, log in with the same account in both. Orders whose data has been erased are no longer shown.'),
  PRICE_CHANGED: t('The price has changed, so your order was not placed. Check the new price, and order again if you agree.'),
  ORDER_CHANGED: t('This order has just changed, so nothing was done. Check it as it is now, and try again if that is still right.'),
  SOLD_OUT: t('There are not enough portions left, so your order was not placed. Update your basket and try again.'),
  VOUCHER_USED_UP: t('Your order was not placed. Check the offer code.'),
  NOT_ORDERABLE: t('There is a problem with your basket, so your order was not placed.'),
  TOO_LATE_TO_CANCEL: t('The kitchen has already started, so you can no longer cancel here. Send the restaurant a message.'),
  FAVOURITES_FULL: t('You can save up to 100 favourites. Remove one first.'),
  IDEMPOTENCY_KEY_REUSED: t('A different request was sent just before this one. Check whether it went through, then try again.'),
  TOO_MANY_REQUESTS: t('Too many requests. Nothing was changed. Try again in a moment.'),
  OVERLOADED: t('The service is very busy. Nothing was changed. Try again in a moment.'),
  NO_REPLICA_AVAILABLE: t('The service is not available. Nothing was changed. Try again soon.'),
  NOT_COVERED: t('Your latest changes are still syncing. Nothing was changed. Try again in a moment.'),
  NO_MAJORITY: t('This is not possible at the moment. Nothing was changed. Try again later.'),
  // An operator gets the server's own words, which say what the upgrade is waiting for.
  UPGRADE_UNDER_WAY: globalThis.location?.pathname.startsWith('/office') ? undefined
    : t('This is not possible until an update has finished. Nothing was changed. Try again later.'),
  OUTCOME_UNKNOWN: t('We could not confirm that this went through. Try again: it will not be done twice.'),
  INSUFFICIENT_STORAGE: t('New orders and changes are not possible at the moment. Nothing was changed. Try again later.'),
  INTERNAL_ERROR: t('Something went wrong on our side. Try again: it will not be done twice.'),
};

/** @param problem a problem document, or any other answer */
export const words = problem => WORDS[problem.code] ?? problem.detail ?? t('Something went wrong. Try again.');
