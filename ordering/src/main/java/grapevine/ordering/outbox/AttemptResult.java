package grapevine.ordering.outbox;

import com.fasterxml.jackson.annotation.JsonIgnore;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.Operation;
import grapevine.protocol.VectorTimestamp;
import java.util.List;
import java.util.stream.Stream;

/**
 * The result of one attempt to make an external call (an {@link Action}).
 *
 * @param againAtMillis when the next attempt is due; 0 if there is none
 * @param note as in {@link Action}
 * @param findings what the attempt has learned, as operations without rows. They are decided with
 *     its end
 * @param after the records that the findings depend on. Only their proposer needs them
 */
public record AttemptResult(
    Outcome ending,
    long againAtMillis,
    String note,
    List<Operation> findings,
    @JsonIgnore VectorTimestamp after) {
  public enum Outcome {
    DONE,
    /** Nothing went wrong, and there is more to do later. */
    LATER,
    FAILED,
    GIVEN_UP
  }

  public AttemptResult {
    findings = List.copyOf(findings);
    after = after == null ? VectorTimestamp.ZERO : after;
  }

  public static AttemptResult done(String note) {
    return new AttemptResult(Outcome.DONE, 0, note, List.of(), null);
  }

  public static AttemptResult later(long againAtMillis) {
    return new AttemptResult(Outcome.LATER, againAtMillis, null, List.of(), null);
  }

  public static AttemptResult failed(String note, long againAtMillis) {
    return new AttemptResult(Outcome.FAILED, againAtMillis, note, List.of(), null);
  }

  public static AttemptResult givenUp(String note) {
    return new AttemptResult(Outcome.GIVEN_UP, 0, note, List.of(), null);
  }

  public AttemptResult finding(ForcedOperation finding) {
    return new AttemptResult(
        ending,
        againAtMillis,
        note,
        Stream.concat(findings.stream(), Stream.of(finding)).toList(),
        after);
  }

  public AttemptResult following(VectorTimestamp records) {
    return new AttemptResult(ending, againAtMillis, note, findings, records);
  }

  boolean hasFailed() {
    return ending == Outcome.FAILED || ending == Outcome.GIVEN_UP;
  }
}
