package grapevine.faults;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The problems and counts that an {@link EraseRun} has found. Not thread-safe. */
final class EraseFindings {
  private final Set<String> foundAgain = new TreeSet<>();
  private final Set<String> lost = new TreeSet<>();
  private final Set<String> lines = new LinkedHashSet<>();
  private long erased;

  void erased(int people) {
    erased += people;
  }

  long erased() {
    return erased;
  }

  /** A person counts once, in however many places something is found. */
  void foundAgain(String person, String what) {
    foundAgain.add(person);
    note("FOUND AGAIN " + what);
  }

  void lost(String whose, String what) {
    lost.add(whose);
    note("LOST " + what);
  }

  void violation(String what) {
    note("VIOLATION " + what);
  }

  List<String> problems() {
    return List.copyOf(lines);
  }

  boolean isGood(long atLeast) {
    return lines.isEmpty() && erased >= atLeast;
  }

  List<String> lines(long atLeast) {
    List<String> all = new ArrayList<>(lines);
    if (erased < atLeast) {
      all.add("TOO FEW: a run needs " + atLeast + " erased people to prove anything");
    }
    all.add(erased + " erased, " + foundAgain.size() + " found again, " + lost.size() + " lost");
    return all;
  }

  private void note(String line) {
    if (lines.size() < Findings.LISTED_MAX) {
      lines.add(line);
    }
  }
}
