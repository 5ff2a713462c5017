package grapevine.serve.problems;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import grapevine.common.upkeep.BackupState;
import grapevine.common.upkeep.FormerDestinations;
import grapevine.replica.endpoint.MachineEndpoint;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one machine tells the others every few seconds.
 *
 * @param settled false just after a start, when it may not have found its problems again
 * @param problems those that only it can see
 * @param restarting whether it is about to restart itself
 * @param missing what the backups have and it lacks
 * @param formerDestinations null from a machine that does not keep them
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record MachineReport(
    int number,
    String release,
    long atMillis,
    boolean settled,
    List<Problem> problems,
    List<AlertSchedule.Notice> notices,
    BackupState backups,
    boolean restarting,
    List<String> missing,
    @Nullable FormerDestinations formerDestinations) {
  public static final String PATH = MachineEndpoint.PREFIX + "report";

  String label() {
    return "m" + number;
  }

  boolean hasFailingMail() {
    return problems.stream()
        .anyMatch(problem -> problem.code().equals(Problem.Code.MAIL_FAILING.name()));
  }
}
