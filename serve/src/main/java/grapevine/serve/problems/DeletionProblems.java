package grapevine.serve.problems;

import grapevine.common.machine.DateStatus;
import grapevine.common.region.Phrase;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The deletions that one machine holds back, or is about to make. */
final class DeletionProblems {
  private DeletionProblems() {}

  static Optional<Problem> ofDate(String machine, DateStatus date) {
    if (date.trusted()) {
      return Optional.empty();
    }
    return Optional.of(
        Problem.Code.DATE_UNCONFIRMED.serious(
            Phrase.of(
                "The date on {{machine}} has jumped from {{expected}} to {{shown}}. It deletes no old data until you confirm the date, and new orders get its date.",
                Map.of(
                    "machine",
                    machine,
                    "expected",
                    DateStatus.dayOf(date.expected()),
                    "shown",
                    DateStatus.dayOf(date.clock()))),
            "If that date is wrong, set the clock now; if it is right, confirm it in the office, or with 'grapevine serve --confirm-date YYYY-MM-DD'."));
  }

  static Problem ofDataBeforeServe(String machine, Path folder) {
    return Problem.Code.OLD_DATA_EXPIRES
        .serious(
            Phrase.of(
                "{{path}} on {{machine}} holds the data from before the shop was moved. It will be deleted within a week.",
                Map.of("path", folder.toString(), "machine", machine)),
            "If you still need it, move it elsewhere, where erasures will not reach it.")
        .asWarning();
  }

  static Optional<Problem> ofCopies(String machine, List<Path> awaited) {
    return awaited.stream()
        .findFirst()
        .map(
            copy ->
                Problem.Code.ERASURE_WAITS_FOR_COPY
                    .serious(
                        Phrase.of(
                            "An erasure waits for {{path}} on {{machine}}, which is a copy of the data from before a move or an upgrade.",
                            Map.of("path", copy.toString(), "machine", machine)),
                        "Delete the copy if the shop works; otherwise it goes by itself within a week.")
                    .asWarning());
  }
}
