package grapevine.simulator.client;

import grapevine.ordering.messages.Message;
import grapevine.simulator.check.InvariantViolated;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Remembers who sent which message to whom, and which message it answers. */
final class SentMessages {
  private final TreeMap<String, Entry> all = new TreeMap<>();
  private int answersShown;

  /**
   * @param question the id of the message that this one answers; empty if it answers none
   */
  record Entry(String id, String from, String to, Optional<String> question) {}

  void add(Entry entry) {
    all.put(entry.id, entry);
  }

  Entry of(Message message) {
    Entry entry = all.get(message.id());
    if (entry == null || !entry.from.equals(message.from())) {
      throw new InvariantViolated("thin-air", message + " was never written");
    }
    return entry;
  }

  boolean isTo(String id, String name) {
    return all.get(id).to.equals(name);
  }

  /** The number of answers that were shown together with their question. */
  int answersShown() {
    return answersShown;
  }

  /**
   * Checks a shown thread or inbox: every message is there once, and no answer comes before its
   * question.
   *
   * @param isThread whether the list must also have the question of every answer
   */
  TreeSet<String> checkShown(String where, List<Message> shown, boolean isThread) {
    TreeSet<String> all = new TreeSet<>();
    shown.forEach(message -> all.add(message.id()));
    TreeSet<String> before = new TreeSet<>();
    for (Message message : shown) {
      Optional<String> question = of(message).question;
      boolean isAsked = question.isPresent() && (isThread || all.contains(question.get()));
      if (isAsked && !before.contains(question.get())) {
        throw new InvariantViolated(
            "answer-before-question", where + " shows " + message + " before its question");
      }
      answersShown += isAsked ? 1 : 0;
      if (!before.add(message.id())) {
        throw new InvariantViolated("shown-twice", where + " shows " + message.id() + " twice");
      }
    }
    return all;
  }

  /** Checks that all known messages are shown. */
  static void requireShown(String where, TreeSet<String> known, TreeSet<String> shown) {
    if (!shown.containsAll(known)) {
      TreeSet<String> missing = new TreeSet<>(known);
      missing.removeAll(shown);
      throw new InvariantViolated("lost-message", where + " lacks " + missing);
    }
  }
}
