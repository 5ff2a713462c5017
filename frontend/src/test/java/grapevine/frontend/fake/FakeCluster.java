package grapevine.frontend.fake;

import grapevine.common.Hash128;
import grapevine.common.HostPort;
import grapevine.common.Json;
import grapevine.common.link.LinkCounters;
import grapevine.common.link.LinkMessage;
import grapevine.common.port.HeldPort;
import grapevine.common.region.Region;
import grapevine.common.release.ClusterFeatureLevel;
import grapevine.common.release.FeatureLevel;
import grapevine.common.release.ProcessRelease;
import grapevine.common.tls.ClusterTls;
import grapevine.frontend.cluster.ClusterView;
import grapevine.frontend.cluster.PhotoStore;
import grapevine.frontend.cluster.ReplicaHttpClient;
import grapevine.frontend.cluster.ReplicaLinks;
import grapevine.frontend.password.Argon2id;
import grapevine.ordering.Answer;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.Operation;
import grapevine.ordering.OperationKind;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.CreateAccount;
import grapevine.ordering.accounts.EndSession;
import grapevine.ordering.accounts.PasswordHash;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.Session;
import grapevine.ordering.accounts.SetRestaurantOwner;
import grapevine.ordering.accounts.UniqueName;
import grapevine.ordering.accounts.Viewer;
import grapevine.ordering.cluster.ChangeSettings;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import grapevine.ordering.deliveries.ClaimDelivery;
import grapevine.ordering.messages.MarkRead;
import grapevine.ordering.messages.PostMessage;
import grapevine.ordering.messages.PostNotice;
import grapevine.ordering.orders.ActorRole;
import grapevine.ordering.orders.OrderCommand;
import grapevine.ordering.orders.OrderCommandKind;
import grapevine.ordering.orders.OrderQuery;
import grapevine.ordering.orders.OrderStatus;
import grapevine.ordering.orders.OrderTransition;
import grapevine.ordering.outbox.ActionPerformer;
import grapevine.ordering.outbox.ActionPerformers;
import grapevine.ordering.outbox.OutboxSettings;
import grapevine.ordering.outbox.Task;
import grapevine.ordering.places.Attribution;
import grapevine.ordering.places.OpenDataFetchUpdate;
import grapevine.ordering.places.Postcode;
import grapevine.ordering.restaurants.BuiltInCatalogueSearch;
import grapevine.ordering.restaurants.RestaurantEdit;
import grapevine.ordering.reviews.WriteReview;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.ordering.state.OperationRow;
import grapevine.protocol.CallId;
import grapevine.protocol.CallOutcome;
import grapevine.protocol.LogRecord;
import grapevine.protocol.ReplicaReply;
import grapevine.protocol.ReplicaStatus;
import grapevine.protocol.Update;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Links in memory to fake replica managers. Every message arrives at once. */
public final class FakeCluster implements ReplicaLinks {
  public static final String RESTAURANT = SmallCatalogue.RESTAURANT;
  public static final String ITEM = SmallCatalogue.ITEM;

  /** Of the accounts that {@link #signUp} creates. */
  public static final String PASSWORD = "correct horse";

  private static final int STEPS_MAX = 10_000;
  private static final HeldPort UNUSED_PORT = new HeldPort();

  /** The URL of a replica manager that does not answer HTTP. */
  public static final String NOWHERE = "http://" + UNUSED_PORT.address();

  private static final PasswordHash HASH = hashOf(PASSWORD);

  /** The way of a delivery from the kitchen to the door. */
  private static final List<OrderTransition> DELIVERY =
      List.of(
          OrderTransition.RESTAURANT_ACCEPTS,
          OrderTransition.KITCHEN_STARTS,
          OrderTransition.KITCHEN_IS_DONE,
          OrderTransition.COURIER_PICKS_UP,
          OrderTransition.COURIER_DELIVERS);

  /** One for all tests, because each client keeps its thread until it is collected. */
  private static final ReplicaHttpClient HTTP =
      new ReplicaHttpClient(ClusterTls.plain(RunningFrontEnd.KEY), limit -> Duration.ofMinutes(1));

  private final SharedState state = new SharedState();
  private final LongSupplier nowMillis;
  private final Map<String, FakeReplica> replicas = new TreeMap<>();
  private final Map<String, String> urls = new ConcurrentHashMap<>();
  private volatile List<LinkMessage.FrontEndReport> otherFrontEnds = List.of();
  private final FakePhotos photos = new FakePhotos();
  private volatile ClusterFeatureLevel level = new ClusterFeatureLevel(FeatureLevel.KNOWN);
  private volatile Listener listener;
  private volatile boolean isWatched;
  private final Map<Long, Runnable> standbys = new ConcurrentSkipListMap<>();
  private volatile boolean holdsStandbys;
  private volatile boolean losesCalls;
  private volatile boolean hasLeftCallOpen;
  private boolean isDemo = true;

  private final Set<String> silent = ConcurrentHashMap.newKeySet();
  private final Set<Long> unansweredCalls = ConcurrentHashMap.newKeySet();
  private final Semaphore newUnansweredCalls = new Semaphore(0);
  private volatile boolean answersCalls = true;

  public FakeCluster(List<String> names, LongSupplier nowMillis) {
    this.nowMillis = nowMillis;
    names.forEach(name -> replicas.put(name, new FakeReplica(name, state)));
    level.learn(FeatureLevel.KNOWN);
  }

  /** At the lowest cost, since a hash names its own. */
  public static PasswordHash hashOf(String text) {
    byte[] salt = new byte[16];
    byte[] password = text.getBytes(StandardCharsets.UTF_8);
    byte[] hash = Argon2id.IN_JAVA.hash(password, salt, new Argon2id.Cost(8, 1, 1, 32));
    Base64.Encoder base64 = Base64.getEncoder().withoutPadding();
    return new PasswordHash(
        "$argon2id$v=19$m=8,t=1,p=1$"
            + base64.encodeToString(salt)
            + "$"
            + base64.encodeToString(hash));
  }

  /** Tests that need the HTTP port of a replica manager have a plain server in its place. */
  @Override
  public PhotoStore newPhotoStore(Supplier<CompletableFuture<ClusterView>> view) {
    return photos;
  }

  public FakePhotos photos() {
    return photos;
  }

  @Override
  public ReplicaHttpClient newPort() {
    return HTTP;
  }

  @Override
  public void start(Listener newListener) {
    listener = newListener;
    replicas.forEach(
        (name, replica) -> {
          listener.opened(name);
          listener.received(name, List.of(replica.status(status(), otherFrontEnds)));
        });
  }

  @Override
  public void send(String name, List<LinkMessage> messages) {
    if (losesCalls || holdsStandbys || silent.contains(name)) {
      hasLeftCallOpen = true;
    }
    messages.stream()
        .filter(message -> !(losesCalls && message instanceof LinkMessage.Call))
        .forEach(message -> send(name, message));
  }

  private void send(String name, LinkMessage message) {
    if (silent.contains(name)) {
      return;
    }
    FakeReplica replica = replicas.get(name);
    if (message instanceof LinkMessage.Call call && !answersCalls) {
      hasLeftCallOpen = true;
      if (unansweredCalls.add(call.call().call())) {
        newUnansweredCalls.release();
      }
    } else if (message instanceof LinkMessage.Call call) {
      ReplicaReply reply = replica.answer(call.call());
      if (reply == null || reply.outcome() != CallOutcome.DONE) {
        hasLeftCallOpen = true;
      }
      if (reply != null) {
        listener.received(name, List.of(new LinkMessage.Reply(reply)));
      }
    } else if (message instanceof LinkMessage.Standby standby) {
      standbys.put(standby.query().call(), () -> send(name, new LinkMessage.Call(standby.query())));
      if (!holdsStandbys) {
        releaseStandbys();
      }
    } else if (message instanceof LinkMessage.Cancel cancel) {
      standbys.remove(cancel.call());
    } else if (message instanceof LinkMessage.FrontEndReport) {
      listener.received(name, List.of(replica.status(status(), otherFrontEnds)));
    } else if (message instanceof LinkMessage.Watch watch) {
      isWatched = watch.isOn();
    }
  }

  /** Whether a call may have got no result, so that the front end waits for its timers. */
  boolean hasLeftCallOpen() {
    return hasLeftCallOpen;
  }

  /** From now on the second copies of queries wait for {@link #releaseStandbys}. */
  public void holdStandbys() {
    holdsStandbys = true;
  }

  /** Answers the second copies that were not cancelled. Returns their number. */
  public int releaseStandbys() {
    List<Runnable> due = List.copyOf(standbys.values());
    standbys.clear();
    due.forEach(Runnable::run);
    return due.size();
  }

  /** From now on no call is answered. Each gives one permit, however many copies of it come. */
  public Semaphore stopAnswering() {
    answersCalls = false;
    return newUnansweredCalls;
  }

  /** As if whoever gets the first copy of a call were paused. */
  public void loseFirstCopies() {
    losesCalls = true;
  }

  /** Whether the front end asks for messages about changes. */
  public boolean isWatched() {
    return isWatched;
  }

  /** From now on all changes are reported as they happen, as real replica managers do. */
  public void reportAllChanges() {
    state.observe(this::reportChanges);
  }

  /** Lets one replica manager report these changes. */
  public void reportChanges(List<Long> keys) {
    listener.received("rm1", List.of(new LinkMessage.Changes(keys, state.executed())));
  }

  @Override
  public void follow(Map<String, HostPort> members) {}

  @Override
  public void replaceAlias(String alias, String name) {}

  @Override
  public String url(String name) {
    return replicas.containsKey(name) ? urls.getOrDefault(name, NOWHERE) : "";
  }

  /** Sets the URL at which a replica manager answers HTTP. By default, none does. */
  public void serve(String name, String url) {
    urls.put(name, url);
  }

  @Override
  public boolean usesStandbys() {
    // A cancel sets a timer just before the answer leaves. Whether a waiting client then lets time
    // pass would be a matter of chance, so only the tests of standbys get them.
    return holdsStandbys || losesCalls;
  }

  /** As if some process still ran the release of this level. */
  public void hasLevel(int agreed) {
    level = new ClusterFeatureLevel(FeatureLevel.KNOWN);
    level.learn(agreed);
    state.hasLevel(agreed);
  }

  /** As if all processes ran this release, but had not agreed on its level yet. */
  public void levelIsAboutToRise() {
    level = new ClusterFeatureLevel(FeatureLevel.KNOWN);
    replicas.keySet().forEach(name -> tellRelease(name, FeatureLevel.NONE));
  }

  /** As if all processes ran this release, and this machine kept the level down for so long. */
  public void isOnWaitingDay(Duration left) {
    hasLevel(FeatureLevel.FLOOR);
    level.holdAt(FeatureLevel.FLOOR, left);
    replicas.keySet().forEach(name -> tellRelease(name, FeatureLevel.FLOOR));
  }

  @Override
  public Optional<Duration> heldBelow(int wanted) {
    return level.heldBelow(wanted);
  }

  /** Lets a replica manager report its release, and the level that the cluster has agreed on. */
  public void tellRelease(String name, int agreed) {
    ProcessRelease release = new ProcessRelease(name, "test", FeatureLevel.KNOWN);
    listener.received(name, List.of(new LinkMessage.Releases(release, agreed, List.of())));
  }

  /** The highest level of this release, unless a test changes it. */
  @Override
  public ClusterFeatureLevel level() {
    return level;
  }

  @Override
  public LinkCounters counters() {
    return new LinkCounters();
  }

  @Override
  public void close() {}

  public void cutOff() {
    replicas.keySet().forEach(listener::closed);
  }

  public void cutOff(String... names) {
    List.of(names).forEach(listener::closed);
  }

  /** Unlike {@link #cutOff}, they do not answer the front end's next report either. */
  public void silence(String... names) {
    silent.addAll(List.of(names));
    cutOff(names);
  }

  public void refuseWith(CallOutcome outcome) {
    forEach(replica -> replica.refuseWith(outcome));
  }

  public void loseMajority() {
    forEach(FakeReplica::loseMajority);
  }

  public void leaveDecisionsOpen() {
    forEach(FakeReplica::leaveDecisionsOpen);
  }

  public void regainMajority() {
    forEach(FakeReplica::regainMajority);
  }

  public void refuseQueries() {
    forEach(FakeReplica::refuseQueries);
  }

  public void loseAcknowledgements() {
    forEach(FakeReplica::loseAcknowledgements);
  }

  public void knowEverything() {
    forEach(FakeReplica::knowEverything);
  }

  /** As if the cluster was restored from a backup that lacks everything clients have seen. */
  public void restore() {
    forEach(FakeReplica::restore);
    reportStatus();
  }

  public void diverge(String name) {
    replicas.get(name).diverge();
    reportStatus();
  }

  public void hearFrontEnd(LinkMessage.FrontEndReport report) {
    otherFrontEnds = List.of(report);
    reportStatus();
  }

  /** Changes the price of the dish, as the restaurant's owner would. */
  public void setPrice(long pence) {
    state.make(
        new RestaurantEdit.EditDish(
            RESTAURANT, ITEM, SmallCatalogue.dishFor(pence), nowMillis.getAsLong()));
  }

  /** Installs a release in which the dish has no choices. */
  public void removeChoices() {
    state.install(SmallCatalogue.WITHOUT_CHOICES);
  }

  /** Closes the restaurant for a day. */
  public void stopServing() {
    long now = nowMillis.getAsLong();
    state.make(new RestaurantEdit.SetPause(RESTAURANT, now + TimeUnit.DAYS.toMillis(1), now));
  }

  /**
   * Gives the commands that take a delivery from its present status to this one. No query sees it
   * in between.
   */
  public void move(String orderId, OrderStatus status) {
    synchronized (state) {
      moveAtOnce(orderId, status);
    }
  }

  private void moveAtOnce(String orderId, OrderStatus status) {
    Viewer operator = new Viewer("operator", "operator", Role.OPERATOR);
    OrderQuery.FoundOrder order =
        (OrderQuery.FoundOrder) state.answer(new OrderQuery.GetOrder(orderId, operator));
    OrderStatus reached = order.exactStatus();
    for (OrderTransition move : DELIVERY) {
      if (move.from().contains(reached) && move.to().compareTo(status) <= 0) {
        state.make(
            new OrderCommand(
                orderId,
                order.customerId(),
                move.actor(),
                move.command(),
                null,
                nowMillis.getAsLong()));
        reached = move.to();
      }
    }
    if (reached != status) {
      throw new IllegalArgumentException("a delivery that is " + reached + " cannot be " + status);
    }
  }

  /** The same, but replica managers hear of it only after a query. */
  public void moveSoon(String orderId, OrderStatus status) {
    state.hear(() -> move(orderId, status), 1);
  }

  /** Ends an order that nobody has answered, as a replica manager would. */
  public void expire(String orderId, String customerId) {
    state.make(
        new OrderCommand(
            orderId,
            customerId,
            ActorRole.SYSTEM,
            OrderCommandKind.EXPIRE,
            null,
            nowMillis.getAsLong()));
  }

  /** Rejects an order, which gives back what it took just before the next forced update. */
  public void giveBackBeforeNextDecision(String orderId) {
    state.beforeNextDecision(
        () -> {
          var order =
              (OrderQuery.FoundOrder)
                  state.answer(
                      new OrderQuery.GetOrder(
                          orderId, new Viewer("operator", "operator", Role.OPERATOR)));
          state.make(
              new OrderCommand(
                  orderId,
                  order.customerId(),
                  ActorRole.RESTAURANT,
                  OrderCommandKind.REJECT,
                  "Too busy",
                  nowMillis.getAsLong()));
          var found =
              (OrderQuery.FoundAdjustment) state.answer(new OrderQuery.GetAdjustment(orderId));
          force(found.adjustment());
        });
  }

  /** Ends a session as if at another front end. */
  public void endSession(Session session) {
    Hash128 callId = Session.endCallId(session.id());
    state.make(
        new CallId(callId.high(), callId.low()),
        new EndSession(session.id(), session.accountId(), nowMillis.getAsLong()));
  }

  /** Creates the session's account, unless it exists. */
  public void signUp(Session session) {
    UniqueName name = UniqueName.parse(session.name()).orElseThrow();
    force(
        new CreateAccount(
            session.accountId(),
            name.shown(),
            name.key(),
            session.role(),
            HASH,
            session.customerId(),
            nowMillis.getAsLong()));
  }

  /** Makes an existing account the restaurant's owner. */
  public void give(String restaurantId, String accountId) {
    force(new SetRestaurantOwner(restaurantId, accountId));
  }

  /** Lets a courier claim a delivery. */
  public void claim(String orderId, String accountId) {
    force(new ClaimDelivery(orderId, accountId));
  }

  /** Continues as a cluster that runs with --no-demo: it has no restaurants. */
  public void dropDemo() {
    isDemo = false;
    state.install(BuiltInCatalogueSearch.of(false));
  }

  /** Agrees on the highest level as a cluster does that has no data yet. */
  public void beginEmpty() {
    force(RaiseFeatureLevel.ofNewCluster(FeatureLevel.KNOWN, isDemo));
  }

  /** Continues as a new cluster without the demo in this region. Call it before any request. */
  public void beginIn(Region region) {
    dropDemo();
    beginEmpty();
    force(ChangeSettings.ofRegion(region));
  }

  /** Makes a causal update with a call id that others know. */
  public void make(CallId callId, Operation operation) {
    state.make(callId, operation);
  }

  /** Makes a causal update as if it came from another front end. */
  public void make(Operation operation) {
    state.make(operation);
  }

  /** Runs this just before the next forced update is decided, as if it had come in between. */
  public void beforeNextDecision(Runnable first) {
    state.beforeNextDecision(first);
  }

  /** Lets the replica managers agree on the highest level, as after an upgrade. */
  public void raiseLevel() {
    force(new RaiseFeatureLevel(FeatureLevel.KNOWN));
  }

  /** Decides a forced update as if it came from another front end. It must succeed. */
  public void force(Operation operation) {
    ForcedResult result = Json.read(state.force(operation).result().bytes(), ForcedResult.class);
    if (!(result instanceof ForcedResult.Done)) {
      throw new IllegalStateException(operation + " was refused: " + result);
    }
  }

  /** Takes all steps of erasures that are due now. */
  public void erase() {
    for (int steps = 0; state.erase(nowMillis.getAsLong()); steps++) {
      if (steps == STEPS_MAX) {
        throw new AssertionError("the eraser does not come to rest");
      }
    }
  }

  /** All rows of the state. */
  public List<OperationRow> rows() {
    return state.rows();
  }

  /** All executed records, in sequence. */
  public List<LogRecord> log() {
    return state.log();
  }

  /** Executes a causal record as if gossip had brought it. */
  public void execute(LogRecord record) {
    state.execute(record);
  }

  /** Decides a forced update, which may be refused. */
  public void decide(Update update) {
    state.decide(update);
  }

  public CommittedStateSource states() {
    return state;
  }

  /** An outbox with these performers. It works only when the test runs it. */
  public FakeOutbox outbox(Map<Task.Kind, ActionPerformer> performers) {
    return outbox(performers, FakeOutbox.AT_ONCE);
  }

  public FakeOutbox outbox(Map<Task.Kind, ActionPerformer> performers, OutboxSettings settings) {
    return new FakeOutbox(state, new ActionPerformers(performers), nowMillis, settings);
  }

  /** Connects a provider that knows only this postcode, and takes some time to tell it. */
  public void askProvider(String postcode) {
    state.askProvider(
        new OpenDataFetchUpdate.PostcodeResolved(
            new Postcode(postcode),
            true,
            60.155,
            -1.145,
            false,
            Attribution.POSTCODES_IO.source(),
            List.of(),
            nowMillis.getAsLong()));
  }

  /** The number of notices, messages, read marks and reviews. */
  public int talkCount() {
    return state.count(Set.of(PostNotice.KIND, PostMessage.KIND, MarkRead.KIND, WriteReview.KIND));
  }

  public int orderCount() {
    return state.count(Set.of(OperationKind.ORDER));
  }

  public void reportFullDisk(String name) {
    listener.received(name, List.of(new LinkMessage.DiskFull()));
  }

  public void reportBacklog(int millis) {
    listener.received(
        replicas.keySet().iterator().next(), List.of(new LinkMessage.Backlog(millis)));
  }

  /** Lets all replica managers send their status, as real ones do regularly. */
  public void reportStatus() {
    replicas.forEach(
        (name, replica) ->
            listener.received(name, List.of(replica.status(status(), otherFrontEnds))));
  }

  /** Replica managers take no calls below the floor. */
  private ReplicaStatus status() {
    return level.agreed() < FeatureLevel.FLOOR ? ReplicaStatus.OFFLINE : ReplicaStatus.ACTIVE;
  }

  private void forEach(Consumer<FakeReplica> action) {
    replicas.values().forEach(action);
  }

  /** For queries that no route asks. */
  public Answer answer(Query<?> query) {
    return state.answer(query);
  }
}
