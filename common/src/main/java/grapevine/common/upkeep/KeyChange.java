package grapevine.common.upkeep;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides how the machines of a shop change to a new cluster key. Machines with different keys
 * cannot talk, so all must end up with the same one, wherever one crashes or is cut off.
 *
 * <ol>
 *   <li>One machine {@linkplain Agreed#begin begins} an attempt, which ends all earlier ones.
 *   <li>It makes a key, and has every machine store it as its {@link Staged} key.
 *   <li>Only then does it {@linkplain Agreed#finish finish} the attempt.
 *   <li>Each machine switches when it hears of that, or finds a peer that has switched.
 * </ol>
 *
 * <p>Steps 1 and 3 are forced updates. They carry only a fingerprint, so the new key is in no log,
 * and in no backup that the old key opens.
 */
public final class KeyChange {
  private KeyChange() {}

  /**
   * What the majority has agreed on.
   *
   * @param attempt the only one that can still be finished
   * @param fingerprint of the last key that was chosen; null if there has been none
   */
  public record Agreed(long attempt, @Nullable String fingerprint) {
    public static final Agreed NONE = new Agreed(0, null);

    /** Empty if its proposer had not seen the latest state. */
    public Optional<Agreed> begin(long next) {
      return next == attempt + 1 ? Optional.of(new Agreed(next, fingerprint)) : Optional.empty();
    }

    /** Empty if that attempt has ended. */
    public Optional<Agreed> finish(long finished, String chosen) {
      return finished == attempt ? Optional.of(new Agreed(attempt + 1, chosen)) : Optional.empty();
    }
  }

  /** A key that a machine has on its disk, but does not use yet. */
  public record Staged(long attempt, String fingerprint) {
    public boolean isChosenIn(Agreed agreed) {
      return fingerprint.equals(agreed.fingerprint);
    }
  }

  /** What a machine does with its staged key. */
  public enum Step {
    WAIT,
    SWITCH,
    DISCARD,
    /** Begins an attempt and leaves it at that, so that this one can never be finished. */
    CANCEL
  }

  /** A key that is chosen must be in use before another is made, which would take its place. */
  public static boolean mayBegin(Agreed seen, Optional<Staged> own) {
    return own.filter(staged -> staged.isChosenIn(seen)).isEmpty();
  }

  /** Whether a machine stores the key of this attempt, in place of the one that it has staged. */
  public static boolean mayStage(Agreed seen, Optional<Staged> own, long attempt) {
    return attempt == seen.attempt && mayBegin(seen, own);
  }

  /**
   * @param seen may be out of date
   * @param isUsedByPeer whether a peer answers to the staged key
   * @param isOverdue whether the attempt has lasted so long that its machine has probably crashed
   */
  public static Step next(Agreed seen, Staged staged, boolean isUsedByPeer, boolean isOverdue) {
    if (isUsedByPeer || staged.isChosenIn(seen)) {
      return Step.SWITCH;
    }
    if (seen.attempt > staged.attempt) {
      return Step.DISCARD;
    }
    // Time alone must never discard a key: the others may have chosen it, unheard.
    return isOverdue ? Step.CANCEL : Step.WAIT;
  }
}
