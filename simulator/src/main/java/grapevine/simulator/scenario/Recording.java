package grapevine.simulator.scenario;

import grapevine.simulator.diagram.Recorder;
import grapevine.simulator.diagram.Step;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns the commands and the output of a scenario into the steps of a diagram. The cluster records the messages between processes separately, because their arrivals are not in the output.
 *
 * @param missingAt returns what the calls held by a replica manager wait for
 */
record Recording(Recorder recorder, Function<String, String> missingAt) {
  private static final Pattern LINE = Pattern.compile("([\\w-]+)(?: -> ([\\w-]+))?: (.*)");
  private static final Pattern END = Pattern.compile("crashed|(ends|stops): .*");

  /** Commands that diagrams show as they are, because no process does them. */
  private static final List<String> SHOWN =
      List.of("cut", "heal", "partition", "link", "stall", "sync", "tick", "majority", "members");

  void begin(Scenario.Block block) {
    recorder.hide(false);
    if (!block.comment().isEmpty()) {
      recorder.happened(Step.Kind.SAY, null, block.comment());
    }
  }

  void begin(String line, Command command) {
    recorder.hide(line.startsWith("quietly ") || command.verb().equals("cluster"));
    if (SHOWN.contains(command.verb())) {
      recorder.happened(Step.Kind.NOTE, null, command.toString());
    }
  }

  void printed(String line) {
    Matcher parts = LINE.matcher(line);
    if (!parts.matches()) {
      recorder.happened(Step.Kind.NOTE, null, line);
      return;
    }
    String who = parts.group(1);
    String text = parts.group(3);
    if (parts.group(2) != null) {
      recorder.told(who, parts.group(2), text);
    } else if (text.startsWith("waiting: ")) {
      String missing = missingAt.apply(who);
      recorder.happened(missing.isEmpty() ? Step.Kind.GO : Step.Kind.WAIT, who, missing);
    } else {
      boolean isEnd = END.matcher(text).matches();
      recorder.happened(isEnd ? Step.Kind.DIE : Step.Kind.EVENT, who, text);
    }
  }
}
