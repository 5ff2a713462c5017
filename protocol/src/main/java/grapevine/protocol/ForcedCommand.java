package grapevine.protocol;

import java.util.List;
import java.util.Objects;

/**
 * An entry of the forced sequence: an update that all members must execute in the same order, or a
 * membership change (R17, R21). A command may be proposed and executed more than once, but only the
 * first time has an effect.
 */
public sealed interface ForcedCommand {
  /** What must be executed before this command. */
  default Token prev() {
    return Token.EMPTY;
  }

  /** A client's forced update. It is decided when it is executed, once for each call id (R22). */
  record Decide(Update update) implements ForcedCommand {
    public Decide {
      Objects.requireNonNull(update, "update");
    }

    @Override
    public Token prev() {
      return update.prev();
    }
  }

  /**
   * Adds a new member. It makes no records yet, but no record is discarded any more before it has
   * it.
   *
   * @param address where the others reach it; not used by the protocol
   */
  record Join(MemberId member, String address) implements ForcedCommand {
    public Join {
      Objects.requireNonNull(member, "member");
      Objects.requireNonNull(address, "address");
    }
  }

  /** The joining member has caught up with every active member, and takes calls from now on. */
  record Activate(MemberId member) implements ForcedCommand {
    public Activate {
      Objects.requireNonNull(member, "member");
    }
  }

  /**
   * The others ignore this member from now on. Of its records only those remain that the others
   * hold.
   */
  record Fence(MemberId member) implements ForcedCommand {
    public Fence {
      Objects.requireNonNull(member, "member");
    }
  }

  /**
   * The fenced member is gone for good.
   *
   * @param cut everything that the other members held after the fence; it must be executed first
   */
  record Retire(MemberId member, VectorTimestamp cut) implements ForcedCommand {
    public Retire {
      Objects.requireNonNull(member, "member");
      Objects.requireNonNull(cut, "cut");
    }

    @Override
    public Token prev() {
      return new Token(cut, List.of(), 0);
    }
  }
}
