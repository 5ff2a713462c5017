package grapevine.ordering.limits;

import grapevine.common.Hash128;
import grapevine.ordering.Bounds;
import grapevine.ordering.DerivedIds;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The people whom a restaurant has stopped at one time. A block outlasts their erasure, so it holds
 * only hashes, from {@link #keyOf} and {@link #keyOfNetwork}.
 *
 * @param orderId the order from which staff have made it
 * @param networks those from which several of the customers have ordered
 */
@NullMarked
public record Block(
    String id,
    String orderId,
    Mode mode,
    long atMillis,
    List<String> customers,
    List<String> numbers,
    List<String> networks) {
  public static final Duration LIFE = Duration.ofDays(365);

  /** Many people can share an address, and it soon passes to others. */
  public static final Duration NETWORK_LIFE = Duration.ofDays(1);

  /** The most orders from which one block can be made. */
  public static final int ORDERS_MAX = 101;

  private static final int KEY_CHARS = 16;

  /** So short that tens of thousands of addresses share each key, which therefore names nobody. */
  private static final int NETWORK_KEY_CHARS = 4;

  /** The mildest first. The names are stored on disk, so they must never change. */
  public enum Mode {
    ONLINE_ONLY,
    REFUSE
  }

  public Block {
    Bounds.required("id", id, Bounds.ID_CHARS);
    DerivedIds.requireOrderId(orderId);
    Bounds.present("mode", mode);
    customers = Bounds.texts("customers", customers, ORDERS_MAX, KEY_CHARS);
    numbers = Bounds.texts("numbers", numbers, ORDERS_MAX, KEY_CHARS);
    networks = Bounds.texts("networks", networks, ORDERS_MAX, NETWORK_KEY_CHARS);
  }

  /**
   * @param id a customer's id, or the keyed hash of a telephone number
   */
  public static String keyOf(String id) {
    return Hash128.ofText("grapevine/block/1", id).hex().substring(0, KEY_CHARS);
  }

  public static String keyOfNetwork(String keyedHash) {
    return keyOf(keyedHash).substring(0, NETWORK_KEY_CHARS);
  }

  public long untilMillis() {
    return atMillis + LIFE.toMillis();
  }

  public boolean hasEnded(long nowMillis) {
    return nowMillis >= untilMillis();
  }

  /** What it means for somebody with these keys. A null key matches nothing. */
  Optional<Mode> modeFor(
      String customer, @Nullable String number, @Nullable String network, long nowMillis) {
    if (hasEnded(nowMillis)) {
      return Optional.empty();
    }
    if (customers.contains(customer) || (number != null && numbers.contains(number))) {
      return Optional.of(mode);
    }
    boolean isNetworkBlocked =
        network != null
            && networks.contains(network)
            && nowMillis < atMillis + NETWORK_LIFE.toMillis();
    return isNetworkBlocked ? Optional.of(Mode.ONLINE_ONLY) : Optional.empty();
  }
}
