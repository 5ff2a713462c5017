package grapevine.simulator.diagram;

import grapevine.simulator.diagram.DiagramStep.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;

/** Records the steps of a simulation run for a space-time diagram. Not thread-safe. */
public final class DiagramRecorder {
  private final Function<String, List<String>> updatesIn;
  private final List<DiagramStep> steps = new ArrayList<>();
  private final TreeSet<Integer> shown = new TreeSet<>();
  private int messages;
  private boolean isHidden;

  /**
   * @param updatesIn returns the updates that a text names
   */
  public DiagramRecorder(Function<String, List<String>> updatesIn) {
    this.updatesIn = updatesIn;
  }

  /** While this is set, nothing is written down, and messages that are sent stay invisible. */
  public void hide(boolean isNowHidden) {
    isHidden = isNowHidden;
  }

  /** Returns the number of the message. */
  public int sent(String from, String to, String text) {
    messages++;
    if (!isHidden) {
      shown.add(messages);
      add(Kind.SEND, from, to, messages, text);
    }
    return messages;
  }

  public void arrived(int message, String at) {
    if (shown.contains(message)) {
      add(Kind.GET, at, null, message, null);
    }
  }

  public void lost(int message) {
    if (shown.contains(message)) {
      add(Kind.LOSE, null, null, message, null);
    }
  }

  /** A message whose way does not matter. */
  public void told(String from, String to, String text) {
    arrived(sent(from, to, text), to);
  }

  public void happened(Kind kind, String at, String text) {
    add(kind, at, null, null, text);
  }

  private void add(Kind kind, String at, String to, Integer message, String text) {
    if (!isHidden) {
      List<String> of = text == null ? List.of() : updatesIn.apply(text);
      steps.add(new DiagramStep(kind, at, to, message, text, of, null));
    }
  }

  public List<DiagramStep> steps() {
    return List.copyOf(steps);
  }
}
