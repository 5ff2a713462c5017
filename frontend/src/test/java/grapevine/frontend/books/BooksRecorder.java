package grapevine.frontend.books;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.release.FeatureLevel;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.RunningFrontEnd;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Lets random orders go through the API, and saves them for {@link ReleasedBooksTest}. It is not a
 * test, so it runs only by name. Run it on the commit of a release:
 *
 * <pre>
 * ./mvnw -pl frontend -am test -Dtest=BooksRecorder -Dsurefire.failIfNoSpecifiedTests=false \
 *   -Dgrapevine.release=$(git rev-parse --short=7 HEAD)
 * </pre>
 */
class BooksRecorder {
  private static final int ORDERS = 40;

  /** An upgrade ends, and a day, while orders are under way. */
  private static final int ROUND_OF_UPGRADE = 3;

  private static final int ROUND_OF_NEXT_DAY = 5;

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  @ParameterizedTest
  @EnumSource
  void record(SampleShop.Kind kind) throws IOException {
    String release = System.getProperty("grapevine.release");
    assertThat(release).as("-Dgrapevine.release").isNotBlank();
    SampleShop shop = new SampleShop(frontEnd, kind);
    Random dice = new Random((release + kind).hashCode());
    List<RandomOrder> orders =
        Stream.generate(() -> new RandomOrder(shop, dice)).limit(ORDERS).toList();
    for (int round = 0; !orders.stream().allMatch(RandomOrder::hasEnded); round++) {
      if (round == ROUND_OF_UPGRADE && kind == SampleShop.Kind.NL_UPGRADED) {
        shop.finishUpgrade();
      } else if (round == ROUND_OF_NEXT_DAY) {
        shop.beginNextDay();
      }
      orders.forEach(RandomOrder::takeNextStep);
    }

    FakeCluster cluster = frontEnd.cluster();
    // Every shop is upgraded sooner or later, and then reads its old books.
    cluster.hasLevel(FeatureLevel.KNOWN);
    RecordedShop recorded =
        new RecordedShop(
            cluster.log().stream().map(RecordedShop.Stored::of).toList(),
            orders.stream().map(RandomOrder::history).toList());
    FakeCluster replayed = recorded.replay();
    for (RecordedShop.History order : recorded.orders()) {
      assertThat(RecordedShop.booksOf(order.orderId(), replayed)).isEqualTo(order.books());
    }
    recorded.write(RecordedShop.FOLDER.resolve(release).resolve(kind + ".json.gz"));
  }
}
