package grapevine.simulator.check;

import grapevine.protocol.Effect;
import grapevine.protocol.Input;
import grapevine.protocol.ReplicaManager;
import java.util.List;

/**
 * A replica manager says how many ticks will have no effect, and its process then sleeps. Here each
 * of these ticks is stepped, to see that it has none.
 */
public final class QuietTicks {
  private QuietTicks() {}

  public static List<Effect> step(ReplicaManager core, Input input) {
    int quiet = input instanceof Input.Tick ? core.quietTicks() : 0;
    List<Effect> effects = core.step(input);
    if (quiet > 0 && (!effects.isEmpty() || core.quietTicks() < quiet - 1)) {
      throw new InvariantViolated(
          "quiet-ticks",
          "%s had %s quiet ticks; after one it has %s and asks for %s"
              .formatted(core.report().member(), quiet, core.quietTicks(), effects));
    }
    return effects;
  }
}
