package grapevine.frontend.api.takings;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.release.FeatureLevel;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.migration.OldBooks;
import grapevine.ordering.orders.AmendOrder;
import grapevine.ordering.orders.OrderEvent;
import grapevine.ordering.orders.RemoveOrderItems;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The stored change says which rules of the books it has. */
@NullMarked
class RulesOfChangesApiTest {
  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  @ParameterizedTest
  @ValueSource(ints = {FeatureLevel.FLOOR, FeatureLevel.KNOWN})
  void a_change_asks_for_todays_rules_only_once_the_upgrade_is_finished(int level) {
    frontEnd.cluster().hasLevel(level);
    BurgerShop oak = new BurgerShop(frontEnd);
    String id = oak.order("COLLECTION", oak.burger);

    oak.add(id, oak.cola);
    oak.remove(id, 0);

    List<OrderEvent> changes =
        frontEnd.cluster().rows().stream()
            .flatMap(row -> row.as(OrderEvent.class).stream())
            .filter(it -> it instanceof AmendOrder || it instanceof RemoveOrderItems)
            .toList();
    boolean isFinished = level == FeatureLevel.KNOWN;
    assertThat(changes).map(OldBooks::hasCurrentRules).containsExactly(isFinished, isFinished);
    assertThat(changes).allMatch(it -> it.level() <= level);
  }
}
