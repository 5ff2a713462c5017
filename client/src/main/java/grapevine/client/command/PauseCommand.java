package grapevine.client.command;

import grapevine.client.json.Answer;
import grapevine.client.json.Codec;
import grapevine.client.text.AffectedText;
import grapevine.client.text.KitchenText;
import grapevine.client.text.Screen;
import grapevine.client.text.TimeAhead;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grapevine pause}: stops new orders at the owner's restaurant for a while. */
@Command(
    name = "pause",
    description = "Take no new orders for a while, or show if your restaurant is paused.",
    footer = {
      "  grapevine pause RESTAURANT",
      "  grapevine pause RESTAURANT --for 45m",
      "  grapevine pause RESTAURANT tomorrow",
      "  grapevine pause RESTAURANT --until 2026-12-27T12:00:00Z",
      "",
      "tomorrow is when the restaurant first opens on the next day."
    })
final class PauseCommand extends SettingCommand {
  private static final Duration LONGEST = Duration.ofDays(31);

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "WHEN",
      description = "tomorrow, or how long, such as 45m.")
  private String when;

  @Option(names = "--for", paramLabel = "TIME", description = "How long: 45m, 1h30m.")
  private String time;

  @Option(names = "--until", paramLabel = "INSTANT", description = "When it ends, or tomorrow.")
  private String until;

  @Override
  String part() {
    return "pause";
  }

  @Override
  Optional<String> body(Supplier<Answer> now) {
    List<String> given = Stream.of(when, time, until).filter(Objects::nonNull).toList();
    if (given.size() > 1) {
      throw new UsageException("give --for or --until, not both");
    }
    return given.stream().findFirst().map(text -> Codec.write("until", until(text)));
  }

  private String until(String text) {
    if (until != null || TimeAhead.isTomorrow(text)) {
      return TimeAhead.untilWord(text);
    }
    return TimeAhead.instant(text, LONGEST, Instant.now())
        .orElseThrow(() -> new UsageException("give a time like 45m or 1h30m, or tomorrow"))
        .toString();
  }

  @Override
  List<String> show(Screen screen, Answer answer) {
    return AffectedText.below(KitchenText.pause(screen, answer), screen, answer);
  }
}
