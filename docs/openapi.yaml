# The contract of the public API. Every front end serves it as GET /openapi.json.
#
# To add an operation, add a path with its parameters, x-roles (explained below), the refusals that it can give
# (components/responses lists their codes), and schemas that allow no undeclared fields. The tests check every request and
# answer against this file, and each operation needs a test that succeeds. They also send the examples as all kinds of
# callers. Do not use anchors or merge keys, because the file is converted to JSON.
openapi: 3.1.0
info:
  title: Grapevine
  version: 1.0.0
  summary: A food-ordering API whose clients always see their own writes
  description: |
    **Causal tokens.** Every answer has a `Causal-Token`, which says what you have seen. Send the newest one with each request, to any
    front end, and you never get older data. You can send several tokens, separated by commas. Browsers get the token as a cookie.
    If a refusal's `code` begins with `TOKEN_`, repeat the request without the token. `TOKEN_DATA_LOST` means that the cluster was
    restored from a backup that lacks your latest changes.

    **Identity.** The first answer contains `Grapevine-Guest`, as a header and a cookie. Send it with each request. If you have an
    account, also send `Authorization: Bearer <session>` with the session from `POST /v1/sessions`.

    **Permissions.** `x-roles` lists who may call an operation. An example can have its own list.

    | value | who |
    |---|---|
    | `anybody` | everybody, also without an account |
    | `account` | all accounts |
    | `RESTAURANT`, `COURIER`, `OPERATOR` | all accounts of this role |
    | `approved-courier` | couriers who may take the deliveries that are offered to all |
    | `its-customer` | who placed the order in the path. If it was placed with a login, the guest's id alone is not enough |
    | `its-courier` | who has its delivery. If one of the restaurant's own people has it, the owner, managers and cooks too |
    | `its-owner` | who owns the restaurant in the path, or the order's restaurant |
    | `its-manager`, `its-cook`, `its-driver` | who has this job at that restaurant |
    | `stripe` | whoever signs with a secret of `--stripe-webhook-secret-file` |
    | `itself` | the account in the path |

    Who has a credential that `security` names may call the operation too. Everybody else gets 401 without an account, and 403 with one.
    But the operations of an order that need no account answer 404 to those who may not see the order.

    **Idempotency.** A POST that writes needs an `Idempotency-Key`, such as a new UUID. If you repeat the request with the same key, at
    any front end, it is done only once. The same key with a different request is refused.

    **Refusals** are `application/problem+json` with a stable `code`. The `detail` says what to do next. After 429, 503 and 507 nothing
    was changed. After 500, 504 or a broken connection, repeat the same request with the same key. To order again after a 409 or 422, use
    a new key.

    **Compatibility.** A program written for this contract works with every later release: paths, parameters, fields and codes stay and
    keep their meaning. Later releases may add some. So ignore fields that you do not know, and treat an unknown code by its status.

    **HTTP.** Every answer has `X-Content-Type-Options: nosniff`, and all except the pages and their files have `Cache-Control: no-store`.
    Event streams have `X-Accel-Buffering: no`, so that nginx passes each event on at once.
    Unknown paths get 404 `NOT_FOUND`, and unknown methods 405 `METHOD_NOT_ALLOWED` with `Allow`. HEAD works like GET, except for event
    streams. Bodies are JSON in UTF-8, with at most 64 KiB; a menu file may have 2 MiB. Unknown fields and unknown query parameters are refused.
    Control characters are dropped. All amounts are in pence.

    **HTTPS.** A front end with a certificate also speaks HTTP/2, and its answers have `Strict-Transport-Security`. Sent there unencrypted
    from another machine, GET and HEAD get a 307 to the same address with https, and all else 426 `HTTPS_REQUIRED`.

    **CORS.** Only pages of the cluster's front ends may read answers from another origin, and only without cookies. OPTIONS gets 204 for
    their preflight requests (`Access-Control-Request-Method`), and is refused otherwise.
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
  - {name: payments, description: 'Ways of payment, paying online, and refunds'}
  - {name: scarce, description: 'Names, claims, limited portions and vouchers, which need a majority of the replica managers'}
  - {name: talk, description: 'Messages, notices and reviews'}
  - {name: accounts, description: 'Accounts, sessions, staff and links'}
  - {name: webhooks, description: 'Telling tills and fleets what happens to orders'}
  - {name: mail, description: 'E-mail addresses, and the links in mails'}
  - {name: privacy, description: 'Seeing and erasing personal data'}
  - {name: office, description: 'What operators look for in the whole cluster'}
  - {name: operation, description: 'For operators, scripts and load balancers'}
paths:
  /v1/restaurants:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      tags: [restaurants]
      summary: Restaurants that deliver to a postcode, or are near it
      description: If the position of the postcode is not known, the list has those that serve its district, without distances.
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
      tags: [kitchen]
      summary: Open a restaurant (accounts of the role RESTAURANT, operators)
      x-roles: [RESTAURANT, OPERATOR]
      description: An account of the role RESTAURANT becomes its owner. The restaurant is closed and has no dishes until they are set.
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
      tags: [restaurants]
      summary: Complete a postcode
      x-roles: [anybody]
      description: For suggestions while a user types. Lists built-in postcodes and those that were looked up before.
      parameters: [{$ref: '#/components/parameters/PostcodePrefix'}, {$ref: '#/components/parameters/Limit'}]
      responses:
        '200':
          description: Postcodes in alphabetical order. There may be more.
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
      tags: [restaurants]
      summary: Look up a postcode
      description: 404 also if only its position is not known. Searches and orders then take it by its district.
      x-roles: [anybody]
      responses:
        '200':
          description: The position, with addresses if they are known.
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
  '/v1/restaurants/{restaurantId}':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      tags: [restaurants]
      summary: One restaurant
      x-roles: [anybody]
      description: The rating is the average of its reviews. `distanceMetres` is null, because there is no postcode to measure from.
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
      tags: [restaurants]
      summary: A restaurant's menu
      x-roles: [anybody]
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
      tags: [talk]
      summary: A restaurant's reviews, newest first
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
      tags: [talk]
      summary: Answer a review in public (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      description: A later answer replaces the first.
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
          description: The review with its answer.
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
      tags: [orders]
      summary: A restaurant's orders, newest first (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      description: The last page is the one whose `nextCursor` is null.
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
      tags: [orders]
      summary: Follow a restaurant's orders live (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      description: >-
        Server-sent events `orders`. Each contains the first page of the list at this path without `/events`. An event is sent at the
        start and after each change. Ids, comments and limits are the same as for an order's events. The stream ends with the session.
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
      tags: [kitchen]
      summary: Find orders by number, name, phone or dish, newest first (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      security: [{session: []}]
      description: >-
        Searches up to 2,000 orders. If there may be more matches, `nextCursor` continues after them.
      parameters:
        - {name: q, in: query, required: true, schema: {type: string, minLength: 2, maxLength: 100}, example: KD471}
        - {name: to, in: query, schema: {type: string, format: date}, description: 'Leaves out orders after this day'}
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
      tags: [kitchen]
      summary: Up to 31 days of orders as a CSV file (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/FromDay'}, {$ref: '#/components/parameters/ToDay'}]
      responses:
        '200':
          description: The file.
          headers: {Content-Disposition: {schema: {type: string}}, Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {text/csv: {schema: {type: string}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/vat':
    parameters: [{$ref: '#/components/parameters/RestaurantId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      tags: [kitchen]
      summary: What a restaurant states about VAT (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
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
      tags: [kitchen]
      summary: State the VAT number and the rates (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      description: >-
        It counts for the orders that are placed from now on. It needs no majority.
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
      tags: [restaurants]
      summary: The restaurant of a cluster that is for one
      x-roles: [anybody]
      responses:
        '200':
          description: Its id. In a marketplace the object is empty.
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
      tags: [kitchen]
      summary: The link, colour and pictures of a restaurant's shop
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
      tags: [kitchen]
      summary: Change a shop's address, colour, logo or cover (owner, managers, operators)
      description: Only a new address needs a majority. Former addresses redirect, and no other shop gets them.
      x-roles: [its-owner, its-manager, OPERATOR]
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
      tags: [kitchen]
      summary: Give a dish a photo that was uploaded (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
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
      tags: [kitchen]
      summary: Take the photo off a dish (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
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
      tags: [kitchen]
      summary: The takings of up to 366 days (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/FromDay'}, {$ref: '#/components/parameters/ToDay'}]
      responses:
        '200':
          description: The sums of all completed orders.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Takings'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/broadcasts':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    post:
      tags: [talk]
      summary: Write to all customers of a restaurant (owner, managers)
      x-roles: [its-owner, its-manager]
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
      tags: [accounts]
      summary: Set the owner of a restaurant (operators)
      x-roles: [OPERATOR]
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
        '403': {$ref: '#/components/responses/NotAllowed'}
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
      tags: [accounts]
      summary: A restaurant's managers, cooks and drivers (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      security: [{session: []}]
      responses:
        '200':
          description: The staff, by name.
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
      tags: [accounts]
      summary: Change somebody's job, or take a courier on as a driver (owner, operators)
      x-roles: [its-owner, OPERATOR]
      description: >-
        Managers and cooks join by a link: see `POST /v1/links`.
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
        '403': {$ref: '#/components/responses/NotAllowed'}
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
      tags: [accounts]
      summary: Remove somebody from the staff (owner, operators)
      x-roles: [its-owner, OPERATOR]
      description: >-
        The account stays. Its streams end, and within five seconds every front end refuses it the restaurant's data.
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
      tags: [kitchen]
      summary: Who is offered a restaurant's deliveries (owner, managers, cooks, operators)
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
      tags: [kitchen]
      summary: Choose who is offered the deliveries (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      description: >-
        It counts for the orders that are placed from now on. It needs no majority.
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
  '/v1/restaurants/{restaurantId}/menu/items/{itemId}/stock':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/ItemId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    put:
      tags: [scarce]
      summary: Set how many portions of a dish are left (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      description: With a key, a retry does not bring back portions that were sold in between.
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
      tags: [kitchen]
      summary: All dishes of a restaurant, including those off the menu (owner, managers, cooks, operators)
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
      tags: [kitchen]
      summary: Add a dish (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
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
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/menu/items/{itemId}':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/ItemId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      tags: [kitchen]
      summary: One dish (owner, managers, cooks, operators)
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
      tags: [kitchen]
      summary: Edit a dish (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      description: Fields that you leave out keep their value. If two people edit a dish at the same time, the later edit wins completely.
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
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/EditRefused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/menu/items/{itemId}/availability':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/ItemId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    put:
      tags: [kitchen]
      summary: Set whether a dish is in stock (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      description: If two people change this at the same time, the later change wins.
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
  '/v1/restaurants/{restaurantId}/profile':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      tags: [restaurants]
      summary: What a restaurant says of itself, and where it delivers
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
      tags: [kitchen]
      summary: Change the profile (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      description: Fields that are absent or null keep their value. An empty text removes it.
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
        '403': {$ref: '#/components/responses/NotAllowed'}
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
      tags: [kitchen]
      summary: Whether a restaurant is on the lists (owner, managers, cooks, operators)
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
      tags: [kitchen]
      summary: Take a restaurant off the lists, or put it back (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      description: While it is off the lists, it takes no orders.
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
      tags: [kitchen]
      summary: Read the menu out of a file (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      description: |
        Takes exports of tills, shops and marketplaces, spreadsheets, lists made by hand, and web pages with schema.org data.
        Everybody sees the whole import or nothing of it. Dishes keep their ids, and a file without changes changes nothing.
      security: [{session: []}]
      parameters:
        - {$ref: '#/components/parameters/OptionalKey'}
        - {name: dryRun, in: query, schema: {type: boolean, default: false}, description: 'Only show what was understood. Otherwise the key is required.'}
        - {name: prices, in: query, schema: {enum: [pounds, pence]}, description: 'What whole numbers mean, if the file does not say it'}
        - {name: replace, in: query, schema: {type: boolean, default: false}, description: 'Take dishes that are not in the file off the menu'}
        - {name: sheet, in: query, schema: {type: string}, description: 'The sheet to read: its name, or its number from 1. Otherwise the first with a menu'}
        - name: column
          in: query
          schema: {type: array, maxItems: 50, items: {type: string}}
          description: |
            Corrects what a column is taken for, like `name=Entry`, `price=D`, `heading=1` or `diet=none`. Before the `=` stands name, price,
            heading, description, size, diet, allergens or available; behind it the column's number, name or letter. Repeat `price` for a
            column for each size.
      requestBody:
        required: true
        description: The file, of at most 2 MiB and 1,000 dishes.
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
            example: "Dish,Price\nLeek pie,6.50\n"
      responses:
        '200':
          description: What was imported, or for a dry run what was understood.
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
      tags: [kitchen]
      summary: Upload a photo (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      description: |
        Turns the picture upright, makes its sizes without any metadata, and puts them on two disks. The original is not kept.
        Give the answer's picture to a dish or to the shop; an unused photo is deleted after some days. Repeating an upload is harmless.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        description: A JPEG, PNG or WebP file of at most 25 MiB and 65 megapixels. Its content decides, and not its declared type.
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
      tags: [restaurants]
      summary: A photo in one size
      x-roles: [anybody]
      security: [{}]
      parameters:
        - {name: hash, in: path, required: true, schema: {type: string, pattern: '^[0-9a-f]{64}$'}}
        - {name: size, in: path, required: true, schema: {enum: [small, medium, large]}, example: small,
          description: 'small is a square of 240 pixels from the middle. medium fits into 720 pixels, and large into 1,440'}
      responses:
        '200':
          description: The photo. It never changes.
          headers: {Cache-Control: {required: true, schema: {const: 'public, max-age=31536000, immutable'}}}
          content: {image/jpeg: {schema: {type: string, format: binary}}}
        '404': {$ref: '#/components/responses/NoSuchFile'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/restaurants/{restaurantId}/menu/export':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      tags: [kitchen]
      summary: The menu as a file, which can be changed and imported again (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      security: [{session: []}]
      parameters: [{name: format, in: query, schema: {enum: [csv, json, xlsx], default: csv}}]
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
      tags: [kitchen]
      summary: Opening hours (owner, managers, cooks, operators)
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
      tags: [kitchen]
      summary: Set the opening hours (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      description: If two people change this at the same time, the later change wins.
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
      tags: [kitchen]
      summary: See how a line of opening hours is read
      x-roles: [anybody]
      description: Writes nothing.
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, additionalProperties: false, required: [line], properties: {line: {type: string, minLength: 1, maxLength: 1000}}}
            example: {line: 'Tue-Sun 5pm-10:30pm, Fri Sat till 11pm'}
      responses:
        '200':
          description: The week, or why the line cannot be read.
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
      tags: [kitchen]
      summary: The current pause (owner, managers, cooks, operators)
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
      tags: [kitchen]
      summary: Pause a restaurant, or end the pause (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      description: If two people change this at the same time, the later change wins.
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
      tags: [restaurants]
      summary: The quarters of an hour for which a restaurant takes orders
      x-roles: [anybody]
      parameters:
        - {name: date, in: query, schema: {type: string, format: date}, description: 'A date in London, at most 14 days ahead. Default: today'}
        - {name: postcode, in: query, schema: {type: string}, description: 'Where the food is delivered to. Leave it out for COLLECTION.'}
      responses:
        '200':
          description: The quarters that have a place. None if the restaurant does not offer the service, or does not deliver there.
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
      tags: [scarce]
      summary: Limit the orders for each quarter of an hour (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      description: Open orders count, also those from before the limit. An order that comes to nothing gives its place back.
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
      tags: [kitchen]
      summary: Delivery terms (owner, managers, cooks, operators)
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
      tags: [kitchen]
      summary: Set the delivery terms (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      description: If two people change this at the same time, the later change wins.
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
        '503': {$ref: '#/components/responses/Unavailable'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/quotes:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      tags: [restaurants]
      summary: Price a basket
      x-roles: [anybody]
      description: Writes nothing. If the basket cannot be ordered, the quote lists the issues.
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
      tags: [restaurants]
      summary: Your favourite restaurants, newest first
      x-roles: [anybody]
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
      tags: [restaurants]
      summary: Add a favourite
      x-roles: [anybody]
      description: The body is optional. Guests can have favourites too.
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        content: {application/json: {schema: {$ref: '#/components/schemas/NoFields'}}}
      responses:
        '200':
          description: The restaurant is a favourite.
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
      tags: [restaurants]
      summary: Remove a favourite
      x-roles: [anybody]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      responses:
        '200':
          description: The restaurant is not a favourite.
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
      tags: [accounts]
      summary: Your saved delivery addresses
      x-roles: [account]
      security: [{session: []}]
      responses:
        '200':
          description: The addresses, the one that was saved last first.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/SavedAddresses'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
    post:
      tags: [accounts]
      summary: Save a delivery address
      x-roles: [account]
      security: [{session: []}]
      description: It replaces a saved address with the same lines and postcode. An account can keep 10.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/AddressRequest'}
            example: {name: Ann Lee, line1: 1 North Road, postcode: DH1 3LE, phone: 0191 496 0000}
      responses:
        '200':
          description: All addresses, this one first.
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
      tags: [accounts]
      summary: Remove a saved address
      x-roles: [account]
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      responses:
        '200':
          description: The addresses that are left. An unknown id changes nothing.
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
      tags: [talk]
      summary: Your push subscriptions
      x-roles: [anybody]
      responses:
        '200':
          description: The subscriptions, the newest first.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/PushSubscriptions'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
    post:
      tags: [talk]
      summary: Let a browser get push messages
      x-roles: [anybody]
      description: >-
        The endpoint must be public and use https, unless an operator has named an exception. The same endpoint, purpose and restaurant
        replace a subscription. A person has at most 10, and a new one replaces the oldest. An account's subscription ends with the
        session that made it. A customer is also told of orders that are open already, but not of their earlier steps.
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
      tags: [talk]
      summary: End a push subscription
      x-roles: [anybody]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      responses:
        '200':
          description: The subscriptions that are left. An unknown id changes nothing.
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
      tags: [orders]
      summary: Place an order
      x-roles: [anybody]
      description: >-
        If you send no identity, a new guest is derived from the key, so that a retry is the same guest. The order gets the current
        price. With `expectedTotalPence`, it is refused if the total is different.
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
          description: The order was already placed with this key. This is its current state.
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
      tags: [orders]
      summary: Your own orders, newest first
      x-roles: [anybody]
      description: An order for later stands where the kitchen has to see it.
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
      tags: [kitchen]
      summary: Enter an order for a caller, accepted at once (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      description: Opening hours, a pause and the minimum order do not apply. `deliverTo` is required, also for a collection.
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
          description: The order was already placed with this key. This is its current state.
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
      tags: [kitchen]
      summary: Price a telephone order (owner, managers, cooks, operators)
      x-roles: [its-owner, its-manager, its-cook, OPERATOR]
      description: Writes nothing.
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

  '/v1/orders/{orderId}':
    parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      tags: [orders]
      summary: One order, for its customer, restaurant and courier, and operators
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
      tags: [orders]
      summary: An order's receipt, for its customer and restaurant, and operators
      x-roles: [its-customer, its-owner, its-manager, its-cook, OPERATOR]
      description: The page `/receipt#ORDER` prints it.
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
  '/v1/orders/{orderId}/basket':
    parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
      {$ref: '#/components/parameters/Trace'}]
    get:
      tags: [orders]
      summary: Your order as a new basket
      x-roles: [its-customer]
      description: '`request` is a body for `POST /v1/quotes`. `missing` lists what is no longer on the menu.'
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
      tags: [orders]
      summary: Follow an order live
      x-roles: [its-customer, its-owner, its-manager, its-cook, its-courier, OPERATOR]
      description: >-
        Server-sent events `order`. Each contains the whole order, and its id is a causal token. To resume the stream at any front end,
        send the last id as `Last-Event-ID`. Each customer can have eight streams. If nothing changes, a comment is sent every ten
        seconds.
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
      tags: [talk]
      summary: Messages about an order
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
      tags: [talk]
      summary: Write a message about an order (customer, restaurant, courier)
      x-roles: [its-customer, its-owner, its-manager, its-cook, its-courier]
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
    put:
      tags: [talk]
      summary: Review a completed order (customer)
      x-roles: [its-customer]
      description: An order has one review. A later one replaces it.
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
  '/v1/orders/{orderId}/cancel': {$ref: '#/components/pathItems/MayGiveReason'}
  '/v1/orders/{orderId}/accept': {$ref: '#/components/pathItems/MayNameTime'}
  '/v1/orders/{orderId}/reject': {$ref: '#/components/pathItems/Reject'}
  '/v1/orders/{orderId}/prepare': {$ref: '#/components/pathItems/KitchenMove'}
  '/v1/orders/{orderId}/ready': {$ref: '#/components/pathItems/KitchenMove'}
  '/v1/orders/{orderId}/collect': {$ref: '#/components/pathItems/KitchenMove'}
  '/v1/orders/{orderId}/delay': {$ref: '#/components/pathItems/MustNameTime'}
  '/v1/orders/{orderId}/shorten': {$ref: '#/components/pathItems/Shorten'}
  '/v1/orders/{orderId}/claim': {$ref: '#/components/pathItems/Claim'}
  '/v1/orders/{orderId}/release': {$ref: '#/components/pathItems/Claim'}
  '/v1/orders/{orderId}/pick-up': {$ref: '#/components/pathItems/CourierMove'}
  '/v1/orders/{orderId}/deliver': {$ref: '#/components/pathItems/CourierMove'}
  '/v1/orders/{orderId}/fail': {$ref: '#/components/pathItems/Fail'}
  '/v1/orders/{orderId}/hand-over':
    parameters: [{$ref: '#/components/parameters/OrderId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      tags: [commands]
      summary: Give an accepted delivery to one of the restaurant's drivers, or take it out yourself (restaurant)
      x-roles: [its-owner, its-manager, its-cook]
      description: >-
        It needs no majority, and wins over a courier's claim. Without a body, the caller delivers.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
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
      tags: [payments]
      summary: How a restaurant can be paid
      x-roles: [anybody]
      description: >-
        Only operators see `account`.
      responses:
        '200':
          description: How the restaurant can be paid.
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
      tags: [payments]
      summary: State how customers can pay (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      description: >-
        At least one way is at the door. It counts for the orders that are placed from now on. It needs no majority.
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
          description: How the restaurant can be paid.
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
      tags: [payments]
      summary: Name a restaurant's Stripe Connect account (operators)
      x-roles: [OPERATOR]
      description: >-
        The restaurant's new orders are paid to it. Without one, a single business uses the key's own account.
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
          description: How the restaurant can be paid.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Payments'}}}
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
  '/v1/orders/{orderId}/pay-at-door':
    parameters: [{$ref: '#/components/parameters/OrderId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      tags: [payments]
      summary: Pay a waiting order at the door instead (customer)
      x-roles: [its-customer]
      description: >-
        The order goes to the kitchen at once. This needs neither Stripe nor a majority. If money is held all the same, it is released.
        Repeating it returns 200 and changes nothing.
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
      tags: [payments]
      summary: Have the cluster ask Stripe about a waiting order (customer)
      x-roles: [its-customer]
      description: >-
        Send it when the customer returns from Stripe's page. The answer is the order as it is now; its stream shows what Stripe says.
        Stripe is asked at most three times in 15 seconds. The body is optional.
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
      tags: [payments]
      summary: Give money back (owner, operators)
      x-roles: [its-owner, OPERATOR]
      description: >-
        Money that was taken online goes back through Stripe. For an order that was paid at the door, this records what the restaurant
        gives back itself. A retry with the same key refunds once. It needs a majority.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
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
  '/v1/orders/{orderId}/refunds/{refundId}/repaid':
    parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/RefundId'},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      tags: [payments]
      summary: Say that a failed refund was repaid in another way (owner, operators)
      x-roles: [its-owner, OPERATOR]
      description: >-
        Repeating it returns 200 and changes nothing. It needs a majority. The body is optional.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        content: {application/json: {schema: {$ref: '#/components/schemas/NoFields'}}}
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
  /v1/stripe/events:
    post:
      tags: [payments]
      summary: Take one of Stripe's events (Stripe)
      x-roles: [stripe]
      description: >-
        The cluster takes only ids from the event, and then asks Stripe. So events may be repeated, late or lost. A front end without
        `--stripe-webhook-secret-file` refuses all. Stripe sends an event again after any answer but 200.
      security: [{}]
      parameters: [{name: Stripe-Signature, in: header, description: The time and the signatures of the body, schema: {type: string}}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, description: 'An event of at most 512 KiB'}
            example: {id: evt_1, object: event, type: customer.created, data: {object: {id: cus_1, object: customer}}}
      responses:
        '200':
          description: The event was taken, or is of no interest.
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
      tags: [commands]
      summary: Take a delivery back from whoever has it, until it is picked up (restaurant)
      x-roles: [its-owner, its-manager, its-cook]
      description: >-
        It is offered again. If a courier has claimed it, this needs a majority. The body is optional.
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
      tags: [orders]
      summary: The deliveries that you have finished, newest first (couriers)
      x-roles: [COURIER]
      description: >-
        They have their tips, but no name, address or note.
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
      tags: [orders]
      summary: Available deliveries, or your own (couriers)
      x-roles: [COURIER]
      description: >-
        Only approved couriers see what is offered to all. With `restaurantId`, its own drivers see all that it offers.
        Available deliveries do not show name, address and notes. With `postcode`, the list has those whose restaurant is within
        `withinMetres`, the nearest first. The last page is the one whose `nextCursor` is null.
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
        '503': {$ref: '#/components/responses/UnavailableForArea'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/events:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      tags: [orders]
      summary: Follow orders and lists live, change by change
      x-roles: [its-customer, account]
      description: >-
        Server-sent events for up to 16 things. Each watch begins with a `list`, or with `messages`. Then `order`, `gone` and `more` say
        what has changed. Events that are sent together share one id, which is a causal token. A watch needs the same rights as the GET of
        the same thing. If one is refused, the problem names it as `watch`. The stream ends when a right or the session does.
      parameters: [{$ref: '#/components/parameters/Watch'}, {$ref: '#/components/parameters/LastEventId'}]
      responses:
        '200':
          description: An event stream.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {text/event-stream: {schema: {type: string, x-events: {list: {$ref: '#/components/schemas/ListEvent'},
            order: {$ref: '#/components/schemas/OrderChangedEvent'}, gone: {$ref: '#/components/schemas/OrderGoneEvent'},
            more: {$ref: '#/components/schemas/MoreEvent'}, messages: {$ref: '#/components/schemas/MessagesEvent'}}}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '403': {$ref: '#/components/responses/NotApproved'}
        '404': {$ref: '#/components/responses/NothingToWatch'}
        '422': {$ref: '#/components/responses/NotAPostcode'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/UnavailableForArea'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/deliveries/events:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      tags: [orders]
      summary: Follow available deliveries, or your own, live (couriers)
      x-roles: [COURIER]
      description: >-
        Server-sent events `deliveries`. Each contains the first page of the list at this path without `/events`. An event is sent at the
        start and after each change. Ids, comments and limits are the same as for an order's events. The stream ends with the session.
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
      tags: [scarce]
      summary: Register a unique name
      x-roles: [anybody]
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
      tags: [scarce]
      summary: Issue a voucher with a limited number of uses (operators)
      x-roles: [OPERATOR]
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
      tags: [scarce]
      summary: All issued vouchers with their uses, newest first (operators)
      x-roles: [OPERATOR]
      description: Vouchers that were issued below feature level 6 are found only by their code.
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{name: code, in: query, description: Finds only this voucher, schema: {type: string, maxLength: 100}},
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
    parameters: [{name: code, in: path, required: true, description: 'Case and dashes do not matter', schema: {$ref: '#/components/schemas/Id'}},
      {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    delete:
      tags: [scarce]
      summary: End a voucher (its restaurant's owner and managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      description: Orders that have it keep it, and its code stays taken.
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

  '/v1/restaurants/{restaurantId}/vouchers':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}, {$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      tags: [scarce]
      summary: Issue a voucher that only this restaurant takes (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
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
      tags: [scarce]
      summary: A restaurant's vouchers with their uses, newest first (owner, managers, operators)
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
      tags: [talk]
      summary: The notice board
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
      tags: [talk]
      summary: Post a notice (everybody)
      x-roles: [anybody]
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
      tags: [talk]
      summary: Your inbox, or your conversation with another account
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
      tags: [talk]
      summary: Write to an account
      x-roles: [account]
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
      tags: [talk]
      summary: Follow your inbox live
      x-roles: [account]
      description: >-
        Server-sent events `messages`. Each contains the first page of the list at this path without `/events`. An event is sent at the
        start and after each change. Ids, comments and limits are the same as for an order's events. The stream ends with the session.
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
      tags: [talk]
      summary: Mark messages as read
      x-roles: [account]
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
          description: The messages that are now read.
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
      tags: [talk]
      summary: Write to all couriers (operators)
      x-roles: [OPERATOR]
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
      tags: [office]
      summary: Find restaurants by name, address, phone, postcode or id (operators)
      x-roles: [OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      description: >-
        A page looks at up to 1,000 restaurants, also those that are off the lists.
      parameters:
        - {$ref: '#/components/parameters/Said'}
        - {$ref: '#/components/parameters/Cursor'}
      responses:
        '200':
          description: What was found.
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
      tags: [office]
      summary: Find accounts by a part of their name, and couriers by their approval (operators)
      x-roles: [OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      description: >-
        A page looks at up to 1,000 accounts, the one that changed last first. Deleted accounts are left out.
      parameters:
        - {$ref: '#/components/parameters/Said'}
        - {name: approval, in: query, description: WAITING leaves out own drivers, schema: {enum: [APPROVED, WAITING, WITHDRAWN]}}
        - {$ref: '#/components/parameters/Cursor'}
      responses:
        '200':
          description: What was found.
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
      tags: [office]
      summary: Find orders by number, name, street, phone, postcode, restaurant or id (operators)
      x-roles: [OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      description: >-
        A page looks at up to 1,000 orders of up to 200 restaurants, restaurant by restaurant, and the newest of each first.
        An id finds its order whatever the other parameters say.
      parameters:
        - {$ref: '#/components/parameters/Said'}
        - {$ref: '#/components/parameters/OfRestaurant'}
        - {name: days, in: query, description: 'How many times 24 hours to look back', schema: {type: integer, minimum: 1, maximum: 3660, default: 1}}
        - {$ref: '#/components/parameters/Cursor'}
      responses:
        '200':
          description: What was found.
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
      tags: [office]
      summary: Who did what with special rights, and when (operators)
      x-roles: [OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      description: >-
        The newest entry comes first. An entry is written in the same decision as its deed, and only if the deed changed something. Nobody can
        change or remove one. Entries hold ids; the names are looked up now, so an erased account has none.
      parameters:
        - {name: kind, in: query, schema: {$ref: '#/components/schemas/DeedKind'}, example: REFUND}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/Cursor'}
      responses:
        '200':
          description: A page of the record.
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
      tags: [office]
      summary: Open orders that need help (operators)
      x-roles: [OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      description: >-
        UNANSWERED: the restaurant has not answered for three minutes. NO_COURIER: the delivery is ready, and nobody has it. LATE: any other
        order whose `arrival.to` has passed, or that has been on a way of unknown length for an hour.
        A page looks at up to 200 orders of up to 200 restaurants, the oldest of each first.
      parameters:
        - {name: reason, in: query, required: true, schema: {enum: [UNANSWERED, NO_COURIER, LATE]}, example: LATE}
        - {$ref: '#/components/parameters/Cursor'}
      responses:
        '200':
          description: What was found.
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
      tags: [payments]
      summary: Money that needs a person (operators)
      x-roles: [OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      description: >-
        The orders that have such cases, the newest first. Nothing of a customer is shown.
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
      tags: [payments]
      summary: Say that a case was dealt with (operators)
      x-roles: [OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      description: >-
        No money moves. A case of the kind OWED cannot be ticked off: mark its refund as repaid. A case that is gone changes nothing.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TickOffRequest'}
            example: {orderId: o-t475gbrreoyxuutt7rdoyrk7x4, caseId: KEPT//1200}
      responses:
        '200':
          description: The first page of the list as it is now.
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
      tags: [payments]
      summary: A restaurant's money that needs a person (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      description: >-
        The orders that have such cases, the newest first.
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
      tags: [payments]
      summary: Say that a restaurant's case was dealt with (owner, managers, operators)
      x-roles: [its-owner, its-manager, OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      description: >-
        No money moves. A case of the kind OWED cannot be ticked off: mark its refund as repaid. A case that is gone changes nothing.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TickOffRequest'}
            example: {orderId: o-t475gbrreoyxuutt7rdoyrk7x4, caseId: KEPT//1200}
      responses:
        '200':
          description: The first page of the list as it is now.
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
      tags: [payments]
      summary: How the book compares with Stripe's (operators)
      x-roles: [OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      description: >-
        From its first online order on, each account is compared once a day.
      parameters: [{$ref: '#/components/parameters/Cursor'}]
      responses:
        '200':
          description: Up to 20 accounts.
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
      tags: [payments]
      summary: Compare an account now (operators)
      x-roles: [OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      description: >-
        A comparison that is under way goes on. The result appears in the list.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CompareRequest'}
            example: {account: ''}
      responses:
        '200':
          description: The comparison is due.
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
      tags: [accounts]
      summary: Sign up, or create an account for somebody else (operators)
      x-roles: [anybody]
      description: >-
        A guest who signs up keeps their orders, because `customerId` stays the guest's id. Only operators can create accounts with the
        roles RESTAURANT and OPERATOR. Create the first operator with the cluster's credential. A courier who signs up waits for an approval,
        unless the cluster is open to couriers.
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
        '403': {$ref: '#/components/responses/NotAllowed'}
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
      tags: [accounts]
      summary: All accounts, last changed first (operators)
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
      tags: [accounts]
      summary: Delete an account (its owner, operators)
      x-roles: [itself, OPERATOR]
      description: Its sessions end. Nobody else can take its name, until an erasure frees it.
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
      tags: [accounts]
      summary: Approve a courier, or withdraw the approval (operators)
      x-roles: [OPERATOR]
      description: >-
        A withdrawn courier loses the offers and the deliveries, also while the cluster is open to couriers. Jobs as a driver stay.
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
        '403': {$ref: '#/components/responses/NotAllowed'}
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
      tags: [accounts]
      summary: Change your password
      x-roles: [account]
      description: >-
        Your other sessions end. Wrong old passwords count as failed logins.
      security: [{session: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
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
        '404': {$ref: '#/components/responses/NoSuchAccount'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyAttempts'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/webhooks':
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      tags: [webhooks]
      summary: A restaurant's webhooks (owner, operators), or those for all restaurants (operators)
      x-roles: [its-owner, OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{name: restaurantId, in: query, description: 'Leave it out for the webhooks of all restaurants', schema: {$ref: '#/components/schemas/Id'},
        examples: {own: {value: vine}}}]
      responses:
        '200':
          description: The webhooks, the oldest first.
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
      tags: [webhooks]
      summary: Register a webhook (owners for their restaurant; operators)
      x-roles: [its-owner, OPERATOR]
      description: >-
        It is told of the orders that are placed from now on; see the section `webhooks`. The address must be public and use https, unless
        an operator has named an exception. A restaurant can have 10 webhooks, and there can be 10 for all restaurants.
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
          description: The webhook with its secret. Only this answer, and that of a retry with the same key, has the secret.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Webhook'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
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
      tags: [webhooks]
      summary: Switch a webhook on or off
      x-roles: [its-owner, OPERATOR]
      description: >-
        What happens while it is off is never sent.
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
          description: The webhooks of its restaurant, or those for all restaurants.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Webhooks'}}}
        '400': {$ref: '#/components/responses/BadPut'}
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
    delete:
      tags: [webhooks]
      summary: Remove a webhook
      x-roles: [its-owner, OPERATOR]
      description: >-
        Its waiting deliveries are not sent.
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      responses:
        '200':
          description: The webhooks that are left.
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
      tags: [webhooks]
      summary: Send the event webhook.test
      x-roles: [its-owner, OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '200':
          description: The last deliveries, with the new one.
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
      tags: [webhooks]
      summary: The last hundred deliveries of a webhook
      x-roles: [its-owner, OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      responses:
        '200':
          description: Those that were made or tried last, the newest event first.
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
      tags: [webhooks]
      summary: Send a delivery again
      x-roles: [its-owner, OPERATOR]
      description: >-
        It has the same `webhook-id`, and the order as it is now. Its three days of tries begin anew.
      security: [{session: []}, {clusterCredential: []}]
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      responses:
        '200':
          description: The last deliveries.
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
      tags: [webhooks]
      summary: The hosts and ports that webhooks may call although they are not public, or by plain http (operators)
      x-roles: [OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      responses:
        '200':
          description: The exceptions.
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
      tags: [webhooks]
      summary: Replace the exceptions (operators)
      x-roles: [OPERATOR]
      description: >-
        Every owner can then send webhooks to any path at these places. A change counts from the next try of each delivery.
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
          description: The exceptions, each in its one spelling.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/AddressExceptions'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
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
      tags: [accounts]
      summary: Make a link that works once (operators; owners for their staff)
      x-roles: [its-owner, OPERATOR]
      description: >-
        A link for a reset works for a day, all others for a week. It ends earlier if whoever made it loses the right to make it.
        A reset also ends with a new password, and when the account's confirmed e-mail address changes.
        A retry with the same key gets the same link.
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
          description: The link. The cluster keeps only a hash of its secret.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/IssuedLink'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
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
  /v1/links/look:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      tags: [accounts]
      summary: What a link allows
      x-roles: [anybody]
      description: >-
        Writes nothing. It is a POST so that the secret is in no address.
      security: [{}, {guest: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LinkSecret'}
            example: {secret: 0123456789abcdef0123456789abcdef}
      responses:
        '200':
          description: What the link allows.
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
      tags: [accounts]
      summary: Do what a link allows
      x-roles: [anybody]
      description: >-
        Send `name` and `password` for a new account, only `password` for a reset, or neither to join with the account that is logged in.
        It logs nobody in. After a refusal the link still works.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LinkUse'}
            example: {secret: 0123456789abcdef0123456789abcdef, name: Kim Roy, password: correct horse}
      responses:
        '200':
          description: What the link has allowed.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Link'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '404': {$ref: '#/components/responses/NoSuchAccount'}
        '409': {$ref: '#/components/responses/CannotJoin'}
        '410': {$ref: '#/components/responses/LinkGone'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/NotAName'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/email:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      tags: [mail]
      summary: Your e-mail address, and whether mail gets there
      x-roles: [anybody]
      description: >-
        An account has its own, which a guest id never opens.
      responses:
        '200':
          description: Your address.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Email'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
    put:
      tags: [mail]
      summary: Give your e-mail address
      x-roles: [anybody]
      description: >-
        It gets the mails about your open and later orders. These have the link that confirms it.
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EmailEdit'}
            example: {email: ann@example.org}
      responses:
        '200':
          description: Your address.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Email'}}}
        '400': {$ref: '#/components/responses/BadPut'}
        '401': {$ref: '#/components/responses/NoSession'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
    delete:
      tags: [mail]
      summary: Remove your e-mail address
      x-roles: [anybody]
      parameters: [{$ref: '#/components/parameters/OptionalKey'}]
      responses:
        '200':
          description: You have no address.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Email'}}}
        '400': {$ref: '#/components/responses/BadDelete'}
        '401': {$ref: '#/components/responses/NoSession'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/email/confirmation:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      tags: [mail]
      summary: Give your e-mail address, and have the link mailed that confirms it
      x-roles: [anybody]
      description: >-
        If a limit keeps the mail back, the answer has `keptBack`.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EmailEdit'}
            example: {email: ann@example.org}
      responses:
        '200':
          description: Your address.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Email'}}}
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
  /v1/mail-links/order:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      tags: [mail]
      summary: The order that a mail links to
      x-roles: [anybody]
      description: >-
        Writes nothing. It works for 90 days, and shows nothing that the customer has written.
      security: [{}, {guest: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MailSecret'}
            example: {secret: a.b}
      responses:
        '200':
          description: How the order is doing.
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
      tags: [mail]
      summary: Confirm an address by the link in a mail
      x-roles: [anybody]
      description: >-
        An account's address needs its password. A wrong one counts as a failed login.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MailConfirmation'}
            example: {secret: a.b}
      responses:
        '200':
          description: The address is confirmed.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/EmailConfirmed'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoSession'}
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
      tags: [mail]
      summary: Stop mails by the link in one, or allow them again
      x-roles: [anybody]
      description: >-
        Resets of a password are still sent.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MailStop'}
            example: {secret: a.b, stopped: true}
      responses:
        '200':
          description: Whether mails are stopped.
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
      tags: [mail]
      summary: Have a link mailed that resets a password
      x-roles: [anybody]
      description: >-
        It goes only to a confirmed address, never to an operator, and works for an hour. An account gets three, and then one an hour.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ResetRequest'}
            example: {name: Ann Lee}
      responses:
        '200':
          description: The same answer, whether or not a mail is sent.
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
      tags: [mail]
      summary: How the last 100 mails went (operators)
      x-roles: [OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      responses:
        '200':
          description: The newest first.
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
      tags: [mail]
      summary: Send a test mail (operators)
      x-roles: [OPERATOR]
      description: >-
        The address becomes your own. The mail is tried once.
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
          description: The last mails, with the new one.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Mails'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '409': {$ref: '#/components/responses/MailOff'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '504': {$ref: '#/components/responses/Unknown'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/erasures:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      tags: [privacy]
      summary: Erase your personal data, or somebody else's (operators)
      x-roles: [anybody]
      description: >-
        A guest sends `{}`, and an account its password. An operator names an account or orders. Open orders finish first; then the account is
        closed. Amounts, dishes and VAT stay. Asking twice gives the open erasure. A retry works even when the session has ended.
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
          description: The erasure has begun.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Erasure'}}}
        '400': {$ref: '#/components/responses/BadWrite'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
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
      tags: [privacy]
      summary: All erasures, last changed first (operators)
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
      tags: [privacy]
      summary: How far an erasure is
      x-roles: [anybody]
      description: It needs no login, because the account is closed on the way. A session that has ended is ignored.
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
      tags: [privacy]
      summary: Whose account and how many orders an erasure would take (operators)
      x-roles: [OPERATOR]
      security: [{session: []}, {clusterCredential: []}]
      description: Name an account or orders, as for `POST /v1/erasures`.
      parameters:
        - {name: account, in: query, description: 'A name or an id', schema: {$ref: '#/components/schemas/ShortText'}, examples: {account: {value: ann}}}
        - {name: orderIds, in: query, description: 'Up to 100, with commas between them', schema: {type: string}}
        - {name: wholeCustomer, in: query, schema: {type: boolean, default: false}}
      responses:
        '200':
          description: Nothing was erased.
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
      tags: [privacy]
      summary: All that is known of you, or of somebody else (operators)
      x-roles: [anybody]
      security: [{}, {guest: []}, {session: []}, {clusterCredential: []}]
      description: >-
        An operator's export of somebody else's data gets an entry in `/v1/record`, so it needs a majority.
      parameters:
        - {name: account, in: query, description: 'For operators: a name or an id', schema: {$ref: '#/components/schemas/ShortText'}}
        - {name: order, in: query, description: 'For operators: the guest, caller or account of this order', schema: {$ref: '#/components/schemas/Id'}}
      responses:
        '200':
          description: A file to save.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
            Content-Disposition: {required: true, description: The name of the file, schema: {type: string}}}
          content: {application/json: {schema: {$ref: '#/components/schemas/PersonalData'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoOperator'}
        '403': {$ref: '#/components/responses/NotAllowed'}
        '404': {$ref: '#/components/responses/NoSuchPerson'}
        '409': {$ref: '#/components/responses/ExportTooLarge'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        '507': {$ref: '#/components/responses/DiskFull'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/privacy:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      tags: [privacy]
      summary: How long this cluster keeps personal data, and who else gets it
      x-roles: [anybody]
      responses:
        '200':
          description: The facts.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/Privacy'}}}
        '400': {$ref: '#/components/responses/BadRead'}
        '401': {$ref: '#/components/responses/NoSession'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/settings:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    get:
      tags: [operation]
      summary: How the cluster does business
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
      tags: [operation]
      summary: Change settings (operators)
      x-roles: [OPERATOR]
      description: >-
        Those that are absent or null stay as they are.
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
        '403': {$ref: '#/components/responses/NotAllowed'}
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
      tags: [accounts]
      summary: Log in
      x-roles: [anybody]
      description: >-
        Returns a session that is valid for 12 hours. Each front end allows 10 failed logins for a name, and 100 from an address, in 15
        minutes.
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
        '400': {$ref: '#/components/responses/BadBody'}
        '401': {$ref: '#/components/responses/WrongLogin'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '429': {$ref: '#/components/responses/TooManyAttempts'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
    get:
      tags: [accounts]
      summary: Your identity
      description: It returns the guest that you sent, as a header and as a renewed cookie. If that guest is sent as a header and belongs to the
        account that is logged in, it removes the cookie instead.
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
      tags: [accounts]
      summary: Renew your session
      x-roles: [account]
      description: >-
        Returns the same session, valid for 12 hours from now. A logout ends it with all its renewals. The body is optional.
      security: [{session: []}]
      requestBody:
        content: {application/json: {schema: {$ref: '#/components/schemas/NoFields'}}}
      responses:
        '200':
          description: The session. Send it as a bearer token from now on.
          headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
            Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
          content: {application/json: {schema: {$ref: '#/components/schemas/LoggedIn'}}}
        '400': {$ref: '#/components/responses/BadBody'}
        '401': {$ref: '#/components/responses/NoAccount'}
        '413': {$ref: '#/components/responses/TooLarge'}
        '415': {$ref: '#/components/responses/NotJson'}
        '429': {$ref: '#/components/responses/TooMany'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
    delete:
      tags: [accounts]
      summary: Log out
      x-roles: [account]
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
  /v1/cluster:
    get:
      tags: [operation]
      summary: The state of the cluster as this front end sees it
      x-roles: [anybody]
      security: [{}]
      responses:
        '200':
          description: The current state.
          content: {application/json: {schema: {$ref: '#/components/schemas/Cluster'}}}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/cluster/events:
    get:
      tags: [operation]
      summary: Follow the state of the cluster live
      x-roles: [anybody]
      description: Server-sent events `frame`, from one to five a second. A client that is too slow misses some of them.
      security: [{}]
      responses:
        '200':
          description: An event stream.
          content: {text/event-stream: {schema: {type: string, x-events: {frame: {$ref: '#/components/schemas/ClusterFrame'}}}}}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/cluster/token:
    parameters: [{$ref: '#/components/parameters/CausalToken'}]
    get:
      tags: [operation]
      summary: The content of your causal token
      x-roles: [anybody]
      security: [{}]
      responses:
        '200':
          description: What you have seen, and your own writes that you have not read yet.
          content: {application/json: {schema: {$ref: '#/components/schemas/PlainToken'}}}
        '400': {$ref: '#/components/responses/BadToken'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/v1/cluster/orders/{orderId}':
    parameters: [{$ref: '#/components/parameters/OrderId'}]
    get:
      tags: [operation]
      summary: Which replica managers have received and applied an order
      x-roles: [anybody]
      description: Does not reveal what was ordered.
      security: [{}]
      responses:
        '200':
          description: The replica managers that have the order.
          content: {application/json: {schema: {$ref: '#/components/schemas/OrderPlaces'}}}
        '404': {$ref: '#/components/responses/NoSuchOrder'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/cluster/steps:
    get:
      tags: [operation]
      summary: The newest messages and records of each replica manager
      x-roles: [anybody]
      description: Replica managers report only while somebody asks, so the first answer can be empty.
      security: [{}]
      responses:
        '200':
          description: The steps, the oldest first.
          content: {application/json: {schema: {$ref: '#/components/schemas/ClusterSteps'}}}
        default: {$ref: '#/components/responses/AnyRequest'}
  /v1/cluster/test-orders:
    parameters: [{$ref: '#/components/parameters/CausalToken'}, {$ref: '#/components/parameters/Trace'}]
    post:
      tags: [operation]
      summary: Place an order that reaches no kitchen and counts nowhere
      x-roles: [anybody]
      description: Its restaurantId is `test-order`. It expires after ten minutes.
      parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, additionalProperties: false}
            example: {}
      responses:
        '200':
          description: The order was already placed with this key. This is its current state.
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
      tags: [operation]
      summary: Set the status of a replica manager (operators)
      x-roles: [OPERATOR]
      description: With OFFLINE, it takes no calls but still gossips. With AUTO, it sets its status by its own load.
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
      tags: [operation]
      summary: Inject faults into a replica manager (operators)
      x-roles: [OPERATOR]
      description: >-
        Replaces all earlier faults, so {} ends them. The replica manager must run with --chaos. A front end with --playground
        accepts this from everybody.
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
      tags: [operation]
      summary: The public key for subscriptions to push messages
      x-roles: [anybody]
      description: >-
        It comes from the cluster key, and changes only with that. A subscription that was made for another key gets no messages.
      security: [{}]
      responses:
        '200':
          description: The VAPID key (RFC 8292) in base64url, as `PushManager.subscribe` takes it.
          content:
            application/json:
              schema: {type: object, required: [applicationServerKey], additionalProperties: false,
                properties: {applicationServerKey: {type: string, pattern: '^[A-Za-z0-9_-]{87}$'}}}
        default: {$ref: '#/components/responses/AnyRequest'}
  /healthz:
    get:
      tags: [operation]
      summary: Whether the process is running
      x-roles: [anybody]
      security: [{}]
      responses:
        '200':
          description: The process is running.
          content: {application/json: {schema: {type: object, additionalProperties: false, required: [status], properties: {status: {const: ok}}}}}
        default: {$ref: '#/components/responses/AnyRequest'}
  /readyz:
    get:
      tags: [operation]
      summary: Whether the front end can answer calls
      x-roles: [anybody]
      security: [{}]
      responses:
        '200':
          description: The front end is ready.
          content: {application/json: {schema: {type: object, additionalProperties: false, required: [status], properties: {status: {const: ready}}}}}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /metrics:
    get:
      tags: [operation]
      summary: Metrics for Prometheus
      x-roles: []
      description: docs/metrics.md explains them.
      security: [{metricsCredential: []}]
      responses:
        '200':
          description: The metrics.
          content: {text/plain: {schema: {type: string}}}
        '401': {$ref: '#/components/responses/NoCredential'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /openapi.json:
    get:
      tags: [operation]
      summary: This contract
      x-roles: [anybody]
      security: [{}]
      responses:
        '200':
          description: The contract.
          content: {application/json: {schema: {type: object, required: [openapi, info, paths, components]}}}
        default: {$ref: '#/components/responses/AnyRequest'}
  /:
    get:
      tags: [operation]
      summary: 'The customers'' page for browsers (Accept: text/html), or links for programs'
      x-roles: [anybody]
      security: [{}]
      parameters: [{$ref: '#/components/parameters/IfNoneMatch'}]
      responses:
        '200':
          description: The page or the links.
          headers: {Vary: {$ref: '#/components/headers/VaryAccept'}, Cache-Control: {$ref: '#/components/headers/KeptOrNot'}, ETag: {$ref: '#/components/headers/ETagPerhaps'},
            Content-Security-Policy: {$ref: '#/components/headers/ContentPolicyPerhaps'}, Referrer-Policy: {$ref: '#/components/headers/ReferrerPolicyPerhaps'}}
          content:
            application/json: {schema: {$ref: '#/components/schemas/Welcome'}}
            text/html: {schema: {type: string}}
        '304': {$ref: '#/components/responses/SamePage'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/r/{address}':
    parameters: [{name: address, in: path, required: true, schema: {type: string}, example: vine}]
    get:
      tags: [operation]
      summary: A restaurant's shop, with its menu as HTML and as schema.org data
      x-roles: [anybody]
      security: [{}]
      parameters: [{$ref: '#/components/parameters/IfNoneMatch'}]
      responses:
        '200': {$ref: '#/components/responses/WholePage'}
        '301':
          description: This is a former address of the shop, or the id of its restaurant.
          headers: {Location: {required: true, schema: {type: string, pattern: '^/r/'}}}
        '304': {$ref: '#/components/responses/SamePage'}
        '404': {$ref: '#/components/responses/WholePage'}
        '503': {$ref: '#/components/responses/PageUnavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/r/{address}/':
    parameters: [{name: address, in: path, required: true, schema: {type: string}, example: vine}]
    get:
      tags: [operation]
      summary: Redirects to the shop, for links that were typed with a slash at the end
      x-roles: [anybody]
      security: [{}]
      responses:
        '200': {$ref: '#/components/responses/WholePage'}
        '301':
          description: Where the shop is.
          headers: {Location: {required: true, schema: {type: string, pattern: '^/r/'}}}
        '404': {$ref: '#/components/responses/WholePage'}
        '503': {$ref: '#/components/responses/PageUnavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/r/{address}/qr.svg':
    parameters: [{name: address, in: path, required: true, schema: {type: string}, example: vine}]
    get:
      tags: [operation]
      summary: The link of a shop as a QR code
      x-roles: [anybody]
      security: [{}]
      responses:
        '200':
          description: The code.
          content: {image/svg+xml: {schema: {type: string}}}
        '404': {$ref: '#/components/responses/NoSuchFile'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /robots.txt:
    get:
      tags: [operation]
      summary: What search engines should leave alone
      x-roles: [anybody]
      security: [{}]
      responses:
        '200':
          description: The rules, and the link of the sitemap.
          content: {text/plain: {schema: {type: string}}}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /sitemap.xml:
    get:
      tags: [operation]
      summary: The shops that search engines should list
      x-roles: [anybody]
      security: [{}]
      parameters: [{name: page, in: query, schema: {type: integer, minimum: 1, maximum: 50000}}]
      responses:
        '200':
          description: The shops. With more than 500 restaurants and without page, an index of the pages.
          content: {application/xml: {schema: {type: string}}}
        '503': {$ref: '#/components/responses/Undecided'}
        default: {$ref: '#/components/responses/AnyRequest'}
  /kitchen: {$ref: '#/components/pathItems/Page'}
  /courier: {$ref: '#/components/pathItems/Page'}
  /receipt: {$ref: '#/components/pathItems/Page'}
  /mail: {$ref: '#/components/pathItems/Page'}
  /privacy: {$ref: '#/components/pathItems/Page'}
  /join: {$ref: '#/components/pathItems/Page'}
  /office: {$ref: '#/components/pathItems/Page'}
  /cluster: {$ref: '#/components/pathItems/Page'}
  /favicon.ico:
    get:
      tags: [operation]
      summary: The icon of the pages
      x-roles: [anybody]
      security: [{}]
      parameters: [{$ref: '#/components/parameters/IfNoneMatch'}]
      responses:
        '200':
          description: The icon.
          headers: {Cache-Control: {$ref: '#/components/headers/AskEachTime'}, ETag: {$ref: '#/components/headers/ETag'}}
          content: {image/svg+xml: {schema: {type: string}}}
        '304':
          description: Your cached copy is still valid.
          headers: {Cache-Control: {$ref: '#/components/headers/AskEachTime'}, ETag: {$ref: '#/components/headers/ETag'}}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/manifests/{restaurantId}':
    parameters: [{$ref: '#/components/parameters/RestaurantId'}]
    get:
      tags: [operation]
      summary: How a shop looks on the home screen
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
      tags: [operation]
      summary: The script that shows push messages
      x-roles: [anybody]
      security: [{}]
      parameters: [{$ref: '#/components/parameters/IfNoneMatch'}]
      responses:
        '200':
          description: The script.
          headers: {Cache-Control: {$ref: '#/components/headers/AskEachTime'}, ETag: {$ref: '#/components/headers/ETag'}}
          content: {text/javascript: {schema: {type: string}}}
        '304':
          description: Your cached copy is still valid.
          headers: {Cache-Control: {$ref: '#/components/headers/AskEachTime'}, ETag: {$ref: '#/components/headers/ETag'}}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/assets/{file}':
    parameters: [{name: file, in: path, required: true, schema: {type: string, pattern: '^[a-z0-9-]+\.[a-z]+$'}, example: grapevine.css}]
    get:
      tags: [operation]
      summary: The scripts, styles and pictures of the pages
      x-roles: [anybody]
      security: [{}]
      parameters: [{$ref: '#/components/parameters/IfNoneMatch'}]
      responses:
        '200':
          description: The file.
          headers: {Cache-Control: {$ref: '#/components/headers/AskEachTime'}, ETag: {$ref: '#/components/headers/ETag'}}
          content:
            text/javascript: {schema: {type: string}}
            text/css: {schema: {type: string}}
            text/html: {schema: {type: string}}
            image/svg+xml: {schema: {type: string}}
        '304':
          description: Your cached copy is still valid.
          headers: {Cache-Control: {$ref: '#/components/headers/AskEachTime'}, ETag: {$ref: '#/components/headers/ETag'}}
        '404': {$ref: '#/components/responses/NoSuchFile'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/assets/{folder}/{file}':
    parameters:
      - {name: folder, in: path, required: true, schema: {type: string, pattern: '^[a-z]+$'}, example: shared}
      - {name: file, in: path, required: true, schema: {type: string, pattern: '^[a-z0-9-]+\.[a-z]+$'}, example: api.js}
    get:
      tags: [operation]
      summary: The scripts and styles of one feature of the pages
      x-roles: [anybody]
      security: [{}]
      parameters: [{$ref: '#/components/parameters/IfNoneMatch'}]
      responses:
        '200':
          description: The file.
          headers: {Cache-Control: {$ref: '#/components/headers/AskEachTime'}, ETag: {$ref: '#/components/headers/ETag'}}
          content:
            text/javascript: {schema: {type: string}}
            text/css: {schema: {type: string}}
            image/svg+xml: {schema: {type: string}}
            image/png: {schema: {type: string}}
            application/manifest+json: {schema: {type: object, required: [name, start_url, icons]}}
        '304':
          description: Your cached copy is still valid.
          headers: {Cache-Control: {$ref: '#/components/headers/AskEachTime'}, ETag: {$ref: '#/components/headers/ETag'}}
        '404': {$ref: '#/components/responses/NoSuchFile'}
        default: {$ref: '#/components/responses/AnyRequest'}
  '/gallery/{file}':
    parameters: [{name: file, in: path, required: true, schema: {type: string, pattern: '^[a-z0-9-]+\.[a-z]+$'}, example: index.html}]
    get:
      tags: [operation]
      summary: The rules of the protocol as moving pictures
      x-roles: [anybody]
      security: [{}]
      parameters: [{$ref: '#/components/parameters/IfNoneMatch'}]
      responses:
        '200':
          description: The file.
          headers: {Cache-Control: {$ref: '#/components/headers/AskEachTime'}, ETag: {$ref: '#/components/headers/ETag'},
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
      summary: Something has happened to an order
      description: >-
        Signed as the Standard Webhooks specification says, so its libraries can verify it. An event comes at least once, and events
        come in any order. `data` is the order as its kitchen sees it at the time of sending, so take the status from `data` and not
        from `type`. Ignore types that you do not know.
      security: []
      parameters:
        - {name: webhook-id, in: header, required: true, description: 'The same in every try of a delivery', schema: {type: string}}
        - {name: webhook-timestamp, in: header, required: true, description: 'Of this try, in seconds since 1970', schema: {type: integer}}
        - {name: webhook-signature, in: header, required: true, schema: {type: string, pattern: '^v1,'}}
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: '#/components/schemas/WebhookEvent'}}}
      responses:
        2XX: {description: 'Delivered, if it comes within 15 seconds. The body is ignored.'}
        '410': {description: Switches the webhook off.}
        default: {description: 'It is tried again, 10 times in about three days. `Retry-After` counts up to a day. Redirects are not followed.'}

components:
  securitySchemes:
    guest: {type: apiKey, in: header, name: Grapevine-Guest, description: 'Identifies a customer without an account. Can also be sent as a cookie of this name.'}
    session: {type: http, scheme: bearer, description: "The 'session' from POST /v1/sessions. It is valid for 12 hours."}
    clusterCredential: {type: apiKey, in: header, name: Grapevine-Credential, description: 'Printed by ./grapevine credential.'}
    metricsCredential: {type: http, scheme: bearer, description: 'Printed by ./grapevine credential --metrics. The cluster''s credential works too.'}
  parameters:
    CausalToken: {name: Causal-Token, in: header, description: 'What you have seen: up to 8 tokens, separated by commas. Without this header, a cookie of this name is used.', schema: {type: string}}
    Trace: {name: X-Grapevine-Trace, in: header, description: 'With true, the answer has a header of this name that lists the replica managers that were asked.', schema: {type: string}}
    IdempotencyKey: {name: Idempotency-Key, in: header, required: true, description: 'Your key for this write, such as a new UUID. Repeat it in retries.', schema: {$ref: '#/components/schemas/Key'}}
    OptionalKey: {name: Idempotency-Key, in: header, description: 'Your key for this write. Without one, a repeated request writes again.', schema: {$ref: '#/components/schemas/Key'}}
    WebhookId: {name: webhookId, in: path, required: true, schema: {$ref: '#/components/schemas/Id'}}
    IfNoneMatch: {name: If-None-Match, in: header, description: The ETag of your cached copy, schema: {type: string}}
    LastEventId: {name: Last-Event-ID, in: header, description: The id of the last event you have seen, schema: {type: string}}
    RestaurantId: {name: restaurantId, in: path, required: true, schema: {$ref: '#/components/schemas/Id'}, example: vine}
    ItemId: {name: itemId, in: path, required: true, schema: {$ref: '#/components/schemas/Id'}, example: chana}
    OrderId: {name: orderId, in: path, required: true, schema: {$ref: '#/components/schemas/Id'}}
    RefundId: {name: refundId, in: path, required: true, schema: {$ref: '#/components/schemas/Id'}}
    ReplicaName: {name: name, in: path, required: true, schema: {$ref: '#/components/schemas/Id'}, example: rm1}
    AccountName: {name: name, in: path, required: true, description: 'Case and accents do not matter', schema: {$ref: '#/components/schemas/ShortText'}}
    Limit: {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 100, default: 20}}
    Cursor: {name: cursor, in: query, description: 'The nextCursor of the previous page', schema: {type: string, maxLength: 400}}
    Postcode: {name: postcode, in: query, required: true, description: 'A UK postcode in any spelling', schema: {type: string, maxLength: 400}, example: DH1 3LE}
    PostcodeInPath: {name: postcode, in: path, required: true, description: 'A UK postcode in any spelling', schema: {type: string, maxLength: 400}, example: DH1 3LE}
    PostcodePrefix: {name: prefix, in: query, required: true, description: 'The start of a postcode: letters, digits and spaces', schema: {type: string, maxLength: 8}, example: DH1}
    Cuisine: {name: cuisine, in: query, schema: {type: string, maxLength: 100}}
    Search: {name: q, in: query, description: 'Words from names, headings, dishes, their diets and cuisines', schema: {type: string, maxLength: 100}}
    Said: {name: q, in: query, description: 'What somebody says on the phone. Without it, everything matches', schema: {type: string, maxLength: 100}, example: ann}
    OpenNow: {name: openNow, in: query, schema: {type: boolean, default: false}}
    Sort: {name: sort, in: query, schema: {enum: [distance, rating, fee], default: distance}}
    OrdersStatus: {name: status, in: query, schema: {enum: [open, later, all], default: open},
      description: 'open: orders to see now. later: open orders for later, the next one first'}
    FromDay: {name: from, in: query, schema: {type: string, format: date}, description: 'The first day, by default today. Days end at 04:00 in London'}
    ToDay: {name: to, in: query, schema: {type: string, format: date}, description: 'The last day, by default the first one'}
    Mine: {name: mine, in: query, description: 'Your own deliveries. Cannot be combined with restaurantId.', schema: {type: boolean, default: false},
      examples: {offers: {value: false, x-roles: [approved-courier]}, own: {value: true, x-roles: [COURIER]}}}
    OfRestaurant: {name: restaurantId, in: query, schema: {type: string, maxLength: 100}}
    AroundPostcode: {name: postcode, in: query, description: 'The middle of the area: a UK postcode in any spelling', schema: {type: string, maxLength: 400}, example: DH1 3LE}
    Districts: {name: districts, in: query, description: 'Only those that are picked up in these districts, the longest waiting first: up to 20, as people list them', schema: {type: string, maxLength: 400}, example: 'LS6, LS7'}
    WithinMetres: {name: withinMetres, in: query, description: 'As the crow flies. Needs postcode.', schema: {type: integer, minimum: 100, maximum: 30000, default: 5000}}
    Watch: {name: watch, in: query, required: true, schema: {type: string, maxLength: 400},
      examples: {offers: {value: offers, x-roles: [approved-courier]}, districts: {value: 'districts:LS6', x-roles: [approved-courier]}, own: {value: 'own:vine', x-roles: [its-driver]},
        claimed: {value: claimed, x-roles: [COURIER]}, kitchen: {value: 'orders:vine', x-roles: [its-owner, its-manager, its-cook, OPERATOR]},
        inbox: {value: messages, x-roles: [account]}},
      description: 'Repeat it for each thing: order:ID, orders:RESTAURANT, later:RESTAURANT, offers, offers:POSTCODE:METRES, districts:DISTRICTS, own:RESTAURANT, claimed, messages or messages:unread'}
    Unread: {name: unread, in: query, description: 'Only unread messages. Cannot be combined with the parameter with.', schema: {type: boolean, default: false}}
    With: {name: with, in: query, description: 'The name of the other account', schema: {type: string, maxLength: 100}}
    NamePattern: {name: name, in: query, description: 'A name, in which * matches any text', schema: {type: string, maxLength: 100}, example: ann*}
  headers:
    CausalToken: {required: true, description: 'What you have seen so far. Send it with the next request.', schema: {type: string, minLength: 1}}
    CausalTokenPerhaps: {description: 'The same, if the cluster was asked', schema: {type: string, minLength: 1}}
    Guest: {description: 'Your new identity, if you did not send one', schema: {type: string, minLength: 1}}
    Cookie: {description: 'Causal-Token and Grapevine-Guest for browsers: HttpOnly, SameSite=Lax, and Secure over https', schema: {type: string, pattern: '^(Causal-Token|Grapevine-Guest)=[^;]*; Path=/; Max-Age=[0-9]+; HttpOnly; SameSite=Lax(; Secure)?$'}}
    Trace:
      description: Only if you asked for it
      content: {application/json: {schema: {$ref: '#/components/schemas/Trace'}}}
    Replayed: {required: true, description: 'The order was already placed with this key', schema: {const: 'true'}}
    Location: {required: true, schema: {type: string, pattern: '^/v1/orders/o-[a-z2-7]{26}$'}}
    DishLocation: {required: true, schema: {type: string, pattern: '^/v1/restaurants/[^/]+/menu/items/[^/]+$'}}
    RetryAfter: {required: true, description: 'How many seconds to wait', schema: {type: string, pattern: '^[0-9]{1,4}$'}}
    RetryAfterPerhaps: {description: 'How many seconds to wait after a 429', schema: {type: string, pattern: '^[0-9]{1,4}$'}}
    Upgrade: {description: 'Only with a 426', schema: {const: TLS/1.2}}
    AskEachTime: {required: true, description: 'Caches must check the copy before each use', schema: {const: no-cache}}
    KeptOrNot: {required: true, description: 'Caches may store the page but not the links', schema: {enum: [no-cache, no-store]}}
    ETag: {required: true, schema: {type: string, pattern: '^"[0-9a-f]{32}"$'}}
    ETagPerhaps: {description: 'Only for the page', schema: {type: string, pattern: '^"[0-9a-f]{32}"$'}}
    ContentPolicy: {required: true, description: 'Pages load nothing from other origins', schema: {type: string, pattern: "^default-src 'none'; script-src 'self'; .*"}}
    ContentPolicyPerhaps: {description: 'Only for the page', schema: {type: string, pattern: "^default-src 'none'; script-src 'self'; .*"}}
    ReferrerPolicy: {required: true, schema: {const: no-referrer}}
    ReferrerPolicyPerhaps: {description: 'Only for the page', schema: {const: no-referrer}}
    VaryAccept: {required: true, schema: {enum: [Accept, Accept-Encoding]}}
    Challenge: {required: true, schema: {const: Bearer}}
  responses:
    Order:
      description: The order.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalToken'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/json: {schema: {$ref: '#/components/schemas/Order'}}}
    AnyRequest:
      description: Refusals that every request can get. A 500 is a bug.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
        Retry-After: {$ref: '#/components/headers/RetryAfterPerhaps'}, Upgrade: {$ref: '#/components/headers/Upgrade'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [BAD_REQUEST, PARAMETER_INVALID, REQUEST_TIMEOUT, URI_TOO_LONG, HTTPS_REQUIRED, TOO_MANY_REQUESTS,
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
        {properties: {code: {enum: [NOT_ALLOWED]}}}]}}}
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
      description: No such restaurant, or the webhook of this key has been removed.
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
      description: The webhook is off, or can only be removed.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [WEBHOOK_OFF]}}}]}}}
    MailOff:
      description: The operator has not switched mail on.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [MAIL_OFF]}}}]}}}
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
      description: The file would have more than 32 MiB.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [EXPORT_TOO_LARGE]}}}]}}}
    StaffFull:
      description: The restaurant has 200 people, or the person 50 jobs.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [STAFF_FULL]}}}]}}}
    CannotJoin:
      description: The name is taken, or the staff is full.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [NAME_TAKEN, STAFF_FULL]}}}]}}}
    LinkGone:
      description: The link is unknown, used or expired, or is no longer needed.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [LINK_GONE]}}}]}}}
    WholePage:
      description: The page.
      headers: {Cache-Control: {$ref: '#/components/headers/AskEachTime'}, ETag: {$ref: '#/components/headers/ETag'},
        Content-Security-Policy: {$ref: '#/components/headers/ContentPolicy'}, Referrer-Policy: {$ref: '#/components/headers/ReferrerPolicy'}}
      content: {text/html: {schema: {type: string}}}
    PageUnavailable:
      description: Try again later. An overloaded front end answers with a problem, and else with a page.
      headers: {Cache-Control: {$ref: '#/components/headers/KeptOrNot'}, ETag: {$ref: '#/components/headers/ETagPerhaps'}, Retry-After: {$ref: '#/components/headers/RetryAfterPerhaps'},
        Content-Security-Policy: {$ref: '#/components/headers/ContentPolicyPerhaps'}, Referrer-Policy: {$ref: '#/components/headers/ReferrerPolicyPerhaps'}}
      content:
        text/html: {schema: {type: string}}
        application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'}, {properties: {code: {enum: [OVERLOADED]}}}]}}
    SamePage:
      description: Your cached copy is still valid.
      headers: {Cache-Control: {$ref: '#/components/headers/AskEachTime'}, ETag: {$ref: '#/components/headers/ETag'},
        Content-Security-Policy: {$ref: '#/components/headers/ContentPolicy'}, Referrer-Policy: {$ref: '#/components/headers/ReferrerPolicy'},
        Vary: {schema: {enum: [Accept, Accept-Encoding]}}}
    NoSuchFile:
      description: No such file.
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [NOT_FOUND]}}}]}}}
    NoSuchAccountAtStripe:
      description: No order was paid to this account.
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
    NoSuchDish:
      description: No such dish.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [RESTAURANT_UNKNOWN, ITEM_UNKNOWN]}}}]}}}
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
      description: No order was placed. Use a new key to order again.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [PRICE_CHANGED, SOLD_OUT, QUARTER_FULL, VOUCHER_USED_UP, PAYMENT_METHOD_REFUSED]}}}]}}}
    NotAtDoor:
      description: The order does not wait for its payment, or the restaurant does not take this.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [ILLEGAL_MOVE, PAYMENT_METHOD_REFUSED]}}}]}}}
    NotRefundable:
      description: Nothing was refunded.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [REFUND_TOO_LARGE]}}}]}}}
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
    TooLate:
      description: The order's status does not allow this.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [ILLEGAL_MOVE, TOO_LATE_TO_CANCEL]}}}]}}}
    ClaimLost:
      description: The order's status does not allow this, or another courier has the delivery.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [ILLEGAL_MOVE, CLAIM_LOST]}}}]}}}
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
    NoOwnVoucher:
      description: Another voucher has this code, or the restaurant has issued too many.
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
      description: The menu is full (300 dishes).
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
      description: The postcode cannot be read, or the key was used for another request.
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
      description: The body has more than 64 KiB, a menu file more than 2 MiB, or a photo more than 25 MiB.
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
      description: The key was used for another request.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [IDEMPOTENCY_KEY_REUSED]}}}]}}}
    PhotoRefused:
      description: No photo can be made from this file.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [PHOTO_REFUSED]}}}]}}}
    TooManyPhotos:
      description: You sent too many requests at once, or the restaurant has sent too many photos.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
        Retry-After: {$ref: '#/components/headers/RetryAfter'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [TOO_MANY_REQUESTS, TOO_MANY_PHOTOS]}}}]}}}
    FileRefused:
      description: No menu can be read from this file, or the key was used for another request.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [MENU_FILE_REFUSED, IDEMPOTENCY_KEY_REUSED]}}}]}}}
    EditRefused:
      description: The setting is not valid, or the key was used for another request.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [EDIT_INVALID, IDEMPOTENCY_KEY_REUSED]}}}]}}}
    NotAPostcode:
      description: Not a postcode.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [POSTCODE_INVALID]}}}]}}}
    NotOrderable:
      description: The basket cannot be ordered, or the key was used for another request.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [NOT_ORDERABLE, POSTCODE_INVALID, IDEMPOTENCY_KEY_REUSED]}}}]}}}
    NotAName:
      description: The name is not valid, or the key was used for another request.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [NAME_INVALID, IDEMPOTENCY_KEY_REUSED]}}}]}}}
    TooMany:
      description: You sent too many requests at once.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
        Retry-After: {$ref: '#/components/headers/RetryAfter'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [TOO_MANY_REQUESTS]}}}]}}}
    TooManyAttempts:
      description: You sent too many requests at once, or there were too many failed logins.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
        Retry-After: {$ref: '#/components/headers/RetryAfter'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [TOO_MANY_REQUESTS, TOO_MANY_ATTEMPTS]}}}]}}}
    Unavailable:
      description: Nothing was changed. Try again later, or at another front end.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
        Retry-After: {$ref: '#/components/headers/RetryAfter'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [NO_REPLICA_AVAILABLE, OVERLOADED, NOT_COVERED]}}}]}}}
    UnavailableOrAwaited:
      description: Nothing was changed. With PROVIDER_UNAVAILABLE, the data is being fetched. Try again soon.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
        Retry-After: {$ref: '#/components/headers/RetryAfter'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [NO_REPLICA_AVAILABLE, OVERLOADED, NOT_COVERED, PROVIDER_UNAVAILABLE]}}}]}}}
    UnavailableForArea:
      description: Nothing was changed. An area needs its postcode, and all processes of this release. Try again soon.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
        Retry-After: {$ref: '#/components/headers/RetryAfter'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [NO_REPLICA_AVAILABLE, OVERLOADED, NOT_COVERED, PROVIDER_UNAVAILABLE, UPGRADE_UNDER_WAY]}}}]}}}
    Undecided:
      description: Nothing was changed. Try again later, or at another front end.
      headers: {Causal-Token: {$ref: '#/components/headers/CausalTokenPerhaps'}, Grapevine-Guest: {$ref: '#/components/headers/Guest'},
        Set-Cookie: {$ref: '#/components/headers/Cookie'}, X-Grapevine-Trace: {$ref: '#/components/headers/Trace'},
        Retry-After: {$ref: '#/components/headers/RetryAfter'}}
      content: {application/problem+json: {schema: {allOf: [{$ref: '#/components/schemas/Problem'},
        {properties: {code: {enum: [NO_REPLICA_AVAILABLE, OVERLOADED, NOT_COVERED, NO_MAJORITY, UPGRADE_UNDER_WAY]}}}]}}}
    Unknown:
      description: The outcome is unknown. Repeat the request with the same key.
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
              Content-Security-Policy: {$ref: '#/components/headers/ContentPolicy'}, Referrer-Policy: {$ref: '#/components/headers/ReferrerPolicy'}}
            content: {text/html: {schema: {type: string}}}
          '304': {$ref: '#/components/responses/SamePage'}
          default: {$ref: '#/components/responses/AnyRequest'}
    MayGiveReason:
      parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
        {$ref: '#/components/parameters/Trace'}]
      post:
        tags: [commands]
        summary: Cancel an order (customer until the kitchen has started, restaurant)
        x-roles: [its-customer, its-owner, its-manager, its-cook, OPERATOR]
        description: Repeating the command returns 200 and changes nothing. The body is optional. An operator gives a reason, and can also cancel a COMPLETED order, which needs a majority.
        parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
        requestBody:
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Reason'}
              example: {reason: Ordered by mistake}
        responses:
          '200': {$ref: '#/components/responses/Order'}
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
    Reject:
      parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
        {$ref: '#/components/parameters/Trace'}]
      post:
        tags: [commands]
        summary: Reject an order with a reason for the customer (restaurant)
        x-roles: [its-owner, its-manager, its-cook]
        description: Repeating the command returns 200 and changes nothing.
        parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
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
    Fail:
      parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
        {$ref: '#/components/parameters/Trace'}]
      post:
        tags: [commands]
        summary: End a delivery that failed, with a reason for the customer (its courier)
        x-roles: [its-courier]
        description: Repeating the command returns 200 and changes nothing.
        parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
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
    Shorten:
      parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
        {$ref: '#/components/parameters/Trace'}]
      post:
        tags: [commands]
        summary: Take dishes off an accepted order because they have run out (restaurant)
        x-roles: [its-owner, its-manager, its-cook]
        description: >-
          Fees and tip stay as agreed. The discount is at most the price of the dishes that are left. The customer can cancel the order until it is READY. If two people take dishes off at the same time,
          the smallest quantity of each line counts. An operator corrects a COMPLETED order in this way, with a reason. That needs a majority.
        parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
        requestBody:
          required: true
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Shortening'}
              example: {lines: [{line: 0, quantity: 1}], reason: Only one portion was left}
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
    MayNameTime:
      parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
        {$ref: '#/components/parameters/Trace'}]
      post:
        tags: [commands]
        summary: Accept an order (restaurant)
        x-roles: [its-owner, its-manager, its-cook]
        description: >-
          Repeating the command returns 200 and changes nothing. readyAt must be within the next four hours. The body is optional.
        parameters: [{$ref: '#/components/parameters/IdempotencyKey'}]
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
    MustNameTime:
      parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
        {$ref: '#/components/parameters/Trace'}]
      post:
        tags: [commands]
        summary: Change the time when an order will be ready (restaurant)
        x-roles: [its-owner, its-manager, its-cook]
        description: >-
          Repeating the command returns 200 and changes nothing. The status stays. readyAt must be within the next four hours.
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
    KitchenMove:
      parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
        {$ref: '#/components/parameters/Trace'}]
      post:
        tags: [commands]
        summary: Next step of an order (restaurant)
        x-roles: [its-owner, its-manager, its-cook]
        description: Repeating the command returns 200 and changes nothing. The body is optional.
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
          '503': {$ref: '#/components/responses/Unavailable'}
          '504': {$ref: '#/components/responses/Unknown'}
          '507': {$ref: '#/components/responses/DiskFull'}
          default: {$ref: '#/components/responses/AnyRequest'}
    CourierMove:
      parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
        {$ref: '#/components/parameters/Trace'}]
      post:
        tags: [commands]
        summary: Next step of a delivery (its courier)
        x-roles: [its-courier]
        description: Repeating the command returns 200 and changes nothing. The body is optional.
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
          '503': {$ref: '#/components/responses/Unavailable'}
          '504': {$ref: '#/components/responses/Unknown'}
          '507': {$ref: '#/components/responses/DiskFull'}
          default: {$ref: '#/components/responses/AnyRequest'}
    Claim:
      parameters: [{$ref: '#/components/parameters/OrderId'}, {$ref: '#/components/parameters/CausalToken'},
        {$ref: '#/components/parameters/Trace'}]
      post:
        tags: [scarce]
        summary: Claim a delivery, or give it back (couriers)
        x-roles: [approved-courier, its-driver]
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
    Id: {type: string, minLength: 1, maxLength: 100, description: Opaque}
    ShortText: {type: string, maxLength: 100, description: One line}
    Note: {type: string, maxLength: 500, description: 'Perhaps several lines, ended by LF'}
    Text: {type: string, maxLength: 1000, description: 'Perhaps several lines, ended by LF'}
    WrittenText: {allOf: [{$ref: '#/components/schemas/Text'}, {pattern: '\S'}]}
    Key: {type: string, pattern: '^[!-~]{1,128}$'}
    Time: {type: string, format: date-time, pattern: '^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}\.[0-9]{3}Z$'}
    TimeOrNull: {anyOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]}
    Pence: {type: integer, minimum: 0}
    SmallPence: {type: [integer, 'null'], minimum: 0, maximum: 10000000, description: 'Null or absent means none'}
    NextCursor: {type: [string, 'null'], maxLength: 400, description: Null on the last page}
    Role: {enum: [CUSTOMER, RESTAURANT, COURIER, OPERATOR]}
    Service: {enum: [DELIVERY, COLLECTION]}
    Status: {enum: [AWAITING_PAYMENT, PLACED, ACCEPTED, EXPIRED, REJECTED, CANCELLED, PREPARING, READY, OUT_FOR_DELIVERY, DELIVERY_FAILED, COMPLETED]}
    Timestamp:
      description: The number of updates from each replica manager. F is the number of forced updates.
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
        distanceMetres: {type: [integer, 'null'], minimum: 0, description: 'Null if it is not known'}
        openNow: {type: boolean}
        rating: {type: [number, 'null'], minimum: 1, maximum: 5, description: Null while there are no reviews}
        reviewCount: {type: integer, minimum: 0}
        deliveryFeePence: {$ref: '#/components/schemas/Pence'}
        minimumOrderPence: {$ref: '#/components/schemas/Pence'}
        etaMinutes: {type: array, minItems: 2, maxItems: 2, items: {type: integer, minimum: 0}, description: 'The shortest and the longest time; without a distance, only that of the kitchen'}
        source: {enum: [catalogue, osm, own], description: 'own was opened here; osm is from the map, with an invented menu and invented terms'}
        degraded: {type: boolean, description: 'Live data is missing or out of date'}
        fetchedAt: {type: string, format: date-time, description: 'When a real restaurant was last found in the open data'}
        opensAt: {type: string, format: date-time, description: 'When a closed restaurant takes orders again; absent if that is not known'}
        services: {type: array, items: {enum: [DELIVERY, COLLECTION]}}
        shop:
          description: Only in lists, and from feature level 6 on.
          type: object
          additionalProperties: false
          required: [address]
          properties:
            address: {type: string, description: 'The shop is at /r/ADDRESS'}
            colour: {$ref: '#/components/schemas/Colour'}
            logo: {$ref: '#/components/schemas/Picture'}
            cover: {$ref: '#/components/schemas/Picture'}
        paymentMethods: {$ref: '#/components/schemas/PaymentMethods', description: 'Absent in lists, and if the restaurant has stated none'}
        feeByDistance: {type: boolean, description: 'Whether a longer way can cost more. Absent in lists, and below feature level 6'}
        opening:
          description: 'The opening hours, in London time. Absent in lists, and below feature level 6.'
          type: object
          additionalProperties: false
          required: [line, week, dates]
          properties:
            line: {type: string, description: The week in one line}
            until: {type: string, description: 'When the hours stop taking orders, like 22:30. Absent outside the hours, and if they go on for 24 hours'}
            week: {type: object, description: 'By day, from mon to sun', additionalProperties: {$ref: '#/components/schemas/Spans'}}
            dates: {$ref: '#/components/schemas/Dates'}
        hygiene:
          description: 'The rating by the Food Standards Agency, for real restaurants. Not part of `rating`.'
          type: object
          additionalProperties: false
          required: [value, ratedOn]
          properties: {value: {type: string, description: 'In the words of the agency: "0" to "5", Pass ...'}, ratedOn: {type: [string, 'null']}}
    Colour: {type: string, pattern: '^#[0-9a-f]{6}$'}
    Picture: {type: string, pattern: '^/(photos/[0-9a-f]{64}|assets/drawings/[a-z0-9-]+\.svg)$', description: 'A path. Fetch a photo with /small, /medium or /large behind it. Only the demo has drawings'}
    Shop:
      type: object
      additionalProperties: false
      required: [restaurantId, address, url, pictures]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        address: {type: string, description: 'The shop is at /r/ADDRESS'}
        url: {type: string, description: 'The whole link. It begins with the setting publicUrl, or else with the origin of this request'}
        colour: {$ref: '#/components/schemas/Colour'}
        logo: {$ref: '#/components/schemas/Picture'}
        cover: {$ref: '#/components/schemas/Picture'}
        pictures: {type: object, description: 'By the id of the dish', additionalProperties: {$ref: '#/components/schemas/Picture'}}
    ShopEdit:
      description: What is left out or null stays as it is. An empty text removes colour, logo or cover.
      type: object
      additionalProperties: false
      properties:
        address: {type: [string, 'null'], description: 'As people type it: "Nonna''s Pizza" gives nonnas-pizza'}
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
        precision: {enum: [postcode, outcode], description: 'With outcode, the position is only approximate'}
        source: {enum: [catalogue, postcodes.io, osm]}
        fetchedAt: {type: [string, 'null'], format: date-time}
        degraded: {type: boolean, description: 'Live data is missing or out of date'}
        retired: {type: boolean, description: 'The postcode is no longer in use. Its position is still right.'}
        addresses: {type: array, maxItems: 50, items: {type: string}, description: 'Addresses to suggest'}
        attributions: {$ref: '#/components/schemas/Attributions'}
    Attributions: {type: array, items: {type: string}, description: 'Credits that must be shown with the data. Absent if none are needed.'}
    RestaurantPage:
      type: object
      additionalProperties: false
      required: [items, nextCursor, degraded]
      properties:
        elsewhere:
          description: Only in the demo, if no restaurant delivers to the postcode - a town that has some
          type: object
          additionalProperties: false
          required: [name, postcode]
          properties: {name: {type: string}, postcode: {type: string}}
        items: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/Restaurant'}}
        nextCursor: {$ref: '#/components/schemas/NextCursor'}
        degraded: {type: boolean, description: 'Live data is missing or out of date, so the list may be incomplete'}
        attributions: {$ref: '#/components/schemas/Attributions'}
    Menu:
      type: object
      additionalProperties: false
      required: [restaurantId, demo, categories]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        demo: {type: boolean, description: 'Whether the dishes are invented. Then do not rely on their allergens.'}
        categories: {type: array, items: {$ref: '#/components/schemas/Category'}}
    Category:
      type: object
      additionalProperties: false
      required: [name, items]
      properties:
        name: {type: string}
        items: {type: array, items: {$ref: '#/components/schemas/Dish'}}
    Dish:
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
        backAt: {type: string, format: date-time, description: 'When a dish that has run out can be had again'}
        options: {type: array, items: {$ref: '#/components/schemas/Option'}}
    Option:
      description: The customer must select from min to max different choices
      type: object
      additionalProperties: false
      required: [id, name, min, max, choices]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        name: {type: string}
        min: {type: integer, minimum: 0}
        max: {type: integer, minimum: 0}
        choices: {type: array, items: {$ref: '#/components/schemas/Choice'}}
    Choice:
      type: object
      additionalProperties: false
      required: [id, name, pricePence]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        name: {type: string}
        pricePence: {$ref: '#/components/schemas/Pence', description: 'Added to the price of the dish'}
        diet: {type: array, items: {type: string}, description: 'The diets that it suits; absent if not stated'}
        allergens: {type: array, items: {type: string}, description: 'What it adds to the dish; absent if not stated'}
        onMenu: {type: boolean, description: 'False if it cannot be had; only its restaurant sees it then'}
    StockRequest:
      type: object
      additionalProperties: false
      required: [portions]
      properties:
        portions: {type: [integer, 'null'], minimum: 0, maximum: 100000, description: 'Null means no limit'}
    Stock:
      type: object
      additionalProperties: false
      required: [restaurantId, itemId, portions]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        itemId: {$ref: '#/components/schemas/Id'}
        portions: {type: [integer, 'null'], minimum: 0, maximum: 100000}

    # Settings of restaurants.
    AllergensStated: {type: boolean, description: 'If false, ask the restaurant: an empty list does not mean that there are none'}
    NewRestaurant:
      description: Needs a name, and a place - a postcode, or latitude and longitude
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
        postcode: {type: [string, 'null'], maxLength: 100}
        latitude: {type: [number, 'null'], minimum: -90, maximum: 90}
        longitude: {type: [number, 'null'], minimum: -180, maximum: 180}
        delivery: {type: [boolean, 'null'], description: 'True at first'}
        collection: {type: [boolean, 'null'], description: 'True at first'}
        radiusMetres: {type: [integer, 'null'], minimum: 0, maximum: 50000, description: 'How far it delivers; 3000 at first'}
        outcodes: {type: [array, 'null'], maxItems: 200, items: {type: string}, description: 'Deliver to these districts instead of a radius. A text may list several, like "LS1-5, ls7". Without a position, it is the own district at first.'}
        fallbackOutcodes: {type: [array, 'null'], maxItems: 200, items: {type: string}, description: 'With a radius: the districts, besides the own one, for customers whose position is not known'}
        preparationMinutes: {type: [integer, 'null'], minimum: 0, maximum: 240, description: '20 at first'}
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
        postcode: {type: string}
        latitude: {type: number, description: 'Absent, like the longitude, if only the district is known'}
        longitude: {type: number}
        delivery: {type: boolean}
        collection: {type: boolean}
        radiusMetres: {type: integer}
        outcodes: {type: array, items: {type: string}, description: 'If it is empty, the radius decides'}
        fallbackOutcodes: {type: array, items: {type: string}, description: 'Absent if there are none'}
        preparationMinutes: {type: integer}
        affectedOrders: {$ref: '#/components/schemas/AffectedOrders'}
    LeftRows:
      type: array
      description: Rows that did not become a dish
      items:
        type: object
        additionalProperties: false
        required: [row, name, reason]
        properties:
          row: {type: [integer, 'null'], description: 'As a spreadsheet numbers it'}
          name: {type: [string, 'null']}
          reason: {enum: [NOT_A_DISH, NAME_MISSING, PRICE_MISSING, PRICE_UNCLEAR]}
          currency: {type: string, description: 'With PRICE_UNCLEAR, if the price is not in pounds'}
    FileReading:
      description: How a file was read, and what it has that the menu will not have, besides the rows in `left`
      type: object
      additionalProperties: false
      required: [form, sheet, sheets, columns, unused, moreUnused]
      properties:
        form: {type: [string, 'null'], description: 'Whose export it is, like Square. Null for a list made by hand'}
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
              use: {enum: [name, price, heading, description, size, diet, allergens, available, currency, options, structure, null],
                description: 'Null if it was not used. structure: it ties rows together, or says which are dishes'}
              guessed: {type: boolean, description: 'Its name does not settle the use, so the owner should check it'}
        unused:
          type: array
          maxItems: 2000
          items:
            type: object
            additionalProperties: false
            required: [kind, name, row]
            properties:
              kind: {enum: [SHEET, COLUMN, EMPTY_COLUMN, ROW, OPTION, VALUE, PART],
                description: 'OPTION is a modifier set or a choice, VALUE what a cell says, PART a part of JSON or of a web page'}
              name: {type: string}
              row: {type: [integer, 'null']}
        moreUnused: {type: integer, minimum: 0, description: 'How many did not fit into `unused`'}
    Imported:
      type: object
      additionalProperties: false
      required: [restaurantId, added, changed, removed, unchanged, left]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        added: {type: integer, minimum: 0}
        changed: {type: integer, minimum: 0}
        removed: {type: integer, minimum: 0, description: 'Dishes that were taken off the menu'}
        unchanged: {type: integer, minimum: 0}
        left: {$ref: '#/components/schemas/LeftRows'}
        reading: {$ref: '#/components/schemas/FileReading'}
    FileRefusal: {enum: [PRICES_AMBIGUOUS, NO_PRICE_COLUMN, NOT_A_MENU, ENCODING_UNKNOWN, TOO_LARGE, TOO_MANY_DISHES, OTHER_CURRENCY,
      NO_SUCH_SHEET, NO_SUCH_COLUMN]}
    MenuFile:
      description: The dishes of a file, or why it was refused
      type: object
      additionalProperties: false
      properties:
        refused: {$ref: '#/components/schemas/FileRefusal'}
        reading: {$ref: '#/components/schemas/FileReading'}
        left: {$ref: '#/components/schemas/LeftRows'}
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
              pricePence: {type: integer, description: 'Of the cheapest size'}
              onMenu: {type: boolean}
              diet: {type: array, items: {$ref: '#/components/schemas/Diet'}}
              allergens: {type: [array, 'null'], items: {$ref: '#/components/schemas/Allergen'}, description: 'Null if they are not stated'}
              options: {type: array, items: {type: object, additionalProperties: true, required: [name, min, max, choices]}}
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
      description: 'Only in the answer to a change: open orders that this setting would no longer take, the next one first. They stay until the owner rejects them. Of more than 20,000 open orders, only those that are due last are looked at'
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
      description: Replaces all options. Ids are made from the names if they are absent.
      items:
        type: object
        additionalProperties: false
        required: [name, choices]
        properties:
          id: {type: [string, 'null'], maxLength: 100}
          name: {$ref: '#/components/schemas/ShortText'}
          min: {type: [integer, 'null'], minimum: 0, description: '0 if absent'}
          max: {type: [integer, 'null'], minimum: 1, description: 'All choices if absent'}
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
                pricePence: {$ref: '#/components/schemas/DishPenceOrNull'}
                diet: {type: [array, 'null'], items: {$ref: '#/components/schemas/Diet'}}
                allergens: {type: [array, 'null'], items: {$ref: '#/components/schemas/Allergen'}}
                onMenu: {type: [boolean, 'null']}
    Diet: {enum: [vegetarian, vegan, halal, kosher]}
    Allergen: {enum: [celery, gluten, crustaceans, eggs, fish, lupin, milk, molluscs, mustard, nuts, peanuts, sesame, soya, sulphites]}
    DishPence: {type: integer, minimum: 0, maximum: 100000}
    DishPenceOrNull: {type: [integer, 'null'], minimum: 0, maximum: 100000}
    NewDish:
      type: object
      additionalProperties: false
      required: [category, name, pricePence]
      properties:
        category: {$ref: '#/components/schemas/ShortText', minLength: 1}
        name: {$ref: '#/components/schemas/ShortText', minLength: 1}
        pricePence: {$ref: '#/components/schemas/DishPence'}
        diet: {type: [array, 'null'], maxItems: 20, items: {$ref: '#/components/schemas/Diet'}}
        allergens: {type: [array, 'null'], maxItems: 20, items: {$ref: '#/components/schemas/Allergen'}}
        onMenu: {type: [boolean, 'null'], default: true}
        description: {type: [string, 'null'], maxLength: 1000}
        allergensStated: {type: [boolean, 'null'], description: 'True with an empty list says that the dish has none of the fourteen'}
        options: {$ref: '#/components/schemas/DishOptions'}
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
        allergensStated: {type: [boolean, 'null'], description: 'True with an empty list says that the dish has none of the fourteen'}
        options: {$ref: '#/components/schemas/DishOptions'}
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
        options: {type: array, items: {$ref: '#/components/schemas/Option'}}
    KitchenDishes:
      type: object
      additionalProperties: false
      required: [restaurantId, items, added, addedMax]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        items: {type: array, items: {$ref: '#/components/schemas/KitchenDish'}}
        added: {type: integer, minimum: 0, description: 'How many dishes were added so far'}
        addedMax: {type: integer, minimum: 0}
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
      description: Start and end. If the end is before the start, it is on the next day.
    HoursRequest:
      type: object
      additionalProperties: false
      required: [hours]
      properties:
        hours:
          type: [object, string]
          minProperties: 1
          maxLength: 1000
          description: "The whole week, in London time. Days that are absent are closed. Days and times can also be written as people do: {'Mon-Fri': '9-5'}, or in one line: 'Mon-Fri 12-2, 5-10; Sat 12-11'."
          additionalProperties:
            anyOf:
              - {type: string}
              - {type: array, maxItems: 6, items: {type: array, minItems: 2, maxItems: 2, items: {type: string}}}
        dates:
          type: [object, 'null']
          maxProperties: 100
          description: Dates with hours of their own, like 2026-12-25. An empty list means closed. If absent, the dates stay.
          additionalProperties:
            anyOf:
              - {type: string}
              - {type: array, maxItems: 6, items: {type: array, minItems: 2, maxItems: 2, items: {type: string}}}
        lastOrdersMinutes: {type: [integer, 'null'], minimum: 0, maximum: 240, description: 'So long before closing the last orders are taken'}
    Dates:
      type: object
      description: Dates with hours of their own, like 2026-12-25. No spans mean closed.
      additionalProperties: {$ref: '#/components/schemas/Spans'}
    Hours:
      type: object
      additionalProperties: false
      required: [restaurantId, hours]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        line: {type: string, description: 'The week in one line, which can be sent back as hours'}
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
        hours: {type: [object, 'null'], description: 'By day, from mon to sun. Null if there is an issue', additionalProperties: {$ref: '#/components/schemas/Spans'}}
        issue: {type: [string, 'null'], description: 'For the person who typed the line'}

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
        bands: {type: array, minItems: 1, maxItems: 10, items: {$ref: '#/components/schemas/FeeBand'}, description: 'In rising order of amount'}
        zones: {type: [array, 'null'], maxItems: 10, items: {$ref: '#/components/schemas/FeeZone'}, description: 'In rising order of distance; absent keeps them'}
    FeeZone:
      description: From this distance on, delivery costs so much more, and the minimum order is another. A distance that is not known is in no zone.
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
        radiusMetres: {type: integer, minimum: 0, description: 'Part of the profile'}
        zones: {type: array, items: {$ref: '#/components/schemas/FeeZone'}}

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
        purpose: {type: string, enum: [CUSTOMER, KITCHEN, COURIER], description: 'Your orders, a kitchen''s new orders, or offers'}
        restaurantId: {$ref: '#/components/schemas/Id', description: Only for KITCHEN}
        postcode: {type: string, maxLength: 100, description: 'Only for COURIER. Without it and without districts, offers come from everywhere.'}
        withinMetres: {type: integer, minimum: 100, maximum: 30000, default: 5000, description: Around the postcode}
        districts: {type: string, maxLength: 1000, description: 'Only for COURIER, in place of a postcode, as in: LS6, LS7'}
    PushSubscription:
      type: object
      additionalProperties: false
      required: [id, purpose, createdAt]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        purpose: {type: string, enum: [CUSTOMER, KITCHEN, COURIER], description: 'Your orders, a kitchen''s new orders, or offers'}
        restaurantId: {$ref: '#/components/schemas/Id', description: Only for KITCHEN}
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

    # Baskets.
    BasketLine:
      type: object
      additionalProperties: false
      required: [itemId, quantity]
      properties:
        itemId: {$ref: '#/components/schemas/Id'}
        quantity: {type: integer, description: 'From 1 to 99. Other values are issues of the quote.'}
        choices: {type: [array, 'null'], maxItems: 30, items: {$ref: '#/components/schemas/Id'}}
        note: {type: [string, 'null'], maxLength: 200, description: 'For the kitchen, as in: no onions'}
    QuoteRequest:
      type: object
      additionalProperties: false
      required: [restaurantId, service]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        service: {$ref: '#/components/schemas/Service'}
        postcode: {type: [string, 'null'], maxLength: 100, description: 'In any spelling. Not needed for COLLECTION.'}
        lines: {type: [array, 'null'], maxItems: 50, items: {$ref: '#/components/schemas/BasketLine'}}
        voucher: {type: [string, 'null'], maxLength: 100}
        tipPence: {$ref: '#/components/schemas/SmallPence'}
        wantedAt: {$ref: '#/components/schemas/WantedAt'}
    WantedAt: {type: [string, 'null'], format: date-time, description: 'When the customer wants the food, at most 14 days ahead. Null: as soon as possible'}
    Arrival:
      description: When the food is expected at the door, or can be collected
      type: object
      additionalProperties: false
      required: [from, to, preparationMinutes, travelMinutes]
      properties:
        from: {$ref: '#/components/schemas/Time'}
        to: {$ref: '#/components/schemas/Time'}
        preparationMinutes: {type: integer, minimum: 0}
        travelMinutes: {type: integer, minimum: 0, description: '0 for a collection, and if it is not known'}
        travelUnknown: {enum: [true], description: 'The distance is not known, so the times say when the food leaves the restaurant'}
    Slot:
      type: object
      additionalProperties: false
      required: [at]
      properties:
        at: {$ref: '#/components/schemas/Time', description: 'A value for wantedAt'}
        ordersLeft: {type: integer, minimum: 1, description: 'Absent if the restaurant has no limit'}
    Slots:
      type: object
      additionalProperties: false
      required: [restaurantId, date, perQuarter, slots]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        date: {type: string, format: date}
        perQuarter: {type: [integer, 'null'], description: 'Null if the restaurant has no limit'}
        slots: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/Slot'}}
    SlotLimitRequest:
      type: object
      additionalProperties: false
      required: [perQuarter]
      properties:
        perQuarter: {type: [integer, 'null'], minimum: 0, maximum: 1000, description: 'Null for no limit'}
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
        lines: {type: array, maxItems: 50, items: {$ref: '#/components/schemas/QuotedLine'}}
        subtotalPence: {$ref: '#/components/schemas/Pence'}
        discountPence: {$ref: '#/components/schemas/Pence'}
        deliveryFeePence: {$ref: '#/components/schemas/Pence'}
        serviceFeePence: {$ref: '#/components/schemas/Pence'}
        tipPence: {$ref: '#/components/schemas/Pence'}
        totalPence: {$ref: '#/components/schemas/Pence'}
        orderable: {type: boolean, description: 'True if there are no issues'}
        paymentMethods: {$ref: '#/components/schemas/PaymentMethods', description: 'Those that can be used for it now. Absent if the restaurant has stated none'}
        issues: {type: array, items: {$ref: '#/components/schemas/QuoteIssue'}}
        arrival: {$ref: '#/components/schemas/Arrival', description: 'Absent if no orders are taken for this time'}
    TelephoneQuote:
      type: object
      additionalProperties: false
      required: [quote, waived]
      properties:
        quote: {$ref: '#/components/schemas/Quote'}
        waived: {type: array, description: 'Why a customer could not order this online', items: {$ref: '#/components/schemas/QuoteIssue'}}

    QuotedLine:
      type: object
      additionalProperties: false
      required: [itemId, name, quantity, unitPricePence, linePence, choices]
      properties:
        itemId: {$ref: '#/components/schemas/Id'}
        name: {type: string}
        quantity: {type: integer, minimum: 0, maximum: 99}
        unitPricePence: {$ref: '#/components/schemas/Pence', description: 'Including the choices'}
        linePence: {$ref: '#/components/schemas/Pence'}
        choices: {type: array, maxItems: 30, items: {type: string}, description: 'Names of the choices'}
        diet: {type: array, items: {type: string}, description: 'The diets that the dish suits with these choices'}
        allergens: {type: array, items: {type: string}, description: 'Those of the dish and its choices. Absent: ask the restaurant'}
        note: {type: string, description: 'Absent if there is none'}
        heading: {type: string, description: 'The dish''s heading; only if another dish of the menu has the same name'}
        ordered: {type: integer, description: 'How many were ordered, if the kitchen has taken some off'}
    QuoteIssue:
      type: object
      additionalProperties: false
      required: [code, pointer, detail]
      properties:
        code:
          enum: [BASKET_EMPTY, ITEM_UNKNOWN, ITEM_OUT_OF_STOCK, QUANTITY_INVALID, CHOICE_UNKNOWN, CHOICE_REPEATED, CHOICES_TOO_FEW,
            CHOICES_TOO_MANY, BELOW_MINIMUM, POSTCODE_REQUIRED, POSTCODE_INVALID, POSTCODE_UNKNOWN, OUT_OF_AREA, CLOSED, VOUCHER_UNKNOWN,
            VOUCHER_MIN_SPEND, SOLD_OUT, VOUCHER_USED_UP, SERVICE_NOT_OFFERED, TOO_SOON, TOO_FAR_AHEAD, QUARTER_FULL]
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
        postcode: {type: [string, 'null'], maxLength: 100, description: 'In any spelling. Not needed for COLLECTION.'}
        lines: {type: [array, 'null'], maxItems: 50, items: {$ref: '#/components/schemas/BasketLine'}}
        voucher: {type: [string, 'null'], maxLength: 100}
        tipPence: {$ref: '#/components/schemas/SmallPence'}
        deliverTo: {anyOf: [{$ref: '#/components/schemas/DeliverTo'}, {type: 'null'}]}
        note: {anyOf: [{$ref: '#/components/schemas/Note'}, {type: 'null'}], description: 'For the kitchen. Without `doorNote`, the courier gets it too'}
        doorNote: {anyOf: [{$ref: '#/components/schemas/Note'}, {type: 'null'}], description: 'For whoever delivers. Send "" to keep `note` from the courier'}
        expectedTotalPence: {$ref: '#/components/schemas/SmallPence', description: 'If set, another total is refused'}
        paymentMethod: {anyOf: [{$ref: '#/components/schemas/PaymentMethod'}, {type: 'null'}], description: 'One that the quote names. Without it, the order is paid at the door'}
        wantedAt: {$ref: '#/components/schemas/WantedAt'}
      if: {properties: {service: {const: DELIVERY}}}
      then: {required: [deliverTo], properties: {deliverTo: {type: object, required: [line1], properties: {line1: {type: string, minLength: 1}}}}}
    DeliverTo:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {$ref: '#/components/schemas/ShortText', minLength: 1}
        line1: {type: [string, 'null'], maxLength: 100, description: 'The number or name of the house, and the street. Only DELIVERY needs it; without it, an order says "Collection".'}
        line2: {anyOf: [{$ref: '#/components/schemas/ShortText'}, {type: 'null'}]}
        phone: {type: [string, 'null'], maxLength: 100, description: 'For people, so an extension or a second number is fine. Needs 7 digits.'}
    Order:
      type: object
      additionalProperties: false
      required: [id, number, status, settled, durability, restaurantId, restaurantName, service, postcode, lines, subtotalPence, discountPence,
        answerBy, mentionsAllergy, deliveryFeePence, serviceFeePence, tipPence, totalPence, deliverTo, note, placedAt, readyAt, events, courier,
        toCollectPence, paid]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        number: {$ref: '#/components/schemas/OrderNumber'}
        status: {$ref: '#/components/schemas/Status'}
        settled: {type: boolean, description: 'Whether all replica managers have executed it'}
        durability: {type: integer, minimum: 0, description: 'The number of disks that have it'}
        restaurantId: {$ref: '#/components/schemas/Id'}
        restaurantName: {type: string}
        service: {$ref: '#/components/schemas/Service'}
        postcode: {type: [string, 'null']}
        lines: {type: array, minItems: 1, maxItems: 50, items: {$ref: '#/components/schemas/QuotedLine'}}
        subtotalPence: {$ref: '#/components/schemas/Pence'}
        discountPence: {$ref: '#/components/schemas/Pence'}
        deliveryFeePence: {$ref: '#/components/schemas/Pence'}
        serviceFeePence: {$ref: '#/components/schemas/Pence'}
        tipPence: {$ref: '#/components/schemas/Pence'}
        totalPence: {$ref: '#/components/schemas/Pence'}
        toCollectPence: {$ref: '#/components/schemas/Pence', description: 'What the customer pays at the door; for a completed order, what was collected there. 0 for a lost or a waiting order'}
        paid: {type: boolean, description: 'Whether the customer has paid all: online, or at the door of a completed order'}
        unpaidPence: {type: integer, minimum: 1, description: 'Present if the food was handed over as paid, but the money was released or refunded'}
        owedPence: {type: integer, minimum: 1, description: 'Present if refunds have failed, so that the restaurant has to repay this'}
        payment: {$ref: '#/components/schemas/OrderPayment', description: 'Absent if all that is known is that it is paid at the door'}
        deliverTo:
          description: Null for COLLECTION, and for couriers unless the delivery is theirs and is not over
          anyOf:
            - {type: 'null'}
            - allOf: [{$ref: '#/components/schemas/DeliverTo'}]
              required: [name, line1, line2, phone]
        note: {type: [string, 'null'], description: 'For the kitchen. The courier finds the note for the door here'}
        doorNote: {type: string, description: 'Absent if the order has only one note. The kitchen sees it only if it delivers itself, or if it may speak of an allergy'}
        drivers: {$ref: '#/components/schemas/Drivers', description: 'As the restaurant had chosen when the order was placed. Absent for PUBLIC'}
        handedOver: {const: true, description: 'Present while the courier is one whom the restaurant has chosen'}
        erased: {const: true, description: 'Present if its personal data is erased. Name, first line and reasons then read Erased; postcode, phone and notes are null'}
        byTelephone: {const: true, description: 'Present if the restaurant has entered the order for a caller'}
        mentionsAllergy: {type: boolean, description: 'Whether a note, for the order or for a dish, may speak of an allergy'}
        placedAt: {$ref: '#/components/schemas/Time'}
        answerBy: {type: [string, 'null'], format: date-time, description: 'When the order expires; null if the restaurant has answered'}
        readyAt: {$ref: '#/components/schemas/TimeOrNull'}
        events: {type: array, minItems: 1, items: {$ref: '#/components/schemas/OrderEvent'}}
        courier: {type: [string, 'null'], description: 'The account of the courier who has the delivery'}
        courierName: {type: string, description: 'The name of that account; absent while no courier has the delivery'}
        wantedAt: {$ref: '#/components/schemas/Time', description: 'Absent for an order for as soon as possible'}
        arrival: {$ref: '#/components/schemas/Arrival', description: 'Absent when it is not on its way any more'}
        distanceMetres: {type: integer, minimum: 0, description: 'From the postcode to the restaurant; only in the offers around a postcode, and only if both positions are known'}
    Way: {enum: [CASH, CARD_AT_DOOR, AT_DOOR, ONLINE, UNPAID],
      description: 'AT_DOOR: nobody has said whether in cash or by card. UNPAID: handed over as paid, but the money was released or refunded'}
    MoneyTaken:
      type: object
      additionalProperties: false
      description: The cash book of the days' orders, also of those that are open or lost
      required: [ways, toCardsPence, byHandPence, leftPence, underWayPence, owedPence, overpaidPence, unpaidPence, drivers]
      properties:
        ways:
          type: array
          description: What was charged or collected, before any refund. An order that was paid in two ways counts for both
          items:
            type: object
            additionalProperties: false
            required: [way, orders, totalPence]
            properties: {way: {$ref: '#/components/schemas/Way'}, orders: {type: integer}, totalPence: {type: integer}}
        toCardsPence: {type: integer, minimum: 0, description: 'Refunds that Stripe has made'}
        byHandPence: {type: integer, minimum: 0, description: 'What the restaurant has given back itself'}
        leftPence: {type: integer, description: 'What came in, less those two'}
        underWayPence: {type: integer, minimum: 0, description: 'Refunds that Stripe has yet to make'}
        owedPence: {type: integer, minimum: 0, description: 'Refunds that have failed'}
        unpaidPence: {type: integer, minimum: 0, description: 'Food that was handed over as paid, but whose money was released or refunded'}
        overpaidPence: {type: integer, minimum: 0, description: 'Collected at the door for orders that an operator has corrected since, and not refunded yet'}
        drivers:
          type: array
          maxItems: 1001
          description: What each has collected at doors, with tips and fees
          items:
            type: object
            additionalProperties: false
            required: [orders, cashPence, cardPence, notStatedPence]
            properties:
              id: {type: string, description: 'The account. Absent if the driver is not known, and for all beyond 1,000'}
              name: {type: string}
              orders: {type: integer}
              cashPence: {type: integer}
              cardPence: {type: integer}
              notStatedPence: {type: integer}
    VatPercent: {type: integer, enum: [20, 5, 0], description: 'Absent if no rate is stated'}
    VatRequest:
      type: object
      additionalProperties: false
      description: Fields that are left out keep their value, and empty texts remove it.
      properties:
        number: {type: string, description: 'As people type it, such as GB 123 4567 89. Without one, receipts show no VAT'}
        name: {type: string, maxLength: 100, description: 'The seller''s name, if it is not the restaurant''s'}
        address: {type: string, maxLength: 500, description: 'Required with a number, unless the profile has one'}
        rates:
          type: array
          maxItems: 1301
          description: Applied in this order, to the dishes that are there now
          items:
            type: object
            additionalProperties: false
            required: [of]
            properties:
              of: {enum: [ALL_DISHES, HEADING, DISH, DELIVERY]}
              which: {type: string, maxLength: 100, description: 'The heading, or the dish''s id'}
              percent: {$ref: '#/components/schemas/VatPercent'}
    VatSetting:
      type: object
      additionalProperties: false
      required: [restaurantId, dishes]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        number: {type: string, description: 'Such as GB123456789'}
        name: {type: string}
        address: {type: string}
        profileAddress: {type: string, description: 'What receipts have without `address`'}
        deliveryPercent: {$ref: '#/components/schemas/VatPercent'}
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
    Receipt:
      type: object
      additionalProperties: false
      required: [kind, orderId, number, status, seller, placedAt, lines, subtotalPence, discountPence, deliveryFeePence,
        serviceFeePence, tipPence, totalPence, vat, paid, refunds, notes]
      properties:
        kind: {enum: [ORDER_SUMMARY, RECEIPT, VAT_RECEIPT], description: 'Only VAT_RECEIPT is a simplified VAT invoice. `notes` says why not'}
        orderId: {$ref: '#/components/schemas/Id'}
        number: {type: string, description: 'The order''s short number, which is not unique'}
        status: {type: string, description: 'The order''s'}
        seller:
          type: object
          additionalProperties: false
          required: [name]
          properties: {name: {type: string}, address: {type: string}, vatNumber: {type: string}}
        placedAt: {type: string, format: date-time}
        suppliedAt: {type: string, format: date-time, description: 'When the order was completed'}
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
        subtotalPence: {$ref: '#/components/schemas/Pence'}
        discountPence: {$ref: '#/components/schemas/Pence'}
        deliveryFeePence: {$ref: '#/components/schemas/Pence'}
        serviceFeePence: {$ref: '#/components/schemas/Pence'}
        tipPence: {$ref: '#/components/schemas/Pence'}
        totalPence: {$ref: '#/components/schemas/Pence'}
        vat:
          type: array
          description: The total by rates. Empty if the seller had no VAT number when the order was placed
          items:
            type: object
            additionalProperties: false
            required: [grossPence]
            properties:
              percent: {$ref: '#/components/schemas/VatPercent'}
              grossPence: {$ref: '#/components/schemas/Pence'}
              vatPence: {$ref: '#/components/schemas/Pence'}
        paid:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [way, pence]
            properties: {way: {$ref: '#/components/schemas/Way'}, pence: {$ref: '#/components/schemas/Pence'}}
        refunds: {type: array, items: {$ref: '#/components/schemas/Refund'}}
        notes: {type: array, items: {type: string}, description: 'Sentences that belong on the paper'}
    Takings:
      type: object
      additionalProperties: false
      required: [restaurantId, from, to, orders, totalPence, tipPence, deliveryFeePence, discountPence, open, lost, services, dishes]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        from: {type: string, format: date}
        to: {type: string, format: date}
        orders: {type: integer, minimum: 0, description: 'Completed orders; only these are in the sums'}
        totalPence: {type: integer, minimum: 0}
        tipPence: {type: integer, minimum: 0}
        deliveryFeePence: {type: integer, minimum: 0}
        serviceFeePence: {type: integer, minimum: 0, description: 'Below feature level 6, absent if 2,000 or more different dishes were sold'}
        discountPence: {type: integer, minimum: 0}
        open: {type: integer, minimum: 0, description: 'Orders that are not finished yet'}
        money: {$ref: '#/components/schemas/MoneyTaken', description: 'Absent below feature level 6'}
        lost: {type: integer, minimum: 0, description: 'Orders that expired, or were rejected, cancelled or not delivered'}
        services:
          type: array
          items:
            type: object
            additionalProperties: false
            required: [service, orders, totalPence]
            properties: {service: {$ref: '#/components/schemas/Service'}, orders: {type: integer}, totalPence: {type: integer}}
        dishes:
          type: array
          maxItems: 20
          description: The dishes that were sold most
          items:
            type: object
            additionalProperties: false
            required: [name, quantity, totalPence]
            properties:
              itemId: {$ref: '#/components/schemas/Id', description: 'Absent below feature level 6'}
              name: {type: string, description: 'As in its newest order'}
              heading: {type: string, description: 'Only if another dish of the menu had the same name'}
              quantity: {type: integer}
              totalPence: {type: integer}
    OrderNumber: {type: string, pattern: '^[DFHKMRWX]{2} [0-9]{3}$', description: 'For people, who call it out. Two orders can have the same one'}
    PaymentMethod: {enum: [CASH, CARD_AT_DOOR, ONLINE]}
    PaymentMethods: {type: array, maxItems: 3, items: {$ref: '#/components/schemas/PaymentMethod'}}
    PaymentsRequest:
      type: object
      additionalProperties: false
      required: [methods]
      properties:
        methods: {$ref: '#/components/schemas/PaymentMethods', contains: {enum: [CASH, CARD_AT_DOOR]}}
    StripeAccountRequest:
      type: object
      additionalProperties: false
      properties:
        account: {type: [string, 'null'], maxLength: 100, description: 'Such as acct_1Nv0FGQ9RKHgCVdK. Null, absent or empty takes it away'}
    Payments:
      type: object
      additionalProperties: false
      required: [restaurantId, methods, onlinePossible]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        methods: {$ref: '#/components/schemas/PaymentMethods', description: 'What the restaurant has stated; empty if it has not'}
        onlinePossible: {type: boolean, description: 'Whether customers can pay online if `methods` has ONLINE'}
        whyNotOnline: {type: string, description: 'For people; absent if it is possible'}
        account: {type: string, description: 'The Stripe Connect account. Only for operators, and only in a marketplace'}
    PayAtDoor:
      type: object
      additionalProperties: false
      required: [method]
      properties:
        method: {enum: [CASH, CARD_AT_DOOR]}
    RefundRequest:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        pence: {type: [integer, 'null'], minimum: 1, maximum: 10000000, description: 'Null or absent means all that is left'}
        reason: {allOf: [{$ref: '#/components/schemas/Note'}, {pattern: '\S'}], description: 'The customer reads it'}
    OrderPayment:
      type: object
      additionalProperties: false
      required: [onlinePence, takenPence, refunds]
      properties:
        method: {$ref: '#/components/schemas/PaymentMethod', description: 'Absent if nobody has said how it is paid at the door'}
        online: {enum: [UNPAID, HELD, TAKEN, RELEASING, RELEASED], description: 'Where the money stands at Stripe. Absent if the order was never to be paid there'}
        onlinePence: {$ref: '#/components/schemas/Pence', description: 'What is held or taken there, less automatic refunds'}
        takenPence: {$ref: '#/components/schemas/Pence', description: 'What the card was charged, before any refund'}
        url: {type: string, description: 'The page to pay on. It comes a moment after the order, and goes when the order stops waiting'}
        payBy: {$ref: '#/components/schemas/Time', description: 'When a waiting order ends'}
        openedAt: {$ref: '#/components/schemas/Time', description: 'When an order that was to be paid online reached the kitchen'}
        refunds: {type: array, items: {$ref: '#/components/schemas/Refund'}, description: 'Always empty for couriers'}
        dispute: {type: string, description: 'The state of a dispute, in the words of Stripe. Couriers do not see it'}
        handedOverAsPaid: {const: true, description: 'Present if the order was shown as paid online when it was completed'}
        collectedPence: {$ref: '#/components/schemas/Pence', description: 'What was collected at the door. Present only after an operator has corrected the order'}
    Refund:
      type: object
      additionalProperties: false
      required: [id, pence, state, at, automatic]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        pence: {$ref: '#/components/schemas/Pence'}
        state: {enum: [WANTED, STOPPED, PENDING, DONE, FAILED, BY_HAND], description: 'STOPPED was not made. FAILED is owed. BY_HAND was given back by the restaurant itself'}
        reason: {type: string, description: 'Absent if the refund was made at Stripe'}
        at: {$ref: '#/components/schemas/Time'}
        automatic: {type: boolean, description: 'Whether it follows from a cancelled or shortened order'}
    OrderEvent:
      type: object
      additionalProperties: false
      required: [status, at, by]
      properties:
        status: {enum: [AWAITING_PAYMENT, PLACED, ACCEPTED, EXPIRED, REJECTED, CANCELLED, PREPARING, READY, OUT_FOR_DELIVERY, DELIVERY_FAILED, COMPLETED, DELAYED, SHORTENED,
          HANDED_OVER, TAKEN_BACK, REFUND]}
        at: {$ref: '#/components/schemas/Time'}
        by: {enum: [customer, restaurant, courier, system, operator]}
        reason: {type: string, description: 'Absent if none was given'}
    OrderPage:
      type: object
      additionalProperties: false
      required: [items, nextCursor]
      properties:
        items: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/Order'}}
        nextCursor: {$ref: '#/components/schemas/NextCursor'}
        districts: {type: array, maxItems: 20, items: {type: string},
          description: 'Only for the offers of an area that goes by districts, and not by distance'}
    ListEvent:
      description: The whole list. It replaces what you had.
      type: object
      additionalProperties: false
      required: [watch, items, more]
      properties:
        watch: {type: string}
        items: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/Order'}}
        more: {type: boolean, description: 'Whether the list was cut at its limit'}
    OrderChangedEvent:
      description: A new or changed order. Remove it if you have it, and put it behind `after`.
      type: object
      additionalProperties: false
      required: [watch, after, order]
      properties:
        watch: {type: string}
        after: {type: [string, 'null'], description: 'The id of the order before it; null for the first'}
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
      description: The list is now cut at its limit, or no longer.
      type: object
      additionalProperties: false
      required: [watch, more]
      properties:
        watch: {type: string}
        more: {type: boolean, description: 'Whether the list was cut at its limit'}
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
              line: {type: integer, minimum: 0, maximum: 49, description: 'The place in the lines of the order, from 0'}
              quantity: {type: integer, minimum: 0, maximum: 99, description: 'How many are left'}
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
        courier: {type: [string, 'null'], description: 'Null if nobody has the delivery'}
    Drivers: {enum: [PUBLIC, OWN, OWN_FIRST],
      description: "The restaurant's own drivers are always offered a delivery. Approved couriers are at once, never, or 15 minutes after the kitchen got the order"}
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
        driver: {anyOf: [{$ref: '#/components/schemas/ShortText'}, {type: 'null'}], description: 'The name of one of the restaurant''s drivers. Absent: the caller'}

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
        name: {type: string, description: 'In the spelling that is shown'}
        owner: {$ref: '#/components/schemas/Id'}
    Voucher:
      type: object
      additionalProperties: false
      required: [code, discountPence, limit]
      properties:
        code: {type: string, description: '3 to 32 letters, digits and dashes'}
        discountPence: {type: integer, minimum: 1, maximum: 10000000}
        limit: {type: integer, minimum: 1, maximum: 1000000, description: 'The number of uses in total'}
        limitPerCustomer: {type: [integer, 'null'], minimum: 1, maximum: 1000000, description: 'The number of uses for each customer. Absent means no such limit.'}

    IssuedVoucher:
      type: object
      additionalProperties: false
      required: [code, discountPence, limit, limitPerCustomer, used, restaurantId, ended]
      properties:
        code: {type: string}
        discountPence: {$ref: '#/components/schemas/Pence'}
        limit: {type: integer, minimum: 1}
        limitPerCustomer: {type: [integer, 'null'], minimum: 1}
        used: {type: integer, minimum: 0, description: 'Orders that came to nothing give their use back'}
        restaurantId: {type: [string, 'null'], description: 'The only restaurant that takes it; null for all'}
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
        mentionsAllergy: {type: boolean, description: 'Whether the text may speak of an allergy; present only in the messages about an order'}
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
        id: {$ref: '#/components/schemas/Id', description: 'A changed review has a new one. Absent below feature level 6'}
        answer:
          type: object
          description: The restaurant's. Absent if it has given none
          additionalProperties: false
          required: [text, at, reviewChanged]
          properties:
            text: {type: string}
            at: {$ref: '#/components/schemas/Time'}
            reviewChanged: {type: boolean, description: 'Whether it answers an earlier version of the review'}

    ReviewAnswerRequest:
      type: object
      additionalProperties: false
      required: [text]
      properties:
        text: {type: [string, 'null'], maxLength: 1000, description: 'Null takes the answer back'}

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
    Looked: {type: integer, minimum: 0, description: 'How many this page has looked at. It can have no items although more pages follow'}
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
        owner: {type: [string, 'null'], description: The name of the account}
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
        id: {type: string, description: Unique in its order}
        kind:
          enum: [OWED, REFUND_STOPPED, NOT_PAID, KEPT, DISPUTE, FAILING, PAYMENT_UNKNOWN, SECOND_PAYMENT, PAYMENT_MISSING, REFUNDED_TWICE,
            PAYMENT_DIFFERED, REFUND_DIFFERED, DISPUTE_DIFFERED]
          description: >-
            OWED: a refund has failed. REFUND_STOPPED: a person's refund was not made. NOT_PAID: the food was cooked, but the money online
            was released or refunded. KEPT: Stripe has taken what the book has released. DISPUTE: one is open or lost. FAILING: the calls
            to Stripe keep failing. PAYMENT_UNKNOWN: the book lacks a payment. SECOND_PAYMENT: the book has another one. PAYMENT_MISSING:
            Stripe lacks a payment. REFUNDED_TWICE: Stripe has refunded what was repaid by hand. The last three need no person: the
            comparison has asked Stripe, so that the book follows.
        about: {type: string, description: 'The id of the refund or payment, or the state of the dispute'}
        pence: {$ref: '#/components/schemas/Pence'}
        words: {type: string, description: What Stripe has said}
    OrderCases:
      type: object
      additionalProperties: false
      required: [orderId, number, unpaidPence, since, cases]
      properties:
        orderId: {$ref: '#/components/schemas/Id'}
        number: {type: string}
        restaurantId: {$ref: '#/components/schemas/Id'}
        restaurantName: {type: string, description: 'Absent if the order is unknown, or was never paid'}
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
        account: {type: string, maxLength: 500, description: "Empty for the key's own"}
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
        more: {type: integer, minimum: 0, description: 'How many differences are not named. They are mended or become cases all the same'}
    Comparison:
      type: object
      additionalProperties: false
      required: [account]
      properties:
        account: {type: string, description: "Empty for the key's own"}
        last: {$ref: '#/components/schemas/ComparisonReport'}
        nextAt: {$ref: '#/components/schemas/Time'}
        failure: {type: string, description: Why the last try has failed}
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
        moreOrders: {type: boolean, description: Whether there are more than were counted}
    DeedKind:
      enum: [COURIER_APPROVED, APPROVAL_WITHDRAWN, REFUND, REFUND_REPAID, ORDER_CANCELLED, ORDER_SHORTENED, RESET_LINK, INVITATION,
        ACCOUNT_CREATED, ACCOUNT_DELETED, RESTAURANT_GIVEN, OWNER_REMOVED, SETTINGS, EXPORT, ERASURE, RETENTION]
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
            refundId: {$ref: '#/components/schemas/Id'}
            lines: {type: array, maxItems: 50, items: {type: object}, description: 'The `quantity` that is left of each `line`'}
            role: {$ref: '#/components/schemas/Role'}
            job: {$ref: '#/components/schemas/Job'}
            erasureId: {$ref: '#/components/schemas/Id'}
            months: {type: integer, minimum: 1, description: The retention}
            changes:
              type: array
              description: >-
                The fields of the settings, and `addressExceptions`. `from` is null if there was no value or the default counted. Of `mailFrom`
                only the domain is kept.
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
        restaurantsLeft: {type: integer, minimum: 0, description: 'How many are still to be looked at. For UNANSWERED, all count as one'}
    ErasureRequest:
      type: object
      additionalProperties: false
      properties:
        password: {type: string, maxLength: 500, description: 'Of the account that is logged in'}
        account: {type: string, maxLength: 100, description: 'For operators: a name or an id, also of a deleted account'}
        orderIds: {type: array, minItems: 1, maxItems: 1000, description: For operators, items: {$ref: '#/components/schemas/Id'}}
        wholeCustomer: {type: boolean, default: false, description: 'Also all else of the guests, the callers and the one account that these orders belong to'}
    Erasure:
      type: object
      additionalProperties: false
      required: [id, kind, stage, askedAt, completedAt, orders, missing, openOrderCount, openOrders]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        kind: {enum: [PERSON, RETENTION]}
        stage: {enum: [ASKED, GATHERING, ERASING, PURGING, COMPLETE]}
        askedAt: {$ref: '#/components/schemas/Time'}
        completedAt: {$ref: '#/components/schemas/TimeOrNull', description: 'Null while it is open, and if a restore has completed it'}
        orders: {type: integer, minimum: 0, description: 'How many it has erased so far'}
        missing: {type: array, description: 'The replica managers that it waits for', items: {type: string}}
        openOrderCount: {type: integer, minimum: 0, description: 'How many orders have to finish first'}
        openOrders: {type: array, description: 'Their ids; empty for all but the person and operators', items: {$ref: '#/components/schemas/Id'}}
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
            restaurants: {type: array, description: 'Those that it owns', items: {$ref: '#/components/schemas/Id'}}
        names: {type: array, items: {type: string}}
        orders: {type: array, items: {$ref: '#/components/schemas/Order'}}
        deliveries: {type: array, description: 'Made as a courier; without their customers', items: {$ref: '#/components/schemas/Order'}}
        messages:
          type: array
          description: Written and received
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
        reviews: {type: array, description: 'Every version', items: {$ref: '#/components/schemas/Review'}}
        reviewAnswers:
          type: array
          description: What restaurants have said to them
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
          description: Every change
          items:
            type: object
            additionalProperties: false
            required: [restaurantId, 'on', at]
            properties:
              restaurantId: {$ref: '#/components/schemas/Id'}
              'on': {type: boolean}
              at: {$ref: '#/components/schemas/Time'}
        emails:
          type: array
          description: Every change; null removes the address
          items:
            type: object
            additionalProperties: false
            required: [email, at]
            properties:
              email: {type: [string, 'null']}
              at: {$ref: '#/components/schemas/Time'}
        devices:
          type: array
          description: Every change of a push subscription, without its keys
          items:
            type: object
            additionalProperties: false
            required: [id, kind, restaurantId, service, area, removed, at]
            properties:
              id: {$ref: '#/components/schemas/Id'}
              kind: {enum: [CUSTOMER, KITCHEN, COURIER]}
              restaurantId: {type: [string, 'null']}
              service: {type: [string, 'null'], description: 'The host of the push service'}
              area: {type: [object, 'null'], description: 'Where a courier works'}
              removed: {type: boolean}
              at: {$ref: '#/components/schemas/Time'}
        addresses:
          type: array
          description: All that were ever saved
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
              doorNote: {type: [string, 'null']}
              at: {$ref: '#/components/schemas/Time'}
        mails:
          type: array
          description: Those that were to be sent
          items:
            type: object
            additionalProperties: false
            required: [about, state, at]
            properties:
              about: {type: string, description: 'CONFIRM, RESET, TEST, or the id of an order'}
              state: {enum: [WANTED, TAKEN, DONE, GIVEN_UP]}
              at: {$ref: '#/components/schemas/Time'}
    Privacy:
      type: object
      additionalProperties: false
      required: [retentionMonths, postcodeLookups, openData, stripe, mail, push, webhooks, sessionHours, guestCookieDays, tokenCookieDays]
      properties:
        retentionMonths: {type: [integer, 'null'], description: 'Null if personal data stays until somebody asks'}
        postcodeLookups: {type: boolean, description: 'Whether postcodes go to postcodes.io'}
        openData: {type: boolean, description: 'Whether OpenStreetMap and the Food Standards Agency are asked about areas'}
        stripe: {type: boolean}
        mail: {type: boolean}
        push: {type: boolean, description: 'Whether devices can subscribe to push messages'}
        webhooks: {type: boolean, description: 'Whether any restaurant or operator has a webhook that gets orders'}
        sessionHours: {type: integer}
        guestCookieDays: {type: integer}
        tokenCookieDays: {type: integer}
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
        approval: {enum: [APPROVED, WAITING, WITHDRAWN], description: 'Only for couriers. WAITING ones work while the cluster is open to couriers'}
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
    LoginRequest:
      type: object
      additionalProperties: false
      required: [name, password]
      properties:
        name: {$ref: '#/components/schemas/ShortText'}
        password: {type: string, maxLength: 500}
    LoggedIn:
      type: object
      additionalProperties: false
      required: [session, expiresAt, account]
      properties:
        session: {type: string, minLength: 1}
        expiresAt: {$ref: '#/components/schemas/Time'}
        account: {$ref: '#/components/schemas/Account'}
    LoggedOut:
      type: object
      additionalProperties: false
      required: [loggedOut]
      properties:
        loggedOut: {const: true}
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
          description: 'What each of your jobs comes with, by the id of the restaurant. Owners and operators have all permissions'}
        deliversForAll: {type: boolean, description: 'Whether you may take the deliveries that are offered to all'}
    NewPassword: {type: string, minLength: 8, maxLength: 200, description: 'The most common passwords are refused'}
    PasswordChange:
      type: object
      additionalProperties: false
      required: [oldPassword, password]
      properties:
        oldPassword: {type: string, minLength: 1, maxLength: 500}
        password: {$ref: '#/components/schemas/NewPassword'}
    PasswordChanged:
      type: object
      additionalProperties: false
      required: [changed]
      properties:
        changed: {const: true}

    # Staff and links.
    Job: {enum: [MANAGER, COOK, DRIVER]}
    Jobs: {type: object, maxProperties: 50, additionalProperties: {$ref: '#/components/schemas/Job'}, description: 'By the id of the restaurant'}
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
        job: {$ref: '#/components/schemas/Job'}
    Staff:
      type: object
      additionalProperties: false
      required: [restaurantId, items]
      properties:
        restaurantId: {$ref: '#/components/schemas/Id'}
        items: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/Employee'}}
    LinkPurpose: {enum: [SET_UP, OPERATOR, OWNER, STAFF, RESET], description: 'SET_UP creates an operator, but only while the cluster has none'}
    WebhookEventType:
      description: >-
        Most stand for an entry of the order's `events`. `order.claimed` and `order.unclaimed`: a courier has taken the delivery, or given it back.
        `order.payment_released`: the held money is gone although the order goes on; see `toCollectPence` and `unpaidPence`.
        `order.refund`: one for each of `payment.refunds`, also for an automatic one and one made in Stripe's dashboard.
        `order.refund_failed`: see `owedPence`.
      enum: [order.placed, order.accepted, order.expired, order.rejected, order.cancelled, order.preparing, order.ready, order.out_for_delivery,
        order.delivery_failed, order.completed, order.delayed, order.shortened, order.handed_over, order.taken_back, order.claimed, order.unclaimed,
        order.refund, order.refund_failed, order.payment_released, webhook.test]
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
        restaurantId: {anyOf: [{$ref: '#/components/schemas/Id'}, {type: 'null'}], description: 'Null or absent means all restaurants'}
        url: {type: string, maxLength: 500}
        types: {type: [array, 'null'], minItems: 1, maxItems: 20, items: {$ref: '#/components/schemas/WebhookEventType'}, description: 'Null or absent means all'}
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
        restaurantId: {$ref: '#/components/schemas/Id', description: Absent if it is for all restaurants}
        url: {type: string, description: Without its path if the owner has changed}
        types: {type: array, items: {$ref: '#/components/schemas/WebhookEventType'}, description: Absent if it gets all}
        state:
          enum: ['ON', 'OFF', OWNER_CHANGED, KEY_REPLACED]
          description: Only ON is sent anything. After a change of the restaurant's owner or of the cluster key, a webhook can only be removed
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
              id: {$ref: '#/components/schemas/Id', description: 'The receiver gets it as `webhook-id`'}
              type: {$ref: '#/components/schemas/WebhookEventType'}
              timestamp: {$ref: '#/components/schemas/Time'}
              orderId: {$ref: '#/components/schemas/Id'}
              orderNumber: {type: string}
              state: {enum: [WAITING, SENDING, DELIVERED, GIVEN_UP]}
              tries: {type: integer, minimum: 0, description: 'With those that were left out because the receiver was known to be down'}
              nextTryAt: {$ref: '#/components/schemas/Time'}
              note: {type: string, description: "How the last try went. Of the receiver's answer, it has only the status"}
    AddressExceptions:
      type: object
      additionalProperties: false
      required: [addresses]
      properties:
        addresses: {type: array, maxItems: 100, items: {type: string}, description: 'Each a host and a port'}
    LinkRequest:
      type: object
      additionalProperties: false
      required: [purpose]
      properties:
        purpose: {$ref: '#/components/schemas/LinkPurpose'}
        restaurantId: {anyOf: [{$ref: '#/components/schemas/Id'}, {type: 'null'}], description: 'Required for STAFF. With OWNER, a restaurant without an owner that the new one gets'}
        job: {anyOf: [{$ref: '#/components/schemas/Job'}, {type: 'null'}], description: 'Only for STAFF, and required there'}
        account: {anyOf: [{$ref: '#/components/schemas/ShortText'}, {type: 'null'}], description: 'The name of the account. Only for RESET, and required there'}
    IssuedLink:
      type: object
      additionalProperties: false
      required: [path, secret, expiresAt]
      properties:
        path: {type: string, pattern: '^/join#[0-9a-f]{32}$', description: 'Put the address of a front end before it'}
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
    MailKeptBack:
      type: object
      additionalProperties: false
      required: [cause, detail, at]
      properties:
        cause: {type: string, enum: [STOPPED, MAILBOX_LIMIT, SENDER_LIMIT, CLUSTER_LIMIT, NO_MAILBOX, NOT_DELIVERED]}
        detail: {type: string, description: 'Why the last mail was not sent, for people'}
        at: {type: string, format: date-time}
    EmailEdit:
      type: object
      additionalProperties: false
      required: [email]
      properties:
        email: {type: string, minLength: 1, description: 'As people type it, also with a name or mailto:'}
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
        name: {type: string, minLength: 1, maxLength: 100, description: 'The name of the account, or its confirmed e-mail address'}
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
        phone: {type: string, description: 'The restaurant''s'}
        service: {enum: [DELIVERY, COLLECTION]}
        reached: {type: array, items: {type: string}, description: 'The statuses of the order''s events, each once'}
        restaurantId: {type: string}
        restaurantName: {type: string}
        expected: {type: string, description: 'When the food comes, as a sentence'}
        reason: {type: string, description: 'Why the restaurant or an operator has ended the order'}
        money: {type: string, description: 'What is paid or comes back, in sentences'}
        receipt: {$ref: '#/components/schemas/Receipt'}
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
        id: {type: string, description: 'Its Message-ID begins with this'}
        kind: {type: string, description: 'CONFIRM, RESET, TEST, or what happened to the order'}
        orderId: {type: string}
        state: {type: string, enum: [WANTED, TAKEN, DONE, GIVEN_UP]}
        at: {type: string, format: date-time}
        nextAt: {type: string, format: date-time}
        note: {type: string, description: 'How the last try went'}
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
    Link:
      type: object
      additionalProperties: false
      required: [purpose, expiresAt]
      properties:
        purpose: {$ref: '#/components/schemas/LinkPurpose'}
        job: {$ref: '#/components/schemas/Job'}
        restaurantId: {$ref: '#/components/schemas/Id'}
        restaurantName: {type: string}
        account: {type: string, description: 'The name of the account whose password is reset'}
        expiresAt: {$ref: '#/components/schemas/Time'}

    # For operators.
    Business: {enum: [ONE_RESTAURANT, MARKETPLACE]}
    ServiceFee:
      description: What a delivery costs on top, as a share of its dishes. Three zeros mean no fee
      type: object
      additionalProperties: false
      required: [percent, minPence, maxPence]
      properties:
        percent: {type: integer, minimum: 0, maximum: 25}
        minPence: {type: integer, minimum: 0, maximum: 2000}
        maxPence: {type: integer, minimum: 0, maximum: 2000, description: 'At least minPence'}
    Settings:
      type: object
      additionalProperties: false
      required: [business, serviceFee, openToCouriers, postcodeLookups, onlinePayments, demo, needsSetUp]
      properties:
        business: {$ref: '#/components/schemas/Business'}
        serviceFee: {$ref: '#/components/schemas/ServiceFee'}
        openToCouriers: {type: boolean, description: 'Whether couriers who have signed up work without an approval'}
        postcodeLookups: {type: boolean, description: 'Whether postcodes are sent to an outside provider'}
        onlinePayments: {type: boolean, description: 'Whether customers can pay online. Off until an operator chooses, except on a playground'}
        publicUrl: {type: string, description: 'Where customers reach the cluster. Links in mails, previews and QR codes begin with it. Absent until an operator sets it'}
        mailFrom: {type: string, description: 'The address from which mails come. Absent while mail is off'}
        retentionMonths: {type: integer, minimum: 1, maximum: 120, description: 'After so many calendar months, the personal data of an order is erased. Absent if it is kept until somebody asks'}
        playground: {const: true, description: 'Present if this front end was started with --playground'}
        demo: {type: boolean, description: 'Whether the cluster has the invented restaurants'}
        needsSetUp: {type: boolean, description: 'Whether the cluster is new and has no operator yet'}
    SettingsEdit:
      type: object
      additionalProperties: false
      properties:
        business: {anyOf: [{$ref: '#/components/schemas/Business'}, {type: 'null'}]}
        serviceFee: {anyOf: [{$ref: '#/components/schemas/ServiceFee'}, {type: 'null'}]}
        openToCouriers: {type: [boolean, 'null']}
        onlinePayments: {type: [boolean, 'null']}
        publicUrl: {type: [string, 'null'], description: 'Such as https://order.example.org, or only the host. An empty text removes it'}
        mailFrom: {type: [string, 'null'], description: 'An e-mail address switches mail on, and needs publicUrl. An empty text switches it off'}
        retentionMonths: {type: [integer, 'null'], minimum: 0, maximum: 120, description: 'Older orders begin to lose their personal data at once, which cannot be undone. 0 keeps it until somebody asks'}
        postcodeLookups: {type: [boolean, 'null']}
    Cluster:
      type: object
      additionalProperties: false
      required: [converged, level, frontEnds, replicaManagers]
      properties:
        converged: {type: boolean}
        level: {type: integer, minimum: 1, description: The feature level that all processes have agreed on}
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
    ReplicaManager:
      description: The numbers are null if the replica manager has never answered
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
      description: The release that the process runs. The first release does not report it, so it is null.
      type: [string, 'null']
    KnownLevel:
      description: The highest feature level that the process supports. Null if the process does not answer.
      type: [integer, 'null']
      minimum: 1
    ReplicaStatusOrder:
      type: object
      additionalProperties: false
      required: [status]
      properties:
        status: {enum: [ACTIVE, OVERLOADED, OFFLINE, AUTO]}
    Chaos:
      description: Injected faults. Those that are absent are off.
      type: object
      additionalProperties: false
      properties:
        killed: {type: boolean, description: 'Ends the process at once, like kill -9'}
        gossipPaused: {type: boolean}
        cut: {description: 'Names of replica managers. All messages to and from them are dropped.', type: array, maxItems: 64, items: {type: string}}
        delayMillis: {description: 'The delay of all messages to and from each replica manager, by its name', type: object, maxProperties: 64,
          additionalProperties: {type: integer, minimum: 1, maximum: 10000}}
    ClusterFrame:
      type: object
      additionalProperties: false
      required: [frame, at, frontEnd, playground, cluster, details]
      properties:
        frame: {type: integer, minimum: 1}
        at: {$ref: '#/components/schemas/Time'}
        frontEnd: {description: 'The front end that sent the frame', type: string}
        playground: {description: Whether everybody may inject faults, type: boolean}
        cluster: {$ref: '#/components/schemas/Cluster'}
        details: {description: 'By name. Replica managers that do not answer are absent.', type: object,
          additionalProperties: {$ref: '#/components/schemas/ReplicaDetails'}}
    ReplicaDetails:
      description: The status page of a replica manager. Counters start at 0 when it starts.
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
        executed: {description: 'The number of records since the cluster was created', type: integer, minimum: 0}
        callsAnswered: {type: object, additionalProperties: {type: integer, minimum: 0}}
        p95Micros: {description: 'For the calls of the last minute. Null if there were none.', type: [integer, 'null'], minimum: 0}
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
          description: The first of the calls that are held back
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
              steps: {description: 'Empty if the replica manager does not answer', type: array, maxItems: 128, items: {$ref: '#/components/schemas/ClusterStep'}}
    ClusterStep:
      description: An update is named by eight characters of its order's id, those behind `o-`.
      type: object
      additionalProperties: false
      required: [number, atMicros, kind, records]
      properties:
        number: {description: 'Grows by one with each step, and begins again when the process starts', type: integer, minimum: 1}
        atMicros: {description: 'Since 1970, by the clock of the replica manager', type: integer}
        kind: {enum: [CALLED, ANSWERED, SENT, HEARD, LOGGED, APPLIED, WAITING]}
        with: {description: 'The front end or replica manager at the other end of a message', type: string}
        message: {description: 'The same at both ends', type: string}
        update: {type: string}
        records:
          description: At most eight. With WAITING, those that held calls wait for.
          type: array
          maxItems: 8
          items:
            type: object
            additionalProperties: false
            required: [origin, number]
            properties: {origin: {type: string}, number: {type: integer, minimum: 1}, update: {type: string}}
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
        pending: {description: 'Your own writes that you have not read yet. Any one record of a write is enough.', type: array, items: {type: array, items: {$ref: '#/components/schemas/RecordName'}}}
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
            description: The values are null if the replica manager does not answer
            type: object
            additionalProperties: false
            required: [name, answered, records, received, applied, knownByAll, receivedAt, appliedAt]
            properties:
              name: {type: string}
              answered: {type: boolean}
              records: {type: array, items: {$ref: '#/components/schemas/RecordName'}}
              received: {type: [boolean, 'null'], description: 'Whether the order is on its disk'}
              applied: {type: [boolean, 'null'], description: 'Whether its state includes the order'}
              knownByAll: {type: [boolean, 'null'], description: 'Whether it knows that all replica managers have the order'}
              receivedAt: {anyOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}], description: 'By its own clock. Null if it was long ago.'}
              appliedAt: {anyOf: [{$ref: '#/components/schemas/Time'}, {type: 'null'}]}
    Trace:
      type: object
      additionalProperties: false
      required: [asked, answered, before, after, waitedMillis]
      properties:
        asked: {type: array, items: {type: string}}
        answered: {type: array, items: {type: string}}
        before: {$ref: '#/components/schemas/Timestamp'}
        after: {$ref: '#/components/schemas/Timestamp'}
        waitedMillis: {type: integer, minimum: 0}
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
        detail: {type: string, minLength: 1, description: 'What to do next, for people'}
        instance: {type: string, maxLength: 200, description: 'The path of the request'}
        retryable: {type: boolean, description: 'Whether the same request can succeed later'}
        pointer: {type: string, description: 'JSON Pointer (RFC 6901) to the field that is not valid'}
        suggestion: {type: string, description: 'The postcode that was probably meant'}
        watch: {type: string, description: 'The watch of a stream that was refused'}
        orderStatus: {$ref: '#/components/schemas/Status', description: 'The current status of the order'}
        issues: {type: array, minItems: 1, items: {$ref: '#/components/schemas/QuoteIssue'}}
        quote: {$ref: '#/components/schemas/Quote', description: 'The quote with the new price'}
        itemId: {$ref: '#/components/schemas/Id'}
        paymentMethods: {$ref: '#/components/schemas/PaymentMethods', description: 'The ways of payment that are possible'}
        leftPence: {$ref: '#/components/schemas/Pence', description: 'What can still be refunded'}
        portionsLeft: {type: integer, minimum: 0}
        slots: {type: array, maxItems: 4, items: {$ref: '#/components/schemas/Slot'}, description: 'The next times for which orders are taken'}
        reason: {description: 'Why a menu file or a photo was refused',
          anyOf: [{$ref: '#/components/schemas/FileRefusal'}, {enum: [EMPTY, OTHER_FORMAT, CUT_OFF, DAMAGED, TOO_MANY_PIXELS, NO_DECODER]}]}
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
        LOGIN_REQUIRED, NOT_ALLOWED, NOT_FOUND, RESTAURANT_UNKNOWN, POSTCODE_UNKNOWN, ORDER_UNKNOWN, ITEM_UNKNOWN,
        METHOD_NOT_ALLOWED, REQUEST_TIMEOUT, PRICE_CHANGED, TOO_LATE_TO_CANCEL, ILLEGAL_MOVE, NOT_COMPLETED, NAME_TAKEN, CLAIM_LOST,
        PAYMENT_METHOD_REFUSED, REFUND_TOO_LARGE, REFUND_UNKNOWN, SIGNATURE_INVALID, PHOTO_REFUSED, TOO_MANY_PHOTOS,
        SOLD_OUT, QUARTER_FULL, VOUCHER_USED_UP, VOUCHER_TAKEN, VOUCHER_UNKNOWN, VOUCHERS_FULL, REVIEW_UNKNOWN,
        MENU_FULL, MENU_FILE_REFUSED, ADDRESSES_FULL, FAVOURITES_FULL, CURSOR_EXPIRED, BODY_TOO_LARGE, URI_TOO_LONG, UNSUPPORTED_MEDIA_TYPE, POSTCODE_INVALID, NAME_INVALID,
        EDIT_INVALID, NOT_ORDERABLE, IDEMPOTENCY_KEY_REUSED, TOO_MANY_REQUESTS, HTTPS_REQUIRED, HEADERS_TOO_LARGE, INTERNAL_ERROR, NO_REPLICA_AVAILABLE, OVERLOADED,
        NOT_COVERED, NO_MAJORITY, PROVIDER_UNAVAILABLE, UPGRADE_UNDER_WAY, OUTCOME_UNKNOWN, INSUFFICIENT_STORAGE, CREDENTIALS_WRONG, ACCOUNT_UNKNOWN, TOO_MANY_ATTEMPTS,
        WEBHOOK_UNKNOWN, WEBHOOKS_FULL, WEBHOOK_OFF, ERASURE_UNKNOWN, ERASURE_BLOCKED, EXPORT_TOO_LARGE,
        NOT_APPROVED, MAIL_OFF, STAFF_FULL, LINK_GONE]
