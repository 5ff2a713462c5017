package grapevine.serve.backup;

import grapevine.common.time.HostClock;
import grapevine.common.upkeep.Backup;
import grapevine.common.upkeep.RollbackCheck;
import grapevine.common.upkeep.RunClock;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.protocol.Member;
import grapevine.replica.RunningReplica;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Describes the running machine's data, and makes the labels of its backups. Not thread-safe. */
@NullMarked
final class BackupLabels {
  private final String name;
  private final RunningReplica replica;
  private final Standing standing;
  private final CommittedStateSource states;
  private final HostClock clock;
  private final RunClock runClock = new RunClock();

  /**
   * @param name of the machine's replica manager
   */
  BackupLabels(
      String name, RunningReplica replica, Standing standing, CommittedStateSource states) {
    this.name = name;
    this.replica = replica;
    this.standing = standing;
    this.states = states;
    clock = replica.scheduler().clock();
  }

  /**
   * Call this with every listing, so that the next label follows on from those of other machines.
   */
  void see(List<Backup> all) {
    runClock.see(all, clock.nanos());
  }

  Backup.Label next(List<Backup> all) throws BackupFailure {
    RollbackCheck.Machine me = machine();
    return new Backup.Label(
        me.shop().generationIn(all, me.peers().isEmpty()),
        me.shop().updates(),
        runClock.read(clock.nanos()),
        new Backup.Author(me.member(), me.shop().number(), states.newest(ShopData::newestChanges)));
  }

  RollbackCheck.Machine machine() throws BackupFailure {
    return states
        .newest(this::machineIn)
        .orElseThrow(() -> new BackupFailure("The machine is starting. Try again."));
  }

  private Optional<RollbackCheck.Machine> machineIn(CommittedState state)
      throws CommittedState.Outdated {
    List<Member> members = state.members();
    Map<Boolean, List<String>> isMe =
        members.stream()
            .filter(Member::isIn)
            .collect(
                Collectors.partitioningBy(
                    member -> member.id().name().equals(name),
                    Collectors.mapping(member -> member.id().toString(), Collectors.toList())));
    return ShopData.lineage(state.timestamps().value(), members)
        .map(
            shop ->
                new RollbackCheck.Machine(
                    shop.claiming(standing.generation()),
                    String.join("", isMe.getOrDefault(true, List.of())),
                    isMe.getOrDefault(false, List.of()),
                    change -> states.newest(newest -> ShopData.hasChange(newest, change)),
                    replica.updatesOfFrontEnds().getAsLong() > 0));
  }
}
