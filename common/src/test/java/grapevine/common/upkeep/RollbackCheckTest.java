package grapevine.common.upkeep;

import static grapevine.common.upkeep.Backups.FIRST;
import static grapevine.common.upkeep.RollbackCheck.Result.BEHIND;
import static grapevine.common.upkeep.RollbackCheck.Result.CATCHING_UP;
import static grapevine.common.upkeep.RollbackCheck.Result.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** U7. The machine is rm1.a. It has ten updates, and the order "old". */
@NullMarked
class RollbackCheckTest {
  private static final String ME = "rm1.a";
  private static final List<String> PEERS = List.of("rm2.b", "rm3.c");

  private final RollbackCheck check = new RollbackCheck();

  @Test
  void a_machine_that_lacks_an_order_is_behind_however_many_updates_it_has() {
    assertThat(alone(true, backup(ME, 9, "old"))).isEqualTo(CURRENT);
    assertThat(alone(true, backup(ME, 9, "old"), backup(ME, 10, "new"))).isEqualTo(BEHIND);
  }

  @Test
  void a_machine_that_starts_with_fewer_updates_is_behind_also_by_labels_of_release_0_5_0() {
    assertThat(alone(false, backup(ME, 11, "old"))).isEqualTo(BEHIND);
    assertThat(alone(false, Backups.atHour(11, FIRST))).isEqualTo(BEHIND);
    assertThat(alone(false, Backups.atHour(10, FIRST))).isEqualTo(CURRENT);
  }

  @Test
  void an_idle_clone_is_noticed_but_does_not_close_a_shop_that_people_use() {
    Backup own = backup(ME, 9, "old");
    assertThat(alone(true, own)).isEqualTo(CURRENT);
    assertThat(check.takeClone()).isFalse();

    assertThat(alone(true, own, backup(ME, 12, "old"))).isEqualTo(CURRENT);
    assertThat(check.takeClone()).isTrue();
  }

  @Test
  void what_only_a_retired_machine_had_does_not_close_the_shop() {
    assertThat(alone(false, backup("rm2.b", 50, "new"))).isEqualTo(CURRENT);
  }

  @Test
  void a_disk_from_before_a_revocation_or_a_take_over_is_behind() {
    List<Backup> notice = List.of(Backup.elsewhere(new Backup.Label(FIRST, 0, 0)));
    assertThat(check.compare(machine(List.of(), false), notice, notice, List.of()))
        .isEqualTo(RollbackCheck.Result.REVOKED);

    Backup.Author claiming = new Backup.Author(ME, 1, List.of("old"));
    assertThat(
            alone(true, Backup.elsewhere(new Backup.Label(new Generation(1, ME), 1, 1, claiming))))
        .isEqualTo(BEHIND);
  }

  @Test
  void one_of_several_machines_stops_only_if_all_lack_the_same_order() {
    Backup own = backup(ME, 11, "new");

    assertThat(withPeers(own, List.of(List.of("new")))).isEqualTo(CATCHING_UP);
    assertThat(withPeers(own, List.of(List.of("new"), List.of("other")))).isEqualTo(CATCHING_UP);
    assertThat(withPeers(own, List.of(List.of("new"), List.of("new")))).isEqualTo(BEHIND);
    assertThat(withPeers(backup("rm2.b", 11, "new"), List.of())).isEqualTo(CURRENT);
    assertThat(check.missing()).containsExactly("new");
  }

  private RollbackCheck.Result alone(boolean isUsed, Backup... all) {
    return check.compare(machine(List.of(), isUsed), List.of(all), List.of(), List.of());
  }

  private RollbackCheck.Result withPeers(Backup backup, List<List<String>> missing) {
    return check.compare(machine(PEERS, false), List.of(backup), List.of(), missing);
  }

  private static RollbackCheck.Machine machine(List<String> peers, boolean isUsed) {
    return new RollbackCheck.Machine(
        new Lineage(0, List.of(ME), 10), ME, peers, "old"::equals, isUsed);
  }

  private static Backup backup(String member, long updates, String order) {
    return Backup.elsewhere(
        new Backup.Label(FIRST, updates, updates, new Backup.Author(member, 0, List.of(order))));
  }
}
