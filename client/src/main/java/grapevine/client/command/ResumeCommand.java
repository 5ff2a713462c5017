package grapevine.client.command;

import grapevine.client.json.Answer;
import grapevine.client.json.Codec;
import grapevine.client.text.KitchenText;
import grapevine.client.text.Screen;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Command;

/** {@code grapevine resume}: ends the pause of the owner's restaurant. */
@Command(
    name = "resume",
    description = "End the pause: take orders again during opening hours.",
    footer = "  grapevine resume RESTAURANT")
final class ResumeCommand extends SettingCommand {
  @Override
  String part() {
    return "pause";
  }

  @Override
  Optional<String> body(Supplier<Answer> now) {
    return Optional.of(Codec.write("until", null));
  }

  @Override
  List<String> show(Screen screen, Answer answer) {
    return KitchenText.pause(screen, answer);
  }
}
