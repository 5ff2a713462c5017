package grapevine.simulator.mutant;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * A deliberate bug, written as edits to the real source files. {@code package-info} describes its
 * file format.
 *
 * @param rule the number of the broken rule in the protocol, or of an invariant, such as I22
 * @param scenario the scenario that must catch the bug; if empty, a seed must catch it
 * @param edits the edits, one after the other
 */
public record Mutant(String name, String rule, Optional<String> scenario, List<Edit> edits) {
  public Mutant {
    edits = List.copyOf(edits);
  }

  /**
   * Replaces whole lines of one file. The old lines must match the file exactly.
   *
   * @param file relative to the root of the project
   */
  public record Edit(String file, List<String> before, List<String> after) {
    public Edit {
      before = List.copyOf(before);
      after = List.copyOf(after);
    }

    /** Fails unless the old lines occur exactly once. Otherwise this would be another bug. */
    String applyTo(String source, String mutant) {
      String lines = "\n" + source;
      String wanted = "\n" + String.join("\n", before) + "\n";
      int at = lines.indexOf(wanted);
      if (at < 0) {
        throw new MutantRefusedException(mutant, "stale, not found in " + file + ":" + wanted);
      }
      if (lines.indexOf(wanted, at + 1) >= 0) {
        throw new MutantRefusedException(mutant, "ambiguous, more than once in " + file + wanted);
      }
      StringBuilder edited = new StringBuilder(lines.substring(1, at + 1));
      after.forEach(line -> edited.append(line).append('\n'));
      return edited.append(lines.substring(at + wanted.length())).toString();
    }
  }

  /** Whether only the runs with erasures can catch it. */
  boolean isOfErasures() {
    return rule.matches("R2[789]|R3[02]|I3[67]|I40");
  }

  /** Whether only the runs with kitchens can catch it. */
  boolean isOfKitchens() {
    return rule.matches("R31|I39");
  }

  /** Whether only the runs with payments can catch it. */
  boolean isOfPayments() {
    return rule.matches("I3[458]");
  }

  /** Whether only the years of backups and certificates can catch it. They have no diagram. */
  public boolean isOfUpkeep() {
    return rule.startsWith("U");
  }

  /** The names of all mutants, sorted. */
  public static List<String> names() {
    return MutantIndex.bundled().names();
  }

  public static Mutant named(String name) {
    if (!names().contains(name)) {
      throw new MutantRefusedException(name, "does not exist");
    }
    return new MutantParser(name).parse(resource(name + ".mutant"));
  }

  static String resource(String file) {
    try (InputStream in =
        Mutant.class.getResourceAsStream("/grapevine/simulator/mutants/" + file)) {
      if (in == null) {
        throw new IllegalStateException("the resource mutants/" + file + " is missing");
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
