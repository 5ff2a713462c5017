package grapevine.simulator.scenario;

import grapevine.protocol.Effect;
import grapevine.protocol.ForcedCommand;
import grapevine.protocol.FrontEnd;
import grapevine.protocol.FrontEndEffect;
import grapevine.protocol.FrontEndInput;
import grapevine.protocol.FrontEndSettings;
import grapevine.protocol.MemberId;
import grapevine.protocol.ReplicaCall;
import grapevine.protocol.ReplicaManager;
import grapevine.protocol.ReplicaManagerInput;
import grapevine.protocol.ReplicaReply;
import grapevine.protocol.ReplicaSettings;
import grapevine.simulator.diagram.DiagramRecorder;
import grapevine.simulator.diagram.DiagramStep;
import grapevine.simulator.disk.Disk;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Real {@link ReplicaManager}s with their disks, real {@link FrontEnd}s, and the messages between
 * them. Time passes and messages arrive only when a command in the scenario file says so.
 */
final class ScenarioCluster implements AutoCloseable {
  /**
   * The most messages to deliver at once. With more, the machines would answer each other forever.
   */
  private static final int DELIVERIES_MAX = 1000;

  private final ReplicaSettings settings;
  private final Function<MemberId, Disk> emptyDisk;
  private final ScenarioOutputFormatter words;
  private final ScenarioClients clients;
  private final Consumer<String> output;
  private final DiagramRecorder recorder;
  private final ScriptedNetwork network = new ScriptedNetwork();
  private final FakeRaftLog forcedLog = new FakeRaftLog();
  private final TreeMap<String, Disk> disks = new TreeMap<>();
  private final TreeMap<String, Long> incarnations = new TreeMap<>();
  private final TreeMap<String, ReplicaProcess> processes = new TreeMap<>();
  private final TreeMap<String, FrontEnd> frontEnds = new TreeMap<>();

  /** Each replica manager has these settings, and all others as its peers. */
  ScenarioCluster(
      ReplicaSettings settings,
      Function<MemberId, Disk> emptyDisk,
      ScenarioOutputFormatter words,
      ScenarioClients clients,
      Consumer<String> output,
      DiagramRecorder recorder) {
    this.recorder = recorder;
    this.settings = settings;
    this.emptyDisk = emptyDisk;
    this.words = words;
    this.clients = clients;
    this.output = output;
  }

  ScriptedNetwork network() {
    return network;
  }

  void addReplica(String name) {
    newDisk(name, 1);
  }

  void addFrontEnd(String name, FrontEndSettings frontEndSettings) {
    frontEnds.put(name, new FrontEnd(frontEndSettings));
  }

  List<String> running() {
    return List.copyOf(processes.keySet());
  }

  boolean isFrontEnd(String name) {
    return frontEnds.containsKey(name);
  }

  List<String> everyone() {
    return Stream.concat(disks.keySet().stream(), frontEnds.keySet().stream()).toList();
  }

  ReplicaProcess process(String name) {
    ReplicaProcess process = processes.get(name);
    if (process == null) {
      throw new IllegalArgumentException(name + " is not running");
    }
    return process;
  }

  /** Starts a process on its disk. Opens its links, except those that are cut. */
  void start(String name) {
    ReplicaProcess process =
        new ReplicaProcess(settingsOf(name), disks.get(name).open(), words, output);
    processes.put(name, process);
    recorder.happened(DiagramStep.Kind.START, name, "starts");
    forcedLog.started(name, process.forcedIndex());
    carryOut(name, process.start());
    majority(name, true);
    for (String other : everyone()) {
      boolean isThere = processes.containsKey(other) || isFrontEnd(other);
      if (isThere && !network.isCut(name, other) && !network.isCut(other, name)) {
        link(other, name, true);
        link(name, other, true);
      }
    }
    sendForcedCommands();
  }

  /** Tells a replica manager whether the forced log has a majority. */
  void majority(String name, boolean isThere) {
    replica(name, new ReplicaManagerInput.Majority(isThere));
  }

  /** Sends an operator's request to change the members to one replica manager. */
  void change(String name, ForcedCommand command) {
    carryOut(name, process(name).step(new ReplicaManagerInput.Change(command)));
  }

  /** Starts a new member with a copy of another member's disk. */
  void join(String name, String donor) {
    if (processes.containsKey(name)) {
      throw new IllegalArgumentException(name + " is still running");
    }
    long incarnation = incarnations.merge(name, 1L, Long::sum);
    disks.put(name, disks.get(donor).copyFor(new MemberId(name, incarnation)));
    start(name);
  }

  /** The next incarnation of this name. */
  MemberId next(String name) {
    return new MemberId(name, incarnations.getOrDefault(name, 0L) + 1);
  }

  MemberId member(String name) {
    return new MemberId(name, incarnations.get(name));
  }

  private void commit(ForcedCommand command) {
    forcedLog.add(command);
    sendForcedCommands();
  }

  /** Sends new commands of the forced log to every replica manager that can be reached. */
  void sendForcedCommands() {
    for (String name : running()) {
      if (!network.isCut(FakeRaftLog.NAME, name)) {
        for (ReplicaManagerInput.Committed next : forcedLog.next(name)) {
          String text = "#" + next.index() + " " + words.command(next.command());
          send(FakeRaftLog.NAME, name, text, () -> replica(name, next));
        }
      }
    }
  }

  private ReplicaSettings settingsOf(String name) {
    return new ReplicaSettings(
        disks.keySet().stream().filter(peer -> !peer.equals(name)).toList(),
        settings.tolerated(),
        settings.gossipIntervalTicks(),
        settings.checkIntervalTicks(),
        settings.gossipTimeoutTicks(),
        settings.degradedAfterTicks(),
        settings.startUpTicks(),
        settings.heldMax(),
        settings.gossipRecordsMax(),
        settings.gossipBytesMax(),
        settings.leftBehindTicks(),
        settings.logBytesMax(),
        settings.addresses());
  }

  /** Kills a process. Its open transaction and all messages to it are lost. */
  void crash(String name) {
    end(name);
    output.accept(name + ": crashed");
    for (ScriptedNetwork.Message message : network.find("*", name, "all")) {
      network.remove(message);
      recorder.lost(message.number());
    }
    everyone().forEach(other -> link(other, name, false));
  }

  private void end(String name) {
    process(name).close();
    processes.remove(name);
  }

  /** Replaces the disk by an empty one with a new identity. */
  void wipe(String name) {
    newDisk(name, incarnations.get(name) + 1);
  }

  /** Restores the disk from a backup made before the first record: it has only the old identity. */
  void restoreFirstBackup(String name) {
    newDisk(name, incarnations.get(name));
  }

  private void newDisk(String name, long incarnation) {
    if (processes.containsKey(name)) {
      throw new IllegalArgumentException(name + " is still running");
    }
    incarnations.put(name, incarnation);
    disks.put(name, emptyDisk.apply(new MemberId(name, incarnation)));
  }

  /** Tells {@code who} that its link to {@code other} has opened or closed. */
  void link(String who, String other, boolean isUp) {
    if (isFrontEnd(who) && !isFrontEnd(other)) {
      frontEnd(who, new FrontEndInput.Link(other, isUp));
    } else if (processes.containsKey(who) && !isFrontEnd(other) && !who.equals(other)) {
      replica(who, new ReplicaManagerInput.Link(other, isUp));
    }
  }

  void tick(String name) {
    if (isFrontEnd(name)) {
      frontEnd(name, new FrontEndInput.Tick());
    } else if (processes.containsKey(name)) {
      replica(name, new ReplicaManagerInput.Tick());
    }
  }

  /** Delivers all messages, and those sent in response, until none is left. */
  void deliverAll() {
    for (int deliveries = 0; !network.isEmpty(); deliveries++) {
      if (deliveries == DELIVERIES_MAX) {
        throw new IllegalStateException("the machines do not stop sending messages");
      }
      network.takeFirst().delivery().run();
    }
  }

  /** Sends a call directly to a replica manager. */
  void call(String replica, ReplicaCall call) {
    carryOut(replica, process(replica).step(new ReplicaManagerInput.Call(call)));
  }

  void frontEnd(String name, FrontEndInput input) {
    for (FrontEndEffect effect : frontEnds.get(name).step(input)) {
      if (effect instanceof FrontEndEffect.Send send) {
        send(
            name,
            send.replica(),
            words.call(send.call()),
            () -> replica(send.replica(), new ReplicaManagerInput.Call(send.call())));
      } else if (effect instanceof FrontEndEffect.Complete complete) {
        String client = clients.completed(complete);
        output.accept(name + " -> " + client + ": " + words.completion(complete.completion()));
      }
    }
  }

  // Drops the input if the process is not running.
  private void replica(String name, ReplicaManagerInput input) {
    if (processes.containsKey(name)) {
      carryOut(name, process(name).step(input));
    }
  }

  /** Ends a stall of the disk, and carries out the effects that it held back. */
  void sync(String name) {
    carryOut(name, process(name).sync());
  }

  private void carryOut(String name, List<Effect> effects) {
    if (process(name).isStopped()) {
      end(name);
    }
    for (Effect effect : effects) {
      if (effect instanceof Effect.Send send) {
        send(
            name,
            send.peer(),
            words.gossip(send.gossip()),
            () -> replica(send.peer(), new ReplicaManagerInput.Received(send.gossip())));
      } else if (effect instanceof Effect.Propose propose) {
        ForcedCommand command = propose.command();
        send(name, FakeRaftLog.NAME, words.command(command), () -> commit(command));
      } else if (effect instanceof Effect.Reply reply) {
        reply(name, reply.reply());
      } else if (effect instanceof Effect.Answer answer) {
        reply(name, process(name).answer(answer));
      } else if (effect instanceof Effect.Fenced fenced) {
        output.accept(name + ": ends: " + ScenarioOutputFormatter.plain(fenced.reason()));
        end(name);
        return;
      } else if (effect instanceof Effect.Behind behind) {
        output.accept(name + ": needs a snapshot: " + behind.peer().name() + " has discarded more");
      } else if (effect instanceof Effect.Diverged diverged) {
        output.accept(
            name + ": DIVERGED from " + diverged.peer() + " at " + diverged.valueTimestamp());
      }
    }
  }

  private void reply(String from, ReplicaReply reply) {
    Optional<String> frontEnd = clients.frontEndOf(reply.call());
    if (frontEnd.isPresent()) {
      send(
          from,
          frontEnd.get(),
          words.reply(reply),
          () -> frontEnd(frontEnd.get(), new FrontEndInput.Reply(from, reply)));
    } else {
      output.accept(from + " -> " + clients.replied(reply) + ": " + words.reply(reply));
    }
  }

  private void send(String from, String to, String text, Runnable delivery) {
    String line = from + " -> " + to + ": " + text;
    int number = recorder.sent(from, to, text);
    if (network.isCut(from, to)) {
      output.accept(line + " (lost)");
      recorder.lost(number);
      return;
    }
    output.accept(line);
    Runnable arrival =
        () -> {
          recorder.arrived(number, to);
          delivery.run();
        };
    network.send(new ScriptedNetwork.Message(number, from, to, line, arrival));
  }

  @Override
  public void close() {
    disks.values().forEach(Disk::close);
  }
}
