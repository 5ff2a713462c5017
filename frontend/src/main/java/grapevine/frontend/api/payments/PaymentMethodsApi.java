package grapevine.frontend.api.payments;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.release.FeatureLevel;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.CallerPermissions;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.OperatorPermissions;
import grapevine.frontend.api.PathIds;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.connections.StripeChange;
import grapevine.ordering.payments.OnlineCurrencies;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.restaurants.PaymentTerms;
import grapevine.ordering.restaurants.RestaurantEdit;
import grapevine.ordering.restaurants.RestaurantQuery;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Manages the payment methods that a restaurant accepts, and the Stripe account that an operator
 * assigns to it. Both are causal updates, but a new Stripe account needs a majority for its audit
 * entry.
 */
record PaymentMethodsApi(ClusterEndpointWrapper calls, OperatorPermissions operators) {

  void addTo(Router router) {
    router
        .bind("getPaymentMethods", calls.endpoint(this::show))
        .bind("setPaymentMethods", calls.repeatableWrite(this::state))
        .bind("setStripeAccount", calls.firstRepeatableWrite(this::connect));
  }

  /**
   * @param cashStepPence null to leave it as it is
   */
  record Methods(
      List<PaymentMethod> methods,
      @JsonInclude(JsonInclude.Include.NON_NULL) Integer cashStepPence) {
    Methods {
      PaymentTerms.statedStep(cashStepPence);
      methods = PaymentTerms.stated(methods);
    }
  }

  /**
   * @param account null to take it away
   */
  record StripeAccount(String account) {
    StripeAccount {
      account = account == null || account.isBlank() ? null : account.strip();
      // The refusal does not repeat the text: it may be a secret key that was pasted by mistake.
      if (account != null && !account.matches(StripeChange.ACCOUNT_ID)) {
        throw new IllegalArgumentException(
            "account must begin with acct_, as under Connected accounts in Stripe's dashboard");
      }
    }
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Shown(
      String restaurantId,
      List<PaymentMethod> methods,
      boolean onlinePossible,
      String whyNotOnline,
      Boolean testMode,
      String account,
      Integer cashStepPence) {}

  /** Refuses the request if there is no such restaurant. */
  static CompletableFuture<PaymentTerms> terms(ApiCallContext call, String restaurantId) {
    return call.ask(new RestaurantQuery.GetRestaurant(restaurantId, call.nowMillis()))
        .thenApply(seen -> seen.answer().payment());
  }

  private CompletableFuture<Reply> show(ApiCallContext call) {
    String id = PathIds.restaurant(call.request());
    return terms(call, id)
        .thenCompose(terms -> reply(call, id, terms, call.viewer().is(Role.OPERATOR)));
  }

  private CompletableFuture<Reply> state(ApiCallContext call) {
    Methods body = call.body(Methods.class);
    String id = PathIds.restaurant(call.request());
    return CallerPermissions.require(call, Permission.MANAGE, id)
        .thenCompose(allowed -> terms(call, id))
        .thenCompose(
            known -> {
              if (PaymentTerms.isOnlineOnly(body.methods)) {
                requireOnlineForCustomers(call, known);
              }
              Integer step =
                  body.cashStepPence == null ? known.cashStepPence() : body.cashStepPence;
              return change(
                  call,
                  body,
                  new RestaurantEdit.SetPaymentMethods(id, body.methods(), call.nowMillis(), step));
            })
        .thenCompose(terms -> reply(call, id, terms, call.viewer().is(Role.OPERATOR)));
  }

  /** Otherwise nobody could order at all. */
  private void requireOnlineForCustomers(ApiCallContext call, PaymentTerms terms) {
    Optional<String> obstacle = terms.obstacle(calls.isPlayground());
    if (obstacle.isEmpty() && terms.testMode() != null && !calls.isPlayground()) {
      obstacle = Optional.of("Customers cannot pay online while Stripe is in test mode.");
    }
    if (obstacle.isPresent()) {
      throw ProblemCode.FIELD_INVALID.refusedAt(
          "/methods",
          "Online payment is not available. {{reason}}",
          Map.of("reason", call.translator().text(obstacle.get())));
    }
  }

  private CompletableFuture<Reply> connect(ApiCallContext call) {
    operators.require(call);
    StripeAccount body = call.body(StripeAccount.class);
    String id = PathIds.restaurant(call.request());
    return terms(call, id)
        .thenCompose(
            known ->
                change(
                    call,
                    body,
                    new RestaurantEdit.SetStripeAccount(id, body.account(), call.nowMillis())))
        .thenCompose(terms -> reply(call, id, terms, true));
  }

  private static CompletableFuture<PaymentTerms> change(
      ApiCallContext call, Object body, RestaurantEdit edit) {
    return call.update(body, edit)
        .thenCompose(
            acknowledged ->
                call.readBack(
                    new RestaurantQuery.GetRestaurant(edit.restaurantId(), call.nowMillis())))
        .thenApply(seen -> seen.answer().payment());
  }

  private CompletableFuture<Reply> reply(
      ApiCallContext call, String id, PaymentTerms terms, boolean isOperator) {
    return obstacle(call, terms)
        .thenApply(
            obstacle -> shown(call, id, terms, obstacle.map(call.translator()::text), isOperator));
  }

  /**
   * Until orders can be marked, the terms say "off" for a test key, although the settings say "on".
   */
  private CompletableFuture<Optional<String>> obstacle(ApiCallContext call, PaymentTerms terms) {
    Optional<String> obstacle = terms.obstacle(calls.isPlayground());
    if (call.level() >= FeatureLevel.TEST_ORDERS
        || !Boolean.FALSE.equals(terms.onlinePayments())
        || !OnlineCurrencies.supports(call.region())) {
      return CompletableFuture.completedFuture(obstacle);
    }
    return call.settings()
        .thenApply(
            settings ->
                Boolean.TRUE.equals(settings.onlinePayments())
                    ? Optional.of(
                        "Stripe is in test mode, so customers cannot pay online. Staff can place test orders once the upgrade is finished.")
                    : obstacle);
  }

  private static Reply shown(
      ApiCallContext call,
      String id,
      PaymentTerms terms,
      Optional<String> obstacle,
      boolean isOperator) {
    String account = isOperator && !"".equals(terms.account()) ? terms.account() : null;
    return Reply.json(
        200,
        new Shown(
            id,
            terms.methods(),
            obstacle.isEmpty(),
            obstacle.orElse(null),
            terms.testMode() == null ? null : true,
            account,
            terms.cashStepIn(call.region())));
  }
}
