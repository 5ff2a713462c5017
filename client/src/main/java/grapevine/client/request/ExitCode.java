package grapevine.client.request;

import grapevine.api.GrapevineException;
import grapevine.client.admin.ReplicaAdmin;

/** The exit codes of the client. Scripts rely on the numbers, so they must not change. */
public enum ExitCode {
  DONE(0),
  FAILED(1),
  USAGE(2),
  NOT_FOUND(3),
  REFUSED(4),
  CONFLICT(5),
  UNREACHABLE(6),
  OUTCOME_UNKNOWN(7),
  UNDER_WAY(8),
  INTERRUPTED(130);

  private final int number;

  ExitCode(int number) {
    this.number = number;
  }

  /** The exit code of a command that ended with this problem. */
  public static ExitCode of(GrapevineException problem) {
    return switch (problem.code()) {
      case "OUTCOME_UNKNOWN" -> OUTCOME_UNKNOWN;
      case "UNREACHABLE", ReplicaAdmin.UNREACHABLE -> UNREACHABLE;
      default -> ofStatus(problem.status());
    };
  }

  private static ExitCode ofStatus(int status) {
    return switch (status) {
      case 400 -> USAGE;
      case 401, 403, 422 -> REFUSED;
      case 404 -> NOT_FOUND;
      case 409 -> CONFLICT;
      case 503, 504 -> UNREACHABLE;
      default -> FAILED;
    };
  }

  public int number() {
    return number;
  }
}
