package grapevine.simulator.world;

import grapevine.protocol.FrontEndSettings;
import grapevine.protocol.ReplicaSettings;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The size of a simulated cluster, and the settings of its replica managers and front ends.
 *
 * @param callsMax the maximum of calls that a front end has under way
 * @param bindsMessages whether a message is lost when its connection ends, as with TCP. Otherwise
 *     even messages of dead processes may arrive, which is a harder test
 * @param repeatsCalls whether the network may deliver a call twice. Real connections do not. Only
 *     without repetition does a refusal mean that the call had no effect (invariant 9)
 */
public record WorldSettings(
    int replicas,
    int frontEnds,
    int fanOut,
    int heldMax,
    int gossipRecordsMax,
    int callsMax,
    boolean bindsMessages,
    boolean repeatsCalls,
    int checkIntervalTicks) {
  private static final int CHECK_INTERVAL_TICKS =
      ReplicaSettings.standard(List.of()).checkIntervalTicks();

  public static WorldSettings of(int replicas) {
    return of(replicas, CHECK_INTERVAL_TICKS);
  }

  public static WorldSettings of(int replicas, int checkIntervalTicks) {
    return new WorldSettings(replicas, 2, 2, 4096, 1024, 4096, true, false, checkIntervalTicks);
  }

  /**
   * Draws the settings of a seed. Most worlds have three replica managers; some have limits so
   * small that they are reached at once.
   */
  public static WorldSettings draw(SeededRandom random) {
    return new WorldSettings(
        random.pick(List.of(3, 3, 3, 3, 4, 5, 2)),
        random.between(2, 3),
        random.pick(List.of(2, 2, 2, 2, 3, 1)),
        random.pick(List.of(4096, 4096, 8, 2)),
        random.pick(List.of(1024, 1024, 5, 2)),
        random.pick(List.of(4096, 4096, 4096, 2)),
        random.chance(0.5),
        random.chance(0.3),
        CHECK_INTERVAL_TICKS);
  }

  List<String> replicaNames() {
    return names("rm", replicas);
  }

  public List<String> frontEndNames() {
    return names("fe", frontEnds);
  }

  ReplicaSettings replica(String name) {
    ReplicaSettings standard =
        ReplicaSettings.standard(
            replicaNames().stream().filter(peer -> !peer.equals(name)).toList());
    return new ReplicaSettings(
        standard.peers(),
        tolerated(),
        standard.gossipIntervalTicks(),
        checkIntervalTicks,
        standard.gossipTimeoutTicks(),
        standard.degradedAfterTicks(),
        standard.startUpTicks(),
        heldMax,
        gossipRecordsMax,
        standard.gossipBytesMax(),
        standard.leftBehindTicks(),
        standard.logBytesMax(),
        Collections.emptySortedMap());
  }

  /** How many disks may be lost at once: two if there are enough members, otherwise one. */
  public int tolerated() {
    return fanOut == 3 && replicas == 5 ? 2 : 1;
  }

  FrontEndSettings frontEnd() {
    FrontEndSettings standard = FrontEndSettings.standard(replicaNames(), fanOut);
    return new FrontEndSettings(
        standard.replicas(),
        standard.fanOut(),
        standard.hedgeTicks(),
        standard.acceptFewerAfterTicks(),
        standard.deadlineTicks(),
        standard.silentTicks(),
        standard.suspectTicks(),
        standard.retryReserve(),
        callsMax);
  }

  private static List<String> names(String prefix, int count) {
    return IntStream.rangeClosed(1, count).mapToObj(i -> prefix + i).toList();
  }
}
