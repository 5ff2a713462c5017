// User-facing messages for the API's problem codes. For a code that is not listed here, the page shows the API's own detail.

const WORDS = {
  CREDENTIALS_WRONG: 'Incorrect username or password. After 10 failed attempts, wait 15 minutes.',
  TOO_MANY_ATTEMPTS: 'Too many failed login attempts. Wait 15 minutes, then check your username and password.',
  LOGIN_REQUIRED: 'Log in first.',
  SESSION_INVALID: 'Your session has expired. Log in again.',
  SESSION_EXPIRED: 'Your session has expired. Log in again.',
  NAME_TAKEN: 'This name is already taken. Choose a different one.',
  RESTAURANT_UNKNOWN: 'We could not find this restaurant. Search again with your postcode.',
  ORDER_UNKNOWN: 'We could not find this order. If you placed it in another browser, log in with the same account in both. Orders whose data has been erased are no longer shown.',
  PRICE_CHANGED: 'The price has changed, so your order was not placed. Check the new price, and order again if you agree.',
  SOLD_OUT: 'There are not enough portions left, so your order was not placed. Update your basket and try again.',
  VOUCHER_USED_UP: 'Your order was not placed. Check the offer code.',
  NOT_ORDERABLE: 'There is a problem with your basket, so your order was not placed.',
  TOO_LATE_TO_CANCEL: 'The kitchen has already started, so you can no longer cancel here. Send the restaurant a message.',
  FAVOURITES_FULL: 'You can save up to 100 favourites. Remove one first.',
  IDEMPOTENCY_KEY_REUSED: 'A different request was sent just before this one. Check whether it went through, then try again.',
  TOO_MANY_REQUESTS: 'Too many requests. Nothing was changed. Try again in a moment.',
  OVERLOADED: 'The service is very busy. Nothing was changed. Try again in a moment.',
  NO_REPLICA_AVAILABLE: 'The service is not available. Nothing was changed. Try again soon.',
  NOT_COVERED: 'Your latest changes are still syncing. Nothing was changed. Try again in a moment.',
  NO_MAJORITY: 'This is not possible at the moment. Nothing was changed. Try again later.',
  UPGRADE_UNDER_WAY: 'This is not possible while the service is being updated. Try again later.',
  OUTCOME_UNKNOWN: 'We could not confirm that this went through. Try again: it will not be done twice.',
  INSUFFICIENT_STORAGE: 'New orders and changes are not possible at the moment. Nothing was changed. Try again later.',
  INTERNAL_ERROR: 'Something went wrong on our side. Try again: it will not be done twice.',
};

/** @param problem a problem document, or any other answer */
export const words = problem => WORDS[problem.code] ?? problem.detail ?? 'Something went wrong. Try again.';
