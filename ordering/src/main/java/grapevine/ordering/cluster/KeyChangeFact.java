package grapevine.ordering.cluster;

import grapevine.common.upkeep.KeyChange.Agreed;
import grapevine.ordering.FactSource;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.state.CommittedState;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Reads and writes the stored fact that says which cluster key the machines have chosen. */
@NullMarked
public final class KeyChangeFact {
  private static final String KEY = "key-change";

  private KeyChangeFact() {}

  public static Agreed in(CommittedState committed) throws CommittedState.Outdated {
    return committed.fact(KEY, Agreed.class).orElse(Agreed.NONE);
  }

  public static <E extends Exception> Agreed from(FactSource<E> facts) throws E {
    return facts.find(KEY, Agreed.class).orElse(Agreed.NONE);
  }

  /**
   * @param next empty if the update has lost
   */
  public static ForcedResult keep(Optional<Agreed> next, ForcedState state) {
    next.ifPresent(agreed -> state.keep(KEY, agreed));
    return next.isPresent() ? ForcedResult.DONE : ForcedResult.SUPERSEDED;
  }
}
