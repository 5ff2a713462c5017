package grapevine.common.upkeep;

import static grapevine.common.upkeep.FormerDestinations.NONE;
import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class FormerDestinationsTest {
  private final FormerDestinations left = NONE.afterChoice(backedUpAt(20), "new");

  @Test
  void a_destination_with_backups_is_listed_while_the_shop_does_not_use_it() {
    assertThat(left.remaining("new")).containsExactly("old");
    assertThat(left.remaining("old")).isEmpty();
    assertThat(NONE.afterChoice(backedUpAt(20), "").remaining("")).containsExactly("old");
    assertThat(NONE.afterChoice(backedUpAt(20), "old")).isEqualTo(NONE);
    assertThat(NONE.afterChoice(BackupState.first(1, "old", 0), "new")).isEqualTo(NONE);
  }

  @Test
  void a_confirmation_reaches_a_machine_that_was_down_but_does_not_cover_later_backups() {
    FormerDestinations confirmed = left.withDeleted("old");
    FormerDestinations late = NONE.afterChoice(backedUpAt(10), "new");

    assertThat(late.merge(confirmed).remaining("new")).isEmpty();
    assertThat(confirmed.merge(left).remaining("new")).isEmpty();
    assertThat(confirmed.afterChoice(backedUpAt(30), "new").merge(confirmed).remaining("new"))
        .containsExactly("old");
  }

  private static BackupState backedUpAt(long millis) {
    return BackupState.first(1, "old", 0)
        .saved(
            millis, new BackupState.Last(millis, 1, 1, 0L, new Backup.Label(Backups.FIRST, 1, 1)));
  }
}
