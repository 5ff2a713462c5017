package grapevine.ordering.outbox;

import grapevine.common.Hash128;
import grapevine.common.Json;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.ForcedStorageSchema;
import grapevine.ordering.ImmutableFact;
import grapevine.ordering.migration.OldDecisions;
import grapevine.protocol.CallId;
import grapevine.protocol.MemberId;
import grapevine.protocol.Payload;
import grapevine.protocol.Value.Decision;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntSupplier;

/**
 * A stored fact: the result of a member's most recent {@link Batch}. Only a member's last outbox
 * batch has a stored result. A member numbers its batches, and a batch whose number is not higher
 * than the last has no effect, so no batch is decided twice.
 *
 * <p>The first half of a numbered batch's call id identifies the member. The second half of the
 * call id contains the batch number, and then a hash, because a member that has restarted can reuse
 * a number.
 *
 * @param call the second half of the call id, which is also the hash of the request
 */
public record LastBatchResult(long call, ForcedResult result) implements ImmutableFact {
  /** Begins the call id, so that other forced updates need no look for this fact. */
  private static final long PREFIX = 0x6261_7463L;

  private static final int HASH_BITS = 26;

  /** Whether this fact has the decision of the call id, at this feature level. */
  public static boolean isFor(CallId call, IntSupplier level) {
    return call.high() >>> Integer.SIZE == PREFIX
        && OldDecisions.onlyLastBatchHasResult(level.getAsInt());
  }

  public static void keep(CallId batch, ForcedResult result, ForcedState state) {
    state.keep(key(batch), new LastBatchResult(batch.low(), result));
  }

  /**
   * Empty if the batch may still be decided. Nobody waits for the result of an earlier batch than
   * the last, so it is shown as overtaken.
   */
  public static Optional<Decision> decision(
      CallId batch, Function<String, Optional<byte[]>> facts) {
    return facts
        .apply(key(batch))
        .map(bytes -> Json.readOwn(bytes, LastBatchResult.class))
        .filter(last -> batch.low() >>> HASH_BITS <= last.number())
        .map(last -> last.call == batch.low() ? last.result : ForcedResult.SUPERSEDED)
        .map(result -> new Decision(batch.low(), Payload.of(Json.bytes(result))));
  }

  static String key(CallId batch) {
    return ForcedStorageSchema.key("last-batch", Long.toHexString(batch.high()));
  }

  static String key(MemberId member) {
    return key(callId(member, 0, 0));
  }

  static CallId callId(MemberId member, long number, long hash) {
    long name =
        Hash128.of("grapevine/batches/1", member.name().getBytes(StandardCharsets.UTF_8)).high();
    return new CallId(
        (PREFIX << Integer.SIZE) | (name >>> Integer.SIZE),
        (number << HASH_BITS) | (hash >>> (Long.SIZE - HASH_BITS)));
  }

  long number() {
    return call >>> HASH_BITS;
  }
}
