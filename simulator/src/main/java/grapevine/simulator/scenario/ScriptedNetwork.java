package grapevine.simulator.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * The messages in flight in a scenario, in the order in which they were sent. A message arrives
 * only when the scenario delivers it; the scenario can also drop or duplicate it. A network cut
 * drops the messages sent after it, but messages already in flight can still be delivered.
 */
final class ScriptedNetwork {
  private final List<Message> onTheWay = new ArrayList<>();
  private final TreeSet<String> cuts = new TreeSet<>();

  /**
   * @param number its number in the diagram
   * @param text the output line that was printed when the message was sent
   */
  record Message(int number, String from, String to, String text, Runnable delivery) {}

  boolean isCut(String from, String to) {
    return cuts.contains(from + ">" + to);
  }

  /** Cuts one direction only. */
  void cut(String from, String to) {
    cuts.add(from + ">" + to);
  }

  void heal() {
    cuts.clear();
  }

  void heal(String from, String to) {
    cuts.remove(from + ">" + to);
  }

  void send(Message message) {
    onTheWay.add(message);
  }

  boolean isEmpty() {
    return onTheWay.isEmpty();
  }

  Message takeFirst() {
    return onTheWay.remove(0);
  }

  /**
   * Finds the messages from one machine to another. {@code rm*} and {@code *} match several
   * machines.
   *
   * @param only {@code first}, {@code last} or {@code all} of them
   */
  List<Message> find(String from, String to, String only) {
    List<Message> found =
        onTheWay.stream()
            .filter(message -> matches(from, message.from()) && matches(to, message.to()))
            .toList();
    int begin = only.equals("last") ? Math.max(0, found.size() - 1) : 0;
    int end = only.equals("first") ? Math.min(1, found.size()) : found.size();
    return found.subList(begin, end);
  }

  /** Removes a message. If there are copies of it, removes the oldest. */
  void remove(Message message) {
    onTheWay.remove(message);
  }

  private static boolean matches(String pattern, String name) {
    return pattern.endsWith("*")
        ? name.startsWith(pattern.substring(0, pattern.length() - 1))
        : name.equals(pattern);
  }
}
