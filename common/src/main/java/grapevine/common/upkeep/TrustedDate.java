package grapevine.common.upkeep;

/**
 * One reading of a {@link DateGuard}. Whatever deletes by the date takes it from here.
 *
 * @param millis the date that running time or a person accounts for
 * @param clockMillis what the machine's clock shows. It differs only after an unexplained jump
 */
public record TrustedDate(long millis, long clockMillis) {
  /** The reading of a clock that has not jumped. */
  public static TrustedDate of(long clockMillis) {
    return new TrustedDate(clockMillis, clockMillis);
  }

  /** Whether deletion by the date has to wait, until a person confirms it or the clock is back. */
  public boolean isDoubted() {
    return millis != clockMillis;
  }

  /** A time that has passed, whichever of the two dates is right. */
  public long earlierMillis() {
    return Math.min(millis, clockMillis);
  }

  /** Whether something that expires at this time may be deleted now. */
  public boolean allowsDeletion(long expiresAtMillis) {
    return !isDoubted() && millis > expiresAtMillis;
  }
}
