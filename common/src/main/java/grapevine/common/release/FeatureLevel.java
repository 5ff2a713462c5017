package grapevine.common.release;

/**
 * A feature level is a number that says what processes may write and send. Every process knows all
 * levels up to {@link #KNOWN}. The cluster has agreed on one that all its processes know, and none
 * of them writes or sends what belongs to a higher one (R26).
 *
 * <ul>
 *   <li>1: the first release. Its processes do not report their level.
 *   <li>2: processes report their release and level to each other; vouchers may be limited for each
 *       customer, and the built-in ones are counted; restaurants have profiles, whole menus, dates
 *       that differ from the week, and fees by distance; dishes say whether their allergens are
 *       stated; names that differ only by accents have one owner, and texts are measured in
 *       characters as people count them.
 *   <li>3: places on the map may offer only one service; orders have times, and may be for later;
 *       restaurants limit their orders for each quarter of an hour; dishes in an order have notes;
 *       kitchens shorten orders, customers decline them, and operators cancel any.
 *   <li>4: processes have certificates, and encrypt all connections between them.
 *   <li>5: processes can be invited instead of having the cluster key, and be shut out again.
 *   <li>6: deliveries say where they are picked up; front ends read all that is watched in batches;
 *       lines of orders have headings; orders give back what they took; vouchers are found wherever
 *       their dashes are.
 * </ul>
 */
public final class FeatureLevel {
  public static final int FIRST = 1;

  /** The level of the second release. Levels 2 to 4 were never released. */
  public static final int FIFTH = 5;

  /** The highest that this release knows. */
  public static final int KNOWN = 6;

  /** Sent by both ends of a link before it opens; a process of the first release sends none. */
  public static final String HEADER = "Grapevine-Level";

  private FeatureLevel() {}

  /** Marks, as a JSON view, the fields that processes of every level read. */
  public interface First {}

  /** Marks the fields of an answer that processes of level 1 would refuse. */
  public interface Second extends First {}

  /** Marks the fields of an answer that processes of level 2 would refuse. */
  public interface Third extends Second {}

  /** Marks the fields of an answer that processes of level 5 would refuse. */
  public interface Sixth extends Third {}

  /** The fields that processes of this level read. Every higher level reads more. */
  public static Class<?> viewOf(int level) {
    return switch (level) {
      case FIRST -> First.class;
      case 2 -> Second.class;
      case 3, 4, 5 -> Third.class;
      default -> Sixth.class;
    };
  }

  /**
   * @param header the value of {@link #HEADER}, null when there is none
   */
  public static int parse(String header) {
    try {
      return header == null ? FIRST : Math.max(FIRST, Integer.parseInt(header.strip()));
    } catch (NumberFormatException e) {
      return FIRST;
    }
  }
}
