package grapevine.protocol;

import java.util.List;

/**
 * An action, such as sending a call or answering a client, that a {@link FrontEnd} returns from a
 * step. The caller must carry out the effects in order.
 */
public sealed interface FrontEndEffect {
  record Send(String replica, ReplicaCall call) implements FrontEndEffect {}

  record Complete(long call, Completion completion) implements FrontEndEffect {}

  /** How a call ended. If it brings a token, that one replaces the session's. */
  sealed interface Completion {
    CallTrace trace();
  }

  record Answered(Payload answer, Token token, int durability, CallTrace trace)
      implements Completion {}

  /**
   * The update is durable.
   *
   * @param durability how many replica managers certainly have the update on disk
   * @param known whether one of them knows the update from another try
   */
  record Acknowledged(Token token, int durability, boolean known, CallTrace trace)
      implements Completion {}

  /**
   * The forced update was decided; the result may be a refusal.
   *
   * @param durability how many disks certainly hold the decision
   * @param known whether the update was decided before this call arrived
   */
  record Decided(Payload result, Token token, int durability, boolean known, CallTrace trace)
      implements Completion {}

  record Refused(Refusal refusal, CallTrace trace) implements Completion {}

  /**
   * Why a call was refused. It had no effect, except after {@code OUTCOME_UNKNOWN}: there the
   * client repeats the call with the same key (R11).
   *
   * <p>Of several refusals a call ends with the one that is declared last here, because it helps
   * the client most.
   */
  enum Refusal {
    NO_REPLICA_AVAILABLE,
    DISK_FULL,
    OVERLOADED,
    NOT_COVERED,
    NO_MAJORITY,
    /**
     * The call depends on records that nobody has any more. The client can only make it without
     * them.
     */
    PAST_LOST,
    CONFLICT,
    OUTCOME_UNKNOWN
  }

  /**
   * Who was asked and who answered, for {@code X-Grapevine-Trace}.
   *
   * @param records the log records that the answers to a causal update have named
   */
  record CallTrace(
      List<String> asked,
      List<String> answered,
      List<Dot> records,
      VectorTimestamp before,
      VectorTimestamp after,
      long ticks) {
    /** Of a call that has reached nobody. */
    public static final CallTrace NONE =
        new CallTrace(
            List.of(), List.of(), List.of(), VectorTimestamp.ZERO, VectorTimestamp.ZERO, 0);
  }
}
