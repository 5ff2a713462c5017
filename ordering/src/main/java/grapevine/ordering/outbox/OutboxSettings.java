package grapevine.ordering.outbox;

/**
 * The times and limits of one member's {@link Outbox}.
 *
 * @param leaseMillis how long the others leave an action to a member that is there
 * @param graceMillis how long a member waits for each one that is ranked before it
 * @param takeOverMillis how long a member waits for a taker that is not there
 * @param askAgainMillis how long a member waits at least before it reads the same entry of a cause
 *     again
 * @param sendFirstMillis for how long after proposing a batch that was decided a member sends
 *     without a decision. Later it might not know what the others have sent
 * @param saveMillis how long a cursor collects the webhooks of its order before it is saved
 * @param lingerMillis how long a step that nobody waits for may wait for another batch
 * @param ofReceiverMax how many actions of one receiver a member runs at once
 * @param ofKindMax how many actions of one kind a member runs at once
 */
public record OutboxSettings(
    long leaseMillis,
    long graceMillis,
    long takeOverMillis,
    long askAgainMillis,
    long sendFirstMillis,
    long saveMillis,
    long lingerMillis,
    int ofReceiverMax,
    int ofKindMax) {
  public static final OutboxSettings STANDARD =
      new OutboxSettings(60_000, 2_000, 3_000, 1_000, 3_000, 5_000, 500, 16, 256);
}
