// Refusals in words for the users of the pages. Codes that are missing here show the API's own detail.

const WORDS = {
  CREDENTIALS_WRONG: 'Name or password is wrong.',
  TOO_MANY_ATTEMPTS: 'Too many failed logins. Wait a quarter of an hour, then check name and password.',
  LOGIN_REQUIRED: 'Log in first.',
  SESSION_INVALID: 'Your session has ended. Log in again.',
  SESSION_EXPIRED: 'Your session has ended. Log in again.',
  NAME_TAKEN: 'This name is taken. Choose another one.',
  RESTAURANT_UNKNOWN: 'There is no such restaurant. Search again with your postcode.',
  ORDER_UNKNOWN: 'You have no such order here. If you placed it in another browser, log in with the same account in both. An order whose data was erased is not shown any more.',
  PRICE_CHANGED: 'The price has changed, so your order was not placed. Check the new price, and order again if you agree.',
  SOLD_OUT: 'There are not enough portions left, so your order was not placed. Change the basket, and order again.',
  VOUCHER_USED_UP: 'The voucher is used up, so your order was not placed. Remove the voucher, and order again.',
  NOT_ORDERABLE: 'This basket cannot be ordered, so your order was not placed.',
  TOO_LATE_TO_CANCEL: 'The kitchen has already started, so you can no longer cancel here. Write to the restaurant.',
  FAVOURITES_FULL: 'You can have 100 favourites. Remove one first.',
  IDEMPOTENCY_KEY_REUSED: 'Something else was sent before. Check whether it arrived, then send this again.',
  TOO_MANY_REQUESTS: 'Too many requests at once. Nothing was changed. Try again in a moment.',
  OVERLOADED: 'The service is very busy. Nothing was changed. Try again in a moment.',
  NO_REPLICA_AVAILABLE: 'The service is not available. Nothing was changed. Try again soon.',
  NOT_COVERED: 'Your latest changes are still on their way. Nothing was changed. Try again in a moment.',
  NO_MAJORITY: 'This is not possible at the moment. Nothing was changed. Try again later.',
  UPGRADE_UNDER_WAY: 'This is not possible while the service is being updated. Try again later.',
  OUTCOME_UNKNOWN: 'We do not know yet whether this was done. Try again; it cannot be done twice.',
  INSUFFICIENT_STORAGE: 'New orders and changes are not possible at the moment. Nothing was changed. Try again later.',
  INTERNAL_ERROR: 'Something went wrong on our side. Try again; it cannot be done twice.',
};

/** @param problem a problem document, or any other answer */
export const words = problem => WORDS[problem.code] ?? problem.detail ?? 'Something went wrong. Try again.';
