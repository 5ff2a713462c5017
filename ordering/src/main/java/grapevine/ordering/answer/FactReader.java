package grapevine.ordering.answer;

import grapevine.ordering.Answer;
import grapevine.ordering.ForcedFacts;
import grapevine.ordering.ForcedFacts.DecisionFact;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.AccountFacts;
import grapevine.ordering.accounts.AccountFacts.AccountFact;
import grapevine.ordering.accounts.AccountFacts.NameFact;
import grapevine.ordering.accounts.AccountFacts.OwnerFact;
import grapevine.ordering.accounts.AccountQuery;
import grapevine.ordering.accounts.NameKind;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.accounts.UniqueName;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.cluster.Settings;
import grapevine.ordering.cluster.SettingsFact;
import grapevine.ordering.orders.BasketLimits;
import grapevine.ordering.orders.OrderFacts;
import grapevine.ordering.orders.OrderFacts.QuarterLimitFact;
import grapevine.ordering.orders.OrderFacts.QuartersFact;
import grapevine.ordering.orders.QuarterHour;
import grapevine.ordering.orders.SlotCapacity;
import grapevine.ordering.orders.QuoteRequest;
import grapevine.ordering.restaurants.RestaurantQuery;
import grapevine.ordering.restaurants.StockFacts;
import grapevine.ordering.restaurants.StockFacts.StockFact;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.vouchers.GetVoucher;
import grapevine.ordering.vouchers.VoucherCode;
import grapevine.ordering.vouchers.VoucherFacts;
import grapevine.ordering.vouchers.VoucherFacts.UsesFact;
import grapevine.ordering.vouchers.VoucherFacts.VoucherFact;
import grapevine.ordering.vouchers.VoucherUsageLimit;
import grapevine.protocol.CallId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Reads the facts that forced updates have left, from one committed state. */
public record FactReader(CommittedState committed, boolean isDemo) {
  /** The longest preparation and way that an order can have. */
  private static final long TODAY_MILLIS_MAX = TimeUnit.HOURS.toMillis(8);

  public Answer name(NameKind kind, String name) throws CommittedState.Outdated {
    Optional<UniqueName> unique = UniqueName.parse(name);
    if (unique.isEmpty()) {
      return new Answer.Invalid("FIELD_INVALID", "/name", "no name can be written like this");
    }
    Optional<NameFact> fact = named(kind, unique.get());
    return new AccountQuery.FoundName(
        kind,
        fact.map(NameFact::name).orElse(unique.get().shown()),
        fact.map(NameFact::owner).orElse(null));
  }

  /** The owner of the name as it is spelled, or else of one that reads alike. */
  public Optional<NameFact> named(NameKind kind, UniqueName name) throws CommittedState.Outdated {
    Optional<NameFact> exact = find(AccountFacts.nameKey(kind, name.key()), NameFact.class);
    return exact.isPresent() || name.alike().equals(name.key())
        ? exact
        : find(AccountFacts.nameKey(kind, name.alike()), NameFact.class);
  }

  /** Empty while the restaurant belongs to nobody. */
  public Optional<String> ownerOf(String restaurantId) throws CommittedState.Outdated {
    return remembered(AccountFacts.ownerKey(restaurantId), OwnerFact.class)
        .map(OwnerFact::accountId);
  }

  public Optional<Account> account(String accountId) throws CommittedState.Outdated {
    return remembered(AccountFacts.accountKey(accountId), AccountFact.class)
        .map(fact -> fact.toAccount(accountId));
  }

  public Settings settings() throws CommittedState.Outdated {
    return Settings.of(
        remembered(SettingsFact.KEY, SettingsFact.class).orElse(SettingsFact.NONE), isDemo);
  }

  /** For facts that many queries need, and that hardly ever change. */
  public <T> Optional<T> remembered(String key, Class<T> type) throws CommittedState.Outdated {
    return committed.cached(key, () -> find(key, type));
  }

  public Answer stock(String restaurantId, List<String> itemIds) throws CommittedState.Outdated {
    StockFact stock = stockOf(restaurantId);
    List<RestaurantQuery.StockLevel> levels = new ArrayList<>();
    for (String itemId : itemIds.isEmpty() ? stock.portions().keySet() : itemIds) {
      levels.add(new RestaurantQuery.StockLevel(itemId, stock.left(itemId)));
    }
    return new RestaurantQuery.FoundStock(restaurantId, levels);
  }

  public Answer voucher(String typed) throws CommittedState.Outdated {
    Optional<VoucherFact> issued = issued(typed);
    if (issued.isEmpty()) {
      return new Answer.NotFound("VOUCHER_UNKNOWN", "no voucher has this code; check its spelling");
    }
    VoucherFact voucher = issued.get();
    return new GetVoucher.FoundVoucher(
        VoucherCode.parse(typed).orElseThrow(),
        false,
        voucher.discountPence(),
        voucher.limit(),
        voucher.used());
  }

  public boolean isDecided(CallId callId) throws CommittedState.Outdated {
    return find(ForcedFacts.decisionKey(callId), DecisionFact.class).isPresent();
  }

  /**
   * The limits for a basket.
   *
   * @param builtIn how often its voucher may be used, if it is a built-in voucher with a limit
   * @param customerId the customer who has the basket; null if not known
   */
  public BasketLimits limits(
      QuoteRequest basket, Optional<VoucherUsageLimit> builtIn, String customerId, long atMillis)
      throws CommittedState.Outdated {
    if (!isAnyDecided()) {
      return BasketLimits.NONE;
    }
    VoucherFact issued = builtIn.isPresent() ? null : issued(basket.voucher()).orElse(null);
    VoucherUsageLimit use =
        builtIn.orElse(issued == null ? null : new VoucherUsageLimit(issued.limit(), issued.each()));
    boolean isUsedUp = use != null && isUsedUp(basket.voucher(), use, issued, customerId);
    // An order for now may count for a quarter of the next day.
    long from = basket.wantedAt() == null ? atMillis : basket.wantedAtMillis();
    SlotCapacity quarters = quarters(basket.restaurantId(), from, from + TODAY_MILLIS_MAX);
    return new BasketLimits(
        stockOf(basket.restaurantId()), issued, isUsedUp, quarters, settings().serviceFee());
  }

  /** The limit of a restaurant, and the orders for all days that begin between these times. */
  public SlotCapacity quarters(String restaurantId, long fromMillis, long untilMillis)
      throws CommittedState.Outdated {
    Optional<Integer> perQuarter =
        find(OrderFacts.quarterLimitKey(restaurantId), QuarterLimitFact.class)
            .map(QuarterLimitFact::perQuarter);
    if (perQuarter.isEmpty()) {
      return SlotCapacity.UNLIMITED;
    }
    Map<Long, QuartersFact> taken = new HashMap<>();
    for (long day = QuarterHour.dayOf(fromMillis); day <= QuarterHour.dayOf(untilMillis); day++) {
      taken.put(
          day,
          find(OrderFacts.quartersKey(restaurantId, day), QuartersFact.class)
              .orElse(QuartersFact.NONE));
    }
    return new SlotCapacity(perQuarter.get(), taken);
  }

  private boolean isUsedUp(String typed, VoucherUsageLimit use, VoucherFact issued, String customerId)
      throws CommittedState.Outdated {
    String code = VoucherCode.parse(typed).orElseThrow();
    int inAll = issued == null ? uses(VoucherFacts.usesKey(code)) : issued.used();
    boolean isCounted = use.each() != null && customerId != null;
    return use.isUsedUp(inAll, isCounted ? uses(VoucherFacts.usesKey(code, customerId)) : 0);
  }

  private int uses(String key) throws CommittedState.Outdated {
    return find(key, UsesFact.class).map(UsesFact::uses).orElse(0);
  }

  public StockFact stockOf(String restaurantId) throws CommittedState.Outdated {
    return find(StockFacts.stockKey(restaurantId), StockFact.class).orElse(StockFact.NONE);
  }

  public boolean isIssued(String code) throws CommittedState.Outdated {
    return issued(code).isPresent();
  }

  private Optional<VoucherFact> issued(String typed) throws CommittedState.Outdated {
    Optional<String> code = VoucherCode.parse(typed);
    return code.isEmpty()
        ? Optional.empty()
        : find(VoucherFacts.voucherKey(code.get()), VoucherFact.class);
  }

  public <T> Optional<T> find(String key, Class<T> type) throws CommittedState.Outdated {
    return committed.fact(key, type);
  }

  /** Saves look-ups: there are no facts before the first forced update. */
  private boolean isAnyDecided() {
    return committed.timestamps().value().forced() > 0;
  }

  public boolean permits(Viewer viewer, Permission permission, String restaurantId)
      throws CommittedState.Outdated {
    return viewer.may(permission, restaurantId, ownerOf(restaurantId).orElse(null));
  }
}
