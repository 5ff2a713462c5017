package grapevine.database;

import static grapevine.database.ErasingDatabase.ERASED;
import static grapevine.database.ErasingDatabase.KEPT_MARK;
import static grapevine.database.ErasingDatabase.MARK;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.accounts.CreateAccount;
import grapevine.ordering.accounts.PasswordHash;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import grapevine.ordering.erasure.Erasure;
import grapevine.ordering.erasure.ErasureList;
import grapevine.ordering.erasure.ErasureScope;
import grapevine.ordering.restaurants.SetFavourite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** R30: a restore does not bring back what was erased after the backup. */
class OfflineErasuresTest {
  private static final String GUEST = "g-erased";
  private static final ErasureList OF_ACCOUNT = listOf(ErasureScope.ofAccount(ERASED));
  private static final int RECENT_MAX = 50;

  @TempDir private Path folder;
  private int files;
  private ClusterRestore restored;

  @Test
  void r30_no_byte_of_the_erased_comes_back_and_every_machine_gets_the_same_state()
      throws Exception {
    Path backup;
    try (ErasingDatabase old = open()) {
      // More rows than one step erases. A third of the orders is open.
      old.fill(250);
      backup = backUp(old);
    }
    try (ErasingDatabase without = restore(backup, ErasureList.EMPTY)) {
      assertThat(without.filesWith(MARK)).isNotEmpty();
    }
    long unerased = restored.digest();
    restore(backup, OF_ACCOUNT).close();
    long elsewhere = restored.digest();
    try (ErasingDatabase next = restore(backup, OF_ACCOUNT)) {
      assertThat(restored.repeated()).isEqualTo(new ClusterRestore.RepeatedErasures(1, 250));
      assertThat(erasure(next).completedAtMillis()).as("the list does not say when").isEmpty();
      assertThat(next.database.value().digest()).isEqualTo(elsewhere).isNotEqualTo(unerased);
      assertThat(next.filesWith(MARK)).isEmpty();
      assertThat(next.filesWith(KEPT_MARK)).isNotEmpty();
      assertThat(
              next.operation(ErasingDatabase.orderOf(ERASED, 1))
                  .orElseThrow()
                  .update()
                  .operation()
                  .toString())
          .contains("Margherita", "900");
      assertThat(erasure(next).stage()).isEqualTo(Erasure.Stage.COMPLETE);
      next.verify(newPath());
    }
  }

  @Test
  void an_erasure_that_is_open_in_the_backup_is_finished_without_a_list() throws Exception {
    List<Path> backups = new ArrayList<>();
    try (ErasingDatabase old = open()) {
      old.fill(3);
      old.erase(() -> backups.add(backUp(old)));
    }
    assertThat(backups).hasSizeGreaterThanOrEqualTo(4);
    for (Path backup : backups) {
      try (ErasingDatabase next = restore(backup, ErasureList.EMPTY)) {
        assertThat(next.filesWith(MARK)).isEmpty();
        assertThat(erasure(next).stage()).isEqualTo(Erasure.Stage.COMPLETE);
        assertThat(erasure(next).orders()).isEqualTo(3);
      }
    }
  }

  @Test
  void a_complete_erasure_is_not_repeated_so_later_orders_and_a_reused_name_stay()
      throws Exception {
    ErasureList list = listOf(new ErasureScope(ERASED, List.of(GUEST), null, null));
    Path backup;
    try (ErasingDatabase old = open()) {
      old.fill(1);
      old.take(GUEST + 0, ErasingDatabase.order(GUEST, MARK, 0));
      backup = backUp(old);
    }
    try (ErasingDatabase next = restore(backup, list)) {
      assertThat(next.filesWith(MARK)).isEmpty();
      next.take(GUEST + 1, ErasingDatabase.order(GUEST, "Again", 1));
      assertThat(next.force("namesake", ErasingDatabase.account("a-namesake", MARK)))
          .isEqualTo(ForcedResult.DONE);
      backup = backUp(next);
    }
    try (ErasingDatabase third = restore(backup, list)) {
      assertThat(restored.repeated().erasures()).isZero();
      assertThat(third.filesWith("1 Again Road")).isNotEmpty();
      assertThat(third.force("third", ErasingDatabase.account("a-third", MARK)))
          .isInstanceOf(ForcedResult.NameTaken.class);
    }
  }

  @Test
  void an_account_is_erased_from_backups_before_and_after_its_guest_signed_up() throws Exception {
    Path asGuest;
    Path asAccount;
    ErasureList list;
    try (ErasingDatabase old = open()) {
      old.take(GUEST + 0, ErasingDatabase.order(GUEST, MARK, 0));
      asGuest = backUp(old);
      old.force("rise", new RaiseFeatureLevel(FeatureLevel.FLOOR));
      old.force(
          "sign-up",
          new CreateAccount(
              ERASED, MARK, "key", Role.CUSTOMER, new PasswordHash("$argon2id$"), GUEST, 1));
      old.take("favourite", new SetFavourite(GUEST, MARK, true, 1, true));
      asAccount = backUp(old);
      old.erase();
      list = listIn(old);
    }
    for (Path backup : List.of(asGuest, asAccount)) {
      try (ErasingDatabase next = restore(backup, list)) {
        assertThat(next.filesWith(MARK)).isEmpty();
        // R26: the first backup is of level 1.
        assertThat(next.database.level()).isEqualTo(FeatureLevel.FLOOR);
        assertThat(listIn(next)).isEqualTo(list);
      }
    }
  }

  @Test
  void retention_is_not_repeated_because_a_wrong_clock_may_have_caused_it() throws Exception {
    Path backup;
    try (ErasingDatabase old = open()) {
      old.take(GUEST + 0, ErasingDatabase.order(GUEST, MARK, 0));
      old.take(GUEST + 9, ErasingDatabase.order(GUEST, KEPT_MARK, 9));
      backup = backUp(old);
    }
    try (ErasingDatabase next = restore(backup, listOf(ErasureScope.before(1_005)))) {
      assertThat(restored.repeated()).isEqualTo(new ClusterRestore.RepeatedErasures(0, 0));
      assertThat(next.filesWith(MARK)).isNotEmpty();
      assertThat(next.filesWith(KEPT_MARK)).isNotEmpty();
    }
  }

  private static ErasureList listOf(ErasureScope scope) {
    return new ErasureList(List.of(new ErasureList.Entry("e1", 5_000, scope)));
  }

  private static ErasureList listIn(ErasingDatabase database) {
    Erasure erasure = erasure(database);
    try (QueryReader reader = database.database.newReader()) {
      return new ErasureList(
          reader.newest(state -> ErasureList.Entry.of(erasure, state)).stream().toList());
    }
  }

  private static Erasure erasure(ErasingDatabase database) {
    try (QueryReader reader = database.database.newReader()) {
      return reader.newest(state -> state.fact(Erasure.key("e1"), Erasure.class)).orElseThrow();
    }
  }

  private ErasingDatabase open() {
    return new ErasingDatabase(newPath(), Samples.ME, RECENT_MAX);
  }

  private Path backUp(ErasingDatabase database) {
    Path backup = newPath();
    database.commit();
    database.database.copyTo(backup);
    return backup;
  }

  /** The prepared file lies in the directory too, so that a search covers it. */
  private ErasingDatabase restore(Path backup, ErasureList list) throws IOException {
    Path directory = Files.createDirectory(newPath());
    restored = ClusterRestore.prepare(backup, directory.resolve("prepared.db"), list);
    restored.plant(directory, Samples.ME);
    return new ErasingDatabase(directory, Samples.ME, RECENT_MAX);
  }

  private Path newPath() {
    return folder.resolve("file" + ++files);
  }
}
