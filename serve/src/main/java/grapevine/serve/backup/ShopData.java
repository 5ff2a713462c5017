package grapevine.serve.backup;

import grapevine.common.Hash128;
import grapevine.common.machine.MachineSettings;
import grapevine.common.upkeep.Backup;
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
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a shop's database for the backups. */
final class ShopData {
  /** Members are never forgotten, and a name's first member is the first to change its state. */
  private static final Comparator<Member> FOUNDER_FIRST =
      Comparator.<Member>comparingInt(member -> MachineSettings.numberOf(member.id().name()))
          .thenComparingLong(Member::since);

  /** Only a removal of access has a turn. */
  private static final Pattern CHANGE =
      Pattern.compile("(?<callId>[0-9a-f]{32})(?:@(?<turn>[0-9]{1,18}))?");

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
    return ids.isEmpty()
        ? Optional.empty()
        : Optional.of(new Lineage(ClusterRestore.generationOf(value), ids, updates));
  }

  /** As in {@link Backup.Author}. */
  static List<String> newestChanges(CommittedState state) throws CommittedState.Outdated {
    List<String> changes = new ArrayList<>(newestOrders(state));
    changes.addAll(NewestRemovals.ofRequestedErasures(state));
    NewestRemovals.ofAccess(state).ifPresent(changes::add);
    return changes;
  }

  /** For the origins of the most recent orders. */
  private static List<String> newestOrders(CommittedState state) throws CommittedState.Outdated {
    Map<MemberId, OperationRow> newest = new TreeMap<>();
    for (long upTo = state.sequence(); upTo > 0 && newest.isEmpty(); upTo -= ROWS_AT_ONCE) {
      for (OperationRow row :
          state.between(Math.max(0, upTo - ROWS_AT_ONCE), upTo, List.of(OperationKind.ORDER))) {
        newest.merge(
            row.dot().origin(),
            row,
            BinaryOperator.maxBy(Comparator.comparingLong(each -> each.dot().n())));
      }
    }
    return newest.values().stream().map(row -> Hash128.of(row.callId()).hex()).toList();
  }

  /** A name of another form was not written by a shop, and so names nothing that it lacks. */
  static boolean hasChange(CommittedState state, String name) throws CommittedState.Outdated {
    Matcher parts = CHANGE.matcher(name);
    if (!parts.matches()) {
      return true;
    }
    String turn = parts.group("turn");
    return state
        .row(Hash128.ofHex(parts.group("callId")).toCallId())
        .filter(row -> turn == null || NewestRemovals.removalIn(row).turn() >= Long.parseLong(turn))
        .isPresent();
  }
}
