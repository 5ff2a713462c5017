package grapevine.ordering;

import grapevine.common.Json;
import grapevine.common.release.FeatureLevel;
import grapevine.protocol.CallId;
import grapevine.protocol.Payload;
import java.util.List;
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
  private ForcedRules() {}

  /**
   * A decision.
   *
   * @param getsRow whether the operation is now an order, or an event of one
   * @param erases the rows to erase
   * @param audience under which an erasure finds the decision, if no row leads to it; else null
   */
  public record Ruling(
      ForcedResult result, boolean getsRow, List<CallId> erases, String audience) {}

  /** Decides the first operation of a call id, and writes the facts that it changes. */
  public static Ruling decide(CallId callId, Payload payload, ForcedState state) {
    Optional<ForcedOperation> operation = understood(callId, payload);
    if (operation.isEmpty()) {
      return new Ruling(new ForcedResult.NotUnderstood(), false, List.of(), null);
    }
    ForcedOperation forced = operation.get();
    ForcedResult result = forced.decide(state);
    boolean getsRow = forced.getsRow(result);
    boolean isListed = !getsRow && forced.person() != null && state.level() >= FeatureLevel.SIXTH;
    return new Ruling(
        result,
        getsRow,
        result instanceof ForcedResult.Done ? forced.erases() : List.of(),
        isListed ? Erased.audienceOf(forced.person()) : null);
  }

  private static Optional<ForcedOperation> understood(CallId callId, Payload payload) {
    try {
      return Json.readOwn(payload.bytes(), Operation.class) instanceof ForcedOperation forced
              && forced.isPossible(callId)
          ? Optional.of(forced)
          : Optional.empty();
    } catch (RuntimeException e) {
      // Only the bytes decide whether this happens, so it happens everywhere.
      return Optional.empty();
    }
  }
}
