package grapevine.serve.backup;

import grapevine.common.Hash128;
import grapevine.common.machine.MachineSettings;
import grapevine.common.upkeep.Lineage;
import grapevine.database.ClusterRestore;
import grapevine.database.ReplicaDatabase;
import grapevine.ordering.OperationKind;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.ordering.state.OperationRow;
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

  private static final int ROWS_AT_ONCE = 500;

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

  /** The call id of the order that has arrived last; empty if there is none. */
  static String newestOrder(CommittedState state) throws CommittedState.Outdated {
    for (long upTo = state.sequence(); upTo > 0; upTo -= ROWS_AT_ONCE) {
      Optional<OperationRow> newest =
          state
              .between(Math.max(0, upTo - ROWS_AT_ONCE), upTo, List.of(OperationKind.ORDER))
              .stream()
              .filter(row -> !row.isErased())
              .max(Comparator.comparingLong(OperationRow::sequence));
      if (newest.isPresent()) {
        return Hash128.of(newest.get().callId()).hex();
      }
    }
    return "";
  }

  /** A tag that is no call id was not written by a shop, and so names nothing that it lacks. */
  static boolean hasOrder(CommittedState state, String callId) throws CommittedState.Outdated {
    return !callId.matches("[0-9a-f]{32}")
        || state.row(Hash128.ofHex(callId).toCallId()).isPresent();
  }
}
