# The contract of the public API. Every front end serves it as GET /openapi.json.
#
# To add an operation, add a path with its operationId, parameters, x-roles (explained below), the errors that it can return
# (components/responses lists their codes), and schemas that allow no undeclared fields. Then bind an endpoint to the operationId with
# Router. The front end takes each method and path from this file, and does not start if an operation has no endpoint or an endpoint has
# no operation. It scans the lines under "paths" without a YAML parser, so keep their indentation. An operationId must be unique, so
# paths that share a definition in components/pathItems give theirs in x-operationId.
#
# Every operation but a GET also needs x-recent-password and x-audit, each on one line, and so does a GET that gives out secrets or
# customers' data in bulk. The front end enforces both. For a new kind of audit entry, add it to AuditedAction.Kind with Writer.CONTRACT,
# to DeedKind below, and to web/office/audit-log.js.
#
# The tests check every request and response against this file, and each operation needs a test in which it succeeds. The tests also
# send the examples as every kind of caller. Do not use anchors or merge keys, because the file is converted to JSON.
openapi: 3.1.0
info:
  title: Grapevine
  version: 1.0.0
  summary: A food-ordering API whose clients always see their own writes
  description: |
    **Causal tokens.** Every response has a `Causal-Token`, which records the updates that you have seen. Send the newest token with each
    request, to any front end, and you never get older data. You can send several tokens, separated by commas. Browsers get the token
    as a cookie. If an error's `code` begins with `TOKEN_`, repeat the request without the token. `TOKEN_DATA_LOST` means that the
    cluster was restored from a backup that lacks your latest changes.

    **Identity.** The first response contains your guest id in `Grapevine-Guest`, as a header and a cookie. Send the id with each
    request. If you have an account, also send `Authorization: Bearer <session>` with the session from `POST /v1/sessions`.

    **Region.** Amounts are in the minor unit of the cluster's currency, also in fields whose names end in `Pence`. Outside Britain,
    responses have the header `Grapevine-Region` with the country, the currency, its decimals and the time zone, such as
    `JP JPY 0 Asia/Tokyo`. The maximum of an amount in this document is for the currencies with the largest numbers. In pounds, euros and
    dollars, the limit is a ten-thousandth of it, and in yen a thousandth. A refusal names the cluster's limit.

    **Permissions.** `x-roles` lists who may call an operation. A request example can override the list.

    | value | who |
    |---|---|
    | `anybody` | anyone, with or without an account |
    | `any-person` | the same, but no paired tablet |
    | `account` | all accounts |
    | `RESTAURANT`, `COURIER`, `OPERATOR` | all accounts with this role |
    | `approved-courier` | couriers who may claim the deliveries that are offered to all couriers |
    | `ever-approved-courier` | the same, and couriers whose approval was withdrawn, or who have delivered an order |
    | `its-customer` | the customer who placed the order in the path. If the customer was logged in, the guest id alone is not enough |
    | `its-courier` | the courier assigned to the order. If that is one of the restaurant's own staff, also the owner, managers and cooks |
    | `its-owner` | the owner of the restaurant in the path, or of the order's restaurant |
    | `its-manager`, `its-cook`, `its-driver` | staff with this job at that restaurant |
    | `its-tablet` | a paired tablet. It also counts as `anybody` and `its-cook`, and not as `account` or `its-customer`. A refund or a correction also needs a PIN |
    | `stripe` | requests that are signed with the secret of Stripe's webhook |
    | `itself` | the account in the path |

    A caller with a credential that is listed in `security` may also call the operation. Other callers get 401 if they are not logged in,
    and 403 if they are. However, order operations that need no account return 404 to callers who may not see the order.

    **Recent password.** If an operation's `x-recent-password` is `true`, a session can call it only for ten minutes after its password
    was given. Later it gets 403 `PASSWORD_REQUIRED`, until it is renewed with the password at `PUT /v1/sessions`. A list names the fields
    or query parameters that need this if they are sent and not null. `approved!=false` means any value of `approved` but `false`.
    Guests and the cluster's credential are never asked.

    **Audit log.** `x-audit` lists the kinds of entries that an operation can add to the audit log.

    **Paired tablets.** A tablet sends its session like an account. With a sale, a command for an order, or a till movement, it adds the
    header `Grapevine-Tap`, a JSON object with these optional fields. `author` is the account id of the person who has signed in.
    `agoMillis` is the tap's age. `atMillis` is its time by the server's clock, if the age may be wrong. `pin` is the PIN of the owner or a
    manager, and allows one refund, refund quote, correction, void, cancellation or removal of dishes. It is that of the account in `approver`,
    or else the author's. A wrong PIN gets 403, and five lock it.

    **Paid sales.** A void, a cancellation or a removal of dishes takes money off a paid sale at the counter at once only if a manager or the
    seller asks for it. A tablet shows that by the `pin` of either, unless only one person works there, or the seller undoes the sale within
    30 seconds. Once the day is cashed up, the seller's void or cancellation waits too. A request that waits gets 202: an open order becomes
    CANCELLED or loses the dishes, but the sale keeps counting, as `authors` says, until a manager decides with `settleDiscrepancy`.

    **Idempotency.** A POST that writes needs an `Idempotency-Key`, such as a new UUID. If you repeat the request with the same key, at
    any front end, it takes effect only once. Reusing a key for a different request is an error.

    **Errors** are `application/problem+json` with a stable `code`. The `detail` says what to do next. Status 429, 503 or 507 means
    that nothing was changed. After 500, 504 or a broken connection, repeat the same request with the same idempotency key.
    To order again after a 409 or 422, use a new key.

    **Language.** Send `Content-Language` with `de`, `es`, `fr` or `nl` to get the sentences that customers, cooks and drivers read in
    that language: the `detail` of quote issues, offer hints and their errors, and the notes of receipts. An order, a push subscription
    and an account's email keep the language of their request. Without the header, or with another value, everything is English.
    `en-US` and `en-CA` ask for North American words, such as "pickup". Codes are never translated.

    **Compatibility.** Paths, parameters, fields and codes stay and keep their meaning, unless a change is better for users. The changelog then
    has the upgrade step. Later releases may add new ones. So ignore fields that you do not know, and handle an unknown error code by its
    HTTP status.

    **Upgrades.** While a cluster migrates old data, it answers 503 `UPGRADE_UNDER_WAY`, and `detail` says what it is waiting for. Only
    `GET /v1/cluster` and the health checks work then. A request for a new feature gets the same code until the upgrade is finished.

    **HTTP.** Every response has `X-Content-Type-Options: nosniff`. All responses except the web pages and their files have
    `Cache-Control: no-store`. Event streams have `X-Accel-Buffering: no`, so that nginx forwards each event immediately.
    Unknown paths get 404 `NOT_FOUND`, and unknown methods 405 `METHOD_NOT_ALLOWED` with `Allow`. HEAD works like GET, except for event
    streams. Bodies are JSON in UTF-8, with at most 64 KiB; a menu file may have 20 MiB. Unknown fields and unknown query parameters are refused.
    Control characters are dropped. All amounts are in pence.

    **HTTPS.** A front end with a certificate also speaks HTTP/2, and its responses have `Strict-Transport-Security`. If such a front end
    gets an unencrypted request from another machine, it redirects GET and HEAD to the same URL with https (307), and refuses other
    methods with 426 `HTTPS_REQUIRED`.

    **CORS.** Only pages served by the cluster's front ends may read responses across origins, and only without cookies. Their preflight
    requests (OPTIONS with `Access-Control-Request-Method`) get 204. Any other OPTIONS request is refused.
servers:
  - url: /
security:
  - {}
  - {guest: []}
  - {session: []}
  - {guest: [], session: []}
tags:
  - {name: restaurants, description: 'Restaurants, menus, prices and favourites'}
  - {name: kitchen, description: 'Settings of a restaurant: dishes, hours, pauses and delivery terms'}
  - {name: orders, description: 'Placing and following orders'}
  - {name: commands, description: Commands that change the status of an order}
  - {name: payments, description: 'Payment methods, online payments, and refunds'}
  - {name: scarce, description: 'Names, claims, limited portions and vouchers, which need a majority of the replica managers'}
  - {name: talk, description: 'Messages, notices and reviews'}
  - {name: accounts, description: 'Accounts, sessions, staff and links'}
  - {name: webhooks, description: 'Notifying tills and delivery fleets of order events'}
  - {name: mail, description: 'Email addresses, the links in emails, and mailing lists'}
  - {name: privacy, description: 'Exporting and erasing personal data'}
  - {name: office, description: 'Cluster-wide searches and reports for operators'}
  - {name: operation, description: 'For operators, scripts and load balancers'}
paths:
  /v1/restaurants:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listRestaurants
      tags: [restaurants]
      summary: List the restaurants that deliver to a postcode or are near it
      description: >-
        If the postcode's coordinates are unknown, the list contains the restaurants that serve its district, without distances. Searches, quotes and
        orders wait up to 1.5 seconds for a postcode lookup, and then continue without the coordinates. If the cluster loads real restaurants, the
        coordinates are missing and no restaurant serves the district, the response is 503 `PROVIDER_UNAVAILABLE`. Only demo and OpenStreetMap
        restaurants without a profile measure distances from a district's centre.
      x-roles: [anybody]
      parameters: [{$ref: '#/components/parameters/Postcode'}, {$ref: '#/components/parameters/Cuisine'},
        {$ref: '#/components/parameters/Search'}, {$ref: '#/components/parameters/OpenNow'}, {$ref: '#/components/parameters/Sort'},
        {$ref: '#/components/parameters/Limit'}, {$ref: '#/components/parameters/Cursor'}]
      responses:
        '200':
          description: A page of restaurants.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RestaurantPage'}
              example: {items: [{id: dh1-3le-mexican, name: "Tin Taco, Stockton Road", cuisines: [mexican], distanceMetres: 166, openNow: true, rating: 4.5,
                reviewCount: 12, deliveryFeePence: 199, minimumOrderPence: 1200, etaMinutes: [20, 30], source: catalogue, degraded: false}], nextCursor: null, degraded: false}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '404': {$ref: '#/components/responses/NoSuchPostcode'}
        '410': {$ref: '#/components/responses/ListChanged'}
        '422': {$ref: '#/components/responses/NotAPostcode'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/UnavailableOrAwaited'}
        default: {$ref: '#/components/responses/AnyRequest'}
    post:
      operationId: createRestaurant
      tags: [kitchen]
      summary: Create a restaurant (accounts with the role RESTAURANT, operators)
      x-roles: [RESTAURANT, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: >-
        If the caller has the role RESTAURANT, the caller becomes the owner. The new restaurant is closed and has no dishes until its hours and menu
        are set.
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewRestaurant'}
            example: {name: "Ann's Pies", postcode: DH1 3LE, cuisines: [pies], phone: 0191 334 2000, collection: false}
      responses:
        '201':
          description: The new restaurant.
          headers: {Location: {schema: {type: string, pattern: '^/v1/restaurants/own-[a-z2-7]{26}$'}}, Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Profile'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchPostcode'}
        '409': {$ref: '#/components/responses/RegionFixed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/EditRefused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/postcodes:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listPostcodes
      tags: [restaurants]
      summary: Autocomplete a postcode
      x-roles: [anybody]
      description: Suggests postcodes while a user types. The list contains built-in postcodes and postcodes that were looked up before. Where postcodes are optional or absent, it contains the restaurants' delivery areas.
      parameters: [{$ref: '#/components/parameters/PostcodePrefix'}, {$ref: '#/components/parameters/Limit'}]
      responses:
        '200':
          description: Matching postcodes in alphabetical order. The list may be incomplete.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/PostcodeList'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/postcodes/{postcode}':
    parameters: [{$ref: '#/components/parameters/PostcodeInPath'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getPostcode
      tags: [restaurants]
      summary: Look up a postcode
      description: Also returns 404 if the postcode's coordinates are unknown. Searches and orders then use the postcode's district.
      x-roles: [anybody]
      responses:
        '200':
          description: The postcode's coordinates, and its addresses if they are known.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/PostcodePlace'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '404': {$ref: '#/components/responses/NoSuchPostcode'}
        '422': {$ref: '#/components/responses/NotAPostcode'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/UnavailableOrAwaited'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/address-lookups:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: lookUpAddress
      tags: [restaurants]
      summary: Find the position of an address
      description: >-
        Asks the geocoder in the cluster's settings, and takes at most a few seconds. It changes nothing, and is a POST only so that the address is
        in no URL. Send the whole answer as `lookup` with the quote and the order, whatever its outcome. A caller can look up 6 new addresses
        in a row, and then one every 10 seconds. A public IP address can look up 30, and then one every 30 seconds.
      x-roles: [anybody]
      x-recent-password: false
      x-audit: false
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [line1, postcode]
              properties:
                line1: {type: string, minLength: 1, maxLength: 100}
                postcode: {type: string, minLength: 1, maxLength: 100}
                restaurantId: {type: [string, 'null'], maxLength: 100,
                  description: 'The geocoder searches around this restaurant, and the answer is signed for an order there'}
            example: {line1: 1 Stockton Road, postcode: DH1 3LE}
      responses:
        '200':
          description: What the geocoder has found.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/AddressLookup'}}}
        '400': {$ref: '#/components/responses/BadBody'}
        '401': {$ref: '#/components/responses/NoSession'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/NotAPostcode'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getRestaurant
      tags: [restaurants]
      summary: Get a restaurant
      x-roles: [anybody]
      description: The rating is the average of the restaurant's reviews. `distanceMetres` is null, because there is no postcode to measure from.
      responses:
        '200':
          description: The restaurant.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Restaurant'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/menu':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getMenu
      tags: [restaurants]
      summary: Get a restaurant's menu
      x-roles: [anybody]
      parameters: [{name: wantedAt, in: query, schema: {type: string, format: date-time},
        description: The time for which hours and stock are judged. The default is now}]
      responses:
        '200':
          description: The menu.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Menu'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/reviews':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listReviews
      tags: [talk]
      summary: List a restaurant's reviews, newest first
      x-roles: [anybody]
      parameters: [{$ref: '#/components/parameters/Limit'}, {$ref: '#/components/parameters/Cursor'}]
      responses:
        '200':
          description: A page of reviews.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/ReviewPage'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/reviews/{reviewId}/answer':
    parameters: [{name: reviewId, in: path, required: true, schema: {$ref: '#/components/schemas/Id'}},
      {$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    put:
      operationId: replyToReview
      tags: [talk]
      summary: Reply publicly to a review (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: A later reply replaces the earlier one.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReviewAnswerRequest'}
            example: {text: Thank you!}
      responses:
        '200':
          description: The review with the restaurant's reply.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/PublicReview'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchReview'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}

  '/v1/restaurants/{restaurantId}/orders':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listRestaurantOrders
      tags: [orders]
      summary: List a restaurant's orders, newest first (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      description: >-
        `nextCursor` is null on the last page. The list skips online orders that were never paid, so even a short page can have a `nextCursor`.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OrdersStatus'}, {$ref: '#/components/parameters/Limit'},
        {$ref: '#/components/parameters/Cursor'}]
      responses:
        '200':
          description: A page of orders.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/OrderPage'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/orders/events':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: streamRestaurantOrders
      tags: [orders]
      summary: Stream a restaurant's orders (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      description: >-
        Sends server-sent events named `orders`. Each event contains the first page of the list at this path without `/events`. An event is sent when
        the stream opens and after each change, at most four times a second. Event ids, keep-alive comments and limits work as in `GET /v1/orders/{orderId}/events`. The stream
        closes when the session ends.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OrdersStatus'}, {$ref: '#/components/parameters/Limit'}, {$ref: '#/components/parameters/LastEventId'}]
      responses:
        '200':
          description: An event stream.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {text/event-stream: {schema: {type: string, x-events: {orders: {$ref: '#/components/schemas/OrderPage'}}}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/orders/search':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: searchRestaurantOrders
      tags: [kitchen]
      summary: Search orders by number, name, phone or dish, newest first (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      security: [{session: []}]
      description: >-
        An index finds orders of any age. While it is being built, or for a text as short as two Latin letters, one request searches up to 2,000 orders.
        If there may be more matches, `nextCursor` continues the search. A number can be that of an order, a
        receipt or a credit note. Without `from` and `to`, a long `ReceiptNumber` finds its order in one request, however old it is.
      parameters:
        - {name: q, in: query, schema: {type: string, minLength: 2, maxLength: 100}, examples: {byNumber: {value: KD471}},
          description: 'Required unless `from` is given. Without it, all orders of the period are listed'}
        - {name: from, in: query, schema: {type: string, format: date}, description: Excludes orders before this day}
        - {name: to, in: query, schema: {type: string, format: date}, description: Excludes orders after this day}
        - {$ref: '#/components/parameters/Cursor'}
      responses:
        '200':
          description: The orders.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/OrderPage'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/orders/export':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: exportRestaurantOrders
      tags: [kitchen]
      summary: Export up to 31 days of orders as a CSV file (owner, managers, operators)
      description: >-
        The export contains all orders of the chosen days, up to 20,000, as they are now. Its completed orders add up to the takings, unless an
        operator has corrected an order on a later day. The VAT columns describe each order's total before refunds, whatever its
        status, and `VAT before refunds (£)` is empty if no part has a stated rate. For a tax return, use `exportTakings` or `exportLedgerEntries`.
        `Sold by`, `Voided by`, `Voided on` and `Allowed by` have the `authors` of a sale at the counter. The last column is `Allergy`.
        A test order has the `Status` TEST, and its columns for payments and refunds are empty.
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: true
      x-audit: false
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/FromDay'}, {$ref: '#/components/parameters/ToDay'}, {$ref: '#/components/parameters/DecimalComma'}]
      responses:
        '200': {$ref: '#/components/responses/CsvFile'}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/vat':
    parameters: [{$ref: '#/components/parameters/RestaurantId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getVat
      tags: [kitchen]
      summary: Get a restaurant's VAT settings (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      security: [{session: []}]
      responses:
        '200':
          description: The setting.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/VatSetting'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
    put:
      operationId: setVat
      tags: [kitchen]
      summary: Set a restaurant's VAT number and rates (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: The change applies to orders that are placed from now on. This request does not need a majority of the replica managers.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/VatRequest'}
            example: {number: GB 123 4567 89, address: '1 Elvet Bridge, Durham DH1 3AA', rates: [{of: ALL_DISHES, percent: 20}]}
      responses:
        '200':
          description: The new setting.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/VatSetting'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/EditRefused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/only-restaurant:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getOnlyRestaurant
      tags: [restaurants]
      summary: Get the restaurant of a single-restaurant cluster
      x-roles: [anybody]
      responses:
        '200':
          description: The restaurant's id. In a marketplace, the object is empty.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {type: object, additionalProperties: false, properties: {restaurantId: {type: string}}}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/shop':
    parameters: [{$ref: '#/components/parameters/RestaurantId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getShop
      tags: [kitchen]
      summary: Get the URL, colour and pictures of a restaurant's shop page
      description: >-
        Until a shop has an address of its own, its page is at `/r/NAME--ID`.
      x-roles: [anybody]
      responses:
        '200':
          description: The shop.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Shop'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
    put:
      operationId: updateShop
      tags: [kitchen]
      summary: Change a shop page's address, colour, logo or cover photo (owner, managers, operators)
      description: >-
        Only a change of address needs a majority of the replica managers. A shop's former addresses redirect to the new one, and are never given to a
        different shop.
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ShopEdit'}
            example: {colour: '#1f7a4d'}
      responses:
        '200':
          description: The shop.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Shop'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '409': {$ref: '#/components/responses/NameTaken'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/EditRefused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/menu/items/{itemId}/photo':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/ItemId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    put:
      operationId: setDishPhoto
      tags: [kitchen]
      summary: Attach an uploaded photo to a dish (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/DishPhotoEdit'}
            example: {picture: /photos/0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f}
      responses:
        '200':
          description: The dish and its photo.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/DishPhoto'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchDish'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/EditRefused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
    delete:
      operationId: removeDishPhoto
      tags: [kitchen]
      summary: Remove a dish's photo (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      responses:
        '200':
          description: The dish.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/DishPhoto'}}}
        '400': {$ref: '#/components/responses/BadDelete'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchDish'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/takings':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getTakings
      tags: [kitchen]
      summary: Get a restaurant's takings for up to 366 days (owner, managers, operators)
      description: >-
        The figures of completed orders count each order as it is now, on the order's day. In `money` and `ledger`, a refund counts on its own day,
        and in `ledger` an operator's correction does too. Those of old orders can count on the day of their order. After a restart, the
        first report on a busy year can be slow.
      x-roles: [its-owner, its-manager, OPERATOR]
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/FromDay'}, {$ref: '#/components/parameters/ToDay'}]
      responses:
        '200':
          description: The totals of all completed orders.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Takings'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/ledger':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listLedgerEntries
      tags: [kitchen]
      summary: List a restaurant's ledger entries for up to 366 days (owner, managers, operators)
      description: >-
        The oldest entry comes first, and the entries add up to `ledger.totals` of the takings. A page covers at most 31 days, so continue until
        `nextCursor` is null, even after an empty page.
      x-roles: [its-owner, its-manager, OPERATOR]
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/FromDay'}, {$ref: '#/components/parameters/ToDay'},
        {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}, {$ref: '#/components/parameters/Cursor'}]
      responses:
        '200':
          description: A page of entries.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/LedgerEntries'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/takings/export':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: exportTakings
      tags: [kitchen]
      summary: Export gross, net and VAT by day and rate for up to 366 days (owner, managers, operators)
      description: >-
        The columns are `Day`, `Currency`, `Part`, `VAT rate` (in percent), `Gross`, `Net`, `VAT`, `Payment method`, `Paid`,
        `Added tax name`, `Added tax rate`, `Taxable`, `Added tax`, `Expected in till`, `Counted in till` and `Till difference`. `Part` is RATED for
        the sales at one rate, UNRATED for sales with no stated rate (their `Net` and `VAT` are empty), ROUNDING for cash, TIP, PAYMENT for the money that came in by
        one method, ADDED_TAX for the part of `VAT` that one tax has added to prices (only such rows fill its four columns),
        CASH_UP for a till that was counted (only such rows fill the last three; a negative difference is a shortage),
        or NOTHING if all amounts are zero. Each amount is in one row, and is negative if it was taken back, so every column can be
        added up. The sum of `Gross` less the sum of `Paid` is outstanding. Later releases add columns only at the end.
      x-roles: [its-owner, its-manager, OPERATOR]
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/FromDay'}, {$ref: '#/components/parameters/ToDay'}, {$ref: '#/components/parameters/DecimalComma'}]
      responses:
        '200': {$ref: '#/components/responses/CsvFile'}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/ledger/export':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: exportLedgerEntries
      tags: [kitchen]
      summary: Export up to 50,000 ledger entries of up to 366 days (owner, managers, operators)
      description: >-
        Each entry has one row for each of its parts, with the columns of `exportTakings`. The other columns are `Time (London)`, `Kind`, `Order`,
        `Driver` and `Driver id` (who holds a payment), `Adjusted day`, `Entry id`, `Order id`, `Refund id` and `Credit note`. The rows add up to
        `ledger.totals` of the takings. The last columns have the `authors` of a sale at the counter: `Sold by`, `Voided by`, `Voided on` and
        `Allowed by`. Later releases add columns only at the end.
      x-roles: [its-owner, its-manager, OPERATOR]
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/FromDay'}, {$ref: '#/components/parameters/ToDay'}, {$ref: '#/components/parameters/DecimalComma'}]
      responses:
        '200': {$ref: '#/components/responses/CsvFile'}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/takings/xero':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: exportXeroInvoices
      tags: [kitchen]
      summary: Export up to 366 days as sales invoices for Xero (owner, managers, operators)
      description: >-
        The file was written from the published format, and has not been tried in Xero. Each day is one invoice with a line for each rate, and its
        date is DD/MM/YYYY in Britain, and YYYY-MM-DD elsewhere. Import the amounts as tax inclusive. Xero may compute the tax again from a day's total, which can differ by pennies
        from the sum of the receipts. A day with a negative total has negative amounts, which Xero should import as a credit note. Tips have the
        tax rate "No VAT". The file has no payments. A day can change until it is cashed up. The request is refused with 400 if it lacks a
        parameter that the days need, or if the file would have more than 500 rows; the message then names the day at which to split the period.
      x-roles: [its-owner, its-manager, OPERATOR]
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/FromDay'}, {$ref: '#/components/parameters/ToDay'},
        {name: salesAccount, in: query, schema: {type: string, maxLength: 400}, description: 'The account code for sales. Required, except in Britain, where the default is 200'},
        {name: tipsAccount, in: query, schema: {type: string, maxLength: 400}, description: 'The account code for tips. Required if there are tips', example: '825'},
        {name: taxRate, in: query, schema: {type: array, items: {type: string, maxLength: 400}}, example: ['13.5=Reduced rate'],
          description: 'A rate and its name in Xero. Required for each rate in the takings. In Britain, 20, 5 and 0 have Xero''s names by default'},
        {name: tipsTaxRate, in: query, schema: {type: string, maxLength: 400}, description: 'The name of the tax rate for tips. Required if there are tips, except in Britain, where the default is No VAT'},
        {name: unratedTaxRate, in: query, schema: {type: string, maxLength: 400}, description: 'The name of the tax rate for sales with no stated rate. Required if there are any', example: 'No VAT'},
        {name: differencesAccount, in: query, schema: {type: string, maxLength: 400}, description: 'The account code for a till that was short or over. Without it, the file leaves that out', example: '860'},
        {name: contact, in: query, schema: {type: string, maxLength: 400, default: 'Daily takings'}, description: 'The customer of the invoices'},
        {$ref: '#/components/parameters/NumberPrefix'}]
      responses:
        '200': {$ref: '#/components/responses/CsvFile'}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/takings/quickbooks':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: exportQuickBooksJournals
      tags: [kitchen]
      summary: Export up to 366 days as journal entries for QuickBooks Online (owner, managers, operators)
      description: >-
        The file was written from the published format, and has not been tried in QuickBooks. Each day is one journal entry that balances, and its
        date is DD/MM/YYYY in Britain, and YYYY-MM-DD elsewhere. The lines have no VAT codes, so do not rely on the VAT return of QuickBooks to include them. Sales with no stated rate
        go to the sales account in full, and Stripe's fees and payouts are not included. A day can change until it is cashed up. An account is
        named as in your chart, a sub-account as `Parent:Child`, and is required if the days have an amount for it. The request is refused with 400
        if it lacks such an account, or if the file would have more than 1,000 rows; the message then names the day at which to split the period.
      x-roles: [its-owner, its-manager, OPERATOR]
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/FromDay'}, {$ref: '#/components/parameters/ToDay'},
        {name: salesAccount, in: query, schema: {type: string, maxLength: 400}, description: 'Sales without VAT', example: 'Sales'},
        {name: vatAccount, in: query, schema: {type: string, maxLength: 400}, description: 'The VAT in the sales', example: 'VAT collected'},
        {name: tipsAccount, in: query, schema: {type: string, maxLength: 400}, description: 'Tips', example: 'Tips owed'},
        {name: cashAccount, in: query, schema: {type: string, maxLength: 400}, description: 'Cash in the till or with drivers', example: 'Cash'},
        {name: cardAccount, in: query, schema: {type: string, maxLength: 400}, description: 'Cards at the door', example: 'Card terminal'},
        {name: doorAccount, in: query, schema: {type: string, maxLength: 400}, description: 'Payments at the door with no stated method', example: 'Cash'},
        {name: onlineAccount, in: query, schema: {type: string, maxLength: 400}, description: 'Online payments', example: 'Stripe'},
        {name: outstandingAccount, in: query, schema: {type: string, maxLength: 400}, description: 'Money that is disputed, unpaid or owed to customers. Not accounts receivable', example: 'Suspense'},
        {name: differencesAccount, in: query, schema: {type: string, maxLength: 400}, description: 'A till that was short or over. It is never required: without it, the file leaves that out', example: 'Cash over and short'},
        {$ref: '#/components/parameters/NumberPrefix'}]
      responses:
        '200': {$ref: '#/components/responses/CsvFile'}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/cash-owed':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listCashOwed
      tags: [kitchen]
      summary: List the cash that drivers have not handed in (owner, managers, couriers, operators)
      description: >-
        The list covers the last 31 business days; `ledger.drivers` of the takings covers any period. A hand-in settles its own day first, and then
        the driver's oldest days in the list. Nothing is owed for old orders that were completed before the ledger existed. Couriers see only what they owe themselves.
      x-roles: [its-owner, its-manager, COURIER, OPERATOR]
      security: [{session: []}]
      responses:
        '200':
          description: One item for each driver and day, the oldest day first.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/CashOwed'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/marketplace-terms':
    parameters: [{$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getDefaultTerms
      tags: [office]
      summary: Read a marketplace's default terms (operators)
      x-roles: [OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      responses:
        '200':
          description: The terms.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/TermsSchedules'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
    put:
      operationId: setDefaultTerms
      tags: [office]
      summary: Set a marketplace's default terms from a day on (operators)
      description: >-
        The first day cannot be in an earlier month, or more than a year after this month's first day. The new terms replace those that begin on the same day.
        If they change what is owed for orders that are already sold, the answer is 409 with the amounts. Send its `confirmation` to accept them.
        This request needs a majority of the replica managers.
      x-roles: [OPERATOR]
      x-recent-password: true
      x-audit: [TERMS_SET]
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MarketplaceTermsRequest'}
            example: {from: '2027-02-01', terms: {commissionBasisPoints: 1250, perOrderPence: 20, serviceFeeTo: OPERATOR, deliveryTo: COURIER, vouchersPaidBy: OPERATOR}}
      responses:
        '200':
          description: The new terms.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/TermsSchedules'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '409': {$ref: '#/components/responses/Repricing'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/marketplace-terms':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getMarketplaceTerms
      tags: [kitchen]
      summary: Read a restaurant's terms with the marketplace (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      responses:
        '200':
          description: The terms.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/TermsSchedules'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
    put:
      operationId: setMarketplaceTerms
      tags: [office]
      summary: Set a restaurant's own terms from a day on (operators)
      description: >-
        The first day cannot be in an earlier month, or more than a year after this month's first day. The new terms replace those that begin on the same day.
        If they change what is owed for orders that are already sold, the answer is 409 with the amounts. Send its `confirmation` to accept them.
        Without `terms`, the restaurant has the default terms again. This request needs a majority of the replica managers.
      x-roles: [OPERATOR]
      x-recent-password: true
      x-audit: [TERMS_SET]
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MarketplaceTermsRequest'}
            example: {from: '2027-02-01', terms: {commissionBasisPoints: 1250, perOrderPence: 20, serviceFeeTo: OPERATOR, deliveryTo: COURIER, vouchersPaidBy: OPERATOR}}
      responses:
        '200':
          description: The new terms.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/TermsSchedules'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '409': {$ref: '#/components/responses/Repricing'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/statements/{month}':
    parameters: [{$ref: '#/components/parameters/Month'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listStatements
      tags: [office]
      summary: List a month's statements (operators), or a courier's own amounts (couriers who are approved, or have been)
      description: >-
        Restaurants without sales or refunds are left out, so a page can be empty although more follow. `couriers` has the sums of this page's restaurants,
        so add them up over all pages. A courier gets no restaurants, and only their own row.
      x-roles: [ever-approved-courier, OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/Cursor'}]
      responses:
        '200':
          description: The statements of the next restaurants.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Statements'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotApproved'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/statements/{month}/export':
    parameters: [{$ref: '#/components/parameters/Month'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: exportStatements
      tags: [office]
      summary: Export a month's table of restaurants or of public couriers (operators)
      description: >-
        The amounts of a restaurant are what it owes the operator. Later releases add columns only at the end.
      x-roles: [OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{name: table, in: query, schema: {enum: [RESTAURANTS, COURIERS], default: RESTAURANTS}, description: 'Which table the file has'},
        {$ref: '#/components/parameters/DecimalComma'}]
      responses:
        '200': {$ref: '#/components/responses/CsvFile'}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/statements/{month}':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/Month'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getStatement
      tags: [kitchen]
      summary: Read a restaurant's statement for a month (owner, managers, operators)
      description: >-
        It is computed from the ledger, and moves no money. A refund counts in the month in which it is made, with the terms of its sale.
      x-roles: [its-owner, its-manager, OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      responses:
        '200':
          description: The statement.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/MonthlyStatement'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/statements/{month}/orders':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/Month'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listStatementOrders
      tags: [kitchen]
      summary: List the orders of a statement (owner, managers, operators)
      description: >-
        An order has one item for each day on which it adds something. The oldest day comes first, and the items add up to the statement.
      x-roles: [its-owner, its-manager, OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{name: line, in: query, schema: {enum: [COMMISSION, PER_ORDER, SERVICE_FEES, VOUCHERS, DELIVERY_FEES, TIPS, REFUNDS, LATE]}, description: 'Only the orders of this line'},
        {$ref: '#/components/parameters/Cursor'}]
      responses:
        '200':
          description: The orders of the next days.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/StatementOrders'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/statements/{month}/deliveries':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/Month'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listStatementDeliveries
      tags: [office]
      summary: List public couriers' deliveries for a restaurant (operators), or one's own (couriers who are approved, or have been)
      description: >-
        The oldest day comes first. A courier's row in `listStatements` names the restaurants, and their items add up to it.
      x-roles: [ever-approved-courier, OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{name: courierId, in: query, schema: {type: string}, description: 'Only this courier''s deliveries'},
        {$ref: '#/components/parameters/Cursor'}]
      responses:
        '200':
          description: The deliveries of the next days.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/StatementDeliveries'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotApproved'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/orders/{orderId}/courier-deduction':
    parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    put:
      operationId: deductCourierPay
      tags: [office]
      summary: Take an amount off what a public courier has earned with an order (operators)
      description: >-
        It replaces an earlier deduction, so 0 restores the pay. The restaurant owes that much less. This request needs a majority of the replica managers.
      x-roles: [OPERATOR]
      x-recent-password: false
      x-audit: [COURIER_PAY_DEDUCTED]
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/DeductionRequest'}
            example: {courierId: cat, pence: 0, reason: DAMAGED}
      responses:
        '200':
          description: What the courier earns now.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/DeliveryEarning'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/statements/{month}/export':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/Month'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: exportStatementOrders
      tags: [kitchen]
      summary: Export up to 50,000 orders of a statement (owner, managers, operators)
      description: >-
        The rows are those of `listStatementOrders`. Later releases add columns only at the end.
      x-roles: [its-owner, its-manager, OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/DecimalComma'}]
      responses:
        '200': {$ref: '#/components/responses/CsvFile'}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/hand-ins':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: handInCash
      tags: [kitchen]
      summary: Record cash that a driver has handed in (owner, managers, operators)
      description: >-
        The amount moves from what the driver owes to the till. This request works without a majority of the replica managers. The driver must have
        collected money for the restaurant in the 31 days up to `day`.
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/HandInRequest'}
            example: {driverId: cat, pence: 2035}
      responses:
        '200':
          description: The takings of the day.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Takings'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/tablets':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listTablets
      tags: [kitchen]
      summary: List a restaurant's paired tablets (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      description: >-
        The cluster stores a tablet's report every five minutes, and only the front end that it calls knows the later ones. So with several
        front ends, ask each, and use the latest `heardAt`.
      security: [{session: []}]
      responses:
        '200':
          description: The tablets, and the people who can sign in on them.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Tablets'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
    post:
      operationId: pairTablet
      tags: [kitchen]
      summary: Pair a tablet (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: true
      x-audit: [TABLET_PAIRED]
      description: >-
        Returns a session that does not expire, with a cook's rights at this restaurant. A restaurant can have 50 tablets, each with its own
        name. Needs a majority of the replica managers.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TabletPairing'}
            example: {name: Counter}
      responses:
        '201':
          description: The tablet's credential.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/TabletCredential'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '409': {$ref: '#/components/responses/TabletRefused'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/tablets/{tabletId}':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {name: tabletId, in: path, required: true, schema: {$ref: '#/components/schemas/Id'}, example: tablet-1},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    delete:
      operationId: removeTablet
      tags: [kitchen]
      summary: Remove a tablet (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: [TABLET_REMOVED]
      description: >-
        Within five seconds, every front end refuses its session, with `tabletRemoved`. Removing an unknown tablet changes nothing.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      responses:
        '200':
          description: The tablets that are left.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Tablets'}}}
        '400': {$ref: '#/components/responses/BadDelete'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/tablet/report:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    put:
      operationId: reportTabletLog
      tags: [kitchen]
      summary: Report how far a tablet's log is answered (paired tablets)
      x-roles: [its-tablet]
      x-recent-password: false
      x-audit: false
      description: >-
        Send the sales in `missing` again. If the answer's `through` is below the report's `after`, the cluster was restored: report again
        from there.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TabletReport'}
            example: {after: 0, through: 0, last: 0, sales: []}
      responses:
        '200':
          description: How far the cluster has the log.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/TabletReportAnswer'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/pin:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    put:
      operationId: setPin
      tags: [accounts]
      summary: Choose your PIN for paired tablets
      x-roles: [account]
      x-recent-password: true
      x-audit: [PIN_SET]
      description: >-
        This also unlocks a PIN after five wrong guesses.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PinChoice'}
            example: {pin: '402917'}
      responses:
        '200':
          description: The PIN is saved.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/PinSaved'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '404': {$ref: '#/components/responses/NoSuchAccount'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/discrepancies/{discrepancyId}/settlement':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {name: discrepancyId, in: path, required: true, schema: {$ref: '#/components/schemas/Id'}},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    put:
      operationId: settleDiscrepancy
      tags: [kitchen]
      summary: Settle an item of `ledger.till` (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: [SALE_VOIDED]
      description: >-
        The item stays in the list, as settled. A discrepancy is settled once, and a later request returns the first settlement. To allow
        a void needs a majority of the replica managers.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Settlement'}
            example: {}
      responses:
        '200':
          description: The settlement.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Settlement'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchDiscrepancy'}
        '409': {$ref: '#/components/responses/NotCorrected'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/till-movements':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: moveTillCash
      tags: [kitchen]
      summary: Record cash that is paid into or out of the till (restaurant, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: >-
        It changes today's `ledger.cashInTillPence`, but not the takings, and is listed in `ledger.till`. To take back a mistake, record the opposite
        amount. It is refused once the day is cashed up, and needs a majority of the replica managers.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}, {$ref: '#/components/parameters/Tap'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TillMovement'}
            example: {pence: -2000, reason: Basil from the market}
      responses:
        '200':
          description: What was recorded.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/TillMovement'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '409': {$ref: '#/components/responses/NotCorrected'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/cash-ups':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: cashUpDay
      tags: [kitchen]
      summary: Cash up a business day (owner, managers, operators)
      description: >-
        The day keeps its `ledger.totals` from now on, and a cash-up cannot be undone. If the day's entries change later, one ADJUSTMENT takes the
        difference off the day, and another adds it to the next day that is not cashed up. Both adjustments follow further changes until that day is
        cashed up too. If the next 31 days are all cashed up, a further change stays on its own day. Repeating the request returns 200 and changes
        nothing. It needs a majority of the replica managers.
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: [DAY_CASHED_UP]
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CashUpRequest'}
            example: {day: '2026-11-20', countedCashPence: 41250}
      responses:
        '200':
          description: The takings of the day.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Takings'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '409': {$ref: '#/components/responses/CashedUp'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/broadcasts':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: broadcastToCustomers
      tags: [talk]
      summary: Send a message to all customers of a restaurant (owner, managers)
      x-roles: [its-owner, its-manager]
      x-recent-password: false
      x-audit: false
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TextRequest'}
            example: {text: We close early on Sunday}
      responses:
        '201':
          description: The message.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Message'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/owner':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    put:
      operationId: setOwner
      tags: [accounts]
      summary: Set the owner of a restaurant (operators)
      x-roles: [OPERATOR]
      x-recent-password: [account]
      x-audit: [RESTAURANT_GIVEN, OWNER_REMOVED]
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OwnerRequest'}
            example: {account: vine}
      responses:
        '200':
          description: The new owner.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Owner'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '404': {$ref: '#/components/responses/NoSuchOwner'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/staff':
    parameters: [{$ref: '#/components/parameters/RestaurantId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listStaff
      tags: [accounts]
      summary: List a restaurant's managers, cooks and drivers (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      security: [{session: []}]
      responses:
        '200':
          description: The staff, sorted by name.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Staff'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/staff/{name}':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/AccountName'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    put:
      operationId: setStaffJob
      tags: [accounts]
      summary: Change a staff member's job (owner, operators)
      x-roles: [its-owner, OPERATOR]
      x-recent-password: true
      x-audit: [STAFF_JOB_SET]
      description: 'Only for somebody who works there. Everybody joins by accepting an invitation, also a courier as a driver: see `POST /v1/links`.'
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/JobRequest'}
            example: {job: DRIVER}
      responses:
        '200':
          description: The staff after the change.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Staff'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '404': {$ref: '#/components/responses/NoSuchOwner'}
        '409': {$ref: '#/components/responses/StaffFull'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
    delete:
      operationId: removeStaffMember
      tags: [accounts]
      summary: Remove a staff member (owner, operators)
      x-roles: [its-owner, OPERATOR]
      x-recent-password: false
      x-audit: [STAFF_REMOVED]
      description: >-
        The person's account is not deleted. Its event streams close, and within five seconds every front end denies it access to the restaurant's
        data.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      responses:
        '200':
          description: The staff after the change.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Staff'}}}
        '400': {$ref: '#/components/responses/BadDelete'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOwner'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/drivers':
    parameters: [{$ref: '#/components/parameters/RestaurantId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getDriverSetting
      tags: [kitchen]
      summary: Get the setting for who is offered a restaurant's deliveries (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      security: [{session: []}]
      responses:
        '200':
          description: The setting.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/DriversSetting'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
    put:
      operationId: setDriverSetting
      tags: [kitchen]
      summary: Choose who is offered a restaurant's deliveries (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: [drivers!=OWN]
      x-audit: [DELIVERIES_OPENED]
      description: The change applies to orders that are placed from now on. `OWN` needs no majority of the replica managers. The other choices need one for their audit entry.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/DriversRequest'}
            example: {drivers: PUBLIC}
      responses:
        '200':
          description: The new setting.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/DriversSetting'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/delivery-zones':
    parameters: [{$ref: '#/components/parameters/RestaurantId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getDeliveryZones
      tags: [restaurants]
      summary: Get a restaurant's delivery zones
      x-roles: [anybody]
      responses:
        '200':
          description: The delivery zones.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/DeliveryZones'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
    put:
      operationId: setDeliveryZones
      tags: [kitchen]
      summary: Set a restaurant's delivery zones (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: >-
        Replaces all zones; an empty list removes them. The body can have 3 MiB. A zone is refused, and the old zones stay, if it crosses itself, has
        latitude and longitude swapped, or reaches more than 200 km from `centre`. Where edges cross by less than a metre, a corner is added so that
        they only touch, and the answer has the mended shape. Needs no majority.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'},
        {name: dryRun, in: query, schema: {type: boolean}, description: 'Checks the zones, and saves nothing'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/DeliveryZones'}
            example: {centre: {latitude: 54.776, longitude: -1.575}, zones: [{name: Town, feePence: 150, minimumOrderPence: 1000,
              geometry: {type: Point, coordinates: [-1.575, 54.776]}, radiusMetres: 2000}]}
      responses:
        '200':
          description: The new delivery zones.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/DeliveryZones'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/EditRefused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/legal':
    parameters: [{$ref: '#/components/parameters/RestaurantId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getLegalTexts
      tags: [restaurants]
      summary: Get a restaurant's legal notice and terms of sale
      x-roles: [anybody]
      responses:
        '200':
          description: The legal notice and terms of sale.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/LegalTexts'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
    put:
      operationId: setLegalTexts
      tags: [kitchen]
      summary: Set a restaurant's legal notice and terms of sale (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: >-
        A text that is left out stays, and an empty one is removed. Needs no majority.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LegalTextsRequest'}
            example: {notice: 'Vine Ltd, 1 North Road, Durham'}
      responses:
        '200':
          description: The new legal notice and terms of sale.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/LegalTexts'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/EditRefused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/unpaid-limits':
    parameters: [{$ref: '#/components/parameters/RestaurantId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getUnpaidLimits
      tags: [kitchen]
      summary: Get the limits on unpaid orders (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      security: [{session: []}]
      responses:
        '200':
          description: The limits.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/UnpaidLimits'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
    put:
      operationId: setUnpaidLimits
      tags: [kitchen]
      summary: Replace the limits on unpaid orders (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: >-
        Open orders stay. This request does not need a majority of the replica managers.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/UnpaidLimitsRequest'}
            example: {perCustomer: 50, perNumber: null, perAddress: null, doorTotalPence: 80000}
      responses:
        '200':
          description: The new limits.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/UnpaidLimits'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/blocks':
    parameters: [{$ref: '#/components/parameters/RestaurantId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listBlocks
      tags: [kitchen]
      summary: List the blocks of customers (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      security: [{session: []}]
      responses:
        '200':
          description: The blocks that have not ended, the newest first.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Blocks'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/blocks/{blockId}':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {name: blockId, in: path, required: true, schema: {type: string}, example: '0f3a'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    delete:
      operationId: liftBlock
      tags: [kitchen]
      summary: Lift a block (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: [BLOCK_LIFTED]
      description: >-
        This request needs a majority of the replica managers. Lifting a block that is not there changes nothing.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      responses:
        '200':
          description: The remaining blocks.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Blocks'}}}
        '400': {$ref: '#/components/responses/BadDelete'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/outage-policy':
    parameters: [{$ref: '#/components/parameters/RestaurantId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getOutagePolicy
      tags: [kitchen]
      summary: Get what a restaurant does while something is down (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      security: [{session: []}]
      responses:
        '200':
          description: The setting.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/OutagePolicy'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
    put:
      operationId: setOutagePolicy
      tags: [kitchen]
      summary: Choose what a restaurant does while something is down (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: A field that is left out keeps its value. This request does not need a majority of the replica managers.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OutagePolicyRequest'}
            example: {exceedSlotLimit: true}
      responses:
        '200':
          description: The new setting.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/OutagePolicy'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/stations':
    parameters: [{$ref: '#/components/parameters/RestaurantId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getStations
      tags: [kitchen]
      summary: Get the kitchen's stations (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      security: [{session: []}]
      responses:
        '200':
          description: The stations.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Stations'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
    put:
      operationId: setStations
      tags: [kitchen]
      summary: Replace the kitchen's stations (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: >-
        The first station is the default, which makes the categories that no station lists. An empty list ends the use of stations. Dishes that
        are ordered already keep their stations. This request does not need a majority of the replica managers.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StationsRequest'}
            example: {stations: [{name: Grill, categories: [Mains]}, {name: Bar, categories: [Drinks]}]}
      responses:
        '200':
          description: The new stations.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Stations'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/EditRefused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/menu/items/{itemId}/stock':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/ItemId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    put:
      operationId: setDishStock
      tags: [scarce]
      summary: Set how many portions of a dish are left (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: >-
        The number is what is left to sell now. Orders for a later day take their portions when that day begins. Send an idempotency key, so that a
        retry does not restore portions that were sold in the meantime.
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StockRequest'}
            example: {portions: 3}
      responses:
        '200':
          description: The new number of portions.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Stock'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchDish'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/menu/items':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listDishes
      tags: [kitchen]
      summary: List all dishes of a restaurant, including those off the menu (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      security: [{session: []}]
      responses:
        '200':
          description: The dishes.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/KitchenDishes'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
    post:
      operationId: addDish
      tags: [kitchen]
      summary: Add a dish (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewDish'}
            example: {category: Puddings, name: Halwa, pricePence: 390, diet: [vegetarian], allergens: [milk, nuts]}
      responses:
        '201':
          description: The dish.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
            Location: {$ref: '#/components/headers/DishLocation'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/KitchenDish'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '409': {$ref: '#/components/responses/MenuFull'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/EditRefused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/menu/items/{itemId}':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/ItemId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getDish
      tags: [kitchen]
      summary: Get a dish (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      security: [{session: []}]
      responses:
        '200':
          description: The dish.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/KitchenDish'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchDish'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
    put:
      operationId: updateDish
      tags: [kitchen]
      summary: Edit a dish (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: >-
        Fields that you leave out keep their value. If two people edit a dish at the same time, each field has the value of the later edit that
        changed it. Diets and allergens keep what both have added or removed, also those of choices.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/DishEdit'}
            example: {pricePence: 990}
      responses:
        '200':
          description: The dish after the change.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/KitchenDish'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchDish'}
        '409': {$ref: '#/components/responses/MenuFull'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/EditRefused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/menu/items/{itemId}/availability':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/ItemId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    put:
      operationId: setDishAvailability
      tags: [kitchen]
      summary: Set whether a dish is in stock (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: If two people change this setting at the same time, the later change wins.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Availability'}
            example: {inStock: false}
      responses:
        '200':
          description: The dish after the change.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/KitchenDish'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchDish'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/menu/items/{itemId}/choices/{choiceId}/availability':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/ItemId'}, {$ref: '#/components/parameters/ChoiceId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    put:
      operationId: setDishChoiceAvailability
      tags: [kitchen]
      summary: Set whether a variant or choice of a dish is in stock (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: >-
        A choice of a shared option group changes for all dishes that have the group.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Availability'}
            example: {inStock: false}
      responses:
        '200':
          description: The dish after the change.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/KitchenDish'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchMenuPart'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/EditRefused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/menu/option-groups':
    parameters: [{$ref: '#/components/parameters/RestaurantId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listOptionGroups
      tags: [kitchen]
      summary: List the option groups that dishes share (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      security: [{session: []}]
      responses:
        '200':
          description: The option groups.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/OptionGroups'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
    post:
      operationId: addOptionGroup
      tags: [kitchen]
      summary: Add an option group that dishes can share (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: >-
        A dish gets the group through its `optionGroupIds`. A restaurant can have 200 groups.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OptionRequest'}
            example: {name: Heat, min: 1, max: 1, choices: [{name: Mild}, {name: Hot}]}
      responses:
        '201':
          description: The option group.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Option'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '409': {$ref: '#/components/responses/MenuFull'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/EditRefused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/menu/option-groups/{groupId}':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/GroupId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    put:
      operationId: updateOptionGroup
      tags: [kitchen]
      summary: Replace an option group for all its dishes (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: >-
        A choice keeps its id, and stays sold out, if you send its id or its name. If two people edit a group at the same time, the later edit wins,
        but the choices keep the diets and allergens that both have added or removed.
        If the group's choices have different tax rates, a new one is off sale until it has its own; see `choicesNeedingTaxRate` of its dishes.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OptionRequest'}
            example: {name: Toppings, choices: [{name: Olives, pricePence: 100, pricesByVariant: {12 inch: 150}}]}
      responses:
        '200':
          description: The option group after the change.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Option'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchMenuPart'}
        '409': {$ref: '#/components/responses/MenuFull'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/EditRefused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
    delete:
      operationId: deleteOptionGroup
      tags: [kitchen]
      summary: Delete an option group and take it off its dishes (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: >-
        Deleting a group that does not exist succeeds.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      responses:
        '200':
          description: The remaining option groups.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/OptionGroups'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/menu/option-groups/{groupId}/choices/{choiceId}/availability':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/GroupId'}, {$ref: '#/components/parameters/ChoiceId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    put:
      operationId: setGroupChoiceAvailability
      tags: [kitchen]
      summary: Set whether a shared choice is in stock, for all dishes (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      x-recent-password: false
      x-audit: false
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Availability'}
            example: {inStock: false, until: TOMORROW}
      responses:
        '200':
          description: The option group after the change.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Option'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchMenuPart'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/EditRefused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/menu/headings':
    parameters: [{$ref: '#/components/parameters/RestaurantId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    put:
      operationId: setHeadingRules
      tags: [kitchen]
      summary: Set the hours and services of one heading (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: >-
        The rules apply to every dish under the heading, in addition to its own. An empty `availability` removes them. 200 headings can have rules.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/HeadingRequest'}
            example: {name: Lunch, availability: {hours: 'Mon-Fri 12-2', services: [COLLECTION]}}
      responses:
        '200':
          description: All headings that have rules.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Headings'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '409': {$ref: '#/components/responses/MenuFull'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/EditRefused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/menu/arrangement':
    parameters: [{$ref: '#/components/parameters/RestaurantId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    put:
      operationId: arrangeMenu
      tags: [kitchen]
      summary: Sort and rename headings, and sort their dishes (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: >-
        Each heading is found by its dishes, and keeps its hours and services. Headings and dishes that are left out follow those that are listed.
        Offers name headings by their text, so replace those that name a renamed one. Like an import, this saves the whole menu, which can have up to 200 headings.
        A concurrent edit of a dish or an option group is kept, except in a field that both change.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ArrangementRequest'}
            example: {headings: [{name: House favourites, itemIds: [chana]}]}
      responses:
        '200':
          description: All headings that have rules.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Headings'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '409': {$ref: '#/components/responses/MenuFull'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/EditRefused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/menu/deletions':
    parameters: [{$ref: '#/components/parameters/RestaurantId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: deleteDishes
      tags: [kitchen]
      summary: Delete dishes that are off the menu (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: >-
        Deletes all of the dishes or none. It is refused if one is on the menu, or is a choice of a dish or an option group that stays. Unknown ids are
        ignored. Orders, receipts and reports keep their dishes, and no later dish gets the id of a deleted one. Like an import, this saves the whole
        menu. It needs feature level 13.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, additionalProperties: false, required: [itemIds],
              properties: {itemIds: {type: array, maxItems: 2300, items: {$ref: '#/components/schemas/Id'}}}}
            example: {itemIds: [pumpkin-soup]}
      responses:
        '200':
          description: The remaining dishes.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/KitchenDishes'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '409': {$ref: '#/components/responses/MenuFull'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/EditRefused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/profile':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getProfile
      tags: [restaurants]
      summary: Get a restaurant's profile and delivery area
      x-roles: [anybody]
      responses:
        '200':
          description: The profile.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Profile'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
    put:
      operationId: updateProfile
      tags: [kitchen]
      summary: Change a restaurant's profile (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: [email]
      x-audit: [REPLY_ADDRESS_SET]
      description: Fields that are absent or null keep their value. An empty string removes a field's value. Sending `email` needs a majority of the replica managers.
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ProfileEdit'}
            example: {phone: 0191 334 2000}
      responses:
        '200':
          description: The new profile.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Profile'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '404': {$ref: '#/components/responses/NoSuchRestaurantOrPostcode'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/EditRefused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/listed':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getListed
      tags: [kitchen]
      summary: Get whether a restaurant is listed in search results (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      security: [{session: []}]
      responses:
        '200':
          description: The setting.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Listed'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
    put:
      operationId: setListed
      tags: [kitchen]
      summary: List or unlist a restaurant (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: An unlisted restaurant takes no orders.
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ListedRequest'}
            example: {listed: false}
      responses:
        '200':
          description: The new setting.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Listed'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/EditRefused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/menu/import':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: importMenu
      tags: [kitchen]
      summary: Import a menu from a file (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: >-
        Accepts exports from tills, online shops and marketplaces, as well as spreadsheets, hand-made lists, and web pages with schema.org data. The
        menu is saved atomically: clients see all of it or none of it. What the file marks as sold out is switched off right afterwards. Dishes keep their ids, and importing an unchanged file changes nothing. A dish that
        the menu has under another category is moved, if no other dish of that name can be meant. `plan` says what happens to each dish. The 1,000 dishes
        that were withdrawn last are kept, and older ones are deleted. Categories that differ only in case, accents or `&` are merged.
        Imported dishes are sorted as in the file, and other dishes keep their positions. A file without sizes leaves existing sizes unchanged, and
        dishes that stay on the menu keep their photos. A size that is marked with all four diets counts as declaring none, because old exports
        mark every size that way. A file with no prices in the cluster's currency, or only prices that are marked as without tax, is rejected. Importing a saved shop page recreates its menu, without the photos.

        Sizes and the columns of a price grid become variants. Marks such as `(V)` and `(VG)` leave a name and become diets,
        unless they alone tell two dishes apart. An option of several dishes in a GloriaFood, Uber Eats or Deliveroo menu becomes a shared group, and
        GloriaFood's groups for each size become one option that is priced by size. A choice that only some sizes have is kept for
        those, quantities and defaults are kept, and groups for the whole, the left half and the right half become one if they agree. Hours that cannot
        be read are reported, and leave the stored hours as they are. Their dish leaves the menu, unless the file is an export.
        `reading.unused` says what was left out. It also names faulty meal deals, and dishes whose text has an age limit but which are not for adults only.

        Numbers and kitchen names are kept, and numbers in front of the names become dish numbers where that is safe. A file that
        states none leaves them as they are, unless it is an export.
      security: [{session: []}]
      parameters:
        - {$ref: '#/components/parameters/OptionalKey'}
        - {name: dryRun, in: query, schema: {type: boolean, default: false},
          description: 'Only preview how the file is read, and what the import would do. Unless this is true, an idempotency key is required.'}
        - {name: prices, in: query, schema: {enum: [major, minor, pounds, pence]},
          description: 'Whether prices without decimals are in the major unit (euros) or the minor unit (cents), if the file does not say. pounds means major and pence means minor, in any currency'}
        - {name: replace, in: query, schema: {type: boolean, default: false}, description: Take dishes that are not in the file off the menu}
        - {name: keepWithdrawn, in: query, schema: {type: boolean, default: false}, description: 'Leave withdrawn dishes off the menu, although the file has them'}
        - {name: noMoves, in: query, schema: {type: boolean, default: false}, description: 'Add a dish that the menu has under another category, instead of moving it'}
        - {name: plan, in: query, schema: {type: string},
          description: 'The `plan.id` of a dry run. If the import would now do something else, it is refused with the reason MENU_CHANGED'}
        - {name: sheet, in: query, schema: {type: string},
          description: 'The name of the sheet to read, or its number, starting at 1. The default is the first sheet that contains a menu'}
        - {name: encoding, in: query, schema: {type: string}, example: windows-1252,
          description: 'For a text file that is not in Unicode: one of the `spellings` of a dry run. The default is the first of them'}
        - name: column
          in: query
          schema: {type: array, maxItems: 50, items: {type: string}}
          description: >-
            Overrides how a column is interpreted, such as `name=Entry`, `price=D`, `heading=1` or `diet=none`. The part before `=` is name, price,
            heading, description, size, diet, allergens, available, hours, services, collection (the price for collection), adults, number, kitchen (the kitchen name),
            choices (a required option, such as `Boiled rice / Fried rice +0.50`) or tax (the rate). The part after it
            is the column's number, name or letter. If each size has its own price column, repeat `price`.
        - {name: acceptHours, in: query, schema: {type: array, items: {type: string}}, example: ['Lunch (12-2)'],
          description: 'The headings whose hours in `proposedHours` the owner accepts. Without this, hours in the name of a heading are not applied'}
      requestBody:
        required: true
        description: The menu file, with at most 20 MiB and 1,000 dishes on sale.
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
            example: "Dish,Price\nLeek pie,6.50\n"
      responses:
        '200':
          description: The result of the import. For a dry run, a preview of the result.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {anyOf: [{$ref: '#/components/schemas/Imported'}, {$ref: '#/components/schemas/MenuFile'}]}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '409': {$ref: '#/components/responses/MenuFull'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/FileRefused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/photos':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: uploadPhoto
      tags: [kitchen]
      summary: Upload a photo (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: >-
        Rotates the photo upright, creates its sizes without metadata, and stores them on two replica managers. The original is not kept. Attach the
        returned picture to a dish or to the shop page, because an unused photo is deleted after a week. Repeating an upload is harmless. A front end
        resizes one photo at a time, and pauses for up to a second between photos while it serves other requests.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        description: A JPEG, PNG or WebP file of at most 25 MiB and 65 megapixels. The format is detected from the content, not from `Content-Type`.
        content:
          image/png:
            schema: {type: string, format: binary, description: The example is written in base64.}
            example: iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAIAAACQd1PeAAAADElEQVR4nGM4YKAAAALEARHMijteAAAAAElFTkSuQmCC
          image/jpeg: {schema: {type: string, format: binary}}
          image/webp: {schema: {type: string, format: binary}}
          application/octet-stream: {schema: {type: string, format: binary}}
      responses:
        '200':
          description: The photo is stored.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {type: object, additionalProperties: false, required: [picture],
            properties: {picture: {type: string, pattern: '^/photos/[0-9a-f]{64}$'}}}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '422': {$ref: '#/components/responses/PhotoRefused'}
        '429': {$ref: '#/components/responses/TooManyPhotos'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/photos/{hash}/{size}':
    get:
      operationId: getPhoto
      tags: [restaurants]
      summary: Get a photo in one size
      x-roles: [anybody]
      security: [{}]
      parameters:
        - {name: hash, in: path, required: true, schema: {type: string, pattern: '^[0-9a-f]{64}$'}}
        - {name: size, in: path, required: true, schema: {enum: [small, medium, large]}, example: small,
          description: 'small is a 240-pixel square cropped from the centre. medium fits into 720 pixels, and large into 1,440'}
      responses:
        '200':
          description: The photo. The content at this URL never changes.
          headers: {Cache-Control: {required: true, schema: {const: 'public, max-age=31536000, immutable'}}}
          content: {image/jpeg: {schema: {type: string, format: binary}}}
        '404': {$ref: '#/components/responses/NoSuchFile'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/menu/gloriafood':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: fetchGloriaFoodMenu
      tags: [kitchen]
      summary: Fetch a menu file from GloriaFood (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: >-
        This request changes nothing, and the key is not stored. Send the answer to `menu/import`. The call was tested only against a mock of
        GloriaFood's documented API.
      security: [{session: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [key]
              properties:
                key: {type: string, minLength: 1, description: 'A key that was made with the template "Fetch Menu"'}
            example: {key: your-key}
      responses:
        '200':
          description: The file, as GloriaFood has sent it.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/octet-stream: {schema: {type: string, format: binary}}}
        '400': {$ref: '#/components/responses/BadBody'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '409':
          description: GloriaFood has not sent a menu.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'}, {properties: {code: {enum: [GLORIAFOOD_FAILED]}}}]}}}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/EditRefused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/menu/export':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: exportMenu
      tags: [kitchen]
      summary: Export the menu as a file that can be edited and imported again (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      description: >-
        A table has a row for each choice. It ends with the columns Hours, Services, Collection price (£), Adults only, Section
        hours, Section services, Option kind (`variants`, `shared`, `half_higher` or `half_average`), Variant collection price (£), Adds by variant (like `Small=0.70; Large=1.20`),
        Choice is dish and Choice is variant (the part of a meal deal; a dish by id or name). A variant costs Price plus Adds. A shared group lists
        its choices only for its first dish. Groups that no dish uses are not exported.
      security: [{session: []}]
      parameters: [{name: format, in: query, schema: {enum: [csv, json, xlsx], default: csv}}, {$ref: '#/components/parameters/DecimalComma'}]
      responses:
        '200':
          description: The file.
          headers: {Content-Disposition: {schema: {type: string}}, Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content:
            text/csv: {schema: {type: string}}
            application/json: {schema: {$ref: '#/components/schemas/MenuFile'}}
            application/vnd.openxmlformats-officedocument.spreadsheetml.sheet: {schema: {type: string, format: binary}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/hours':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getOpeningHours
      tags: [kitchen]
      summary: Get a restaurant's opening hours (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      security: [{session: []}]
      responses:
        '200':
          description: The current opening hours.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Hours'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
    put:
      operationId: setOpeningHours
      tags: [kitchen]
      summary: Set the opening hours (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: If two people change this setting at the same time, the later change wins.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/HoursRequest'}
            example: {hours: {tue-thu: [["12:00", "14:30"], ["17:00", "22:00"]], fri: [["18:00", "02:00"]]}}
      responses:
        '200':
          description: The new setting.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Hours'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/EditRefused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/hours/reading:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: parseOpeningHours
      tags: [kitchen]
      summary: Preview how a line of opening hours is parsed
      x-roles: [anybody]
      x-recent-password: false
      x-audit: false
      description: This request changes nothing.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [line]
              properties:
                line: {type: string, minLength: 1, maxLength: 1000}
                limit: {type: boolean, default: false,
                  description: 'Parse the line as the hours of a dish, a heading or an offer. There, times without days hold every day, and days without times hold all day'}
            example: {line: 'Tue-Sun 5pm-10:30pm, Fri Sat till 11pm'}
      responses:
        '200':
          description: The weekly hours, or the reason why the line cannot be parsed.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/HoursReading'}}}
        '400': {$ref: '#/components/responses/BadBody'}
        '401': {$ref: '#/components/responses/NoSession'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}

  '/v1/restaurants/{restaurantId}/pause':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getPause
      tags: [kitchen]
      summary: Get whether a restaurant has paused orders (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      security: [{session: []}]
      responses:
        '200':
          description: The current pause.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Pause'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
    put:
      operationId: setPause
      tags: [kitchen]
      summary: Pause or resume a restaurant's orders (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: If two people change this setting at the same time, the later change wins.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PauseRequest'}
            example: {until: '2026-11-21T20:00:00Z'}
      responses:
        '200':
          description: The new setting.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Pause'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/EditRefused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/slots':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listSlots
      tags: [restaurants]
      summary: List the 15-minute time slots for which a restaurant takes orders
      x-roles: [anybody]
      parameters:
        - {name: date, in: query, schema: {type: string, format: date},
          description: 'A date in London time, at most 14 days ahead. The default is today'}
        - {name: postcode, in: query, schema: {type: string}, description: The delivery postcode. Leave it out for COLLECTION.}
      responses:
        '200':
          description: The time slots that are not full. Empty if the restaurant does not offer the service, or does not deliver to the postcode.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Slots'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '422': {$ref: '#/components/responses/NotAPostcode'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
    put:
      operationId: setSlotLimit
      tags: [scarce]
      summary: Limit the number of orders per 15-minute time slot (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: >-
        All open orders count towards the limit, including those placed before it was set. An order that ends without being completed frees its place
        in the slot.
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SlotLimitRequest'}
            example: {perQuarter: 4}
      responses:
        '200':
          description: The new limit.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/SlotLimit'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/terms':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getDeliveryTerms
      tags: [kitchen]
      summary: Get a restaurant's delivery terms (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      security: [{session: []}]
      responses:
        '200':
          description: The current delivery terms.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Terms'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
    put:
      operationId: setDeliveryTerms
      tags: [kitchen]
      summary: Set the delivery terms (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: If two people change this setting at the same time, the later change wins.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TermsRequest'}
            example: {minimumOrderPence: 1200, bands: [{minimumAmountPence: 0, feePence: 299}, {minimumAmountPence: 2500, feePence: 0}]}
      responses:
        '200':
          description: The new setting.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Terms'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/EditRefused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/quotes:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: createQuote
      tags: [restaurants]
      summary: Price a basket
      x-roles: [anybody]
      x-recent-password: false
      x-audit: false
      description: This request changes nothing. If the basket cannot be ordered, the quote lists the issues.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/QuoteRequest'}
            example: {restaurantId: vine, service: COLLECTION, lines: [{itemId: chana, quantity: 2}]}
      responses:
        '200':
          description: The quote.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Quote'}
              example: {lines: [{itemId: chana, name: Chana masala, quantity: 2, unitPricePence: 850, linePence: 1700, choices: []}], subtotalPence: 1700,
                discountPence: 0, deliveryFeePence: 0, serviceFeePence: 0, tipPence: 0, totalPence: 1700, orderable: true, issues: []}
        '400': {$ref: '#/components/responses/BadBody'}
        '401': {$ref: '#/components/responses/NoSession'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/NotAPostcode'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/favourites:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listFavourites
      tags: [restaurants]
      summary: List your favourite restaurants, newest first
      x-roles: [any-person]
      description: '`distanceMetres` is null, because there is no postcode to measure from.'
      responses:
        '200':
          description: At most 100 restaurants.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Favourites'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/favourites/{restaurantId}':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    put:
      operationId: addFavourite
      tags: [restaurants]
      summary: Add a favourite
      x-roles: [any-person]
      x-recent-password: false
      x-audit: false
      description: The body is optional. Guests can have favourites too.
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        content: {application/json: {schema: {$ref: '#/components/schemas/NoFields'}}}
      responses:
        '200':
          description: The restaurant is now one of your favourites.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Favourite'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoSession'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '409': {$ref: '#/components/responses/FavouritesFull'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
    delete:
      operationId: removeFavourite
      tags: [restaurants]
      summary: Remove a favourite
      x-roles: [any-person]
      x-recent-password: false
      x-audit: false
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      responses:
        '200':
          description: The restaurant is no longer one of your favourites.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Favourite'}}}
        '400': {$ref: '#/components/responses/BadDelete'}
        '401': {$ref: '#/components/responses/NoSession'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/addresses:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listAddresses
      tags: [accounts]
      summary: List your saved delivery addresses
      x-roles: [account]
      security: [{session: []}]
      responses:
        '200':
          description: The saved addresses, most recently saved first.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/SavedAddresses'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
    post:
      operationId: saveAddress
      tags: [accounts]
      summary: Save a delivery address
      x-roles: [account]
      x-recent-password: false
      x-audit: false
      security: [{session: []}]
      description: The address replaces a saved address with the same lines and postcode. An account can save 10 addresses.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/AddressRequest'}
            example: {name: Ann Lee, line1: 1 North Road, postcode: DH1 3LE, phone: 0191 496 0000}
      responses:
        '200':
          description: All saved addresses, with the new one first.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/SavedAddresses'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '409': {$ref: '#/components/responses/AddressesFull'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/BadContact'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/addresses/{addressId}':
    parameters: [{name: addressId, in: path, required: true, schema: {$ref: '#/components/schemas/Id'}, example: adr_1},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    delete:
      operationId: removeAddress
      tags: [accounts]
      summary: Remove a saved address
      x-roles: [account]
      x-recent-password: false
      x-audit: false
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      responses:
        '200':
          description: The remaining addresses. An unknown id changes nothing.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/SavedAddresses'}}}
        '400': {$ref: '#/components/responses/BadDelete'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/push-subscriptions:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listPushSubscriptions
      tags: [talk]
      summary: List your push subscriptions
      x-roles: [anybody]
      responses:
        '200':
          description: The subscriptions, newest first.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/PushSubscriptions'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
    post:
      operationId: createPushSubscription
      tags: [talk]
      summary: Subscribe a browser to push notifications
      x-roles: [anybody]
      x-recent-password: false
      x-audit: false
      description: >-
        The endpoint must be a public https URL, unless an operator has added an address exception for it. A subscription replaces an earlier one with
        the same endpoint, purpose and restaurant. A person can have 10 subscriptions; after that, a new one replaces the oldest. An account's
        subscription ends with the session that created it. A customer is also notified about orders that are already open, but not about their
        earlier status changes. Permissions are checked when a notification is sent. Push services keep a notification for an offline phone for 5 to
        30 minutes, or for a day if the order was rejected.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PushSubscriptionRequest'}
            examples:
              customer: {value: {purpose: CUSTOMER, endpoint: 'https://push.example.com/send/1', auth: BTBZMqHH6r4Tts7J_aSIgg,
                p256dh: BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4}}
              kitchen: {value: {purpose: KITCHEN, restaurantId: vine, endpoint: 'https://push.example.com/send/1', auth: BTBZMqHH6r4Tts7J_aSIgg,
                p256dh: BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4},
                x-roles: [its-owner, its-manager, its-cook]}
              courier: {value: {purpose: COURIER, districts: DH1, endpoint: 'https://push.example.com/send/1', auth: BTBZMqHH6r4Tts7J_aSIgg,
                p256dh: BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4}, x-roles: [COURIER]}
      responses:
        '200':
          description: The subscription.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/PushSubscription'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/BadContact'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/push-subscriptions/{subscriptionId}':
    parameters: [{name: subscriptionId, in: path, required: true, schema: {$ref: '#/components/schemas/Id'}, example: sub_1},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    delete:
      operationId: deletePushSubscription
      tags: [talk]
      summary: Delete a push subscription
      x-roles: [anybody]
      x-recent-password: false
      x-audit: false
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      responses:
        '200':
          description: The remaining subscriptions. An unknown id changes nothing.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/PushSubscriptions'}}}
        '400': {$ref: '#/components/responses/BadDelete'}
        '401': {$ref: '#/components/responses/NoSession'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/orders:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: placeOrder
      tags: [orders]
      summary: Place an order
      x-roles: [any-person]
      x-recent-password: false
      x-audit: false
      description: >-
        If you send no identity, a new guest id is derived from the idempotency key, so that a retry comes from the same guest. The order is placed at
        the current price. If you send `expectedTotalPence` and the total is different, the order is refused.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OrderRequest'}
            example: {restaurantId: vine, service: DELIVERY, postcode: DH1 3LE, lines: [{itemId: chana, quantity: 2, choices: []}],
              deliverTo: {name: Ada, line1: 1 Stockton Road, phone: 0191 334 2000}, expectedTotalPence: 2035}
      responses:
        '200':
          description: The order was already placed with this idempotency key. The body is the order's current state. If several tries
            run at the same time, all of them may get this answer.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
            Idempotent-Replayed: {$ref: '#/components/headers/Replayed'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Order'}}}
        '201':
          description: The order.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
            Location: {$ref: '#/components/headers/Location'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Order'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoSession'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '409': {$ref: '#/components/responses/OrderRefused'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/NotOrderable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
    get:
      operationId: listOrders
      tags: [orders]
      summary: List your own orders, newest first
      x-roles: [any-person]
      description: A scheduled order is sorted by the time at which the kitchen has to see it.
      parameters: [{$ref: '#/components/parameters/Limit'}, {$ref: '#/components/parameters/Cursor'}]
      responses:
        '200':
          description: A page of orders.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/OrderPage'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/telephone-orders:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: placeTelephoneOrder
      tags: [kitchen]
      summary: Enter a telephone order, which is accepted immediately (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: >-
        Opening hours, a pause, a full time slot, the minimum order and `ageConfirmed` do not apply to telephone orders. `deliverTo` is required, even for collection. A telephone order
        counts in the restaurant's takings.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OrderRequest'}
            example: {restaurantId: vine, service: COLLECTION, lines: [{itemId: chana, quantity: 2}], deliverTo: {name: Ada, phone: 0191 334 2000}}
      responses:
        '200':
          description: The order was already placed with this idempotency key. The body is the order's current state. If several tries
            run at the same time, all of them may get this answer.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
            Idempotent-Replayed: {$ref: '#/components/headers/Replayed'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Order'}}}
        '201':
          description: The order.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
            Location: {$ref: '#/components/headers/Location'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Order'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '409': {$ref: '#/components/responses/OrderRefused'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/NotOrderable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}

  /v1/telephone-orders/quotes:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: createTelephoneQuote
      tags: [kitchen]
      summary: Price a telephone order (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: This request changes nothing.
      security: [{session: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/QuoteRequest'}
            example: {restaurantId: vine, service: COLLECTION, lines: [{itemId: chana, quantity: 2}]}
      responses:
        '200':
          description: The quote.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/TelephoneQuote'}}}
        '400': {$ref: '#/components/responses/BadBody'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/NotAPostcode'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}

  /v1/telephone-orders/callers:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: findCaller
      tags: [kitchen]
      summary: Find what the restaurant knows about a telephone number (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: >-
        Searches the restaurant's orders of any kind and age. While the index for searches is being built, it searches only the number's 100 newest
        telephone orders and the restaurant's 2,000 newest orders, and then says `incomplete` if there are more. Only this restaurant's orders count,
        and erased orders are not found. This request changes nothing; it is a POST so that the number is in no URL.
      security: [{session: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [restaurantId, phone]
              properties: {restaurantId: {$ref: '#/components/schemas/Id'}, phone: {type: string, pattern: '\d', maxLength: 100}}
            example: {restaurantId: vine, phone: 0191 334 2000}
      responses:
        '200':
          description: What is known; an empty object for an unknown number.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Regular'}}}
        '400': {$ref: '#/components/responses/BadBody'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}

  /v1/counter-orders:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: placeCounterOrder
      tags: [kitchen]
      summary: Enter an order for a customer at the counter or at a table (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: >-
        The order is a COLLECTION with `atCounter`, and is accepted immediately. If it names a `paymentMethod`, it is paid at once, so its sale and its
        payment are in the books before it is cooked. Opening hours, a pause and the limit for each 15 minutes do not apply, and it needs no majority
        unless it has a code whose uses are counted. Only vouchers and offers with `atCounter` apply.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}, {$ref: '#/components/parameters/Tap'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CounterOrderRequest'}
            example: {restaurantId: vine, lines: [{itemId: chana, quantity: 2}], paymentMethod: CASH}
      responses:
        '200':
          description: The order was already placed with this idempotency key. The body is the order's current state. If several tries
            run at the same time, all of them may get this answer.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
            Idempotent-Replayed: {$ref: '#/components/headers/Replayed'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Order'}}}
        '201':
          description: The order.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
            Location: {$ref: '#/components/headers/Location'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Order'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '409': {$ref: '#/components/responses/OrderRefused'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/NotOrderable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}

  /v1/device-orders:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: recordDeviceOrder
      tags: [kitchen]
      summary: Record an order that staff have taken on a device, perhaps without a connection (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: >-
        With `charged`, the order is recorded at those prices, whatever the menu says now, and even if its day is cashed up. It then needs no
        majority. The takings list any difference from the menu in `ledger.till`. Without `charged`, the order is checked like any counter or
        telephone order. Both forms are the same order if they have the same key and the same lines. The order's id depends only on the restaurant
        and the key, so any of the staff can repeat the request, and the device can compute the id.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}, {$ref: '#/components/parameters/Tap'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/DeviceOrderRequest'}
            example: {counter: {restaurantId: vine, lines: [{itemId: chana, quantity: 2}], paymentMethod: CASH}}
      responses:
        '200':
          description: The order was already placed with this idempotency key. The body is the order's current state. If several tries
            run at the same time, all of them may get this answer.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
            Idempotent-Replayed: {$ref: '#/components/headers/Replayed'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Order'}}}
        '201':
          description: The order.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
            Location: {$ref: '#/components/headers/Location'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Order'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '409': {$ref: '#/components/responses/OrderRefused'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/NotOrderable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}

  '/v1/orders/{orderId}/reenter':
    parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: reenterOrder
      tags: [kitchen]
      summary: Enter an expired order again as a telephone order (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: >-
        The new order has the dishes, prices, address and notes of the expired one, and is paid in person. An expired order is entered again only
        once, whatever the key. The body is optional.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        content: {application/json: {schema: {$ref: '#/components/schemas/NoFields'}}}
      responses:
        '200':
          description: The order was entered again before. The body is the current state of that telephone order.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
            Idempotent-Replayed: {$ref: '#/components/headers/Replayed'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Order'}}}
        '201':
          description: The order.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
            Location: {$ref: '#/components/headers/Location'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Order'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '409': {$ref: '#/components/responses/PastThat'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}

  /v1/counter-orders/quotes:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: createCounterQuote
      tags: [kitchen]
      summary: Price an order at the counter or at a table (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: This request changes nothing.
      security: [{session: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CounterOrderRequest'}
            example: {restaurantId: vine, lines: [{itemId: chana, quantity: 2}]}
      responses:
        '200':
          description: The quote.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/TelephoneQuote'}}}
        '400': {$ref: '#/components/responses/BadBody'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}

  '/v1/orders/{orderId}':
    parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getOrder
      tags: [orders]
      summary: Get an order (its customer, restaurant and courier, operators)
      x-roles: [its-customer, its-owner, its-manager, its-cook, its-courier, OPERATOR]
      responses:
        '200': {$ref: '#/components/responses/Order'}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/orders/{orderId}/receipt':
    parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getReceipt
      tags: [orders]
      summary: Get an order's receipt (its customer and restaurant, operators)
      x-roles: [its-customer, its-owner, its-manager, its-cook, OPERATOR]
      description: >-
        The page `/receipt#ORDER` shows the receipt for printing. The `notes` are in the language of `Content-Language`. A receipt that has a
        `receiptNumber` keeps its dishes, amounts, taxes, payments and dates. Only `status`, `refunds`, `notes` and `replacedBy` tell what has happened
        since. Without `number`, the response is the order's newest receipt.
      parameters:
        - {name: number, in: query, schema: {type: string, maxLength: 100},
          description: 'The `receiptNumber` of one of the order''s receipts. An unknown number gets 404'}
      responses:
        '200':
          description: The receipt. Until the order is completed and paid, its `kind` is ORDER_SUMMARY.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Receipt'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/orders/{orderId}/credit-notes':
    parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listCreditNotes
      tags: [orders]
      summary: List an order's credit notes, and what can still be refunded (its customer and restaurant, operators)
      x-roles: [its-customer, its-owner, its-manager, its-cook, OPERATOR]
      responses:
        '200':
          description: >-
            The credit notes, the oldest first. A note with a total of 0 is issued when it is first listed, which needs a majority. Until then it is
            left out here and in the ledger.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/CreditNotes'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/orders/{orderId}/basket':
    parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getOrderBasket
      tags: [orders]
      summary: Turn one of your orders into a new basket
      x-roles: [its-customer]
      description: '`request` is a body for `POST /v1/quotes`. Dishes and choices are found by their ids. `missing` lists those that cannot be
        repeated, and `renamed` those that read differently today. Show both to the customer. An order without `selections` keeps a choice only if
        its label can mean just one. The address, the notes and the allergy are in the order.'
      responses:
        '200':
          description: The basket.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Basket'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/orders/{orderId}/events':
    parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: streamOrder
      tags: [orders]
      summary: Stream an order's changes
      x-roles: [its-customer, its-owner, its-manager, its-cook, its-courier, OPERATOR]
      description: >-
        Sends server-sent events named `order`. Each event contains the whole order, and its id is a causal token. To resume the stream at any front
        end, send the last id as `Last-Event-ID`. Each customer can have eight open streams. If nothing changes, a keep-alive comment is sent every
        ten seconds.
      parameters: [{$ref: '#/components/parameters/LastEventId'}]
      responses:
        '200':
          description: An event stream.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {text/event-stream: {schema: {type: string, x-events: {order: {$ref: '#/components/schemas/Order'}}}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/orders/{orderId}/messages':
    parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listOrderMessages
      tags: [talk]
      summary: List the messages about an order
      x-roles: [its-customer, its-owner, its-manager, its-cook, its-courier, OPERATOR]
      parameters: [{$ref: '#/components/parameters/Limit'}, {$ref: '#/components/parameters/Cursor'}]
      responses:
        '200':
          description: A page of messages, oldest first. The first page has the newest messages.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/MessagePage'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
    post:
      operationId: sendOrderMessage
      tags: [talk]
      summary: Send a message about an order (customer, restaurant, courier)
      description: >-
        An order whose personal data was erased accepts no messages.
      x-roles: [its-customer, its-owner, its-manager, its-cook, its-courier]
      x-recent-password: false
      x-audit: false
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TextRequest'}
            example: {text: "No onions, please"}
      responses:
        '201':
          description: The message.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Message'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/orders/{orderId}/review':
    parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getOwnReview
      tags: [talk]
      summary: Read your review of an order (customer)
      x-roles: [its-customer]
      responses:
        '200':
          description: The review as it is published.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/OwnReview'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
    delete:
      operationId: removeReview
      tags: [talk]
      summary: Remove your review of an order (customer)
      x-roles: [its-customer]
      x-recent-password: false
      x-audit: false
      description: The review and the restaurant's reply are no longer shown, and the rating no longer counts it.
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      responses:
        '200':
          description: The review is removed, or there was none.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/OwnReview'}}}
        '400': {$ref: '#/components/responses/BadDelete'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
    put:
      operationId: reviewOrder
      tags: [talk]
      summary: Review a completed order (customer)
      x-roles: [its-customer]
      x-recent-password: false
      x-audit: false
      description: An order has one review, which everybody can read. A later review replaces the earlier one, with its name.
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReviewRequest'}
            example: {stars: 4, text: Still warm}
      responses:
        '200':
          description: The review.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Review'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '409': {$ref: '#/components/responses/NotCompleted'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/orders/{orderId}/cancel':
    parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: cancelOrder
      tags: [commands]
      summary: Cancel an order (its customer until the kitchen has started, its restaurant)
      x-roles: [its-customer, its-owner, its-manager, its-cook, OPERATOR]
      x-recent-password: false
      x-audit: [ORDER_CANCELLED, SALE_VOIDED]
      description: >-
        Repeating the command changes nothing. The body is optional. An operator must give a reason, and can also cancel a COMPLETED
        order, which needs a majority of the replica managers. A cook's or a tablet's cancellation of a paid sale can wait for a manager; see the
        introduction.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}, {$ref: '#/components/parameters/Tap'}]
      requestBody:
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Reason'}
            example: {reason: Ordered by mistake}
      responses:
        '200': {$ref: '#/components/responses/Order'}
        '202': {$ref: '#/components/responses/WaitsForManager'}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '409': {$ref: '#/components/responses/TooLate'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/orders/{orderId}/accept':
    parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: acceptOrder
      tags: [commands]
      summary: Accept an order (restaurant)
      x-roles: [its-owner, its-manager, its-cook]
      x-recent-password: false
      x-audit: false
      description: >-
        Repeating the command returns 200 and changes nothing. readyAt must be within the next four hours. The body is optional.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}, {$ref: '#/components/parameters/Tap'}]
      requestBody:
        content: {application/json: {schema: {$ref: '#/components/schemas/ReadyAt'}}}
      responses:
        '200': {$ref: '#/components/responses/Order'}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '409': {$ref: '#/components/responses/PastThat'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/orders/{orderId}/related':
    parameters: [{$ref: '#/components/parameters/OrderId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listRelatedOrders
      tags: [commands]
      summary: List the open orders that may come from the same person (restaurant)
      x-roles: [its-owner, its-manager, its-cook]
      responses:
        '200':
          description: Up to 100 other orders, the closest relatives first.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/RelatedOrders'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '409': {$ref: '#/components/responses/NobodyToBlock'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/orders/{orderId}/block':
    parameters: [{$ref: '#/components/parameters/OrderId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: blockCustomer
      tags: [commands]
      summary: Block an order's customer, and end their open orders (restaurant)
      x-roles: [its-owner, its-manager, its-cook]
      x-recent-password: false
      x-audit: [CUSTOMER_BLOCKED]
      description: >-
        The block holds for a year, for the guest or account and for the telephone number. If several of the blocked customers have one public address,
        new customers there can only pay online for a day. A number or an address never counts against somebody who has completed an order here.
        Without a majority of the replica managers, the orders are ended, but the block is not saved.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BlockRequest'}
            example: {mode: ONLINE_ONLY}
      responses:
        '200':
          description: The block, and what has become of the open orders.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/BlockResult'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '409': {$ref: '#/components/responses/NobodyToBlock'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/orders/{orderId}/reject':
    parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: rejectOrder
      tags: [commands]
      summary: Reject an order with a reason for the customer (restaurant)
      x-roles: [its-owner, its-manager, its-cook]
      x-recent-password: false
      x-audit: false
      description: Repeating the command returns 200 and changes nothing.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}, {$ref: '#/components/parameters/Tap'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RequiredReason'}
            example: {reason: The oven broke}
      responses:
        '200': {$ref: '#/components/responses/Order'}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '409': {$ref: '#/components/responses/PastThat'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/orders/{orderId}/prepare':
    parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: prepareOrder
      tags: [commands]
      summary: Start cooking an order (restaurant)
      x-roles: [its-owner, its-manager, its-cook]
      x-recent-password: false
      x-audit: false
      description: Repeating the command returns 200 and changes nothing. The body is optional.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}, {$ref: '#/components/parameters/Tap'}]
      requestBody:
        content: {application/json: {schema: {$ref: '#/components/schemas/NoFields'}}}
      responses:
        '200': {$ref: '#/components/responses/Order'}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '409': {$ref: '#/components/responses/PastThat'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/orders/{orderId}/ready':
    parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: markOrderReady
      tags: [commands]
      summary: Say that a whole order is ready (restaurant)
      x-roles: [its-owner, its-manager, its-cook]
      x-recent-password: false
      x-audit: false
      description: >-
        It counts for all dishes, whatever their stations have marked. A dish that is added later reopens the order, which then needs this command
        again. Repeating the command returns 200 and changes nothing. The body is optional.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}, {$ref: '#/components/parameters/Tap'}]
      requestBody:
        content: {application/json: {schema: {$ref: '#/components/schemas/ReadyRequest'}}}
      responses:
        '200': {$ref: '#/components/responses/Order'}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '409': {$ref: '#/components/responses/PastThat'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/orders/{orderId}/mark':
    parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: markDishes
      tags: [commands]
      summary: Say how far some dishes of an order are (restaurant)
      x-roles: [its-owner, its-manager, its-cook]
      x-recent-password: false
      x-audit: false
      description: >-
        The first mark starts an accepted order. When the last dish is done, the order becomes READY by itself, a moment after this answer. A step
        that a dish has reached already changes nothing, and neither does a mark for food that has left. No majority is needed.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}, {$ref: '#/components/parameters/Tap'}]
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/MarkRequest'}, example: {steps: {'0': 2}}}}
      responses:
        '200': {$ref: '#/components/responses/Order'}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '409': {$ref: '#/components/responses/PastThat'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/orders/{orderId}/collect':
    parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: collectOrder
      tags: [commands]
      summary: Hand an order over to the customer (restaurant)
      x-roles: [its-owner, its-manager, its-cook]
      x-recent-password: false
      x-audit: false
      description: >-
        Repeating the command returns 200 and changes nothing. If it takes money under another idempotency key, the takings list it as a
        `SECOND_HAND_OVER`. The body is optional.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}, {$ref: '#/components/parameters/Tap'}]
      requestBody:
        content: {application/json: {schema: {$ref: '#/components/schemas/HandOverPayments'}}}
      responses:
        '200': {$ref: '#/components/responses/Order'}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '409': {$ref: '#/components/responses/PastThat'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/orders/{orderId}/delay':
    parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: delayOrder
      tags: [commands]
      summary: Change the time when an order will be ready (restaurant)
      x-roles: [its-owner, its-manager, its-cook]
      x-recent-password: false
      x-audit: false
      description: >-
        Repeating the command returns 200 and changes nothing. The order's status does not change. readyAt must be within the next four hours.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RequiredReadyAt'}
            example: {readyAt: '2026-11-21T18:30:00Z'}
      responses:
        '200': {$ref: '#/components/responses/Order'}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '409': {$ref: '#/components/responses/PastThat'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/orders/{orderId}/shorten':
    parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: removeOrderItems
      tags: [commands]
      summary: Remove dishes that have run out from an accepted order (restaurant)
      x-roles: [its-owner, its-manager, its-cook]
      x-recent-password: false
      x-audit: [ORDER_SHORTENED]
      description: >-
        Fees and tip do not change. The discount is capped at the price of the remaining dishes. The customer can cancel the changed order until it
        is READY. If two people remove dishes at the same time, each line keeps the smaller quantity. An operator can correct a COMPLETED order with
        this request; that needs a reason and a majority of the replica managers. Staff can remove dishes until the order leaves the restaurant.
        A removal from a paid sale can wait for a manager; see the introduction.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}, {$ref: '#/components/parameters/Tap'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Shortening'}
            example: {lines: [{line: 0, quantity: 1}], reason: Only one portion was left}
      responses:
        '200': {$ref: '#/components/responses/Order'}
        '202': {$ref: '#/components/responses/WaitsForManager'}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '409': {$ref: '#/components/responses/NotShortened'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/orders/{orderId}/amend':
    parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: amendOrder
      tags: [commands]
      summary: Add dishes to an accepted order, or change its service, address, time or payment method (restaurant)
      x-roles: [its-owner, its-manager, its-cook]
      x-recent-password: false
      x-audit: false
      description: >-
        Added dishes have today's price and no share in the discount. The other dishes keep their prices, and only `service` and `newFee` change
        the fees. A new time moves the order to that slot, even if it is full. A card is never charged more
        than the customer approved, so the difference is in `toCollectPence`. Once the driver has left, only the address and the payment method can
        change. An order can have 20 amendments. Concurrent amendments all add their dishes. One that crosses the hand-over or a cancellation counts
        too, and is marked as `crossed`. Only dishes with counted portions need a majority of the replica managers.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/AmendmentRequest'}
            example: {lines: [{itemId: chana, quantity: 1}]}
      responses:
        '200': {$ref: '#/components/responses/Order'}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '409': {$ref: '#/components/responses/NotAmended'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/NotOrderable'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/orders/{orderId}/payments':
    parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: correctPayments
      tags: [payments]
      summary: Correct what was paid at the door or the counter (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR, its-tablet]
      x-recent-password: false
      x-audit: [PAYMENTS_CORRECTED]
      description: >-
        Replaces all payments of a sale that were not made online, and their tip, until its day is cashed up. The audit log keeps the old and the new
        ones. It needs a majority of the replica managers.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}, {$ref: '#/components/parameters/Tap'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PaymentCorrection'}
            example: {payments: [{method: CARD_AT_DOOR, pence: 100}]}
      responses:
        '200': {$ref: '#/components/responses/Order'}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '409': {$ref: '#/components/responses/NotCorrected'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/orders/{orderId}/void':
    parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: voidSale
      tags: [payments]
      summary: Void a sale at the counter (restaurant, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      x-recent-password: false
      x-audit: [SALE_VOIDED]
      description: >-
        Cancels an order that was paid at the counter, and records that its payments were given back. That is
        possible until the day is cashed up, unless the order has a refund. The takings list all voids in `ledger.till`. It needs a majority of the
        replica managers. A cook's or a tablet's void can wait for a manager; see the introduction.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}, {$ref: '#/components/parameters/Tap'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Voiding'}
            example: {reason: Wrong dish}
      responses:
        '200': {$ref: '#/components/responses/Order'}
        '202': {$ref: '#/components/responses/WaitsForManager'}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '409': {$ref: '#/components/responses/NotCorrected'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/orders/{orderId}/fail-id-check':
    parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: failIdCheck
      tags: [commands]
      summary: Remove what is for adults only, because the customer has shown no proof of age (its courier, restaurant)
      x-roles: [its-courier, its-owner, its-manager, its-cook]
      x-recent-password: false
      x-audit: false
      description: >-
        For an order that is READY or OUT_FOR_DELIVERY. A meal deal loses only its parts for adults, and their share of its price. The total falls as
        it does when dishes have run out, and what was paid online beyond the new total is refunded. If nothing would be left, the request is refused:
        cancel the order, or fail its delivery. If nothing is for adults only, the request returns 200 and changes nothing. The body is optional.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}, {$ref: '#/components/parameters/Tap'}]
      requestBody:
        content: {application/json: {schema: {$ref: '#/components/schemas/NoFields'}}}
      responses:
        '200': {$ref: '#/components/responses/Order'}
        '202': {$ref: '#/components/responses/WaitsForManager'}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '409': {$ref: '#/components/responses/PastThat'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/orders/{orderId}/claim': {$ref: '#/components/pathItems/Claim', x-operationId: {post: claimDelivery}}
  '/v1/orders/{orderId}/release': {$ref: '#/components/pathItems/Release', x-operationId: {post: releaseDelivery}}
  '/v1/orders/{orderId}/pick-up': {$ref: '#/components/pathItems/CourierMove', x-operationId: {post: pickUpOrder}}
  '/v1/orders/{orderId}/deliver':
    parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: deliverOrder
      tags: [commands]
      summary: Hand an order over to the customer (its courier)
      x-roles: [its-courier]
      x-recent-password: false
      x-audit: false
      description: Repeating the command returns 200 and changes nothing. The body is optional.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}, {$ref: '#/components/parameters/Tap'}]
      requestBody:
        content: {application/json: {schema: {$ref: '#/components/schemas/HandOverPayments'}}}
      responses:
        '200': {$ref: '#/components/responses/Order'}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '409': {$ref: '#/components/responses/PastThat'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/orders/{orderId}/fail':
    parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: failDelivery
      tags: [commands]
      summary: Mark a delivery as failed, with a reason for the customer (its courier)
      x-roles: [its-courier]
      x-recent-password: false
      x-audit: false
      description: Repeating the command returns 200 and changes nothing.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}, {$ref: '#/components/parameters/Tap'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RequiredReason'}
            example: {reason: Nobody opened the door}
      responses:
        '200': {$ref: '#/components/responses/Order'}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '409': {$ref: '#/components/responses/PastThat'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/orders/{orderId}/hand-over':
    parameters: [{$ref: '#/components/parameters/OrderId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: assignDriver
      tags: [commands]
      summary: Assign an accepted delivery to one of the restaurant's drivers, or to yourself (restaurant)
      x-roles: [its-owner, its-manager, its-cook]
      x-recent-password: false
      x-audit: false
      description: >-
        The assignment overrides a courier's claim, and does not need a majority of the replica managers. Without a body, the delivery is assigned to
        the caller.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}, {$ref: '#/components/parameters/Tap'}]
      requestBody:
        content: {application/json: {schema: {$ref: '#/components/schemas/HandOver'}}}
      responses:
        '200': {$ref: '#/components/responses/Order'}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '409': {$ref: '#/components/responses/PastThat'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/payments':
    parameters: [{$ref: '#/components/parameters/RestaurantId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getPaymentMethods
      tags: [payments]
      summary: Get a restaurant's payment methods
      x-roles: [anybody]
      description: Only operators see the field `account`.
      responses:
        '200':
          description: The restaurant's payment methods.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Payments'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
    put:
      operationId: setPaymentMethods
      tags: [payments]
      summary: Set a restaurant's payment methods (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: >-
        With ONLINE alone, customers cannot order while Stripe is unavailable. The methods apply to orders that are placed from now on. This request does not need a
        majority of the replica managers.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PaymentsRequest'}
            example: {methods: [CASH, CARD_AT_DOOR, ONLINE]}
      responses:
        '200':
          description: The restaurant's payment methods.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Payments'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/stripe-account':
    parameters: [{$ref: '#/components/parameters/RestaurantId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    put:
      operationId: setStripeAccount
      tags: [payments]
      summary: Set a restaurant's Stripe Connect account (operators)
      x-roles: [OPERATOR]
      x-recent-password: true
      x-audit: [STRIPE_ACCOUNT_SET]
      description: >-
        The restaurant's new orders are paid into this account. A single-restaurant cluster without a Connect account uses the account that the Stripe
        API key belongs to. The change needs a majority, because it is recorded in the audit log.
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StripeAccountRequest'}
            example: {account: acct_demo}
      responses:
        '200':
          description: The restaurant's payment methods.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Payments'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/orders/{orderId}/pay-at-door':
    parameters: [{$ref: '#/components/parameters/OrderId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: payAtDoor
      tags: [payments]
      summary: Switch an order that awaits online payment to payment at the door (customer)
      x-roles: [its-customer]
      x-recent-password: false
      x-audit: false
      description: >-
        The order goes to the kitchen immediately. This request needs neither Stripe nor a majority of the replica managers. If money is held on the
        customer's card anyway, the hold is released. Repeating the request returns 200 and changes nothing.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PayAtDoor'}
            example: {method: CASH}
      responses:
        '200': {$ref: '#/components/responses/Order'}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '409': {$ref: '#/components/responses/NotAtDoor'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/orders/{orderId}/payment/check':
    parameters: [{$ref: '#/components/parameters/OrderId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: checkPayment
      tags: [payments]
      summary: Make the cluster ask Stripe whether an order has been paid (customer)
      x-roles: [its-customer]
      x-recent-password: false
      x-audit: false
      description: >-
        Send this request when the customer returns from Stripe's payment page. The response is the order's current state; Stripe's result arrives on
        the order's event stream. The cluster asks Stripe at most three times in 15 seconds. The body is optional.
      requestBody:
        content: {application/json: {schema: {$ref: '#/components/schemas/NoFields'}}}
      responses:
        '200': {$ref: '#/components/responses/Order'}
        '400': {$ref: '#/components/responses/BadBody'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/orders/{orderId}/refunds':
    parameters: [{$ref: '#/components/parameters/OrderId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: refundOrder
      tags: [payments]
      summary: Refund an order (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR, its-tablet]
      x-recent-password: false
      x-audit: [REFUND]
      description: >-
        An online payment is refunded through Stripe. For money that was paid in person, this request records a refund that the restaurant pays
        itself. One request can return both. A retry with the same idempotency key refunds only once. This request needs a majority of the replica managers. Manual refunds are
        allowed until the order has 20 refunds. An order stays marked as `paid` after a manual refund. Where cash is rounded, what goes
        back in cash is rounded too, unless `pence` names another amount than all that is left or the overpayment. `createRefundQuote` gives the result.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}, {$ref: '#/components/parameters/Tap'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RefundRequest'}
            example: {pence: 250, reason: The rice was cold}
      responses:
        '200': {$ref: '#/components/responses/Order'}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '409': {$ref: '#/components/responses/NotRefundable'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/orders/{orderId}/refunds/quotes':
    parameters: [{$ref: '#/components/parameters/OrderId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: createRefundQuote
      tags: [payments]
      summary: Ask what a refund would return, and by which methods (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR, its-tablet]
      x-recent-password: false
      x-audit: false
      description: This request takes the body of `refundOrder`, has the same refusals, and changes nothing. A paired tablet needs a manager's PIN.
      parameters: [{$ref: '#/components/parameters/Tap'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RefundRequest'}
            example: {pence: 250, reason: The rice was cold}
      responses:
        '200':
          description: The quote.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/RefundQuote'}}}
        '400': {$ref: '#/components/responses/BadBody'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '409': {$ref: '#/components/responses/NotRefundable'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}

  '/v1/orders/{orderId}/refunds/{refundId}/repaid':
    parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/RefundId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: markRefundRepaid
      tags: [payments]
      summary: Mark a failed refund as repaid by other means (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: [REFUND_REPAID]
      description: Repeating the request returns 200 and changes nothing. It needs a majority of the replica managers. The body is optional.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        content: {application/json: {schema: {$ref: '#/components/schemas/Repayment'}}}
      responses:
        '200': {$ref: '#/components/responses/Order'}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRefund'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/orders/{orderId}/settlement':
    parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getSettlement
      tags: [payments]
      summary: See the choices for a surprise from Stripe (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      description: >-
        A surprise is any report about refunds but a lone refund in Stripe's dashboard or a lone failed refund. It changes no sale, and the order gets
        no automatic refund until it is settled.
      parameters:
        - {name: soldPence, in: query, schema: {type: integer, minimum: 0},
          description: 'Asks for the one choice with this price. A price above that of the dishes is cut to it, and a cancelled order costs 0'}
      responses:
        '200':
          description: What was sold, paid and given back, and the choices.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/SettlementOffer'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
    post:
      operationId: settlePayment
      tags: [payments]
      summary: Settle a surprise from Stripe (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: [PAYMENT_SETTLED]
      description: >-
        Send one of the choices of `getSettlement`. It is refused with ORDER_CHANGED if its amounts no longer hold, or nothing waits to be settled. It
        needs a majority of the replica managers.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PaymentSettlement'}
            example: {soldPence: 0, refundPence: 1900, duePence: 0, method: ONLINE}
      responses:
        '200':
          description: What was recorded.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/PaymentSettlement'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '409': {$ref: '#/components/responses/NotCorrected'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/stripe/events:
    post:
      operationId: receiveStripeEvent
      tags: [payments]
      summary: Receive a webhook event from Stripe (Stripe)
      x-roles: [stripe]
      x-recent-password: false
      x-audit: false
      description: >-
        The cluster reads only the ids in the event, and then fetches the current state from Stripe. So repeated, late or lost events do no harm. The
        signature is checked with the secrets from `--stripe-webhook-secret-file`, or else with those that `PUT /v1/office/stripe` has stored.
        Stripe retries an event after any response other than 200.
      security: [{}]
      parameters: [{name: Stripe-Signature, in: header, description: The timestamp and the signatures of the body, schema: {type: string}}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, description: 'An event of at most 512 KiB'}
            example: {id: evt_1, object: event, type: customer.created, data: {object: {id: cus_1, object: customer}}}
      responses:
        '200':
          description: The event was accepted, or ignored as irrelevant.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/NoFields'}}}
        '400': {$ref: '#/components/responses/NotSigned'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/orders/{orderId}/take-back':
    parameters: [{$ref: '#/components/parameters/OrderId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: unassignDelivery
      tags: [commands]
      summary: Unassign a delivery from its courier or driver, before pick-up (restaurant)
      x-roles: [its-owner, its-manager, its-cook]
      x-recent-password: false
      x-audit: false
      description: >-
        The delivery is offered again. If a courier has claimed it, this request needs a majority of the replica managers. The body is optional. A
        driver can be unassigned until the order has left the restaurant.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        content: {application/json: {schema: {$ref: '#/components/schemas/NoFields'}}}
      responses:
        '200': {$ref: '#/components/responses/Order'}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '409': {$ref: '#/components/responses/PastThat'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/deliveries/history:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listFinishedDeliveries
      tags: [orders]
      summary: List the deliveries that you have finished, newest first (couriers)
      x-roles: [COURIER]
      description: Finished deliveries include the tip, but not the customer's name, address or notes.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/Limit'}, {$ref: '#/components/parameters/Cursor'}]
      responses:
        '200':
          description: A page of orders.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/OrderPage'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/deliveries:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listDeliveries
      tags: [orders]
      summary: List available deliveries, or your own (couriers)
      x-roles: [COURIER]
      description: >-
        Only approved couriers see the deliveries that are offered to all couriers. With `restaurantId`, that restaurant's own drivers see all
        deliveries that it offers. Available deliveries do not show the customer's name, address or notes. With `postcode`, the list contains the
        deliveries whose restaurant is within `withinMetres`, nearest first. `nextCursor` is null on the last page. A restaurant without coordinates
        counts as near if it is in the postcode's district. A restaurant without a postcode, such as one from OpenStreetMap, is in no district.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/Mine'}, {$ref: '#/components/parameters/OfRestaurant'},
        {$ref: '#/components/parameters/AroundPostcode'}, {$ref: '#/components/parameters/WithinMetres'}, {$ref: '#/components/parameters/Districts'},
        {$ref: '#/components/parameters/Limit'}, {$ref: '#/components/parameters/Cursor'}]
      responses:
        '200':
          description: A page of orders.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/OrderPage'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotApproved'}
        '404': {$ref: '#/components/responses/NoSuchPostcode'}
        '422': {$ref: '#/components/responses/NotAPostcode'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/UnavailableOrAwaited'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/events:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: streamChanges
      tags: [orders]
      summary: Stream incremental changes to orders and lists
      x-roles: [its-customer, account, its-tablet]
      description: >-
        Sends server-sent events for up to 16 watches, each of which is an order or a list. Each watch starts with a `list` event, or with a
        `messages` event. After that, the events `order`, `gone` and `more` describe the changes. Events that are sent together share one id, which is
        a causal token. A watch needs the same permissions as a GET of the same order or list. If a watch is refused, the problem document names it in
        `watch`. The stream closes when the caller loses a permission or the session ends. Changes to delivery offers are sent once a second. If too
        many streams are waiting to open, the response is 503 with a `Retry-After` of 1 to 10 seconds. The watch `side` adds an event every second
        that says whether the lists are complete. A kitchen that watches `side` must also poll its orders every 20 seconds, or it counts as absent.
      parameters: [{$ref: '#/components/parameters/Watch'}, {$ref: '#/components/parameters/LastEventId'}]
      responses:
        '200':
          description: An event stream.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {text/event-stream: {schema: {type: string, x-events: {list: {$ref: '#/components/schemas/ListEvent'},
            order: {$ref: '#/components/schemas/OrderChangedEvent'}, gone: {$ref: '#/components/schemas/OrderGoneEvent'},
            more: {$ref: '#/components/schemas/MoreEvent'}, messages: {$ref: '#/components/schemas/MessagesEvent'},
            side: {$ref: '#/components/schemas/SideEvent'}}}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotApproved'}
        '404': {$ref: '#/components/responses/NothingToWatch'}
        '422': {$ref: '#/components/responses/NotAPostcode'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/UnavailableOrAwaited'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/deliveries/events:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: streamDeliveries
      tags: [orders]
      summary: Stream available deliveries, or your own (couriers)
      x-roles: [COURIER]
      description: >-
        Sends server-sent events named `deliveries`. Each event contains the first page of the list at this path without `/events`. An event is sent
        when the stream opens and after each change, at most four times a second. Event ids, keep-alive comments and limits work as in `GET /v1/orders/{orderId}/events`. The
        stream closes when the session ends.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/Mine'}, {$ref: '#/components/parameters/Limit'}, {$ref: '#/components/parameters/LastEventId'}]
      responses:
        '200':
          description: An event stream.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {text/event-stream: {schema: {type: string, x-events: {deliveries: {$ref: '#/components/schemas/OrderPage'}}}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotApproved'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/names:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: registerName
      tags: [scarce]
      summary: Register a unique name
      x-roles: [any-person]
      x-recent-password: false
      x-audit: false
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NameRequest'}
            example: {kind: RESTAURANT, name: The Vine}
      responses:
        '201':
          description: The name is now yours.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Name'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoSession'}
        '409': {$ref: '#/components/responses/NameTaken'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/NotAName'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/vouchers:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: issueVoucher
      tags: [scarce]
      summary: Issue a voucher with a limited number of uses (operators)
      description: >-
        Dashes in a voucher code are ignored, except in old codes of more than ten characters.
      x-roles: [OPERATOR]
      x-recent-password: false
      x-audit: false
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Voucher'}
            example: {code: LUCKY-7, discountPence: 300, limit: 10}
      responses:
        '201':
          description: The voucher, with its code in upper case.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Voucher'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '409': {$ref: '#/components/responses/VoucherTaken'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
    get:
      operationId: listVouchers
      tags: [scarce]
      summary: List all issued vouchers and their uses, newest first (operators)
      x-roles: [OPERATOR]
      description: >-
        Very old vouchers are not listed; look them up by their code. The demo's built-in vouchers
        cannot be listed or deactivated.
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{name: code, in: query, description: Returns only the voucher with this code, schema: {type: string, maxLength: 100}},
        {$ref: '#/components/parameters/Limit'}, {$ref: '#/components/parameters/Cursor'}]
      responses:
        '200':
          description: A page of vouchers.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/VoucherPage'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}

  '/v1/vouchers/{code}':
    parameters: [{name: code, in: path, required: true, description: The voucher code. Case and dashes are ignored, schema: {$ref: '#/components/schemas/Id'}},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    delete:
      operationId: deactivateVoucher
      tags: [scarce]
      summary: Deactivate a voucher (its restaurant's owner and managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: Orders that already use the voucher keep their discount. The voucher's code cannot be issued again.
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      responses:
        '200':
          description: The voucher.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/IssuedVoucher'}}}
        '400': {$ref: '#/components/responses/BadDelete'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchVoucher'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}

  '/v1/restaurants/{restaurantId}/public-offers':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listPublicOffers
      tags: [restaurants]
      summary: List the offers that a shop shows today
      x-roles: [anybody]
      description: The list has the ACTIVE offers that are automatic or show their code, whatever their hours.
      responses:
        '200':
          description: The offers, oldest first.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Offers'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/offers':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listOffers
      tags: [kitchen]
      summary: List all offers of a restaurant (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      security: [{session: []}]
      description: Vouchers have their own list.
      responses:
        '200':
          description: The offers, oldest first.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Offers'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
    post:
      operationId: createOffer
      tags: [kitchen]
      summary: Create an offer (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      security: [{session: []}]
      description: A restaurant can have 100 offers. This request does not need a majority of the replica managers.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OfferRequest'}
            example: {name: 20% off collection, reward: {type: PERCENT, percent: 20}, conditions: {minimumPence: 2000, service: COLLECTION}}
      responses:
        '201':
          description: The offer.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Offer'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '409': {$ref: '#/components/responses/OfferRefused'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/EditRefused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/offers/{offerId}':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {name: offerId, in: path, required: true, schema: {$ref: '#/components/schemas/Id'}},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    put:
      operationId: replaceOffer
      tags: [kitchen]
      summary: Replace or pause an offer (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      security: [{session: []}]
      description: The offer keeps its uses, and its customers keep their counted orders. Orders that are placed already keep their discount.
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OfferRequest'}
            example: {name: 20% off collection, reward: {type: PERCENT, percent: 20}, conditions: {minimumPence: 2000, service: COLLECTION}}
      responses:
        '200':
          description: The offer.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Offer'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOffer'}
        '409': {$ref: '#/components/responses/OfferRefused'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/EditRefused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
    delete:
      operationId: deleteOffer
      tags: [kitchen]
      summary: Delete an offer (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      responses:
        '200':
          description: The remaining offers. An unknown id changes nothing.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Offers'}}}
        '400': {$ref: '#/components/responses/BadDelete'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}

  '/v1/restaurants/{restaurantId}/vouchers':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: issueRestaurantVoucher
      tags: [scarce]
      summary: Issue a voucher that is valid only at this restaurant (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Voucher'}
            example: {code: VINE-3, discountPence: 300, limit: 10}
      responses:
        '201':
          description: The voucher, with its code in upper case.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Voucher'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '409': {$ref: '#/components/responses/NoOwnVoucher'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
    get:
      operationId: listRestaurantVouchers
      tags: [scarce]
      summary: List a restaurant's vouchers and their uses, newest first (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/Limit'}, {$ref: '#/components/parameters/Cursor'}]
      responses:
        '200':
          description: A page of vouchers.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/VoucherPage'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}

  /v1/notices:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listNotices
      tags: [talk]
      summary: List the notices on the public notice board
      x-roles: [anybody]
      parameters: [{$ref: '#/components/parameters/Limit'}, {$ref: '#/components/parameters/Cursor'}]
      responses:
        '200':
          description: A page of notices, oldest first. The first page has the newest notices.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/NoticePage'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
    post:
      operationId: postNotice
      tags: [talk]
      summary: Post a notice (anyone)
      x-roles: [any-person]
      x-recent-password: false
      x-audit: false
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TextRequest'}
            example: {text: Found a red scarf}
      responses:
        '201':
          description: The notice.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Notice'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoSession'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/messages:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listMessages
      tags: [talk]
      summary: List your inbox, or your conversation with another account
      x-roles: [account]
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/Unread'}, {$ref: '#/components/parameters/With'},
        {$ref: '#/components/parameters/Limit'}, {$ref: '#/components/parameters/Cursor'}]
      responses:
        '200':
          description: A page of messages, oldest first. The first page has the newest messages.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/MessagePage'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '404': {$ref: '#/components/responses/NoSuchAccount'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
    post:
      operationId: sendMessage
      tags: [talk]
      summary: Send a message to an account
      x-roles: [account]
      x-recent-password: false
      x-audit: false
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MessageRequest'}
            example: {to: ann, text: "Lunch?"}
      responses:
        '201':
          description: The message.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Message'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '404': {$ref: '#/components/responses/NoSuchAccount'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/messages/events:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: streamMessages
      tags: [talk]
      summary: Stream your inbox
      x-roles: [account]
      description: >-
        Sends server-sent events named `messages`. Each event contains the first page of the list at this path without `/events`. An event is sent
        when the stream opens and after each change, at most four times a second. Event ids, keep-alive comments and limits work as in `GET /v1/orders/{orderId}/events`. The
        stream closes when the session ends.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/Unread'}, {$ref: '#/components/parameters/Limit'}, {$ref: '#/components/parameters/LastEventId'}]
      responses:
        '200':
          description: An event stream.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {text/event-stream: {schema: {type: string, x-events: {messages: {$ref: '#/components/schemas/MessagePage'}}}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/messages/read:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: markMessagesRead
      tags: [talk]
      summary: Mark messages as read
      x-roles: [account]
      x-recent-password: false
      x-audit: false
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MessageIds'}
            example: {ids: [m-24]}
      responses:
        '200':
          description: The messages that are now marked as read.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/MessageIds'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/broadcasts:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: broadcastToCouriers
      tags: [talk]
      summary: Send a message to all couriers (operators)
      x-roles: [OPERATOR]
      x-recent-password: false
      x-audit: false
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TextRequest'}
            example: {text: Market Street is closed}
      responses:
        '201':
          description: The message.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Message'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/office/restaurants:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: searchRestaurants
      tags: [office]
      summary: Search restaurants by name, address, phone, postcode or id (operators)
      x-roles: [OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      description: Each page scans up to 1,000 restaurants, including unlisted ones.
      parameters:
        - {$ref: '#/components/parameters/Said'}
        - {$ref: '#/components/parameters/Cursor'}
      responses:
        '200':
          description: A page of search results.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/SoughtRestaurants'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/office/accounts:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: searchAccounts
      tags: [office]
      summary: Search accounts by part of their name, and couriers by approval status (operators)
      x-roles: [OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      description: Each page scans up to 1,000 accounts, most recently changed first. Deleted accounts are excluded.
      parameters:
        - {$ref: '#/components/parameters/Said'}
        - {name: approval, in: query, description: WAITING excludes restaurants' own drivers, schema: {enum: [APPROVED, WAITING, WITHDRAWN]}}
        - {$ref: '#/components/parameters/Cursor'}
      responses:
        '200':
          description: A page of search results.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/SoughtAccounts'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/office/orders:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: searchOrders
      tags: [office]
      summary: Search orders by number, name, street, phone, postcode, restaurant or id (operators)
      x-roles: [OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      description: >-
        Each page checks up to 1,000 orders of up to 200 restaurants, one restaurant at a time, newest order first. An index passes over the orders
        that cannot match. A number can be that of an
        order, a receipt or a credit note. A search for an order id or a long `ReceiptNumber` ignores the other parameters.
      parameters:
        - {$ref: '#/components/parameters/Said'}
        - {$ref: '#/components/parameters/OfRestaurant'}
        - {name: days, in: query, description: 'How far back to search, in periods of 24 hours', schema: {type: integer, minimum: 1, maximum: 3660, default: 1}}
        - {$ref: '#/components/parameters/Cursor'}
      responses:
        '200':
          description: A page of search results.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/SoughtOrders'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/record:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listAuditLog
      tags: [office]
      summary: List the audit log of privileged actions (operators)
      x-roles: [OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      description: >-
        The newest entry comes first. An audit entry is written atomically with its action, and only if the action changed something. Nobody can
        change or remove an entry. Entries store ids, and names are looked up when the log is read, so an erased account has no name.
      parameters:
        - {name: kind, in: query, schema: {$ref: '#/components/schemas/DeedKind'}, example: REFUND}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
      responses:
        '200':
          description: A page of the audit log.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/RecordPage'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/office/stuck:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listStuckOrders
      tags: [office]
      summary: List open orders that are stuck (operators)
      x-roles: [OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      description: >-
        UNANSWERED: the restaurant has not responded to the order for three minutes. NO_COURIER: the delivery is ready, and no courier has it. LATE:
        any other order whose `arrival.to` has passed, or that has been out for delivery for an hour if the distance is unknown. Each page scans up to
        200 orders of up to 200 restaurants, each restaurant's oldest order first.
      parameters:
        - {name: reason, in: query, required: true, schema: {enum: [UNANSWERED, NO_COURIER, LATE]}, example: LATE}
        - {$ref: '#/components/parameters/Cursor'}
      responses:
        '200':
          description: A page of search results.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/SoughtOrders'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/office/money-cases:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listPaymentProblems
      tags: [payments]
      summary: List the payment problems that need manual action (operators)
      x-roles: [OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      description: >-
        Lists the orders that have payment problems, newest first. No customer data is included. A problem is listed until its cause is gone or
        someone marks it resolved. The problem FAILING appears after four consecutive failed calls to Stripe.
      parameters: [{$ref: '#/components/parameters/Cursor'}]
      responses:
        '200':
          description: Up to 20 orders.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/MoneyCases'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/office/money-cases/tick-off:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: resolvePaymentProblem
      tags: [payments]
      summary: Mark a payment problem as resolved (operators)
      x-roles: [OPERATOR]
      x-recent-password: false
      x-audit: false
      security: [{session: []}, {clusterCredential: []}]
      description: >-
        This request moves no money. A problem of the kind OWED cannot be resolved here: mark its refund as repaid instead. If the problem no longer
        exists, nothing changes.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TickOffRequest'}
            example: {orderId: o-t475gbrreoyxuutt7rdoyrk7x4, caseId: KEPT//1200}
      responses:
        '200':
          description: The first page of the updated list.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/MoneyCases'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/money-cases':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listRestaurantPaymentProblems
      tags: [payments]
      summary: List a restaurant's payment problems that need manual action (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      description: Lists the orders that have payment problems, newest first.
      parameters: [{$ref: '#/components/parameters/Cursor'}]
      responses:
        '200':
          description: Up to 20 orders.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/MoneyCases'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/money-cases/tick-off':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: resolveRestaurantPaymentProblem
      tags: [payments]
      summary: Mark a restaurant's payment problem as resolved (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      x-recent-password: false
      x-audit: false
      security: [{session: []}, {clusterCredential: []}]
      description: >-
        This request moves no money. A problem of the kind OWED cannot be resolved here: mark its refund as repaid instead. If the problem no longer
        exists, nothing changes.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TickOffRequest'}
            example: {orderId: o-t475gbrreoyxuutt7rdoyrk7x4, caseId: KEPT//1200}
      responses:
        '200':
          description: The first page of the updated list.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/MoneyCases'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NothingToWatch'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/office/comparisons:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listReconciliations
      tags: [payments]
      summary: List the results of reconciling the payment ledger with Stripe (operators)
      x-roles: [OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      description: >-
        Each Stripe account is reconciled once a day, starting with its first online order. The first reconciliation reads 31 days of payments. A
        report lists up to 50 differences, and counts the rest.
      parameters: [{$ref: '#/components/parameters/Cursor'}]
      responses:
        '200':
          description: Up to 20 Stripe accounts.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Comparisons'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
    post:
      operationId: startReconciliation
      tags: [payments]
      summary: Reconcile a Stripe account now (operators)
      x-roles: [OPERATOR]
      x-recent-password: false
      x-audit: false
      security: [{session: []}, {clusterCredential: []}]
      description: If a reconciliation is already running, it continues. The result appears in `GET /v1/office/comparisons`.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CompareRequest'}
            example: {account: ''}
      responses:
        '200':
          description: The reconciliation is scheduled.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/CompareRequest'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchAccountAtStripe'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/accounts:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: createAccount
      tags: [accounts]
      summary: Sign up, or create an account for somebody else (operators)
      x-roles: [any-person]
      x-recent-password: [role!=CUSTOMER]
      x-audit: [ACCOUNT_CREATED]
      description: >-
        A guest who signs up keeps their orders, because `customerId` stays the guest's id. Only operators can create accounts with the roles
        RESTAURANT and OPERATOR. Create the first operator with the cluster's credential. A courier who signs up must wait for an operator's approval,
        unless the setting `openToCouriers` is on.
      security: [{}, {guest: []}, {session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/AccountRequest'}
            examples:
              customer: {value: {name: Ann Lee, password: correct horse}}
              restaurant: {value: {name: The Vine, password: correct horse, role: RESTAURANT}, x-roles: [OPERATOR]}
              operator: {value: {name: Bob Ray, password: correct horse, role: OPERATOR}, x-roles: [OPERATOR]}
      responses:
        '201':
          description: The account.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Account'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '409': {$ref: '#/components/responses/NameTaken'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/NotAName'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
    get:
      operationId: listAccounts
      tags: [accounts]
      summary: List all accounts, most recently changed first (operators)
      x-roles: [OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/NamePattern'}, {$ref: '#/components/parameters/Limit'},
        {$ref: '#/components/parameters/Cursor'}]
      responses:
        '200':
          description: A page of accounts.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/AccountPage'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/accounts/{name}':
    parameters: [{$ref: '#/components/parameters/AccountName'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    delete:
      operationId: deleteAccount
      tags: [accounts]
      summary: Delete an account (its owner, operators)
      x-roles: [itself, OPERATOR]
      x-recent-password: false
      x-audit: [ACCOUNT_DELETED]
      description: The account's sessions end. Its name stays reserved until the account is erased.
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      responses:
        '200':
          description: The account is deleted.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/DeletedAccount'}}}
        '400': {$ref: '#/components/responses/BadDelete'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchAccount'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/accounts/{name}/approval':
    parameters: [{$ref: '#/components/parameters/AccountName'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    put:
      operationId: setCourierApproval
      tags: [accounts]
      summary: Approve a courier, or withdraw the approval (operators)
      x-roles: [OPERATOR]
      x-recent-password: [approved!=false]
      x-audit: [COURIER_APPROVED, APPROVAL_WITHDRAWN]
      description: >-
        A courier whose approval is withdrawn loses their offers and deliveries, even if the setting `openToCouriers` is on. Their jobs as a
        restaurant's own driver are not affected.
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ApprovalRequest'}
            example: {approved: true}
      responses:
        '200':
          description: The account.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/ListedAccount'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '404': {$ref: '#/components/responses/NoSuchAccount'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/password:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    put:
      operationId: changePassword
      tags: [accounts]
      summary: Change your password
      x-roles: [account]
      x-recent-password: false
      x-audit: [PASSWORD_CHANGED]
      description: >-
        All your sessions end within five seconds, this one too, and so do your PIN and the links that you have made. The answer has your new session,
        and names your email address and what you have granted that keeps working. If the answer is lost, repeat the request with the same session,
        `Idempotency-Key` and body. A wrong old password counts as a failed login.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}, {$ref: '#/components/parameters/Device'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PasswordChange'}
            example: {oldPassword: correct horse, password: battery staple}
      responses:
        '200':
          description: The password is changed.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/PasswordChanged'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccountOrPassword'}
        '403': {$ref: '#/components/responses/CodeNeeded'}
        '404': {$ref: '#/components/responses/NoSuchAccount'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyAttempts'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/second-factor:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getSecondFactor
      tags: [accounts]
      summary: See whether you have a second factor
      x-roles: [account]
      security: [{session: []}]
      responses:
        '200':
          description: Your second factor.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/SecondFactor'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
    put:
      operationId: enrolSecondFactor
      tags: [accounts]
      summary: Set up a second factor, or replace yours
      x-roles: [account]
      x-recent-password: true
      x-audit: [SECOND_FACTOR_ENROLLED, SECOND_FACTOR_REPLACED]
      description: >-
        Send a secret from `POST /v1/second-factor/secrets`, and the code that your app shows for it. All your sessions end, and the answer has a new
        one. The recovery codes are shown only here. For ten minutes, a retry with the same key and body gets the same answer, although its session
        has ended.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}, {$ref: '#/components/parameters/Device'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SecondFactorEnrolment'}
            example: {secret: GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ, code: '287082'}
      responses:
        '200':
          description: The second factor is set up.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/SecondFactorEnrolled'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/CodeOrPassword'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
    delete:
      operationId: removeSecondFactor
      tags: [accounts]
      summary: Remove your second factor
      x-roles: [account]
      x-recent-password: true
      x-audit: [SECOND_FACTOR_REMOVED]
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      responses:
        '200':
          description: Your password is enough again.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/SecondFactor'}}}
        '400': {$ref: '#/components/responses/BadDelete'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/second-factor/secrets:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: createSecondFactorSecret
      tags: [accounts]
      summary: Get a new secret for an authenticator app
      x-roles: [account]
      x-recent-password: false
      x-audit: false
      description: >-
        Nothing is stored until `PUT /v1/second-factor` confirms the secret with a code.
      security: [{session: []}]
      responses:
        '200':
          description: The secret.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/SecondFactorSecret'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/second-factor/recovery-codes:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: replaceRecoveryCodes
      tags: [accounts]
      summary: Get new recovery codes
      x-roles: [account]
      x-recent-password: true
      x-audit: [RECOVERY_CODES_REPLACED]
      description: >-
        The old ones stop working. Without a second factor, the answer is `SECOND_FACTOR_REQUIRED`.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '200':
          description: The new codes. They are shown only here.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/NewRecoveryCodes'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/accounts/{accountId}/second-factor':
    parameters: [{$ref: '#/components/parameters/AccountIdOrName'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    delete:
      operationId: resetSecondFactor
      tags: [accounts]
      summary: Reset somebody's second factor (operators)
      x-roles: [OPERATOR]
      x-recent-password: true
      x-audit: [SECOND_FACTOR_RESET]
      description: >-
        For somebody who has lost the phone and the recovery codes. The account's sessions end, and its password is enough again. If the account has
        no second factor, nothing changes.
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      responses:
        '200':
          description: The account has no second factor.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/SecondFactor'}}}
        '400': {$ref: '#/components/responses/BadDelete'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '404': {$ref: '#/components/responses/NoSuchAccount'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/second-factor':
    parameters: [{$ref: '#/components/parameters/RestaurantId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getSecondFactorRule
      tags: [accounts]
      summary: See whether managers need a second factor (owner, operators)
      x-roles: [its-owner, OPERATOR]
      security: [{session: []}]
      responses:
        '200':
          description: The rule.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/SecondFactorRule'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
    put:
      operationId: setSecondFactorRule
      tags: [accounts]
      summary: Require a second factor of managers (owner, operators)
      x-roles: [its-owner, OPERATOR]
      x-recent-password: [requiredOfManagers!=true]
      x-audit: [SECOND_FACTOR_RULE_SET]
      description: >-
        A manager who has none can still log in and set one up. Until then, the manager has a cook's job at this restaurant, and gets
        `SECOND_FACTOR_REQUIRED` for the rest.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SecondFactorRule'}
            example: {requiredOfManagers: true}
      responses:
        '200':
          description: The rule.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/SecondFactorRule'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/webhooks':
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listWebhooks
      tags: [webhooks]
      summary: List a restaurant's webhooks (owner, operators), or the webhooks for all restaurants (operators)
      x-roles: [its-owner, OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{name: restaurantId, in: query, description: Leave this out to list the webhooks that receive events from all restaurants, schema: {$ref: '#/components/schemas/Id'},
        examples: {own: {value: vine}}}]
      responses:
        '200':
          description: The webhooks, oldest first.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Webhooks'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
    post:
      operationId: createWebhook
      tags: [webhooks]
      summary: Register a webhook (owners for their restaurant; operators)
      x-roles: [its-owner, OPERATOR]
      x-recent-password: true
      x-audit: [WEBHOOK_ADDED]
      description: >-
        The webhook receives events for orders that are placed from now on; see the section `webhooks`. Its URL must be public and use https, unless
        an operator has added an address exception for it. Each restaurant can have 10 webhooks, and 10 more can cover all restaurants.
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/WebhookRequest'}
            examples:
              till: {value: {restaurantId: vine, url: 'https://till.example.com/orders'}}
              fleet: {value: {url: 'https://fleet.example.com/jobs', types: [order.accepted, order.cancelled]}, x-roles: [OPERATOR]}
      responses:
        '201':
          description: The webhook and its signing secret. The secret is returned only here, and to a retry with the same idempotency key.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Webhook'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '404': {$ref: '#/components/responses/NoWebhookToRegister'}
        '409': {$ref: '#/components/responses/WebhooksFull'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/webhooks/{webhookId}':
    parameters: [{$ref: '#/components/parameters/WebhookId'}, {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    put:
      operationId: updateWebhook
      tags: [webhooks]
      summary: Enable or disable a webhook
      x-roles: [its-owner, OPERATOR]
      x-recent-password: [on!=false]
      x-audit: [WEBHOOK_TURNED_ON]
      description: Events that occur while the webhook is disabled are never sent.
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/WebhookSwitch'}
            example: {'on': true}
      responses:
        '200':
          description: The webhooks of the same restaurant, or the webhooks for all restaurants.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Webhooks'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '404': {$ref: '#/components/responses/NoSuchWebhook'}
        '409': {$ref: '#/components/responses/WebhookOff'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
    delete:
      operationId: deleteWebhook
      tags: [webhooks]
      summary: Remove a webhook
      x-roles: [its-owner, OPERATOR]
      x-recent-password: false
      x-audit: [WEBHOOK_REMOVED]
      description: The webhook's pending deliveries are not sent.
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      responses:
        '200':
          description: The remaining webhooks.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Webhooks'}}}
        '400': {$ref: '#/components/responses/BadDelete'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchWebhook'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/webhooks/{webhookId}/test':
    parameters: [{$ref: '#/components/parameters/WebhookId'}, {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: testWebhook
      tags: [webhooks]
      summary: Send the test event webhook.test to a webhook
      x-roles: [its-owner, OPERATOR]
      x-recent-password: false
      x-audit: false
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '200':
          description: The webhook's latest deliveries, including the new one.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/WebhookDeliveries'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchWebhook'}
        '409': {$ref: '#/components/responses/WebhookOff'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/webhooks/{webhookId}/deliveries':
    parameters: [{$ref: '#/components/parameters/WebhookId'}, {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listWebhookDeliveries
      tags: [webhooks]
      summary: List the last 100 deliveries of a webhook
      description: >-
        In a busy cluster, a delivery can take up to eight seconds to appear in this list.
      x-roles: [its-owner, OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      responses:
        '200':
          description: The most recently sent or attempted deliveries, newest event first.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/WebhookDeliveries'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchWebhook'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/webhooks/{webhookId}/deliveries/{deliveryId}/resend':
    parameters: [{$ref: '#/components/parameters/WebhookId'}, {name: deliveryId, in: path, required: true, schema: {$ref: '#/components/schemas/Id'}}, {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: resendWebhookDelivery
      tags: [webhooks]
      summary: Resend a webhook delivery
      x-roles: [its-owner, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: The resent delivery has the same `webhook-id`, and contains the order's current state. Its three days of retries start again.
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '200':
          description: The webhook's latest deliveries.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/WebhookDeliveries'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchWebhook'}
        '409': {$ref: '#/components/responses/WebhookOff'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/address-exceptions':
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getWebhookAllowlist
      tags: [webhooks]
      summary: List the hosts and ports that webhooks may call even if they are private or use plain http (operators)
      x-roles: [OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      responses:
        '200':
          description: The address exceptions.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/AddressExceptions'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
    put:
      operationId: setWebhookAllowlist
      tags: [webhooks]
      summary: Replace the address exceptions (operators)
      x-roles: [OPERATOR]
      x-recent-password: true
      x-audit: [SETTINGS]
      description: >-
        Every restaurant owner can then send webhooks to any path on these hosts and ports. A change applies from the next attempt of each delivery.
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/AddressExceptions'}
            example: {addresses: ['till.lan:8080']}
      responses:
        '200':
          description: The address exceptions, in normalised form.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/AddressExceptions'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}

  /v1/links:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: createOneTimeLink
      tags: [accounts]
      summary: Create a single-use link for set-up, an invitation or a password reset (operators; owners for their staff)
      x-roles: [its-owner, OPERATOR]
      x-recent-password: true
      x-audit: [INVITATION, RESET_LINK]
      description: >-
        A password reset link is valid for a day, and all other links for a week. A link expires early if its creator loses the permission to create
        it. A reset link also expires when the account's password or confirmed email address changes. A retry with the same idempotency key returns
        the same link. A link also expires when it is no longer needed: a set-up link when the cluster has its first operator, and an owner's
        invitation when its restaurant has an owner. The returned `path`, `/join#SECRET`, is a page for people; programs send the secret to `POST
        /v1/links/use`.
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LinkRequest'}
            examples:
              staff: {value: {purpose: STAFF, restaurantId: vine, job: COOK}}
              owner: {value: {purpose: OWNER}, x-roles: [OPERATOR]}
              operator: {value: {purpose: OPERATOR}, x-roles: [OPERATOR]}
              reset: {value: {purpose: RESET, account: ann}, x-roles: [OPERATOR]}
      responses:
        '201':
          description: The link. The cluster stores only a hash of the link's secret.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/IssuedLink'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '404': {$ref: '#/components/responses/NoSuchOwner'}
        '410': {$ref: '#/components/responses/LinkGone'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/access:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listAccess
      tags: [accounts]
      summary: List who and what has access to a restaurant (owner, managers, operators), or to the whole site (operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      description: >-
        Lists the entries that work now, with who granted each and when. Managers see no invitations and no webhooks. At most the newest 100
        invitations are listed, and old operator accounts are missing; `GET /v1/accounts` has all. To remove an
        entry, use the route of its kind.
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{name: restaurantId, in: query, description: 'Leave this out to list the operators, the owners who are in question, and the invitations and webhooks of the whole site',
        schema: {$ref: '#/components/schemas/Id'}, examples: {restaurant: {value: vine}}}]
      responses:
        '200':
          description: The entries.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/AccessList'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/access/kept:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: keepAccess
      tags: [accounts]
      summary: Keep entries that you have checked (owner, operators)
      x-roles: [its-owner, OPERATOR]
      x-recent-password: true
      x-audit: [ACCESS_KEPT]
      description: >-
        Clears the entries' `reasonsToCheck`. From now on, your own new password or deleted account affects them, in place of those of whoever granted
        them. Entries that need no check are skipped. An operator whose own account needs a check is refused. If all operators need one, the
        one who has served longest may keep entries, and keeps their own account with them.
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/KeepAccessRequest'}
            example: {restaurantId: vine, entries: [{kind: TABLET, id: tablet-5f0c2a9e41d7b3c88a16e0f29b7d4c31}]}
      responses:
        '200':
          description: All entries, after the change.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/AccessList'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/invitations:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listInvitations
      tags: [accounts]
      summary: List the open invitations of a restaurant's staff (owner, operators), or of owners and operators (operators)
      x-roles: [its-owner, OPERATOR]
      description: >-
        Lists the invitations that can still be used, newest first, without their secrets. Even a short page can have a `nextCursor`. Very old
        invitations are not listed; `POST /v1/links/look` returns their ids.
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{name: restaurantId, in: query, description: Leave this out to list the invitations of owners and operators, schema: {$ref: '#/components/schemas/Id'},
        examples: {staff: {value: vine}}}, {$ref: '#/components/parameters/Limit'}, {$ref: '#/components/parameters/Cursor'}]
      responses:
        '200':
          description: A page of invitations.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/LinkPage'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/invitations/{linkId}':
    parameters: [{name: linkId, in: path, required: true, description: 'The id of the link, not its secret', schema: {$ref: '#/components/schemas/Id'}},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    delete:
      operationId: withdrawInvitation
      tags: [accounts]
      summary: Withdraw an invitation (operators; owners for their staff)
      x-roles: [its-owner, OPERATOR]
      x-recent-password: false
      x-audit: [INVITATION_WITHDRAWN]
      description: >-
        After this request has succeeded, nobody can use the link. If somebody has used the link first, this request gets 410 and the person keeps
        their access. Withdrawing an invitation again changes nothing. A password reset link cannot be withdrawn.
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      responses:
        '200':
          description: The invitation is withdrawn.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/WithdrawnInvitation'}}}
        '400': {$ref: '#/components/responses/BadDelete'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '410': {$ref: '#/components/responses/LinkGone'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/links/look:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: lookUpOneTimeLink
      tags: [accounts]
      summary: Look up what a single-use link is for
      x-roles: [anybody]
      x-recent-password: false
      x-audit: false
      description: This request changes nothing. It is a POST so that the link's secret never appears in a URL.
      security: [{}, {guest: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LinkSecret'}
            example: {secret: 0123456789abcdef0123456789abcdef}
      responses:
        '200':
          description: The link's purpose and details.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Link'}}}
        '400': {$ref: '#/components/responses/BadBody'}
        '410': {$ref: '#/components/responses/LinkGone'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/links/use:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: redeemOneTimeLink
      tags: [accounts]
      summary: Redeem a single-use link
      x-roles: [any-person]
      x-recent-password: false
      x-audit: [PASSWORD_RESET]
      description: >-
        Send `name` and `password` to create an account, only `password` to reset a password, or neither to join with the account that is logged in.
        This request does not log you in, unless it resets the password of an account with a second factor: that answer has a `login`,
        so that one code is enough. If it is refused, the link stays valid.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LinkUse'}
            example: {secret: 0123456789abcdef0123456789abcdef, name: Kim Roy, password: correct horse}
      responses:
        '200':
          description: The purpose and details of the redeemed link.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Link'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/CodeNeeded'}
        '404': {$ref: '#/components/responses/NoSuchAccount'}
        '409': {$ref: '#/components/responses/CannotJoin'}
        '410': {$ref: '#/components/responses/LinkGone'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/NotAName'}
        '429': {$ref: '#/components/responses/TooManyAttempts'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/email:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getEmail
      tags: [mail]
      summary: Get your email address and its delivery status
      x-roles: [any-person]
      description: An account has its own email address, which cannot be read with a guest id.
      responses:
        '200':
          description: Your email address.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Email'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
    put:
      operationId: setEmail
      tags: [mail]
      summary: Set your email address
      x-roles: [any-person]
      x-recent-password: true
      x-audit: false
      description: Emails about your open and future orders go to this address. They contain a link that confirms the address.
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EmailEdit'}
            example: {email: ann@example.org}
      responses:
        '200':
          description: Your email address.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Email'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
    delete:
      operationId: removeEmail
      tags: [mail]
      summary: Remove your email address
      x-roles: [any-person]
      x-recent-password: false
      x-audit: false
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      responses:
        '200':
          description: You no longer have an email address on file.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Email'}}}
        '400': {$ref: '#/components/responses/BadDelete'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/email/kept:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: keepEmail
      tags: [mail]
      summary: Keep your email address after a new password or a logout everywhere
      x-roles: [account]
      x-recent-password: true
      x-audit: false
      description: Clears `reasonToCheck`, so that the address gets reset links again. Send the address that you have checked. Any other is refused.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EmailEdit'}
            example: {email: ann@example.org}
      responses:
        '200':
          description: Your email address.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Email'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/email/confirmation:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: requestEmailConfirmation
      tags: [mail]
      summary: Set your email address, and request a confirmation link
      x-roles: [any-person]
      x-recent-password: true
      x-audit: false
      description: If a sending limit blocks the email, the response contains `keptBack`.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EmailEdit'}
            example: {email: ann@example.org}
      responses:
        '200':
          description: Your email address.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Email'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '409': {$ref: '#/components/responses/MailOff'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/consent-box':
    parameters: [{$ref: '#/components/parameters/RestaurantId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getConsentBox
      tags: [mail]
      summary: Get whether the checkout asks customers to join the restaurant's mailing list
      x-roles: [anybody]
      description: >-
        Show `wording` beside a box that is not ticked.
      responses:
        '200':
          description: The setting.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/ConsentBox'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
    put:
      operationId: setConsentBox
      tags: [mail]
      summary: Turn the checkout's box for the mailing list on or off (owner, operators)
      x-roles: [its-owner, OPERATOR]
      x-recent-password: false
      x-audit: false
      description: >-
        Turning the box off leaves the list as it is.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ConsentBoxRequest'}
            example: {'on': true}
      responses:
        '200':
          description: The new setting.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/ConsentBox'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/orders/{orderId}/consent':
    parameters: [{$ref: '#/components/parameters/OrderId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    put:
      operationId: giveConsent
      tags: [mail]
      summary: Join the mailing list of an order's restaurant (customer)
      x-roles: [its-customer]
      x-recent-password: false
      x-audit: false
      description: >-
        The restaurant's box must be on. The agreement keeps the time, the order's name, and the box's wording in the language of this request. An
        order takes one agreement. Repeating it changes nothing, even after a withdrawal, and another address is refused with 422.
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EmailEdit'}
            example: {email: ann@example.org}
      responses:
        '200':
          description: The lists that you are on.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/OwnConsents'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/consents:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listOwnConsents
      tags: [mail]
      summary: List the mailing lists that you are on
      x-roles: [any-person]
      description: >-
        An account also has the agreements of the guest from which it was made.
      responses:
        '200':
          description: Your agreements, newest first.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/OwnConsents'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/consents/withdraw:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: withdrawConsent
      tags: [mail]
      summary: Take an address that you have entered off a restaurant's mailing list
      x-roles: [any-person]
      x-recent-password: false
      x-audit: false
      description: >-
        This also ends the agreements that other browsers have given for the address at this restaurant. An address that you have not entered stays.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/WithdrawalRequest'}
            example: {restaurantId: vine, email: ann@example.org}
      responses:
        '200':
          description: The lists that you are still on.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/OwnConsents'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoSession'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/consents/remove':
    parameters: [{$ref: '#/components/parameters/RestaurantId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: removeFromMailingList
      tags: [mail]
      summary: Take any address off a restaurant's mailing list (owner, operators)
      x-roles: [its-owner, OPERATOR]
      x-recent-password: false
      x-audit: false
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EmailEdit'}
            example: {email: ann@example.org}
      responses:
        '200':
          description: The address is not on the list.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Withdrawal'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/consents/export':
    parameters: [{$ref: '#/components/parameters/RestaurantId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: exportMailingList
      tags: [mail]
      summary: Export up to 200,000 customers who agreed to hear from the restaurant (owner, operators)
      x-roles: [its-owner, OPERATOR]
      x-recent-password: true
      x-audit: [CUSTOMERS_DOWNLOADED]
      description: >-
        Each address has one row, with its latest agreement, newest first. The columns are `Email`, `Name`, `Email confirmed` (yes or no), `Agreed at`
        (RFC 3339) and `Wording`. Later releases add columns only at the end. An entry is added to the audit log, so the request needs a majority of
        the replica managers.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/DecimalComma'}, {name: withdrawn, in: query, schema: {type: boolean},
        description: 'Exports the addresses that have left the list instead, with the columns `Email` and `Withdrawn at`'}]
      responses:
        '200': {$ref: '#/components/responses/CsvFile'}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '409': {$ref: '#/components/responses/ExportTooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/mail-links/order:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: getOrderOfMailLink
      tags: [mail]
      summary: Get the order that a link in an email refers to
      x-roles: [anybody]
      x-recent-password: false
      x-audit: false
      description: This request changes nothing. The link is valid for 90 days, and shows no text that the customer entered.
      security: [{}, {guest: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MailSecret'}
            example: {secret: a.b}
      responses:
        '200':
          description: The order's progress.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/OrderNews'}}}
        '400': {$ref: '#/components/responses/BadBody'}
        '410': {$ref: '#/components/responses/LinkGone'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/mail-links/confirm:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: confirmEmail
      tags: [mail]
      summary: Confirm an email address with the link from an email
      x-roles: [any-person]
      x-recent-password: false
      x-audit: false
      description: To confirm an account's address, also send the account's password. A wrong password counts as a failed login.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MailConfirmation'}
            example: {secret: a.b}
      responses:
        '200':
          description: The email address is confirmed.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/EmailConfirmed'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoSession'}
        '403': {$ref: '#/components/responses/CodeNeeded'}
        '410': {$ref: '#/components/responses/LinkGone'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyAttempts'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/mail-links/stop:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: unsubscribeFromMail
      tags: [mail]
      summary: Unsubscribe from emails or resubscribe, with the link from an email
      x-roles: [any-person]
      x-recent-password: false
      x-audit: false
      description: Password reset emails are still sent after unsubscribing.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MailStop'}
            example: {secret: a.b, stopped: true}
      responses:
        '200':
          description: Whether the address is unsubscribed.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/MailStopped'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoSession'}
        '410': {$ref: '#/components/responses/LinkGone'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/password-resets:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: requestPasswordReset
      tags: [mail]
      summary: Request a password reset email
      x-roles: [anybody]
      x-recent-password: false
      x-audit: false
      description: >-
        The link is sent only to a confirmed address, never to an operator, and is valid for an hour. An account can receive three reset emails in a
        row, and then one per hour.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ResetRequest'}
            example: {name: Ann Lee}
      responses:
        '200':
          description: The response is the same whether or not an email is sent.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/ResetAsked'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoSession'}
        '409': {$ref: '#/components/responses/MailOff'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/mails:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listSentMails
      tags: [mail]
      summary: List the delivery status of the last 100 emails (operators)
      x-roles: [OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      responses:
        '200':
          description: The emails, newest first.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Mails'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/mails/test:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: sendTestMail
      tags: [mail]
      summary: Send a test email (operators)
      x-roles: [OPERATOR]
      x-recent-password: true
      x-audit: false
      description: The recipient's address is saved as your own email address. The test email is not retried.
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EmailEdit'}
            example: {email: ann@example.org}
      responses:
        '200':
          description: The latest emails, including the new one.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Mails'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '409': {$ref: '#/components/responses/MailOff'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/office/mail-server:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getMailServer
      tags: [mail]
      summary: Get the mail server, without its password (operators)
      x-roles: [OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      responses:
        '200': {$ref: '#/components/responses/MailServer'}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
    put:
      operationId: setMailServer
      tags: [mail]
      summary: Set the mail server (operators)
      x-roles: [OPERATOR]
      x-recent-password: true
      x-audit: [SETTINGS]
      description: >-
        All replica managers use it at once. It is not contacted until an email is sent, so follow this with `POST /v1/mails/test`. Email also
        needs `publicUrl` and `mailFrom` in the settings.
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MailServerEdit'}
            example: {host: smtp.example.org, port: 587, encryption: STARTTLS, user: shop, password: correct horse}
      responses:
        '200': {$ref: '#/components/responses/MailServer'}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
    delete:
      operationId: removeMailServer
      tags: [mail]
      summary: Remove the mail server and its password (operators)
      x-roles: [OPERATOR]
      x-recent-password: false
      x-audit: [SETTINGS]
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      responses:
        '200': {$ref: '#/components/responses/MailServer'}
        '400': {$ref: '#/components/responses/BadDelete'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/office/problems:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: listProblems
      tags: [office]
      summary: List what is wrong with the shop (operators)
      x-roles: [OPERATOR]
      description: >-
        The serious problems come first. It needs no majority.
      security: [{session: []}, {clusterCredential: []}]
      responses:
        '200': {$ref: '#/components/responses/ShopProblems'}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/office/date:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getDate
      tags: [office]
      summary: Get whether the machines trust their clocks (operators)
      x-roles: [OPERATOR]
      description: >-
        After a jump of over a week, a replica manager deletes nothing by the date until an operator confirms it. It needs no majority.
      security: [{session: []}, {clusterCredential: []}]
      responses:
        '200': {$ref: '#/components/responses/Clocks'}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
    put:
      operationId: confirmDate
      tags: [office]
      summary: Confirm today's date (operators)
      x-roles: [OPERATOR]
      x-recent-password: true
      x-audit: [DATE_CONFIRMED]
      description: >-
        Every running replica manager whose clock shows this day, in any time zone, trusts its clock again. If one still doubts its clock, the
        answer is 409 and names it. The entry in the audit log needs a majority.
      security: [{session: []}, {clusterCredential: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/DateConfirmation'}
            example: {date: '2026-01-07'}
      responses:
        '200': {$ref: '#/components/responses/Clocks'}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '409': {$ref: '#/components/responses/SettingRefused'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/office/ping:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    put:
      operationId: setPing
      tags: [office]
      summary: Set the address that a healthy shop pings (operators)
      x-roles: [OPERATOR]
      x-recent-password: [url]
      x-audit: [SETTINGS]
      description: >-
        The shop sends a GET request every minute while no problem is serious. The address must be public, or one of the exceptions for webhooks.
      security: [{session: []}, {clusterCredential: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PingEdit'}
            example: {url: 'https://monitor.example.org/ping/5f1c'}
      responses:
        '200': {$ref: '#/components/responses/ShopProblems'}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '409': {$ref: '#/components/responses/SettingRefused'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/office/backups:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getBackups
      tags: [office]
      summary: Get the settings and the progress of the automatic backups (operators)
      x-roles: [OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      responses:
        '200': {$ref: '#/components/responses/Backups'}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
    put:
      operationId: setBackups
      tags: [office]
      summary: Choose where backups go (operators)
      x-roles: [OPERATOR]
      x-recent-password: true
      x-audit: [SETTINGS]
      description: >-
        The machine tries the destination first, which can take 20 seconds. The first backup and a drill follow at once.
      security: [{session: []}, {clusterCredential: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BackupEdit'}
            example: {destination: 'https://s3.example.org/my-shop', accessKeyId: shop, secret: correct horse}
      responses:
        '200': {$ref: '#/components/responses/Backups'}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '409': {$ref: '#/components/responses/SettingRefused'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/AnyRequest'}
    delete:
      operationId: declineBackups
      tags: [office]
      summary: Use only local backups (operators)
      x-roles: [OPERATOR]
      x-recent-password: true
      x-audit: [SETTINGS]
      description: >-
        Backups that were made stay at their destination, and no longer expire.
      security: [{session: []}, {clusterCredential: []}]
      responses:
        '200': {$ref: '#/components/responses/Backups'}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '409': {$ref: '#/components/responses/SettingRefused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/office/backups/kit:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: fetchEmergencyKit
      tags: [office]
      summary: Get the emergency kit, and note that it is saved (operators)
      x-roles: [OPERATOR]
      x-recent-password: true
      x-audit: [KIT_DOWNLOADED, SETTINGS]
      description: >-
        Whoever has the kit can read all backups, and so the cluster key. Each call is audited, and the other operators are told.
      security: [{session: []}, {clusterCredential: []}]
      responses:
        '200': {$ref: '#/components/responses/EmergencyKit'}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '409': {$ref: '#/components/responses/SettingRefused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/office/backups/revocation:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: revokeEmergencyKit
      tags: [office]
      summary: Revoke all emergency kits, by replacing the cluster key (operators)
      x-roles: [OPERATOR]
      x-recent-password: false
      x-audit: [KIT_REVOKED]
      description: >-
        Needs every machine. Within seconds of the response, the machines restart with the new key. All sessions, one-time
        links and the cluster's credential end then. `revocation.steps` says what is left to do. It also works in a shop without backups.
      security: [{session: []}, {clusterCredential: []}]
      responses:
        '200': {$ref: '#/components/responses/Backups'}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '409': {$ref: '#/components/responses/SettingRefused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/office/backups/drill:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: startDrill
      tags: [office]
      summary: Make a backup now, and test its restore (operators)
      x-roles: [OPERATOR]
      x-recent-password: false
      x-audit: false
      description: >-
        It has ended when `progress.drilling` is false. A failure appears in the list of problems.
      security: [{session: []}, {clusterCredential: []}]
      responses:
        '200': {$ref: '#/components/responses/Backups'}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '409': {$ref: '#/components/responses/SettingRefused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/office/stripe:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getStripeConnection
      tags: [payments]
      summary: Get the connection to Stripe, without its secrets (operators)
      x-roles: [OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      responses:
        '200': {$ref: '#/components/responses/StripeConnection'}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
    put:
      operationId: connectStripe
      tags: [payments]
      summary: Connect Stripe with a key (operators)
      x-roles: [OPERATOR]
      x-recent-password: true
      x-audit: [SETTINGS]
      description: >-
        Checks the key with Stripe, creates the webhook for `publicUrl`, and stores both secrets encrypted. A marketplace gets a second webhook,
        for its connected accounts. Webhooks that exist are kept, and those of an earlier key are deleted. The request can take 30 seconds, and is
        harmless to repeat. It does not switch `onlinePayments` on.
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/AbandonOpenPayments'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StripeKey'}
            example: {key: sk_test_example}
      responses:
        '200': {$ref: '#/components/responses/StripeConnection'}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '409': {$ref: '#/components/responses/StripeFailed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/AnyRequest'}
    delete:
      operationId: disconnectStripe
      tags: [payments]
      summary: Remove the Stripe key and its webhooks (operators)
      x-roles: [OPERATOR]
      x-recent-password: false
      x-audit: [SETTINGS]
      description: >-
        Also switches `onlinePayments` off, unless the replica manager has `--stripe-key-file`.
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/AbandonOpenPayments'}]
      responses:
        '200': {$ref: '#/components/responses/StripeConnection'}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '409': {$ref: '#/components/responses/StripeFailed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/office/stripe/test:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: testStripe
      tags: [payments]
      summary: Test the stored Stripe key, and mend its webhooks (operators)
      x-roles: [OPERATOR]
      x-recent-password: false
      x-audit: [SETTINGS]
      description: >-
        Does the same as pasting the stored key again. That creates the Checkout session that an order would, and expires it. If Stripe refuses the
        session, the response is `STRIPE_FAILED` with Stripe's words. For a marketplace's own account, which takes no payments, they are only a
        `warning`. It needs no idempotency key, and moves no money.
      security: [{session: []}, {clusterCredential: []}]
      parameters:
        - {name: account, in: query, description: The connected account in which to create the session., schema: {type: string, pattern: '^acct_\w{1,95}$'}}
      responses:
        '200': {$ref: '#/components/responses/StripeConnection'}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '409': {$ref: '#/components/responses/StripeFailed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/erasures:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: requestErasure
      tags: [privacy]
      summary: Erase your personal data, or somebody else's (operators)
      x-roles: [any-person]
      x-recent-password: [account, orderIds]
      x-audit: [ERASURE]
      description: >-
        A guest sends `{}`, and an account sends its password. An operator specifies an account or orders. The erasure waits for open orders to
        finish, and then closes the account. Amounts, dishes and VAT are kept. A second request returns the erasure that is in progress. A retry works
        even after the session has ended. Erasing an account frees its name.
      security: [{}, {guest: []}, {session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ErasureRequest'}
            examples:
              account: {value: {account: Ann Lee}, x-roles: [OPERATOR]}
      responses:
        '202':
          description: The erasure has started.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Erasure'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/CodeOrPassword'}
        '404': {$ref: '#/components/responses/NoSuchPerson'}
        '409': {$ref: '#/components/responses/ErasureBlocked'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyAttempts'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
    get:
      operationId: listErasures
      tags: [privacy]
      summary: List all erasures, most recently changed first (operators)
      x-roles: [OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/Limit'}, {$ref: '#/components/parameters/Cursor'}]
      responses:
        '200':
          description: A page of erasures.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/ErasurePage'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/erasures/{erasureId}':
    parameters: [{name: erasureId, in: path, required: true, schema: {$ref: '#/components/schemas/Id'}},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getErasure
      tags: [privacy]
      summary: Get the progress of an erasure
      x-roles: [anybody]
      description: This request needs no login, because the erasure closes the account. A session that has ended is ignored.
      security: [{}, {guest: []}, {session: []}, {clusterCredential: []}]
      responses:
        '200':
          description: The erasure.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Erasure'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoCredential'}
        '404': {$ref: '#/components/responses/NoSuchErasure'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/erasure-preview:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: previewErasure
      tags: [privacy]
      summary: Preview which account and how many orders an erasure would affect (operators)
      x-roles: [OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      description: Specify an account or orders, as for `POST /v1/erasures`.
      parameters:
        - {name: account, in: query, description: The account's name or id, schema: {$ref: '#/components/schemas/ShortText'}, examples: {account: {value: ann}}}
        - {name: orderIds, in: query, description: 'Up to 100 order ids, separated by commas', schema: {type: string}}
        - {name: wholeCustomer, in: query, schema: {type: boolean, default: false}}
      responses:
        '200':
          description: The preview. Nothing was erased.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/ErasurePreview'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchPerson'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/personal-data:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: exportPersonalData
      tags: [privacy]
      summary: Export your personal data, or somebody else's (operators)
      x-roles: [any-person]
      x-recent-password: [account, order]
      x-audit: [EXPORT]
      security: [{}, {guest: []}, {session: []}, {clusterCredential: []}]
      description: >-
        When an operator exports somebody else's data, an entry is added to the audit log (`/v1/record`), so the request needs a majority of the
        replica managers.
      parameters:
        - {name: account, in: query, description: 'Operators only: the name or id of the account to export', schema: {$ref: '#/components/schemas/ShortText'}}
        - {name: order, in: query, description: 'Operators only: export the guest, telephone customer or account that placed this order', schema: {$ref: '#/components/schemas/Id'}}
      responses:
        '200':
          description: The personal data, as a file to download.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
            Content-Disposition: {required: true, description: The name of the file, schema: {type: string}}}
          content: {application/json: {schema: {$ref: '#/components/schemas/PersonalData'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '404': {$ref: '#/components/responses/NoSuchPerson'}
        '409': {$ref: '#/components/responses/ExportTooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/privacy:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getPrivacy
      tags: [privacy]
      summary: Get how long this cluster keeps personal data, and which third parties receive it
      x-roles: [anybody]
      responses:
        '200':
          description: The cluster's privacy information.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Privacy'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/countries:
    get:
      operationId: listCountries
      tags: [operation]
      summary: List the countries from which a new cluster chooses its region
      x-roles: [anybody]
      security: [{}]
      responses:
        '200':
          description: The countries, sorted by their codes.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Countries'}
              example: {items: [{country: DE, currency: EUR, timeZones: [Europe/Berlin, Europe/Busingen], unsupported: [CERTIFIED_TILLS]}]}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/settings:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      operationId: getSettings
      tags: [operation]
      summary: Get the cluster's settings
      x-roles: [anybody]
      responses:
        '200':
          description: The settings.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Settings'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
    put:
      operationId: updateSettings
      tags: [operation]
      summary: Change the cluster's settings (operators)
      x-roles: [OPERATOR]
      x-recent-password: [business, openToCouriers!=false, publicUrl, mailFrom, retentionMonths!=0, maps]
      x-audit: [SETTINGS]
      description: Settings that are absent or null keep their value.
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SettingsEdit'}
            example: {openToCouriers: false}
      responses:
        '200':
          description: The settings after the change.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Settings'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowedOrPassword'}
        '409': {$ref: '#/components/responses/RegionFixed'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/sessions:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: logIn
      tags: [accounts]
      summary: Log in
      x-roles: [anybody]
      x-recent-password: false
      x-audit: false
      description: >-
        Returns a session that is valid for 12 hours. Within 15 minutes, each front end allows 10 failed logins per account name or email
        address, and 100 per IP address. Failures by name and by email address also count together: after 10, even the account's right password gets
        a 401, because a 429 would show whose address it is. Of the last five accounts that have confirmed one address, the password decides which
        logs in. A device that has logged in to the account before has 10 failures of its own instead, if it sends `Grapevine-Device`.
      parameters: [{$ref: '#/components/parameters/Device'}, {$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LoginRequest'}
            example: {name: Ann Lee, password: correct horse}
      responses:
        '201':
          description: The session. Send it as a bearer token.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/LoggedIn'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/WrongLogin'}
        '403': {$ref: '#/components/responses/CodeNeeded'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '429': {$ref: '#/components/responses/TooManyAttempts'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
    get:
      operationId: getSession
      tags: [accounts]
      summary: Get your identity
      description: >-
        Returns the guest id that you sent, as a header and as a renewed cookie. If you sent the guest id as a header and it belongs to the account
        that is logged in, the response removes the cookie instead.
      x-roles: [anybody]
      responses:
        '200':
          description: Your customer id, and your account if you are logged in.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Caller'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
    put:
      operationId: renewSession
      tags: [accounts]
      summary: Renew your session
      x-roles: [account, its-tablet]
      x-recent-password: false
      x-audit: false
      description: >-
        Returns the same session, valid for 12 hours from now. Logging out ends the session and all its renewals. The body is optional. If a session
        is renewed at a different front end, its open event streams still close at the original expiry time.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/Device'}, {$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        content: {application/json: {schema: {$ref: '#/components/schemas/RenewalRequest'}}}
      responses:
        '200':
          description: The session. Send it as a bearer token from now on.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/LoggedIn'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/CodeNeeded'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '429': {$ref: '#/components/responses/TooManyAttempts'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
    delete:
      operationId: logOut
      tags: [accounts]
      summary: Log out
      x-roles: [account, its-tablet]
      x-recent-password: false
      x-audit: false
      security: [{session: []}]
      responses:
        '200':
          description: The session has ended.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/LoggedOut'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/sessions/others:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: logOutEverywhere
      tags: [accounts]
      summary: Log out everywhere else
      x-roles: [account]
      x-recent-password: false
      x-audit: [LOGGED_OUT_EVERYWHERE]
      description: >-
        Does all that a change of your password does, but keeps the password. So this session ends too, and the answer has your new one. If the answer
        is lost, repeat the request with the same session, `Idempotency-Key` and body. A wrong password counts as a failed login.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}, {$ref: '#/components/parameters/Device'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LogoutEverywhere'}
            example: {password: correct horse}
      responses:
        '200':
          description: Only the session in this answer is left.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/LoggedOutEverywhere'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/CodeNeeded'}
        '404': {$ref: '#/components/responses/NoSuchAccount'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyAttempts'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/cluster:
    get:
      operationId: getCluster
      tags: [operation]
      summary: Get the state of the cluster as this front end sees it
      x-roles: [anybody]
      description: >-
        A real shop gives the whole state only to operators. Everybody else gets what is needed to find another front end, and so does an operator
        whose session cannot be checked. The demo and the playground show everything to everybody.
      security: [{}, {session: []}, {clusterCredential: []}]
      responses:
        '200':
          description: The current state.
          content: {application/json: {schema: {oneOf: [{$ref: '#/components/schemas/Cluster'}, {$ref: '#/components/schemas/PublicCluster'}]}}}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/cluster/events:
    get:
      operationId: streamCluster
      tags: [operation]
      summary: Stream the state of the cluster
      x-roles: [anybody]
      description: Sends one to five server-sent events named `frame` per second. A client that reads too slowly misses some events.
      security: [{}, {session: []}, {clusterCredential: []}]
      responses:
        '200':
          description: An event stream.
          content: {text/event-stream: {schema: {type: string, x-events: {frame: {$ref: '#/components/schemas/ClusterFrame'}}}}}
        '401': {$ref: '#/components/responses/ClusterHidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/cluster/token:
    parameters: [{$ref: '#/components/parameters/CausalToken'}]
    get:
      operationId: decodeCausalToken
      tags: [operation]
      summary: Decode your causal token
      x-roles: [anybody]
      security: [{}, {session: []}, {clusterCredential: []}]
      responses:
        '200':
          description: The updates that you have seen, and your own writes that you have not read yet.
          content: {application/json: {schema: {$ref: '#/components/schemas/PlainToken'}}}
        '400': {$ref: '#/components/responses/BadToken'}
        '401': {$ref: '#/components/responses/ClusterHidden'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/cluster/orders/{orderId}':
    parameters: [{$ref: '#/components/parameters/OrderId'}]
    get:
      operationId: getOrderReplication
      tags: [operation]
      summary: Show which replica managers have received and applied an order
      x-roles: [anybody]
      description: The response does not reveal what was ordered.
      security: [{}, {session: []}, {clusterCredential: []}]
      responses:
        '200':
          description: The replica managers that have the order.
          content: {application/json: {schema: {$ref: '#/components/schemas/OrderPlaces'}}}
        '401': {$ref: '#/components/responses/ClusterHidden'}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/cluster/steps:
    get:
      operationId: listProtocolSteps
      tags: [operation]
      summary: List the latest protocol messages and log records of each replica manager
      x-roles: [anybody]
      description: Replica managers report their steps only while a client polls this path, so the first response can be empty.
      security: [{}, {session: []}, {clusterCredential: []}]
      responses:
        '200':
          description: The steps, oldest first.
          content: {application/json: {schema: {$ref: '#/components/schemas/ClusterSteps'}}}
        '401': {$ref: '#/components/responses/ClusterHidden'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/cluster/test-orders:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      operationId: placeTestOrder
      tags: [operation]
      summary: Place a test order, which reaches no kitchen and is not counted in any takings
      x-roles: [anybody]
      x-recent-password: false
      x-audit: false
      description: >-
        The order's restaurantId is `test-order`. The order expires after ten minutes. A test order reaches no kitchen, and counts in no statistics.
        In a real shop, only operators can place one.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, additionalProperties: false}
            example: {}
      responses:
        '200':
          description: The order was already placed with this idempotency key. The body is the order's current state. If several tries
            run at the same time, all of them may get this answer.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
            Idempotent-Replayed: {$ref: '#/components/headers/Replayed'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Order'}}}
        '201':
          description: The order.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
            Location: {$ref: '#/components/headers/Location'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Order'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/cluster/replicas/{name}/status':
    parameters: [{$ref: '#/components/parameters/ReplicaName'}, {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    put:
      operationId: setReplicaStatus
      tags: [operation]
      summary: Set the status of a replica manager (operators)
      x-roles: [OPERATOR]
      x-recent-password: false
      x-audit: false
      description: >-
        With OFFLINE, the replica manager accepts no calls from front ends but still gossips. With AUTO, it sets its status according to its load.
        A front end that runs with --playground accepts this request from anyone.
      security: [{session: []}, {clusterCredential: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReplicaStatusOrder'}
            example: {status: OFFLINE}
      responses:
        '200':
          description: The new setting.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {type: object, additionalProperties: false, required: [status], properties: {status: {enum: [ACTIVE, OVERLOADED, OFFLINE, AUTO]}}}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchReplica'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/cluster/replicas/{name}/chaos':
    parameters: [{$ref: '#/components/parameters/ReplicaName'}, {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    put:
      operationId: setReplicaFaults
      tags: [operation]
      summary: Inject faults into a replica manager (operators)
      x-roles: [OPERATOR]
      x-recent-password: false
      x-audit: false
      description: >-
        The body replaces all earlier faults, so `{}` clears them. The replica manager must run with --chaos. A front end that runs with --playground
        accepts this request from anyone.
      security: [{session: []}, {clusterCredential: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Chaos'}
            example: {cut: [rm2], delayMillis: {rm3: 500}}
      responses:
        '200':
          description: The new setting.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {type: object, additionalProperties: false, required: [chaos], properties: {chaos: {$ref: '#/components/schemas/Chaos'}}}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NoChaos'}
        '404': {$ref: '#/components/responses/NoSuchReplica'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/push-key:
    get:
      operationId: getPushKey
      tags: [operation]
      summary: Get the public key for push subscriptions
      x-roles: [anybody]
      description: >-
        The key is derived from the cluster key, and changes only when the cluster key does. A subscription that was created with a different key
        receives no notifications.
      security: [{}]
      responses:
        '200':
          description: The VAPID key (RFC 8292) in base64url, as `PushManager.subscribe` expects it.
          content:
            application/json:
              schema: {type: object, required: [applicationServerKey], additionalProperties: false,
                properties: {applicationServerKey: {type: string, pattern: '^[A-Za-z0-9_-]{87}$'}}}
        default: {$ref: '#/components/responses/AnyRequest'}
  /healthz:
    get:
      operationId: getHealth
      tags: [operation]
      summary: Check whether the process is running
      x-roles: [anybody]
      security: [{}]
      responses:
        '200':
          description: The process is running.
          content: {application/json: {schema: {type: object, additionalProperties: false, required: [status], properties: {status: {const: ok}}}}}
        default: {$ref: '#/components/responses/AnyRequest'}
  /readyz:
    get:
      operationId: getReadiness
      tags: [operation]
      summary: Check whether the front end can serve requests
      x-roles: [anybody]
      description: It fails if the front end reaches no replica manager, or only ones whose disks are full, so that it would refuse orders.
      security: [{}]
      responses:
        '200':
          description: The front end is ready.
          content: {application/json: {schema: {type: object, additionalProperties: false, required: [status], properties: {status: {const: ready}}}}}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /readyz/majority:
    get:
      operationId: getMajorityReadiness
      tags: [operation]
      summary: Check whether the front end can serve requests, and hears most replica managers
      x-roles: [anybody]
      description: A load balancer can use this to prefer the front ends that are not cut off. A front end that fails it still takes orders.
      security: [{}]
      responses:
        '200':
          description: The front end is ready.
          content: {application/json: {schema: {type: object, additionalProperties: false, required: [status], properties: {status: {const: ready}}}}}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /metrics:
    get:
      operationId: getMetrics
      tags: [operation]
      summary: Get metrics for Prometheus
      x-roles: []
      description: docs/metrics.md explains each metric.
      security: [{metricsCredential: []}]
      responses:
        '200':
          description: The metrics.
          content: {text/plain: {schema: {type: string}}}
        '401': {$ref: '#/components/responses/NoCredential'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /openapi.json:
    get:
      operationId: getContract
      tags: [operation]
      summary: Get this OpenAPI document
      x-roles: [anybody]
      security: [{}]
      responses:
        '200':
          description: The OpenAPI document.
          content: {application/json: {schema: {type: object, required: [openapi, info, paths, components]}}}
        default: {$ref: '#/components/responses/AnyRequest'}
  /:
    get:
      operationId: getHomePage
      tags: [operation]
      summary: 'Get the customer page (with Accept: text/html), or links to the API'
      description: >-
        The pages for customers, kitchens and drivers are in the language of the cookie `language`, or else of Accept-Language, or else of
        the cluster's country. The languages are en, de, es, fr and nl.
      x-roles: [anybody]
      security: [{}]
      parameters: [{$ref: '#/components/parameters/IfNoneMatch'}]
      responses:
        '200':
          description: The page or the links.
          headers: {Vary: {$ref: '#/components/headers/VaryAccept'}, Cache-Control: {$ref: '#/components/headers/KeptOrNot'}, ETag: {$ref: '#/components/headers/ETagPerhaps'},
            Grapevine-Release: {$ref: '#/components/headers/Release'},
            Content-Security-Policy: {$ref: '#/components/headers/ContentPolicyPerhaps'}, Referrer-Policy: {$ref: '#/components/headers/ReferrerPolicyPerhaps'}}
          content:
            application/json: {schema: {$ref: '#/components/schemas/Welcome'}}
            text/html: {schema: {type: string}}
        '304': {$ref: '#/components/responses/SamePage'}
        '503': {$ref: '#/components/responses/PageUnavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/r/{address}':
    parameters: [{name: address, in: path, required: true, schema: {type: string}, example: vine}]
    get:
      operationId: getShopPage
      tags: [operation]
      summary: Get a restaurant's shop page, with the menu as HTML and as schema.org data
      x-roles: [anybody]
      security: [{}]
      parameters: [{$ref: '#/components/parameters/IfNoneMatch'}]
      responses:
        '200': {$ref: '#/components/responses/WholePage'}
        '301':
          description: A redirect, because the path has a former address of the shop or the restaurant's id.
          headers: {Location: {required: true, schema: {type: string, pattern: '^/r/'}}}
        '304': {$ref: '#/components/responses/SamePage'}
        '404': {$ref: '#/components/responses/WholePage'}
        '503': {$ref: '#/components/responses/PageUnavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/r/{address}/':
    parameters: [{name: address, in: path, required: true, schema: {type: string}, example: vine}]
    get:
      operationId: redirectToShopPage
      tags: [operation]
      summary: Redirect a URL with a trailing slash to the shop page
      x-roles: [anybody]
      security: [{}]
      responses:
        '200': {$ref: '#/components/responses/WholePage'}
        '301':
          description: A redirect to the shop page.
          headers: {Location: {required: true, schema: {type: string, pattern: '^/r/'}}}
        '404': {$ref: '#/components/responses/WholePage'}
        '503': {$ref: '#/components/responses/PageUnavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/r/{address}/qr.svg':
    parameters: [{name: address, in: path, required: true, schema: {type: string}, example: vine}]
    get:
      operationId: getShopQrCode
      tags: [operation]
      summary: Get a shop page's URL as a QR code
      x-roles: [anybody]
      security: [{}]
      responses:
        '200':
          description: The QR code.
          content: {image/svg+xml: {schema: {type: string}}}
        '404': {$ref: '#/components/responses/NoSuchFile'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /robots.txt:
    get:
      operationId: getRobotsTxt
      tags: [operation]
      summary: Get the rules for search engine crawlers
      x-roles: [anybody]
      security: [{}]
      responses:
        '200':
          description: The crawler rules, and the URL of the sitemap.
          content: {text/plain: {schema: {type: string}}}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /sitemap.xml:
    get:
      operationId: getSitemap
      tags: [operation]
      summary: List the shop pages for search engines
      x-roles: [anybody]
      security: [{}]
      parameters: [{name: page, in: query, schema: {type: integer, minimum: 1, maximum: 50000}}]
      responses:
        '200':
          description: The sitemap. If there are more than 500 restaurants and `page` is absent, a sitemap index.
          content: {application/xml: {schema: {type: string}}}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /kitchen: {$ref: '#/components/pathItems/Page', x-operationId: {get: getKitchenPage}}
  /courier: {$ref: '#/components/pathItems/Page', x-operationId: {get: getCourierPage}}
  /receipt: {$ref: '#/components/pathItems/Page', x-operationId: {get: getReceiptPage}}
  /mail: {$ref: '#/components/pathItems/Page', x-operationId: {get: getMailPage}}
  /privacy: {$ref: '#/components/pathItems/Page', x-operationId: {get: getPrivacyPage}}
  /join: {$ref: '#/components/pathItems/Page', x-operationId: {get: getJoinPage}}
  /office: {$ref: '#/components/pathItems/Page', x-operationId: {get: getOfficePage}}
  /cluster: {$ref: '#/components/pathItems/Page', x-operationId: {get: getClusterPage}}
  /favicon.ico:
    get:
      operationId: getFavicon
      tags: [operation]
      summary: Get the site's icon
      x-roles: [anybody]
      security: [{}]
      parameters: [{$ref: '#/components/parameters/IfNoneMatch'}]
      responses:
        '200':
          description: The icon.
          headers: {Cache-Control: {$ref: '#/components/headers/AskEachTime'}, ETag: {$ref: '#/components/headers/ETag'},
            Grapevine-Release: {$ref: '#/components/headers/Release'}}
          content: {image/svg+xml: {schema: {type: string}}}
        '304':
          description: Your cached copy is still valid.
          headers: {Cache-Control: {$ref: '#/components/headers/AskEachTime'}, ETag: {$ref: '#/components/headers/ETag'},
            Grapevine-Release: {$ref: '#/components/headers/Release'}}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/manifests/{restaurantId}':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}]
    get:
      operationId: getShopManifest
      tags: [operation]
      summary: Get the web app manifest that puts a shop on a phone's home screen
      x-roles: [anybody]
      security: [{}]
      responses:
        '200':
          description: A web app manifest.
          content: {application/manifest+json: {schema: {type: object, required: [id, name, start_url, icons]}}}
        '404': {$ref: '#/components/responses/NoSuchRestaurant'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /service-worker.js:
    get:
      operationId: getServiceWorker
      tags: [operation]
      summary: Get the service worker that shows push notifications
      x-roles: [anybody]
      security: [{}]
      parameters: [{$ref: '#/components/parameters/IfNoneMatch'}]
      responses:
        '200':
          description: The script.
          headers: {Cache-Control: {$ref: '#/components/headers/AskEachTime'}, ETag: {$ref: '#/components/headers/ETag'},
            Grapevine-Release: {$ref: '#/components/headers/Release'}}
          content: {text/javascript: {schema: {type: string}}}
        '304':
          description: Your cached copy is still valid.
          headers: {Cache-Control: {$ref: '#/components/headers/AskEachTime'}, ETag: {$ref: '#/components/headers/ETag'},
            Grapevine-Release: {$ref: '#/components/headers/Release'}}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/assets/{file}':
    parameters: [{name: file, in: path, required: true, schema: {type: string, pattern: '^[a-z0-9-]+\.[a-z]+$'}, example: grapevine.css}]
    get:
      operationId: getAsset
      tags: [operation]
      summary: Get a script, stylesheet or picture of the web pages
      x-roles: [anybody]
      security: [{}]
      parameters: [{$ref: '#/components/parameters/IfNoneMatch'}]
      responses:
        '200':
          description: The file.
          headers: {Cache-Control: {$ref: '#/components/headers/AskEachTime'}, ETag: {$ref: '#/components/headers/ETag'},
            Grapevine-Release: {$ref: '#/components/headers/Release'}}
          content:
            text/javascript: {schema: {type: string}}
            text/css: {schema: {type: string}}
            text/html: {schema: {type: string}}
            image/svg+xml: {schema: {type: string}}
        '304':
          description: Your cached copy is still valid.
          headers: {Cache-Control: {$ref: '#/components/headers/AskEachTime'}, ETag: {$ref: '#/components/headers/ETag'},
            Grapevine-Release: {$ref: '#/components/headers/Release'}}
        '404': {$ref: '#/components/responses/NoSuchFile'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/assets/{folder}/{file}':
    parameters:
      - {name: folder, in: path, required: true, schema: {type: string, pattern: '^[a-z]+$'}, example: shared}
      - {name: file, in: path, required: true, schema: {type: string, pattern: '^[a-z0-9-]+\.[a-z]+$'}, example: api.js}
    get:
      operationId: getFeatureAsset
      tags: [operation]
      summary: Get a script or stylesheet of one feature of the web pages
      description: The folder `bundles` has the files that the pages load, and their source maps. Their names change with their content.
      x-roles: [anybody]
      security: [{}]
      parameters: [{$ref: '#/components/parameters/IfNoneMatch'}]
      responses:
        '200':
          description: The file.
          headers: {Cache-Control: {$ref: '#/components/headers/KeptIfBundle'}, ETag: {$ref: '#/components/headers/ETag'},
            Grapevine-Release: {$ref: '#/components/headers/Release'}}
          content:
            text/javascript: {schema: {type: string}}
            text/css: {schema: {type: string}}
            application/json: {schema: {type: object, required: [version, sources, mappings]}}
            image/svg+xml: {schema: {type: string}}
            image/png: {schema: {type: string}}
            application/manifest+json: {schema: {type: object, required: [name, start_url, icons]}}
        '304':
          description: Your cached copy is still valid.
          headers: {Cache-Control: {$ref: '#/components/headers/KeptIfBundle'}, ETag: {$ref: '#/components/headers/ETag'},
            Grapevine-Release: {$ref: '#/components/headers/Release'}}
        '404': {$ref: '#/components/responses/NoSuchFile'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/gallery/{file}':
    parameters: [{name: file, in: path, required: true, schema: {type: string, pattern: '^[a-z0-9-]+\.[a-z]+$'}, example: index.html}]
    get:
      operationId: getGalleryPage
      tags: [operation]
      summary: Get an animated diagram of a protocol rule
      x-roles: [anybody]
      security: [{}]
      parameters: [{$ref: '#/components/parameters/IfNoneMatch'}]
      responses:
        '200':
          description: The file.
          headers: {Cache-Control: {$ref: '#/components/headers/AskEachTime'}, ETag: {$ref: '#/components/headers/ETag'},
            Grapevine-Release: {$ref: '#/components/headers/Release'},
            Content-Security-Policy: {$ref: '#/components/headers/ContentPolicy'}, Referrer-Policy: {$ref: '#/components/headers/ReferrerPolicy'}}
          content:
            text/html: {schema: {type: string}}
            text/javascript: {schema: {type: string}}
            text/css: {schema: {type: string}}
        '304': {$ref: '#/components/responses/SamePage'}
        '404': {$ref: '#/components/responses/NoSuchFile'}
        default: {$ref: '#/components/responses/AnyRequest'}
webhooks:
  event:
    post:
      summary: An order has changed
      description: >-
        Events are signed according to the Standard Webhooks specification, so its libraries can verify them. Each event is delivered at least once,
        and events can arrive in any order. `data` is the order as its kitchen sees it at the time of sending, so read the status from `data` and not
        from `type`. Ignore event types that you do not know.
      security: []
      parameters:
        - {name: webhook-id, in: header, required: true, description: "The delivery's id, which is the same in every attempt", schema: {type: string}}
        - {name: webhook-timestamp, in: header, required: true, description: 'The time of this attempt, in seconds since 1970', schema: {type: integer}}
        - {name: webhook-signature, in: header, required: true, schema: {type: string, pattern: '^v1,'}}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/WebhookEvent'}}}
      responses:
        2XX: {description: The event counts as delivered if this response arrives within 15 seconds. The response body is ignored.}
        '410': {description: This response disables the webhook.}
        default: {description: 'After any other response, the delivery is retried, with 10 attempts in about three days. `Retry-After` is honoured up to one day. Redirects are not followed.'}

components:
  securitySchemes:
    guest: {type: apiKey, in: header, name: Grapevine-Guest,
      description: Identifies a customer without an account. The id can also be sent as a cookie with the same name.}
    session: {type: http, scheme: bearer, description: "The 'session' from POST /v1/sessions. It is valid for 12 hours."}
    clusterCredential: {type: apiKey, in: header, name: Grapevine-Credential, description: 'Printed by ./grapevine credential.'}
    metricsCredential: {type: http, scheme: bearer, description: 'Printed by ./grapevine credential --metrics. The cluster''s credential works too.'}
  parameters:
    AbandonOpenPayments:
      name: abandonOpenPayments
      in: query
      description: Make the change although open payments can then be settled only in Stripe's dashboard
      schema: {type: boolean, default: false}
    CausalToken: {name: Causal-Token, in: header,
      description: 'Up to 8 causal tokens from earlier responses, separated by commas. Without this header, the cookie with the same name is used.', schema: {type: string}}
    Trace: {name: X-Grapevine-Trace, in: header,
      description: 'If true, the response has a header with the same name that lists the replica managers that were asked. A real shop sends it only to operators.', schema: {type: string}}
    IdempotencyKey: {name: Idempotency-Key, in: header, required: true,
      description: 'A unique key for this write, such as a new UUID. Send the same key with every retry.', schema: {$ref: '#/components/schemas/Key'}}
    OptionalKey: {name: Idempotency-Key, in: header,
      description: 'An optional idempotency key for this write. Without a key, a repeated request writes again.', schema: {$ref: '#/components/schemas/Key'}}
    Device: {name: Grapevine-Device, in: header, description: 'The `device` of your last login or renewal. One that is not valid is ignored.', schema: {type: string}}
    Tap: {name: Grapevine-Tap, in: header, description: 'Who has given the command on a paired tablet, and when. See the introduction.', schema: {type: string}}
    WebhookId: {name: webhookId, in: path, required: true, schema: {$ref: '#/components/schemas/Id'}}
    IfNoneMatch: {name: If-None-Match, in: header, description: The ETag of your cached copy, schema: {type: string}}
    LastEventId: {name: Last-Event-ID, in: header, description: The id of the last event you have seen, schema: {type: string}}
    RestaurantId: {name: restaurantId, in: path, required: true, schema: {$ref: '#/components/schemas/Id'}, example: vine}
    GroupId: {name: groupId, in: path, required: true, schema: {$ref: '#/components/schemas/Id'}}
    ChoiceId: {name: choiceId, in: path, required: true, schema: {$ref: '#/components/schemas/Id'}}
    ItemId: {name: itemId, in: path, required: true, schema: {$ref: '#/components/schemas/Id'}, example: chana}
    OrderId: {name: orderId, in: path, required: true, schema: {$ref: '#/components/schemas/Id'}}
    RefundId: {name: refundId, in: path, required: true, schema: {$ref: '#/components/schemas/Id'}}
    ReplicaName: {name: name, in: path, required: true, schema: {$ref: '#/components/schemas/Id'}, example: rm1}
    AccountIdOrName: {name: accountId, in: path, required: true, description: The account's id or its name, schema: {$ref: '#/components/schemas/ShortText'}}
    AccountName: {name: name, in: path, required: true, description: The account's name. Case and accents are ignored, schema: {$ref: '#/components/schemas/ShortText'}}
    Limit: {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 100, default: 20}}
    Cursor: {name: cursor, in: query, description: 'The nextCursor of the previous page', schema: {type: string, maxLength: 400}}
    Postcode: {name: postcode, in: query, required: true, schema: {type: string, maxLength: 400}, example: DH1 3LE,
      description: 'A postcode of the cluster''s country; case and spacing are ignored. Where postcodes are optional or absent, every field called postcode
        also takes and shows an area ("Rathmines"), or both ("Rathmines, D06 X285")'}
    PostcodeInPath: {name: postcode, in: path, required: true, description: A postcode of the cluster's country; case and spacing are ignored, schema: {type: string, maxLength: 400}, example: DH1 3LE}
    PostcodePrefix: {name: prefix, in: query, required: true, description: 'The start of a postcode or of the name of an area', schema: {type: string, maxLength: 100}, example: DH1}
    Cuisine: {name: cuisine, in: query, schema: {type: string, maxLength: 100}}
    Search: {name: q, in: query, description: 'Words to search for in restaurant names, cuisines, menu headings, dishes and their diets', schema: {type: string, maxLength: 100}}
    Said: {name: q, in: query,
      description: 'The search text, such as a name or number that a caller gives on the phone. Without it, everything matches', schema: {type: string, maxLength: 100}, example: ann}
    OpenNow: {name: openNow, in: query, schema: {type: boolean, default: false}}
    Sort: {name: sort, in: query, schema: {enum: [distance, rating, fee], default: distance}}
    OrdersStatus: {name: status, in: query, schema: {enum: [open, later, all], default: open},
      description: 'open: the orders that the kitchen has to see now. later: open orders that are scheduled for later, earliest first'}
    Month: {name: month, in: path, required: true, schema: {type: string, pattern: '^2[0-9]{3}-(0[1-9]|1[0-2])$'}, example: '2027-01',
      description: 'Its business days, so from 04:00 on its first day'}
    DecimalComma: {name: decimalComma, in: query, schema: {type: boolean, default: false},
      description: 'If true, a CSV file has decimal commas and semicolons between its cells, as Excel expects in Germany or the Netherlands'}
    FromDay: {name: from, in: query, schema: {type: string, format: date},
      description: The first day of the period. The default is today. A business day ends at 04:00 London time}
    ToDay: {name: to, in: query, schema: {type: string, format: date}, description: The last day of the period. The default is the first day}
    NumberPrefix: {name: prefix, in: query, schema: {type: string, maxLength: 13, default: GV-},
      description: 'The start of each day''s number, as in GV-20270111. Restaurants that share their books need different prefixes'}
    Mine: {name: mine, in: query, description: Lists only your own deliveries. Cannot be combined with restaurantId., schema: {type: boolean, default: false},
      examples: {offers: {value: false, x-roles: [approved-courier]}, own: {value: true, x-roles: [COURIER]}}}
    OfRestaurant: {name: restaurantId, in: query, schema: {type: string, maxLength: 100}}
    AroundPostcode: {name: postcode, in: query, description: The postcode at the centre of the area; case and spacing are ignored, schema: {type: string, maxLength: 400}, example: DH1 3LE}
    Districts: {name: districts, in: query,
      description: 'Lists only deliveries that are picked up in these postcode districts, longest waiting first. Up to 20 districts, such as LS6, LS7', schema: {type: string, maxLength: 400}, example: 'LS6, LS7'}
    WithinMetres: {name: withinMetres, in: query, description: The largest straight-line distance from the postcode. Requires postcode., schema: {type: integer, minimum: 100, maximum: 30000, default: 5000}}
    Watch: {name: watch, in: query, required: true, schema: {type: string, maxLength: 400},
      examples: {offers: {value: offers, x-roles: [approved-courier]}, districts: {value: 'districts:LS6', x-roles: [approved-courier]}, own: {value: 'own:vine', x-roles: [its-driver]},
        claimed: {value: claimed, x-roles: [COURIER]}, kitchen: {value: 'orders:vine', x-roles: [its-owner, its-manager, its-cook, OPERATOR]},
        inbox: {value: messages, x-roles: [account]}},
      description: 'An order or list to watch. Repeat the parameter for each one: order:ID, orders:RESTAURANT, later:RESTAURANT, offers,
        offers:POSTCODE:METRES, districts:DISTRICTS, own:RESTAURANT, claimed, messages, messages:unread or side'}
    Unread: {name: unread, in: query, description: Lists only unread messages. Cannot be combined with the parameter `with`., schema: {type: boolean, default: false}}
    With: {name: with, in: query, description: The name of the other account in the conversation, schema: {type: string, maxLength: 100}}
    NamePattern: {name: name, in: query, description: 'A name, in which * matches any text', schema: {type: string, maxLength: 100}, example: ann*}
  headers:
    CausalToken: {required: true, description: A token that records which updates you have seen. Send it with the next request., schema: {type: string, minLength: 1}}
    CausalTokenPerhaps: {description: A token that records which updates you have seen. Present only if the request reached a replica manager, schema: {type: string, minLength: 1}}
    Guest: {description: 'Your new guest id, if you did not send one', schema: {type: string, minLength: 1}}
    Cookie: {description: 'Causal-Token and Grapevine-Guest for browsers: HttpOnly, SameSite=Lax, and Secure over https', schema: {type: string, pattern: '^(Causal-Token|Grapevine-Guest)=[^;]*; Path=/; Max-Age=[0-9]+; HttpOnly; SameSite=Lax(; Secure)?$'}}
    Trace:
      description: The replica managers that were asked. Present only if the request had this header
      content: {application/json: {schema: {$ref: '#/components/schemas/Trace'}}}
    Replayed: {required: true, description: Present if the order was already placed with this idempotency key, schema: {const: 'true'}}
    Location: {required: true, schema: {type: string, pattern: '^/v1/orders/o-[a-z2-7]{26}$'}}
    DishLocation: {required: true, schema: {type: string, pattern: '^/v1/restaurants/[^/]+/menu/items/[^/]+$'}}
    RetryAfter: {required: true, description: How many seconds to wait before retrying, schema: {type: string, pattern: '^[0-9]{1,4}$'}}
    RetryAfterPerhaps: {description: How many seconds to wait before retrying after a 429, schema: {type: string, pattern: '^[0-9]{1,4}$'}}
    Upgrade: {description: Present only with status 426, schema: {const: TLS/1.2}}
    AskEachTime: {required: true, description: Caches must revalidate their copy before each use, schema: {const: no-cache}}
    KeptIfBundle: {required: true, description: 'Caches may keep a bundle, and must revalidate other files', schema: {enum: [no-cache, 'public, max-age=31536000, immutable']}}
    KeptOrNot: {required: true, description: 'Caches may store the HTML page, but not the JSON response with the links', schema: {enum: [no-cache, no-store]}}
    ETag: {required: true, schema: {type: string, pattern: '^"[0-9a-f]{32}"$'}}
    ETagPerhaps: {description: Present only if the response is an HTML page, schema: {type: string, pattern: '^"[0-9a-f]{32}"$'}}
    Release: {description: 'Identifies the set of pages, scripts and styles that this front end serves', schema: {type: string}}
    ContentPolicy: {required: true, description: 'Pages load nothing from other origins', schema: {type: string, pattern: "^default-src 'none'; script-src 'self'; .*"}}
    ContentPolicyPerhaps: {description: Present only if the response is an HTML page, schema: {type: string, pattern: "^default-src 'none'; script-src 'self'; .*"}}
    ReferrerPolicy: {required: true, schema: {const: no-referrer}}
    ReferrerPolicyPerhaps: {description: Present only if the response is an HTML page, schema: {const: no-referrer}}
    VaryAccept: {required: true, schema: {enum: [Accept, Accept-Encoding, 'Accept-Language, Cookie']}}
    Challenge: {required: true, schema: {const: Bearer}}
  responses:
    CsvFile:
      description: The file.
      headers: {Content-Disposition: {schema: {type: string}}, Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {text/csv: {schema: {type: string}}}
    Order:
      description: The order.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/json: {schema: {$ref: '#/components/schemas/Order'}}}
    WaitsForManager:
      description: The kitchen has stopped or lost the dishes, but the paid sale still counts, because no manager has allowed this. Give no money back.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/json: {schema: {$ref: '#/components/schemas/Order'}}}
    AnyRequest:
      description: Errors that any request can get. A 500 is a bug.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
        Retry-After: {$ref: '#/components/headers/RetryAfterPerhaps'}, Upgrade: {$ref: '#/components/headers/Upgrade'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [NOT_ALLOWED, BAD_REQUEST, PARAMETER_INVALID, REQUEST_TIMEOUT, URI_TOO_LONG, HTTPS_REQUIRED, TOO_MANY_REQUESTS,
        HEADERS_TOO_LARGE, INTERNAL_ERROR]}}}]}}}
    BadRead:
      description: The request is not valid.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [BAD_REQUEST, PARAMETER_INVALID, GUEST_INVALID, TOKEN_INVALID, TOKEN_EXPIRED, TOKEN_DATA_LOST]}}}]}}}
    BadToken:
      description: The causal token is not valid.
      headers: {Set-Cookie: {$ref: '#/components/headers/Cookie'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [BAD_REQUEST, PARAMETER_INVALID, TOKEN_INVALID, TOKEN_EXPIRED]}}}]}}}
    BadBody:
      description: The request is not valid.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [BAD_REQUEST, PARAMETER_INVALID, GUEST_INVALID, TOKEN_INVALID, TOKEN_EXPIRED, TOKEN_DATA_LOST, MALFORMED_JSON,
        UNKNOWN_FIELD, FIELD_INVALID]}}}]}}}
    BadWrite:
      description: The request is not valid.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [BAD_REQUEST, PARAMETER_INVALID, GUEST_INVALID, TOKEN_INVALID, TOKEN_EXPIRED, TOKEN_DATA_LOST, MALFORMED_JSON,
        UNKNOWN_FIELD, FIELD_INVALID, IDEMPOTENCY_KEY_REQUIRED, IDEMPOTENCY_KEY_INVALID]}}}]}}}
    BadPut:
      description: The request is not valid.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [BAD_REQUEST, PARAMETER_INVALID, GUEST_INVALID, TOKEN_INVALID, TOKEN_EXPIRED, TOKEN_DATA_LOST, MALFORMED_JSON,
        UNKNOWN_FIELD, FIELD_INVALID, IDEMPOTENCY_KEY_INVALID]}}}]}}}
    BadDelete:
      description: The request is not valid.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [BAD_REQUEST, PARAMETER_INVALID, GUEST_INVALID, TOKEN_INVALID, TOKEN_EXPIRED, TOKEN_DATA_LOST,
        IDEMPOTENCY_KEY_INVALID]}}}]}}}
    NoSession:
      description: The session is not valid.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
        WWW-Authenticate: {$ref: '#/components/headers/Challenge'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [SESSION_INVALID, SESSION_EXPIRED]}}}]}}}
    NoAccount:
      description: You are not logged in.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
        WWW-Authenticate: {$ref: '#/components/headers/Challenge'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [SESSION_INVALID, SESSION_EXPIRED, LOGIN_REQUIRED]}}}]}}}
    NoOperator:
      description: You are not logged in, or the credential is wrong.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
        WWW-Authenticate: {$ref: '#/components/headers/Challenge'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [SESSION_INVALID, SESSION_EXPIRED, LOGIN_REQUIRED, CREDENTIAL_REQUIRED]}}}]}}}
    ClusterHidden:
      description: A real shop shows this only to operators. The demo and the playground show it to everybody.
      headers: {WWW-Authenticate: {$ref: '#/components/headers/Challenge'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [LOGIN_REQUIRED]}}}]}}}
    NoCredential:
      description: The credential is missing or wrong.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
        WWW-Authenticate: {$ref: '#/components/headers/Challenge'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [CREDENTIAL_REQUIRED]}}}]}}}
    WrongLogin:
      description: The name or the password is wrong.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
        WWW-Authenticate: {$ref: '#/components/headers/Challenge'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [CREDENTIALS_WRONG]}}}]}}}
    NotAllowed:
      description: Your role does not allow this.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [NOT_ALLOWED, SECOND_FACTOR_REQUIRED]}}}]}}}
    NotAllowedOrPassword:
      description: Your role does not allow this, or your session needs the password again.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [NOT_ALLOWED, PASSWORD_REQUIRED, SECOND_FACTOR_REQUIRED]}}}]}}}
    CodeNeeded:
      description: The account has a second factor, and the code is missing, wrong or used. Or your role does not allow this.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [CODE_REQUIRED, CODE_WRONG, NOT_ALLOWED]}}}]}}}
    CodeOrPassword:
      description: The same as for a code, or your session needs the password again.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [CODE_REQUIRED, CODE_WRONG, NOT_ALLOWED, PASSWORD_REQUIRED]}}}]}}}
    NotApproved:
      description: Your role does not allow this, or you are not approved as a courier.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [NOT_ALLOWED, NOT_APPROVED]}}}]}}}
    NoAccountOrPassword:
      description: You are not logged in, or the password has just been changed.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
        WWW-Authenticate: {$ref: '#/components/headers/Challenge'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [SESSION_INVALID, SESSION_EXPIRED, LOGIN_REQUIRED, CREDENTIALS_WRONG]}}}]}}}
    NoSuchWebhook:
      description: No such webhook or delivery.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [WEBHOOK_UNKNOWN]}}}]}}}
    NoWebhookToRegister:
      description: No such restaurant, or the webhook that was created with this idempotency key has been removed.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [RESTAURANT_UNKNOWN, WEBHOOK_UNKNOWN]}}}]}}}
    WebhooksFull:
      description: There are 10 webhooks already.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [WEBHOOKS_FULL]}}}]}}}
    WebhookOff:
      description: The webhook is disabled, or is in a state in which it can only be removed.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [WEBHOOK_OFF]}}}]}}}
    MailOff:
      description: The operator has not enabled email.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [MAIL_OFF]}}}]}}}
    MailServer:
      description: The mail server as it is now.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/json: {schema: {$ref: '#/components/schemas/MailServer'}}}
    StripeConnection:
      description: The connection to Stripe as it is now.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/json: {schema: {$ref: '#/components/schemas/StripeConnection'}}}
    Clocks:
      description: The clocks of the replica managers that answer.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/json: {schema: {$ref: '#/components/schemas/Clocks'}}}
    ShopProblems:
      description: The problems as they are now.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/json: {schema: {$ref: '#/components/schemas/ShopProblems'}}}
    Backups:
      description: The backups as they are now.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/json: {schema: {$ref: '#/components/schemas/Backups'}}}
    EmergencyKit:
      description: The kit.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/json: {schema: {$ref: '#/components/schemas/EmergencyKit'}}}
    SettingRefused:
      description: The setting is wrong, does not work, or could not be confirmed. The detail says what to do.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [SETTING_REFUSED]}}}]}}}
    StripeFailed:
      description: Stripe has refused the key or cannot be reached, or open payments need the present key. The stored key is unchanged.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [STRIPE_FAILED, PAYMENTS_OPEN]}}}]}}}
    NoSuchPerson:
      description: No such account or order.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [ACCOUNT_UNKNOWN, ORDER_UNKNOWN]}}}]}}}
    NoSuchErasure:
      description: No such erasure.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [ERASURE_UNKNOWN]}}}]}}}
    ErasureBlocked:
      description: The account owns a restaurant that takes orders, or is the last operator.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [ERASURE_BLOCKED]}}}]}}}
    ExportTooLarge:
      description: The export would be larger than 32 MiB, or a mailing list has more than 200,000 addresses.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [EXPORT_TOO_LARGE]}}}]}}}
    StaffFull:
      description: The restaurant already has 200 staff, or the person already has 50 jobs.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [STAFF_FULL]}}}]}}}
    RegionFixed:
      description: The cluster has another region, which cannot be changed.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [REGION_FIXED]}}}]}}}
    CannotJoin:
      description: The name is taken, or the restaurant cannot have more staff.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [NAME_TAKEN, STAFF_FULL]}}}]}}}
    LinkGone:
      description: The link is unknown, used, withdrawn or expired, or is no longer needed.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [LINK_GONE]}}}]}}}
    WholePage:
      description: The page.
      headers: {Cache-Control: {$ref: '#/components/headers/AskEachTime'}, ETag: {$ref: '#/components/headers/ETag'},
        Grapevine-Release: {$ref: '#/components/headers/Release'},
        Content-Security-Policy: {$ref: '#/components/headers/ContentPolicy'}, Referrer-Policy: {$ref: '#/components/headers/ReferrerPolicy'}}
      content: {text/html: {schema: {type: string}}}
    PageUnavailable:
      description: Try again later. The body is a problem document if the front end is overloaded, and an HTML page otherwise.
      headers: {Cache-Control: {$ref: '#/components/headers/KeptOrNot'}, ETag: {$ref: '#/components/headers/ETagPerhaps'}, Retry-After: {$ref: '#/components/headers/RetryAfterPerhaps'},
        Grapevine-Release: {$ref: '#/components/headers/Release'},
        Content-Security-Policy: {$ref: '#/components/headers/ContentPolicyPerhaps'}, Referrer-Policy: {$ref: '#/components/headers/ReferrerPolicyPerhaps'}}
      content:
        text/html: {schema: {type: string}}
        application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'}, {properties: {code: {enum: [OVERLOADED]}}}]}}
    SamePage:
      description: Your cached copy is still valid.
      headers: {Cache-Control: {$ref: '#/components/headers/AskEachTime'}, ETag: {$ref: '#/components/headers/ETag'},
        Grapevine-Release: {$ref: '#/components/headers/Release'},
        Content-Security-Policy: {$ref: '#/components/headers/ContentPolicy'}, Referrer-Policy: {$ref: '#/components/headers/ReferrerPolicy'},
        Vary: {schema: {enum: [Accept, Accept-Encoding, 'Accept-Language, Cookie']}}}
    NoSuchFile:
      description: No such file.
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [NOT_FOUND]}}}]}}}
    NoSuchAccountAtStripe:
      description: No order has been paid to this Stripe account.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [NOT_FOUND]}}}]}}}
    NoSuchRestaurant:
      description: No such restaurant.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [RESTAURANT_UNKNOWN]}}}]}}}
    NoSuchRestaurantOrPostcode:
      description: No such restaurant or postcode.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [RESTAURANT_UNKNOWN, POSTCODE_UNKNOWN]}}}]}}}
    ListChanged:
      description: The list has changed. Start again without the cursor.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [CURSOR_EXPIRED]}}}]}}}
    NoSuchPostcode:
      description: No such postcode.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [POSTCODE_UNKNOWN]}}}]}}}
    NoChaos:
      description: Your role does not allow this, or the replica manager runs without --chaos.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [NOT_ALLOWED, CHAOS_OFF]}}}]}}}
    NoSuchReplica:
      description: No such replica manager.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [REPLICA_UNKNOWN]}}}]}}}
    NoSuchOrder:
      description: There is no such order, or you may not see it.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [ORDER_UNKNOWN]}}}]}}}
    NothingToWatch:
      description: No such order, restaurant or postcode.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [ORDER_UNKNOWN, RESTAURANT_UNKNOWN, POSTCODE_UNKNOWN]}}}]}}}
    NoSuchDiscrepancy:
      description: No such discrepancy, or its order is gone.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [DISCREPANCY_UNKNOWN, ORDER_UNKNOWN]}}}]}}}
    TabletRefused:
      description: Another tablet has this name, or the restaurant has too many.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [NAME_TAKEN, STAFF_FULL]}}}]}}}
    NoSuchDish:
      description: No such dish.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [RESTAURANT_UNKNOWN, ITEM_UNKNOWN]}}}]}}}
    NoSuchMenuPart:
      description: No such dish, option group or choice.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [RESTAURANT_UNKNOWN, ITEM_UNKNOWN, OPTION_UNKNOWN]}}}]}}}
    NoSuchAccount:
      description: No such account.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [ACCOUNT_UNKNOWN]}}}]}}}
    NoSuchOwner:
      description: No such restaurant or account.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [RESTAURANT_UNKNOWN, ACCOUNT_UNKNOWN]}}}]}}}
    OrderRefused:
      description: No order was placed. Use a new idempotency key to order again.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [PRICE_CHANGED, SOLD_OUT, QUARTER_FULL, VOUCHER_USED_UP, PAYMENT_METHOD_REFUSED, UNPAID_LIMIT, CUSTOMER_BLOCKED]}}}]}}}
    NobodyToBlock:
      description: The order was sold at the counter or is erased, or the restaurant's list of blocks is full.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [ILLEGAL_MOVE, BLOCKS_FULL]}}}]}}}
    NotAtDoor:
      description: The order is not awaiting payment, or the restaurant does not accept this payment method, or a limit or a block forbids it.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [ILLEGAL_MOVE, PAYMENT_METHOD_REFUSED, UNPAID_LIMIT, CUSTOMER_BLOCKED]}}}]}}}
    NotRefundable:
      description: Nothing was refunded.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [REFUND_TOO_LARGE, REFUND_CONFLICT, ORDER_CHANGED]}}}]}}}
    CashedUp:
      description: The day is already cashed up with a different count, or its till should no longer have `expectedCashPence`.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [ALREADY_CASHED_UP, TILL_CHANGED]}}}]}}}
    NoSuchRefund:
      description: There is no such order, or it has no such failed refund.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [ORDER_UNKNOWN, REFUND_UNKNOWN]}}}]}}}
    NotSigned:
      description: The request is not an event that Stripe has signed.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [BAD_REQUEST, PARAMETER_INVALID, SIGNATURE_INVALID]}}}]}}}
    PastThat:
      description: The order's status does not allow this.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [ILLEGAL_MOVE]}}}]}}}
    NotShortened:
      description: The order's status does not allow this, or its lines have moved.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [ILLEGAL_MOVE, ORDER_CHANGED]}}}]}}}
    NotAmended:
      description: The order's state does not allow this change, or a dish has just run out.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [ILLEGAL_MOVE, SOLD_OUT]}}}]}}}
    NotCorrected:
      description: The day is cashed up, or the order's state does not allow this.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [ILLEGAL_MOVE, DAY_CLOSED, ORDER_CHANGED]}}}]}}}
    TooLate:
      description: The order's status does not allow this.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [ILLEGAL_MOVE, TOO_LATE_TO_CANCEL]}}}]}}}
    ClaimLost:
      description: The order's status does not allow this, another courier has claimed the delivery, or its pay is not what was shown.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [ILLEGAL_MOVE, CLAIM_LOST, ORDER_CHANGED]}}}]}}}
    Repricing:
      description: The terms change what is owed for orders that are already sold.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [REPRICING_UNCONFIRMED]}}}]}}}
    NotCompleted:
      description: The order is not completed yet.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [NOT_COMPLETED]}}}]}}}
    NameTaken:
      description: The name is taken.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [NAME_TAKEN]}}}]}}}
    VoucherTaken:
      description: Another voucher has this code.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [VOUCHER_TAKEN]}}}]}}}
    OfferRefused:
      description: Another offer or a voucher has this code, or the restaurant has 100 offers.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [VOUCHER_TAKEN, OFFERS_FULL]}}}]}}}
    NoSuchOffer:
      description: No such restaurant or offer.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [RESTAURANT_UNKNOWN, OFFER_UNKNOWN]}}}]}}}
    NoOwnVoucher:
      description: Another voucher has this code, or the restaurant has issued too many vouchers.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [VOUCHER_TAKEN, VOUCHERS_FULL]}}}]}}}

    NoSuchReview:
      description: The restaurant has no such review.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [REVIEW_UNKNOWN]}}}]}}}

    NoSuchVoucher:
      description: No such voucher.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [VOUCHER_UNKNOWN]}}}]}}}

    MenuFull:
      description: The menu has no room for another dish, option group or heading with rules, or it would be larger than 3.5 MiB.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [MENU_FULL]}}}]}}}
    AddressesFull:
      description: The list of addresses is full (10 addresses).
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [ADDRESSES_FULL]}}}]}}}
    BadContact:
      description: The postcode is not valid, or the idempotency key was used for a different request.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [POSTCODE_INVALID, IDEMPOTENCY_KEY_REUSED]}}}]}}}
    FavouritesFull:
      description: The list of favourites is full (100 restaurants).
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [FAVOURITES_FULL]}}}]}}}
    TooLarge:
      description: 'The body is larger than the limit: 20 MiB for a menu file, 25 MiB for a photo, and otherwise 64 KiB.'
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [BODY_TOO_LARGE]}}}]}}}
    NotJson:
      description: The body is not declared as JSON.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [UNSUPPORTED_MEDIA_TYPE]}}}]}}}
    KeyReused:
      description: The idempotency key was used for a different request.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [IDEMPOTENCY_KEY_REUSED]}}}]}}}
    PhotoRefused:
      description: This file cannot be used as a photo.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [PHOTO_REFUSED]}}}]}}}
    TooManyPhotos:
      description: You sent too many requests, or the restaurant has uploaded too many photos.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
        Retry-After: {$ref: '#/components/headers/RetryAfter'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [TOO_MANY_REQUESTS, TOO_MANY_PHOTOS]}}}]}}}
    FileRefused:
      description: No menu can be read from this file, or the idempotency key was used for a different request.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [MENU_FILE_REFUSED, IDEMPOTENCY_KEY_REUSED]}}}]}}}
    EditRefused:
      description: The setting is not valid, or the idempotency key was used for a different request.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [EDIT_INVALID, IDEMPOTENCY_KEY_REUSED]}}}]}}}
    NotAPostcode:
      description: The postcode is not valid in the cluster's country.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [POSTCODE_INVALID]}}}]}}}
    NotOrderable:
      description: The basket cannot be ordered, or the idempotency key was used for a different request.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [NOT_ORDERABLE, POSTCODE_INVALID, IDEMPOTENCY_KEY_REUSED]}}}]}}}
    NotAName:
      description: The name is not valid, or the idempotency key was used for a different request.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [NAME_INVALID, IDEMPOTENCY_KEY_REUSED]}}}]}}}
    TooMany:
      description: You sent too many requests.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
        Retry-After: {$ref: '#/components/headers/RetryAfter'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [TOO_MANY_REQUESTS]}}}]}}}
    TooManyAttempts:
      description: You sent too many requests, or there were too many failed logins.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
        Retry-After: {$ref: '#/components/headers/RetryAfter'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [TOO_MANY_REQUESTS, TOO_MANY_ATTEMPTS]}}}]}}}
    Unavailable:
      description: Nothing was changed. Try again later, or at a different front end.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
        Retry-After: {$ref: '#/components/headers/RetryAfter'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [NO_REPLICA_AVAILABLE, OVERLOADED, NOT_COVERED, UPGRADE_UNDER_WAY]}}}]}}}
    UnavailableOrAwaited:
      description: Nothing was changed. PROVIDER_UNAVAILABLE means that data is being fetched from an external provider, or that the provider fails. Try again soon.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
        Retry-After: {$ref: '#/components/headers/RetryAfter'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [NO_REPLICA_AVAILABLE, OVERLOADED, NOT_COVERED, PROVIDER_UNAVAILABLE, UPGRADE_UNDER_WAY]}}}]}}}
    Undecided:
      description: Nothing was changed. Try again later, or at a different front end.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
        Retry-After: {$ref: '#/components/headers/RetryAfter'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [NO_REPLICA_AVAILABLE, OVERLOADED, NOT_COVERED, NO_MAJORITY, UPGRADE_UNDER_WAY]}}}]}}}
    Unknown:
      description: It is not known whether the request succeeded. Repeat it with the same idempotency key.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [OUTCOME_UNKNOWN]}}}]}}}
    DiskFull:
      description: Nothing was changed. The disks are full.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [INSUFFICIENT_STORAGE]}}}]}}}
  pathItems:
    Page:
      get:
        tags: [operation]
        summary: A page for browsers
        x-roles: [anybody]
        security: [{}]
        parameters: [{$ref: '#/components/parameters/IfNoneMatch'}]
        responses:
          '200':
            description: The page.
            headers: {Cache-Control: {$ref: '#/components/headers/AskEachTime'}, ETag: {$ref: '#/components/headers/ETag'},
              Grapevine-Release: {$ref: '#/components/headers/Release'},
              Content-Security-Policy: {$ref: '#/components/headers/ContentPolicy'}, Referrer-Policy: {$ref: '#/components/headers/ReferrerPolicy'}}
            content: {text/html: {schema: {type: string}}}
          '304': {$ref: '#/components/responses/SamePage'}
          '503': {$ref: '#/components/responses/PageUnavailable'}
          default: {$ref: '#/components/responses/AnyRequest'}
    CourierMove:
      parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
        {$ref: '#/components/parameters/Trace'}]
      post:
        tags: [commands]
        summary: Next step of a delivery (its courier)
        x-roles: [its-courier]
        x-recent-password: false
        x-audit: false
        description: Repeating the command returns 200 and changes nothing. The body is optional.
        parameters: [{$ref: '#/components/parameters/IdempotencyKey'}, {$ref: '#/components/parameters/Tap'}]
        requestBody:
          content: {application/json: {schema: {$ref: '#/components/schemas/NoFields'}}}
        responses:
          '200': {$ref: '#/components/responses/Order'}
          '400': {$ref: '#/components/responses/BadWrite'}
          '401': {$ref: '#/components/responses/NoSession'}
          '403': {$ref: '#/components/responses/NotAllowed'}
          '404': {$ref: '#/components/responses/NoSuchOrder'}
          '409': {$ref: '#/components/responses/PastThat'}
          '413': {$ref: '#/components/responses/TooLarge'}
          '415': {$ref: '#/components/responses/NotJson'}
          '422': {$ref: '#/components/responses/KeyReused'}
          '429': {$ref: '#/components/responses/TooMany'}
          '503': {$ref: '#/components/responses/Undecided'}
          '504': {$ref: '#/components/responses/Unknown'}
          '507': {$ref: '#/components/responses/DiskFull'}
          default: {$ref: '#/components/responses/AnyRequest'}
    Claim:
      parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
        {$ref: '#/components/parameters/Trace'}]
      post:
        tags: [scarce]
        summary: Claim a delivery (couriers)
        x-roles: [approved-courier, its-driver]
        x-recent-password: false
        x-audit: false
        description: A public courier is promised the order's `courierPay`, and earns it with the pick-up. Repeating the command returns 200 and changes nothing.
          The body is optional.
        security: [{session: []}]
        parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
        requestBody:
          content: {application/json: {schema: {$ref: '#/components/schemas/ClaimRequest'}}}
        responses:
          '200':
            description: The delivery and its courier.
            headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
              Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
            content: {application/json: {schema: {$ref: '#/components/schemas/Claim'}}}
          '400': {$ref: '#/components/responses/BadWrite'}
          '401': {$ref: '#/components/responses/NoAccount'}
          '403': {$ref: '#/components/responses/NotApproved'}
          '404': {$ref: '#/components/responses/NoSuchOrder'}
          '409': {$ref: '#/components/responses/ClaimLost'}
          '413': {$ref: '#/components/responses/TooLarge'}
          '415': {$ref: '#/components/responses/NotJson'}
          '422': {$ref: '#/components/responses/KeyReused'}
          '429': {$ref: '#/components/responses/TooMany'}
          '503': {$ref: '#/components/responses/Undecided'}
          '504': {$ref: '#/components/responses/Unknown'}
          '507': {$ref: '#/components/responses/DiskFull'}
          default: {$ref: '#/components/responses/AnyRequest'}
    Release:
      parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
        {$ref: '#/components/parameters/Trace'}]
      post:
        tags: [scarce]
        summary: Give a delivery back (couriers)
        x-roles: [approved-courier, its-driver]
        x-recent-password: false
        x-audit: false
        description: Repeating the command returns 200 and changes nothing. The body is optional.
        security: [{session: []}]
        parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
        requestBody:
          content: {application/json: {schema: {$ref: '#/components/schemas/NoFields'}}}
        responses:
          '200':
            description: The delivery and its courier.
            headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
              Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
            content: {application/json: {schema: {$ref: '#/components/schemas/Claim'}}}
          '400': {$ref: '#/components/responses/BadWrite'}
          '401': {$ref: '#/components/responses/NoAccount'}
          '403': {$ref: '#/components/responses/NotApproved'}
          '404': {$ref: '#/components/responses/NoSuchOrder'}
          '409': {$ref: '#/components/responses/ClaimLost'}
          '413': {$ref: '#/components/responses/TooLarge'}
          '415': {$ref: '#/components/responses/NotJson'}
          '422': {$ref: '#/components/responses/KeyReused'}
          '429': {$ref: '#/components/responses/TooMany'}
          '503': {$ref: '#/components/responses/Undecided'}
          '504': {$ref: '#/components/responses/Unknown'}
          '507': {$ref: '#/components/responses/DiskFull'}
          default: {$ref: '#/components/responses/AnyRequest'}
  schemas:
    # Common types. Lengths are in UTF-16 units.
    Id: {type: string, minLength: 1, maxLength: 100, description: An opaque id}
    ShortText: {type: string, maxLength: 100, description: A single line of text}
    Note: {type: string, maxLength: 500, description: 'Text that may have several lines, separated by LF'}
    Allergy: {type: [string, 'null'], maxLength: 200, description: 'An allergy or intolerance, in one line. The kitchen gets a warning, whatever the words.
      Until an upgrade is finished, it becomes the first line of `note`, or in an amendment that of the first dish''s note'}
    Text: {type: string, maxLength: 1000, description: 'Text that may have several lines, separated by LF'}
    WrittenText: {allOf: [{$ref: '#/components/schemas/Text'}, {pattern: '\S'}]}
    Key: {type: string, pattern: '^[!-~]{1,128}$'}
    Time: {type: string, format: date-time, pattern: '^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}\.[0-9]{3}Z$'}
    TimeOrNull: {anyOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]}
    Pence: {type: integer, minimum: 0}
    Currency: {type: string, pattern: '^[A-Z]{3}$', description: 'The ISO 4217 code of the amounts, which are in its minor unit'}
    SmallPence: {type: [integer, 'null'], minimum: 0, maximum: 100000000000, description: An amount in pence. Null or absent means no amount}
    NextCursor: {type: [string, 'null'], maxLength: 400, description: The cursor of the next page. Null on the last page}
    Role: {enum: [CUSTOMER, RESTAURANT, COURIER, OPERATOR]}
    Service: {enum: [DELIVERY, COLLECTION]}
    Status: {enum: [AWAITING_PAYMENT, PLACED, ACCEPTED, EXPIRED, REJECTED, CANCELLED, PREPARING, READY, OUT_FOR_DELIVERY, DELIVERY_FAILED, COMPLETED]}
    Timestamp:
      description: 'A vector timestamp: the number of updates from each replica manager. F is the number of forced updates.'
      type: object
      additionalProperties: {type: integer, minimum: 0}
    NoFields: {type: object, additionalProperties: false}

    # Restaurants.
    Restaurant:
      type: object
      additionalProperties: false
      required: [id, name, cuisines, distanceMetres, openNow, rating, reviewCount, deliveryFeePence, minimumOrderPence, etaMinutes, source, degraded]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        name: {type: string}
        cuisines: {type: array, items: {type: string}}
        distanceMetres: {type: [integer, 'null'], minimum: 0, description: Null if the distance is not known}
        openNow: {type: boolean}
        rating: {type: [number, 'null'], minimum: 1, maximum: 5, description: Null while there are no reviews}
        reviewCount: {type: integer, minimum: 0}
        deliveryFeePence: {$ref: '#/components/schemas/Pence'}
        minimumOrderPence: {$ref: '#/components/schemas/Pence'}
        etaMinutes: {type: array, minItems: 2, maxItems: 2, items: {type: integer, minimum: 0},
          description: 'The shortest and the longest estimated time. If the distance is not known, it covers only the preparation'}
        source: {enum: [catalogue, osm, own],
          description: 'own: the restaurant was created on this site. osm: it comes from OpenStreetMap, with a made-up menu and delivery terms'}
        degraded: {type: boolean, description: True if data from external providers is missing or out of date}
        fetchedAt: {type: string, format: date-time, description: 'When a real restaurant was last found in the open data'}
        opensAt: {type: string, format: date-time, description: When a closed restaurant takes orders again. Absent if that time is not known}
        services: {type: array, items: {enum: [DELIVERY, COLLECTION]}}
        shop:
          description: The restaurant's shop page. Present only in lists.
          type: object
          additionalProperties: false
          required: [address]
          properties:
            address: {type: string, description: The shop page is at /r/ADDRESS}
            colour: {$ref: '#/components/schemas/Colour'}
            logo: {$ref: '#/components/schemas/Picture'}
            cover: {$ref: '#/components/schemas/Picture'}
        paymentMethods: {$ref: '#/components/schemas/PaymentMethods',
          description: 'Absent in lists, and if the restaurant has not set its payment methods'}
        taxAdded: {const: true, description: 'Present if tax is added to the prices of the menu. Absent in lists'}
        pausedItself: {type: boolean,
          description: 'True if it takes no orders for now only because its kitchen does not answer. Otherwise absent, as in lists'}
        feeByDistance: {type: boolean,
          description: 'Whether delivery can cost more for a longer distance or in another postcode district. If so, deliveryFeePence is the lowest fee.
            Absent in lists'}
        partition:
          description: Present only while this front end cannot hear all members, and never in lists. Another front end may have the kitchen.
          type: object
          additionalProperties: false
          required: [kitchenConnected, otherFrontEnds]
          properties:
            kitchenConnected: {type: boolean, description: Whether the restaurant's kitchen has looked at its orders here in the last 30 seconds}
            otherFrontEnds: {type: array, items: {type: string}, description: The URLs of the other front ends}
        opening:
          description: 'The opening hours, in London time. Absent in lists.'
          type: object
          additionalProperties: false
          required: [line, week, dates]
          properties:
            line: {type: string, description: The weekly opening hours as one line of text}
            until: {type: string,
              description: 'When the restaurant stops taking orders, like 22:30. Absent outside the opening hours, and if it stays open for the next
                24 hours'}
            week: {type: object, description: 'The opening hours of each day, from mon to sun', additionalProperties: {$ref: '#/components/schemas/Spans'}}
            dates: {$ref: '#/components/schemas/Dates'}
        hygiene:
          description: The Food Standards Agency's hygiene rating, for real restaurants. Absent if the agency has not confirmed it for 28 days. It does not affect `rating`.
          type: object
          additionalProperties: false
          required: [value, ratedOn]
          properties: {value: {type: string, description: 'In the words of the agency: "0" to "5", Pass ...'}, ratedOn: {type: [string, 'null']}}
        hasZones: {const: true,
          description: 'Present if the restaurant has delivery zones. deliveryFeePence and minimumOrderPence are then the lowest that can apply'}
        serviceFee: {$ref: '#/components/schemas/ServiceFee',
          description: 'Present if every delivery has a service fee. Show it wherever you show deliveryFeePence'}
        hasLegalNotice: {const: true, description: 'Present if the owner has entered a legal notice. Absent in lists'}
        hasTerms: {const: true, description: 'Present if the owner has entered terms of sale. Absent in lists'}
    Colour: {type: string, pattern: '^#[0-9a-f]{6}$'}
    Picture: {type: string, pattern: '^/(photos/[0-9a-f]{64}|assets/drawings/[a-z0-9-]+\.svg)$',
      description: 'The path of a picture. To fetch a photo, append /small, /medium or /large. Only the demo has drawings instead of photos'}
    Shop:
      type: object
      additionalProperties: false
      required: [restaurantId, address, url, pictures]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        address: {type: string, description: The shop page is at /r/ADDRESS}
        url: {type: string,
          description: "The shop page's full URL. It starts with the setting publicUrl or, without that setting, with the origin of this request"}
        colour: {$ref: '#/components/schemas/Colour'}
        logo: {$ref: '#/components/schemas/Picture'}
        cover: {$ref: '#/components/schemas/Picture'}
        pictures: {type: object, description: 'The pictures of the dishes, keyed by dish id', additionalProperties: {$ref: '#/components/schemas/Picture'}}
    ShopEdit:
      description: Fields that are absent or null keep their value. An empty string removes colour, logo or cover.
      type: object
      additionalProperties: false
      properties:
        address: {type: [string, 'null'], description: 'Free text that is turned into a URL slug: "Nonna''s Pizza" becomes nonnas-pizza'}
        colour: {type: [string, 'null'], description: 'Three or six hex digits, with or without #'}
        logo: {type: [string, 'null'], description: 'The path of an uploaded photo'}
        cover: {type: [string, 'null'], description: 'The path of an uploaded photo'}
    DishPhotoEdit:
      type: object
      additionalProperties: false
      required: [picture]
      properties: {picture: {type: string, description: 'The path of an uploaded photo'}}
    DishPhoto:
      type: object
      additionalProperties: false
      required: [itemId]
      properties: {itemId: {$ref: '#/components/schemas/Id'}, picture: {$ref: '#/components/schemas/Picture'}}
    PostcodeList:
      type: object
      additionalProperties: false
      required: [items]
      properties: {items: {type: array, maxItems: 100, items: {type: string}}}
    PostcodePlace:
      type: object
      additionalProperties: false
      required: [postcode, latitude, longitude, precision, source, fetchedAt, degraded, retired, addresses]
      properties:
        postcode: {type: string}
        latitude: {type: number}
        longitude: {type: number}
        precision: {enum: [postcode, outcode], description: 'With the value outcode, the coordinates are only approximate'}
        source: {enum: [catalogue, postcodes.io, osm]}
        fetchedAt: {type: [string, 'null'], format: date-time}
        degraded: {type: boolean, description: True if data from external providers is missing or out of date}
        retired: {type: boolean, description: 'The postcode is no longer in use, but its coordinates are still correct.'}
        addresses: {type: array, maxItems: 50, items: {type: string}, description: 'Addresses at this postcode, to suggest to the user'}
        attributions: {$ref: '#/components/schemas/Attributions'}
    Attributions: {type: array, items: {type: string}, description: 'Credits that must be shown with the data. Absent if none are needed.'}
    RestaurantPage:
      type: object
      additionalProperties: false
      required: [items, nextCursor, degraded]
      properties:
        elsewhere:
          description: 'Demo only: if no restaurant delivers to the postcode, a town that has restaurants'
          type: object
          additionalProperties: false
          required: [name, postcode]
          properties: {name: {type: string}, postcode: {type: string}}
        items: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/Restaurant'}}
        nextCursor: {$ref: '#/components/schemas/NextCursor'}
        degraded: {type: boolean, description: 'True if data from external providers is missing or out of date, so the list may be incomplete'}
        attributions: {$ref: '#/components/schemas/Attributions'}
    Menu:
      type: object
      additionalProperties: false
      required: [restaurantId, demo, categories]
      properties:
        currency: {$ref: '#/components/schemas/Currency'}
        restaurantId: {$ref: '#/components/schemas/Id'}
        demo: {type: boolean, description: 'Whether the dishes are made up for the demo. If so, do not rely on their allergens.'}
        categories: {type: array, items: {$ref: '#/components/schemas/Category'}}
        taxAdded: {const: true, description: Present if tax is added to these prices}
        orderedAhead:
          description: By the id of a limited dish, the portions of orders for later days that the kitchen has not accepted. They leave `portionsLeft` when it accepts them, or when their day begins
          type: object
          additionalProperties: {type: integer, minimum: 1}
    Category:
      type: object
      additionalProperties: false
      required: [name, items]
      properties:
        name: {type: string}
        items: {type: array, items: {$ref: '#/components/schemas/Dish'}}
        availability: {$ref: '#/components/schemas/MenuAvailability'}
    Dish:
      description: The price of a dish with variants is the lowest one, and its diets and allergens are those that hold for all variants
      type: object
      additionalProperties: false
      required: [id, name, pricePence, diet, allergens, inStock, options]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        name: {type: string}
        pricePence: {$ref: '#/components/schemas/Pence'}
        diet: {type: array, items: {type: string}}
        allergens: {type: array, items: {type: string}}
        inStock: {type: boolean}
        portionsLeft: {type: integer, minimum: 0, description: 'Absent if the portions are not limited'}
        description: {type: string}
        allergensStated: {$ref: '#/components/schemas/AllergensStated'}
        backAt: {type: string, format: date-time, description: When a dish that is out of stock becomes available again}
        options: {type: array, items: {$ref: '#/components/schemas/Option'}}
        rules: {$ref: '#/components/schemas/DishRules'}
        someVariantsContain: {type: array, items: {type: string}, description: 'The allergens that some variants contain, but not all'}
        outsideHours: {type: boolean, description: True if the hours of the dish or its heading exclude the time for which the menu was read}
        number: {$ref: '#/components/schemas/DishNumber'}
    DishNumber:
      description: >-
        The dish's number, such as 18, 18a or S1. Case does not tell numbers apart. After an import or concurrent edits, two dishes can have the same
        number
      type: string
      maxLength: 8
    DishNumberRequest:
      description: >-
        A `DishNumber`, also as in "18.", "No. 18" or "#18". An empty text removes it. A new number is refused if another dish on the menu has it
      type: [string, 'null']
    KitchenName:
      description: >-
        What the cooks call the dish or choice. Only the restaurant's staff see it, and the public menu never has it. In a request, an empty text
        removes it
      type: [string, 'null']
      maxLength: 100
    Option:
      description: The customer must select from min to max choices. Each repetition of a choice counts
      type: object
      additionalProperties: false
      required: [id, name, min, max, choices]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        name: {type: string}
        min: {type: integer, minimum: 0}
        max: {type: integer, minimum: 0}
        choices: {type: array, items: {$ref: '#/components/schemas/Choice'}}
        variants: {type: boolean, description: 'True if the choices are the variants of the dish. On the menu, each has its diets and allergens in full'}
        repeatable: {type: boolean, description: True if a choice can be taken several times. A dish of a meal deal always can}
        free:
          description: >-
            How many choices cost nothing. The dearest ones are free, whatever their order in the request. Each repetition counts as one, and so does
            a choice on one half. Absent if none are free
          type: integer
          minimum: 1
        half: {$ref: '#/components/schemas/HalfPricing'}
    HalfPricing:
      description: >-
        Marks an option as one half of a dish, whose choices name other dishes. The dish costs the higher price of the chosen two, or their average,
        in the variant of the same name. Its own prices, diets and allergens are ignored. On the menu, it has the lowest price of its halves, and each
        half is an ordinary choice with `rules.halfOf`. A half asks for no options of its own
      enum: [HIGHER, AVERAGE]
    Choice:
      type: object
      additionalProperties: false
      required: [id, name, pricePence]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        name: {type: string}
        pricePence: {$ref: '#/components/schemas/Pence', description: 'Added to the price of the dish'}
        diet: {type: array, items: {type: string}, description: The diets that this choice suits. Absent if the restaurant has not stated them}
        allergens: {type: array, items: {type: string},
          description: The allergens that this choice adds to the dish. Absent if the restaurant has not stated them}
        onMenu: {type: boolean, description: False if the choice is unavailable. Only the restaurant sees unavailable choices}
        fullPrice: {$ref: '#/components/schemas/FullPrice'}
        pricesByVariant: {$ref: '#/components/schemas/PricesByVariant'}
        dish: {$ref: '#/components/schemas/DishReference'}
        soldOut: {$ref: '#/components/schemas/SoldOut'}
        rules: {$ref: '#/components/schemas/ChoiceRules'}
        kitchenName: {$ref: '#/components/schemas/KitchenName'}
        max: {type: integer, minimum: 1, description: 'How often a choice that can be repeated can be taken, on all sides together. Absent if only its option limits it'}
    ChoiceRules:
      description: How a choice is offered
      type: object
      additionalProperties: false
      properties:
        preselected: {type: boolean, description: True if a page should select the choice by default. A quote never adds it}
        notWith: {type: array, maxItems: 100, items: {type: string},
          description: 'The names of the variants that lack this choice, in any case. If a variant lacks all choices of an option, that option is not required'}
        halfOf: {$ref: '#/components/schemas/Id', description: 'On the menu, the dish that this choice is half of. Ignored in requests'}
        halfPrice:
          description: Present if the choice can go on the left or the right half alone. Not allowed for a variant, or a dish of a meal deal
          type: object
          additionalProperties: false
          required: [pricePence]
          properties:
            pricePence: {$ref: '#/components/schemas/DishPence'}
            pricesByVariant: {$ref: '#/components/schemas/PricesByVariant'}
    StockRequest:
      type: object
      additionalProperties: false
      required: [portions]
      properties:
        portions: {type: [integer, 'null'], minimum: 0, maximum: 100000, description: The number of portions left. Null means no limit}
    Stock:
      type: object
      additionalProperties: false
      required: [restaurantId, itemId, portions]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        itemId: {$ref: '#/components/schemas/Id'}
        portions: {type: [integer, 'null'], minimum: 0, maximum: 100000}

    # Settings of restaurants.
    AllergensStated: {type: boolean,
      description: 'Whether the restaurant has stated the allergens. If false, ask the restaurant: an empty list does not mean that the dish has no
        allergens'}
    NewRestaurant:
      description: A new restaurant needs a name and a location, which is a postcode or latitude and longitude. Where postcodes are optional or absent, outcodes are enough
      required: [name]
      allOf: [{$ref: '#/components/schemas/ProfileEdit'}]
    ProfileEdit:
      type: object
      additionalProperties: false
      properties:
        name: {type: [string, 'null'], maxLength: 100}
        cuisines: {type: [array, 'null'], maxItems: 10, items: {type: string, maxLength: 100}}
        description: {type: [string, 'null'], maxLength: 1000}
        address: {type: [string, 'null'], maxLength: 500}
        phone: {type: [string, 'null'], maxLength: 100}
        email: {type: [string, 'null'], maxLength: 508, description: Where customers write about their orders. It is public. It is the Reply-To of emails only if an operator owns the restaurant}
        customerPhoneOptional: {type: [boolean, 'null'],
          description: 'The checkout page requires a phone number for a delivery, unless this is true. The API never requires one'}
        postcode: {type: [string, 'null'], maxLength: 100}
        latitude: {type: [number, 'null'], minimum: -90, maximum: 90}
        longitude: {type: [number, 'null'], minimum: -180, maximum: 180}
        delivery: {type: [boolean, 'null'], description: True for a new restaurant}
        collection: {type: [boolean, 'null'], description: True for a new restaurant}
        radiusMetres: {type: [integer, 'null'], minimum: 0, maximum: 50000, description: The delivery radius. The default is 3000}
        outcodes: {type: [array, 'null'], maxItems: 200, items: {type: string},
          description: 'Postcode districts to deliver to, instead of a radius. One string may list several, like "LS1-5, ls7". Outside the UK they are
            postcodes or their beginnings ("1011-1019, 1052"), and names where postcodes are optional or absent; no radius can be measured there. For a restaurant
            without coordinates, the default is its own district.'}
        fallbackOutcodes: {type: [array, 'null'], maxItems: 200, items: {type: string},
          description: "Used with a radius: the postcode districts, besides the restaurant's own, to which it delivers when a customer's coordinates
            are unknown"}
        preparationMinutes: {type: [integer, 'null'], minimum: 0, maximum: 240, description: The default is 20}
        travelMinutes: {type: [integer, 'null'], minimum: 0, maximum: 240,
          description: 'How long a delivery usually is on the road. It applies where the distance is not known. 0 removes it'}
    Profile:
      type: object
      additionalProperties: false
      required: [restaurantId, name, cuisines, delivery, collection, radiusMetres, outcodes, preparationMinutes]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        name: {type: string}
        cuisines: {type: array, items: {type: string}}
        description: {type: string}
        address: {type: string}
        phone: {type: string}
        email: {type: string}
        customerPhoneOptional: {type: boolean, description: Absent if false}
        postcode: {type: string}
        latitude: {type: number, description: Latitude and longitude are absent if only the postcode district is known}
        longitude: {type: number}
        delivery: {type: boolean}
        collection: {type: boolean}
        radiusMetres: {type: integer}
        outcodes: {type: array, items: {type: string},
          description: 'The postcode districts that the restaurant delivers to. If the list is empty, the radius applies'}
        fallbackOutcodes: {type: array, items: {type: string}, description: Absent if there are no fallback districts}
        preparationMinutes: {type: integer}
        travelMinutes: {type: integer, description: Absent if it is not stated}
        affectedOrders: {$ref: '#/components/schemas/AffectedOrders'}
    LeftRows:
      type: array
      description: Rows of the file that were not imported as a dish
      items:
        type: object
        additionalProperties: false
        required: [row, name, reason]
        properties:
          row: {type: [integer, 'null'], description: 'The row number, as a spreadsheet shows it'}
          name: {type: [string, 'null']}
          reason: {enum: [NOT_A_DISH, NAME_MISSING, PRICE_MISSING, PRICE_UNCLEAR]}
          currency: {type: string, description: The price's currency. Present with PRICE_UNCLEAR if the price is in a foreign currency}
    FileReading:
      description: How a menu file was interpreted, and which parts of it were not imported, apart from the rows in `left`
      type: object
      additionalProperties: false
      required: [form, sheet, sheets, columns, unused, moreUnused]
      properties:
        form: {type: [string, 'null'], description: 'The product that exported the file, such as Square. Null for a hand-made list'}
        sheet: {type: [string, 'null'], description: 'The sheet that was read'}
        sheets: {type: array, items: {type: string}}
        columns:
          type: array
          description: The columns of a table, or the fields of a plain list in JSON
          items:
            type: object
            additionalProperties: false
            required: [number, letter, name, example, use, guessed]
            properties:
              number: {type: integer, minimum: 1}
              letter: {type: string}
              name: {type: [string, 'null']}
              example: {type: [string, 'null'], description: 'Its first filled cell'}
              use: {enum: [name, price, heading, description, size, diet, allergens, available, hours, services, collection, adults, number, kitchen, choices, tax, currency, options, structure, null],
                description: 'How the column was used; null if it was not used. structure means that it links rows, or marks which rows are dishes'}
              guessed: {type: boolean, description: "True if the column's use was guessed because its name is ambiguous, so the owner should check it"}
        unused:
          type: array
          maxItems: 2000
          items:
            type: object
            additionalProperties: false
            required: [kind, name, row]
            properties:
              kind: {enum: [SHEET, COLUMN, EMPTY_COLUMN, ROW, OPTION, VALUE, PART],
                description: 'OPTION is a modifier set or a choice, VALUE is the content of a cell, and PART is a part of a JSON file or web page'}
              name: {type: string}
              row: {type: [integer, 'null']}
        moreUnused: {type: integer, minimum: 0, description: How many more unused parts did not fit into the list `unused`}
        notes: {type: array, items: {type: string}, description: 'Sentences that say what the import did unasked, such as taking numbers off the names'}
    Imported:
      type: object
      additionalProperties: false
      required: [restaurantId, added, changed, removed, unchanged, left, reading]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        added: {type: integer, minimum: 0}
        changed: {type: integer, minimum: 0}
        removed: {type: integer, minimum: 0, description: 'Dishes that were taken off the menu'}
        unchanged: {type: integer, minimum: 0}
        plan: {$ref: '#/components/schemas/ImportPlan'}
        left: {$ref: '#/components/schemas/LeftRows'}
        reading: {$ref: '#/components/schemas/FileReading'}
        proposedHours: {$ref: '#/components/schemas/ProposedHours'}
    ImportPlan:
      description: What an import does to each dish. A dry run has none if the file is refused, or a dish is not valid
      type: object
      additionalProperties: false
      required: [id, dishes]
      properties:
        id: {type: string, description: Send it as `plan` to save only this plan}
        refusal: {type: string, description: 'In a dry run, why the import would be refused'}
        dishes: {type: array, items: {$ref: '#/components/schemas/PlannedDish'},
          description: 'The dishes of the file in its order, and then the others that the import affects'}
    PlannedDish:
      type: object
      additionalProperties: false
      required: [itemId, name, category, effects]
      properties:
        itemId: {$ref: '#/components/schemas/Id'}
        name: {type: string}
        category: {type: string}
        effects: {type: array, items: {enum: [NEW, CHANGED, MOVED, REORDERED, BACK_ON_SALE, WITHDRAWN, DELETED]},
          description: 'Empty if the dish stays as it is. MOVED is to another category, and REORDERED to another place in the order'}
        differences: {type: array, items: {$ref: '#/components/schemas/DishDifference'}}
        keptAllergens: {type: array, items: {$ref: '#/components/schemas/Allergen'},
          description: "The menu's allergens, if the file states none. Empty if the dish is stated to have none"}
        keptVariantAllergens: {type: object, additionalProperties: {type: array, items: {$ref: '#/components/schemas/Allergen'}},
          description: 'The same for its variants, by their names'}
    DishDifference:
      type: object
      additionalProperties: false
      required: [field]
      properties:
        part: {type: string, example: 'Size: Large', description: 'The option, its choice, or the category that has the field. Absent for the dish itself'}
        field:
          enum: [name, category, pricePence, collectionPricePence, allergens, diet, description, number, kitchenName, adultsOnly, hours, services,
            taxPercent, option, choice, min, max, free, onMenu, settings]
          description: '`option` and `choice` have the name of one that is added or removed. `settings` has no values, and stands for all else'
        before: {description: Absent if there was no value}
        after: {description: Absent if there is no value any more}
    ProposedHours:
      type: array
      description: Hours in the names of headings that have none yet. They apply only if `acceptHours` names the heading
      items:
        type: object
        additionalProperties: false
        required: [section, hours]
        properties: {section: {type: string, example: Lunch (12-2)}, hours: {type: string, example: 'Mon-Sun 12:00-14:00'}}
    FileRefusal: {enum: [PRICES_AMBIGUOUS, NO_PRICE_COLUMN, NOT_A_MENU, ENCODING_UNKNOWN, TOO_LARGE, TOO_MANY_DISHES, OTHER_CURRENCY,
      PRICES_WITHOUT_TAX, NO_SUCH_SHEET, NO_SUCH_COLUMN, NAME_COLUMN_UNCLEAR, PRICE_COLUMN_UNCLEAR, PRICES_WITH_TAX]}
    MenuFile:
      description: The dishes in a menu file, or the reason why the file was refused
      type: object
      additionalProperties: false
      properties:
        currency: {type: string, example: EUR, description: "In an export, unless the cluster has the default currency. A cluster with another currency rejects the file"}
        refused: {$ref: '#/components/schemas/FileRefusal'}
        reading: {$ref: '#/components/schemas/FileReading'}
        left: {$ref: '#/components/schemas/LeftRows'}
        proposedHours: {$ref: '#/components/schemas/ProposedHours'}
        plan: {$ref: '#/components/schemas/ImportPlan'}
        spellings:
          description: Present if the file's encoding was guessed. Show each one's words, and send the `encoding` of the right one
          type: array
          items:
            type: object
            additionalProperties: false
            required: [encoding, words]
            properties: {encoding: {type: string}, words: {type: array, maxItems: 20, items: {type: string}}}
        dishes:
          type: array
          items:
            type: object
            additionalProperties: true
            required: [section, name, description, pricePence, onMenu, diet, allergens, options]
            properties:
              section: {type: [string, 'null']}
              name: {type: string}
              description: {type: [string, 'null']}
              number: {type: string, example: 18a}
              kitchenName: {type: string}
              taxPercent: {type: number, description: "The dish's tax rate, which is set right after the menu is saved. An export never has it"}
              pricePence: {type: integer, description: The price of the cheapest size}
              onMenu: {type: boolean}
              diet: {type: array, items: {$ref: '#/components/schemas/Diet'}}
              allergens: {type: [array, 'null'], items: {$ref: '#/components/schemas/Allergen'},
                description: 'Null if the file does not state the allergens. A variant lists all of its own, which may be more'}
              options:
                type: array
                items:
                  type: object
                  additionalProperties: true
                  required: [name, min, max, choices]
                  properties:
                    kind: {enum: [VARIANTS, SHARED, HALF_HIGHER, HALF_AVERAGE]}
                    repeatable: {type: boolean}
                    free: {type: integer, minimum: 1, maximum: 30, description: How many choices cost nothing}
                    choices:
                      type: array
                      items:
                        type: object
                        additionalProperties: true
                        properties:
                          kitchenName: {type: string}
                          max: {type: integer, minimum: 1, maximum: 30, description: How often the choice can be taken}
                          pricePence: {type: integer, description: What the choice adds to the price of the dish}
                          collectionPricePence: {type: integer, description: The full price of a variant for collection}
                          pricesByVariant: {type: object, additionalProperties: {type: integer}}
                          rules: {$ref: '#/components/schemas/ChoiceRules'}
                          soldOut: {const: true}
                          part: {type: object, additionalProperties: false, required: [dish], properties: {dish: {type: string}, variant: {type: string}},
                            description: 'The dish of a meal deal, by its id in the file or by name, and the name of its variant'}
              terms:
                type: object
                additionalProperties: false
                description: >-
                  What the file does not state stays as it is. Only a dish with both `id` and `adultsOnly`, as in an export, loses what is left out
                properties:
                  hours: {type: string}
                  services: {type: array, items: {enum: [DELIVERY, COLLECTION]}}
                  collectionPricePence: {type: integer}
                  adultsOnly: {type: boolean}
                  soldOut: {const: true, description: An export never has it}
                  sectionHours: {type: string}
                  sectionServices: {type: array, items: {enum: [DELIVERY, COLLECTION]}}
    ListedRequest: {type: object, additionalProperties: false, required: [listed], properties: {listed: {type: boolean}}}
    Listed:
      type: object
      additionalProperties: false
      required: [restaurantId, listed]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        listed: {type: boolean}
        affectedOrders: {$ref: '#/components/schemas/AffectedOrders'}
    AffectedOrders:
      type: array
      description: >-
        Present only in the response to a change: the open orders that the new setting would refuse, earliest first. They stay open unless the owner
        rejects them. If there are more than 20,000 open orders, only the 20,000 that are due last are checked
      items:
        type: object
        additionalProperties: false
        required: [id, number, wantedAt]
        properties:
          id: {$ref: '#/components/schemas/Id'}
          number: {$ref: '#/components/schemas/OrderNumber'}
          wantedAt: {$ref: '#/components/schemas/TimeOrNull'}
    DishOptions:
      type: [array, 'null']
      maxItems: 20
      description: Replaces all options that belong to the dish alone. Missing ids are derived from the names.
      items: {$ref: '#/components/schemas/OptionRequest'}
    OptionRequest:
      description: >-
        If an option or choice has the id of an existing one, an absent `variants`, `repeatable`, `half`, `free`, `pricesByVariant`, `dish`, `rules` or
        `kitchenName` keeps its value. So do the `max` of a choice, and the collection price of a variant without `fullPrice`.
      type: object
      additionalProperties: false
      required: [name, choices]
      properties:
        id: {type: [string, 'null'], maxLength: 100}
        name: {$ref: '#/components/schemas/ShortText'}
        min: {type: [integer, 'null'], minimum: 0, description: 'The fewest choices that a customer must select. The default is 0, or 1 for variants'}
        max: {type: [integer, 'null'], minimum: 1, description: 'The most choices that a customer may select. The default is all, or 1 for variants'}
        variants: {type: [boolean, 'null'], description: 'True if the choices are the variants of the dish. Allowed for one option of a dish, and not for a shared group'}
        repeatable: {type: [boolean, 'null'], description: 'True if a choice can be taken several times. The default of `max` is then at least 30'}
        half: {anyOf: [{$ref: '#/components/schemas/HalfPricing'}, {type: 'null'}], description: 'Not allowed for a shared group'}
        free: {type: [integer, 'null'], minimum: 0, maximum: 30, description: 'How many choices cost nothing; 0 for none. Not allowed for variants or a half'}
        choices:
          type: array
          minItems: 1
          maxItems: 100
          items:
            type: object
            additionalProperties: false
            required: [name]
            properties:
              id: {type: [string, 'null'], maxLength: 100}
              name: {$ref: '#/components/schemas/ShortText'}
              pricePence: {$ref: '#/components/schemas/DishPenceOrNull', description: Added to the price of the dish. Ignored for a variant that has `fullPrice`}
              diet: {type: [array, 'null'], items: {$ref: '#/components/schemas/Diet'}}
              allergens: {type: [array, 'null'], items: {$ref: '#/components/schemas/Allergen'}}
              onMenu: {type: [boolean, 'null']}
              fullPrice: {anyOf: [{$ref: '#/components/schemas/FullPrice'}, {type: 'null'}]}
              pricesByVariant: {anyOf: [{$ref: '#/components/schemas/PricesByVariant'}, {type: 'null'}]}
              dish: {anyOf: [{$ref: '#/components/schemas/DishReference'}, {type: 'null'}]}
              rules: {anyOf: [{$ref: '#/components/schemas/ChoiceRules'}, {type: 'null'}], description: 'Send `{}` to remove them'}
              kitchenName: {$ref: '#/components/schemas/KitchenName'}
              max: {type: [integer, 'null'], minimum: 0, maximum: 30, description: 'How often the choice can be taken; 0 removes the limit'}
              soldOut: {$ref: '#/components/schemas/SoldOut', description: 'Ignored, so that you can send back what you have read'}
    FullPrice:
      description: What the dish costs as this variant
      type: object
      additionalProperties: false
      required: [pricePence]
      properties:
        pricePence: {$ref: '#/components/schemas/Pence'}
        collectionPricePence: {type: [integer, 'null'], minimum: 0, description: Absent if collection costs the same}
    PricesByVariant:
      description: The price of the choice with a variant, by the variant's name in any case. With other variants, `pricePence` applies
      type: object
      maxProperties: 100
      additionalProperties: {$ref: '#/components/schemas/DishPence'}
    DishReference:
      description: >-
        The dish of the menu that a choice of a meal deal stands for. It cannot be a deal itself. The choice has that dish's stock, hours, services,
        allergens, diets, age limit and VAT rate, and a basket can repeat it. Customers do not see the choice while the dish is off the menu.
        The dish's own options are not copied: look the dish up, and send its choices as `BasketLine` describes. A choice that is named like its dish, as
        in "Cola" or "Cola (Large)", follows when the dish or the variant is renamed with `updateDish`
      type: object
      additionalProperties: false
      required: [itemId]
      properties:
        itemId: {$ref: '#/components/schemas/Id'}
        variantId: {type: [string, 'null'], maxLength: 100, description: The id of one of that dish's variants. Required if it has any}
    SoldOut:
      description: Present while a choice is sold out
      type: object
      additionalProperties: false
      properties:
        backAt: {type: string, format: date-time, description: When the choice becomes available again}
    MenuAvailability:
      description: When, and for which services, a dish can be ordered. The time that counts is the order's `wantedAt`, or else the time of ordering
      type: object
      additionalProperties: false
      properties:
        hours: {type: object, additionalProperties: {$ref: '#/components/schemas/Spans'},
          description: 'By day, from mon to sun, in London time. Absent if only the opening hours apply'}
        line: {type: string, description: 'The hours as one line of text, which can be sent back as `hours`'}
        services: {type: array, items: {enum: [DELIVERY, COLLECTION]}, description: Absent for all services}
    MenuAvailabilityRequest:
      type: [object, 'null']
      additionalProperties: false
      properties:
        hours: {type: [object, string, 'null'], additionalProperties: true,
          description: "Written like a restaurant's opening hours, such as 'Mon-Fri 12-2', or as only days or only times. Absent or empty if only the opening hours apply"}
        line: {type: [string, 'null'], description: 'Ignored, so that you can send back what you have read'}
        services: {type: [array, 'null'], items: {enum: [DELIVERY, COLLECTION]}, description: Absent or empty for all services}
    DishRules:
      type: object
      additionalProperties: false
      properties:
        availability: {$ref: '#/components/schemas/MenuAvailability', description: Applies in addition to that of the heading}
        collectionPricePence: {$ref: '#/components/schemas/Pence', description: 'The price for collection. For a dish with variants, the lowest one'}
        adultsOnly: {type: boolean}
    DishRulesRequest:
      description: Replaces all rules of the dish. An empty object removes them
      type: [object, 'null']
      additionalProperties: false
      properties:
        availability: {$ref: '#/components/schemas/MenuAvailabilityRequest'}
        collectionPricePence: {$ref: '#/components/schemas/DishPenceOrNull', description: A dish with variants states it for each variant instead}
        adultsOnly: {type: [boolean, 'null']}
    OptionGroupIds: {type: [array, 'null'], maxItems: 20, items: {$ref: '#/components/schemas/Id'},
      description: The shared option groups of the dish. Customers see them after its own options}
    OptionGroups:
      type: object
      additionalProperties: false
      required: [restaurantId, items]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        items: {type: array, items: {$ref: '#/components/schemas/Option'}}
    ArrangementRequest:
      type: object
      additionalProperties: false
      required: [headings]
      properties:
        headings:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [name, itemIds]
            properties:
              name: {$ref: '#/components/schemas/ShortText'}
              itemIds: {type: array, minItems: 1, items: {$ref: '#/components/schemas/Id'}, description: Dishes that are under one heading now}
    HeadingRequest:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {$ref: '#/components/schemas/ShortText'}
        availability: {$ref: '#/components/schemas/MenuAvailabilityRequest'}
    HeadingRules:
      type: object
      additionalProperties: false
      required: [name, availability]
      properties:
        name: {type: string}
        availability: {$ref: '#/components/schemas/MenuAvailability'}
    Headings:
      type: object
      additionalProperties: false
      required: [restaurantId, items]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        items: {type: array, items: {$ref: '#/components/schemas/HeadingRules'}}
    Diet: {enum: [vegetarian, vegan, halal, kosher]}
    Allergen:
      description: >-
        A cluster accepts the allergens of its country. Most countries have the first 14. Australia lacks celery and mustard, and Canada celery and lupin.
        The USA has crustaceans, eggs, fish, milk, nuts, peanuts, sesame, soya and wheat. Japan has eggs, milk, peanuts and the last six.
      enum: [celery, gluten, crustaceans, eggs, fish, lupin, milk, molluscs, mustard, nuts, peanuts, sesame, soya, sulphites,
        buckwheat, cashews, crab, shrimp, walnuts, wheat]
    DishPence: {type: integer, minimum: 0, maximum: 1000000000}
    DishPenceOrNull: {type: [integer, 'null'], minimum: 0, maximum: 1000000000}
    NewDish:
      type: object
      additionalProperties: false
      required: [category, name]
      description: A dish needs `pricePence` unless each of its variants has a `fullPrice`
      properties:
        category: {$ref: '#/components/schemas/ShortText', minLength: 1}
        name: {$ref: '#/components/schemas/ShortText', minLength: 1}
        pricePence: {$ref: '#/components/schemas/DishPence'}
        diet: {type: [array, 'null'], maxItems: 20, items: {$ref: '#/components/schemas/Diet'}}
        allergens: {type: [array, 'null'], maxItems: 20, items: {$ref: '#/components/schemas/Allergen'}}
        onMenu: {type: [boolean, 'null'], default: true}
        description: {type: [string, 'null'], maxLength: 1000}
        allergensStated: {type: [boolean, 'null'],
          description: True together with an empty list states that the dish contains none of the allergens on its country's list}
        options: {$ref: '#/components/schemas/DishOptions'}
        optionGroupIds: {$ref: '#/components/schemas/OptionGroupIds'}
        rules: {$ref: '#/components/schemas/DishRulesRequest'}
        number: {$ref: '#/components/schemas/DishNumberRequest'}
        kitchenName: {$ref: '#/components/schemas/KitchenName'}
        taxesLike: {$ref: '#/components/schemas/TaxesLike'}
        taxPercent: {$ref: '#/components/schemas/DishTaxPercent'}
    DishEdit:
      description: Fields that are absent or null keep their value
      type: object
      additionalProperties: false
      properties:
        category: {anyOf: [{$ref: '#/components/schemas/ShortText'}, {type: 'null'}]}
        name: {anyOf: [{$ref: '#/components/schemas/ShortText'}, {type: 'null'}]}
        pricePence: {$ref: '#/components/schemas/DishPenceOrNull'}
        diet: {type: [array, 'null'], maxItems: 20, items: {$ref: '#/components/schemas/Diet'}}
        allergens: {type: [array, 'null'], maxItems: 20, items: {$ref: '#/components/schemas/Allergen'}}
        onMenu: {type: [boolean, 'null']}
        description: {type: [string, 'null'], maxLength: 1000}
        allergensStated: {type: [boolean, 'null'],
          description: True together with an empty list states that the dish contains none of the allergens on its country's list}
        options: {$ref: '#/components/schemas/DishOptions'}
        optionGroupIds: {$ref: '#/components/schemas/OptionGroupIds'}
        rules: {$ref: '#/components/schemas/DishRulesRequest'}
        number: {$ref: '#/components/schemas/DishNumberRequest'}
        kitchenName: {$ref: '#/components/schemas/KitchenName'}
        taxesLike: {$ref: '#/components/schemas/TaxesLike'}
        taxPercent: {$ref: '#/components/schemas/DishTaxPercent'}
    TaxesLike:
      type: [string, 'null']
      description: The id of a dish whose tax rates this one gets, including those at a table and those entered ahead. They are copied once. Without this
        field and `taxPercent`, a new dish gets the rates that its category or the whole menu shares. If they differ, or if this field is an empty
        string, a dish without a rate is off sale; see `needsTaxRate`.
    DishTaxPercent:
      description: The dish's tax rate from now on, instead of `taxesLike`
      anyOf: [{$ref: '#/components/schemas/VatPercent'}, {type: 'null'}]
    KitchenDish:
      type: object
      additionalProperties: false
      required: [id, category, name, pricePence, diet, allergens, onMenu, inStock, options]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        category: {type: string}
        name: {type: string}
        pricePence: {$ref: '#/components/schemas/Pence'}
        diet: {type: array, items: {type: string}}
        allergens: {type: array, items: {type: string}}
        onMenu: {type: boolean}
        description: {type: string}
        allergensStated: {$ref: '#/components/schemas/AllergensStated'}
        backAt: {type: string, format: date-time}
        inStock: {type: boolean}
        options: {type: array, items: {$ref: '#/components/schemas/Option'}, description: Without the shared option groups}
        needsTaxRate: {const: true, description: 'Present while the dish is off sale, because it has no tax rate. Answers about stock leave it out'}
        choicesNeedingTaxRate: {type: array, items: {type: string}, description: 'The ids of its choices that are off sale, until `setVat` names them'}
        optionGroupIds: {$ref: '#/components/schemas/OptionGroupIds'}
        rules: {$ref: '#/components/schemas/DishRules'}
        number: {$ref: '#/components/schemas/DishNumber'}
        kitchenName: {$ref: '#/components/schemas/KitchenName'}
    KitchenDishes:
      type: object
      additionalProperties: false
      required: [restaurantId, items, added, addedMax]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        items: {type: array, items: {$ref: '#/components/schemas/KitchenDish'}}
        added: {type: integer, minimum: 0, description: How many dishes the restaurant has added so far}
        addedMax: {type: integer, minimum: 0, description: How many dishes can be added to any menu. A small menu has room for more}
        roomLeft: {type: integer, minimum: 0, description: How many more dishes can be added to this menu}
        optionGroups: {type: array, items: {$ref: '#/components/schemas/Option'}}
        headings: {type: array, items: {$ref: '#/components/schemas/HeadingRules'}, description: The headings that have rules}
    Availability:
      type: object
      additionalProperties: false
      required: [inStock]
      properties:
        inStock: {type: boolean}
        until: {$ref: '#/components/schemas/Until'}
    Until:
      description: A time at most 31 days ahead, or TOMORROW for the first opening of the next day
      anyOf: [{type: string, format: date-time}, {enum: [TOMORROW, null]}]
    Spans:
      type: array
      maxItems: 6
      items: {type: array, minItems: 2, maxItems: 2, items: {type: string, pattern: '^([01][0-9]|2[0-3]):[0-5][0-9]$'}}
      description: Opening periods, each with a start and an end. An end before the start is on the next day.
    HoursRequest:
      type: object
      additionalProperties: false
      required: [hours]
      properties:
        hours:
          type: [object, string]
          minProperties: 1
          maxLength: 1000
          description: >-
            The opening hours of the whole week, in London time. The restaurant is closed on days that are absent. Days and times can also be written
            informally, as in {'Mon-Fri': '9-5'}, or as one line: 'Mon-Fri 12-2, 5-10; Sat 12-11'.
          additionalProperties:
            anyOf:
              - {type: string}
              - {type: array, maxItems: 6, items: {type: array, minItems: 2, maxItems: 2, items: {type: string}}}
        dates:
          type: [object, 'null']
          maxProperties: 100
          description: >-
            Dates with special opening hours, like 2026-12-25. An empty list means closed on that date. If this field is absent, the special dates do
            not change.
          additionalProperties:
            anyOf:
              - {type: string}
              - {type: array, maxItems: 6, items: {type: array, minItems: 2, maxItems: 2, items: {type: string}}}
        lastOrdersMinutes: {type: [integer, 'null'], minimum: 0, maximum: 240,
          description: How many minutes before closing the restaurant stops taking orders}
    Dates:
      type: object
      description: Dates with special opening hours, like 2026-12-25. An empty list means closed on that date.
      additionalProperties: {$ref: '#/components/schemas/Spans'}
    Hours:
      type: object
      additionalProperties: false
      required: [restaurantId, hours]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        line: {type: string, description: 'The weekly opening hours as one line of text, which can be sent back as `hours`'}
        dates: {$ref: '#/components/schemas/Dates'}
        lastOrdersMinutes: {type: [integer, 'null']}
        affectedOrders: {$ref: '#/components/schemas/AffectedOrders'}
        hours:
          type: object
          additionalProperties: false
          required: [mon, tue, wed, thu, fri, sat, sun]
          properties:
            mon: {$ref: '#/components/schemas/Spans'}
            tue: {$ref: '#/components/schemas/Spans'}
            wed: {$ref: '#/components/schemas/Spans'}
            thu: {$ref: '#/components/schemas/Spans'}
            fri: {$ref: '#/components/schemas/Spans'}
            sat: {$ref: '#/components/schemas/Spans'}
            sun: {$ref: '#/components/schemas/Spans'}
    HoursReading:
      type: object
      additionalProperties: false
      required: [hours, issue]
      properties:
        hours: {type: [object, 'null'], description: 'The opening hours of each day, from mon to sun. Null if the line cannot be parsed', additionalProperties: {$ref: '#/components/schemas/Spans'}}
        issue: {type: [string, 'null'], description: 'Why the line cannot be parsed, in words for the person who typed it'}

    PauseRequest:
      type: object
      additionalProperties: false
      required: [until]
      properties:
        until: {$ref: '#/components/schemas/Until'}
    Pause:
      type: object
      additionalProperties: false
      required: [restaurantId, until]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        until: {$ref: '#/components/schemas/TimeOrNull'}
        affectedOrders: {$ref: '#/components/schemas/AffectedOrders'}
    Position:
      type: object
      additionalProperties: false
      required: [latitude, longitude]
      properties: {latitude: {type: number, minimum: -90, maximum: 90}, longitude: {type: number, minimum: -180, maximum: 180}}
    AddressLookup:
      type: object
      additionalProperties: false
      required: [outcome]
      properties:
        outcome: {enum: [HOUSE, STREET, NOT_FOUND, UNAVAILABLE],
          description: 'STREET: the position is somewhere on the street. UNAVAILABLE: the geocoder is off, or has not answered'}
        position: {$ref: '#/components/schemas/Position', description: 'From OpenStreetMap, so credit its contributors where you show it'}
        signature: {type: string, maxLength: 100, description: 'Valid for a day, for this address at this restaurant. An order''s lookup counts only with it'}
    NamedZone:
      type: object
      additionalProperties: false
      description: Names one of the restaurant's delivery zones. Two can have the same name, so the fee tells them apart.
      required: [name, feePence]
      properties:
        name: {type: string, minLength: 1, maxLength: 100}
        feePence: {$ref: '#/components/schemas/Pence', description: 'The zone''s own fee, before lower fees for large orders'}
    AddressCheck:
      type: object
      additionalProperties: false
      description: Where a delivery would go, and the marks that its order would get in `deliverTo`.
      properties:
        position: {$ref: '#/components/schemas/Position', description: 'The pin, or else the house that was found'}
        zone: {$ref: '#/components/schemas/NamedZone', description: The zone that sets the fee}
        metresFromAddress: {type: integer}
        unlocated: {enum: [NO_PIN, NOT_LOOKED_UP, NOT_FOUND]}
        atAddress: {$ref: '#/components/schemas/AtAddress'}
        unverified: {const: true}
    AtAddress:
      type: object
      additionalProperties: false
      description: What the address gives without the pin.
      required: [served]
      properties:
        served: {type: boolean, description: False if it is outside all zones}
        zone: {type: string}
        feePence: {$ref: '#/components/schemas/Pence'}
    MapServices:
      type: object
      additionalProperties: false
      description: A service whose address is empty or absent is off.
      properties:
        tileUrl: {type: string, maxLength: 500, description: 'With {z}, {x} and {y} in it. The server must allow requests from other origins (CORS). A new address with http is refused for OpenStreetMap, and for a site with https unless the host is loopback'}
        tileCredit: {type: string, maxLength: 500, description: 'The text that maps show. Required with tileUrl'}
        geocoderUrl: {type: string, maxLength: 500, description: 'The base URL of a Photon server'}
    DeliveryZones:
      type: object
      additionalProperties: false
      required: [zones]
      properties:
        centre: {anyOf: [{$ref: '#/components/schemas/Position'}, {type: 'null'}], description: 'Where the restaurant is. Required if there are zones'}
        zones: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/DeliveryZone'},
          description: 'The first zone that covers a position applies. A zone can have 10,000 corners, and all together 50,000'}
    DeliveryZone:
      type: object
      additionalProperties: false
      required: [name, feePence, minimumOrderPence, geometry]
      properties:
        name: {type: string, minLength: 1, maxLength: 100}
        feePence: {$ref: '#/components/schemas/Pence'}
        minimumOrderPence: {$ref: '#/components/schemas/Pence'}
        geometry:
          type: object
          description: A GeoJSON geometry, so longitude comes first. Shapes are kept to six decimals, and come back as a MultiPolygon.
          additionalProperties: true
          required: [type, coordinates]
          properties: {type: {enum: [Point, Polygon, MultiPolygon]}, coordinates: {type: array, items: {}}}
        radiusMetres: {type: integer, minimum: 1, maximum: 50000, description: 'Required with a Point, which is the centre of a circle'}
    LegalTexts:
      type: object
      additionalProperties: false
      required: [notice, terms]
      properties:
        notice: {type: string, description: 'Plain text; empty if there is none'}
        terms: {type: string, description: 'Plain text; empty if there is none'}
    LegalTextsRequest:
      type: object
      additionalProperties: false
      properties: {notice: {type: [string, 'null'], maxLength: 10000}, terms: {type: [string, 'null'], maxLength: 100000}}
    UnpaidLimitsRequest:
      description: Null means no limit. Orders that await an online payment are counted apart, against the same limits
      type: object
      additionalProperties: false
      required: [perCustomer, perNumber, perAddress, doorTotalPence]
      properties:
        perCustomer: {type: [integer, 'null'], minimum: 1, maximum: 500, description: Open unpaid orders of one guest or account}
        perNumber: {type: [integer, 'null'], minimum: 1, maximum: 500, description: Those of new customers with one telephone number}
        perAddress: {type: [integer, 'null'], minimum: 1, maximum: 500, description: 'Those of new customers with one public IPv4 address or IPv6 /48 network'}
        doorTotalPence: {type: [integer, 'null'], minimum: 1, description: The largest total of an order that is paid at the door}
    UnpaidLimits:
      type: object
      additionalProperties: false
      required: [perCustomer, perNumber, perAddress, doorTotalPence, currency]
      properties:
        perCustomer: {type: [integer, 'null'], minimum: 1, maximum: 500, description: Open unpaid orders of one guest or account}
        perNumber: {type: [integer, 'null'], minimum: 1, maximum: 500, description: Those of new customers with one telephone number}
        perAddress: {type: [integer, 'null'], minimum: 1, maximum: 500, description: 'Those of new customers with one public IPv4 address or IPv6 /48 network'}
        doorTotalPence: {type: [integer, 'null'], minimum: 1, description: The largest total of an order that is paid at the door}
        currency: {$ref: '#/components/schemas/Currency'}
    BlockMode: {enum: [REFUSE, ONLINE_ONLY], description: 'Whether all orders are refused, or only those that would be paid at the door'}
    BlockRequest:
      type: object
      additionalProperties: false
      required: [mode]
      properties:
        mode: {$ref: '#/components/schemas/BlockMode'}
        alsoOrderIds: {type: [array, 'null'], maxItems: 100, items: {$ref: '#/components/schemas/Id'},
          description: "Other orders of the restaurant, whose customers are blocked too. If absent, the open unpaid orders of new customers with the same number"}
    Block:
      type: object
      additionalProperties: false
      required: [id, orderId, orderNumber, mode, customers, since, until]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        orderId: {$ref: '#/components/schemas/Id', description: The order from which the block was made}
        orderNumber: {type: string}
        mode: {$ref: '#/components/schemas/BlockMode'}
        customers: {type: integer, minimum: 1, description: How many guests or accounts it stops}
        since: {type: string, format: date-time}
        until: {type: string, format: date-time}
    Blocks:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Block'}}
    BlockResult:
      type: object
      additionalProperties: false
      required: [block, endedOrderIds, keptOrderIds]
      properties:
        block: {$ref: '#/components/schemas/Block'}
        endedOrderIds: {type: array, items: {$ref: '#/components/schemas/Id'}, description: The orders that this request has rejected or cancelled}
        keptOrderIds: {type: array, items: {$ref: '#/components/schemas/Id'},
          description: 'The open orders that stay, because they are on their way, or are paid'}
    RelatedOrders:
      type: object
      additionalProperties: false
      required: [items, currency]
      properties:
        currency: {$ref: '#/components/schemas/Currency'}
        items:
          type: array
          maxItems: 100
          items:
            type: object
            additionalProperties: false
            required: [id, number, name, phone, street, totalPence, status, shared]
            properties:
              id: {$ref: '#/components/schemas/Id'}
              number: {type: string}
              name: {type: [string, 'null']}
              phone: {type: [string, 'null']}
              street: {type: [string, 'null'], description: The first line of a delivery's address}
              totalPence: {type: integer}
              status: {$ref: '#/components/schemas/Status'}
              shared: {enum: [CUSTOMER, NUMBER, ADDRESS, null],
                description: "What it has in common with the order. Null for any other new customer's unpaid order that is not being cooked yet"}
    DishSteps:
      type: object
      description: >-
        A step for each dish. 1 is cooking and 2 is done. To take that back, send 3, and then 4 when the dish is done again, and so on. The highest
        step counts. A dish is named by its place in the order's `lines` ("2"). An added dish is named by its amendment's `id` and its place in
        that amendment's `lines` ("ID:0"). A part of a meal deal adds its place in `parts` ("2.1"), and is marked apart from the deal itself
      additionalProperties: {type: integer, minimum: 1, maximum: 200}
    MarkRequest:
      type: object
      additionalProperties: false
      required: [steps]
      properties:
        steps: {$ref: '#/components/schemas/DishSteps'}
    ReadyRequest:
      type: object
      additionalProperties: false
      properties:
        amendments: {type: array, items: {type: string},
          description: 'The ids of the amendments that the screen has shown. The dishes of any other stay to be cooked. All count if this is absent'}
        steps: {$ref: '#/components/schemas/DishSteps',
          description: 'The steps that the screen has shown, from `cooking`. A dish that was sent back since stays to be cooked'}
    Station:
      type: object
      additionalProperties: false
      required: [id, name, categories]
      properties:
        id: {type: integer, minimum: 1}
        name: {type: string, maxLength: 30}
        categories: {type: array, items: {type: string}}
    Stations:
      type: object
      additionalProperties: false
      required: [restaurantId, stations, lastId, dishes]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        stations: {type: array, maxItems: 20, items: {$ref: '#/components/schemas/Station'}, description: The first is the default station}
        lastId: {type: integer, minimum: 0, description: The highest id that a station has ever had}
        dishes: {type: object, additionalProperties: {type: integer},
          description: "The station of each dish, by the dish's id. It counts for a line that names no station, or one that has been deleted"}
    StationsRequest:
      type: object
      additionalProperties: false
      required: [stations]
      properties:
        stations:
          type: array
          maxItems: 20
          items:
            type: object
            additionalProperties: false
            required: [name]
            properties:
              id: {type: integer, minimum: 1, description: 'Needed only to rename a station'}
              name: {type: string, maxLength: 30}
              categories: {type: array, maxItems: 1000, items: {type: string}}
    OutagePolicy:
      type: object
      additionalProperties: false
      required: [restaurantId, pauseWithoutKitchen, exceedSlotLimit, paused]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        pauseWithoutKitchen: {type: boolean,
          description: 'Whether orders for now pause when no kitchen has looked at the orders for two minutes, or two orders in a row have expired'}
        exceedSlotLimit: {type: boolean,
          description: 'Whether customers can order without a majority although time slots are limited. Their orders are counted later'}
        paused: {enum: [NO_KITCHEN, UNANSWERED, null], description: 'Why orders for now are paused. Resuming with `PUT .../pause` ends that too'}
    OutagePolicyRequest:
      type: object
      additionalProperties: false
      properties:
        pauseWithoutKitchen: {type: [boolean, 'null']}
        exceedSlotLimit: {type: [boolean, 'null']}
    FeeBand:
      description: The delivery fee for baskets of at least this amount
      type: object
      additionalProperties: false
      required: [minimumAmountPence, feePence]
      properties:
        minimumAmountPence: {$ref: '#/components/schemas/DishPence'}
        feePence: {$ref: '#/components/schemas/DishPence'}
    TermsRequest:
      type: object
      additionalProperties: false
      required: [minimumOrderPence, bands]
      properties:
        minimumOrderPence: {$ref: '#/components/schemas/DishPence'}
        bands: {type: array, minItems: 1, maxItems: 10, items: {$ref: '#/components/schemas/FeeBand'},
          description: 'The delivery fee bands, in ascending order of basket amount'}
        zones: {type: [array, 'null'], maxItems: 10, items: {$ref: '#/components/schemas/FeeZone'},
          description: 'The delivery zones, in ascending order of distance. If this field is absent, the zones do not change'}
        districts: {type: [array, 'null'], maxItems: 50, items: {$ref: '#/components/schemas/DistrictFee'},
          description: 'At most 200 districts in all, each once. If this field is absent, the district fees do not change'}
    DistrictFee:
      description: >-
        The delivery fee and minimum order for some postcode districts. They replace the first band, the zones and the usual minimum. A band for larger
        baskets applies where its fee is lower. The profile decides where the restaurant delivers.
      type: object
      additionalProperties: false
      required: [outcodes, feePence, minimumOrderPence]
      properties:
        outcodes: {type: array, minItems: 1, items: {type: string}, examples: [[PA1, PA2]],
          description: 'Whole districts: PA1 does not include PA10. In a request, one string may list several, like "PA1-3, pa5"'}
        feePence: {$ref: '#/components/schemas/DishPence'}
        minimumOrderPence: {$ref: '#/components/schemas/DishPence'}
    FeeZone:
      description: >-
        A delivery zone. From this distance on, delivery costs an extra fee and a different minimum order applies. No zone applies if the distance is
        unknown.
      type: object
      additionalProperties: false
      required: [fromMetres, extraFeePence, minimumOrderPence]
      properties:
        fromMetres: {type: integer, minimum: 1, maximum: 50000}
        extraFeePence: {$ref: '#/components/schemas/DishPence'}
        minimumOrderPence: {$ref: '#/components/schemas/DishPence'}
    Terms:
      type: object
      additionalProperties: false
      required: [restaurantId, minimumOrderPence, bands, radiusMetres]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        minimumOrderPence: {$ref: '#/components/schemas/Pence'}
        bands: {type: array, minItems: 1, items: {$ref: '#/components/schemas/FeeBand'}}
        radiusMetres: {type: integer, minimum: 0, description: "The delivery radius, which is set in the restaurant's profile"}
        zones: {type: array, items: {$ref: '#/components/schemas/FeeZone'}}
        districts: {type: array, items: {$ref: '#/components/schemas/DistrictFee'}, description: Absent if no district has a fee of its own}

    # Favourites and reordering.
    AddressRequest:
      type: object
      additionalProperties: false
      required: [name, line1, postcode]
      properties:
        name: {$ref: '#/components/schemas/ShortText', minLength: 1}
        line1: {$ref: '#/components/schemas/ShortText', minLength: 1}
        line2: {type: [string, 'null'], maxLength: 100}
        postcode: {type: string, maxLength: 100}
        phone: {type: [string, 'null'], maxLength: 100}
        doorNote: {type: [string, 'null'], maxLength: 500}
        position: {anyOf: [{$ref: '#/components/schemas/Position'}, {type: 'null'}], description: 'The customer''s own pin'}
    SavedAddress:
      type: object
      additionalProperties: false
      required: [id, name, line1, line2, postcode, phone, doorNote]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        name: {$ref: '#/components/schemas/ShortText', minLength: 1}
        line1: {$ref: '#/components/schemas/ShortText', minLength: 1}
        line2: {type: [string, 'null'], maxLength: 100}
        postcode: {type: string, maxLength: 100}
        phone: {type: [string, 'null'], maxLength: 100}
        doorNote: {type: [string, 'null'], maxLength: 500}
        position: {$ref: '#/components/schemas/Position', description: 'The customer''s own pin'}
    SavedAddresses:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/SavedAddress'}}
    PushSubscriptionRequest:
      type: object
      additionalProperties: false
      required: [endpoint, p256dh, auth, purpose]
      properties:
        endpoint: {type: string, maxLength: 2000}
        p256dh: {type: string, maxLength: 100, description: 'The browser''s public key, in base64url'}
        auth: {type: string, maxLength: 100, description: 'The browser''s secret, in base64url'}
        purpose: {type: string, enum: [CUSTOMER, KITCHEN, COURIER],
          description: "What to be notified about: your own orders, a kitchen's new orders, or delivery offers"}
        restaurantId: {$ref: '#/components/schemas/Id', description: Only for the purpose KITCHEN}
        postcode: {type: string, maxLength: 100,
          description: 'Only for the purpose COURIER. Without a postcode or districts, the courier is notified of offers everywhere.'}
        withinMetres: {type: integer, minimum: 100, maximum: 30000, default: 5000, description: The radius around the postcode}
        districts: {type: string, maxLength: 1000,
          description: 'Only for the purpose COURIER: postcode districts instead of a postcode, such as LS6, LS7'}
    PushSubscription:
      type: object
      additionalProperties: false
      required: [id, purpose, createdAt]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        purpose: {type: string, enum: [CUSTOMER, KITCHEN, COURIER],
          description: "What to be notified about: your own orders, a kitchen's new orders, or delivery offers"}
        restaurantId: {$ref: '#/components/schemas/Id', description: Only for the purpose KITCHEN}
        createdAt: {type: string, format: date-time}
    PushSubscriptions:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/PushSubscription'}}
    Favourites:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/Restaurant'}}
    Favourite:
      type: object
      additionalProperties: false
      required: [restaurantId, favourite]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        favourite: {type: boolean}
    Basket:
      type: object
      additionalProperties: false
      required: [orderId, request, missing]
      properties:
        orderId: {$ref: '#/components/schemas/Id'}
        request: {$ref: '#/components/schemas/QuoteRequest'}
        missing:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [itemId, name]
            properties:
              itemId: {$ref: '#/components/schemas/Id'}
              name: {type: string}
              choice: {type: string, description: 'Absent if the dish itself is no longer available'}
        renamed:
          type: array
          description: Dishes and choices of `request` whose name, option or dish has changed. Absent if there are none
          items:
            type: object
            additionalProperties: false
            required: [itemId, before, now]
            properties:
              itemId: {$ref: '#/components/schemas/Id'}
              dish: {type: string, description: 'The dish whose choice this is. Absent if the dish itself is renamed'}
              before: {type: string, description: 'A choice follows its option, as in "Extras: Onions"'}
              now: {type: string}

    # Baskets.
    BasketLine:
      type: object
      additionalProperties: false
      required: [itemId, quantity]
      properties:
        itemId: {$ref: '#/components/schemas/Id'}
        quantity: {type: integer, description: From 1 to 99. The quote reports any other value as an issue.}
        choices:
          type: [array, 'null']
          maxItems: 30
          items: {$ref: '#/components/schemas/Id'}
          description: >-
            The ids of the choices. Repeat an id to take a choice of a `repeatable` option several times. For one half, add `@left` or `@right` to the
            id of a choice that has `rules.halfPrice`: `["cheese", "cheese", "ham@left"]`.

            A part of a meal deal takes the options of its own dish, apart from a variant that the deal names and choices that
            stand for further dishes. Send such a choice as the part's index in this list, a slash and the choice's id: `["pizza", "pizza", "1/olives"]`
            puts olives on the second pizza. It costs its price for the part's variant on top of the deal, at the part's VAT rate. If a required one is
            missing, the quote has the issue CHOICES_TOO_FEW, which names the option and the part
        note: {type: [string, 'null'], maxLength: 200, description: 'A note for the kitchen, such as "no onions"'}
    CounterOrderRequest:
      type: object
      additionalProperties: false
      required: [restaurantId]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        service: {enum: [COLLECTION, null]}
        lines: {type: [array, 'null'], maxItems: 50, items: {$ref: '#/components/schemas/BasketLine'}}
        table: {type: [string, 'null'], maxLength: 100, description: "The table's name. Dishes then have their `tablePercent`, if one is stated"}
        paymentMethod: {anyOf: [{$ref: '#/components/schemas/PaymentMethod'}, {type: 'null'}],
          description: "How the customer has just paid: CASH, or CARD_AT_DOOR for the restaurant's terminal. If absent, the order is paid at `collect`"}
        payments: {anyOf: [{$ref: '#/components/schemas/RecordedPayments'}, {type: 'null'}],
          description: 'In place of `paymentMethod`, for a sale that is paid in parts. They must add up to the total, with only the cash rounded'}
        handedOver: {type: [boolean, 'null'], description: 'True if the customer has paid and got everything. The order is COMPLETED at once'}
        voucher: {type: [string, 'null'], maxLength: 100}
        tipPence: {$ref: '#/components/schemas/SmallPence'}
        deliverTo: {anyOf: [{$ref: '#/components/schemas/DeliverTo'}, {type: 'null'}]}
        note: {anyOf: [{$ref: '#/components/schemas/Note'}, {type: 'null'}]}
        allergy: {$ref: '#/components/schemas/Allergy'}
        expectedTotalPence: {$ref: '#/components/schemas/SmallPence', description: 'If set, the order is refused when its total is different'}
    DeviceOrderRequest:
      type: object
      additionalProperties: false
      description: Has either `counter` or `telephone`.
      properties:
        counter: {anyOf: [{$ref: '#/components/schemas/CounterOrderRequest'}, {type: 'null'}]}
        telephone: {anyOf: [{$ref: '#/components/schemas/OrderRequest'}, {type: 'null'}]}
        at: {type: [string, 'null'], format: date-time,
          description: 'When staff took the order. If it is absent, in the future or over 31 days ago, the order counts as taken now'}
        finished: {type: [boolean, 'null'], description: 'True if staff have handed the order over or voided it since, so that no kitchen prints it'}
        charged:
          type: [object, 'null']
          additionalProperties: false
          required: [lines, discountPence, deliveryFeePence, serviceFeePence, cashStepPence]
          properties:
            lines:
              type: array
              maxItems: 50
              description: One for each line of the order. Name and choices are kept only if the menu no longer has them
              items:
                type: object
                additionalProperties: false
                required: [name, unitPricePence]
                properties:
                  name: {type: string, maxLength: 500}
                  choices: {type: [array, 'null'], maxItems: 30, items: {type: string, maxLength: 1000}, description: Their labels}
                  unitPricePence: {$ref: '#/components/schemas/Pence'}
                  taxes: {$ref: '#/components/schemas/Taxes', description: 'Those on what `parts` leave of the price'}
                  parts:
                    type: [array, 'null']
                    maxItems: 30
                    description: "The shares of `unitPricePence` that have taxes of their own: each dish of a meal deal, and options"
                    items:
                      type: object
                      additionalProperties: false
                      required: [name, unitPence]
                      properties:
                        name: {type: string, maxLength: 1000}
                        itemId: {type: [string, 'null'], maxLength: 100, description: That of a dish in a meal deal}
                        unitPence: {$ref: '#/components/schemas/Pence'}
                        taxes: {$ref: '#/components/schemas/Taxes'}
            taxAdded: {type: boolean,
              description: "True if the device has added tax. The order then gets the taxes that are listed here, whatever the restaurant states today.
                Otherwise none can be listed, and the prices include today's rates"}
            deliveryTaxes: {$ref: '#/components/schemas/Taxes', description: 'Without any, the fee follows the food'}
            serviceTaxes: {$ref: '#/components/schemas/Taxes', description: 'Without any, the fee follows the food'}
            discountPence: {$ref: '#/components/schemas/Pence'}
            deliveryFeePence: {$ref: '#/components/schemas/Pence'}
            serviceFeePence: {$ref: '#/components/schemas/Pence'}
            cashStepPence: {type: integer, minimum: 1, description: The device has rounded cash to a multiple of this}
        sequence:
          type: [object, 'null']
          additionalProperties: false
          required: [device, number]
          description: A device numbers its paid sales from 1 on each business day. The takings list the gaps. Ignored without `charged`
          properties:
            device: {$ref: '#/components/schemas/Id'}
            number: {type: integer, minimum: 1}
    Regular:
      type: object
      additionalProperties: false
      properties:
        lastOrder: {$ref: '#/components/schemas/Order'}
        lastDelivery: {$ref: '#/components/schemas/Order', description: The newest order that has an address}
        basket: {$ref: '#/components/schemas/Basket', description: "The dishes of `lastOrder` on today's menu"}
        incomplete: {const: true, description: 'Present if some orders were not searched. Ask the caller for the address and any allergy'}
    QuoteRequest:
      type: object
      additionalProperties: false
      required: [restaurantId, service]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        service: {$ref: '#/components/schemas/Service'}
        postcode: {type: [string, 'null'], maxLength: 100,
          description: 'The delivery postcode; case and spacing are ignored. Where postcodes are optional or absent, it can be one of the restaurant''s
            outcodes ("Rathmines"), or both ("Rathmines, D06 X285"). Not needed for COLLECTION.'}
        lines: {type: [array, 'null'], maxItems: 50, items: {$ref: '#/components/schemas/BasketLine'}}
        voucher: {type: [string, 'null'], maxLength: 100}
        tipPence: {$ref: '#/components/schemas/SmallPence'}
        wantedAt: {$ref: '#/components/schemas/WantedAt'}
        position: {anyOf: [{$ref: '#/components/schemas/Position'}, {type: 'null'}],
          description: 'The pin of the delivery. If the restaurant has zones, it decides the fee and the minimum order'}
        lookup: {anyOf: [{$ref: '#/components/schemas/AddressLookup'}, {type: 'null'}],
          description: 'The answer of `POST /v1/address-lookups`. A house that it has found serves as the pin'}
        zone: {anyOf: [{$ref: '#/components/schemas/NamedZone'}, {type: 'null'}],
          description: 'Only by telephone: the zone that staff have chosen, which then sets the fee'}
    WantedAt: {type: [string, 'null'], format: date-time,
      description: 'When the customer wants the food, at most 14 days ahead. Null means as soon as possible'}
    Arrival:
      description: When the food is expected at the door, or can be collected
      type: object
      additionalProperties: false
      required: [from, to, preparationMinutes, travelMinutes]
      properties:
        from: {$ref: '#/components/schemas/Time'}
        to: {$ref: '#/components/schemas/Time'}
        preparationMinutes: {type: integer, minimum: 0}
        travelMinutes: {type: integer, minimum: 0, description: '0 for collection, and if the travel time is not known'}
        travelUnknown: {enum: [true], description: 'True if the distance is not known, and the profile has no `travelMinutes`. The times then say when the food leaves the restaurant'}
    Slot:
      type: object
      additionalProperties: false
      required: [at]
      properties:
        at: {$ref: '#/components/schemas/Time', description: "The slot's time, to be sent as wantedAt"}
        ordersLeft: {type: integer, minimum: 1, description: 'Absent if the restaurant has no limit'}
    Slots:
      type: object
      additionalProperties: false
      required: [restaurantId, date, perQuarter, slots]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        date: {type: string, format: date}
        perQuarter: {type: [integer, 'null'], description: The most orders per 15-minute slot. Null if the restaurant has no limit}
        slots: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/Slot'}}
    SlotLimitRequest:
      type: object
      additionalProperties: false
      required: [perQuarter]
      properties:
        perQuarter: {type: [integer, 'null'], minimum: 0, maximum: 1000, description: The most orders per 15-minute slot. Null means no limit}
    SlotLimit:
      type: object
      additionalProperties: false
      required: [restaurantId, perQuarter]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        perQuarter: {type: [integer, 'null']}
    Quote:
      type: object
      additionalProperties: false
      required: [lines, subtotalPence, discountPence, deliveryFeePence, serviceFeePence, tipPence, totalPence, orderable, issues]
      properties:
        currency: {$ref: '#/components/schemas/Currency'}
        lines: {type: array, maxItems: 50, items: {$ref: '#/components/schemas/QuotedLine'}}
        subtotalPence: {$ref: '#/components/schemas/Pence'}
        discountPence: {$ref: '#/components/schemas/Pence'}
        deliveryFeePence: {$ref: '#/components/schemas/Pence'}
        serviceFeePence: {$ref: '#/components/schemas/Pence'}
        tipPence: {$ref: '#/components/schemas/Pence'}
        totalPence: {$ref: '#/components/schemas/Pence'}
        breakdown: {$ref: '#/components/schemas/PriceBreakdown', description: What an order of this basket would keep}
        vat: {$ref: '#/components/schemas/VatShares', description: Absent if no line of the breakdown has a rate}
        addedTax: {$ref: '#/components/schemas/AddedTax'}
        orderable: {type: boolean, description: 'True if there are no issues'}
        ageConfirmationRequired: {const: true, description: 'Present if something is for adults only. The order then needs `ageConfirmed`'}
        paymentMethods: {$ref: '#/components/schemas/PaymentMethods',
          description: The payment methods that this basket can use now. Absent if the restaurant has not set its payment methods}
        issues: {type: array, items: {$ref: '#/components/schemas/QuoteIssue'}}
        offerHints: {type: array, items: {$ref: '#/components/schemas/OfferHint'},
          description: "Why the request's code does not apply, the nearest offer that the basket has not reached, the progress of each offer for every
            nth order, and offers that need a majority. Absent if there is nothing to say. The offers that apply are in `breakdown.offers`"}
        arrival: {$ref: '#/components/schemas/Arrival', description: Absent if the restaurant takes no orders for the requested time}
        unlocated: {enum: [LISTED_POSTCODE, OTHER_POSTCODE],
          description: 'Present if the restaurant has zones, but the position is not known. The postcode then sets the fee, and is not refused. The value
            says whether the restaurant''s profile covers it'}
        addressCheck: {$ref: '#/components/schemas/AddressCheck', description: Absent if it has nothing to say}
    TelephoneQuote:
      type: object
      additionalProperties: false
      required: [quote, waived]
      properties:
        quote: {$ref: '#/components/schemas/Quote'}
        waived: {type: array,
          description: 'The issues that would stop a customer from ordering this basket online, but are waived for a telephone order', items: {$ref: '#/components/schemas/QuoteIssue'}}

    OrderedChoice:
      type: object
      additionalProperties: false
      required: [id, quantity, option, name]
      properties:
        id: {type: string, description: 'As in a basket, such as `ham@left`'}
        quantity: {type: integer, minimum: 1}
        option: {type: string, description: The name that its option had}
        name: {type: string}
        own: {type: array, maxItems: 30, items: {$ref: '#/components/schemas/OrderedChoice'}, description: 'Only for a part of a meal deal: its own choices'}
    QuotedLine:
      type: object
      additionalProperties: false
      required: [itemId, name, quantity, unitPricePence, linePence, choices]
      properties:
        itemId: {$ref: '#/components/schemas/Id'}
        name: {type: string}
        quantity: {type: integer, minimum: 0, maximum: 99}
        unitPricePence: {$ref: '#/components/schemas/Pence', description: 'The price of one portion, including the choices'}
        linePence: {$ref: '#/components/schemas/Pence'}
        choices: {type: array, maxItems: 30, items: {type: string},
          description: 'The choices as the kitchen reads them, in the language of the shop, such as "2 × Cheese" and "Ham (left half)". A choice that could be misread names its option, as in "Crust: Regular". A part of a meal deal includes its own, as in "Latte + Oat milk". Show them as they are'}
        diet: {type: array, items: {type: string}, description: 'The diets that the dish suits with these choices'}
        allergens: {type: array, items: {type: string},
          description: 'The allergens of the dish and its choices. If this field is absent, see `knownAllergens` and ask the restaurant'}
        knownAllergens:
          description: Present if `allergens` is absent although some allergens are known. The food may contain more
          type: object
          additionalProperties: false
          required: [contains, notStatedFor]
          properties:
            contains: {type: array, items: {type: string}}
            notStatedFor: {type: array, items: {type: string}, description: The names of the dish and choices whose allergens are not stated}
        selections: {type: array, maxItems: 30, items: {$ref: '#/components/schemas/OrderedChoice'},
          description: 'The choices as they were ordered, with their ids. Absent without choices, and in orders from before the upgrade to 0.9.0 was finished'}
        variant: {type: string, description: 'The name of the chosen variant, which is in `choices` too'}
        note: {type: string, description: Absent if the line has no note}
        heading: {type: string, description: The dish's menu heading. Present only if another dish on the menu has the same name}
        ordered: {type: integer, description: The quantity originally ordered. Present if the kitchen has reduced it}
        adultsOnly: {const: true, description: 'Present if the dish, or a part of the meal deal, is for adults only'}
        kitchen:
          description: The line in the kitchen's own words. Only the restaurant's staff see it. Absent if the restaurant has none for this line
          type: object
          additionalProperties: false
          properties:
            number: {type: string, description: The dish's number}
            name: {type: string, description: The dish's kitchen name}
            station: {type: integer, description: The id of the station that makes the dish. Absent if the kitchen had no stations when it was ordered}
            partStations: {type: array, maxItems: 30, items: {type: integer}, description: The same for each of the line's `parts`}
            choices: {type: array, maxItems: 30, items: {type: string}, description: "The line's `choices` in the same order, with their kitchen names"}
            parts:
              type: array
              maxItems: 30
              description: The line's `parts` in the same order
              items:
                type: object
                additionalProperties: false
                properties:
                  number: {type: string}
                  name: {type: string, description: 'The kitchen name of the dish, with that of its variant'}
                  choices: {type: array, maxItems: 30, items: {type: string}}
        halves: {type: array, maxItems: 30, items: {$ref: '#/components/schemas/Id'},
          description: 'The dishes that halves were cut from, one for each portion of stock. `choices` has their names and sides'}
        parts:
          type: array
          maxItems: 30
          description: >-
            The dishes in one portion of a meal deal. They share the deal's price and their surcharges in proportion to their own prices, but none gets
            more than its own price. The rest stays with the deal, at the deal's own VAT rate. If no part is required, the parts share only their
            surcharges
          items:
            type: object
            additionalProperties: false
            required: [itemId, name, choice, sharePence]
            properties:
              itemId: {$ref: '#/components/schemas/Id'}
              name: {type: string, description: The dish's name}
              choice: {type: string, description: The choice that stands for the dish}
              choices: {type: array, maxItems: 30, items: {type: string}, description: The dish's own choices. Absent if there are none}
              sharePence: {$ref: '#/components/schemas/Pence', description: 'Its share of unitPricePence, plus the price of its own choices'}
              adultsOnly: {const: true, description: 'Present if the part is for adults only, unless the whole deal is'}
              removed: {const: true, description: 'Present after a failed ID check. The part is then not among the choices, and its share is 0'}
    QuoteIssue:
      type: object
      additionalProperties: false
      required: [code, pointer, detail]
      properties:
        code:
          enum: [BASKET_EMPTY, ITEM_UNKNOWN, ITEM_OUT_OF_STOCK, QUANTITY_INVALID, CHOICE_UNKNOWN, CHOICE_REPEATED, CHOICES_TOO_FEW,
            CHOICES_TOO_MANY, BELOW_MINIMUM, POSTCODE_REQUIRED, POSTCODE_INVALID, POSTCODE_UNKNOWN, OUT_OF_AREA, CLOSED, VOUCHER_UNKNOWN,
            VOUCHER_MIN_SPEND, SOLD_OUT, VOUCHER_USED_UP, VOUCHER_NOT_APPLICABLE, SERVICE_NOT_OFFERED, TOO_SOON, TOO_FAR_AHEAD, QUARTER_FULL, AGE_NOT_CONFIRMED,
            CHOICE_SOLD_OUT, ITEM_OUTSIDE_HOURS, ITEM_NOT_FOR_SERVICE, PAYMENT_UNAVAILABLE]
        pointer: {type: string, description: 'JSON Pointer (RFC 6901) into the request'}
        detail: {type: string}

    # Orders.
    OrderRequest:
      type: object
      additionalProperties: false
      required: [restaurantId, service]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        service: {$ref: '#/components/schemas/Service'}
        postcode: {type: [string, 'null'], maxLength: 100,
          description: 'The delivery postcode; case and spacing are ignored. Where postcodes are optional or absent, it can be one of the restaurant''s
            outcodes ("Rathmines"), or both ("Rathmines, D06 X285"). Not needed for COLLECTION.'}
        lines: {type: [array, 'null'], maxItems: 50, items: {$ref: '#/components/schemas/BasketLine'}}
        voucher: {type: [string, 'null'], maxLength: 100}
        tipPence: {$ref: '#/components/schemas/SmallPence'}
        deliverTo: {anyOf: [{$ref: '#/components/schemas/DeliverTo'}, {type: 'null'}]}
        note: {anyOf: [{$ref: '#/components/schemas/Note'}, {type: 'null'}],
          description: 'A note for the kitchen. If there is no `doorNote`, the courier sees it too'}
        doorNote: {anyOf: [{$ref: '#/components/schemas/Note'}, {type: 'null'}],
          description: A note for the courier. Send "" to hide `note` from the courier}
        allergy: {$ref: '#/components/schemas/Allergy'}
        expectedTotalPence: {$ref: '#/components/schemas/SmallPence', description: 'If set, the order is refused when its total is different.
          An automatic offer that counts uses needs a majority. Without one, the order is refused with NO_MAJORITY and a `quote` without the offer,
          whose total can always be ordered. An order without this field then goes without the offer'}
        paymentMethod: {anyOf: [{$ref: '#/components/schemas/PaymentMethod'}, {type: 'null'}],
          description: 'One of the payment methods that the quote lists. If absent, the order is paid at the door'}
        ageConfirmed: {type: [boolean, 'null'],
          description: 'The customer confirms being of age: 18 or over, but 19 in Canada, 20 in Japan, and 21 in the USA and the UAE. Without it, a basket with something for adults only is refused with the issue AGE_NOT_CONFIRMED'}
        wantedAt: {$ref: '#/components/schemas/WantedAt'}
        lookup: {anyOf: [{$ref: '#/components/schemas/AddressLookup'}, {type: 'null'}],
          description: 'As in the quote. It is ignored unless it was signed for this address and this restaurant'}
        zone: {anyOf: [{$ref: '#/components/schemas/NamedZone'}, {type: 'null'}],
          description: 'Only by telephone: the zone that staff have chosen, which then sets the fee'}
      if: {properties: {service: {const: DELIVERY}}}
      then: {required: [deliverTo], properties: {deliverTo: {type: object, required: [line1], properties: {line1: {type: string, minLength: 1}}}}}
    DeliverTo:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {$ref: '#/components/schemas/ShortText', minLength: 1}
        line1: {type: [string, 'null'], maxLength: 100,
          description: 'The house number or name, and the street. Required only for DELIVERY; without it, the order shows "Collection".'}
        line2: {anyOf: [{$ref: '#/components/schemas/ShortText'}, {type: 'null'}]}
        phone: {type: [string, 'null'], maxLength: 100,
          description: 'Free text with at least 7 digits, so an extension or a second number is allowed.'}
        position: {anyOf: [{$ref: '#/components/schemas/Position'}, {type: 'null'}],
          description: 'The pin at the customer''s door. Send the one that was quoted'}
        metresFromAddress: {type: integer,
          description: 'In an order: present if the pin is far from the address, or has better terms than it. Ignored in a request'}
        unlocated: {enum: [NO_PIN, PIN_REMOVED, NOT_LOOKED_UP, NOT_FOUND],
          description: 'In an order: present if the kitchen should check the address, because nothing has checked it against the zones. PIN_REMOVED, only
            in old orders: the geocoder had found the house. NOT_LOOKED_UP: the pin has skipped the shop''s geocoder, or that has failed for an unlisted postcode.
            NOT_FOUND: the geocoder has not found the address, and the profile does not list its postcode. Ignored in a request'}
        atAddress: {$ref: '#/components/schemas/AtAddress',
          description: 'In an order: present if the address contradicts the pin, or is outside the zones. Ignored in a request'}
        unverified: {const: true, description: 'In an order: present if the pin has set the fee, and nothing could check it. It is no warning. Ignored in a request'}
    Order:
      type: object
      additionalProperties: false
      required: [id, number, status, settled, durability, restaurantId, restaurantName, service, postcode, lines, subtotalPence, discountPence,
        answerBy, mentionsAllergy, deliveryFeePence, serviceFeePence, tipPence, totalPence, deliverTo, note, placedAt, readyAt, events, courier,
        toCollectPence, paid]
      properties:
        currency: {$ref: '#/components/schemas/Currency'}
        id: {$ref: '#/components/schemas/Id'}
        number: {$ref: '#/components/schemas/OrderNumber'}
        status: {$ref: '#/components/schemas/Status'}
        settled: {type: boolean, description: Whether all replica managers have executed the order}
        durability: {type: integer, minimum: 0, description: The number of replica managers that have the order on disk}
        restaurantId: {$ref: '#/components/schemas/Id'}
        restaurantName: {type: string}
        service: {$ref: '#/components/schemas/Service'}
        postcode: {type: [string, 'null']}
        lines: {type: array, minItems: 1, items: {$ref: '#/components/schemas/QuotedLine'}}
        subtotalPence: {$ref: '#/components/schemas/Pence'}
        discountPence: {$ref: '#/components/schemas/Pence'}
        deliveryFeePence: {$ref: '#/components/schemas/Pence'}
        serviceFeePence: {$ref: '#/components/schemas/Pence'}
        tipPence: {$ref: '#/components/schemas/Pence'}
        totalPence: {$ref: '#/components/schemas/Pence'}
        toCollectPence: {$ref: '#/components/schemas/Pence',
          description: 'The amount that the customer pays at the door; for a completed order, the amount that was collected there. 0 if the order
            awaits online payment, or ended without being completed'}
        vat: {$ref: '#/components/schemas/VatShares', description: Absent if no line of the breakdown has a rate}
        addedTax: {$ref: '#/components/schemas/AddedTax'}
        breakdown: {$ref: '#/components/schemas/PriceBreakdown',
          description: 'Couriers see only unnamed `offers`, and only before an ID check. Missing in most old orders'}
        amendments: {type: array, items: {$ref: '#/components/schemas/Amendment'}, description: 'The oldest first. Absent if there are none'}
        payments:
          type: array
          description: What is held or paid towards the total, online and in person. Only automatic refunds are taken off
          items:
            type: object
            additionalProperties: false
            required: [pence]
            properties:
              method: {$ref: '#/components/schemas/PaymentMethod', description: Absent if nobody has said how it was paid in person}
              pence: {$ref: '#/components/schemas/Pence'}
        paid: {type: boolean, description: 'Whether the customer has paid in full, either online or, for a completed order, at the door'}
        unpaidPence: {type: integer, minimum: 1,
          description: 'Present if the food was handed over as paid, but the card hold was released or the payment refunded. Also if
            less was recorded or collected than the total'}
        owedPence: {type: integer, minimum: 1, description: The amount that the restaurant must repay because refunds failed. Absent if there is none}
        balance: {$ref: '#/components/schemas/Balance'}
        payment: {$ref: '#/components/schemas/OrderPayment',
          description: Absent if the order is paid at the door and nothing more is known about its payment}
        deliverTo:
          description: Null for COLLECTION. Couriers see it only while they are assigned to the delivery and it is not finished
          anyOf:
            - {type: 'null'}
            - allOf: [{$ref: '#/components/schemas/DeliverTo'}]
              required: [name, line1, line2, phone]
        note: {type: [string, 'null'], description: 'The note for the kitchen. For a courier, this field contains the delivery note instead'}
        doorNote: {type: string,
          description: 'The delivery note. Absent if the order has only one note. The kitchen sees it only if the restaurant delivers the order
            itself, or if the note may mention an allergy'}
        drivers: {$ref: '#/components/schemas/Drivers',
          description: "The restaurant's choice of who is offered the delivery, at the time of the order. Absent for PUBLIC"}
        courierPay: {$ref: '#/components/schemas/CourierPay',
          description: 'On a marketplace, what the public courier who has the delivery gets, or what a claim would promise. Customers do not see it'}
        cooking:
          description: Present while the order is in the kitchen, if a dish has been marked or the order is reopened
          type: object
          additionalProperties: false
          required: [steps]
          properties:
            steps: {$ref: '#/components/schemas/DishSteps'}
            reopened: {const: true,
              description: 'Present if a dish was added or sent back after the order had become READY. Its status is PREPARING again, but its payment stays captured'}
        handedOver: {const: true, description: Present while the delivery is assigned to a driver whom the restaurant chose}
        erased: {const: true,
          description: "Present if the order's personal data is erased. The name, first address line and reasons then read Erased; postcode, phone and
            notes are null"}
        byTelephone: {const: true, description: Present if the restaurant entered the order for a telephone customer}
        atCounter: {const: true, description: Present if the restaurant entered the order for a customer at the counter or at a table}
        table: {type: string, description: The name of the order's table}
        authors: {$ref: '#/components/schemas/SaleAuthors'}
        nextReceiptNumber: {$ref: '#/components/schemas/ReceiptNumber',
          description: 'The number that the order''s next receipt gets. Absent once the order has ended, and missing in old orders'}
        customerMark: {enum: [FIRST_ORDER, NOT_COLLECTED, NUMBER_NOT_COLLECTED],
          description: "Only for the restaurant and operators. When the order was placed, the customer had completed no order here, or had not
            collected one, or was new and gave the number of an order that was not collected"}
        test: {const: true, description: "Present if staff have placed the order in Stripe's test mode. No money moves, the order is in no takings
          or ledger, and it takes no payment in person. Do not cook, deliver or book it"}
        takenOffline:
          description: Present if a device has sent the order late. It may have been cooked already
          type: object
          additionalProperties: false
          required: [finished]
          properties:
            tablet: {type: string, description: "The paired tablet's name"}
            finished: {type: boolean, description: 'Whether staff had handed it over or voided it by then. That command follows'}
        checkId:
          description: Present if something in the order is for adults only. Whoever hands it over must check the customer's ID
          type: object
          additionalProperties: false
          required: [restLeft, restToCollectPence]
          properties:
            restLeft: {type: boolean, description: Whether anything is left to hand over after a failed ID check}
            restToCollectPence: {$ref: '#/components/schemas/Pence', description: What toCollectPence is after a failed ID check}
        zone: {$ref: '#/components/schemas/NamedZone',
          description: 'Present if staff have chosen the zone of a telephone order, until an amendment changes its postcode or its fee'}
        allergy: {type: string, description: 'The allergy that was stated, followed by those of amendments. Couriers do not get it'}
        mentionsAllergy: {type: boolean, description: 'Whether an allergy is stated, or the words of a note on the order or on a dish suggest one'}
        placedAt: {$ref: '#/components/schemas/Time'}
        answerBy: {type: [string, 'null'], format: date-time,
          description: When the order expires unless the restaurant responds. Null after the restaurant has responded}
        readyAt: {$ref: '#/components/schemas/TimeOrNull'}
        events: {type: array, minItems: 1, items: {$ref: '#/components/schemas/OrderEvent'}}
        courier: {type: [string, 'null'], description: The account of the courier who is assigned to the delivery}
        courierName: {type: string, description: The name of the courier's account. Absent while no courier is assigned}
        wantedAt: {$ref: '#/components/schemas/Time', description: The scheduled time. Absent if the order is for as soon as possible}
        arrival: {$ref: '#/components/schemas/Arrival', description: Absent when the order is no longer in progress}
        distanceMetres: {type: integer, minimum: 0,
          description: 'The distance from the postcode to the restaurant. Present only in the offers around a postcode, and only if both coordinates
            are known'}
    Way: {enum: [CASH, CARD_AT_DOOR, AT_DOOR, ONLINE, UNPAID],
      description: 'How an order was paid. AT_DOOR: at the door, but it is not recorded whether in cash or by card. UNPAID: the food was handed over
        as paid, but the card hold was released or the payment refunded. Also if
            less was recorded or collected than the total'}
    MoneyTaken:
      type: object
      additionalProperties: false
      description: >-
        The money received for the period's orders, including orders that are open or were never completed, and the period's refunds in their
        current states
      required: [ways, toCardsPence, byHandPence, leftPence, underWayPence, owedPence, overpaidPence, unpaidPence, drivers]
      properties:
        ways:
          type: array
          description: The amounts charged or collected by payment method, before refunds. An order that was paid with two methods counts for both
          items:
            type: object
            additionalProperties: false
            required: [way, orders, totalPence]
            properties: {way: {$ref: '#/components/schemas/Way'}, orders: {type: integer}, totalPence: {type: integer}}
        toCardsPence: {type: integer, minimum: 0, description: Refunds that Stripe has paid to cards}
        byHandPence: {type: integer, minimum: 0, description: Refunds that the restaurant has paid itself}
        leftPence: {type: integer, description: 'The money received, minus `toCardsPence` and `byHandPence`. Negative if the refunds are larger'}
        underWayPence: {type: integer, minimum: 0, description: Refunds that are pending at Stripe}
        owedPence: {type: integer, minimum: 0, description: 'Refunds that have failed'}
        unpaidPence: {type: integer, minimum: 0,
          description: 'The value of food that was handed over as paid, although the card hold was released or the payment refunded'}
        overpaidPence: {type: integer, minimum: 0,
          description: 'Money collected at the door that is due back to customers because an operator later corrected their orders, and is not yet
            refunded'}
        drivers:
          type: array
          maxItems: 1001
          description: The amount that each driver has collected at the door, including tips and fees
          items:
            type: object
            additionalProperties: false
            required: [orders, cashPence, cardPence, notStatedPence]
            properties:
              id: {type: string, description: "The driver's account. Absent if the driver is not known, and for all drivers after the first 1,000"}
              name: {type: string}
              orders: {type: integer}
              cashPence: {type: integer}
              cardPence: {type: integer}
              notStatedPence: {type: integer}
    VatPercent: {type: number, minimum: 0, maximum: 100,
      description: 'The VAT rate, with at most four decimals; of several taxes, their sum. A whole rate is written as an integer. Absent if the restaurant has not set one'}
    Taxes:
      type: [array, 'null']
      maxItems: 4
      description: The taxes of one price
      items:
        type: object
        additionalProperties: false
        required: [percent]
        properties: {name: {type: [string, 'null'], maxLength: 20}, percent: {$ref: '#/components/schemas/VatPercent'}}
    TaxAmounts:
      type: array
      description: The taxes that were added to prices, by name and rate
      items:
        type: object
        additionalProperties: false
        required: [percent, netPence, taxPence]
        properties:
          name: {type: string, description: Absent if the restaurant has given none}
          percent: {$ref: '#/components/schemas/VatPercent'}
          netPence: {type: integer, description: 'The prices on which it is calculated, after discounts'}
          taxPence: {type: integer}
    AddedTax:
      type: object
      additionalProperties: false
      description: Present if tax is added to the prices. `totalPence` and `vat` contain it; the lines, the discount and the fees do not.
      required: [pence, taxes]
      properties: {pence: {$ref: '#/components/schemas/Pence'}, taxes: {$ref: '#/components/schemas/TaxAmounts'}}
    VatShares:
      type: array
      description: The total, split by VAT rate, the highest first. The share without a rate has the tip and all that has no stated rate
      items:
        type: object
        additionalProperties: false
        required: [grossPence]
        properties:
          percent: {$ref: '#/components/schemas/VatPercent'}
          grossPence: {$ref: '#/components/schemas/Pence'}
          vatPence: {$ref: '#/components/schemas/Pence'}
    PriceBreakdown:
      type: object
      additionalProperties: false
      description: The total, divided into lines. All amounts include tax, unless `taxAdded` is present. A later change of the menu or of a rate does not change an order.
      required: [currency]
      properties:
        currency: {type: string, description: 'The ISO 4217 code, such as GBP'}
        offers: {$ref: '#/components/schemas/AppliedOffers'}
        taxAdded: {const: true, description: "Present if each line's `taxPence` comes on top of its amount"}
        lines:
          type: array
          description: 'The amounts, less the discounts and with any added tax, add up to the total. May be absent if nothing has a rate and the discount is not for the
            delivery fee. Tax is rounded once for each rate, and then shared among the lines of that rate'
          items:
            type: object
            additionalProperties: false
            required: [kind, amountPence, discountPence, taxPence]
            properties:
              kind: {enum: [DISH, OPTION, PART, DELIVERY_FEE, SERVICE_FEE, TIP],
                description: 'A DISH includes its options, apart from those with a rate of their own. A PART is a dish in a meal deal, with its share of
                  the price. A TIP is outside tax'}
              line: {type: integer, minimum: 0, description: 'For a dish, an option or a part: its index in the `lines` of the quote or order'}
              name: {type: string, description: The name of the option or part}
              amountPence: {$ref: '#/components/schemas/Pence', description: 'For the whole quantity, before the discount'}
              discountPence: {$ref: '#/components/schemas/Pence', description: "The line's share of the discount, by selling price"}
              rate: {$ref: '#/components/schemas/VatPercent'}
              taxPence: {$ref: '#/components/schemas/Pence'}
              taxes: {$ref: '#/components/schemas/TaxAmounts'}
              followsFood: {const: true, description: "Present if a fee is split between the food's rates, by selling price"}
    VatRequest:
      type: object
      additionalProperties: false
      description: Fields that are left out keep their value. An empty string removes a field's value.
      properties:
        number: {type: string, description: 'The VAT number in any usual format, such as GB 123 4567 89. Without a VAT number, prices include no VAT'}
        added: {type: boolean, description: 'Whether tax is added to the prices. That needs no VAT number'}
        name: {type: string, maxLength: 100, description: "The seller's name, if it differs from the restaurant's name"}
        address: {type: string, maxLength: 500, description: "Required with a VAT number, unless the restaurant's profile has an address"}
        rates:
          type: array
          maxItems: 6505
          description: The rates are applied in this order, to the dishes that are on the menu now
          items:
            type: object
            additionalProperties: false
            required: [of]
            properties:
              of: {enum: [ALL_DISHES, HEADING, DISH, OPTION, DELIVERY, SERVICE_FEE]}
              which: {type: string, maxLength: 100, description: "The menu heading, or the dish's id"}
              option: {type: string, maxLength: 100, description: "For OPTION: the id of one of the dish's choices. The rate applies to the price that it adds"}
              percent: {$ref: '#/components/schemas/VatPercent',
                description: "Without a rate, a dish has none, an option has its dish's rate, and a fee is split between the food's rates"}
              name: {type: string, maxLength: 20,
                description: 'Such as GST. The rate then sets or removes only this tax, and other named ones stay: at most 4, and 100 % together.
                  A rate without a name replaces all taxes. A name that differs from an existing one only in capitals or accents means that tax'}
              atTable: {type: boolean, description: 'For ALL_DISHES, HEADING and DISH: the rate is for orders at a table'}
              firstDay: {type: string, maxLength: 100,
                description: 'The first day of the rate, such as 2027-04-01, from today to five years ahead. The default is today. The rate applies from
                  midnight, and an order gets the rates of the day that it is for. At most 2,000 rates can wait for their first day'}
        cancelChanges: {type: array, maxItems: 2000, items: {type: string},
          description: 'The first days of planned changes to withdraw, before `rates` are applied'}
    VatSetting:
      type: object
      additionalProperties: false
      required: [restaurantId, dishes]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        number: {type: string, description: 'The VAT number, such as GB123456789'}
        name: {type: string}
        address: {type: string}
        profileAddress: {type: string, description: The address that receipts show if `address` is not set}
        added: {const: true, description: Present if tax is added to the prices}
        deliveryTaxes: {$ref: '#/components/schemas/Taxes', description: 'Absent unless the taxes have names'}
        serviceTaxes: {$ref: '#/components/schemas/Taxes', description: 'Absent unless the taxes have names'}
        deliveryPercent: {$ref: '#/components/schemas/VatPercent', description: Absent if the fee follows the food}
        servicePercent: {$ref: '#/components/schemas/VatPercent', description: Absent if the fee follows the food}
        changes:
          type: array
          description: The rates that wait for their first day, the earliest first. All other rates are today's
          items:
            type: object
            additionalProperties: false
            required: [firstDay, of]
            properties:
              firstDay: {type: string, format: date}
              of: {enum: [DISH, OPTION, DELIVERY, SERVICE_FEE, DISH_AT_TABLE]}
              which: {$ref: '#/components/schemas/Id'}
              option: {type: string}
              name: {type: string, description: That of the one tax that changes}
              percent: {$ref: '#/components/schemas/VatPercent'}
        dishes:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [id, category, name]
            properties:
              id: {$ref: '#/components/schemas/Id'}
              category: {type: string}
              name: {type: string}
              percent: {$ref: '#/components/schemas/VatPercent'}
              tablePercent: {$ref: '#/components/schemas/VatPercent', description: Replaces `percent` in an order for a table}
              offSale: {const: true, description: Present while the dish is not sold because it has no rate}
              taxes: {$ref: '#/components/schemas/Taxes', description: 'Absent unless the taxes have names'}
              tableTaxes: {$ref: '#/components/schemas/Taxes', description: 'Absent unless the taxes have names'}
              options:
                type: array
                description: The dish's choices that add to its price
                items:
                  type: object
                  additionalProperties: false
                  required: [id, group, name]
                  properties: {id: {type: string}, group: {type: string}, name: {type: string}, percent: {$ref: '#/components/schemas/VatPercent'},
                    offSale: {const: true, description: 'Present until a request names the choice, with or without a rate'},
                    taxes: {$ref: '#/components/schemas/Taxes', description: 'Absent unless the taxes have names'}}
    Receipt:
      type: object
      additionalProperties: false
      required: [kind, orderId, number, status, seller, placedAt, lines, subtotalPence, discountPence, deliveryFeePence,
        serviceFeePence, tipPence, totalPence, vat, paid, refunds, notes]
      properties:
        currency: {$ref: '#/components/schemas/Currency'}
        kind: {enum: [ORDER_SUMMARY, RECEIPT, VAT_RECEIPT],
          description: 'Only VAT_RECEIPT is a simplified VAT invoice. For other kinds, `notes` says why the receipt is not one'}
        test: {const: true, description: 'Present for a test order, which only ever has an ORDER_SUMMARY'}
        orderId: {$ref: '#/components/schemas/Id'}
        number: {type: string, description: 'The order''s short number, which is not unique'}
        receiptNumber: {$ref: '#/components/schemas/ReceiptNumber',
          description: 'Absent for an ORDER_SUMMARY, and missing in old orders'}
        replaces: {type: string, description: The `receiptNumber` of the receipt that this one replaces}
        replacedBy: {type: string, description: 'The `receiptNumber` of the receipt that has replaced this one, which then lists no `refunds`'}
        status: {type: string, description: The order's status}
        saleStands: {const: true, description: 'Present if the order is CANCELLED, but no manager has allowed that. The receipt is then still valid'}
        seller:
          type: object
          additionalProperties: false
          required: [name]
          properties: {name: {type: string}, address: {type: string}, vatNumber: {type: string}}
        placedAt: {type: string, format: date-time}
        suppliedAt: {type: string, format: date-time, description: 'When the order was completed, or placed if the receipt was issued at the counter before that'}
        lines:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [name, choices, quantity, linePence]
            properties:
              name: {type: string}
              heading: {type: string}
              choices: {type: array, items: {type: string}}
              quantity: {type: integer, minimum: 1}
              linePence: {$ref: '#/components/schemas/Pence'}
              vatPercent: {$ref: '#/components/schemas/VatPercent'}
              options:
                type: array
                description: The options that have a rate of their own, and the parts of a meal deal if the order has rates. Their prices are part of `linePence`
                items:
                  type: object
                  additionalProperties: false
                  required: [name, pence]
                  properties: {name: {type: string}, pence: {$ref: '#/components/schemas/Pence'}, vatPercent: {$ref: '#/components/schemas/VatPercent'}}
        subtotalPence: {$ref: '#/components/schemas/Pence'}
        discountPence: {$ref: '#/components/schemas/Pence'}
        deliveryFeePence: {$ref: '#/components/schemas/Pence'}
        serviceFeePence: {$ref: '#/components/schemas/Pence'}
        tipPence: {$ref: '#/components/schemas/Pence'}
        totalPence: {$ref: '#/components/schemas/Pence'}
        offers: {$ref: '#/components/schemas/AppliedOffers'}
        vat: {$ref: '#/components/schemas/VatShares', description: 'Empty if the seller had no VAT number when the order was placed, and added no tax'}
        addedTax: {$ref: '#/components/schemas/AddedTax'}
        paid:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [way, pence]
            properties: {way: {$ref: '#/components/schemas/Way'}, pence: {$ref: '#/components/schemas/Pence'}}
        refunds: {type: array, items: {$ref: '#/components/schemas/Refund'}}
        notes: {type: array, items: {type: string}, description: Sentences to print on the receipt}
    Takings:
      type: object
      additionalProperties: false
      required: [restaurantId, from, to, orders, totalPence, tipPence, deliveryFeePence, serviceFeePence, discountPence, open, ledger, money, lost,
        services, dishes]
      properties:
        currency: {$ref: '#/components/schemas/Currency'}
        restaurantId: {$ref: '#/components/schemas/Id'}
        from: {type: string, format: date}
        to: {type: string, format: date}
        orders: {type: integer, minimum: 0, description: The number of completed orders. Only completed orders are included in the totals}
        totalPence: {type: integer, minimum: 0}
        tipPence: {type: integer, minimum: 0}
        deliveryFeePence: {type: integer, minimum: 0}
        serviceFeePence: {type: integer, minimum: 0}
        addedTaxPence: {type: integer, minimum: 1, description: 'The part of `totalPence` that was added to prices as tax. Absent if it is 0'}
        discountPence: {type: integer, minimum: 0}
        offers:
          type: array
          description: What each offer and voucher cost in completed orders; the 2,000 dearest, in that order. Absent if there are none. Old orders do not name theirs
          items:
            type: object
            additionalProperties: false
            required: [id, name, orders, discountPence]
            properties: {id: {type: string}, name: {type: string, description: As in its most recent order}, orders: {type: integer}, discountPence: {type: integer}}
        open: {type: integer, minimum: 0, description: 'Orders that are not finished yet'}
        ledger: {$ref: '#/components/schemas/LedgerReport'}
        money: {$ref: '#/components/schemas/MoneyTaken'}
        lost: {type: integer, minimum: 0, description: 'Orders that expired, or were rejected, cancelled or not delivered'}
        services:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [service, orders, totalPence]
            properties: {service: {$ref: '#/components/schemas/Service'}, orders: {type: integer}, totalPence: {type: integer}}
        channels:
          type: array
          description: The completed orders by how they were placed. Absent if there are none
          items:
            type: object
            additionalProperties: false
            required: [channel, orders, totalPence]
            properties: {channel: {enum: [ONLINE, TELEPHONE, COUNTER, TABLE]}, orders: {type: integer}, totalPence: {type: integer}}
        dishes:
          type: array
          maxItems: 20
          description: The best-selling dishes
          items:
            type: object
            additionalProperties: false
            required: [name, quantity, totalPence]
            properties:
              itemId: {$ref: '#/components/schemas/Id'}
              name: {type: string, description: The dish's name in its most recent order}
              heading: {type: string, description: Present only if another dish on the menu had the same name}
              quantity: {type: integer}
              totalPence: {type: integer}
              inDeals: {type: integer, minimum: 1,
                description: 'Further portions that were sold in meal deals, whose money counts for the deal. Absent if there are none'}
    ReceiptNumber: {type: string, examples: [KD 471 20418 73055 96120-R1],
      description: 'The order''s number, 15 digits from its id, and the count of the receipt (-R1) or credit note (-C1). Numbers are unique, but not
        consecutive. An old order has short numbers without the 15 digits, and those can repeat'}
    OrderNumber: {type: string, pattern: '^[DFHKMRWX]{2} [0-9]{3}$',
      description: A short order number for staff and customers to say aloud. Two orders can have the same number}
    PaymentMethod: {enum: [CASH, CARD_AT_DOOR, ONLINE]}
    PaymentMethods: {type: array, maxItems: 3, items: {$ref: '#/components/schemas/PaymentMethod'}}
    PaymentsRequest:
      type: object
      additionalProperties: false
      required: [methods]
      properties:
        methods: {$ref: '#/components/schemas/PaymentMethods', minItems: 1, description: 'ONLINE alone is refused unless `onlinePossible` is true'}
        cashStepPence: {type: [integer, 'null'], minimum: 1, maximum: 1000,
          description: 'Round cash to a multiple of this; 1 turns that off. If absent, it stays as it is. A country that rounds cash always does'}
    StripeAccountRequest:
      type: object
      additionalProperties: false
      properties:
        account: {type: [string, 'null'], maxLength: 100,
          description: 'A Stripe Connect account id, such as acct_1Nv0FGQ9RKHgCVdK. Null, absent or empty removes the account'}
    Payments:
      type: object
      additionalProperties: false
      required: [restaurantId, methods, onlinePossible]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        methods: {$ref: '#/components/schemas/PaymentMethods', description: The payment methods that the restaurant has set. Empty if it has set none}
        onlinePossible: {type: boolean, description: 'Whether customers can pay online, provided that `methods` includes ONLINE'}
        whyNotOnline: {type: string, description: A human-readable reason why online payment is not possible. Absent if it is possible}
        testMode: {const: true, description: "Present while Stripe's key is a test key. Outside a playground, only the restaurant's logged-in staff and
          operators can then pay online. Their orders have `test`"}
        account: {type: string, description: 'The Stripe Connect account. Shown only to operators, and only in a marketplace'}
        cashStepPence: {type: integer, minimum: 2, description: "Present if cash is rounded, by the restaurant's choice or the country's rule"}
    PayAtDoor:
      type: object
      additionalProperties: false
      required: [method]
      properties:
        method: {enum: [CASH, CARD_AT_DOOR]}
    LedgerRate:
      type: object
      additionalProperties: false
      required: [rate, grossPence, netPence, taxPence]
      properties: {rate: {$ref: '#/components/schemas/VatPercent'}, grossPence: {type: integer}, netPence: {type: integer}, taxPence: {type: integer}}
    LedgerPayment:
      type: object
      additionalProperties: false
      required: [way, pence]
      properties:
        way: {$ref: '#/components/schemas/Way',
          description: 'Never UNPAID. AT_DOOR if nobody has said how, as for a failed refund that is repaid by bank transfer'}
        driverId: {type: string,
          description: 'The driver who holds the money; `others` after the first 1,000. Absent if the restaurant or Stripe holds it'}
        pence: {type: integer, description: Negative for money that went out}
    LedgerAmounts:
      type: object
      additionalProperties: false
      description: >-
        Signed amounts that balance. `grossPence` is the sum of the `rates`, `unratedPence` and `tipPence`. It is also the sum of the `payments` and
        `outstandingPence`.
      required: [grossPence, taxPence, rates, unratedPence, tipPence, payments, outstandingPence]
      properties:
        grossPence: {type: integer, description: 'What was sold, with tax and tips. Negative for what was taken back'}
        taxPence: {type: integer}
        rates: {type: array, items: {$ref: '#/components/schemas/LedgerRate'}, description: The highest rate comes first}
        unratedPence: {type: integer, description: 'Food and fees that have no stated rate, and `roundingPence`'}
        taxes: {$ref: '#/components/schemas/TaxAmounts', description: 'They are part of `taxPence`. Absent if there are none'}
        roundingPence: {type: integer, description: What was gained or lost because cash is rounded. Absent if it is 0}
        tipPence: {type: integer, description: Tips are outside tax}
        payments: {type: array, items: {$ref: '#/components/schemas/LedgerPayment'}}
        outstandingPence: {type: integer,
          description: 'Positive if the restaurant lacks money, as after a dispute. Negative if it owes money, as after a failed refund'}
    LedgerEntryKind:
      enum: [SALE, SHORTENING, PAYMENT, CORRECTION, CANCELLATION, REFUND, REFUND_FAILED, REFUND_REPAID, REFUND_CANCELLED, DISPUTE, DISPUTE_WON,
        CASH_HANDED_IN, ADJUSTMENT, CASH_ROUNDING, AMENDMENT, TIP, REFUND_UNEXPLAINED, SETTLEMENT]
      description: >-
        SALE: an order as it was placed, once it is completed or paid. SHORTENING and AMENDMENT: staff removed or added dishes, or changed the fees.
        PAYMENT: money was charged online or collected in person, or that was corrected. TIP: a tip was given at the hand-over.
        These five have the time at which the order reached the kitchen. CORRECTION: an operator
        removed dishes from a completed order. CANCELLATION: an order with a sale came to nothing; it has the time of the sale unless an operator
        cancelled a completed order. If a concurrent completion or cancellation wins, a second CANCELLATION with opposite amounts reverses it.
        REFUND: money went back; it reduces the sale unless a correction or cancellation has done so. REFUND_FAILED:
        that money came back or never left, and is owed. REFUND_REPAID: it was paid after all. Only the entries of a refund in person
        can come before the sale of an order for a later day. REFUND_UNEXPLAINED: Stripe paid out money that no
        REFUND explains. SETTLEMENT: a manager settled a surprise. REFUND_CANCELLED, only from before 0.9.0: a refund was reversed. DISPUTE and
        DISPUTE_WON: a bank took money back, or returned it; the sale and its tax stay. ADJUSTMENT: see `cashUpDay`. Whatever happened to an old order
        before the ledger existed has the time of its sale. CASH_ROUNDING: what was gained or lost because cash is rounded, in `roundingPence`. An order that is handed
        over before the day that it is for has its entries at that time, if a majority can be reached.
    LedgerEntry:
      type: object
      additionalProperties: false
      required: [id, kind, at, day, amounts]
      properties:
        id: {type: string}
        kind: {$ref: '#/components/schemas/LedgerEntryKind'}
        at: {$ref: '#/components/schemas/Time'}
        day: {type: string, format: date, description: The business day on which the entry counts}
        orderId: {$ref: '#/components/schemas/Id', description: Absent for CASH_HANDED_IN and ADJUSTMENT}
        orderNumber: {type: string}
        refundId: {$ref: '#/components/schemas/Id'}
        creditNotes: {type: array, items: {type: string}, description: The numbers of the credit notes that the entry has caused. Absent if there are none}
        adjustedDay: {type: string, format: date, description: The cashed-up day that an ADJUSTMENT is for}
        amounts: {$ref: '#/components/schemas/LedgerAmounts'}
        authors: {$ref: '#/components/schemas/SaleAuthors'}
    LedgerEntries:
      type: object
      additionalProperties: false
      required: [items, nextCursor]
      properties:
        currency: {$ref: '#/components/schemas/Currency'}
        items: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/LedgerEntry'}}
        nextCursor: {$ref: '#/components/schemas/NextCursor'}
    LedgerReport:
      type: object
      additionalProperties: false
      description: The sums of the period's ledger entries
      required: [totals, ways, cashInTillPence, drivers, deliveries, kinds, days, hours]
      properties:
        totals: {$ref: '#/components/schemas/LedgerAmounts', description: '`grossPence` is the net takings: sales less refunds and corrections'}
        ways: {type: array, items: {$ref: '#/components/schemas/LedgerPayment'}, description: 'The money by payment method, after refunds'}
        cashInTillPence: {type: integer,
          description: 'Cash that was collected at the counter or handed in by drivers, less refunds in cash, plus `till.movedPence`. It
            excludes AT_DOOR and any float'}
        lateCashPence: {type: integer, description: 'The part of `cashInTillPence` that puts cash which arrived after a cash-up into the till of its
          own day, and takes it out of the day with its adjustment. Absent if it is 0'}
        till:
          type: object
          additionalProperties: false
          description: Cash that was paid in or out, voided sales, amendments that crossed the end of their order, and orders whose money needs a look. Absent if there are none
          required: [movedPence, items, omitted]
          properties:
            movedPence: {type: integer, description: 'Cash paid in, less cash paid out'}
            omitted: {type: integer, description: 'How many more items there are. The list leaves out the oldest orders that need a look first, and then the oldest other items'}
            items:
              type: array
              maxItems: 1000
              description: The newest first
              items:
                type: object
                additionalProperties: false
                required: [kind, at, pence]
                properties:
                  kind: {enum: [CASH_MOVED, VOID, CROSSED_AMENDMENT, METHOD_NOT_STATED, UNPAID, OVERPAID, OTHER_PRICE, OFF_MENU, MISSING_SALES,
                    PAYMENT_REPLACED, OTHER_TAX, OTHER_ROUNDING, OTHER_DAY, AFTER_CASH_UP, VOID_AFTER_CASH_UP, VOID_REFUSED, SECOND_HAND_OVER,
                    VOID_OF_OTHERS_SALE, VOID_OF_CLOSED_DAY, REMOVAL_FROM_OTHERS_SALE],
                    description: 'From METHOD_NOT_STATED on, they name an order of the period that is in that state now.
                      OTHER_PRICE has what a device charged beyond the menu, and OFF_MENU the price of its lines that the menu lacks.
                      MISSING_SALES names the sale after a gap in the numbers of a device. Rule T6 in tablets.md explains the kinds after it'}
                  discrepancy:
                    description: Present if a manager can settle the item. It is then listed on the day on which it arrived
                    type: object
                    additionalProperties: false
                    required: [id, tappedAt, settled]
                    properties:
                      id: {$ref: '#/components/schemas/Id'}
                      tablet: {type: string, description: "The paired tablet's name"}
                      tappedAt: {$ref: '#/components/schemas/Time'}
                      settled: {type: boolean}
                      first: {$ref: '#/components/schemas/DoorPayments', description: 'Of a second hand-over, what was recorded before'}
                      second: {$ref: '#/components/schemas/DoorPayments'}
                      happened: {$ref: '#/components/schemas/Ruling'}
                      decision: {$ref: '#/components/schemas/VoidDecision'}
                  authors: {$ref: '#/components/schemas/SaleAuthors'}
                  handOvers:
                    description: Of an order that was handed over more than once, the earliest first
                    type: array
                    items:
                      type: object
                      additionalProperties: false
                      required: [at, payments]
                      properties:
                        by: {$ref: '#/components/schemas/Author'}
                        tablet: {type: string, description: "The paired tablet's name"}
                        at: {$ref: '#/components/schemas/Time'}
                        payments: {$ref: '#/components/schemas/RecordedPayments'}
                  count: {type: integer, description: How many sales are missing}
                  at: {$ref: '#/components/schemas/Time'}
                  pence: {type: integer, description: "The cash that was moved, the sum that was given back, or the added dishes' price"}
                  reason: {type: string}
                  accountId: {type: string}
                  accountName: {type: string}
                  orderId: {$ref: '#/components/schemas/Id'}
                  orderNumber: {$ref: '#/components/schemas/OrderNumber'}
        drivers:
          type: array
          description: 'The drivers who hold money from this period, or are in one of its adjustments. An adjustment moves no debt, so these amounts
            leave it out. The cash of old orders that were completed before the ledger existed counts as handed in'
          items:
            type: object
            additionalProperties: false
            required: [id, owesPence, notStatedPence]
            properties:
              id: {type: string}
              name: {type: string}
              owesPence: {type: integer, description: 'Cash collected, less cash handed in'}
              notStatedPence: {type: integer, description: 'Collected at the door, but not recorded as cash or card. Cash that is handed in beyond `owesPence` reduces it'}
        deliveries:
          type: array
          maxItems: 1000
          description: The completed deliveries of each known driver, however they were paid, and their tips before refunds
          items:
            type: object
            additionalProperties: false
            required: [driverId, orders, tipPence]
            properties: {driverId: {type: string}, name: {type: string}, orders: {type: integer}, tipPence: {type: integer}}
        kinds:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [kind, entries, grossPence, paidPence]
            properties: {kind: {$ref: '#/components/schemas/LedgerEntryKind'}, entries: {type: integer}, grossPence: {type: integer},
              paidPence: {type: integer, description: The sum of the entries' payments}}
        days:
          type: array
          description: The days that have entries or are cashed up, the oldest first
          items:
            type: object
            additionalProperties: false
            required: [day, totals, cashInTillPence]
            properties:
              day: {type: string, format: date}
              totals: {$ref: '#/components/schemas/LedgerAmounts', description: Has one payment for each method}
              cashInTillPence: {type: integer}
              cashedUpAt: {$ref: '#/components/schemas/Time'}
              countedCashPence: {type: integer, description: As in `CashUpRequest`}
        hours:
          type: array
          description: The hours of the day, in London, in which something was sold or taken back. Adjustments are left out
          items:
            type: object
            additionalProperties: false
            required: [hour, sales, grossPence]
            properties: {hour: {type: integer, minimum: 0, maximum: 23}, sales: {type: integer}, grossPence: {type: integer}}
    CashOwed:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        currency: {$ref: '#/components/schemas/Currency'}
        items:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [day, driverId, owesPence, notStatedPence]
            properties:
              day: {type: string, format: date}
              driverId: {type: string}
              name: {type: string}
              owesPence: {$ref: '#/components/schemas/Pence', description: The cash of this day that is not handed in}
              notStatedPence: {$ref: '#/components/schemas/Pence', description: 'Collected at the door, but not recorded as cash or card'}
    MarketplaceTerms:
      type: object
      additionalProperties: false
      required: [commissionBasisPoints, perOrderPence, serviceFeeTo, deliveryTo, vouchersPaidBy]
      properties:
        commissionBasisPoints: {type: integer, minimum: 0, maximum: 10000, description: 'In hundredths of a per cent, on the food after discounts and refunds, without added tax'}
        perOrderPence: {$ref: '#/components/schemas/Pence', description: 'For each order that is not cancelled or refunded in full'}
        serviceFeeTo: {enum: [RESTAURANT, OPERATOR]}
        deliveryTo: {enum: [RESTAURANT, OPERATOR, COURIER], description: 'Who gets the fee and the tip of a public courier''s delivery'}
        vouchersPaidBy: {enum: [RESTAURANT, OPERATOR], description: 'Who pays for the operator''s vouchers. A restaurant always pays for its own'}
        leastFeePence: {anyOf: [{$ref: '#/components/schemas/Pence'}, {type: 'null'}],
          description: 'The least fee of a public courier, which the restaurant funds. It needs `deliveryTo` to be COURIER'}
    MarketplaceTermsRequest:
      type: object
      additionalProperties: false
      required: [from]
      properties:
        from: {type: string, maxLength: 100, description: 'The first business day, such as 2027-02-01'}
        terms: {anyOf: [{$ref: '#/components/schemas/MarketplaceTerms'}, {type: 'null'}], description: 'Absent if the restaurant has the default terms from then on'}
        deleteLater: {type: [boolean, 'null'], description: 'True to delete the terms that begin on later days'}
        confirmation: {type: [string, 'null'], maxLength: 100, description: 'From the `repricing` of a refusal'}
    CourierPay:
      type: object
      additionalProperties: false
      description: Both amounts are 0 if the terms give them to the restaurant or the operator.
      required: [feePence, tipPence]
      properties:
        feePence: {type: integer}
        tipPence: {type: integer, description: 'The tip that was paid online. After the hand-over, it includes a tip at the door'}
    ClaimRequest:
      type: object
      additionalProperties: false
      properties:
        courierPay: {anyOf: [{$ref: '#/components/schemas/CourierPay'}, {type: 'null'}], description: 'What the courier was shown. The claim is refused if the pay differs'}
    DeductionReason: {enum: [NOT_PICKED_UP, NOT_DELIVERED, DAMAGED, WRONG_AMOUNT]}
    DeductionRequest:
      type: object
      additionalProperties: false
      required: [courierId, pence, reason]
      properties:
        courierId: {type: string, maxLength: 100, pattern: '\S'}
        pence: {type: integer, minimum: 0, maximum: 100000000000, description: 'It lowers the fee first, and then the tip'}
        reason: {$ref: '#/components/schemas/DeductionReason'}
    DeliveryEarning:
      type: object
      additionalProperties: false
      required: [courierId, to, feePence, tipPence, promised, latePickUp, delivered, deductedPence]
      properties:
        courierId: {$ref: '#/components/schemas/Id'}
        to: {enum: [RESTAURANT, OPERATOR, COURIER], description: 'Who gets the fee and the tip'}
        feePence: {type: integer, description: 'After the deduction, like the tip'}
        tipPence: {type: integer}
        promised: {type: boolean, description: 'False for an order of 0.8.0 or earlier, whose amounts follow its refunds'}
        latePickUp: {type: boolean, description: 'Whether the pick-up arrived after the courier had lost the delivery'}
        delivered: {type: boolean, description: 'Whether this courier has handed the food to the customer'}
        deductedPence: {type: integer}
        reason: {$ref: '#/components/schemas/DeductionReason'}
        currency: {type: string}
    StatementDelivery:
      type: object
      additionalProperties: false
      required: [orderId, number, day, courierId, to, feePence, tipPence, promised, latePickUp, delivered, deductedPence, owedPence]
      properties:
        orderId: {$ref: '#/components/schemas/Id'}
        number: {type: string}
        day: {type: string}
        courierId: {$ref: '#/components/schemas/Id'}
        to: {enum: [RESTAURANT, OPERATOR, COURIER], description: 'Who gets the fee and the tip'}
        feePence: {type: integer, description: 'After the deduction, like the tip'}
        tipPence: {type: integer}
        promised: {type: boolean, description: 'False for an order of 0.8.0 or earlier, whose amounts follow its refunds'}
        latePickUp: {type: boolean, description: 'Whether the pick-up arrived after the courier had lost the delivery'}
        delivered: {type: boolean, description: 'Whether this courier has handed the food to the customer'}
        deductedPence: {type: integer}
        reason: {$ref: '#/components/schemas/DeductionReason'}
        owedPence: {type: integer, description: 'What the operator owes the courier for it'}
    StatementDeliveries:
      type: object
      additionalProperties: false
      required: [restaurantName, items, nextCursor, currency]
      properties:
        restaurantName: {type: string}
        items: {type: array, items: {$ref: '#/components/schemas/StatementDelivery'}}
        nextCursor: {$ref: '#/components/schemas/NextCursor'}
        currency: {type: string}
    TermsPeriod:
      type: object
      additionalProperties: false
      required: [from]
      properties:
        from: {type: string, maxLength: 100, description: 'The first business day, such as 2027-02-01'}
        terms: {anyOf: [{$ref: '#/components/schemas/MarketplaceTerms'}, {type: 'null'}], description: 'Absent if the restaurant has the default terms from then on'}
    TermsSchedules:
      type: object
      additionalProperties: false
      required: [today, defaults, own, currency]
      properties:
        today: {$ref: '#/components/schemas/MarketplaceTerms', description: 'Those that apply today. Until an operator sets others, public couriers get their fees and tips, and the restaurant keeps the rest'}
        defaults: {type: array, items: {$ref: '#/components/schemas/TermsPeriod'}, description: 'The oldest first'}
        own: {type: array, items: {$ref: '#/components/schemas/TermsPeriod'}, description: 'The restaurant''s own, which replace the default terms'}
        currency: {type: string}
    ShareLine:
      type: object
      additionalProperties: false
      required: [basisPence, owedPence]
      properties:
        basisPence: {type: integer, description: 'The amount in the orders'}
        owedPence: {type: integer, description: 'What the restaurant owes the operator for it'}
    Shares:
      type: object
      additionalProperties: false
      description: The restaurant gets all that customers pay. Refunds count as negative, and only `paidPence` and `restaurantPence` include added tax.
      required: [orders, deliveries, paidPence, commission, perOrderPence, serviceFees, vouchers, deliveryFees, tips, balancePence, couriersPence, operatorPence, restaurantPence]
      properties:
        orders: {type: integer, description: 'Those that were sold, less those that were cancelled or refunded in full'}
        deliveries: {type: integer, description: 'Those that public couriers have picked up'}
        paidPence: {type: integer, description: 'What customers have paid, less what they got back. It is the sum of `restaurantPence`, `couriersPence` and `operatorPence`'}
        commission: {$ref: '#/components/schemas/ShareLine', description: 'On the food'}
        perOrderPence: {type: integer}
        serviceFees: {$ref: '#/components/schemas/ShareLine'}
        vouchers: {$ref: '#/components/schemas/ShareLine', description: 'The discounts of the operator''s vouchers. What is owed is negative'}
        deliveryFees: {$ref: '#/components/schemas/ShareLine', description: 'Of public couriers'' deliveries, like the tips'}
        tips: {$ref: '#/components/schemas/ShareLine'}
        balancePence: {type: integer, description: 'What the restaurant owes the operator. Negative if the operator owes the restaurant'}
        couriersPence: {type: integer, description: 'The part of the balance that the operator owes the couriers'}
        operatorPence: {type: integer}
        restaurantPence: {type: integer}
        refunds:
          type: object
          additionalProperties: false
          description: What has gone back to customers. The other amounts include it. Absent until an upgrade from 0.8.0 is finished
          required: [pence, inPersonPence]
          properties: {pence: {type: integer}, inPersonPence: {type: integer, description: 'The part that has not gone through Stripe'}}
    StatementCourier:
      type: object
      additionalProperties: false
      required: [id, deliveries, feePence, tipPence, owedPence, cashPence, restaurantIds]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        name: {type: string, description: 'Absent if the account is not known'}
        deliveries: {type: integer}
        feePence: {type: integer}
        tipPence: {type: integer}
        owedPence: {type: integer, description: 'What the operator owes the courier: the sum of these fees and tips'}
        restaurantIds: {type: array, items: {$ref: '#/components/schemas/Id'}, description: 'Those that the courier has delivered for'}
        cashPence: {type: integer, description: 'What the courier has collected for the month''s orders, and not handed in to the restaurants'}
    Statement:
      type: object
      additionalProperties: false
      required: [restaurantId, name, terms, shares, lateOrders, lateBalancePence, couriers]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        name: {type: string}
        terms: {type: array, items: {$ref: '#/components/schemas/TermsPeriod'}, description: 'Those of the first day, and each change within the month'}
        shares: {$ref: '#/components/schemas/Shares'}
        lateOrders: {type: integer, description: 'How many orders have changed the month after it had ended'}
        lateBalancePence: {type: integer, description: 'Their part of the balance'}
        couriers: {type: array, items: {$ref: '#/components/schemas/StatementCourier'}}
    MonthlyStatement:
      type: object
      additionalProperties: false
      description: A statement with its month.
      required: [month, over, restaurantId, name, terms, shares, lateOrders, lateBalancePence, couriers, currency]
      properties:
        month: {type: string}
        over: {type: boolean, description: 'False until 04:00 on the first day of the next month'}
        restaurantId: {$ref: '#/components/schemas/Id'}
        name: {type: string}
        terms: {type: array, items: {$ref: '#/components/schemas/TermsPeriod'}, description: 'Those of the first day, and each change within the month'}
        shares: {$ref: '#/components/schemas/Shares'}
        lateOrders: {type: integer, description: 'How many orders have changed the month after it had ended'}
        lateBalancePence: {type: integer, description: 'Their part of the balance'}
        couriers: {type: array, items: {$ref: '#/components/schemas/StatementCourier'}}
        currency: {type: string}
    Statements:
      type: object
      additionalProperties: false
      required: [month, over, restaurants, couriers, looked, nextCursor, currency]
      properties:
        month: {type: string}
        over: {type: boolean, description: 'False until 04:00 on the first day of the next month'}
        restaurants: {type: array, items: {$ref: '#/components/schemas/Statement'}}
        couriers: {type: array, items: {$ref: '#/components/schemas/StatementCourier'}}
        looked: {type: integer, description: 'How many restaurants were read for this page'}
        nextCursor: {$ref: '#/components/schemas/NextCursor'}
        currency: {type: string}
    StatementOrder:
      type: object
      additionalProperties: false
      required: [orderId, number, day, late, shares]
      properties:
        orderId: {$ref: '#/components/schemas/Id'}
        number: {type: string}
        day: {type: string}
        courierId: {$ref: '#/components/schemas/Id', description: 'Present if a public courier has picked it up'}
        earnings: {type: array, items: {$ref: '#/components/schemas/DeliveryEarning'}, description: 'Its public couriers. There are several if the delivery has changed hands'}
        soldOn: {type: string, description: 'The day of the sale. Absent if it is `day`'}
        late: {type: boolean, description: 'Whether it has changed the month after that had ended'}
        shares: {$ref: '#/components/schemas/Shares'}
    StatementOrders:
      type: object
      additionalProperties: false
      required: [items, nextCursor, currency]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/StatementOrder'}}
        nextCursor: {$ref: '#/components/schemas/NextCursor'}
        currency: {type: string}
    HandInRequest:
      type: object
      additionalProperties: false
      required: [driverId, pence]
      properties:
        driverId: {$ref: '#/components/schemas/Id'}
        pence: {type: integer, minimum: -100000000000, maximum: 100000000000, description: Not 0. A negative amount takes back a mistake}
        day: {type: [string, 'null'], format: date, description: 'The business day that the cash is for, up to 366 days ago. The default is today'}
        beforeCashUp: {type: [boolean, 'null'], description: 'True if the cash was in the till when that day was cashed up. That till then expects it, and
          not the next one'}
    CashUpRequest:
      type: object
      additionalProperties: false
      required: [day]
      properties:
        day: {type: string, format: date, description: Today or one of the 366 business days before it}
        countedCashPence: {type: [integer, 'null'], minimum: -100000000000, maximum: 100000000000,
          description: 'The cash in the till, without the float. Negative if the till has less than its float'}
        expectedCashPence: {type: [integer, 'null'],
          description: 'The `ledger.cashInTillPence` that was shown. If that has changed, the day is not cashed up, and the answer is 409 `TILL_CHANGED`'}
    CreditNotes:
      type: object
      additionalProperties: false
      required: [items, refundablePence, overpaidPence, refundableLines]
      properties:
        currency: {$ref: '#/components/schemas/Currency'}
        items: {type: array, items: {$ref: '#/components/schemas/CreditNote'}}
        refundablePence: {$ref: '#/components/schemas/Pence'}
        overpaidPence: {$ref: '#/components/schemas/Pence',
          description: The part that is owed because of a correction. It has to be refunded before any line or tip}
        refundableDeliveryPence: {type: integer, minimum: 1, description: What can still be refunded of the delivery fee. Absent if nothing can}
        refundableTipPence: {type: integer, minimum: 1, description: What can still be refunded of the tip. Absent if nothing can}
        refundableLines: {type: array, items: {$ref: '#/components/schemas/RefundableLine'}}
        freeLines: {type: array, items: {$ref: '#/components/schemas/RefundableLine'},
          description: 'The dishes that discounts have paid in full, and that no refund has named. Absent if there are none'}
    RefundableLine:
      type: object
      additionalProperties: false
      required: [line, quantity, pence]
      properties:
        line: {type: integer, minimum: 0}
        quantity: {type: integer, minimum: 1}
        pence: {$ref: '#/components/schemas/Pence',
          description: 'For the whole quantity, less its share of the discount and of earlier refunds by amount'}
    CreditNote:
      type: object
      additionalProperties: false
      description: >-
        `totalPence` is the sum of the `rates`, `unratedPence`, `tipPence` and `overpaidPence`. A correction that only moves earlier refunds to other
        rates has a note with a total of 0, and without `refundId` and `state`. A note whose refund was not made stays, with the state STOPPED. A
        settlement can reverse it, in full (CANCELLED) or in part, by a note with negative amounts.
      required: [number, orderId, at, day, seller, lines, totalPence, taxPence, rates, unratedPence, tipPence, overpaidPence]
      properties:
        number: {$ref: '#/components/schemas/ReceiptNumber'}
        orderId: {$ref: '#/components/schemas/Id'}
        refundId: {$ref: '#/components/schemas/Id'}
        state: {enum: [WANTED, PENDING, DONE, FAILED, BY_HAND, CANCELLED, STOPPED]}
        reverses: {type: string, description: The number of the credit note that this one reverses}
        at: {$ref: '#/components/schemas/Time'}
        day: {type: string, format: date, description: "The business day on which it was issued. The refund counts on that day, or on its order's if that is later"}
        reason: {type: string}
        seller:
          type: object
          additionalProperties: false
          required: [name]
          properties: {name: {type: string}, address: {type: string}, vatNumber: {type: string}}
        lines:
          type: array
          description: Empty for a refund by amount
          items:
            type: object
            additionalProperties: false
            required: [line, name, choices, quantity]
            properties:
              line: {type: integer, description: "Its place in the order's `lines` when it was refunded. A concurrent amendment can move it later"}
              name: {type: string}
              choices: {type: array, items: {type: string}}
              quantity: {type: integer, minimum: 1}
        totalPence: {type: integer}
        taxPence: {type: integer}
        rates: {type: array, items: {$ref: '#/components/schemas/LedgerRate'},
          description: 'Positive, unless the note is a reversal or a correction has moved an earlier refund to another rate'}
        unratedPence: {type: integer}
        tipPence: {type: integer}
        overpaidPence: {type: integer, description: 'Money that was never due, and so has no tax'}
        roundingPence: {type: integer,
          description: 'The part of `overpaidPence` that was added to make whole coins of a rest, a tip or an overpayment. Absent if nothing was'}
        taxes: {$ref: '#/components/schemas/TaxAmounts', description: 'They are part of `taxPence`. Absent if there are none'}
    RefundRequest:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        pence: {type: [integer, 'null'], minimum: 1, maximum: 100000000000,
          description: 'The amount to refund, which is shared over what is left of the order. A request that names no amount and no part refunds all'}
        lines:
          type: [array, 'null']
          maxItems: 50
          description: >-
            The dishes to refund instead of an amount, at the prices in `refundableLines` of `listCreditNotes`. Those in `freeLines` need another part
            or `pence` beside them. Once all dishes are refunded, the customer gets their voucher or reward back
          items:
            type: object
            additionalProperties: false
            required: [line, quantity]
            properties: {line: {type: integer, minimum: 0, maximum: 49}, quantity: {type: integer, minimum: 1, maximum: 99}}
        deliveryFee: {type: [boolean, 'null'], description: 'Refunds what is left of the delivery fee, alone or with `lines`'}
        tipPence: {type: [integer, 'null'], minimum: 1, maximum: 100000000000,
          description: 'Refunds this much of the tip, alone or with `lines` and `deliveryFee`. It lowers neither the food nor its tax'}
        method: {enum: [CASH, CARD_AT_DOOR, ONLINE, null],
          description: 'How the money goes back. The default is the way that it came'}
        shown: {$ref: '#/components/schemas/Shown'}
        reason: {allOf: [{$ref: '#/components/schemas/Note'}, {pattern: '\S'}],
          description: 'The reason for the refund, which is shown to the customer'}
    Balance:
      type: object
      additionalProperties: false
      description: The sums of the order's account. For couriers, all that is about refunds is 0
      required: [duePence, dueInCashPence, collectedPence, payablePence, overpaidPence, refundablePence, refundedPence, refundingPence, owedPence, ways]
      properties:
        duePence: {$ref: '#/components/schemas/Pence', description: 'What the customer still has to pay, before cash is rounded'}
        dueInCashPence: {$ref: '#/components/schemas/Pence', description: The same in whole coins}
        collectedPence: {$ref: '#/components/schemas/Pence', description: 'What was paid at the door or the counter, before refunds'}
        payablePence: {$ref: '#/components/schemas/Pence',
          description: 'What a correction of the payments should add up to if the tip stays, before cash is rounded'}
        overpaidPence: {$ref: '#/components/schemas/Pence', description: What staff have to give back. An automatic refund is never part of it}
        refundablePence: {$ref: '#/components/schemas/Pence', description: What the customer has paid and not got back}
        refundedPence: {$ref: '#/components/schemas/Pence', description: What has gone back}
        refundingPence: {$ref: '#/components/schemas/Pence', description: What Stripe has yet to send back}
        owedPence: {$ref: '#/components/schemas/Pence', description: What the restaurant has to repay because refunds have failed}
        ways:
          type: array
          description: 'The payments, the oldest first, each with what is left of it to return'
          items: {$ref: '#/components/schemas/LedgerPayment'}
    Shown:
      type: object
      additionalProperties: false
      description: What the screen showed of the order when the command was given. A field that is absent is not compared
      properties:
        totalPence: {type: integer, minimum: 0}
        toCollectPence: {type: integer, minimum: 0}
        refundablePence: {type: integer, minimum: 0, description: As in `balance`}
        amendments: {type: integer, minimum: 0, description: 'How many amendments the order had. Concurrent ones can move each other''s lines. A removal or
          a refund that names such a line needs the present number, or is refused with ORDER_CHANGED and the `pointer` /shown/amendments'}
    RefundQuote:
      type: object
      additionalProperties: false
      required: [pence, ways]
      properties:
        currency: {$ref: '#/components/schemas/Currency'}
        pence: {$ref: '#/components/schemas/Pence'}
        ways: {type: array, items: {$ref: '#/components/schemas/LedgerPayment'}, description: How much goes back by each method}
    SettlementChoice:
      type: object
      additionalProperties: false
      required: [soldPence, refundPence, duePence]
      properties:
        soldPence: {$ref: '#/components/schemas/Pence', description: The order's price afterwards}
        refundPence: {$ref: '#/components/schemas/Pence', description: What goes back to the customer now}
        duePence: {type: integer, description: What the customer still has to pay afterwards. Negative if staff have to give back money from the door}
    PaymentSettlement:
      type: object
      description: A choice, with the way that its refund goes back
      additionalProperties: false
      required: [soldPence, refundPence, duePence]
      properties:
        soldPence: {$ref: '#/components/schemas/Pence'}
        refundPence: {$ref: '#/components/schemas/Pence'}
        duePence: {type: integer}
        method: {enum: [ONLINE, CASH, CARD_AT_DOOR, null],
          description: 'ONLINE sends the refund through Stripe. The others record that staff have paid it. Leave it out for a bank transfer'}
    SettlementOffer:
      type: object
      additionalProperties: false
      required: [soldPence, paidPence, givenBackPence, disputedPence, owedPence, refunds, choices]
      properties:
        currency: {$ref: '#/components/schemas/Currency'}
        soldPence: {$ref: '#/components/schemas/Pence', description: The price in the books}
        paidPence: {$ref: '#/components/schemas/Pence', description: 'All payments, before any refund'}
        givenBackPence: {$ref: '#/components/schemas/Pence', description: 'What has really gone back, or is under way'}
        owedPence: {type: integer, description: What the refunds in the books exceed that by. It can be negative}
        disputedPence: {$ref: '#/components/schemas/Pence', description: "What the customer's bank has taken back. It is not given back again"}
        refunds: {type: array, items: {$ref: '#/components/schemas/Refund'}}
        choices: {type: array, items: {$ref: '#/components/schemas/SettlementChoice'},
          description: The most likely first. Empty if nothing waits to be settled}
        test: {const: true, description: 'Present for a test order, whose money can go back only through Stripe'}
    Repayment:
      type: object
      additionalProperties: false
      properties:
        method: {enum: [CASH, CARD_AT_DOOR, null],
          description: 'Leave it out for a bank transfer, which touches neither till nor terminal'}
    OrderPayment:
      type: object
      additionalProperties: false
      required: [onlinePence, takenPence, refunds]
      properties:
        method: {$ref: '#/components/schemas/PaymentMethod', description: Absent if the order is paid at the door and no payment method was chosen}
        online: {enum: [UNPAID, HELD, TAKEN, RELEASING, RELEASED],
          description: The state of the payment at Stripe. Absent if the order was never meant to be paid online}
        onlinePence: {$ref: '#/components/schemas/Pence', description: 'The amount held or captured at Stripe, minus automatic refunds'}
        takenPence: {$ref: '#/components/schemas/Pence', description: 'The amount charged to the card, before refunds'}
        url: {type: string,
          description: "The URL of Stripe's payment page. It appears shortly after the order is placed, and disappears when the order no longer awaits
            payment"}
        payBy: {$ref: '#/components/schemas/Time', description: When the order ends if it is still awaiting payment}
        openedAt: {$ref: '#/components/schemas/Time', description: 'When an order that was to be paid online reached the kitchen'}
        refunds: {type: array, items: {$ref: '#/components/schemas/Refund'}, description: 'Always empty for couriers'}
        dispute: {type: string, description: 'The status of a dispute, as Stripe names it. Couriers do not see it'}
        handedOverAsPaid: {const: true, description: 'Present if the order was shown as paid online when it was completed'}
        collectedPence: {$ref: '#/components/schemas/Pence',
          description: 'The amount paid at the counter, or collected at the door before a correction or a concurrent change altered the amount due'}
        cashStepPence: {type: integer, minimum: 2, description: 'Present if the amount in cash is rounded to a multiple of this. `toCollectPence` is rounded'}
        chargedAtOnce: {const: true, description: 'Present if the customer has paid online by a method without a hold, such as iDEAL'}
        unsettled: {const: true, description: 'Present while a surprise from Stripe waits for a manager. See `getSettlement`'}
        settledPricePence: {type: integer, minimum: 0, description: 'What the order costs now, after all refunds. Present once a manager has changed its price to settle a surprise. `totalPence` stays as it was'}
        door:
          type: object
          additionalProperties: false
          properties:
            recorded: {$ref: '#/components/schemas/RecordedPayments', description: The parts of `collectedPence`. Absent unless somebody has stated them}
            cashStepPence: {type: integer, minimum: 2, description: 'What cash is rounded to, whatever method the order names'}
            soldBy: {type: string, description: The account that entered an order at the counter}
            tipPence: {type: integer, minimum: 1, description: "The part of a sold order's tip that was not paid online"}
    Refund:
      type: object
      additionalProperties: false
      required: [id, pence, state, at, automatic]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        pence: {$ref: '#/components/schemas/Pence'}
        state: {enum: [WANTED, STOPPED, PENDING, DONE, FAILED, BY_HAND],
          description: 'FAILED: the restaurant owes the money. STOPPED: the refund was not made, and the settlement of a surprise deals with
            its amount. BY_HAND: the restaurant paid the refund itself'}
        reason: {type: string, description: Absent if the refund was created directly at Stripe}
        at: {$ref: '#/components/schemas/Time'}
        automatic: {type: boolean, description: 'Whether the refund was made automatically, because the order was cancelled or dishes were removed'}
        payment: {enum: [CASH, CARD_AT_DOOR, AT_DOOR, ONLINE],
          description: 'The payment that it returns. A request that spans several payments makes one refund for each. Missing in old refunds'}
        method: {enum: [CASH, CARD_AT_DOOR, AT_DOOR, ONLINE], description: 'How the money goes back; AT_DOOR if nobody has said. Missing in old refunds'}
    DoorPayments:
      type: array
      items:
        type: object
        additionalProperties: false
        required: [pence]
        properties: {method: {enum: [CASH, CARD_AT_DOOR, null]}, pence: {type: integer}}
    Ruling: {enum: [FIRST, SECOND, BOTH], description: Which of two hand-overs the customer has paid}
    VoidDecision: {enum: [SALE_STANDS, VOIDED, VOIDED_BEFORE_CASH_UP],
      description: 'Whether the money of a void that has waited was given back. For VOID_OF_CLOSED_DAY, VOIDED takes the cash from the till of the
        next open day, and VOIDED_BEFORE_CASH_UP from the one that was counted'}
    Author:
      type: object
      additionalProperties: false
      description: An account, or a paired tablet on which nobody had signed in
      required: [id]
      properties: {id: {type: string}, name: {type: string}}
    SaleAuthors:
      type: object
      additionalProperties: false
      description: Who did what to a sale at the counter. Missing in old orders. The answer that places an order does not have it yet
      properties:
        soldBy: {$ref: '#/components/schemas/Author'}
        voidedBy: {$ref: '#/components/schemas/Author', description: Who has voided the sale or cancelled it after it was paid}
        voidedOn: {type: string, description: "The paired tablet's name"}
        allowedBy: {$ref: '#/components/schemas/Author', description: The manager who has entered a PIN or has decided later}
        saleStands: {const: true, description: 'Present if the void has only stopped the cooking, and no manager has allowed it'}
        removedDishesCount: {const: true, description: 'Present if the order has lost dishes that the books still count, because no manager has allowed that'}
    Settlement:
      type: object
      additionalProperties: false
      properties:
        happened: {anyOf: [{$ref: '#/components/schemas/Ruling'}, {type: 'null'}], description: 'Required for a second hand-over, and not allowed otherwise'}
        decision: {anyOf: [{$ref: '#/components/schemas/VoidDecision'}, {type: 'null'}],
          description: 'Required for VOID_OF_OTHERS_SALE, VOID_OF_CLOSED_DAY and REMOVAL_FROM_OTHERS_SALE, and not allowed otherwise.
            For a removal, VOIDED takes the dishes off the sale, which is then overpaid until you refund it'}
    TabletPairing:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string, minLength: 1, maxLength: 30}
    TabletCredential:
      type: object
      additionalProperties: false
      required: [id, name, restaurantId, session, pairedAt]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        name: {type: string}
        restaurantId: {$ref: '#/components/schemas/Id'}
        session: {type: string, description: 'For `Authorization: Bearer`'}
        pairedAt: {$ref: '#/components/schemas/Time'}
    Tablets:
      type: object
      additionalProperties: false
      required: [items, people]
      properties:
        items:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [id, name, pairedAt, heardAt, completeAt, mayHoldMore]
            properties:
              id: {$ref: '#/components/schemas/Id'}
              name: {type: string}
              pairedAt: {$ref: '#/components/schemas/Time'}
              heardAt: {$ref: '#/components/schemas/Time'}
              completeAt: {$ref: '#/components/schemas/Time', description: When it last had nothing to send}
              mayHoldMore: {type: boolean, description: 'Whether it has reported unsent taps, or has been silent for 45 seconds'}
        people:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [name, manages, hasPin, canApprove, locked]
            properties: {name: {type: string}, manages: {type: boolean}, hasPin: {type: boolean}, canApprove: {type: boolean}, locked: {type: boolean},
              pinEnded: {type: boolean}}
    TabletReport:
      type: object
      additionalProperties: false
      required: [after, through, last, sales]
      properties:
        after: {type: integer, minimum: 0, maximum: 2147483647, description: The `through` of the last answer}
        through: {type: integer, minimum: 0, maximum: 2147483647, description: All taps up to this number were answered}
        last: {type: integer, minimum: 0, maximum: 2147483647, description: The number of the newest tap}
        sales:
          type: array
          maxItems: 500
          description: The counter sales, and their voids and cancellations, among the taps after `after`, up to `through`
          items:
            type: object
            additionalProperties: false
            required: [orderId, voided]
            properties: {orderId: {$ref: '#/components/schemas/Id'}, voided: {type: boolean}}
    TabletReportAnswer:
      type: object
      additionalProperties: false
      required: [through, missing, now, people]
      properties:
        through: {type: integer, description: How far the cluster has stored that it has the log}
        missing: {type: array, items: {$ref: '#/components/schemas/Id'}, description: 'The reported orders that the cluster lacks, or has without their void'}
        now: {$ref: '#/components/schemas/Time'}
        people: {type: array, items: {$ref: '#/components/schemas/TabletPerson'}}
    TabletPerson:
      type: object
      additionalProperties: false
      required: [id, name, manages, canApprove, locked]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        name: {type: string}
        manages: {type: boolean, description: True for the owner and for managers}
        pinCheck: {type: integer, description: 'A number from 0 to 999 that follows from the PIN, as rule T3 in tablets.md says. Absent without a PIN'}
        canApprove: {type: boolean, description: Whether the PIN can allow a refund or a correction}
        locked: {type: boolean}
        pinEnded: {const: true, description: 'Present if the PIN has ended, for example with a new password, and no other has been chosen'}
    PinChoice:
      type: object
      additionalProperties: false
      required: [pin]
      properties:
        pin: {type: string, pattern: '^[0-9]{4,12}$', description: 'Not one repeated digit, and not a run such as 1234'}
    PinSaved:
      type: object
      additionalProperties: false
      required: [longEnoughToApprove]
      properties:
        longEnoughToApprove: {type: boolean, description: Whether it has the six digits that a manager needs for a refund or a correction}
    RecordedPayments:
      type: array
      maxItems: 20
      items:
        type: object
        additionalProperties: false
        required: [method, pence]
        properties: {method: {enum: [CASH, CARD_AT_DOOR]}, pence: {type: integer, minimum: 1}}
    HandOverPayments:
      type: object
      additionalProperties: false
      properties:
        payments: {anyOf: [{$ref: '#/components/schemas/RecordedPayments'}, {type: 'null'}],
          description: "What the customer has paid now. If absent, that is `toCollectPence` by the order's method. A shortfall shows as `unpaidPence`"}
        tipPence: {type: [integer, 'null'], minimum: 0,
          description: 'The part of `payments` that is a tip. Without `payments`, it comes on top of what is due'}
        shown: {$ref: '#/components/schemas/Shown',
          description: 'If the order has changed since, what was shown is recorded, and the difference is unpaid or overpaid. Money that was taken
            for an order that has ended since is recorded too'}
    PaymentCorrection:
      type: object
      additionalProperties: false
      required: [payments]
      properties:
        payments: {$ref: '#/components/schemas/RecordedPayments'}
        tipPence: {type: [integer, 'null'], minimum: 0,
          description: 'The part of `payments` that is a tip. It replaces `payment.door.tipPence`. If absent, the tip stays as it is'}
        shown: {$ref: '#/components/schemas/Shown'}
    Voiding:
      type: object
      additionalProperties: false
      required: [reason]
      properties: {reason: {type: string, minLength: 1, maxLength: 500}, shown: {$ref: '#/components/schemas/Shown'}}
    TillMovement:
      type: object
      additionalProperties: false
      required: [pence, reason]
      properties:
        pence: {type: integer, not: {const: 0}, description: Negative for cash that is paid out}
        reason: {type: string, minLength: 1, maxLength: 500}
    AmendmentRequest:
      type: object
      additionalProperties: false
      description: At least one change is required
      minProperties: 1
      properties:
        lines: {type: [array, 'null'], maxItems: 50, items: {$ref: '#/components/schemas/BasketLine'}, description: The dishes to add}
        allergy: {$ref: '#/components/schemas/Allergy', description: 'It is added to the allergy that the order has, until the order has left. Until an upgrade has finished, it needs `lines`'}
        deliverTo: {anyOf: [{$ref: '#/components/schemas/DeliverTo'}, {type: 'null'}], description: 'Replaces the name, the address and the phone number'}
        postcode: {type: [string, 'null'], maxLength: 100, description: 'Only with `deliverTo`. If absent, the postcode stays'}
        wantedAt: {type: [string, 'null'], format: date-time, description: Another time on the same business day}
        paymentMethod: {enum: [CASH, CARD_AT_DOOR, null], description: Only for an order that is not paid yet}
        service: {enum: [DELIVERY, COLLECTION, null],
          description: 'Changes the service and its fees. A delivery needs `deliverTo` and `postcode`. Not for counter orders'}
        newFee: {type: [boolean, 'null'], description: 'With `deliverTo`: charges the delivery fee of the new address'}
        lookup: {anyOf: [{$ref: '#/components/schemas/AddressLookup'}, {type: 'null'}],
          description: 'For the new address, as in an order'}
    Amendment:
      type: object
      additionalProperties: false
      required: [id, at, lines, changes]
      properties:
        id: {type: string}
        at: {$ref: '#/components/schemas/Time'}
        lines: {type: array, items: {type: integer, minimum: 0}, description: "The places of the added dishes in the order's `lines`"}
        changes: {type: array, items: {enum: [ADDRESS, TIME, PAYMENT_METHOD, SERVICE, FEE]}}
        crossed: {const: true, description: 'Present if somebody ended the order, or left with it, without knowing of this amendment'}
    OrderEvent:
      type: object
      additionalProperties: false
      required: [status, at, by]
      properties:
        status: {enum: [AWAITING_PAYMENT, PLACED, ACCEPTED, EXPIRED, REJECTED, CANCELLED, PREPARING, READY, OUT_FOR_DELIVERY, DELIVERY_FAILED, COMPLETED, DELAYED, SHORTENED,
          HANDED_OVER, TAKEN_BACK, REFUND, AMENDED, PAYMENTS_CORRECTED, MARKED]}
        at: {$ref: '#/components/schemas/Time'}
        by: {enum: [customer, restaurant, courier, system, operator]}
        reason: {type: string, description: Absent if no reason was given}
    OrderPage:
      type: object
      additionalProperties: false
      required: [items, nextCursor]
      properties:
        items: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/Order'}}
        nextCursor: {$ref: '#/components/schemas/NextCursor'}
        districts: {type: array, maxItems: 20, items: {type: string},
          description: The postcode districts of the area. Present only for offers that are selected by district and not by distance}
    ListEvent:
      description: The whole list, which replaces the client's copy.
      type: object
      additionalProperties: false
      required: [watch, items, more]
      properties:
        watch: {type: string}
        items: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/Order'}}
        more: {type: boolean, description: Whether the list was truncated at its size limit}
    OrderChangedEvent:
      description: >-
        A new or changed order. Remove the order from your copy of the list if it is there, and insert it after the order whose id is in `after`.
      type: object
      additionalProperties: false
      required: [watch, after, order]
      properties:
        watch: {type: string}
        after: {type: [string, 'null'], description: The id of the preceding order in the list. Null if this order is the first}
        order: {$ref: '#/components/schemas/Order'}
    OrderGoneEvent:
      description: An order has left the list.
      type: object
      additionalProperties: false
      required: [watch, id]
      properties:
        watch: {type: string}
        id: {$ref: '#/components/schemas/Id'}
    MoreEvent:
      description: The list has become truncated at its size limit, or is no longer truncated.
      type: object
      additionalProperties: false
      required: [watch, more]
      properties:
        watch: {type: string}
        more: {type: boolean, description: Whether the list was truncated at its size limit}
    SideEvent:
      description: Says whether the stream's lists can lack orders. It has no id.
      type: object
      additionalProperties: false
      required: [watch, complete, behind, heard, unheard, frontEnd, otherFrontEnds]
      properties:
        watch: {const: side}
        complete: {type: boolean, description: True if no member is unheard and the stream is not behind}
        behind: {type: boolean, description: Whether the stream has failed for three seconds to read a change of a kitchen's list}
        heard: {type: array, items: {type: string}, description: The replica managers whose orders this front end can read}
        unheard: {type: array, items: {type: string}, description: 'The other replica managers, which may be dead or may be taking orders'}
        frontEnd: {type: string, description: The URL of this front end}
        otherFrontEnds: {type: array, items: {type: string}, description: The URLs of the other front ends. Empty while no member is unheard}
    MessagesEvent:
      description: The first page of the inbox.
      type: object
      additionalProperties: false
      required: [watch, items, nextCursor]
      properties:
        watch: {type: string}
        items: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/Message'}}
        nextCursor: {$ref: '#/components/schemas/NextCursor'}
    Reason:
      type: object
      additionalProperties: false
      properties:
        reason: {anyOf: [{$ref: '#/components/schemas/Note'}, {type: 'null'}]}
    Shortening:
      type: object
      additionalProperties: false
      required: [lines]
      properties:
        lines:
          type: array
          minItems: 1
          maxItems: 50
          items:
            type: object
            additionalProperties: false
            required: [line, quantity]
            properties:
              line: {type: integer, minimum: 0, maximum: 49, description: 'The index of the line in the order, starting at 0'}
              quantity: {type: integer, minimum: 0, maximum: 99, description: The quantity that remains}
        shown: {$ref: '#/components/schemas/Shown', description: Only `amendments` counts}
        reason: {anyOf: [{$ref: '#/components/schemas/Note'}, {type: 'null'}]}
    RequiredReason:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        reason: {allOf: [{$ref: '#/components/schemas/Note'}, {pattern: '\S'}]}
    ReadyAt:
      type: object
      additionalProperties: false
      properties:
        readyAt: {type: [string, 'null'], format: date-time}
    RequiredReadyAt:
      type: object
      additionalProperties: false
      required: [readyAt]
      properties:
        readyAt: {type: string, format: date-time}
    Claim:
      type: object
      additionalProperties: false
      required: [id, status, courier]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        status: {$ref: '#/components/schemas/Status'}
        courier: {type: [string, 'null'], description: Null if no courier is assigned to the delivery}
    Drivers: {enum: [PUBLIC, OWN, OWN_FIRST],
      description: "Who is offered a restaurant's deliveries. Its own drivers always are. Approved couriers are offered a delivery immediately, never,
        or 15 minutes after the kitchen received the order"}
    DriversRequest:
      type: object
      additionalProperties: false
      required: [drivers]
      properties:
        drivers: {$ref: '#/components/schemas/Drivers'}
    DriversSetting:
      type: object
      additionalProperties: false
      required: [restaurantId, drivers]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        drivers: {$ref: '#/components/schemas/Drivers'}
    HandOver:
      type: object
      additionalProperties: false
      properties:
        driver: {anyOf: [{$ref: '#/components/schemas/ShortText'}, {type: 'null'}],
          description: The name of one of the restaurant's drivers. The default is the caller}

    # Offers.
    DishSelection:
      type: object
      additionalProperties: false
      description: The dishes with these ids, and all dishes under these headings. At least one dish or heading is required.
      properties:
        itemIds: {type: [array, 'null'], maxItems: 100, items: {$ref: '#/components/schemas/Id'}}
        headings: {type: [array, 'null'], maxItems: 100, items: {type: string, minLength: 1, maxLength: 100}}
    RewardType:
      enum: [FREE_DISH, CHEAPEST_FREE, PERCENT, AMOUNT, FREE_DELIVERY]
      description: >-
        FREE_DISH: the cheapest portion of `dishes` in the basket is free, with its choices; the customer adds it. CHEAPEST_FREE: the portions are
        sorted by price, dearest first, and the last of every `count` is free. Combined offers apply in the order of this list, those for particular
        dishes first, each to what the others have left to pay.
    Reward:
      type: object
      additionalProperties: false
      required: [type]
      properties:
        type: {$ref: '#/components/schemas/RewardType'}
        percent: {type: [integer, 'null'], minimum: 1, maximum: 100, description: Only for PERCENT. The discount is rounded down}
        pence: {type: [integer, 'null'], minimum: 1, maximum: 100000000000, description: Only for AMOUNT}
        count: {type: [integer, 'null'], minimum: 2, maximum: 99, description: 'Only for CHEAPEST_FREE; 3 means three for the price of two'}
        maxPence: {type: [integer, 'null'], minimum: 1, maximum: 100000000000, description: The most that the reward takes off one order}
        dishes: {anyOf: [{$ref: '#/components/schemas/DishSelection'}, {type: 'null'}],
          description: 'What the reward is taken off; absent for all the food. Required for FREE_DISH, and not allowed for FREE_DELIVERY'}
    OfferConditions:
      type: object
      additionalProperties: false
      description: >-
        An order must meet all the conditions that are present. A free dish does not count towards `minimumPence` or `dishes`, except with
        `everyNthOrder`. The last four conditions count uses, so an order that gets the reward needs a majority of the replica managers; an order
        that ends without being completed gives its use back. A guest counts as one customer for as long as the guest id is kept. A code's limit
        for each customer also holds for each telephone number. Automatic offers that depend on the customer do not apply to orders that staff enter.
      properties:
        minimumPence: {type: [integer, 'null'], minimum: 0, maximum: 100000000000, description: 'The least that the food must cost, before discounts'}
        service: {anyOf: [{$ref: '#/components/schemas/Service'}, {type: 'null'}]}
        dishes: {anyOf: [{$ref: '#/components/schemas/DishSelection'}, {type: 'null'}], description: The basket must hold one of these dishes}
        firstDay: {type: [string, 'null'], format: date, description: The first business day that the order may be for}
        lastDay: {type: [string, 'null'], format: date, description: The last business day that the order may be for}
        firstOrder: {type: [boolean, 'null'], description: Only a customer's first order at the restaurant gets the reward}
        everyNthOrder: {type: [integer, 'null'], minimum: 2, maximum: 50,
          description: "10 rewards the order after nine completed orders that met the other conditions. Only the customer's newest 5,000 orders are
            searched. Such an offer cannot have a code"}
        limit: {type: [integer, 'null'], minimum: 1, maximum: 1000000, description: 'Uses by all customers together, counted from when a limit is set'}
        limitPerCustomer: {type: [integer, 'null'], minimum: 1, maximum: 1000000}
    OfferRequest:
      type: object
      additionalProperties: false
      required: [name, reward]
      properties:
        name: {type: string, minLength: 1, maxLength: 100, description: 'What customers read in the shop, the basket and the receipt'}
        code: {type: [string, 'null'], description: '3 to 32 letters, digits and dashes, which the customer sends as `voucher`. Absent for an automatic offer'}
        reward: {$ref: '#/components/schemas/Reward'}
        conditions: {anyOf: [{$ref: '#/components/schemas/OfferConditions'}, {type: 'null'}]}
        hours: {anyOf: [{$ref: '#/components/schemas/HoursRequest/properties/hours'}, {type: 'null'}],
          description: 'When the offer applies, judged by the time that the order is for. A line may have only days or only times. Absent for always'}
        combines: {type: [boolean, 'null'], default: false, description: 'Whether the offer applies on top of others. Of the offers that do not combine, only the best applies'}
        showsCode: {type: [boolean, 'null'], default: false, description: Whether the shop lists the offer with its code}
        atCounter: {type: [boolean, 'null'], default: false, description: Whether it also applies at the counter and at tables}
        active: {type: [boolean, 'null'], default: true, description: False pauses the offer}
    Offer:
      type: object
      additionalProperties: false
      required: [id, name, reward, conditions, combines, showsCode, active, status]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        name: {type: string}
        code: {type: string}
        reward: {$ref: '#/components/schemas/Reward'}
        conditions: {$ref: '#/components/schemas/OfferConditions'}
        hours: {type: object, additionalProperties: {$ref: '#/components/schemas/Spans'}, description: 'By day, from mon to sun'}
        hoursLine: {type: string, description: 'The same hours as one line, which a request can send as `hours`'}
        combines: {type: boolean}
        showsCode: {type: boolean}
        atCounter: {const: true}
        active: {type: boolean}
        status: {enum: [ACTIVE, PAUSED, NOT_STARTED, ENDED, USED_UP]}
        used: {type: integer, minimum: 0, description: Present for the restaurant if the offer has a `limit`}
        notOnMenu: {type: array, items: {type: string}, description: "For the restaurant: the offer's dish ids and headings that the menu no longer has"}
    Offers:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Offer'}}
    AppliedOffers:
      type: array
      description: >-
        The offers and the voucher whose discounts add up to `discountPence`. Absent if there are none, and missing in old orders. When the kitchen
        takes dishes off, the rewards are calculated again for what is left, without their conditions, and never give more than before.
      items:
        type: object
        additionalProperties: false
        required: [id, name, type, discountPence]
        properties:
          id: {$ref: '#/components/schemas/Id', description: A voucher's id is its code}
          name: {type: string, description: A voucher's name is its code}
          code: {type: string, description: Absent for an automatic offer}
          type: {$ref: '#/components/schemas/RewardType'}
          percent: {type: integer, description: Only for PERCENT}
          count: {type: integer, description: Only for CHEAPEST_FREE}
          discountPence: {$ref: '#/components/schemas/Pence'}
          eligibleLines: {type: array, items: {type: integer, minimum: 0}, description: 'For a reward on particular dishes: their indexes in `lines`'}
          linePence: {type: array, items: {$ref: '#/components/schemas/Pence'},
            description: "For a reward on particular dishes: each line's share of the discount, in the order of `lines`. The dishes that have earned a free dish share its discount"}
    OfferHint:
      type: object
      additionalProperties: false
      description: Why an offer does not apply to a basket.
      required: [offerId, name, reward, reason, detail]
      properties:
        offerId: {$ref: '#/components/schemas/Id'}
        name: {type: string}
        code: {type: string, description: Present if this is the code that the request has}
        reward: {$ref: '#/components/schemas/Reward'}
        reason:
          enum: [OTHER_RESTAURANT, ENDED, NOT_STARTED, USED_UP, NOT_FIRST_ORDER, OUTSIDE_HOURS, OTHER_SERVICE, DISH_MISSING, BELOW_MINIMUM,
            REWARD_DISH_MISSING, ORDERS_MISSING, NOTHING_TO_SAVE, BETTER_OFFER, NO_MAJORITY, NOT_AT_COUNTER]
          description: >-
            DISH_MISSING: the basket has no dish that the conditions ask for. REWARD_DISH_MISSING: the basket lacks the dishes that the reward is taken
            off. ORDERS_MISSING: this order counts towards an offer for every nth order. NOTHING_TO_SAVE: for example, delivery is free already.
            NO_MAJORITY: the offer's uses cannot be counted at the moment, so the basket is priced without it.
        detail: {type: string, description: A sentence in English}
        missingPence: {type: integer, minimum: 1, description: 'For BELOW_MINIMUM: how much more the food must cost'}
        missingPortions: {type: integer, minimum: 1, description: For REWARD_DISH_MISSING}
        service: {$ref: '#/components/schemas/Service', description: 'For OTHER_SERVICE: the service that the offer is for'}
        firstDay: {type: string, format: date, description: For NOT_STARTED}
        everyNthOrder: {type: integer, minimum: 2, description: Present for an offer for every nth order}
        ordersCounted: {type: integer, minimum: 0,
          description: 'With `everyNthOrder`: the completed orders since the last reward. The reward is due when this is `everyNthOrder` - 1'}

    # Unique names and vouchers.
    NameRequest:
      type: object
      additionalProperties: false
      required: [kind, name]
      properties:
        kind: {enum: [ACCOUNT, RESTAURANT]}
        name: {$ref: '#/components/schemas/ShortText', description: "2 to 60 letters and digits, with single spaces or any of '-_.& between them"}
    Name:
      type: object
      additionalProperties: false
      required: [kind, name, owner]
      properties:
        kind: {enum: [ACCOUNT, RESTAURANT]}
        name: {type: string, description: The name as it is displayed}
        owner: {$ref: '#/components/schemas/Id'}
    Voucher:
      type: object
      additionalProperties: false
      required: [code, discountPence, limit]
      properties:
        code: {type: string, description: '3 to 32 letters, digits and dashes'}
        discountPence: {type: integer, minimum: 1, maximum: 100000000000}
        limit: {type: integer, minimum: 1, maximum: 1000000, description: How many times the voucher can be used in total}
        limitPerCustomer: {type: [integer, 'null'], minimum: 1, maximum: 1000000,
          description: How many times each customer can use the voucher. Absent means no limit per customer.}

    IssuedVoucher:
      type: object
      additionalProperties: false
      required: [code, discountPence, limit, limitPerCustomer, used, restaurantId, ended]
      properties:
        code: {type: string}
        discountPence: {$ref: '#/components/schemas/Pence'}
        limit: {type: integer, minimum: 1}
        limitPerCustomer: {type: [integer, 'null'], minimum: 1}
        used: {type: integer, minimum: 0, description: How many times the voucher was used. Orders that end without being completed are not counted}
        restaurantId: {type: [string, 'null'], description: The only restaurant at which the voucher is valid. Null if it is valid at all restaurants}
        ended: {type: boolean}

    VoucherPage:
      type: object
      additionalProperties: false
      required: [items, nextCursor]
      properties:
        items: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/IssuedVoucher'}}
        nextCursor: {$ref: '#/components/schemas/NextCursor'}

    # Messages, notices and reviews.
    TextRequest:
      type: object
      additionalProperties: false
      required: [text]
      properties:
        text: {$ref: '#/components/schemas/WrittenText'}
    MessageRequest:
      type: object
      additionalProperties: false
      required: [to, text]
      properties:
        to: {$ref: '#/components/schemas/ShortText', minLength: 1, description: 'The name of the recipient''s account'}
        text: {$ref: '#/components/schemas/WrittenText'}
    Message:
      type: object
      additionalProperties: false
      required: [id, kind, about, from, role, text, at]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        kind: {enum: [ORDER, DIRECT, BROADCAST]}
        about: {type: [string, 'null'], description: 'The id of the order, or of the restaurant for a broadcast'}
        from: {type: string}
        role: {enum: [customer, restaurant, courier, operator], description: 'The role of the author'}
        text: {type: string}
        at: {$ref: '#/components/schemas/Time'}
        read: {type: boolean, description: 'Present only in an inbox'}
        mentionsAllergy: {type: boolean, description: Whether the text may mention an allergy. Present only in messages about an order}
    MessagePage:
      type: object
      additionalProperties: false
      required: [items, nextCursor]
      properties:
        items: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/Message'}}
        nextCursor: {$ref: '#/components/schemas/NextCursor'}
    MessageIds:
      type: object
      additionalProperties: false
      required: [ids]
      properties:
        ids: {type: array, minItems: 1, maxItems: 100, items: {$ref: '#/components/schemas/Id'}}
    Notice:
      type: object
      additionalProperties: false
      required: [id, text, by, at]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        text: {type: string}
        by: {type: string}
        at: {$ref: '#/components/schemas/Time'}
    NoticePage:
      type: object
      additionalProperties: false
      required: [items, nextCursor]
      properties:
        items: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/Notice'}}
        nextCursor: {$ref: '#/components/schemas/NextCursor'}
    ReviewRequest:
      type: object
      additionalProperties: false
      required: [stars]
      properties:
        stars: {type: integer, minimum: 1, maximum: 5}
        text: {anyOf: [{$ref: '#/components/schemas/Text'}, {type: 'null'}]}
        name: {type: [string, 'null'], maxLength: 100, description: 'The name to publish. Without one, the review is by "a guest". The login name is never published'}
    OwnReview:
      type: object
      additionalProperties: false
      required: [review]
      properties:
        review: {anyOf: [{$ref: '#/components/schemas/Review'}, {type: 'null'}]}
    Review:
      type: object
      additionalProperties: false
      required: [orderId, stars, text, by, at]
      properties:
        orderId: {$ref: '#/components/schemas/Id'}
        stars: {type: integer, minimum: 1, maximum: 5}
        text: {type: [string, 'null']}
        by: {type: string}
        at: {$ref: '#/components/schemas/Time'}
    ReviewPage:
      type: object
      additionalProperties: false
      required: [restaurantId, rating, reviewCount, items, nextCursor]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        rating: {type: [number, 'null'], minimum: 1, maximum: 5}
        reviewCount: {type: integer, minimum: 0}
        items: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/PublicReview'}}
        nextCursor: {$ref: '#/components/schemas/NextCursor'}

    PublicReview:
      type: object
      additionalProperties: false
      required: [stars, text, by, at]
      properties:
        stars: {type: integer, minimum: 1, maximum: 5}
        text: {type: [string, 'null']}
        by: {type: string}
        at: {$ref: '#/components/schemas/Time'}
        id: {$ref: '#/components/schemas/Id', description: An edited review gets a new id}
        answer:
          type: object
          description: The restaurant's reply. Absent if it has not replied
          additionalProperties: false
          required: [text, at, reviewChanged]
          properties:
            text: {type: string}
            at: {$ref: '#/components/schemas/Time'}
            reviewChanged: {type: boolean, description: Whether the reply was written for an earlier version of the review}

    ReviewAnswerRequest:
      type: object
      additionalProperties: false
      required: [text]
      properties:
        text: {type: [string, 'null'], maxLength: 1000, description: Null deletes the reply}

    # Accounts.
    AccountRequest:
      type: object
      additionalProperties: false
      required: [name, password]
      properties:
        name: {$ref: '#/components/schemas/ShortText', description: "2 to 60 letters and digits, with single spaces or any of '-_.& between them"}
        password: {$ref: '#/components/schemas/NewPassword'}
        role: {anyOf: [{$ref: '#/components/schemas/Role'}, {type: 'null'}], description: 'The default is CUSTOMER'}
    Account:
      type: object
      additionalProperties: false
      required: [id, name, role, customerId]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        name: {type: string}
        role: {$ref: '#/components/schemas/Role'}
        customerId: {$ref: '#/components/schemas/Id', description: 'The customer whose orders belong to the account'}
    Looked: {type: integer, minimum: 0, description: How many entries were scanned for this page. A page can be empty even though more pages follow}
    SoughtRestaurants:
      type: object
      additionalProperties: false
      required: [items, nextCursor, looked]
      properties:
        items: {type: array, maxItems: 20, items: {$ref: '#/components/schemas/SoughtRestaurant'}}
        nextCursor: {$ref: '#/components/schemas/NextCursor'}
        looked: {$ref: '#/components/schemas/Looked'}
    SoughtRestaurant:
      type: object
      additionalProperties: false
      required: [id, name, address, postcode, phone, listed, owner]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        name: {type: string}
        address: {type: [string, 'null']}
        postcode: {type: [string, 'null']}
        phone: {type: [string, 'null']}
        listed: {type: boolean}
        owner: {type: [string, 'null'], description: The name of the owner's account}
    SoughtAccounts:
      type: object
      additionalProperties: false
      required: [items, nextCursor, looked]
      properties:
        items: {type: array, maxItems: 20, items: {$ref: '#/components/schemas/ListedAccount'}}
        nextCursor: {$ref: '#/components/schemas/NextCursor'}
        looked: {$ref: '#/components/schemas/Looked'}
    MoneyCase:
      type: object
      additionalProperties: false
      required: [id, kind, pence]
      properties:
        id: {type: string, description: "The problem's id, which is unique within its order"}
        kind:
          enum: [OWED, REFUND_STOPPED, NOT_PAID, KEPT, DISPUTE, FAILING, PAYMENT_UNKNOWN, SECOND_PAYMENT, PAYMENT_MISSING, REFUNDED_TWICE,
            PAYMENT_DIFFERED, REFUND_DIFFERED, DISPUTE_DIFFERED, REFUND_PENDING, REFUND_COVERED, OVER_REFUNDED, SURPRISE]
          description: >-
            SURPRISE: see `getSettlement`. Its `pence` is 0. From 0.9.0 on, it replaces REFUND_STOPPED, REFUND_COVERED, OVER_REFUNDED and REFUNDED_TWICE.
            OWED: a refund has failed. REFUND_STOPPED: a manual refund was not made. NOT_PAID: the food was cooked, but the online payment was
            released or refunded. KEPT: Stripe has captured money that the payment ledger shows as released. DISPUTE: a dispute is open or lost,
            and `pence` is the disputed amount; a status that begins with `warning_` is an inquiry, which has taken no money.
            REFUND_PENDING: a refund waits because the available balance of the Stripe account is too low.
            REFUND_COVERED: `pence` of a failed refund is no longer owed, because other refunds cover it. OVER_REFUNDED: Stripe's refunds and
            repayments by hand together exceed the payment by `pence`.
            FAILING: the calls to Stripe keep failing. PAYMENT_UNKNOWN: Stripe has a payment that the ledger lacks. SECOND_PAYMENT: the ledger has a
            different payment for the order. PAYMENT_MISSING: the ledger has a payment that Stripe lacks. REFUNDED_TWICE: Stripe has refunded money
            that was also repaid by hand. The three kinds that end in _DIFFERED
            need no manual action: the reconciliation has fetched Stripe's state, so
            the ledger is corrected automatically.
        about: {type: string, description: 'The id of the refund or payment, or the status of the dispute'}
        pence: {$ref: '#/components/schemas/Pence'}
        words: {type: string, description: Stripe's message}
        totals:
          type: object
          description: 'For REFUND_COVERED and OVER_REFUNDED: what the card was charged, what Stripe has refunded, and what was repaid by hand'
          additionalProperties: false
          required: [takenPence, toCardPence, repaidPence]
          properties:
            takenPence: {$ref: '#/components/schemas/Pence'}
            toCardPence: {$ref: '#/components/schemas/Pence'}
            repaidPence: {$ref: '#/components/schemas/Pence'}
    OrderCases:
      type: object
      additionalProperties: false
      required: [orderId, number, unpaidPence, since, cases]
      properties:
        orderId: {$ref: '#/components/schemas/Id'}
        number: {type: string}
        restaurantId: {$ref: '#/components/schemas/Id'}
        restaurantName: {type: string, description: 'Absent if the order is unknown, or was never paid'}
        test: {const: true, description: Present for a test order}
        unpaidPence: {$ref: '#/components/schemas/Pence'}
        since: {$ref: '#/components/schemas/Time'}
        cases: {type: array, maxItems: 50, items: {$ref: '#/components/schemas/MoneyCase'}}
    MoneyCases:
      type: object
      additionalProperties: false
      required: [items, nextCursor]
      properties:
        items: {type: array, maxItems: 20, items: {$ref: '#/components/schemas/OrderCases'}}
        nextCursor: {$ref: '#/components/schemas/NextCursor'}
    TickOffRequest:
      type: object
      additionalProperties: false
      required: [orderId, caseId]
      properties:
        orderId: {$ref: '#/components/schemas/Id'}
        caseId: {type: string, minLength: 1, maxLength: 500}
    CompareRequest:
      type: object
      additionalProperties: false
      required: [account]
      properties:
        account: {type: string, maxLength: 500, description: The Stripe account. Empty for the account that the Stripe API key belongs to}
    Difference:
      type: object
      additionalProperties: false
      required: [orderId, number, found]
      properties:
        orderId: {$ref: '#/components/schemas/Id'}
        number: {type: string}
        found: {$ref: '#/components/schemas/MoneyCase'}
    ComparisonReport:
      type: object
      additionalProperties: false
      required: [startedAt, since, payments, refunds, disputes, differences, more]
      properties:
        startedAt: {$ref: '#/components/schemas/Time'}
        since: {$ref: '#/components/schemas/Time'}
        payments: {type: integer, minimum: 0}
        refunds: {type: integer, minimum: 0}
        disputes: {type: integer, minimum: 0}
        differences: {type: array, maxItems: 50, items: {$ref: '#/components/schemas/Difference'}}
        more: {type: integer, minimum: 0,
          description: How many more differences were found than are listed. They too are corrected or reported as payment problems}
    Comparison:
      type: object
      additionalProperties: false
      required: [account]
      properties:
        account: {type: string, description: The Stripe account. Empty for the account that the Stripe API key belongs to}
        last: {$ref: '#/components/schemas/ComparisonReport'}
        nextAt: {$ref: '#/components/schemas/Time'}
        failure: {type: string, description: Why the last attempt to reconcile failed}
    Comparisons:
      type: object
      additionalProperties: false
      required: [items, nextCursor]
      properties:
        items: {type: array, maxItems: 20, items: {$ref: '#/components/schemas/Comparison'}}
        nextCursor: {$ref: '#/components/schemas/NextCursor'}
    ErasurePreview:
      type: object
      additionalProperties: false
      required: [account, orders, moreOrders]
      properties:
        account:
          type: [object, 'null']
          additionalProperties: false
          required: [id, name, role]
          properties: {id: {$ref: '#/components/schemas/Id'}, name: {type: string}, role: {$ref: '#/components/schemas/Role'}}
        orders: {type: integer, minimum: 0, maximum: 1000}
        moreOrders: {type: boolean, description: Whether there are more orders than were counted}
    DeedKind:
      enum: [COURIER_APPROVED, APPROVAL_WITHDRAWN, REFUND, REFUND_REPAID, PAYMENT_SETTLED, DAY_CASHED_UP, ORDER_CANCELLED, ORDER_SHORTENED, RESET_LINK, INVITATION,
        INVITATION_WITHDRAWN, ACCOUNT_CREATED, ACCOUNT_DELETED, RESTAURANT_GIVEN, OWNER_REMOVED, SETTINGS, EXPORT, ERASURE, RETENTION,
        DATE_CONFIRMED,
        KIT_DOWNLOADED, KIT_REVOKED, PAYMENTS_CORRECTED, SALE_VOIDED, CUSTOMERS_DOWNLOADED, TABLET_PAIRED, TABLET_REMOVED, TERMS_SET, COURIER_PAY_DEDUCTED,
        CUSTOMER_BLOCKED, BLOCK_LIFTED, SECOND_FACTOR_ENROLLED, SECOND_FACTOR_REPLACED, SECOND_FACTOR_REMOVED, SECOND_FACTOR_RESET,
        RECOVERY_CODES_REPLACED, SECOND_FACTOR_RULE_SET,
        STAFF_JOB_SET, STAFF_REMOVED, PASSWORD_CHANGED, PASSWORD_RESET, LOGGED_OUT_EVERYWHERE, PIN_SET,
        WEBHOOK_ADDED, WEBHOOK_REMOVED, ACCESS_KEPT, STRIPE_ACCOUNT_SET, WEBHOOK_TURNED_ON, DELIVERIES_OPENED, REPLY_ADDRESS_SET]
      description: ORDER_CANCELLED and ORDER_SHORTENED are an operator's corrections of a completed order
    NamedInRecord:
      type: object
      additionalProperties: false
      required: [id]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        name: {type: string}
    RecordEntry:
      type: object
      additionalProperties: false
      required: [id, at, kind, by, details]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        at: {$ref: '#/components/schemas/Time'}
        kind: {$ref: '#/components/schemas/DeedKind'}
        by:
          type: object
          additionalProperties: false
          required: [kind]
          properties:
            kind: {enum: [ACCOUNT, CREDENTIAL, CLUSTER]}
            id: {$ref: '#/components/schemas/Id'}
            name: {type: string}
        account: {$ref: '#/components/schemas/NamedInRecord'}
        restaurant: {$ref: '#/components/schemas/NamedInRecord'}
        order:
          type: object
          additionalProperties: false
          required: [id, number]
          properties:
            id: {$ref: '#/components/schemas/Id'}
            number: {type: string}
        details:
          type: object
          additionalProperties: false
          properties:
            pence: {$ref: '#/components/schemas/Pence'}
            soldPence: {$ref: '#/components/schemas/Pence'}
            refundId: {$ref: '#/components/schemas/Id'}
            tabletId: {$ref: '#/components/schemas/Id'}
            webhookId: {$ref: '#/components/schemas/Id'}
            requiredOfManagers: {type: boolean}
            stripeAccount: {type: string, description: Absent if the restaurant's account was removed}
            from: {type: string, description: The first day of the marketplace terms}
            terms: {$ref: '#/components/schemas/MarketplaceTerms'}
            lines: {type: array, maxItems: 50, items: {type: object}, description: The remaining `quantity` of each `line`}
            role: {$ref: '#/components/schemas/Role'}
            job: {$ref: '#/components/schemas/Job'}
            day: {type: string, format: date, description: The day that was cashed up or confirmed}
            before: {type: array, items: {type: object}, description: The `method` and `pence` of each payment that was corrected or voided}
            tip: {type: object, description: 'A corrected tip, with `beforePence` and `pence`'}
            payments: {$ref: '#/components/schemas/RecordedPayments'}
            reason: {$ref: '#/components/schemas/DeductionReason'}
            erasureId: {$ref: '#/components/schemas/Id'}
            months: {type: integer, minimum: 1, description: The retention period}
            customers: {type: integer, minimum: 0, description: How many addresses the downloaded mailing list had}
            changes:
              type: array
              description: >-
                The changed fields of the settings, or `addressExceptions`. `from` is null if there was no value or the default applied. For
                `mailFrom`, only the domain is logged.
              items:
                type: object
                additionalProperties: false
                required: [setting, from, to]
                properties: {setting: {type: string}, from: {}, to: {}}
    RecordPage:
      type: object
      additionalProperties: false
      required: [items, nextCursor]
      properties:
        items: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/RecordEntry'}}
        nextCursor: {$ref: '#/components/schemas/NextCursor'}
    SoughtOrders:
      type: object
      additionalProperties: false
      required: [items, nextCursor, looked, restaurantsLeft]
      properties:
        items: {type: array, maxItems: 20, items: {$ref: '#/components/schemas/Order'}}
        nextCursor: {$ref: '#/components/schemas/NextCursor'}
        looked: {$ref: '#/components/schemas/Looked'}
        restaurantsLeft: {type: integer, minimum: 0,
          description: 'How many restaurants remain to be scanned. For UNANSWERED, all restaurants together count as one'}
    ErasureRequest:
      type: object
      additionalProperties: false
      properties:
        password: {type: string, maxLength: 500, description: The password of the account that is logged in}
        code: {$ref: '#/components/schemas/Code'}
        account: {type: string, maxLength: 100, description: 'Operators only: the name or id of the account to erase, which may be a deleted account'}
        orderIds: {type: array, minItems: 1, maxItems: 1000, description: 'Operators only: the orders to erase', items: {$ref: '#/components/schemas/Id'}}
        wholeCustomer: {type: boolean, default: false,
          description: 'Also erase all other data of the guests, telephone customers and the one account that placed these orders'}
    Erasure:
      type: object
      additionalProperties: false
      required: [id, kind, stage, askedAt, completedAt, orders, missing, openOrderCount, openOrders]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        kind: {enum: [PERSON, RETENTION]}
        stage: {enum: [ASKED, GATHERING, ERASING, PURGING, COMPLETE]}
        askedAt: {$ref: '#/components/schemas/Time'}
        completedAt: {$ref: '#/components/schemas/TimeOrNull',
          description: 'Null while the erasure is in progress, and if a restore from a backup completed it'}
        orders: {type: integer, minimum: 0, description: How many orders have been erased so far}
        missing: {type: array, description: The replica managers that the erasure is waiting for, items: {type: string}}
        openOrderCount: {type: integer, minimum: 0, description: How many open orders must finish before the erasure continues}
        openOrders: {type: array, description: The ids of the open orders. Empty for everyone except operators and the person being erased, items: {$ref: '#/components/schemas/Id'}}
    ErasurePage:
      type: object
      additionalProperties: false
      required: [items, nextCursor]
      properties:
        items: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/Erasure'}}
        nextCursor: {$ref: '#/components/schemas/NextCursor'}
    PersonalData:
      type: object
      additionalProperties: false
      required: [exportedAt, account, names, orders, deliveries, messages, notices, reviews, reviewAnswers, favourites, emails, devices, addresses, mails]
      properties:
        exportedAt: {$ref: '#/components/schemas/Time'}
        account:
          type: [object, 'null']
          additionalProperties: false
          required: [id, name, role, createdAt, deleted, approval, jobs, restaurants]
          properties:
            id: {$ref: '#/components/schemas/Id'}
            name: {type: string}
            role: {$ref: '#/components/schemas/Role'}
            createdAt: {$ref: '#/components/schemas/Time'}
            deleted: {type: boolean}
            approval: {enum: [APPROVED, WAITING, WITHDRAWN, null]}
            jobs: {$ref: '#/components/schemas/Jobs'}
            restaurants: {type: array, description: The restaurants that the account owns, items: {$ref: '#/components/schemas/Id'}}
        names: {type: array, items: {type: string}}
        orders: {type: array, items: {$ref: '#/components/schemas/Order'}}
        deliveries: {type: array, description: 'The deliveries that the person made as a courier, without customer data', items: {$ref: '#/components/schemas/Order'}}
        messages:
          type: array
          description: The messages that the person sent and received
          items:
            type: object
            additionalProperties: false
            required: [id, kind, about, from, role, text, at, written]
            properties:
              id: {$ref: '#/components/schemas/Id'}
              kind: {enum: [ORDER, DIRECT, BROADCAST]}
              about: {type: [string, 'null']}
              from: {type: string}
              role: {type: string}
              text: {type: string}
              at: {$ref: '#/components/schemas/Time'}
              written: {type: boolean}
        notices: {type: array, items: {$ref: '#/components/schemas/Notice'}}
        reviews: {type: array, description: Every version of the person's reviews, items: {$ref: '#/components/schemas/Review'}}
        reviewAnswers:
          type: array
          description: The restaurants' replies to the person's reviews
          items:
            type: object
            additionalProperties: false
            required: [orderId, text, at]
            properties:
              orderId: {$ref: '#/components/schemas/Id'}
              text: {type: string}
              at: {$ref: '#/components/schemas/Time'}
        favourites:
          type: array
          description: Every change to the person's favourites
          items:
            type: object
            additionalProperties: false
            required: [restaurantId, 'on', at]
            properties:
              restaurantId: {$ref: '#/components/schemas/Id'}
              'on': {type: boolean}
              at: {$ref: '#/components/schemas/Time'}
        consents:
          type: array
          description: Every agreement to a restaurant's news, and every withdrawal
          items:
            type: object
            additionalProperties: false
            required: [restaurantId, email, agreed, at]
            properties:
              restaurantId: {$ref: '#/components/schemas/Id'}
              email: {type: string}
              agreed: {type: boolean}
              name: {type: [string, 'null']}
              wording: {type: string}
              at: {$ref: '#/components/schemas/Time'}
        emails:
          type: array
          description: Every change to the person's email address. Null means that the address was removed
          items:
            type: object
            additionalProperties: false
            required: [email, at]
            properties:
              email: {type: [string, 'null']}
              at: {$ref: '#/components/schemas/Time'}
        devices:
          type: array
          description: Every change to a push subscription, without its keys
          items:
            type: object
            additionalProperties: false
            required: [id, kind, restaurantId, service, area, removed, at]
            properties:
              id: {$ref: '#/components/schemas/Id'}
              kind: {enum: [CUSTOMER, KITCHEN, COURIER]}
              restaurantId: {type: [string, 'null']}
              service: {type: [string, 'null'], description: 'The host of the push service'}
              area: {type: [object, 'null'], description: The area in which a courier works}
              removed: {type: boolean}
              at: {$ref: '#/components/schemas/Time'}
        addresses:
          type: array
          description: All delivery addresses that the person ever saved
          items:
            type: object
            additionalProperties: false
            required: [name, line1, line2, postcode, phone, doorNote, at]
            properties:
              name: {type: string}
              line1: {type: string}
              line2: {type: [string, 'null']}
              postcode: {type: string}
              phone: {type: [string, 'null']}
              position: {$ref: '#/components/schemas/Position', description: 'The customer''s own pin'}
              doorNote: {type: [string, 'null']}
              at: {$ref: '#/components/schemas/Time'}
        mails:
          type: array
          description: The emails that were queued for the person
          items:
            type: object
            additionalProperties: false
            required: [about, state, at]
            properties:
              about: {type: string, description: 'CONFIRM, RESET, TEST, a change of the second factor, or the id of an order'}
              state: {enum: [WANTED, TAKEN, DONE, GIVEN_UP]}
              at: {$ref: '#/components/schemas/Time'}
    Privacy:
      type: object
      additionalProperties: false
      required: [retentionMonths, postcodeLookups, openData, stripe, mail, push, webhooks, sessionHours, guestCookieDays, tokenCookieDays]
      properties:
        retentionMonths: {type: [integer, 'null'], description: Null if personal data is kept until its erasure is requested}
        postcodeLookups: {type: boolean, description: Whether postcodes are sent to postcodes.io. Only a cluster in the UK can turn this on. Commercial use of Northern Irish postcodes needs a licence}
        openData: {type: boolean, description: Whether the cluster queries OpenStreetMap and the Food Standards Agency about areas}
        stripe: {type: boolean}
        mail: {type: boolean}
        push: {type: boolean, description: Whether devices can subscribe to push notifications}
        webhooks: {type: boolean, description: Whether any restaurant or operator has a webhook that receives orders}
        sessionHours: {type: integer}
        guestCookieDays: {type: integer}
        tokenCookieDays: {type: integer}
        geocoder: {type: string, description: 'The host to which addresses are sent. Absent if there is none'}
        tileServer: {type: string, description: 'The host from which browsers load maps. Absent if there is none'}
    AccountPage:
      type: object
      additionalProperties: false
      required: [items, nextCursor]
      properties:
        items: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/ListedAccount'}}
        nextCursor: {$ref: '#/components/schemas/NextCursor'}
    ListedAccount:
      type: object
      additionalProperties: false
      required: [id, name, role, customerId, createdAt, deleted, jobs]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        name: {type: string}
        role: {$ref: '#/components/schemas/Role'}
        customerId: {$ref: '#/components/schemas/Id'}
        createdAt: {$ref: '#/components/schemas/Time'}
        deleted: {type: boolean}
        approval: {enum: [APPROVED, WAITING, WITHDRAWN],
          description: Only for couriers. A courier with the status WAITING can work while the setting `openToCouriers` is on}
        secondFactor: {const: true, description: Present if the account has a second factor}
        jobs: {$ref: '#/components/schemas/Jobs'}
    ApprovalRequest:
      type: object
      additionalProperties: false
      required: [approved]
      properties:
        approved: {type: boolean}
    DeletedAccount:
      type: object
      additionalProperties: false
      required: [id, name, deleted]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        name: {type: string}
        deleted: {const: true}
        toCheck: {$ref: '#/components/schemas/AccessToCheck'}
    OwnerRequest:
      type: object
      additionalProperties: false
      required: [account]
      properties:
        account: {anyOf: [{$ref: '#/components/schemas/ShortText'}, {type: 'null'}], description: 'The name of the account. Null removes the owner.'}
    Owner:
      type: object
      additionalProperties: false
      required: [restaurantId, owner]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        owner: {anyOf: [{$ref: '#/components/schemas/Account'}, {type: 'null'}]}
        toCheck: {$ref: '#/components/schemas/AccessToCheck'}
    LoginRequest:
      type: object
      additionalProperties: false
      required: [name, password]
      properties:
        name: {type: string, minLength: 1, maxLength: 254, description: 'The name of the account or its confirmed email address'}
        password: {type: string, maxLength: 500}
        code: {$ref: '#/components/schemas/Code'}
        reauthentication: {$ref: '#/components/schemas/Reauthentication'}
    Reauthentication:
      type: boolean
      deprecated: true
      description: Has no effect. Every session needs a recent password for the operations that say so in `x-recent-password`.
    RenewalRequest:
      type: object
      additionalProperties: false
      properties:
        reauthentication: {$ref: '#/components/schemas/Reauthentication'}
        password: {type: string, maxLength: 500, description: Answers `PASSWORD_REQUIRED`. A wrong password counts as a failed login}
        code: {$ref: '#/components/schemas/Code'}
    AccessKind: {enum: [OWNER, OPERATOR, STAFF, PIN, TABLET, INVITATION, WEBHOOK, PUSH_SUBSCRIPTION, EMAIL_ADDRESS]}
    AccessEntry:
      type: object
      additionalProperties: false
      required: [kind, id, reasonsToCheck]
      properties:
        kind: {$ref: '#/components/schemas/AccessKind'}
        id: {type: string, description: 'The id of the tablet, invitation, webhook or subscription, or of the account'}
        restaurantId: {$ref: '#/components/schemas/Id', description: Absent for an entry of the whole site}
        name: {type: string, description: "The name of the person or the tablet, the webhook's URL, or the email address"}
        job: {$ref: '#/components/schemas/Job'}
        grantedBy: {type: string, description: "A username. Absent if it is not known, or if the cluster's credential was used"}
        grantedAt: {$ref: '#/components/schemas/Time', description: Absent if it is not known}
        keptBy: {type: string, description: Who last chose to keep the entry}
        reasonsToCheck:
          description: >-
            What has happened since the entry was granted or kept. If there is anything, the owner should keep or remove it. `PASSED_ON` means that
            the operator or manager who granted or kept it needs a check. Keep your own `EMAIL_ADDRESS` at `/v1/email/kept`.
          type: array
          items: {enum: [NEW_PASSWORD, LOGOUT_EVERYWHERE, DISMISSAL, DELETED_ACCOUNT, NEW_OWNER, RESTORE, REVOKED_KIT, PASSED_ON]}
    AccessList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/AccessEntry'}}
    AccessToCheck:
      description: After a change, the entries that keep working and that the owner should keep or remove.
      type: array
      items: {$ref: '#/components/schemas/AccessEntry'}
    KeepAccessRequest:
      type: object
      additionalProperties: false
      required: [entries]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id', description: Leave this out for entries of the whole site}
        entries:
          type: array
          maxItems: 300
          items:
            type: object
            additionalProperties: false
            required: [kind, id]
            properties: {kind: {$ref: '#/components/schemas/AccessKind'}, id: {type: string, minLength: 1}}
    LoggedIn:
      type: object
      additionalProperties: false
      required: [session, expiresAt, account]
      properties:
        session: {type: string, minLength: 1}
        expiresAt: {$ref: '#/components/schemas/Time'}
        account: {$ref: '#/components/schemas/Account'}
        authenticatedAt: {$ref: '#/components/schemas/Time', description: When the password was last given. A tablet's session has none}
        device: {type: string, description: 'Keep it after a logout, and send it as `Grapevine-Device` at the next login. A tablet gets none'}
    LoggedOut:
      type: object
      additionalProperties: false
      required: [loggedOut]
      properties:
        loggedOut: {const: true}
    LogoutEverywhere:
      type: object
      additionalProperties: false
      required: [password]
      properties:
        password: {type: string, minLength: 1, maxLength: 500}
        code: {$ref: '#/components/schemas/Code'}
    LoggedOutEverywhere:
      type: object
      additionalProperties: false
      required: [loggedOut, toCheck, session, expiresAt, account]
      properties:
        loggedOut: {const: true}
        toCheck: {$ref: '#/components/schemas/AccessToCheck'}
        session: {type: string, minLength: 1, description: Send it as a bearer token from now on}
        expiresAt: {$ref: '#/components/schemas/Time'}
        account: {$ref: '#/components/schemas/Account'}
        authenticatedAt: {$ref: '#/components/schemas/Time'}
        device: {type: string, description: As at a login}
    Caller:
      type: object
      additionalProperties: false
      required: [customerId, account, expiresAt, restaurants, jobs, permissions, deliversForAll]
      properties:
        customerId: {$ref: '#/components/schemas/Id'}
        account: {anyOf: [{$ref: '#/components/schemas/Account'}, {type: 'null'}], description: 'Null for guests'}
        expiresAt: {$ref: '#/components/schemas/TimeOrNull'}
        restaurants: {type: array, maxItems: 500, items: {$ref: '#/components/schemas/Id'}, description: 'The restaurants that the account owns'}
        jobs: {$ref: '#/components/schemas/Jobs'}
        permissions: {type: object, maxProperties: 50, additionalProperties: {type: array, items: {enum: [COOK, MANAGE, OWN]}},
          description: 'The permissions that each of your jobs grants, keyed by restaurant id. Owners and operators have all permissions'}
        secondFactorMissingAt: {type: array, items: {$ref: '#/components/schemas/Id'},
          description: "The restaurants where you are a manager, but have a cook's job until you set up a second factor. Left out if there are none"}
        deliversForAll: {type: boolean, description: Whether you may claim the deliveries that are offered to all couriers}
    Code:
      type: [string, 'null']
      maxLength: 100
      description: >-
        Needed if the account has a second factor: the six digits from its authenticator app, or a recovery code. Spaces, dashes and case do not
        matter. Each code works once. Only a retry with the same `Idempotency-Key` can repeat it, for ten minutes.
    RecoveryCodes: {type: array, minItems: 10, maxItems: 10, items: {type: string}, description: Each works once in place of a code from the app}
    SecondFactor:
      type: object
      additionalProperties: false
      required: [enrolled, required]
      properties:
        enrolled: {type: boolean}
        enrolledAt: {$ref: '#/components/schemas/Time'}
        recoveryCodesLeft: {type: integer, minimum: 0, maximum: 10}
        required: {type: boolean, description: Whether the account manages a restaurant that requires a second factor}
    SecondFactorSecret:
      type: object
      additionalProperties: false
      required: [secret, uri, qrCode]
      properties:
        secret: {type: string, description: 'In base32, for typing into an app'}
        uri: {type: string, description: 'An otpauth URI, which opens an app'}
        qrCode: {type: string, description: 'That URI as a QR code: a data URL of an SVG image'}
    SecondFactorEnrolment:
      type: object
      additionalProperties: false
      required: [secret, code]
      properties:
        secret: {type: string, minLength: 26, maxLength: 500}
        code: {type: string, minLength: 1, maxLength: 100, description: The six digits that the app shows for this secret}
    SecondFactorEnrolled:
      type: object
      additionalProperties: false
      required: [recoveryCodes, session, expiresAt, account]
      properties:
        recoveryCodes: {$ref: '#/components/schemas/RecoveryCodes'}
        session: {type: string, minLength: 1, description: Send it as a bearer token from now on}
        expiresAt: {$ref: '#/components/schemas/Time'}
        account: {$ref: '#/components/schemas/Account'}
        authenticatedAt: {$ref: '#/components/schemas/Time'}
        device: {type: string, description: As at a login}
    NewRecoveryCodes:
      type: object
      additionalProperties: false
      required: [recoveryCodes]
      properties:
        recoveryCodes: {$ref: '#/components/schemas/RecoveryCodes'}
    SecondFactorRule:
      type: object
      additionalProperties: false
      required: [requiredOfManagers]
      properties:
        requiredOfManagers: {type: boolean}
    NewPassword: {type: string, minLength: 8, maxLength: 200, description: 'The most common passwords are refused'}
    PasswordChange:
      type: object
      additionalProperties: false
      required: [oldPassword, password]
      properties:
        oldPassword: {type: string, minLength: 1, maxLength: 500}
        password: {$ref: '#/components/schemas/NewPassword'}
        code: {$ref: '#/components/schemas/Code'}
    PasswordChanged:
      type: object
      additionalProperties: false
      required: [changed, toCheck, session, expiresAt, account]
      properties:
        changed: {const: true}
        toCheck: {$ref: '#/components/schemas/AccessToCheck'}
        session: {type: string, minLength: 1, description: Send it as a bearer token from now on}
        expiresAt: {$ref: '#/components/schemas/Time'}
        account: {$ref: '#/components/schemas/Account'}
        authenticatedAt: {$ref: '#/components/schemas/Time'}
        device: {type: string, description: As at a login}

    # Staff and links.
    Job: {enum: [MANAGER, COOK, DRIVER]}
    Jobs: {type: object, maxProperties: 50, additionalProperties: {$ref: '#/components/schemas/Job'},
      description: "The account's jobs, keyed by restaurant id"}
    JobRequest:
      type: object
      additionalProperties: false
      required: [job]
      properties:
        job: {$ref: '#/components/schemas/Job'}
    Employee:
      type: object
      additionalProperties: false
      required: [id, name, job]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        name: {type: string}
        secondFactor: {const: true, description: Present if the account has a second factor}
        job: {$ref: '#/components/schemas/Job'}
    Staff:
      type: object
      additionalProperties: false
      required: [restaurantId, items]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        items: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/Employee'}}
        toCheck: {$ref: '#/components/schemas/AccessToCheck'}
    LinkPurpose: {enum: [SET_UP, OPERATOR, OWNER, STAFF, RESET],
      description: 'SET_UP creates an operator account, but only while the cluster has no operator'}
    WebhookEventType:
      description: >-
        Most event types correspond to an entry in the order's `events`. `order.claimed` and `order.unclaimed`: a courier has claimed or released the
        delivery. `order.payment_released`: the card hold was released although the order continues; see `toCollectPence` and `unpaidPence`.
        `order.refund`: sent once for each entry of `payment.refunds`, including automatic refunds and those made in Stripe's dashboard.
        `order.refund_failed`: a refund has failed, was cancelled at Stripe or was held back; `owedPence` says whether the restaurant owes the money.
        An automatic refund that never reached Stripe can have this event without an `order.refund`.
      enum: [order.placed, order.accepted, order.expired, order.rejected, order.cancelled, order.preparing, order.ready, order.out_for_delivery,
        order.delivery_failed, order.completed, order.delayed, order.shortened, order.handed_over, order.taken_back, order.claimed, order.unclaimed,
        order.refund, order.refund_failed, order.payment_released, webhook.test, order.amended]
    WebhookEvent:
      type: object
      additionalProperties: false
      required: [type, timestamp, data]
      properties:
        type: {$ref: '#/components/schemas/WebhookEventType'}
        timestamp: {$ref: '#/components/schemas/Time'}
        data:
          description: The order. For `webhook.test`, the webhook's id
          anyOf: [{$ref: '#/components/schemas/Order'},
            {type: object, additionalProperties: false, required: [webhookId], properties: {webhookId: {$ref: '#/components/schemas/Id'}}}]
    WebhookRequest:
      type: object
      additionalProperties: false
      required: [url]
      properties:
        restaurantId: {anyOf: [{$ref: '#/components/schemas/Id'}, {type: 'null'}],
          description: Null or absent means that the webhook receives events from all restaurants}
        url: {type: string, maxLength: 500}
        types: {type: [array, 'null'], minItems: 1, maxItems: 20, items: {$ref: '#/components/schemas/WebhookEventType'},
          description: The event types to send. Null or absent means all types}
    WebhookSwitch:
      type: object
      additionalProperties: false
      required: ['on']
      properties:
        'on': {type: boolean}
    Webhook:
      type: object
      additionalProperties: false
      required: [id, url, state, createdAt]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        restaurantId: {$ref: '#/components/schemas/Id', description: Absent if the webhook is for all restaurants}
        url: {type: string, description: The webhook's URL. Its path is hidden if the restaurant's owner has changed}
        types: {type: array, items: {$ref: '#/components/schemas/WebhookEventType'}, description: Absent if the webhook receives all event types}
        state:
          enum: ['ON', 'OFF', OWNER_CHANGED, KEY_REPLACED]
          description: >-
            Events are sent only in the state ON. After the restaurant's owner or the cluster key has changed, a webhook can only be removed
        createdAt: {$ref: '#/components/schemas/Time'}
        secret: {type: string, pattern: '^whsec_[A-Za-z0-9+/]{43}=$'}
    Webhooks:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, maxItems: 10, items: {$ref: '#/components/schemas/Webhook'}}
    WebhookDeliveries:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items:
          type: array
          maxItems: 100
          items:
            type: object
            additionalProperties: false
            required: [id, type, timestamp, state, tries]
            properties:
              id: {$ref: '#/components/schemas/Id', description: "The delivery's id, which the receiver gets as `webhook-id`"}
              type: {$ref: '#/components/schemas/WebhookEventType'}
              timestamp: {$ref: '#/components/schemas/Time'}
              orderId: {$ref: '#/components/schemas/Id'}
              orderNumber: {type: string}
              state: {enum: [WAITING, SENDING, DELIVERED, GIVEN_UP]}
              tries: {type: integer, minimum: 0,
                description: 'The number of attempts, including those that were skipped because the receiver was known to be down'}
              nextTryAt: {$ref: '#/components/schemas/Time'}
              note: {type: string, description: The result of the last attempt. It includes only the status code of the receiver's response}
    AddressExceptions:
      type: object
      additionalProperties: false
      required: [addresses]
      properties:
        addresses: {type: array, maxItems: 100, items: {type: string}, description: Each entry is a host and a port}
    LinkRequest:
      type: object
      additionalProperties: false
      required: [purpose]
      properties:
        purpose: {$ref: '#/components/schemas/LinkPurpose'}
        restaurantId: {anyOf: [{$ref: '#/components/schemas/Id'}, {type: 'null'}],
          description: 'Required for STAFF. With OWNER, a restaurant without an owner that is given to the new owner'}
        job: {anyOf: [{$ref: '#/components/schemas/Job'}, {type: 'null'}], description: 'Required for STAFF, and not allowed otherwise'}
        account: {anyOf: [{$ref: '#/components/schemas/ShortText'}, {type: 'null'}],
          description: 'The name of the account. Required for RESET, and not allowed otherwise'}
    IssuedLink:
      type: object
      additionalProperties: false
      required: [id, path, secret, expiresAt]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        path: {type: string, pattern: '^/join#[0-9a-f]{32}$', description: The link's path. Prefix it with the URL of a front end}
        secret: {type: string, pattern: '^[0-9a-f]{32}$'}
        expiresAt: {$ref: '#/components/schemas/Time'}
    Email:
      type: object
      additionalProperties: false
      required: [mailIsOn, confirmed]
      properties:
        mailIsOn: {type: boolean}
        email: {type: string}
        confirmed: {type: boolean}
        keptBack: {$ref: '#/components/schemas/MailKeptBack'}
        reasonToCheck:
          enum: [NEW_PASSWORD, LOGOUT_EVERYWHERE]
          description: Present until you keep, replace or remove the address. Meanwhile it gets no reset link, unless its own link has set the password.
    MailKeptBack:
      type: object
      additionalProperties: false
      required: [cause, detail, at]
      properties:
        cause: {type: string, enum: [STOPPED, MAILBOX_LIMIT, SENDER_LIMIT, CLUSTER_LIMIT, NO_MAILBOX, NOT_DELIVERED]}
        detail: {type: string, description: A human-readable reason why the last email was not sent}
        at: {type: string, format: date-time}
    EmailEdit:
      type: object
      additionalProperties: false
      required: [email]
      properties:
        email: {type: string, minLength: 1, description: 'An email address. A display name or the prefix mailto: is allowed'}
    ConsentBoxRequest:
      type: object
      additionalProperties: false
      required: ['on']
      properties:
        'on': {type: boolean}
    ConsentBox:
      type: object
      additionalProperties: false
      required: ['on', wording]
      properties:
        'on': {type: boolean}
        wording: {type: string, description: 'The words beside the box, in the language of the request'}
    OwnConsents:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [restaurantId, restaurantName, email, at]
            properties:
              restaurantId: {$ref: '#/components/schemas/Id'}
              restaurantName: {type: string}
              email: {type: string}
              at: {$ref: '#/components/schemas/Time'}
    WithdrawalRequest:
      type: object
      additionalProperties: false
      required: [restaurantId, email]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        email: {type: string, minLength: 1}
    Withdrawal:
      type: object
      additionalProperties: false
      required: [wasListed]
      properties:
        wasListed: {type: boolean, description: Whether the address was on the list before this request}
    MailSecret:
      type: object
      additionalProperties: false
      required: [secret]
      properties:
        secret: {type: string, minLength: 1, maxLength: 200, description: 'The last part of the link'}
    MailConfirmation:
      type: object
      additionalProperties: false
      required: [secret]
      properties:
        secret: {type: string, minLength: 1, maxLength: 200, description: 'The last part of the link'}
        password: {type: [string, 'null'], maxLength: 500}
        code: {$ref: '#/components/schemas/Code'}
    EmailConfirmed:
      type: object
      additionalProperties: false
      required: [confirmed]
      properties:
        confirmed: {const: true}
    MailStop:
      type: object
      additionalProperties: false
      required: [secret, stopped]
      properties:
        secret: {type: string, minLength: 1, maxLength: 200, description: 'The last part of the link'}
        stopped: {type: boolean}
    MailStopped:
      type: object
      additionalProperties: false
      required: [stopped]
      properties:
        stopped: {type: boolean}
    ResetRequest:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string, minLength: 1, maxLength: 254, description: 'The name of the account, or its confirmed email address'}
    ResetAsked:
      type: object
      additionalProperties: false
      required: [asked]
      properties:
        asked: {const: true}
    OrderNews:
      type: object
      additionalProperties: false
      required: [restaurantId, restaurantName, service, reached, money, receipt]
      properties:
        phone: {type: string, description: The restaurant's phone number}
        service: {enum: [DELIVERY, COLLECTION]}
        reached: {type: array, items: {type: string}, description: 'The statuses that the order has reached, each listed once'}
        restaurantId: {type: string}
        restaurantName: {type: string}
        expected: {type: string, description: A sentence that says when the food is expected}
        reason: {type: string, description: Why the restaurant or an operator ended the order}
        money: {type: string, description: Sentences that say what has been paid and what will be refunded}
        receipt: {$ref: '#/components/schemas/Receipt'}
        creditNotes: {type: array, items: {$ref: '#/components/schemas/CreditNote'}, description: 'Absent if the order has no refund'}
    Mails:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/SentMail'}}
    SentMail:
      type: object
      additionalProperties: false
      required: [id, kind, state, at]
      properties:
        id: {type: string, description: The email's Message-ID starts with this id}
        kind: {type: string, description: 'CONFIRM, RESET, TEST, a change of the second factor such as SECOND_FACTOR_RESET, or the order event that caused the email'}
        orderId: {type: string}
        state: {type: string, enum: [WANTED, TAKEN, DONE, GIVEN_UP]}
        at: {type: string, format: date-time}
        nextAt: {type: string, format: date-time}
        note: {type: string, description: The result of the last attempt to send the email}
    ConnectionState:
      description: UNREADABLE means that the secret was stored with another cluster key, and must be entered again.
      enum: [NONE, STORED, UNREADABLE]
    WinningOptions:
      description: The options that win over what is stored, at the replica managers that answer and at this front end.
      type: array
      items:
        type: object
        additionalProperties: false
        required: [process, option]
        properties:
          process: {type: string, description: "A replica manager's name, or a front end's URL"}
          option: {enum: [--mail-server, --stripe-key-file, --stripe-webhook-secret-file]}
    MailEncryption:
      description: NONE is only for a server on the replica manager's own machine.
      enum: [STARTTLS, TLS, NONE]
    MailServerEdit:
      type: object
      additionalProperties: false
      required: [host]
      properties:
        host: {type: string}
        port: {type: integer, minimum: 1, maximum: 65535, description: 'By default 587, 465 or 25, according to the encryption'}
        encryption: {$ref: '#/components/schemas/MailEncryption', description: 'By default TLS on port 465, and otherwise STARTTLS'}
        user: {type: string, maxLength: 255, description: Leave it out if the server wants no login}
        password: {type: string, maxLength: 255, description: 'If it is left out or empty, the stored one stays, but only for the same host and user'}
    MailServer:
      type: object
      additionalProperties: false
      required: [state, overriddenBy]
      properties:
        state: {$ref: '#/components/schemas/ConnectionState'}
        server:
          type: object
          additionalProperties: false
          required: [host, port, encryption]
          properties:
            host: {type: string}
            port: {type: integer}
            encryption: {$ref: '#/components/schemas/MailEncryption'}
            user: {type: string}
        overriddenBy: {$ref: '#/components/schemas/WinningOptions'}
    ShopProblems:
      type: object
      additionalProperties: false
      required: [available, problems]
      properties:
        available: {type: boolean, description: 'False unless the shop runs with `grapevine serve`. Then nothing is checked'}
        problems: {type: array, items: {$ref: '#/components/schemas/ShopProblem'}}
        alerts:
          type: object
          description: How many email addresses and devices of operators get alerts
          additionalProperties: false
          required: [emails, devices]
          properties:
            emails: {type: integer}
            devices: {type: integer}
        pingUrl: {type: string}
    ShopProblem:
      type: object
      additionalProperties: false
      required: [code, severity, since, message, advice]
      properties:
        code: {type: string, description: 'Stable, such as BACKUP_FAILED. docs/operations/monitoring.md lists them, and later releases add more'}
        severity: {type: string, enum: [SERIOUS, WARNING]}
        subject: {type: string, description: 'Tells problems with the same code apart: a machine, a host name, a destination, or the id of a restaurant or an account'}
        machine: {type: string, description: 'The machine that reports it, unless all can see it'}
        since: {type: string, format: date-time}
        message: {type: string}
        advice: {type: string, description: One sentence that says what to do}
    Clocks:
      type: object
      additionalProperties: false
      required: [trusted, replicaManagers]
      properties:
        trusted: {type: boolean, description: Whether all of them trust their clocks}
        replicaManagers:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [name, trusted, clock, expected]
            properties:
              name: {type: string}
              trusted: {type: boolean}
              clock: {type: string, format: date-time, description: What its clock shows}
              expected: {type: string, format: date-time, description: What it would show without the jump}
    DateConfirmation:
      type: object
      additionalProperties: false
      required: [date]
      properties:
        date: {type: string, format: date, description: 'Today, from a calendar and not from the server'}
    PingEdit:
      type: object
      additionalProperties: false
      properties:
        url: {type: string, description: Leave it out or empty to stop the pings}
    Backups:
      type: object
      additionalProperties: false
      required: [available]
      properties:
        available: {type: boolean, description: False unless the shop runs with `grapevine serve`}
        declined: {type: boolean}
        sshPublicKey: {type: string, description: The line for an SFTP server's authorized_keys}
        settings:
          type: object
          additionalProperties: false
          required: [destination, hasSecret, keepDays, kitSaved]
          properties:
            destination: {type: string, description: As restic names a repository}
            accessKeyId: {type: string}
            hasSecret: {type: boolean}
            region: {type: string}
            keepDays: {type: integer}
            kitSaved: {type: boolean}
        progress:
          type: object
          additionalProperties: false
          required: [lastBackupBytes, intervalSeconds, drilling]
          properties:
            savedAt: {type: string, format: date-time, description: The destination has everything from before this time}
            lastBackupAt: {type: string, format: date-time}
            lastBackupBytes: {type: integer, description: 'What was new in that backup, before compression'}
            intervalSeconds: {type: integer, description: 'How often changes are sent, and so how much could be lost'}
            restoredAt: {type: string, format: date-time, description: When a drill last passed}
            drilling: {type: boolean, description: Whether a drill that was asked for at this machine is still running}
        revocation:
          type: object
          description: The last one. Absent if the kit was never revoked
          additionalProperties: false
          required: [at, steps]
          properties:
            at: {type: string, format: date-time}
            steps: {type: array, items: {type: string}, description: 'What only an operator can do, such as replacing the Stripe key'}
    BackupEdit:
      type: object
      additionalProperties: false
      required: [destination]
      properties:
        destination: {type: string, description: 'https://SERVER/BUCKET, sftp://USER@SERVER/FOLDER, or the path of a folder'}
        accessKeyId: {type: string, description: For S3}
        secret: {type: string, description: "S3's secret key, or the SFTP password. Leave it out to keep the one of the same destination"}
        region: {type: string, description: 'For S3, if the provider needs it'}
        keepDays: {type: integer, minimum: 10, maximum: 3650, description: 30 by default}
    EmergencyKit:
      type: object
      additionalProperties: false
      required: [text]
      properties:
        text: {type: string, description: The file for `grapevine restore --kit`}
    StripeKey:
      type: object
      additionalProperties: false
      required: [key]
      properties:
        key: {type: string, description: A secret key (sk_...) or a restricted key (rk_...). Spaces and quotes are ignored}
    StripeConnection:
      type: object
      additionalProperties: false
      required: [state, standIn, overriddenBy]
      properties:
        state: {$ref: '#/components/schemas/ConnectionState'}
        connection:
          type: object
          additionalProperties: false
          required: [mode, webhook]
          properties:
            account: {type: string}
            accountName: {type: string, description: Absent if the key may not read it}
            mode: {enum: [TEST, LIVE]}
            webhook:
              description: >-
                NO_ADDRESS: `publicUrl` is not an https address. OUTDATED: the address or the business has changed, and a test mends the webhook.
                BY_OPTION: this front end has `--stripe-webhook-secret-file`, so Grapevine makes no webhook.
              enum: [READY, NO_ADDRESS, OUTDATED, BY_OPTION]
            webhookUrl: {type: string}
        standIn: {type: boolean, description: Whether the replica managers call a stand-in (`--stripe-url`) in place of Stripe}
        overriddenBy: {$ref: '#/components/schemas/WinningOptions'}
        warning: {type: string, description: What a change has left undone at Stripe}
    LinkSecret:
      type: object
      additionalProperties: false
      required: [secret]
      properties:
        secret: {$ref: '#/components/schemas/Id'}
    LinkUse:
      type: object
      additionalProperties: false
      required: [secret]
      properties:
        secret: {$ref: '#/components/schemas/Id'}
        name: {anyOf: [{$ref: '#/components/schemas/ShortText'}, {type: 'null'}]}
        password: {anyOf: [{$ref: '#/components/schemas/NewPassword'}, {type: 'null'}]}
        code: {$ref: '#/components/schemas/Code'}
    LinkPage:
      type: object
      additionalProperties: false
      required: [items, nextCursor]
      properties:
        items: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/Link'}}
        nextCursor: {$ref: '#/components/schemas/NextCursor'}
    WithdrawnInvitation:
      type: object
      additionalProperties: false
      required: [id, withdrawn]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        withdrawn: {const: true}
    Link:
      type: object
      additionalProperties: false
      required: [id, purpose, expiresAt]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        purpose: {$ref: '#/components/schemas/LinkPurpose'}
        job: {$ref: '#/components/schemas/Job'}
        restaurantId: {$ref: '#/components/schemas/Id'}
        restaurantName: {type: string}
        account: {type: string, description: 'The name of the account whose password is reset'}
        expiresAt: {$ref: '#/components/schemas/Time'}
        toCheck: {$ref: '#/components/schemas/AccessToCheck', description: "After a reset, the account's email address"}
        login: {$ref: '#/components/schemas/LoggedIn', description: "After a reset, if the account has a second factor"}

    # For operators.
    Business: {enum: [ONE_RESTAURANT, MARKETPLACE]}
    ServiceFee:
      description: The service fee added to a delivery, as a share of the price of its dishes. If all three fields are 0, there is no fee
      type: object
      additionalProperties: false
      required: [percent, minPence, maxPence]
      properties:
        percent: {type: integer, minimum: 0, maximum: 25}
        minPence: {type: integer, minimum: 0, maximum: 20000000}
        maxPence: {type: integer, minimum: 0, maximum: 20000000, description: Must be at least minPence}
    Settings:
      type: object
      additionalProperties: false
      required: [business, serviceFee, openToCouriers, postcodeLookups, onlinePayments, demo, needsSetUp, region]
      properties:
        business: {$ref: '#/components/schemas/Business'}
        serviceFee: {$ref: '#/components/schemas/ServiceFee'}
        openToCouriers: {type: boolean, description: Whether couriers who sign up can work without an operator's approval}
        postcodeLookups: {type: boolean, description: Whether postcodes are sent to an external provider}
        onlinePayments: {type: boolean,
          description: 'Whether customers can pay online. Off until an operator turns it on, except on a playground cluster'}
        publicUrl: {type: string,
          description: "The site's public URL. Links in emails, link previews and QR codes start with it. Absent until an operator sets it"}
        mailFrom: {type: string, description: The sender address of emails. Absent while email is disabled}
        retentionMonths: {type: integer, minimum: 1, maximum: 120,
          description: "An order's personal data is erased after this many calendar months. Absent if the data is kept until its erasure is requested"}
        playground: {const: true, description: 'Present if this front end was started with --playground'}
        demo: {type: boolean, description: Whether the cluster has the made-up demo restaurants}
        needsSetUp: {type: boolean, description: 'Whether the cluster is new and has no operator yet'}
        region: {$ref: '#/components/schemas/Region'}
        needsRegion: {type: boolean, description: 'Whether the region can still be chosen. Until then, region is the default'}
        maps: {$ref: '#/components/schemas/MapServices', description: Absent while both services are off}
    Region:
      description: Where the cluster does business. All amounts are in the minor unit of its currency, and all days and hours follow its time zone
      type: object
      additionalProperties: false
      required: [country, currency, currencyDigits, timeZone]
      properties:
        country: {type: string, description: ISO 3166-1 alpha-2}
        currency: {type: string, description: ISO 4217}
        currencyDigits: {type: integer, minimum: 0, description: 'The decimals of the minor unit: 2 for euros, 0 for yen'}
        timeZone: {type: string, description: An IANA name}
    Countries:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [country, currency, timeZones, unsupported]
            properties:
              country: {type: string, description: ISO 3166-1 alpha-2}
              currency: {type: string, description: ISO 4217}
              timeZones: {type: array, minItems: 1, items: {type: string, description: An IANA name}}
              unsupported:
                description: What restaurants in the country may need and Grapevine lacks. An empty list does not mean that nothing is missing
                type: array
                items: {enum: [TAX_ADDED_TO_PRICES, CERTIFIED_TILLS]}
    SettingsEdit:
      type: object
      additionalProperties: false
      properties:
        region:
          description: >-
            Can be chosen only once, in a new cluster without the demo. The first restaurant, voucher or service fee fixes the default region, which
            is GB. Choosing the cluster's own region again succeeds
          type: [object, 'null']
          additionalProperties: false
          required: [country]
          properties:
            country: {type: string, description: 'ISO 3166-1 alpha-2, such as IE'}
            timeZone: {type: [string, 'null'], description: An IANA name. Required if the country has several time zones}
        business: {anyOf: [{$ref: '#/components/schemas/Business'}, {type: 'null'}]}
        serviceFee: {anyOf: [{$ref: '#/components/schemas/ServiceFee'}, {type: 'null'}]}
        openToCouriers: {type: [boolean, 'null']}
        onlinePayments: {type: [boolean, 'null']}
        publicUrl: {type: [string, 'null'],
          description: "The site's public URL, such as https://order.example.org, or only the host name. An empty string removes it"}
        mailFrom: {type: [string, 'null'],
          description: 'Setting a sender address enables email, and requires publicUrl. An empty string disables email'}
        retentionMonths: {type: [integer, 'null'], minimum: 0, maximum: 120,
          description: 'The personal data of older orders starts to be erased immediately, which cannot be undone. 0 keeps the data until its erasure
            is requested'}
        postcodeLookups: {type: [boolean, 'null']}
        maps: {anyOf: [{$ref: '#/components/schemas/MapServices'}, {type: 'null'}], description: 'Replaces both services'}
    Cluster:
      type: object
      additionalProperties: false
      required: [converged, level, answeredBy, machines, frontEnds, replicaManagers]
      properties:
        converged: {type: boolean}
        level: {type: integer, minimum: 1, description: The feature level that all processes have agreed on}
        answeredBy: {type: string, description: The name of the front end that has answered}
        machines: {$ref: '#/components/schemas/Machines'}
        frontEnds:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [name, url, timestamp, release, level]
            properties:
              name: {type: string}
              url: {type: string}
              timestamp: {$ref: '#/components/schemas/Timestamp'}
              release: {$ref: '#/components/schemas/Release'}
              level: {$ref: '#/components/schemas/KnownLevel'}
        replicaManagers: {type: array, items: {$ref: '#/components/schemas/ReplicaManager'}}
    PublicCluster:
      description: What a real shop tells everybody. The fields are those of Cluster.
      type: object
      additionalProperties: false
      required: [level, answeredBy, frontEnds, replicaManagers]
      properties:
        level: {type: integer, minimum: 1}
        answeredBy: {type: string}
        frontEnds:
          type: array
          items: {type: object, additionalProperties: false, required: [name, url], properties: {name: {type: string}, url: {type: string}}}
        replicaManagers:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [name, status]
            properties: {name: {type: string}, status: {enum: [ACTIVE, OVERLOADED, OFFLINE]}}
    Machines:
      description: >-
        The machines that hold the orders. Replica managers that advertise the same host, or loopback addresses, are on one machine. One that is
        still joining does not count.
      type: object
      additionalProperties: false
      required: [total, responding, hosts]
      properties:
        total: {type: integer, minimum: 0}
        responding: {type: integer, minimum: 0, description: The machines on which at least one replica manager responds to this front end}
        hosts:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [host, members, respondingMembers]
            properties:
              host: {type: string, description: '`localhost` stands for every loopback address'}
              members: {type: integer, minimum: 1, description: The number of replica managers on this machine}
              respondingMembers: {type: integer, minimum: 0}
    ReplicaManager:
      description: The numeric fields are null if the replica manager has never responded
      type: object
      additionalProperties: false
      required: [name, url, status, valueTimestamp, replicaTimestamp, logLength, heldUpdates, heldQueries, lastHeardMillis, stateDigest, release, level]
      properties:
        name: {type: string}
        url: {type: [string, 'null']}
        status: {enum: [ACTIVE, OVERLOADED, OFFLINE]}
        valueTimestamp: {$ref: '#/components/schemas/Timestamp'}
        replicaTimestamp: {$ref: '#/components/schemas/Timestamp'}
        logLength: {type: [integer, 'null'], minimum: 0}
        heldUpdates: {type: [integer, 'null'], minimum: 0}
        heldQueries: {type: [integer, 'null'], minimum: 0}
        lastHeardMillis: {type: [integer, 'null'], minimum: 0}
        stateDigest: {type: [string, 'null'], pattern: '^[0-9a-f]{16}$'}
        release: {$ref: '#/components/schemas/Release'}
        level: {$ref: '#/components/schemas/KnownLevel'}
    Release:
      description: The release that the process runs. Null if the process has not reported it.
      type: [string, 'null']
    KnownLevel:
      description: The highest feature level that the process supports. Null if the process does not respond.
      type: [integer, 'null']
      minimum: 1
    ReplicaStatusOrder:
      type: object
      additionalProperties: false
      required: [status]
      properties:
        status: {enum: [ACTIVE, OVERLOADED, OFFLINE, AUTO]}
    Chaos:
      description: The faults to inject. Faults that are absent are turned off.
      type: object
      additionalProperties: false
      properties:
        killed: {type: boolean, description: 'Kills the process immediately, like kill -9'}
        gossipPaused: {type: boolean}
        cut: {description: Names of other replica managers. All messages to and from them are dropped., type: array, maxItems: 64, items: {type: string}}
        delayMillis: {description: 'The delay added to all messages to and from each replica manager, keyed by its name', type: object, maxProperties: 64,
          additionalProperties: {type: integer, minimum: 1, maximum: 10000}}
    ClusterFrame:
      type: object
      additionalProperties: false
      required: [frame, at, frontEnd, playground, cluster, details]
      properties:
        frame: {type: integer, minimum: 1}
        at: {$ref: '#/components/schemas/Time'}
        frontEnd: {description: 'The front end that sent the frame', type: string}
        playground: {description: Whether anyone may inject faults, type: boolean}
        cluster: {$ref: '#/components/schemas/Cluster'}
        details: {description: 'The details of each replica manager, keyed by name. Replica managers that do not respond are absent.', type: object,
          additionalProperties: {$ref: '#/components/schemas/ReplicaDetails'}}
    ReplicaDetails:
      description: The status page of a replica manager. Counters restart at 0 when the process starts.
      type: object
      additionalProperties: false
      required: [orderedStatus, degraded, starting, executed, callsAnswered, p95Micros, callsOfFrontEnds, peers, held, chaos, providers]
      properties:
        orderedStatus: {enum: [ACTIVE, OVERLOADED, OFFLINE, AUTO]}
        confirmed: {type: integer, minimum: 0}
        degraded: {type: boolean}
        starting: {type: boolean}
        diverged: {type: [string, 'null']}
        inputsWaiting: {type: integer, minimum: 0}
        callsRefused: {type: integer, minimum: 0}
        callsTooLate: {type: integer, minimum: 0}
        executed: {description: The number of log records executed since the cluster was created, type: integer, minimum: 0}
        callsAnswered: {type: object, additionalProperties: {type: integer, minimum: 0}}
        p95Micros: {description: The 95th percentile latency of the calls in the last minute. Null if there were no calls., type: [integer, 'null'], minimum: 0}
        callsOfFrontEnds: {type: object, additionalProperties: {type: integer, minimum: 0}}
        peers:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [name, url, linkUp, lastHeardMillis, gossipSent, recordsSent, gossipHeard, recordsHeard]
            properties:
              name: {type: string}
              url: {type: string}
              linkUp: {type: boolean}
              lastHeardMillis: {type: [integer, 'null'], minimum: 0}
              gossipSent: {type: integer, minimum: 0}
              recordsSent: {type: integer, minimum: 0}
              gossipHeard: {type: integer, minimum: 0}
              recordsHeard: {type: integer, minimum: 0}
        held:
          description: The first few calls in the hold-back queue
          type: array
          items:
            type: object
            additionalProperties: false
            required: [kind, millisLeft, awaited]
            properties:
              kind: {enum: [UPDATE, QUERY]}
              millisLeft: {type: integer}
              awaited:
                type: array
                items:
                  type: object
                  additionalProperties: false
                  required: [component, wanted, here, alternative]
                  properties:
                    component: {type: string}
                    wanted: {type: integer, minimum: 1}
                    here: {type: integer, minimum: 0}
                    alternative: {type: boolean}
        chaos: {anyOf: [{$ref: '#/components/schemas/Chaos'}, {type: 'null'}]}
        chaosDropped: {type: integer, minimum: 0}
        providers:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [provider, state]
            properties: {provider: {type: string}, state: {type: string}}
    ClusterSteps:
      type: object
      additionalProperties: false
      required: [at, replicaManagers]
      properties:
        at: {$ref: '#/components/schemas/Time'}
        replicaManagers:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [name, steps]
            properties:
              name: {type: string}
              steps: {description: Empty if the replica manager does not respond, type: array, maxItems: 128, items: {$ref: '#/components/schemas/ClusterStep'}}
    ClusterStep:
      description: One step of the protocol. An update is identified by the eight characters that follow `o-` in its order's id.
      type: object
      additionalProperties: false
      required: [number, atMicros, kind, records]
      properties:
        number: {description: 'Increases by one with each step, and restarts when the process starts', type: integer, minimum: 1}
        atMicros: {description: "Microseconds since 1970, by the replica manager's clock", type: integer}
        kind: {enum: [CALLED, ANSWERED, SENT, HEARD, LOGGED, APPLIED, WAITING]}
        with: {description: 'The front end or replica manager at the other end of a message', type: string}
        message: {description: "The message's id, which is the same at the sender and the receiver", type: string}
        update: {type: string}
        timestamp: {description: "With SENT and HEARD, the sender's replica timestamp", $ref: '#/components/schemas/Timestamp'}
        records:
          description: At most eight log records; a pull can have none. With WAITING, the records that held-back calls are waiting for.
          type: array
          maxItems: 8
          items:
            type: object
            additionalProperties: false
            required: [origin, number]
            properties: {origin: {type: string}, number: {type: integer, minimum: 1}, update: {type: string}}
        outcome:
          description: What the replica manager did with the message. Absent if there is nothing to say
          type: object
          additionalProperties: false
          properties:
            heldFor:
              description: With CALLED, the call is held back until one record of each list is executed
              type: array
              maxItems: 8
              items: {type: array, items: {$ref: '#/components/schemas/RecordName'}}
            refused: {description: 'With ANSWERED, the answer is a refusal', type: boolean}
            before: {description: "With HEARD, the receiver's replica timestamp before the message", $ref: '#/components/schemas/Timestamp'}
            after: {description: "With HEARD, the receiver's replica timestamp after the message", $ref: '#/components/schemas/Timestamp'}
    RecordName:
      type: object
      additionalProperties: false
      required: [origin, number]
      properties: {origin: {type: string}, number: {type: integer, minimum: 1}}
    PlainToken:
      type: object
      additionalProperties: false
      required: [timestamp, pending]
      properties:
        timestamp: {$ref: '#/components/schemas/Timestamp'}
        pending: {description: "Your own writes that you have not read yet. A write can have several log records; a replica manager needs only one of them.", type: array, items: {type: array, items: {$ref: '#/components/schemas/RecordName'}}}
    OrderPlaces:
      type: object
      additionalProperties: false
      required: [orderId, at, knownEverywhere, replicaManagers]
      properties:
        orderId: {$ref: '#/components/schemas/Id'}
        at: {$ref: '#/components/schemas/Time'}
        knownEverywhere: {type: boolean}
        replicaManagers:
          type: array
          items:
            description: The values are null if the replica manager does not respond
            type: object
            additionalProperties: false
            required: [name, answered, records, received, applied, knownByAll, receivedAt, appliedAt]
            properties:
              name: {type: string}
              answered: {type: boolean}
              records: {type: array, items: {$ref: '#/components/schemas/RecordName'}}
              received: {type: [boolean, 'null'], description: Whether the order is on this replica manager's disk}
              applied: {type: [boolean, 'null'], description: Whether this replica manager's state includes the order}
              knownByAll: {type: [boolean, 'null'], description: Whether this replica manager knows that all replica managers have the order}
              receivedAt: {anyOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}],
                description: 'When the replica manager received the order, by its own clock. Null if that was long ago.'}
              appliedAt: {anyOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]}
    Trace:
      type: object
      additionalProperties: false
      required: [asked, answered, before, after, waitedMillis, statuses, calls]
      properties:
        asked: {type: array, items: {type: string}}
        answered: {type: array, items: {type: string}}
        before: {$ref: '#/components/schemas/Timestamp'}
        after: {$ref: '#/components/schemas/Timestamp'}
        waitedMillis: {type: integer, minimum: 0}
        statuses:
          description: The status of each replica manager when the request ended, as this front end saw it
          type: object
          additionalProperties: {enum: [ACTIVE, OVERLOADED, OFFLINE]}
        calls:
          description: The last eight calls that the front end made for this request
          type: array
          maxItems: 8
          items:
            type: object
            additionalProperties: false
            required: [kind, asked, answered, records]
            properties:
              kind: {enum: [QUERY, UPDATE, FORCED_UPDATE, REFUSED]}
              asked: {type: array, items: {type: string}}
              answered: {type: array, items: {type: string}}
              records: {description: The log records of a causal update, type: array, items: {$ref: '#/components/schemas/RecordName'}}
    Welcome:
      type: object
      additionalProperties: false
      required: [name, restaurants, cluster, contract, documentation]
      properties:
        name: {type: string}
        restaurants: {type: string}
        cluster: {type: string}
        contract: {const: /openapi.json}
        documentation: {type: string}

    # Refusals.
    Problem:
      description: A problem document (RFC 9457)
      type: object
      additionalProperties: false
      required: [type, title, status, code, detail, instance, retryable]
      properties:
        type: {type: string, pattern: '^urn:grapevine:problem:[a-z-]+$'}
        title: {type: string, minLength: 1}
        status: {type: integer}
        code: {$ref: '#/components/schemas/ProblemCode'}
        detail: {type: string, minLength: 1, description: A human-readable explanation of what to do next}
        instance: {type: string, maxLength: 200, description: 'The path of the request'}
        retryable: {type: boolean, description: 'Whether the same request can succeed later'}
        pointer: {type: string, description: 'JSON Pointer (RFC 6901) to the field that is not valid. With ORDER_CHANGED, /shown/amendments
          says that concurrent amendments have moved a line that the request names'}
        suggestion: {type: string, description: 'The postcode that was probably meant'}
        serverTime: {$ref: '#/components/schemas/Time', description: "With a wrong code from an app, the time by which the server has checked it"}
        tabletRemoved: {const: true, description: Present if the session is that of a tablet which a manager has removed}
        kitRevoked: {const: true, description: Present if the session is that of a tablet which was paired before the emergency kit was revoked}
        watch: {type: string, description: The value of the parameter `watch` that was refused}
        pickUpRecorded: {const: true, description: 'Present if the courier has lost the delivery, but this pick-up has earned its pay'}
        repricing:
          type: object
          additionalProperties: false
          required: [orders, balancePence, couriersPence, confirmation]
          properties:
            orders: {type: integer, description: How many sold orders the terms would change}
            balancePence: {type: integer, description: What the restaurants would owe the operator more than now}
            couriersPence: {type: integer, description: 'What the operator would owe couriers more than now, for deliveries without a promised pay'}
            confirmation: {type: string, description: "Accepts these amounts, and today's further orders"}
        orderStatus: {$ref: '#/components/schemas/Status', description: 'The current status of the order'}
        issues: {type: array, minItems: 1, items: {$ref: '#/components/schemas/QuoteIssue'}}
        quote: {$ref: '#/components/schemas/Quote', description: 'The quote with the new price'}
        itemId: {$ref: '#/components/schemas/Id'}
        paymentMethods: {$ref: '#/components/schemas/PaymentMethods', description: The payment methods that are available}
        leftPence: {$ref: '#/components/schemas/Pence', description: The amount that can still be refunded}
        portionsLeft: {type: integer, minimum: 0}
        slots: {type: array, maxItems: 4, items: {$ref: '#/components/schemas/Slot'},
          description: The next time slots for which the restaurant takes orders}
        reason: {description: 'Why a menu file or a photo was refused',
          anyOf: [{$ref: '#/components/schemas/FileRefusal'}, {enum: [MENU_CHANGED, EMPTY, OTHER_FORMAT, CUT_OFF, DAMAGED, TOO_MANY_PIXELS, NO_DECODER]}]}
      allOf:
        - if: {properties: {code: {enum: [ILLEGAL_MOVE, TOO_LATE_TO_CANCEL, NOT_COMPLETED]}}}
          then: {required: [orderStatus]}
        - if: {properties: {code: {const: NOT_ORDERABLE}}}
          then: {required: [issues]}
        - if: {properties: {code: {const: EDIT_INVALID}}}
          then: {required: [pointer]}
        - if: {properties: {code: {const: SOLD_OUT}}}
          then: {required: [itemId, portionsLeft]}
        - if: {properties: {code: {const: QUARTER_FULL}}}
          then: {required: [slots]}
    ProblemCode:
      enum: [CHAOS_OFF, REPLICA_UNKNOWN, BAD_REQUEST, MALFORMED_JSON, UNKNOWN_FIELD, FIELD_INVALID, PARAMETER_INVALID, IDEMPOTENCY_KEY_REQUIRED,
        IDEMPOTENCY_KEY_INVALID, GUEST_INVALID, TOKEN_INVALID, TOKEN_EXPIRED, TOKEN_DATA_LOST, CREDENTIAL_REQUIRED, SESSION_INVALID, SESSION_EXPIRED,
        LOGIN_REQUIRED, NOT_ALLOWED, NOT_FOUND, RESTAURANT_UNKNOWN, POSTCODE_UNKNOWN, ORDER_UNKNOWN, ITEM_UNKNOWN, DISCREPANCY_UNKNOWN,
        METHOD_NOT_ALLOWED, REQUEST_TIMEOUT, PRICE_CHANGED, TOO_LATE_TO_CANCEL, ILLEGAL_MOVE, NOT_COMPLETED, NAME_TAKEN, CLAIM_LOST,
        UNPAID_LIMIT, CUSTOMER_BLOCKED, BLOCKS_FULL, REPRICING_UNCONFIRMED,
        PAYMENT_METHOD_REFUSED, REFUND_TOO_LARGE, REFUND_CONFLICT, ORDER_CHANGED, ALREADY_CASHED_UP, TILL_CHANGED, DAY_CLOSED, REFUND_UNKNOWN, SIGNATURE_INVALID, PHOTO_REFUSED, TOO_MANY_PHOTOS,
        SOLD_OUT, QUARTER_FULL, VOUCHER_USED_UP, VOUCHER_TAKEN, VOUCHER_UNKNOWN, VOUCHERS_FULL, OFFER_UNKNOWN, OFFERS_FULL, REVIEW_UNKNOWN,
        OPTION_UNKNOWN, MENU_FULL, MENU_FILE_REFUSED, ADDRESSES_FULL, FAVOURITES_FULL, CURSOR_EXPIRED, BODY_TOO_LARGE, URI_TOO_LONG, UNSUPPORTED_MEDIA_TYPE, POSTCODE_INVALID, NAME_INVALID,
        EDIT_INVALID, NOT_ORDERABLE, IDEMPOTENCY_KEY_REUSED, TOO_MANY_REQUESTS, HTTPS_REQUIRED, HEADERS_TOO_LARGE, INTERNAL_ERROR, NO_REPLICA_AVAILABLE, OVERLOADED,
        NOT_COVERED, NO_MAJORITY, PROVIDER_UNAVAILABLE, UPGRADE_UNDER_WAY, OUTCOME_UNKNOWN, INSUFFICIENT_STORAGE, CREDENTIALS_WRONG, ACCOUNT_UNKNOWN, TOO_MANY_ATTEMPTS,
        WEBHOOK_UNKNOWN, WEBHOOKS_FULL, WEBHOOK_OFF, ERASURE_UNKNOWN, ERASURE_BLOCKED, EXPORT_TOO_LARGE,
        CODE_REQUIRED, CODE_WRONG, SECOND_FACTOR_REQUIRED,
        NOT_APPROVED, PASSWORD_REQUIRED, MAIL_OFF, STAFF_FULL, LINK_GONE, REGION_FIXED, GLORIAFOOD_FAILED, STRIPE_FAILED, PAYMENTS_OPEN, SETTING_REFUSED]
