package grapevine.simulator.scenario;

import grapevine.common.Json;
import grapevine.common.upkeep.DateGuard;
import grapevine.common.upkeep.Now;
import grapevine.ordering.Operation;
import grapevine.ordering.cluster.ErasureProgress;
import grapevine.ordering.erasure.AdvanceErasure;
import grapevine.ordering.erasure.EraseRows;
import grapevine.ordering.erasure.Eraser;
import grapevine.ordering.erasure.Erasure;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.protocol.MemberId;
import grapevine.protocol.ReplicaCall;
import grapevine.protocol.Update;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Runs the erasures of a scenario. The real {@link Eraser} of a replica manager runs only when a
 * scenario command says so, and acts as if its member were ranked first.
 */
final class ScenarioErasures {
  private static final int DEADLINE_TICKS = 50;
  private static final int ROUNDS = 12;

  private final ScenarioCluster cluster;
  private final ScenarioOrders orders;
  private final ScenarioClients clients;
  private final Consumer<String> output;
  // Only accessed by key. A new process has a new eraser.
  private final Map<ReplicaProcess, Eraser> erasers = new LinkedHashMap<>();

  private final Map<String, DateGuard> guards = new TreeMap<>();
  private final Map<String, Duration> clockJumps = new TreeMap<>();

  ScenarioErasures(
      ScenarioCluster cluster,
      ScenarioOrders orders,
      ScenarioClients clients,
      Consumer<String> output) {
    this.cluster = cluster;
    this.orders = orders;
    this.clients = clients;
    this.output = output;
  }

  /** Purges if that is due and the log is empty. Then proposes a step, if there is one. */
  void look(String name, long minute) {
    ReplicaProcess process = cluster.process(name);
    MemberId me = process.report().member();
    Eraser eraser = erasers.computeIfAbsent(process, any -> new Eraser(me));
    OptionalLong due = process.read(state -> eraser.toPurge(state, List.of(me)));
    if (due.isPresent() && process.report().logLength() == 0) {
      output.accept(name + ": purges its files");
      eraser.purged(due.getAsLong());
    }
    process
        .read(state -> eraser.look(state, List.of(me), guardOf(name).read(clockOf(name, minute))))
        .ifPresent(step -> propose(name, step));
  }

  /**
   * All look in turn, with gossip between, until one has reached a stage or nothing is left to do.
   */
  void work(Erasure.Stage until, Runnable gossip) {
    for (int round = 0; round < ROUNDS; round++) {
      for (String name : cluster.running()) {
        if (cluster.running().stream()
            .flatMap(any -> erasureAt(any).stream())
            .anyMatch(erasure -> erasure.stage() == until)) {
          return;
        }
        look(name, 0);
        cluster.deliverAll();
      }
      gossip.run();
    }
  }

  /** Prints how far the erasure is there, and whose orders the rows are. */
  void show(String name) {
    Erasure erasure =
        erasureAt(name)
            .orElseThrow(() -> new IllegalArgumentException(name + " knows of no erasure"));
    ReplicaProcess process = cluster.process(name);
    List<MemberId> missing =
        process.read(state -> erasure.missing(ErasureProgress.in(state::fact), state.members()));

    String waits = missing.isEmpty() ? "" : ", missing " + ScenarioOutputFormatter.plain(missing);
    output.accept(name + ": " + erasure.stage() + waits + "; " + ordersAt(name));
  }

  /** Sets the machines' clocks to so many days after the start. No running time passes. */
  void setClocks(List<String> names, long day) {
    names.forEach(name -> clockJumps.put(name, Duration.ofDays(day)));
  }

  /** An operator says which day it is. */
  void confirmDate(List<String> names, long day) {
    LocalDate start =
        LocalDate.ofInstant(Instant.ofEpochMilli(ScenarioOrders.millisAt(0)), ZoneOffset.UTC);
    for (String name : names) {
      if (!guardOf(name).confirm(start.plusDays(day), clockOf(name, 0))) {
        output.accept(name + ": its clock shows another day");
      }
    }
  }

  /** Prints whether a machine trusts its clock, and whose orders the rows are. */
  void showDate(String name) {
    boolean isDoubted = guardOf(name).read(clockOf(name, 0)).isDoubted();
    output.accept(
        name + ": " + (isDoubted ? "doubts" : "trusts") + " its clock; " + ordersAt(name));
  }

  private DateGuard guardOf(String name) {
    return guards.computeIfAbsent(
        name, any -> new DateGuard(new DateGuard.Saved(ScenarioOrders.millisAt(0), 0), 0));
  }

  private Now clockOf(String name, long minute) {
    return new Now(
        ScenarioOrders.millisAt(minute) + clockJumps.getOrDefault(name, Duration.ZERO).toMillis(),
        0);
  }

  private String ordersAt(String name) {
    String rows =
        cluster.process(name).rows().stream()
            .flatMap(row -> row.as(PlaceOrder.class).stream())
            .map(it -> it.lines().get(0).name() + " " + it.totalPence() + "p of " + it.customerId())
            .sorted()
            .collect(Collectors.joining(", "));
    return rows.isEmpty() ? "no orders" : rows;
  }

  private Optional<Erasure> erasureAt(String name) {
    return cluster
        .process(name)
        .read(state -> state.fact(Erasure.key(ScenarioOrders.ERASURE), Erasure.class));
  }

  private void propose(String name, Update step) {
    Operation operation = Json.readOwn(step.operation().bytes(), Operation.class);
    String key = operation instanceof EraseRows ? "erase-rows" : "confirmation-of-" + name;
    orders.name(step.callId(), operation instanceof AdvanceErasure ? "next-stage" : key);
    long call = clients.call("eraser", Optional.empty(), Optional.of(step.callId()));
    cluster.call(name, new ReplicaCall.ForcedCall(call, step, DEADLINE_TICKS));
  }
}
