package grapevine.simulator.scenario;

import grapevine.common.Json;
import grapevine.common.release.FeatureLevel;
import grapevine.common.release.FeatureLevelUpgradePolicy;
import grapevine.ordering.Operation;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import grapevine.ordering.erasure.Erasure;
import grapevine.protocol.CallId;
import grapevine.protocol.Dot;
import grapevine.protocol.ForcedCommand;
import grapevine.protocol.FrontEndInput;
import grapevine.protocol.FrontEndSettings;
import grapevine.protocol.LogRecord;
import grapevine.protocol.MemberId;
import grapevine.protocol.Payload;
import grapevine.protocol.ReplicaCall;
import grapevine.protocol.ReplicaSettings;
import grapevine.protocol.ReplicaStateReport;
import grapevine.protocol.Token;
import grapevine.protocol.Update;
import grapevine.protocol.VectorTimestamp;
import grapevine.simulator.diagram.DiagramRecorder;
import grapevine.simulator.diagram.DiagramStep;
import grapevine.simulator.disk.Disk;
import grapevine.simulator.disk.MemoryDisk;
import grapevine.simulator.disk.OpenDisk;
import grapevine.simulator.disk.OrderingStateDisk;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Runs the commands of a scenario on one cluster. {@code package-info} explains the commands.
 * {@code quietly} before a command hides its output, {@code briefly} hides the messages between
 * machines.
 */
final class ScenarioRun implements AutoCloseable {
  private static final int GOSSIP_INTERVAL_TICKS = 10;
  private static final int DEADLINE_TICKS = 50;
  private static final int LEFT_BEHIND_TICKS = 60;
  private static final int PRICE_PENCE = 500;
  private static final String DEFAULT_SESSION = "somebody";

  private final ScenarioOrders orders = new ScenarioOrders();
  private final ScenarioOutputFormatter words = new ScenarioOutputFormatter(orders);
  private final ScenarioClients clients = new ScenarioClients();
  private final ScenarioPayment payment = new ScenarioPayment();
  private final ScenarioMessage message = new ScenarioMessage();
  private final TreeMap<Long, String> values = new TreeMap<>();
  private final DiagramRecorder recorder = new DiagramRecorder(orders::keysIn);
  private final ScenarioRecorder recording =
      new ScenarioRecorder(recorder, name -> cluster().process(name).missing());
  private final List<ScriptedNetwork.Message> held = new ArrayList<>();
  private List<String> lines = new ArrayList<>();
  private boolean isBrief;
  private int decisions;
  private ScenarioCluster cluster;
  private ScenarioErasures erasures;

  /** Runs the commands of a block and returns their output. */
  List<String> play(Scenario.Block block) {
    List<String> output = new ArrayList<>();
    recording.begin(block);
    for (String line : block.commands()) {
      lines = new ArrayList<>();
      isBrief = line.startsWith("briefly ");
      ScenarioCommand command = new ScenarioCommand(line.replaceFirst("^(quietly|briefly) ", ""));
      recording.begin(line, command);
      carryOut(command);
      if (!line.startsWith("quietly ")) {
        output.addAll(lines);
      }
    }
    return output;
  }

  private ScenarioCluster cluster() {
    return cluster;
  }

  /** The steps so far, for a diagram. */
  List<DiagramStep> steps() {
    return recorder.steps();
  }

  private void print(String line) {
    if (!isMessage(line)) {
      recording.printed(line);
    }
    if (!isBrief || !isMessage(line)) {
      lines.add(line);
    }
  }

  private static boolean isMessage(String line) {
    return line.matches("((rm|fe)\\d+|forced-log) -> ((rm|fe)\\d+|forced-log): .*");
  }

  private void carryOut(ScenarioCommand command) {
    switch (command.verb()) {
      case "cluster" -> build(command);
      case "update" -> update(command);
      case "forced" -> forced(command);
      case "raise" -> raise(command, FeatureLevel.KNOWN);
      case "monitor" -> monitor(command);
      case "reserve" -> reserve(command);
      case "erase" ->
          force(command, "operator", orders.callId(ScenarioOrders.ERASURE), orders.erase());
      case "look" -> erasures.look(command.word(0), command.number("minute", 0));
      case "erasers" ->
          erasures.work(Erasure.Stage.valueOf(command.option("until", "COMPLETE")), this::gossip);
      case "erasure" ->
          (command.words().isEmpty() ? cluster.running() : command.words()).forEach(erasures::show);
      case "retention" ->
          force(command, "operator", orders.callId("retention"), orders.keepForOneMonth());
      case "clock" -> erasures.setClocks(command.words(), command.number("day", 0));
      case "confirm" -> erasures.confirmDate(command.words(), command.number("day", 0));
      case "date" -> command.words().forEach(erasures::showDate);
      case "payment" -> decide(command, payment.follow(command));
      case "refund" -> decide(command, payment.refund(command));
      case "provider" -> decide(command, payment.report(command));
      case "refunds" -> print(payment.refundsAt(cluster.process(command.word(0))));
      case "notify" -> decide(command, message.want());
      case "lease" -> decide(command, message.lease(command));
      case "query" -> query(command);
      case "token" -> token(command);
      case "hand-over" -> handOver(command);
      case "tick" -> tick(command);
      case "gossip" -> gossip();
      case "deliver", "drop", "repeat" -> deliver(command);
      case "hold" -> hold(command);
      case "release" -> release();
      case "settle" -> cluster.deliverAll();
      case "cut" -> cut(command);
      case "partition" -> partition(command.words());
      case "heal" -> heal(command);
      case "link" -> link(command);
      case "state" -> state(command);
      default -> replica(command);
    }
    command.requireNothingLeft();
  }

  private void replica(ScenarioCommand command) {
    String name = command.word(0);
    switch (command.verb()) {
      case "stall" -> cluster.process(name).stall();
      case "sync" -> cluster.sync(name);
      case "crash" -> cluster.crash(name);
      case "start", "restart" -> cluster.start(name);
      case "wipe" -> cluster.wipe(name);
      case "restore" -> cluster.restoreFirstBackup(name);
      case "majority" -> cluster.majority(name, command.word(1).equals("yes"));
      case "change" -> change(command);
      case "members" ->
          cluster.frontEnd(
              name, new FrontEndInput.Replicas(command.words().subList(1, command.words().size())));
      case "join" -> cluster.join(name, command.option("from", "rm1"));
      default -> throw command.wrong("is not a command");
    }
  }

  private void build(ScenarioCommand command) {
    if (cluster != null) {
      throw command.wrong("comes twice");
    }
    ReplicaSettings small =
        new ReplicaSettings(
            List.of(),
            command.number("tolerated", 1),
            GOSSIP_INTERVAL_TICKS,
            command.number("check", GOSSIP_INTERVAL_TICKS),
            command.number("timeout", 20),
            command.number("degraded", 30),
            command.number("starting", 30),
            command.number("held", 3),
            command.number("batch", 100),
            1 << 20,
            LEFT_BEHIND_TICKS,
            command.number("log", 1 << 20),
            Collections.emptySortedMap());
    boolean isErasing = command.words().contains("erasing");
    Function<MemberId, Disk> emptyDisk = isErasing ? OrderingStateDisk::new : MemoryDisk::new;
    boolean isBelowFloor = isErasing || command.words().contains("below-floor");
    cluster =
        new ScenarioCluster(
            small,
            isBelowFloor ? emptyDisk : emptyDisk.andThen(ScenarioRun::atFloor),
            words,
            clients,
            this::print,
            recorder);
    erasures = new ScenarioErasures(cluster, orders, clients, this::print);
    List<String> replicas = numbered("rm", command.number("rms", 3));
    FrontEndSettings frontEnd =
        new FrontEndSettings(
            replicas,
            command.number("fanout", 2),
            5,
            20,
            DEADLINE_TICKS,
            20,
            3,
            command.number("retries", 10),
            10);
    replicas.forEach(cluster::addReplica);
    numbered("fe", command.number("fes", 0)).forEach(name -> cluster.addFrontEnd(name, frontEnd));
    if (!command.words().contains("stopped")) {
      replicas.forEach(cluster::start);
      cluster.deliverAll();
      if (isErasing) {
        monitor(new ScenarioCommand("monitor"));
        cluster.deliverAll();
      }
      lines.clear();
    }
  }

  /** Stores the level without counting a forced update, so that all timestamps begin at zero. */
  private static Disk atFloor(Disk disk) {
    try (OpenDisk opened = disk.open()) {
      Update rise = new RaiseFeatureLevel(FeatureLevel.FLOOR).toUpdate();
      opened.value().decide(new LogRecord(new Dot(MemberId.FORCED, 1), rise));
      opened.journal().commit();
    }
    return disk;
  }

  private static List<String> numbered(String prefix, int count) {
    return IntStream.rangeClosed(1, count).mapToObj(n -> prefix + n).toList();
  }

  // With several replica managers: sends them one update with one token, as a front end does.
  private void update(ScenarioCommand command) {
    String key = command.word(0);
    String session = command.option("as", DEFAULT_SESSION);
    Payload operation = operation(command);
    CallId callId = orders.callId(key);
    Token token = clients.token(session);
    long request = command.number("request", 1);
    long lamport = command.number("lamport", (int) token.lamport() + 1);
    int deadlineTicks = command.number("deadline", DEADLINE_TICKS);
    for (String at : command.option("at", "rm1").split(",", -1)) {
      recorder.told(session, at, "update " + key);
      if (cluster.isFrontEnd(at)) {
        long call = clients.call(session, Optional.of(at), Optional.of(callId));
        cluster.frontEnd(at, new FrontEndInput.Update(call, callId, token, request, operation));
      } else {
        long call = clients.call(session, Optional.empty(), Optional.of(callId));
        Update update = new Update(callId, token, lamport, request, operation);
        cluster.call(at, new ReplicaCall.UpdateCall(call, update, deadlineTicks));
      }
    }
  }

  private Payload operation(ScenarioCommand command) {
    return orders.operation(
        command.word(0),
        command.option("of", ScenarioOrders.CUSTOMER),
        command.number("price", PRICE_PENCE),
        command.number("minute", 0));
  }

  // Places an order by a forced update, as for limited portions.
  private void reserve(ScenarioCommand command) {
    String session = command.option("as", DEFAULT_SESSION);
    force(command, session, orders.callId(command.word(0)), operation(command));
  }

  // Registers a name. By default every session has a key of its own for the same name.
  private void forced(ScenarioCommand command) {
    String name = command.word(0);
    String session = command.option("as", DEFAULT_SESSION);
    CallId callId = orders.callId(command.option("key", name + "/" + session));
    force(command, session, callId, orders.register(name, session));
  }

  // Proposes the level that is due at a replica manager which hears only the running members.
  private void monitor(ScenarioCommand command) {
    ReplicaProcess process = cluster.process(command.option("at", "rm1"));
    FeatureLevelUpgradePolicy policy = new FeatureLevelUpgradePolicy();
    cluster.running().forEach(name -> policy.heard(name, FeatureLevel.KNOWN, 0));
    List<String> members =
        process.report().members().stream().map(member -> member.id().name()).toList();
    policy.due(members, process.level(), 0).ifPresent(level -> raise(command, level));
  }

  // All replica managers propose the same update, so it has the same call id at each.
  private void raise(ScenarioCommand command, int level) {
    String key = level == FeatureLevel.FLOOR ? "floor" : "next-level";
    force(command, "operator", orders.callId(key), orders.raise(level));
  }

  // Each such command is a call of its own.
  private void decide(ScenarioCommand command, Operation operation) {
    CallId callId = orders.callId(command.verb() + "-" + ++decisions);
    force(command, DEFAULT_SESSION, callId, Payload.of(Json.bytes(operation)));
  }

  private void force(ScenarioCommand command, String session, CallId callId, Payload operation) {
    String at = command.option("at", "rm1");
    Token token = clients.token(session);
    long request = command.number("request", 1);
    int deadlineTicks = command.number("deadline", DEADLINE_TICKS);
    recorder.told(session, at, "forced update " + orders.keyOf(callId));
    if (cluster.isFrontEnd(at)) {
      long call = clients.call(session, Optional.of(at), Optional.of(callId));
      cluster.frontEnd(at, new FrontEndInput.Forced(call, callId, token, request, operation));
    } else {
      long call = clients.call(session, Optional.empty(), Optional.of(callId));
      Update update = new Update(callId, token, token.lamport() + 1, request, operation);
      cluster.call(at, new ReplicaCall.ForcedCall(call, update, deadlineTicks));
    }
  }

  private void change(ScenarioCommand command) {
    String who = command.word(2);
    cluster.change(
        command.word(0),
        switch (command.word(1)) {
          case "join" -> new ForcedCommand.Join(cluster.next(who), "");
          case "fence" -> new ForcedCommand.Fence(cluster.member(who));
          default -> throw command.wrong("changes nothing");
        });
  }

  private void query(ScenarioCommand command) {
    boolean hasToken = command.has("as");
    String session = command.option("as", DEFAULT_SESSION);
    String at = command.option("at", "rm1");
    Token token = hasToken ? clients.token(session) : Token.EMPTY;
    Payload query = orders.query(command.word(0));
    recorder.told(session, at, "query " + command.word(0) + (hasToken ? "" : ", without a token"));
    int deadlineTicks = command.number("deadline", DEADLINE_TICKS);
    if (cluster.isFrontEnd(at)) {
      long call = clients.call(session, Optional.of(at), Optional.empty());
      Optional<Token> given = hasToken ? Optional.of(token) : Optional.empty();
      cluster.frontEnd(at, new FrontEndInput.Query(call, given, query));
    } else {
      long call = clients.call(session, Optional.empty(), Optional.empty());
      cluster.call(at, new ReplicaCall.QueryCall(call, token, query, deadlineTicks));
    }
  }

  /** Prints a session's token. With counts, first gives the session a token with these counts. */
  private void token(ScenarioCommand command) {
    String session = command.word(0);
    TreeMap<MemberId, Long> counts = new TreeMap<>();
    command.counts().forEach((name, count) -> counts.put(new MemberId(name, 1), count));
    if (!counts.isEmpty()) {
      clients.set(session, new Token(VectorTimestamp.of(counts, 0), List.of(), 0));
    }
    printToken(session);
  }

  private void handOver(ScenarioCommand command) {
    String to = command.word(1);
    clients.set(to, clients.token(to).merge(clients.token(command.word(0))));
    printToken(to);
  }

  private void printToken(String session) {
    print(session + " holds " + words.token(clients.token(session)));
  }

  private void tick(ScenarioCommand command) {
    String name = command.word(0);
    int ticks = command.words().size() > 1 ? Integer.parseInt(command.word(1)) : 1;
    for (int tick = 1; tick <= ticks; tick++) {
      int before = lines.size();
      (name.equals("all") ? cluster.everyone() : List.of(name)).forEach(cluster::tick);
      if (ticks > 1 && lines.size() > before) {
        lines.add(before, "after tick " + tick + ":");
      }
    }
  }

  /** Lets a gossip interval pass, and delivers all messages. */
  private void gossip() {
    for (int i = 0; i < GOSSIP_INTERVAL_TICKS; i++) {
      cluster.running().forEach(cluster::tick);
    }
    cluster.deliverAll();
  }

  private void deliver(ScenarioCommand command) {
    String only = command.option("only", "all");
    for (String pair : command.words()) {
      String[] ends = ends(command, pair);
      List<ScriptedNetwork.Message> messages = cluster.network().find(ends[0], ends[1], only);
      if (messages.isEmpty()) {
        throw command.wrong("finds nothing on its way");
      }
      messages.forEach(message -> deliver(command.verb(), message));
    }
  }

  private void deliver(String verb, ScriptedNetwork.Message message) {
    switch (verb) {
      case "repeat" -> cluster.network().send(message);
      case "drop" -> {
        cluster.network().remove(message);
        recorder.lost(message.number());
        lines.add("lost: " + message.text());
      }
      default -> {
        cluster.network().remove(message);
        message.delivery().run();
      }
    }
  }

  private void hold(ScenarioCommand command) {
    String[] ends = ends(command, command.word(0));
    List<ScriptedNetwork.Message> messages = cluster.network().find(ends[0], ends[1], "all");
    messages.forEach(cluster.network()::remove);
    held.addAll(messages);
  }

  private void release() {
    held.forEach(cluster.network()::send);
    held.clear();
  }

  private static String[] ends(ScenarioCommand command, String pair) {
    String[] ends = pair.split(">", -1);
    if (ends.length != 2) {
      throw command.wrong("needs from>to");
    }
    return ends;
  }

  private void cut(ScenarioCommand command) {
    for (String pair : command.words()) {
      String[] ends = ends(command, pair);
      cluster.network().cut(ends[0], ends[1]);
    }
  }

  private void heal(ScenarioCommand command) {
    for (String pair : command.words()) {
      String[] ends = ends(command, pair);
      cluster.network().heal(ends[0], ends[1]);
    }
    if (command.words().isEmpty()) {
      cluster.network().heal();
    }
    cluster.sendForcedCommands();
  }

  private void partition(List<String> side) {
    for (String other : cluster.everyone()) {
      for (String one : side) {
        if (!side.contains(other)) {
          cutBothWays(one, other);
        }
      }
    }
    side.forEach(one -> cutBothWays(one, FakeRaftLog.NAME));
  }

  private void cutBothWays(String one, String other) {
    cluster.network().cut(one, other);
    cluster.network().cut(other, one);
  }

  private void link(ScenarioCommand command) {
    String[] ends = ends(command, command.word(0));
    cluster.link(ends[0], ends[1], command.word(1).equals("up"));
  }

  private void state(ScenarioCommand command) {
    List<String> names = command.words().isEmpty() ? cluster.running() : command.words();
    for (String name : names) {
      ReplicaStateReport report = cluster.process(name).report();
      String letter =
          values.computeIfAbsent(
              report.digest(), digest -> String.valueOf((char) ('A' + values.size())));
      String state =
          "holds %s executed %s log %s value %s"
              .formatted(
                  report.replicaTimestamp(), report.valueTimestamp(), report.logLength(), letter);
      print(name + ": " + ScenarioOutputFormatter.plain(state));
    }
  }

  @Override
  public void close() {
    if (cluster != null) {
      cluster.close();
    }
  }
}
