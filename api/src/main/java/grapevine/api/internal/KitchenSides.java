package grapevine.api.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.stream.Stream;
import okhttp3.HttpUrl;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Joins what a kitchen sees on all sides of a network partition. Each side takes orders, so while
 * the client's own front end cannot hear all members, this follows the other front ends too.
 * Thread-safe; the watchers are called one at a time.
 */
@NullMarked
final class KitchenSides implements AutoCloseable {
  private static final long DOUBT_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final long LOST_NANOS = TimeUnit.SECONDS.toNanos(4);

  /** After a partition, the client's own side needs a moment to get the others' orders. */
  private static final long HEALING_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final long POLL_SECONDS = 15;
  private static final int OTHERS_MAX = 6;

  /** When the sides differ, the cluster keeps the later of these. */
  private static final List<String> STEPS =
      List.of("PLACED", "ACCEPTED", "PREPARING", "READY", "OUT_FOR_DELIVERY");

  static final Comparator<JsonNode> PROGRESS =
      Comparator.comparingInt(KitchenSides::rankOf)
          .thenComparingInt(order -> order.path("events").size());

  private final FrontEndFailover frontEnds;
  private final Call poll;
  private final List<WatchTarget> lists;
  private final Consumer<Boolean> onComplete;
  private final Side own;
  private final Map<HttpUrl, Side> others = Collections.synchronizedMap(new LinkedHashMap<>());
  private final ScheduledExecutorService timer =
      new ScheduledThreadPoolExecutor(
          3, LiveStream::daemon, new ThreadPoolExecutor.DiscardPolicy());

  // Calls that are routed read this, and must not wait for a watcher.
  private volatile List<Side> up = List.of();
  private volatile Consumer<RuntimeException> onFailure = reason -> {};

  /** The front ends that the own side lists, and that may get the session. */
  private volatile List<HttpUrl> checkedOthers = List.of();

  private long incompleteNanos;
  private boolean wasComplete = true;
  private volatile boolean isClosed;

  /** What one stream shows. */
  private final class Side {
    private final FrontEndFailover client;
    private final Map<String, JsonNode> pages = new ConcurrentHashMap<>();
    private volatile @Nullable LiveStream stream;

    /** Null before the first. */
    private volatile @Nullable JsonNode report;

    private long reportedNanos;

    Side(FrontEndFailover client) {
      this.client = client;
    }

    boolean isSilentFor(long nanos) {
      return report != null && System.nanoTime() - reportedNanos > nanos;
    }

    Stream<String> members(String field) {
      JsonNode newest = report;
      return newest == null ? Stream.of() : newest.path(field).valueStream().map(JsonNode::asText);
    }

    boolean has(String orderId) {
      return pages.values().stream()
          .flatMap(page -> page.path("items").valueStream())
          .anyMatch(order -> order.path("id").asText().equals(orderId));
    }

    LiveStream follow(Consumer<Boolean> onConnection, Consumer<RuntimeException> onEnd) {
      List<WatchTarget> watches = new ArrayList<>();
      for (WatchTarget list : lists) {
        watches.add(new WatchTarget(list.name(), page -> listed(this, list, page)));
      }
      return client.watch(watches, event -> reported(this, event), onConnection, onEnd);
    }
  }

  /**
   * @param lists the open orders, and perhaps those for later
   * @param onComplete gets false when orders may be missing, and true when that ends
   */
  KitchenSides(
      FrontEndFailover frontEnds,
      String restaurantId,
      List<WatchTarget> lists,
      Consumer<Boolean> onComplete) {
    this.frontEnds = frontEnds;
    this.poll = Call.get("/v1/restaurants/" + Call.segment(restaurantId) + "/orders?limit=1");
    this.lists = List.copyOf(lists);
    this.onComplete = onComplete;
    this.own = new Side(frontEnds);
  }

  /** Returns the client's own stream. Close this object when that one ends. */
  synchronized LiveStream start(Consumer<Boolean> onConnection, Consumer<RuntimeException> onEnd) {
    LiveStream stream = own.follow(isConnected -> tell(onConnection, isConnected), onEnd);
    onFailure =
        reason -> {
          stream.close();
          onEnd.accept(reason);
        };
    var unused = timer.scheduleWithFixedDelay(this::check, 500, 500, TimeUnit.MILLISECONDS);
    unused = timer.scheduleWithFixedDelay(this::checkListedAddresses, 1, 1, TimeUnit.SECONDS);
    unused = timer.scheduleWithFixedDelay(this::poll, POLL_SECONDS, POLL_SECONDS, TimeUnit.SECONDS);
    return stream;
  }

  /** The clients for the sides that have this order, the client's own first. */
  List<FrontEndFailover> sidesWith(String orderId) {
    return up.stream().filter(side -> side.has(orderId)).map(side -> side.client).toList();
  }

  /** Does not wait for a watcher that is running. */
  @Override
  public void close() {
    isClosed = true;
    timer.shutdownNow();
    closeOthers();
  }

  private synchronized void tell(Consumer<Boolean> watcher, boolean news) {
    watcher.accept(news);
  }

  private synchronized void listed(Side side, WatchTarget list, JsonNode page) {
    side.pages.put(list.name(), page);
    if (!look()) {
      show(list);
    }
  }

  private synchronized void reported(Side side, JsonNode event) {
    side.report = event;
    side.reportedNanos = System.nanoTime();
    look();
  }

  private synchronized void check() {
    try {
      look();
    } catch (RuntimeException ofWatcher) {
      onFailure.accept(ofWatcher);
    }
  }

  /** Returns whether the sides have changed, so that it has shown all lists. */
  private boolean look() {
    if (isClosed) {
      return true;
    }
    JsonNode report = own.report;
    if (report != null && (own.isSilentFor(DOUBT_NANOS) || !report.path("complete").asBoolean())) {
      incompleteNanos = System.nanoTime();
      followOthers(report);
    } else if (System.nanoTime() - incompleteNanos > HEALING_NANOS) {
      closeOthers();
    }
    List<Side> before = shown();
    up = all().filter(side -> !side.pages.isEmpty() && !side.isSilentFor(LOST_NANOS)).toList();
    if (!own.pages.isEmpty() && wasComplete != isComplete()) {
      wasComplete = !wasComplete;
      onComplete.accept(wasComplete);
    }
    boolean isChanged = !shown().equals(before);
    if (isChanged) {
      lists.forEach(this::show);
    }
    return isChanged;
  }

  private Stream<Side> all() {
    return Stream.concat(Stream.of(own), List.copyOf(others.values()).stream());
  }

  private List<Side> shown() {
    return up.isEmpty() ? List.of(own) : up;
  }

  private boolean isComplete() {
    Set<String> heard = new TreeSet<>();
    up.stream()
        .filter(side -> side.report != null && !side.report.path("behind").asBoolean())
        .forEach(side -> side.members("heard").forEach(heard::add));
    return !up.isEmpty()
        && up.stream()
            .flatMap(side -> Stream.concat(side.members("heard"), side.members("unheard")))
            .allMatch(heard::contains);
  }

  private void followOthers(JsonNode report) {
    HttpUrl watched =
        own.isSilentFor(DOUBT_NANOS) ? null : HttpUrl.parse(report.path("frontEnd").asText());
    // Behind a shared name, the list is usable only where a certificate proves who answers.
    Stream<HttpUrl> certified =
        ListedAddresses.parse(own.members("otherFrontEnds")).stream()
            .filter(url -> url.isHttps() && !ListedAddresses.isLoopback(url));
    Stream<HttpUrl> named = Stream.concat(certified, checkedOthers.stream());
    for (HttpUrl url : Stream.concat(frontEnds.urls().stream(), named).toList()) {
      if (!url.equals(watched) && !others.containsKey(url) && others.size() < OTHERS_MAX) {
        Side side = new Side(frontEnds.pinnedTo(url));
        others.put(url, side);
        side.stream = side.follow(any -> {}, this::sideEnded);
      }
    }
    if (isClosed) {
      closeOthers();
    }
  }

  /** Calls front ends, so it runs without the lock that the watchers need. */
  private void checkListedAddresses() {
    List<HttpUrl> known = frontEnds.urls();
    JsonNode report = own.report;
    HttpUrl watched = report == null ? null : HttpUrl.parse(report.path("frontEnd").asText());
    if (watched == null || !known.contains(watched)) {
      checkedOthers = List.of();
      return;
    }
    List<HttpUrl> listed =
        ListedAddresses.parse(
            Stream.concat(Stream.of(watched.toString()), own.members("otherFrontEnds")));
    List<HttpUrl> trusted = Stream.concat(known.stream(), checkedOthers.stream()).toList();
    checkedOthers = ListedAddresses.checked(watched, listed, trusted).toList();
  }

  /** The client's own stream reports a refusal, such as for a session that has ended. */
  private void sideEnded(RuntimeException reason) {
    if (!(reason instanceof RequestFailed)) {
      onFailure.accept(reason);
    }
  }

  private void closeOthers() {
    for (Side side : List.copyOf(others.values())) {
      Optional.ofNullable(side.stream).ifPresent(LiveStream::close);
      side.client.close();
    }
    others.clear();
  }

  private void show(WatchTarget list) {
    List<JsonNode> pages =
        shown().stream().map(side -> side.pages.get(list.name())).filter(Objects::nonNull).toList();
    if (!pages.isEmpty()) {
      list.watcher().accept(pages.size() == 1 ? pages.get(0) : joined(pages, list));
    }
  }

  /** A reopened order has the status PREPARING, but is newer than the ready one. */
  private static int rankOf(JsonNode order) {
    boolean isReopened = order.at("/cooking/reopened").asBoolean();
    return STEPS.indexOf(isReopened ? "READY" : order.path("status").asText());
  }

  /** Each order once, in its most advanced version, in the order that the list promises. */
  private JsonNode joined(List<JsonNode> pages, WatchTarget list) {
    Map<String, JsonNode> byId = new LinkedHashMap<>();
    for (JsonNode page : pages) {
      for (JsonNode order : page.path("items")) {
        byId.merge(order.path("id").asText(), order, BinaryOperator.maxBy(PROGRESS));
      }
    }
    Comparator<JsonNode> sequence =
        list.equals(lists.get(0))
            ? Comparator.comparing((JsonNode order) -> order.path("placedAt").asText()).reversed()
            : Comparator.comparing((JsonNode order) -> order.path("wantedAt").asText());
    ObjectNode page = JsonNodeFactory.instance.objectNode();
    page.putArray("items").addAll(byId.values().stream().sorted(sequence).toList());
    return page.put("more", pages.stream().anyMatch(WatchTarget::isCut));
  }

  /**
   * A server cannot tell for many minutes that a device was switched off, so this shows it that the
   * kitchen is still here.
   */
  private void poll() {
    for (Side side : up) {
      if (side.report != null) {
        side.client.askQuietly(poll);
      }
    }
  }
}
