package grapevine.simulator.scenario;

import grapevine.simulator.diagram.DiagramRecorder;
import grapevine.simulator.diagram.DiagramStep;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns the commands and the output of a scenario into the steps of a diagram. The cluster records
 * the messages between processes separately, because their arrivals are not in the output.
 *
 * @param missingAt returns what the calls held by a replica manager wait for
 */
record ScenarioRecorder(DiagramRecorder recorder, Function<String, String> missingAt) {
  private static final Pattern LINE = Pattern.compile("([\\w-]+)(?: -> ([\\w-]+))?: (.*)");
  private static final Pattern END = Pattern.compile("crashed|(ends|stops): .*");

  /** Commands that diagrams show as they are, because no process does them. */
  private static final List<String> SHOWN =
      List.of("cut", "heal", "partition", "link", "stall", "sync", "tick", "majority", "members");

  void begin(Scenario.Block block) {
    recorder.hide(false);
    if (!block.comment().isEmpty()) {
      recorder.happened(DiagramStep.Kind.SAY, null, block.comment());
    }
  }

  void begin(String line, ScenarioCommand command) {
    recorder.hide(line.startsWith("quietly ") || command.verb().equals("cluster"));
    if (SHOWN.contains(command.verb())) {
      recorder.happened(DiagramStep.Kind.NOTE, null, command.toString());
    }
  }

  void printed(String line) {
    Matcher parts = LINE.matcher(line);
    if (!parts.matches()) {
      recorder.happened(DiagramStep.Kind.NOTE, null, line);
      return;
    }
    String who = parts.group(1);
    String text = parts.group(3);
    if (parts.group(2) != null) {
      recorder.told(who, parts.group(2), text);
    } else if (text.startsWith("waiting: ")) {
      String missing = missingAt.apply(who);
      recorder.happened(
          missing.isEmpty() ? DiagramStep.Kind.GO : DiagramStep.Kind.WAIT, who, missing);
    } else {
      boolean isEnd = END.matcher(text).matches();
      recorder.happened(isEnd ? DiagramStep.Kind.DIE : DiagramStep.Kind.EVENT, who, text);
    }
  }
}
