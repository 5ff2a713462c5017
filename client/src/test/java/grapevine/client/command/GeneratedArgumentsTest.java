package grapevine.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.client.dialogue.ListSelection;
import grapevine.client.json.TextSanitizer;
import grapevine.client.text.RegionFormats;
import grapevine.client.text.RelativeTimeParser;
import grapevine.client.text.RequestedTimeParser;
import grapevine.common.InvalidFieldException;
import grapevine.common.fuzz.Fuzz;
import grapevine.common.region.Region;
import grapevine.common.time.TestClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Any generated command argument is either accepted or rejected with a readable message. */
class GeneratedArgumentsTest {
  private static final RegionFormats FORMATS =
      new RegionFormats(Region.byDefault(), false, new TestClock());
  private static final int ROUNDS = 1_500;
  private static final Instant NOW = Instant.ofEpochSecond(1_800_000_000);

  private static String pick(SplittableRandom random, String... texts) {
    return texts[random.nextInt(texts.length)];
  }

  @Test
  void items() {

    Fuzz.texts(ROUNDS, random -> pick(random, "chana", "chana:2", "vine:chana:12:mild,large"))
        .drive(
            text -> {
              try {
                return ItemArgument.parse(text);
              } catch (UsageException | InvalidFieldException e) {
                throw new Fuzz.Refused(); // The caller shows either to the customer.
              }
            },
            Fuzz.Refused.class,
            (text, line) -> assertThat(text).startsWith(line.itemId()));
  }

  @Test
  void options_of_dishes() {

    Fuzz.texts(
            ROUNDS,
            random ->
                pick(
                    random, "Size: Small, Large +1.50", "Dip: Mayo +0.80 (eggs, vegetarian), None"))
        .drive(
            text -> DishOptionArgument.parse(List.of(text), null, FORMATS),
            UsageException.class,
            (text, options) -> {
              if (!text.equals("none")) {
                assertThat(options.get(0).name()).isNotBlank();
                assertThat(options.get(0).choices()).isNotEmpty();
              }
            });
  }

  @Test
  void money_and_distances() {
    Fuzz.texts(ROUNDS, random -> pick(random, "1.50", "\u00a315", "0.99", "9999"))
        .drive(
            text -> FORMATS.parseAmount(text).orElseThrow(Fuzz.Refused::new),
            Fuzz.Refused.class,
            (text, pence) -> assertThat(pence).isBetween(0L, 999_999L));
    Fuzz.texts(ROUNDS, random -> pick(random, "3km", "2.5km", "800m", "800"))
        .drive(
            text -> DistanceParser.metres(text).orElseThrow(Fuzz.Refused::new),
            Fuzz.Refused.class,
            (text, metres) -> assertThat(metres).isBetween(0, 99_999));
  }

  @Test
  void times() {
    Fuzz.texts(
            ROUNDS,
            random -> pick(random, "18:30", "tomorrow 18:30", "fri 9:05", "2026-12-24 18:30"))
        .drive(
            text -> RequestedTimeParser.parse(text, FORMATS).orElseThrow(Fuzz.Refused::new),
            Fuzz.Refused.class,
            (text, time) -> assertThat(Instant.parse(time)).hasToString(time));
    Duration day = Duration.ofDays(1);
    Fuzz.texts(ROUNDS, random -> pick(random, "25m", "1h10m", "0m"))
        .drive(
            text -> RelativeTimeParser.instant(text, day, NOW).orElseThrow(Fuzz.Refused::new),
            Fuzz.Refused.class,
            (text, time) -> assertThat(time).isBetween(NOW, NOW.plus(day).plusSeconds(60)));
  }

  @Test
  void choices_from_a_list() {
    List<String> names = List.of("Chana masala", "Chana puri", "12\" pizza");
    Fuzz.texts(ROUNDS, random -> pick(random, "1", "puri", "Chana", "12\" PIZZA"))
        .drive(
            text -> ListSelection.of(text, names),
            Fuzz.Never.class,
            (text, chosen) -> assertThat(chosen.index().orElse(0)).isBetween(0, names.size() - 1));
  }

  /** Nothing that a server sends can move the cursor or reverse the text. */
  @Test
  void texts_from_a_server() {
    Fuzz.texts(ROUNDS, random -> "The \u001b[2JBun \u202e" + random.nextInt(100))
        .drive(
            TextSanitizer::clean,
            Fuzz.Never.class,
            (text, shown) -> {
              assertThat(shown.codePoints())
                  .noneMatch(Character::isISOControl)
                  .noneMatch(c -> Character.getType(c) == Character.FORMAT);
              assertThat(TextSanitizer.clean(shown)).isEqualTo(shown);
            });
  }
}
