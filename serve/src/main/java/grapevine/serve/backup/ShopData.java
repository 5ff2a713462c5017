package grapevine.serve.backup;

import grapevine.common.machine.MachineSettings;
import grapevine.common.upkeep.Lineage;
import grapevine.database.ClusterRestore;
import grapevine.database.ReplicaDatabase;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.protocol.Member;
import grapevine.protocol.MemberId;
import grapevine.protocol.VectorTimestamp;
import grapevine.serve.host.ShopDirectory;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Reads a shop's database for the backups. */
final class ShopData {
  /** Members are never forgotten, and a name's first member is the first to change its state. */
  private static final Comparator<Member> FOUNDER_FIRST =
      Comparator.<Member>comparingInt(member -> MachineSettings.numberOf(member.id().name()))
          .thenComparingLong(Member::since);

  private ShopData() {}

  /** For a shop that does not run. */
  static <T> T read(
      ShopDirectory directory, MachineSettings settings, Function<CommittedStateSource, T> work) {
    try (ReplicaDatabase database =
            ReplicaDatabase.open(
                directory.replica(settings), settings.replicaManager(), () -> MemberId.UNMET);
        CommittedStateSource states = database.newReader()) {
      return work.apply(states);
    }
  }

  /** Empty until the replica manager has saved its members. */
  static Optional<Lineage> lineage(VectorTimestamp value, List<Member> members) {
    List<String> ids =
        members.stream()
            .filter(member -> member.id().isKnown())
            .sorted(FOUNDER_FIRST)
            .map(member -> member.id().toString())
            .toList();
    long updates = value.asMap().values().stream().reduce(value.forced(), Long::sum);
    boolean isAlone = members.stream().filter(Member::isIn).count() == 1;
    return ids.isEmpty()
        ? Optional.empty()
        : Optional.of(new Lineage(ClusterRestore.generationOf(value), ids, updates, isAlone));
  }
}
