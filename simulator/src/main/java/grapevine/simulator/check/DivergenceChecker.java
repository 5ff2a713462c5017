package grapevine.simulator.check;

import grapevine.protocol.Effect;
import grapevine.protocol.MemberId;

/**
 * Checks that two replica managers that have executed the same records never report different
 * states.
 */
public final class DivergenceChecker implements Probe {
  private static final String NAME = "no-divergence";

  @Override
  public void sent(MemberId replica, Effect effect) {
    if (effect instanceof Effect.Diverged diverged) {
      throw new InvariantViolated(NAME, replica + " reports " + diverged);
    }
  }
}
