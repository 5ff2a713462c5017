package grapevine.common.upkeep;

import java.time.Duration;
import java.util.List;

/**
 * Decides when a machine restarts itself, after Java or the package has changed.
 *
 * <p>Two machines never restart at once, whatever their clocks say. A machine first announces its
 * restart, and goes on only if reports that it has fetched <em>afterwards</em> show that all others
 * are well and announce none. Of two that announce one, at least one therefore sees the other. The
 * one with the higher number gives way. Not thread-safe.
 */
public final class RestartTurn {
  /** The package manager has finished by then, and an operator has had time to restart by hand. */
  public static final Duration SETTLING = Duration.ofMinutes(5);

  /** After this, opening hours no longer count in the {@link #NIGHT_HOUR}. */
  static final Duration CLOSING_AWAITED = Duration.ofDays(3);

  static final int NIGHT_HOUR = 4;

  /** After this, the operator is told. */
  public static final Duration OVERDUE = Duration.ofDays(7);

  /**
   * @param isOpen whether a restaurant is open, or about to open
   * @param hour of the day, in the shop's time zone
   */
  public record Business(boolean isOpen, boolean hasOpenOrders, int hour) {}

  /**
   * @param isWell false if it does not answer, has just started, or could not carry the shop
   */
  public record Peer(int number, boolean isWell, boolean isRestarting) {}

  private final int number;
  private boolean isAnnounced;

  public RestartTurn(int number) {
    this.number = number;
  }

  /**
   * @param waited since the change
   */
  public static boolean isGoodMoment(Duration waited, Business business) {
    boolean isNight = waited.compareTo(CLOSING_AWAITED) >= 0 && business.hour == NIGHT_HOUR;
    return waited.compareTo(SETTLING) >= 0
        && !business.hasOpenOrders
        && (!business.isOpen || isNight);
  }

  /**
   * Returns whether the machine may restart now. Once it does, look no more, so that its
   * announcement stands until it has stopped.
   *
   * @param isWanted whether a restart is needed, and this is a good moment
   * @param others all other machines, as they have reported since the last look
   */
  public boolean look(boolean isWanted, List<Peer> others) {
    boolean wasAnnounced = isAnnounced;
    boolean givesWay =
        others.stream()
            .anyMatch(other -> other.isRestarting && (other.number < number || !wasAnnounced));
    isAnnounced = isWanted && !givesWay && others.stream().allMatch(Peer::isWell);
    return wasAnnounced && isAnnounced && others.stream().noneMatch(Peer::isRestarting);
  }

  /** What the machine's report says. */
  public boolean isAnnounced() {
    return isAnnounced;
  }
}
