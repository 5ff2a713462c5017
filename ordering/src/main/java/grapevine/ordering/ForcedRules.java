package grapevine.ordering;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.ordering.ForcedFacts.ClaimFact;
import grapevine.ordering.ForcedFacts.LevelFact;
import grapevine.ordering.ForcedFacts.NameFact;
import grapevine.ordering.ForcedFacts.RetiredFact;
import grapevine.ordering.ForcedFacts.VoucherFact;
import grapevine.protocol.CallId;
import grapevine.protocol.Payload;
import java.util.Objects;
import java.util.Optional;

/**
 * Decides forced operations. The result depends only on the operation and on the facts that earlier
 * forced operations have left (R23), so it is the same at every replica manager. This never fails:
 * an unknown operation gets the result {@link ForcedResult.NotUnderstood}.
 *
 * <p>The rules do not know the built-in vouchers, because these can differ between releases. An
 * order therefore contains the limits of its voucher, and front ends refuse to issue a voucher with
 * a built-in code.
 */
public final class ForcedRules {
  private static final ForcedResult DONE = new ForcedResult.Done();

  private final ForcedState state;

  private ForcedRules(ForcedState state) {
    this.state = state;
  }

  /**
   * A decision.
   *
   * @param getsRow whether the operation is now an order, or an event of one
   */
  public record Ruling(ForcedResult result, boolean getsRow) {
    static Ruling of(ForcedResult result) {
      return new Ruling(result, false);
    }
  }

  /** Decides the first operation of a call id, and writes the facts that it changes. */
  public static Ruling decide(CallId callId, Payload operation, ForcedState state) {
    Optional<Operation> understood = understood(callId, operation);
    return understood.isPresent()
        ? new ForcedRules(state).decide(understood.get())
        : Ruling.of(new ForcedResult.NotUnderstood());
  }

  private static Optional<Operation> understood(CallId callId, Payload payload) {
    try {
      Operation operation = Json.readOwn(payload.bytes(), Operation.class);
      if (operation instanceof Operation.PlaceOrder order) {
        return isPossible(callId, order) ? Optional.of(operation) : Optional.empty();
      }
      return Optional.of(operation);
    } catch (RuntimeException e) {
      // Only the bytes decide whether this happens, so it happens everywhere.
      return Optional.empty();
    }
  }

  // The order id must come from this call id. Otherwise two updates could place the same order.
  private static boolean isPossible(CallId callId, Operation.PlaceOrder order) {
    String derived = CanonicalHash.orderId(Hash128.of(callId));
    return derived.equals(order.orderId())
        && order.customerId() != null
        && order.restaurantId() != null
        && order.lines().stream().allMatch(ForcedRules::isPossible);
  }

  private static boolean isPossible(QuotedLine line) {
    return line.itemId() != null && line.quantity() > 0;
  }

  // Every forced operation needs a rule here. ConcurrentOperationsTest fails if one has none.
  private Ruling decide(Operation operation) {
    if (operation instanceof Operation.PlaceOrder order) {
      return new ReservationRules(state).place(order);
    }
    if (operation instanceof AdjustReservation adjust) {
      return new ReservationRules(state).adjust(adjust);
    }
    if (operation instanceof ReservePlaces reserve) {
      return Ruling.of(new ReservationRules(state).reserve(reserve));
    }
    if (operation instanceof Operation.RegisterName register) {
      return Ruling.of(register(register));
    }
    if (operation instanceof Operation.ClaimDelivery claim) {
      return Ruling.of(claim(claim));
    }
    if (operation instanceof Operation.ReleaseDelivery release) {
      return Ruling.of(release(release));
    }
    if (operation instanceof Operation.SetStock set) {
      return Ruling.of(new StockRules(state).set(set));
    }
    if (operation instanceof Operation.OfAccounts ofAccounts) {
      return Ruling.of(new AccountRules(state).decide(ofAccounts));
    }
    if (operation instanceof RaiseLevel raise) {
      return Ruling.of(raise(raise));
    }
    if (operation instanceof RetireProcess retired) {
      return Ruling.of(retire(retired));
    }
    if (operation instanceof SetQuarterLimit set) {
      return Ruling.of(limit(set));
    }
    if (operation instanceof Operation.IssueVoucher issue) {
      return Ruling.of(issue(issue));
    }
    return Ruling.of(new ForcedResult.NotUnderstood());
  }

  private ForcedResult raise(RaiseLevel raise) {
    if (raise.to() > ForcedFacts.level(state)) {
      put(ForcedFacts.levelKey(), new LevelFact(raise.to()));
    }
    return DONE;
  }

  private ForcedResult retire(RetireProcess retired) {
    String key = ForcedFacts.retiredKey();
    RetiredFact before = find(key, RetiredFact.class).orElse(RetiredFact.NONE);
    RetiredFact after = before.with(retired);
    if (after.processes().size() > Bounds.RETIRED_PROCESSES) {
      return new ForcedResult.NotUnderstood();
    }
    putIfChanged(key, before, after);
    return DONE;
  }

  private ForcedResult register(Operation.RegisterName register) {
    String key = ForcedFacts.nameKey(register.kind(), register.key());
    Optional<NameFact> before = find(key, NameFact.class);
    if (before.isPresent()) {
      return before.get().owner().equals(register.owner()) ? DONE : new ForcedResult.NameTaken();
    }
    put(key, new NameFact(register.name(), register.owner()));
    return DONE;
  }

  private ForcedResult claim(Operation.ClaimDelivery claim) {
    String key = ForcedFacts.claimKey(claim.orderId());
    Optional<String> holder = find(key, ClaimFact.class).map(ClaimFact::courier);
    if (holder.isEmpty()) {
      put(key, new ClaimFact(claim.courier()));
    }
    return holder.isEmpty() || holder.get().equals(claim.courier())
        ? DONE
        : new ForcedResult.ClaimLost(holder.get());
  }

  private ForcedResult release(Operation.ReleaseDelivery release) {
    String key = ForcedFacts.claimKey(release.orderId());
    Optional<String> holder = find(key, ClaimFact.class).map(ClaimFact::courier);
    if (holder.isPresent() && !holder.get().equals(release.courier())) {
      return new ForcedResult.ClaimLost(holder.get());
    }
    if (holder.isPresent()) {
      put(key, new ClaimFact(null));
    }
    return DONE;
  }

  private ForcedResult limit(SetQuarterLimit set) {
    put(
        ForcedFacts.quarterLimitKey(set.restaurantId()),
        new ForcedFacts.QuarterLimitFact(set.perQuarter()));
    return DONE;
  }

  private ForcedResult issue(Operation.IssueVoucher issue) {
    String key = ForcedFacts.voucherKey(issue.code());
    Optional<VoucherFact> before = find(key, VoucherFact.class);
    if (before.isEmpty()) {
      if (issue.spelled() != null && !VoucherSpelling.claim(state, issue.code())) {
        return new ForcedResult.VoucherTaken(issue.code());
      }
      put(key, new VoucherFact(issue.discountPence(), issue.limit(), 0, issue.each()));
      return DONE;
    }
    boolean isSame =
        before.get().discountPence() == issue.discountPence()
            && before.get().limit() == issue.limit()
            && Objects.equals(before.get().each(), issue.each());
    return isSame ? DONE : new ForcedResult.VoucherTaken(issue.code());
  }

  private <T> Optional<T> find(String key, Class<T> type) {
    return ForcedFacts.find(state, key, type);
  }

  private void putIfChanged(String key, Object before, Object after) {
    if (!before.equals(after)) {
      put(key, after);
    }
  }

  private void put(String key, Object fact) {
    state.put(key, Json.bytes(fact));
  }
}
