package grapevine.common.machine;

import java.time.LocalDate;

/**
 * Whether a replica manager trusts its clock enough to delete by the date.
 *
 * @param clock what its clock shows, in RFC 3339
 * @param expected what it would show if it had not jumped
 */
public record DateStatus(boolean trusted, String clock, String expected) {
  public static final String PATH = "/date";

  /**
   * A person says which day it is. The answer is the status afterwards.
   *
   * @param epochDay as {@link LocalDate} counts it
   */
  public record Confirmation(long epochDay) {}

  /** The day of one of the two times, in UTC. */
  public static String dayOf(String time) {
    return time.substring(0, time.indexOf('T'));
  }
}
