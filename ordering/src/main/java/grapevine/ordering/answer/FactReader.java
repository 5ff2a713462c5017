package grapevine.ordering.answer;

import grapevine.common.Json;
import grapevine.ordering.Account;
import grapevine.ordering.Answer;
import grapevine.ordering.ForcedFacts;
import grapevine.ordering.ForcedFacts.AccountFact;
import grapevine.ordering.ForcedFacts.ClaimFact;
import grapevine.ordering.ForcedFacts.DecisionFact;
import grapevine.ordering.ForcedFacts.NameFact;
import grapevine.ordering.ForcedFacts.OwnerFact;
import grapevine.ordering.ForcedFacts.QuarterLimitFact;
import grapevine.ordering.ForcedFacts.QuartersFact;
import grapevine.ordering.ForcedFacts.StockFact;
import grapevine.ordering.ForcedFacts.UsesFact;
import grapevine.ordering.ForcedFacts.VoucherFact;
import grapevine.ordering.NameKind;
import grapevine.ordering.Quarter;
import grapevine.ordering.QuoteRequest;
import grapevine.ordering.UniqueName;
import grapevine.ordering.VoucherCode;
import grapevine.ordering.VoucherUse;
import grapevine.ordering.catalogue.Limits;
import grapevine.ordering.catalogue.Quarters;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.Fact;
import grapevine.ordering.state.OperationRow;
import grapevine.protocol.CallId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Reads the facts that forced updates have left, from one committed state. */
final class FactReader {
  /** The longest preparation and way that an order can have. */
  private static final long TODAY_MILLIS_MAX = TimeUnit.HOURS.toMillis(8);

  private final CommittedState committed;
  private final FactMemory memory;

  FactReader(CommittedState committed, FactMemory memory) {
    this.committed = committed;
    this.memory = memory;
  }

  Answer name(NameKind kind, String name) throws CommittedState.Outdated {
    Optional<UniqueName> unique = UniqueName.parse(name);
    if (unique.isEmpty()) {
      return new Answer.Invalid("FIELD_INVALID", "/name", "no name can be written like this");
    }
    Optional<NameFact> fact = named(kind, unique.get());
    return new Answer.FoundName(
        kind,
        fact.map(NameFact::name).orElse(unique.get().shown()),
        fact.map(NameFact::owner).orElse(null));
  }

  /** The owner of the name as it is spelled, or else of one that reads alike. */
  Optional<NameFact> named(NameKind kind, UniqueName name) throws CommittedState.Outdated {
    Optional<NameFact> exact = find(ForcedFacts.nameKey(kind, name.key()), NameFact.class);
    return exact.isPresent() || name.alike().equals(name.key())
        ? exact
        : find(ForcedFacts.nameKey(kind, name.alike()), NameFact.class);
  }

  /** The courier who has claimed the delivery. Empty if nobody has. */
  Optional<String> courierOf(String orderId) throws CommittedState.Outdated {
    return claimOf(orderId).map(Claim::courier);
  }

  /**
   * @param forced the number of the command that decided it
   */
  record Claim(String courier, long forced) {}

  /** Empty if nobody has the delivery. */
  Optional<Claim> claimOf(String orderId) throws CommittedState.Outdated {
    String key = ForcedFacts.claimKey(orderId);
    return row(key)
        .flatMap(
            row ->
                Optional.ofNullable(Json.readOwn(Fact.valueIn(row, key), ClaimFact.class).courier())
                    .map(courier -> new Claim(courier, row.filing().atMillis())));
  }

  /** Empty while the restaurant belongs to nobody. */
  Optional<String> ownerOf(String restaurantId) throws CommittedState.Outdated {
    return remembered(ForcedFacts.ownerKey(restaurantId), OwnerFact.class)
        .map(OwnerFact::accountId);
  }

  Optional<Account> account(String accountId) throws CommittedState.Outdated {
    return remembered(ForcedFacts.accountKey(accountId), AccountFact.class)
        .map(fact -> fact.toAccount(accountId));
  }

  private <T> Optional<T> remembered(String key, Class<T> type) throws CommittedState.Outdated {
    return memory.get(key, () -> Fact.callId(key).high(), committed, () -> find(key, type));
  }

  Answer stock(String restaurantId, List<String> itemIds) throws CommittedState.Outdated {
    StockFact stock = stockOf(restaurantId);
    List<Answer.StockLevel> levels = new ArrayList<>();
    for (String itemId : itemIds.isEmpty() ? stock.portions().keySet() : itemIds) {
      levels.add(new Answer.StockLevel(itemId, stock.left(itemId)));
    }
    return new Answer.FoundStock(restaurantId, levels);
  }

  Answer voucher(String typed) throws CommittedState.Outdated {
    Optional<VoucherFact> issued = issued(typed);
    if (issued.isEmpty()) {
      return new Answer.NotFound("VOUCHER_UNKNOWN", "no voucher has this code; check its spelling");
    }
    VoucherFact voucher = issued.get();
    return new Answer.FoundVoucher(
        VoucherCode.parse(typed).orElseThrow(),
        false,
        voucher.discountPence(),
        voucher.limit(),
        voucher.used());
  }

  boolean isDecided(CallId callId) throws CommittedState.Outdated {
    return find(ForcedFacts.decisionKey(callId), DecisionFact.class).isPresent();
  }

  /** The limits for a menu of this restaurant. */
  Limits limits(String restaurantId) throws CommittedState.Outdated {
    return isAnyDecided()
        ? new Limits(stockOf(restaurantId), null, false, Quarters.UNLIMITED)
        : Limits.NONE;
  }

  /**
   * The limits for a basket.
   *
   * @param builtIn how often its voucher may be used, if it is a built-in voucher with a limit
   * @param customerId the customer who has the basket; null if not known
   */
  Limits limits(QuoteRequest basket, Optional<VoucherUse> builtIn, String customerId, long atMillis)
      throws CommittedState.Outdated {
    if (!isAnyDecided()) {
      return Limits.NONE;
    }
    VoucherFact issued = builtIn.isPresent() ? null : issued(basket.voucher()).orElse(null);
    VoucherUse use =
        builtIn.orElse(issued == null ? null : new VoucherUse(issued.limit(), issued.each()));
    boolean isUsedUp = use != null && isUsedUp(basket.voucher(), use, issued, customerId);
    // An order for now may count for a quarter of the next day.
    long from = basket.wantedAt() == null ? atMillis : basket.wantedAtMillis();
    Quarters quarters = quarters(basket.restaurantId(), from, from + TODAY_MILLIS_MAX);
    return new Limits(stockOf(basket.restaurantId()), issued, isUsedUp, quarters);
  }

  /** The limit of a restaurant, and the orders for all days that begin between these times. */
  Quarters quarters(String restaurantId, long fromMillis, long untilMillis)
      throws CommittedState.Outdated {
    Optional<Integer> perQuarter =
        find(ForcedFacts.quarterLimitKey(restaurantId), QuarterLimitFact.class)
            .map(QuarterLimitFact::perQuarter);
    if (perQuarter.isEmpty()) {
      return Quarters.UNLIMITED;
    }
    Map<Long, QuartersFact> taken = new HashMap<>();
    for (long day = Quarter.dayOf(fromMillis); day <= Quarter.dayOf(untilMillis); day++) {
      taken.put(
          day,
          find(ForcedFacts.quartersKey(restaurantId, day), QuartersFact.class)
              .orElse(QuartersFact.NONE));
    }
    return new Quarters(perQuarter.get(), taken);
  }

  private boolean isUsedUp(String typed, VoucherUse use, VoucherFact issued, String customerId)
      throws CommittedState.Outdated {
    String code = VoucherCode.parse(typed).orElseThrow();
    int inAll = issued == null ? uses(ForcedFacts.usesKey(code)) : issued.used();
    boolean isCounted = use.each() != null && customerId != null;
    return use.isUsedUp(inAll, isCounted ? uses(ForcedFacts.usesKey(code, customerId)) : 0);
  }

  private int uses(String key) throws CommittedState.Outdated {
    return find(key, UsesFact.class).map(UsesFact::uses).orElse(0);
  }

  private StockFact stockOf(String restaurantId) throws CommittedState.Outdated {
    return find(ForcedFacts.stockKey(restaurantId), StockFact.class).orElse(StockFact.NONE);
  }

  boolean isIssued(String code) throws CommittedState.Outdated {
    return issued(code).isPresent();
  }

  private Optional<VoucherFact> issued(String typed) throws CommittedState.Outdated {
    Optional<String> code = VoucherCode.parse(typed);
    return code.isEmpty()
        ? Optional.empty()
        : find(ForcedFacts.voucherKey(code.get()), VoucherFact.class);
  }

  <T> Optional<T> find(String key, Class<T> type) throws CommittedState.Outdated {
    return row(key).map(row -> Json.readOwn(Fact.valueIn(row, key), type));
  }

  private Optional<OperationRow> row(String key) throws CommittedState.Outdated {
    return isAnyDecided() ? committed.operation(Fact.callId(key)) : Optional.empty();
  }

  /** Saves look-ups: there are no facts before the first forced update. */
  private boolean isAnyDecided() {
    return committed.timestamps().value().forced() > 0;
  }
}
