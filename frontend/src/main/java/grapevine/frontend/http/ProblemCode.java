package grapevine.frontend.http;

/**
 * Every code that API v1 answers with, its status, and what the client can do about it. Clients
 * switch on the names, so codes are added but never renamed or removed.
 */
public enum ProblemCode {
  BAD_REQUEST(400, "Not a valid HTTP request", "Check the request line and the headers."),
  MALFORMED_JSON(400, "The body is not JSON", "Send one well-formed JSON object in UTF-8."),
  UNKNOWN_FIELD(400, "Unknown field", "Remove the field, or correct its name."),
  FIELD_INVALID(400, "A field has an invalid value", "Correct the field that 'pointer' names."),
  PARAMETER_INVALID(400, "Invalid query parameter", "Correct the parameter, or leave it out."),
  IDEMPOTENCY_KEY_REQUIRED(
      400,
      "Idempotency-Key is missing",
      "Send the header Idempotency-Key with a new UUID, and the same UUID with every retry."),
  IDEMPOTENCY_KEY_INVALID(
      400,
      "Idempotency-Key is not valid",
      "Send it once, with 1 to 128 visible ASCII characters, such as a UUID."),
  GUEST_INVALID(
      400,
      "The guest identity is not valid",
      "Repeat the request without Grapevine-Guest; the answer brings a new one."),
  TOKEN_INVALID(
      400,
      "The causal token is not valid",
      "Repeat the request without Causal-Token; the answer brings a new one."),
  TOKEN_EXPIRED(
      400,
      "The causal token has expired",
      "Repeat the request without Causal-Token; the answer brings a new one."),
  TOKEN_DATA_LOST(
      400,
      "Data that you saw earlier is lost",
      "The service was restored from an older backup. "
          + "Check what you did last, then repeat the request without Causal-Token."),
  SIGNATURE_INVALID(
      400,
      "The event is not signed by Stripe",
      "Give this front end the endpoint's secret with --stripe-webhook-secret-file, and check its clock."),
  CREDENTIAL_REQUIRED(
      401,
      "The cluster's credential is missing or wrong",
      "Send the cluster's credential as a bearer token; see docs/metrics.md."),
  SESSION_INVALID(
      401,
      "The session is not valid",
      "Log in again with POST /v1/sessions, and send the new 'session' as a bearer token."),
  SESSION_EXPIRED(401, "The session has expired", "Log in again with POST /v1/sessions."),
  LOGIN_REQUIRED(
      401,
      "You are not logged in",
      "Log in with POST /v1/sessions, and send the 'session' as a bearer token."),
  NOT_ALLOWED(
      403,
      "Your role does not allow this",
      "Only the restaurant, or the courier who has the delivery, can do this."),
  NOT_APPROVED(
      403,
      "You are not approved as a courier",
      "Ask the operator to approve you, or a restaurant to take you on as its driver."),
  CHAOS_OFF(
      403,
      "Fault injection is off",
      "Start the replica manager with --chaos (./launch.sh --chaos), but never in production."),
  NOT_FOUND(404, "No such path", "GET /openapi.json lists all paths."),
  RESTAURANT_UNKNOWN(404, "No such restaurant", "Take an id from GET /v1/restaurants?postcode=..."),
  VOUCHER_UNKNOWN(404, "No such voucher", "Check the code. Built-in vouchers cannot be ended."),
  REVIEW_UNKNOWN(404, "No such review", "Take an id from the restaurant's reviews."),
  REFUND_UNKNOWN(
      404, "No such failed refund", "Take the id of a FAILED refund from the order's payment."),
  POSTCODE_UNKNOWN(404, "Unknown postcode", "Check the postcode, or try one nearby."),
  ORDER_UNKNOWN(
      404,
      "You have no such order",
      "Check the id. Send the Grapevine-Guest or the session that the order was placed with."),
  ITEM_UNKNOWN(404, "No such dish on this menu", "Take an id from the restaurant's menu."),
  REPLICA_UNKNOWN(404, "No such replica manager", "Take a name from GET /v1/cluster."),
  METHOD_NOT_ALLOWED(
      405, "The path does not support this method", "Use one of the methods in the header Allow."),
  REQUEST_TIMEOUT(
      408, "The request did not arrive in time", "Send the whole request again, without pauses."),
  PRICE_CHANGED(
      409,
      "The price has changed",
      "No order was placed. Show the customer the new price, and order again if they agree."),
  TOO_LATE_TO_CANCEL(
      409,
      "The kitchen has already started",
      "This order can no longer be cancelled here. Call the restaurant."),
  ILLEGAL_MOVE(
      409,
      "Not possible at this stage of the order",
      "Read the order again: 'status' shows its current stage."),
  NOT_COMPLETED(409, "The order is not completed yet", "Review the order once it is completed."),
  PAYMENT_METHOD_REFUSED(
      409,
      "This way of payment is not possible",
      "Nothing was changed. Choose one of 'paymentMethods'."),
  REFUND_TOO_LARGE(
      409,
      "Less can be refunded",
      "Nothing was refunded. Ask for at most 'leftPence', with a new key."),
  NAME_TAKEN(409, "This name is taken", "Choose another name."),
  CLAIM_LOST(
      409, "Another courier has this delivery", "Nothing was changed. Choose another delivery."),
  SOLD_OUT(
      409, "Not enough portions left", "No order was placed. Change the basket, and order again."),
  VOUCHER_USED_UP(
      409, "The voucher is used up", "No order was placed. Order again without the voucher."),
  VOUCHER_TAKEN(409, "Another voucher has this code", "Nothing was changed. Choose another code."),
  VOUCHERS_FULL(
      409,
      "The restaurant has issued 1,000 vouchers",
      "No more can be issued. Use one that has uses left."),
  MENU_FULL(
      409,
      "The menu is full",
      "Nothing was changed. Turn a dish that is off the menu into the new one."),
  ADDRESSES_FULL(
      409,
      "The list of addresses is full (10 addresses)",
      "Nothing was changed. Remove an address before you add another."),
  FAVOURITES_FULL(
      409,
      "The list of favourites is full (100 restaurants)",
      "Nothing was changed. Remove a favourite before you add another."),
  QUARTER_FULL(
      409,
      "No more orders are taken for this time",
      "No order was placed. Order again for one of 'slots', with a new key."),
  WEBHOOK_UNKNOWN(
      404, "No such webhook or delivery", "List them again, and take the id from there."),
  WEBHOOKS_FULL(409, "No more webhooks can be added", "There are 10 already. Remove one first."),
  WEBHOOK_OFF(409, "The webhook is not on", "Switch it on, or register a new one."),
  MAIL_OFF(409, "This site sends no e-mail", "Its operator can switch mail on in the office."),
  ERASURE_UNKNOWN(404, "No such erasure", "Take the id from the answer to POST /v1/erasures."),
  ERASURE_BLOCKED(
      409, "This account cannot be erased yet", "Nothing was changed. Hand its duties over first."),
  EXPORT_TOO_LARGE(
      409,
      "The personal data does not fit into one file",
      "Read the orders page by page from GET /v1/orders."),
  STAFF_FULL(
      409,
      "No more staff can be added",
      "A restaurant has at most 200 people, and a person at most 50 jobs. Remove one first."),
  LINK_GONE(
      410,
      "This link does not work",
      "It was used, has expired, or was not copied whole. Ask for a new one."),
  CURSOR_EXPIRED(
      410, "The list has changed", "Read the list from the start again, without 'cursor'."),
  BODY_TOO_LARGE(
      413,
      "The body is too large",
      "Send at most 64 KiB, 2 MiB for a menu file, or 25 MiB for a photo."),
  URI_TOO_LONG(414, "The URI is too long", "Shorten the query."),
  UNSUPPORTED_MEDIA_TYPE(
      415, "The body is not declared as JSON", "Send Content-Type: application/json, in UTF-8."),
  POSTCODE_INVALID(422, "Not a UK postcode", "Write it like DH1 3LE."),
  NAME_INVALID(
      422,
      "Not a valid name",
      "Use 2 to 60 letters, digits, spaces and '-_.&()!,+ and begin with a letter or digit."),
  EDIT_INVALID(
      422, "Not a valid setting for a restaurant", "Correct the field that 'pointer' names."),
  MENU_FILE_REFUSED(
      422, "No menu can be read from this file", "'reason' says why. Nothing was changed."),
  PHOTO_REFUSED(
      422, "No photo can be made from this file", "'reason' says why. Nothing was changed."),
  TOO_MANY_PHOTOS(
      429,
      "The restaurant has sent too many photos",
      "This restaurant has sent 500 photos in a short time. It can send one more every three minutes, and about 500 tomorrow."),
  NOT_ORDERABLE(
      422,
      "The basket cannot be ordered",
      "No order was placed. Correct what 'issues' lists, and order again."),
  IDEMPOTENCY_KEY_REUSED(
      422,
      "Idempotency-Key was used for another request",
      "Send a new key; or, for a retry, repeat the first request unchanged."),
  TOO_MANY_REQUESTS(
      429,
      "You sent too many requests at once",
      "Nothing was changed. Wait until your other requests are answered, then try again."),
  HTTPS_REQUIRED(
      426,
      "This front end takes unencrypted requests only from its own machine",
      "Nothing was changed. Send the request to the same address with https:// instead of http://."),
  HEADERS_TOO_LARGE(
      431,
      "The headers are too large",
      "Send fewer or shorter headers; one Causal-Token is enough."),
  INTERNAL_ERROR(
      500,
      "Internal error",
      "Repeat the request with the same Idempotency-Key. "
          + "If it fails again, tell the operator when."),
  NO_REPLICA_AVAILABLE(503, "The service is not available", "Nothing was changed. Try again soon."),
  OVERLOADED(503, "The service is overloaded", "Nothing was changed. Try again soon."),
  NOT_COVERED(
      503, "Your latest changes have not arrived here yet", "Nothing was changed. Try again soon."),
  NO_MAJORITY(
      503,
      "This cannot be decided at the moment",
      "Nothing was changed. Try again later. Ordinary orders, cancelling and reading still work."),
  PROVIDER_UNAVAILABLE(
      503, "The live data has not arrived yet", "It is being fetched. Try again soon."),
  UPGRADE_UNDER_WAY(
      503,
      "Not possible during the upgrade",
      "Nothing was changed. Try again after the upgrade; ./grapevine cluster shows its progress."),
  OUTCOME_UNKNOWN(
      504,
      "It is not known whether this was done",
      "Repeat the same request with the same Idempotency-Key: it is done at most once."),
  INSUFFICIENT_STORAGE(
      507,
      "There is no room for new data",
      "Nothing was changed. Reading still works. Try again when the operator has made room."),
  CREDENTIALS_WRONG(401, "Name or password is wrong", "Check both, and log in again."),
  ACCOUNT_UNKNOWN(404, "No such account", "Check how the name is spelled."),
  TOO_MANY_ATTEMPTS(
      429,
      "Too many failed logins",
      "Wait a quarter of an hour, then check name and password, and log in again.");

  private final int status;
  private final String title;
  private final String remedy;

  ProblemCode(int status, String title, String remedy) {
    this.status = status;
    this.title = title;
    this.remedy = remedy;
  }

  public int status() {
    return status;
  }

  public String title() {
    return title;
  }

  /** What the client can do next. It is the detail unless a more exact one is given. */
  public String remedy() {
    return remedy;
  }

  /** Whether the very same request may succeed later. */
  public boolean isRetryable() {
    return status == 408 || status == 429 || status >= 500;
  }

  public RequestRefused refused() {
    return refused(remedy());
  }

  public RequestRefused refused(String detail) {
    return Problem.of(this, detail).refused();
  }

  /**
   * @param pointer names the field of the body that is wrong (RFC 6901)
   */
  public RequestRefused refusedAt(String pointer, String detail) {
    return Problem.of(this, detail).with("pointer", pointer).refused();
  }
}
