package grapevine.replica.member;

import static grapevine.ordering.places.OpenDataMode.AUTO;
import static grapevine.ordering.places.OpenDataMode.OFFLINE;
import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import grapevine.ordering.restaurants.SetCatalogue;
import grapevine.replica.StateInMemory;
import grapevine.replica.process.CatalogueFlags;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class CatalogueCheckTest {
  private static final CatalogueFlags NONE =
      new CatalogueFlags(Optional.of(false), Optional.empty());

  private final StateInMemory state = new StateInMemory();

  @Test
  void after_an_upgrade_a_member_without_the_option_lets_those_with_it_go_first() {
    CatalogueCheck without = start(CatalogueFlags.ABSENT);
    CatalogueCheck with = start(NONE);
    assertThat(without.look()).isEmpty();
    SetCatalogue real = new SetCatalogue(1, false, OFFLINE);
    assertThat(with.look()).contains(real.toUpdate());
    assertThat(with.isPending()).isFalse();
    state.force(real);
    for (int n = 0; n < 10; n++) {
      assertThat(without.look()).isEmpty();
    }
  }

  @Test
  void a_member_changes_what_its_options_name_and_only_once_after_its_start() {
    state.force(new SetCatalogue(1, true, AUTO));
    CatalogueCheck check = start(NONE);
    assertThat(check.isPending()).isTrue();
    SetCatalogue real = new SetCatalogue(2, false, AUTO);
    assertThat(check.look()).contains(real.toUpdate());
    state.force(real);
    assertThat(check.look()).isEmpty();
    assertThat(check.isPending()).isFalse();
    state.force(new SetCatalogue(3, true, AUTO));
    assertThat(check.look()).isEmpty();
  }

  @Test
  void without_a_majority_it_takes_calls_after_twenty_seconds_and_keeps_proposing() {
    state.force(new SetCatalogue(1, true, OFFLINE));
    CatalogueCheck check = start(NONE);
    for (long n = Duration.ofSeconds(20).dividedBy(ReleaseMonitor.PAUSE_STARTING); n > 0; n--) {
      assertThat(check.isPending()).isTrue();
      check.look();
    }
    assertThat(check.isPending()).isFalse();
    assertThat(check.look()).isPresent();
  }

  @Test
  void a_new_shop_that_restarts_before_it_has_stored_its_catalogue_stays_a_real_shop() {
    RaiseFeatureLevel first = RaiseFeatureLevel.ofNewCluster(FeatureLevel.KNOWN, false);
    state.force(first.toUpdate().callId(), first);
    CatalogueCheck check = new CatalogueCheck(CatalogueFlags.ABSENT, false, OFFLINE, true, state);
    assertThat(check.look()).contains(new SetCatalogue(1, false, OFFLINE).toUpdate());
  }

  private CatalogueCheck start(CatalogueFlags flags) {
    return new CatalogueCheck(flags, false, OFFLINE, false, state);
  }
}
