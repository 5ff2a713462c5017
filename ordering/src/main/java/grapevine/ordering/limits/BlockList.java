package grapevine.ordering.limits;

import grapevine.common.Json;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.ForcedStorageSchema;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.grants.AccessRecorder;
import grapevine.ordering.grants.Removal;
import grapevine.ordering.state.CommittedState;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The fact with a restaurant's blocks, the oldest first. Every change is also listed as a {@link
 * Removal}, so that a restore of an earlier backup repeats it.
 *
 * @param audience always {@link #AUDIENCE}
 */
@NullMarked
public record BlockList(String restaurantId, List<Block> blocks, String audience) {
  /** Of all blocks together. It bounds the size of the fact, and the cost of checking an order. */
  public static final int CUSTOMERS_MAX = 1_000;

  /** The index lists the facts of all restaurants under it. */
  static final String AUDIENCE = "blocks";

  public BlockList {
    blocks = List.copyOf(blocks);
  }

  public static BlockList of(String restaurantId, FactReader facts) throws CommittedState.Outdated {
    return facts
        .remembered(key(restaurantId), BlockList.class)
        .orElseGet(() -> empty(restaurantId));
  }

  public static BlockList in(String restaurantId, ForcedState state) {
    return state.find(key(restaurantId), BlockList.class).orElseGet(() -> empty(restaurantId));
  }

  /** For a restore: makes or lifts the block again. */
  public static ForcedResult repeat(Removal removal, ForcedState state) {
    String restaurantId = Objects.requireNonNull(removal.restaurantId());
    String remains = removal.remains();
    Block block =
        remains == null
            ? null
            : Json.readOwn(remains.getBytes(StandardCharsets.UTF_8), Block.class);
    state.keep(key(restaurantId), in(restaurantId, state).with(removal.id(), block));
    return ForcedResult.DONE;
  }

  /**
   * @param block null to delete the one with this id
   */
  static void store(String restaurantId, String id, @Nullable Block block, ForcedState state) {
    state.keep(key(restaurantId), in(restaurantId, state).with(id, block));
    String remains = block == null ? null : new String(Json.bytes(block), StandardCharsets.UTF_8);
    new AccessRecorder(state)
        .recordRemoval(Removal.of(Removal.Kind.CUSTOMER_BLOCK, id, restaurantId, remains));
  }

  public Optional<Block> find(String id) {
    return blocks.stream().filter(block -> block.id().equals(id)).findFirst();
  }

  /**
   * The strictest block that applies to a customer.
   *
   * @param number the keyed hash; null if it must not count, as for the network
   */
  public Optional<Block.Mode> modeFor(
      String customerId, @Nullable String number, @Nullable String network, long nowMillis) {
    if (blocks.isEmpty()) {
      return Optional.empty();
    }
    String customerKey = Block.keyOf(customerId);
    String numberKey = number == null ? null : Block.keyOf(number);
    String networkKey = network == null ? null : Block.keyOfNetwork(network);
    return blocks.stream()
        .flatMap(block -> block.modeFor(customerKey, numberKey, networkKey, nowMillis).stream())
        .max(Comparator.naturalOrder());
  }

  boolean hasRoomFor(Block block) {
    int customers = blocks.stream().mapToInt(each -> each.customers().size()).sum();
    return customers + block.customers().size() <= CUSTOMERS_MAX;
  }

  private BlockList with(String id, @Nullable Block block) {
    Stream<Block> others = blocks.stream().filter(each -> !each.id().equals(id));
    return new BlockList(
        restaurantId, Stream.concat(others, Stream.ofNullable(block)).toList(), audience);
  }

  private static BlockList empty(String restaurantId) {
    return new BlockList(restaurantId, List.of(), AUDIENCE);
  }

  private static String key(String restaurantId) {
    return ForcedStorageSchema.key("blocks", restaurantId);
  }
}
