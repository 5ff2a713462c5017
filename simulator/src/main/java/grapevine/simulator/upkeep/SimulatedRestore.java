package grapevine.simulator.upkeep;

import grapevine.common.upkeep.Backup;
import grapevine.common.upkeep.RestorePlan;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * What {@code KitRestore} finds out before it fetches a backup.
 *
 * @param backups with the labels that it has read from their data
 * @param erasures those that it would repeat
 */
record SimulatedRestore(List<Backup> backups, ShopContent erasures) {
  static SimulatedRestore of(ModelRepository repository, long seconds) {
    List<Backup> all = new ArrayList<>(repository.list());
    for (Backup backup : RestorePlan.toInspect(all, Instant.ofEpochSecond(seconds + 1))) {
      Backup.Label found = repository.truthOf(backup).lineage.labelOf(backup, repository.list());
      all.set(all.indexOf(backup), backup.with(found));
    }
    // Each later sort is then quick.
    all.sort(Backup.NEWEST_DATA_FIRST);
    ShopContent erasures = ShopContent.EMPTY;
    for (RestorePlan plan : RestorePlan.ofErasureLists(all)) {
      erasures = erasures.withErasuresOf(repository.truthOf(plan.backup().orElseThrow()).content);
    }
    return new SimulatedRestore(all, erasures);
  }
}
