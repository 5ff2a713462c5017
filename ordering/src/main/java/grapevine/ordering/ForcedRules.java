package grapevine.ordering;

import grapevine.common.Json;
import grapevine.protocol.CallId;
import grapevine.protocol.Payload;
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
   */
  public record Ruling(ForcedResult result, boolean getsRow) {}

  /** Decides the first operation of a call id, and writes the facts that it changes. */
  public static Ruling decide(CallId callId, Payload payload, ForcedState state) {
    Optional<ForcedOperation> operation = understood(callId, payload);
    if (operation.isEmpty()) {
      return new Ruling(new ForcedResult.NotUnderstood(), false);
    }
    ForcedResult result = operation.get().decide(state);
    return new Ruling(result, operation.get().getsRow(result));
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
