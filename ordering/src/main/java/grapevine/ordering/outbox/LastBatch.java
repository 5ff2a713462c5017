package grapevine.ordering.outbox;

import grapevine.common.Hash128;
import grapevine.ordering.ForcedFacts;
import grapevine.ordering.ForcedResult;
import grapevine.protocol.CallId;
import grapevine.protocol.MemberId;
import java.nio.charset.StandardCharsets;

/**
 * A fact: how the last {@link Batch} of a member was decided. From feature level 7 on, it takes the
 * place of a decision for each batch. A member numbers its batches, and one whose number is not
 * higher than the last has no effect. So none is decided twice.
 *
 * <p>The first half of such a batch's call id names the member. The second half has the number, and
 * then a hash, because a member that has restarted can use a number again.
 *
 * @param call the second half of the call id, which is also the hash of the request
 */
public record LastBatch(long call, ForcedResult result) {
  /** Begins the call id, so that other forced updates need no look for this fact. */
  private static final long PREFIX = 0x6261_7463L;

  private static final int HASH_BITS = 26;

  public static boolean isNumbered(CallId batch) {
    return batch.high() >>> Integer.SIZE == PREFIX;
  }

  public static String key(CallId batch) {
    return ForcedFacts.key("last-batch", Long.toHexString(batch.high()));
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

  /** Whether this batch of the same member is decided, or has come too late. */
  public boolean covers(CallId batch) {
    return batch.low() >>> HASH_BITS <= number();
  }

  /** The result of a batch that this covers. Nobody waits for that of an earlier one any more. */
  public ForcedResult resultOf(CallId batch) {
    return batch.low() == call ? result : ForcedResult.OVERTAKEN;
  }
}
