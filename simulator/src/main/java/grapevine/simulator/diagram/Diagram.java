package grapevine.simulator.diagram;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A space-time diagram.
 *
 * @param processes in the order of their lines
 */
public record Diagram(List<String> processes, List<DiagramStep> steps) {
  public Diagram {
    processes = List.copyOf(processes);
    steps = List.copyOf(steps);
  }

  /** Clients come first, then front ends, replica managers, and the forced log. */
  public static Diagram of(List<DiagramStep> steps) {
    List<String> processes =
        steps.stream()
            .flatMap(step -> Stream.of(step.at(), step.to()))
            .filter(Objects::nonNull)
            .distinct()
            .sorted(Comparator.comparing(Diagram::place).thenComparing(name -> name))
            .toList();
    return new Diagram(processes, steps);
  }

  private static int place(String process) {
    if (process.matches("fe\\d+")) {
      return 1;
    }
    if (process.matches("rm\\d+")) {
      return 2;
    }
    return process.startsWith("forced") ? 3 : 0;
  }
}
