package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.migration.OldAmendments;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How far the dishes of an order are (invariant 41). Each dish has a <i>step</i> that only rises: 0
 * waits, an odd step is being cooked, and any other is done. Taking a "Done" back is the next odd
 * step, so marks merge by their maximum, and an old "Done" that arrives late cannot hide that.
 *
 * <p>A dish is named by its line's place among the placed lines ("2") or among those of an
 * amendment ("ID:0"). A part of a meal deal adds its place in the deal ("2.1"). So a name stays the
 * same when concurrent amendments move the lines.
 *
 * @param steps of the dishes that do not wait
 * @param reopened true if the order was ready, and is being cooked again; else null
 */
@NullMarked
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Cooking(SortedMap<String, Integer> steps, @Nullable Boolean reopened) {
  public static final int STARTED = 1;
  public static final int DONE = 2;

  /** It is even, so that every dish can be finished. */
  static final int STEP_MAX = 200;

  private static final Cooking UNMARKED = new Cooking(new TreeMap<>(), null);

  /**
   * The dishes of an order in the kitchen, and what its events say of them.
   *
   * @param isLeft by dish, whether it is still a part of the order
   * @param announced the steps with which the order was said to be ready
   * @param isMarked whether the order has a {@link MarkDishes}. A plain READY gives steps too
   */
  record Dishes(
      SortedMap<String, Boolean> isLeft,
      SortedMap<String, Integer> steps,
      Map<String, Integer> announced,
      boolean isMarked) {

    /** Whether a dish has been added or marked since the order was last said to be ready. */
    boolean hasUnannounced() {
      return isLeft.keySet().stream()
          .anyMatch(dish -> announced.getOrDefault(dish, -1) < steps.getOrDefault(dish, 0));
    }

    /** Whether there is food, and all of it is done. */
    boolean isWhole() {
      return isLeft.containsValue(true)
          && isLeft.entrySet().stream()
              .allMatch(dish -> !dish.getValue() || isDone(steps.getOrDefault(dish.getKey(), 0)));
    }

    /** The steps with which to announce the order. Empty unless that is due. */
    Optional<SortedMap<String, Integer>> toAnnounce() {
      return isWhole() && hasUnannounced()
          ? Optional.of(finished(isLeft.keySet(), steps))
          : Optional.empty();
    }

    /** Null if the status says it all. */
    @Nullable Cooking shownAt(OrderStatus status) {
      boolean isReopened = status == OrderStatus.READY && hasUnannounced();
      return isMarked || isReopened ? new Cooking(steps, isReopened ? true : null) : null;
    }
  }

  /** Empty if the status says it all, as for most orders of a shop without stations. */
  static Optional<Dishes> dishesOf(PlaceOrder placed, OrderStatus status, List<OrderEvent> events) {
    boolean isReady = status == OrderStatus.READY;
    if (!isReady && status != OrderStatus.PREPARING) {
      return Optional.empty();
    }
    boolean isMarked = events.stream().anyMatch(MarkDishes.class::isInstance);
    if (!isMarked && !(isReady && events.stream().anyMatch(AmendOrder.class::isInstance))) {
      return Optional.empty();
    }
    OrderContents contents = OrderContents.of(placed, events);
    SortedMap<String, Boolean> isLeft = dishesIn(contents, any -> true);
    SortedMap<String, Integer> steps = new TreeMap<>();
    Map<String, Integer> announced = new TreeMap<>();
    for (OrderEvent event : events) {
      marksOf(event, contents, events)
          .forEach(
              (dish, step) -> {
                steps.merge(dish, step, Math::max);
                if (event.target() == OrderStatus.READY) {
                  announced.merge(dish, step, Math::max);
                }
              });
    }
    steps.keySet().retainAll(isLeft.keySet());
    return Optional.of(new Dishes(isLeft, steps, announced, isMarked));
  }

  /**
   * The update for a station's tap. Empty if the order is that far already.
   *
   * @param steps as the device has sent them
   */
  public static Optional<MarkDishes> mark(
      Order order, SortedMap<String, Integer> steps, long nowMillis) {
    List<Integer> raised =
        steps.entrySet().stream()
            .filter(dish -> dish.getValue() > of(order).steps.getOrDefault(dish.getKey(), 0))
            .map(Map.Entry::getValue)
            .toList();
    boolean cooks =
        order.status().equals(OrderStatus.ACCEPTED.publicName())
            || raised.stream().anyMatch(step -> step > DONE && !isDone(step));
    MarkDishes.Effect effect = cooks ? MarkDishes.Effect.COOKING : MarkDishes.Effect.NONE;
    return raised.isEmpty()
        ? Optional.empty()
        : Optional.of(new MarkDishes(order.id(), steps, effect, ActorRole.RESTAURANT, nowMillis));
  }

  /**
   * The update by which somebody says that the order is ready, whatever the stations have marked.
   *
   * @param amendmentIds the amendments that this person has seen
   * @param steps as this person has seen them. A dish that was sent back since stays to be cooked
   */
  public static MarkDishes declareReady(
      Order order, List<String> amendmentIds, Map<String, Integer> steps, long nowMillis) {
    Map<String, Boolean> seen = dishesIn(OrderContents.of(order), amendmentIds::contains);
    return new MarkDishes(
        order.id(),
        finished(seen.keySet(), steps),
        MarkDishes.Effect.READY,
        ActorRole.RESTAURANT,
        nowMillis);
  }

  /** Whether the command READY says enough, which stands for the dishes that were placed. */
  public static boolean isPlain(Order order) {
    return order.cooking() == null && order.placedLineCount() == order.lines().size();
  }

  /** Never null. */
  public static Cooking of(Order order) {
    return order.cooking() == null ? UNMARKED : order.cooking();
  }

  public static boolean isDone(int step) {
    return step >= DONE && step % 2 == 0;
  }

  public static String nameOfPlaced(int place) {
    return Integer.toString(place);
  }

  /**
   * @param place among the lines of the amendment
   */
  public static String nameOfAdded(String amendmentId, int place) {
    return amendmentId + ":" + place;
  }

  public static String nameOfPart(String nameOfDeal, int place) {
    return nameOfDeal + "." + place;
  }

  private static Map<String, Integer> marksOf(
      OrderEvent event, OrderContents contents, List<OrderEvent> all) {
    if (event instanceof MarkDishes mark) {
      return mark.steps();
    }
    return event.target() == OrderStatus.READY
        ? finished(dishesIn(contents, OldAmendments.idsIn(all)::contains).keySet(), Map.of())
        : Map.of();
  }

  private static SortedMap<String, Integer> finished(
      Collection<String> dishes, Map<String, Integer> steps) {
    SortedMap<String, Integer> done = new TreeMap<>();
    for (String dish : dishes) {
      int step = steps.getOrDefault(dish, 0);
      done.put(dish, Math.max(DONE, step + step % 2));
    }
    return done;
  }

  /** The placed dishes and those of the chosen amendments, each with whether it is left. */
  private static SortedMap<String, Boolean> dishesIn(
      OrderContents contents, Predicate<String> isChosen) {
    SortedMap<String, Boolean> isLeft = new TreeMap<>();
    int placedLines = contents.placedLineCount();
    for (int place = 0; place < placedLines; place++) {
      add(nameOfPlaced(place), contents.lines().get(place), isLeft);
    }
    for (Amendment amendment : contents.amendments()) {
      for (int i = 0; i < amendment.lines().size() && isChosen.test(amendment.id()); i++) {
        add(nameOfAdded(amendment.id(), i), contents.lines().get(amendment.lines().get(i)), isLeft);
      }
    }
    return isLeft;
  }

  private static void add(String name, QuotedLine line, Map<String, Boolean> isLeft) {
    isLeft.put(name, line.quantity() > 0);
    for (int i = 0; i < line.parts().size(); i++) {
      isLeft.put(nameOfPart(name, i), line.quantity() > 0 && line.parts().get(i).removed() == null);
    }
  }
}
