package grapevine.ordering.restaurants;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.region.Region;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.cluster.Settings;
import grapevine.ordering.cluster.StripeMode;
import grapevine.ordering.connections.Connections;
import grapevine.ordering.connections.StripeConnection;
import grapevine.ordering.payments.CheckoutParameters;
import grapevine.ordering.payments.OnlineCurrencies;
import grapevine.ordering.payments.PaymentMethod;
import grapevine.ordering.places.OpenDataFetchUpdate;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.LastWriteRegisters;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The payment methods that a restaurant accepts.
 *
 * @param methods those that it has stated; empty if it has not
 * @param account as in {@link CheckoutParameters}; null if it has none
 * @param onlinePayments as in {@link Settings}
 * @param cashStepPence the restaurant rounds cash to a multiple of this; null if it has not chosen
 *     to
 * @param testMode null unless Stripe's key is a test key
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PaymentTerms(
    List<PaymentMethod> methods,
    String account,
    Boolean onlinePayments,
    Integer cashStepPence,
    TestMode testMode) {
  public static final PaymentTerms NONE = new PaymentTerms(List.of(), null, null, null, null);

  private static final int CASH_STEP_MAX = 1_000;
  private static final String DEMO_ACCOUNT = "acct_demo";

  /**
   * Says who can pay online while Stripe's key is a test key.
   *
   * @param ownerId null if the restaurant belongs to nobody
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record TestMode(String restaurantId, String ownerId) {
    boolean admits(Viewer viewer) {
      return viewer.may(Permission.COOK, restaurantId, ownerId);
    }
  }

  public PaymentTerms {
    methods = List.copyOf(methods);
  }

  public static PaymentTerms of(String restaurantId, FactReader facts)
      throws CommittedState.Outdated {
    boolean isInvented =
        !DerivedIds.isOwnRestaurant(restaurantId)
            && !OpenDataFetchUpdate.RestaurantFound.isId(restaurantId);
    Optional<RestaurantEdit.SetPaymentMethods> stated =
        LastWriteRegisters.remembered(
            RestaurantEdit.SetPaymentMethods.class,
            RestaurantEdit.SetPaymentMethods.KIND,
            RestaurantEdit::restaurantId,
            restaurantId,
            facts.committed());
    List<PaymentMethod> methods =
        stated
            .map(RestaurantEdit.SetPaymentMethods::methods)
            .orElse(isInvented ? List.of(PaymentMethod.values()) : List.of());
    Settings settings = facts.settings();
    Optional<RestaurantEdit.SetStripeAccount> given = givenAccount(restaurantId, facts.committed());
    // A change of the business must not send a restaurant's money to somebody else, and an invented
    // restaurant must not take real money.
    boolean usesKeysAccount =
        settings.business() == Settings.Business.ONE_RESTAURANT && !isInvented;
    String account =
        given
            .map(RestaurantEdit.SetStripeAccount::account)
            .orElse(usesKeysAccount ? "" : isInvented && given.isEmpty() ? DEMO_ACCOUNT : null);
    if (given.isPresent() && DroppedStripeAccount.isDropped(given.get(), facts)) {
      account = null;
    }
    boolean hasTestKey = hasTestKey(facts);
    boolean canMarkOrders = facts.committed().level() >= FeatureLevel.TEST_ORDERS;
    // An order without the mark would count as paid. "Off" is an answer that front ends of the
    // previous release obey too.
    boolean isOff = !OnlineCurrencies.supports(settings.region()) || (hasTestKey && !canMarkOrders);
    return new PaymentTerms(
        methods,
        account,
        isOff ? Boolean.FALSE : settings.onlinePayments(),
        stated.map(RestaurantEdit.SetPaymentMethods::cashStepPence).orElse(null),
        hasTestKey && canMarkOrders
            ? new TestMode(restaurantId, facts.ownerOf(restaurantId).orElse(null))
            : null);
  }

  static Optional<RestaurantEdit.SetStripeAccount> givenAccount(
      String restaurantId, CommittedState state) throws CommittedState.Outdated {
    return LastWriteRegisters.remembered(
        RestaurantEdit.SetStripeAccount.class,
        RestaurantEdit.SetStripeAccount.KIND,
        RestaurantEdit::restaurantId,
        restaurantId,
        state);
  }

  /** A key in a file wins over the one from the office. */
  private static boolean hasTestKey(FactReader facts) throws CommittedState.Outdated {
    StripeConnection stored = Connections.in(facts.committed()).stripe();
    return facts
        .keyFileMode()
        .map(mode -> mode == StripeMode.TEST)
        .orElse(stored != null && !stored.live());
  }

  /** What a restaurant may state, each way once and in one sequence. */
  public static List<PaymentMethod> stated(List<PaymentMethod> methods) {
    List<PaymentMethod> stated =
        Bounds.list("methods", methods, PaymentMethod.values().length).stream()
            .distinct()
            .sorted()
            .toList();
    if (stated.isEmpty()) {
      throw new IllegalArgumentException("methods needs CASH, CARD_AT_DOOR or ONLINE");
    }
    return stated;
  }

  /** Null for a step that rounds nothing. */
  public static Integer statedStep(Integer pence) {
    if (pence != null) {
      Bounds.number("cashStepPence", pence, 1, CASH_STEP_MAX);
    }
    return pence == null || pence == 1 ? null : pence;
  }

  /** The larger of the restaurant's step and the country's. Null if cash is not rounded. */
  public Integer cashStepIn(Region region) {
    int step = Math.max(region.cashStep(), Objects.requireNonNullElse(cashStepPence, 1));
    return step == 1 ? null : step;
  }

  public static boolean isOnlineOnly(List<PaymentMethod> methods) {
    return methods.equals(List.of(PaymentMethod.ONLINE));
  }

  public List<PaymentMethod> atDoor() {
    return methods.stream().filter(method -> method != PaymentMethod.ONLINE).toList();
  }

  /**
   * What keeps the restaurant from taking money online, if it wants to. Empty if nothing does.
   *
   * @param isPlayground whether online payments are on unless an operator has chosen
   */
  public Optional<String> obstacle(boolean isPlayground) {
    if (!Objects.requireNonNullElse(onlinePayments, isPlayground)) {
      return Optional.of("Online payments are switched off. An operator can switch them on.");
    }
    return account == null
        ? Optional.of("The restaurant has no Stripe account yet. An operator can enter it.")
        : Optional.empty();
  }

  /**
   * Whether this person can pay the restaurant online, as far as that does not depend on their
   * order. With a test key, only the restaurant's staff and operators can, except in a playground.
   */
  public boolean takesOnlineFrom(Viewer viewer, boolean isPlayground) {
    return methods.contains(PaymentMethod.ONLINE)
        && obstacle(isPlayground).isEmpty()
        && (testMode == null || isPlayground || testMode.admits(viewer));
  }

  /** The ways that this person can use, as far as that does not depend on their order. */
  public List<PaymentMethod> usableBy(Viewer viewer, boolean isPlayground) {
    return takesOnlineFrom(viewer, isPlayground) ? methods : atDoor();
  }
}
