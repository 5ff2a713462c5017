package grapevine.common.upkeep;

import java.util.List;
import java.util.Optional;

/**
 * What a shop's data says about where it comes from. A restore gives the data a higher number and
 * new members, so a machine can tell its own backups from those of a shop that has replaced it.
 *
 * @param number the generation that the data claims; 0 if it was never restored
 * @param members all that there have been since then, the founder first
 * @param updates how many the data holds
 */
public record Lineage(long number, List<String> members, long updates) {
  /** The generation that has replaced this shop, if any. */
  public Optional<Generation> successorIn(List<Backup> all) {
    return Backup.currentGeneration(all)
        .filter(current -> !members.contains(current.founder()))
        .filter(current -> current.number() >= recordedIn(all).number());
  }

  /**
   * The generation of this shop's next backup.
   *
   * @param isAlone whether the shop has one machine
   */
  public Generation generationIn(List<Backup> all, boolean isAlone) {
    Generation own = recordedIn(all);
    // A copy of this machine, or a retired one, can have left a backup with more updates. Without
    // a new generation, that would count as newer than those that follow.
    boolean isOutranked = isAlone && all.stream().anyMatch(backup -> isAhead(backup, own));
    return isOutranked ? new Generation(own.number() + 1, own.founder()) : own;
  }

  /** The generation that the data belongs to. Another machine may have raised it. */
  public Generation recordedIn(List<Backup> all) {
    Generation own = new Generation(number, members.get(0));
    for (Backup backup : all) {
      Backup.Label label = backup.label();
      if (label != null
          && label.generation().number() >= own.number()
          && members.contains(label.generation().founder())) {
        own = label.generation();
      }
    }
    return own;
  }

  /** For a backup of this data that has no label. A generation that began later is not its own. */
  public Backup.Label labelOf(Backup backup, List<Backup> all) {
    List<Backup> earlier = all.stream().filter(it -> it.time().isBefore(backup.time())).toList();
    return new Backup.Label(recordedIn(earlier), updates, 0);
  }

  /** After the operator has said that this shop is the real one. */
  public Lineage claiming(long generation) {
    return new Lineage(Math.max(number, generation), members, updates);
  }

  boolean isAhead(Backup backup, Generation own) {
    Backup.Label label = backup.label();
    return label != null && label.updates() > updates && label.generation().equals(own);
  }
}
