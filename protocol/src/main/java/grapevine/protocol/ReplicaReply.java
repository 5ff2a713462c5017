package grapevine.protocol;

/**
 * The answer of a replica manager to a call. Every reply carries the highest Lamport timestamp that
 * the replica manager has executed (R9).
 */
public sealed interface ReplicaReply {
  long call();

  CallOutcome outcome();

  long lamport();

  /** The same reply under another call number, because every process numbers its calls itself. */
  ReplicaReply withCall(long number);

  static ReplicaReply refused(ReplicaCall call, CallOutcome outcome, long lamport) {
    if (call instanceof ReplicaCall.ForcedCall) {
      return ForcedReply.refused(call.call(), outcome, lamport);
    }
    return call instanceof ReplicaCall.UpdateCall
        ? UpdateReply.refused(call.call(), outcome, lamport)
        : QueryReply.refused(call.call(), outcome, lamport);
  }

  /**
   * Refuses a call that depends on a record which can never arrive. The outcome is NOT_COVERED, and
   * the reply names the record in a field that other refusals leave empty.
   */
  static ReplicaReply lost(ReplicaCall call, Dot missing, long lamport) {
    VectorTimestamp named = VectorTimestamp.of(missing);
    if (call instanceof ReplicaCall.ForcedCall) {
      return new ForcedReply(
          call.call(), CallOutcome.NOT_COVERED, Payload.EMPTY, false, named, lamport, 1);
    }
    return call instanceof ReplicaCall.UpdateCall
        ? new UpdateReply(call.call(), CallOutcome.NOT_COVERED, missing, false, lamport)
        : new QueryReply(call.call(), CallOutcome.NOT_COVERED, Payload.EMPTY, named, lamport, 1);
  }

  /** Whether the call was refused because it depends on a record that can never arrive. */
  default boolean isLost() {
    if (outcome() != CallOutcome.NOT_COVERED) {
      return false;
    }
    if (this instanceof UpdateReply update) {
      return !update.dot().equals(UpdateReply.NO_DOT);
    }
    VectorTimestamp named =
        this instanceof QueryReply query
            ? query.valueTimestamp()
            : ((ForcedReply) this).valueTimestamp();
    return !named.equals(VectorTimestamp.ZERO);
  }

  /**
   * Acknowledges an update: its record {@code dot} is on this replica manager's disk. The update
   * need not be executed yet, and the reply shows no state. {@code lamport} is no less than that of
   * the record.
   *
   * @param known whether this replica manager knows the update from another try. If only gossip was
   *     faster than the call, that is no other try
   */
  record UpdateReply(long call, CallOutcome outcome, Dot dot, boolean known, long lamport)
      implements ReplicaReply {
    /** Stands for "no record" in a refusal. No record has this dot. */
    public static final Dot NO_DOT = new Dot(MemberId.unmet("-"), 1);

    public static UpdateReply refused(long call, CallOutcome outcome, long lamport) {
      return new UpdateReply(call, outcome, NO_DOT, false, lamport);
    }

    @Override
    public UpdateReply withCall(long number) {
      return new UpdateReply(number, outcome, dot, known, lamport);
    }
  }

  /**
   * Answers a query from one snapshot, whose timestamp is {@code valueTimestamp}.
   *
   * @param durability 2 if everything shown is on two disks, else 1 (R6a)
   */
  record QueryReply(
      long call,
      CallOutcome outcome,
      Payload answer,
      VectorTimestamp valueTimestamp,
      long lamport,
      int durability)
      implements ReplicaReply {
    public static QueryReply refused(long call, CallOutcome outcome, long lamport) {
      return new QueryReply(call, outcome, Payload.EMPTY, VectorTimestamp.ZERO, lamport, 1);
    }

    @Override
    public QueryReply withCall(long number) {
      return new QueryReply(number, outcome, answer, valueTimestamp, lamport, durability);
    }
  }

  /**
   * Reports how a forced update was decided, and shows the state right after the decision or a
   * later one.
   *
   * @param known whether the update was decided before this call arrived
   * @param durability how many disks certainly hold the decision: a majority
   */
  record ForcedReply(
      long call,
      CallOutcome outcome,
      Payload result,
      boolean known,
      VectorTimestamp valueTimestamp,
      long lamport,
      int durability)
      implements ReplicaReply {
    public static ForcedReply refused(long call, CallOutcome outcome, long lamport) {
      return new ForcedReply(call, outcome, Payload.EMPTY, false, VectorTimestamp.ZERO, lamport, 1);
    }

    @Override
    public ForcedReply withCall(long number) {
      return new ForcedReply(number, outcome, result, known, valueTimestamp, lamport, durability);
    }
  }
}
