package grapevine.faults;

import grapevine.common.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The result of a {@link ConsistencyRun}.
 *
 * @param convergedMillis empty when the replica managers did not become equal in time
 * @param atLeast a run with fewer acknowledged writes fails
 */
record ConsistencyReport(
    Findings found,
    ResponseTimes.Summary times,
    Optional<Long> convergedMillis,
    List<String> readBack,
    long atLeast) {
  private static final int SHOWN_MAX = 10;

  boolean isGood() {
    return found.lost.isEmpty()
        && found.duplicated.isEmpty()
        && found.violationCount.sum() == 0
        && convergedMillis.isPresent()
        && found.acknowledged.sum() >= atLeast;
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add(
        String.format(
            Locale.ROOT,
            "%d operations in %.0f s, %.3f %% answered within 1 s, %d not answered; "
                + "longest time without any answer %.2f s",
            times.operations(),
            times.loadMillis() / 1000.0,
            percentSoon(),
            times.operations() - times.answered(),
            times.longestMillisWithoutAnswer() / 1000.0));
    lines.add(
        String.format(
            Locale.ROOT,
            "%d reads, %d tokens handed over, %d writes of unknown outcome",
            found.reads.sum(),
            found.handedOver.sum(),
            found.unknown.sum()));
    if (found.onOneDisk.sum() > 0) {
      lines.add(
          found.onOneDisk.sum()
              + " writes acknowledged on one disk only, which may be lost; "
              + found.missing.size()
              + " of them are missing");
    }
    if (!times.otherAnswers().isEmpty()) {
      lines.add("failed tries: " + times.otherAnswers());
    }
    lines.add(
        convergedMillis
            .map(millis -> "all replica managers equal after " + millis + " ms")
            .orElse("NOT EQUAL: the replica managers did not become equal in time"));
    lines.add("read back through " + String.join(", ", readBack));
    found.lost.stream().limit(SHOWN_MAX).forEach(write -> lines.add("LOST " + write));
    found.duplicated.stream().limit(SHOWN_MAX).forEach(write -> lines.add("DUPLICATED " + write));
    found.violations.stream().limit(SHOWN_MAX).forEach(what -> lines.add("VIOLATION " + what));
    if (found.violationCount.sum() > SHOWN_MAX) {
      lines.add("VIOLATIONS in total: " + found.violationCount.sum());
    }
    if (found.acknowledged.sum() < atLeast) {
      lines.add("TOO FEW: a run needs " + atLeast + " acknowledged writes to prove anything");
    }
    lines.add(found.lastLine());
    return lines;
  }

  String json() {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("good", isGood());
    document.put("acknowledged", found.acknowledged.sum());
    document.put("onOneDisk", found.onOneDisk.sum());
    document.put("missing", found.missing.size());
    document.put("lost", found.lost.size());
    document.put("duplicated", found.duplicated.size());
    document.put("unknown", found.unknown.sum());
    document.put("reads", found.reads.sum());
    document.put("handedOver", found.handedOver.sum());
    document.put("operations", times.operations());
    document.put("answered", times.answered());
    document.put("answeredWithinOneSecondPercent", percentSoon());
    document.put("longestMillisWithoutAnswer", times.longestMillisWithoutAnswer());
    document.put("loadMillis", times.loadMillis());
    document.put("otherAnswers", times.otherAnswers());
    document.put("converged", convergedMillis.isPresent());
    convergedMillis.ifPresent(millis -> document.put("convergedMillis", millis));
    document.put("violationCount", found.violationCount.sum());
    document.put("violations", List.copyOf(found.violations));
    document.put("lostWrites", found.lost.stream().limit(Findings.LISTED_MAX).toList());
    document.put("duplicatedWrites", found.duplicated.stream().limit(Findings.LISTED_MAX).toList());
    return Json.text(document);
  }

  private double percentSoon() {
    return times.operations() == 0
        ? 0
        : 100.0 * times.answeredWithinOneSecond() / times.operations();
  }
}
