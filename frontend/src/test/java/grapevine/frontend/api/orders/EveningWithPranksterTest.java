package grapevine.frontend.api.orders;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A seeded evening at a shop with the default limits. Everybody pays at the door, and an order
 * stays open for up to an hour, which is the hardest case for honest people.
 */
@NullMarked
@Timeout(120)
class EveningWithPranksterTest {
  private static final int MINUTES = 120;
  private static final String PRANKSTERS_ADDRESS = "198.51.100.66";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd(PieShop.BEHIND_PROXY);

  /** What happens in each minute. */
  private final SortedMap<Integer, List<Runnable>> plan = new TreeMap<>();

  private final List<String> pranks = new ArrayList<>();
  private final Random random = new Random(0);
  private PieShop shop;
  private int numbers;

  @BeforeEach
  void open() {
    shop = new PieShop(frontEnd);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void nobody_honest_is_refused_and_the_prankster_holds_no_more_than_one_address_may(long seed) {
    random.setSeed(seed);
    for (int family = 0; family < 6; family++) {
      String home = newNumber();
      group(2 + random.nextInt(4), "203.0.113." + family, member -> home);
    }
    String switchboard = newNumber();
    group(28, "192.0.2.1", colleague -> switchboard);
    Person assistant = shop.guest().at("192.0.2.2");
    String desk = newNumber();
    for (int colleague = 0; colleague < 8; colleague++) {
      at(0, () -> orderHonestly(assistant, desk, 0));
    }
    group(12, "2001:db8:7::1", customerOfCarrier -> newNumber());
    String regularsNumber = newNumber();
    Person regular = shop.regular().at(PRANKSTERS_ADDRESS);
    at(MINUTES, () -> orderHonestly(regular, regularsNumber, MINUTES));
    for (int prank = 0; prank < 60; prank++) {
      String number = random.nextBoolean() ? regularsNumber : newNumber();
      at(random.nextInt(MINUTES), () -> playPrank(number));
    }

    for (int minute = 0; minute <= plan.lastKey(); minute++) {
      plan.getOrDefault(minute, List.of()).forEach(Runnable::run);
      frontEnd.skipMillis(TimeUnit.MINUTES.toMillis(1));
    }

    assertThat(pranks).hasSize(30);
    assertThat(shop.openOrders()).containsExactlyInAnyOrderElementsOf(pranks);
  }

  /** People behind one address who order within ten minutes, each for the first time. */
  private void group(int size, String address, IntFunction<String> numberOf) {
    int start = random.nextInt(MINUTES - 10);
    for (int member = 0; member < size; member++) {
      String number = numberOf.apply(member);
      int minute = start + random.nextInt(10);
      at(minute, () -> orderHonestly(shop.guest().at(address), number, minute));
    }
  }

  private void orderHonestly(Person customer, String number, int minute) {
    String id =
        Shop.done(shop.order(customer, number, 1 + random.nextInt(8), "CASH")).path("id").asText();
    at(minute + 20 + random.nextInt(40), () -> shop.complete(id));
  }

  private void playPrank(String number) {
    HttpAnswer answer = shop.order(shop.guest().at(PRANKSTERS_ADDRESS), number);
    if (answer.status() == 201) {
      pranks.add(answer.text("id"));
    } else {
      assertThat(answer.refusal()).isEqualTo("409 UNPAID_LIMIT");
    }
  }

  private void at(int minute, Runnable event) {
    plan.computeIfAbsent(minute, first -> new ArrayList<>()).add(event);
  }

  private String newNumber() {
    return PieShop.number(++numbers);
  }
}
