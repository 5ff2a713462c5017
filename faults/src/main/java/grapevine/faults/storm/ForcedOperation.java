package grapevine.faults.storm;

/**
 * What forced updates would do if they ran one after the other on a single machine. This is the
 * model that {@link Linearizability} holds the shop to.
 */
public enum ForcedOperation {
  /** Takes a name or a delivery, unless somebody else has it. */
  CLAIM,
  /** Gives a delivery back, unless somebody else has it. */
  RELEASE,
  /** Sets the number of portions. */
  STOCK,
  /** Takes portions, if enough are left. */
  TAKE;

  /**
   * One name, delivery or dish.
   *
   * @param holder empty if nobody has it
   */
  record State(String holder, int portions) {
    static final State NEW = new State("", 0);
  }

  boolean isAllowed(State state, Line.Forced update) {
    return switch (this) {
      case CLAIM, RELEASE -> state.holder.isEmpty() || state.holder.equals(update.by());
      case STOCK -> true;
      case TAKE -> state.portions >= update.amount();
    };
  }

  State apply(State state, Line.Forced update) {
    return switch (this) {
      case CLAIM -> new State(update.by(), 0);
      case RELEASE -> State.NEW;
      case STOCK -> new State("", update.amount());
      case TAKE -> new State("", state.portions - update.amount());
    };
  }
}
