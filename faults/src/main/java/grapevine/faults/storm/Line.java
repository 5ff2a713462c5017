package grapevine.faults.storm;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JsonNode;
import grapevine.simulator.history.HistoryEvent;
import grapevine.standin.Payment;
import java.util.List;

/**
 * One line of a storm's history, which is written as JSON when its event ends. Times are
 * milliseconds since the beginning, on one clock that never jumps. Machines are numbered 1 to 3,
 * and a new machine takes over the number of the old one.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
  @JsonSubTypes.Type(value = Line.Begin.class, name = "begin"),
  @JsonSubTypes.Type(value = Line.Fault.class, name = "fault"),
  @JsonSubTypes.Type(value = Line.Call.class, name = "call"),
  @JsonSubTypes.Type(value = Line.Forced.class, name = "forced"),
  @JsonSubTypes.Type(value = Line.Causal.class, name = "causal"),
  @JsonSubTypes.Type(value = Line.Streamed.class, name = "streamed"),
  @JsonSubTypes.Type(value = Line.Told.class, name = "told"),
  @JsonSubTypes.Type(value = Line.Ledger.class, name = "ledger"),
  @JsonSubTypes.Type(value = Line.ReadBack.class, name = "read-back"),
  @JsonSubTypes.Type(value = Line.State.class, name = "state"),
  @JsonSubTypes.Type(value = Line.Count.class, name = "count"),
  @JsonSubTypes.Type(value = Line.Finding.class, name = "finding"),
  @JsonSubTypes.Type(value = Line.End.class, name = "end")
})
public sealed interface Line {

  enum Result {
    DONE,
    /** The shop has decided against it. */
    REFUSED,
    /** It had no effect, and never will. */
    NOT_TAKEN,
    /** It may take effect at any time after its start, or never. */
    UNKNOWN
  }

  /**
   * @param kinds the faults that the storm was asked for
   */
  record Begin(long seed, List<FaultKind> kinds) implements Line {}

  /**
   * @param peer matters only for a fault of a link
   * @param amount the percentage of lost packets, the milliseconds of a slow sync, the seconds of a
   *     clock jump, or the seconds after which a joining machine is killed
   * @param end when the fault was gone, and a stopped machine answered again
   */
  record Fault(FaultKind kind, int machine, int peer, int amount, long start, long end)
      implements Line {
    String text() {
      return "%d to %d s: %s%s, machine %d%s"
          .formatted(
              start / 1_000,
              end / 1_000,
              kind,
              amount == 0 ? "" : " (" + amount + ")",
              machine,
              kind.harm == FaultKind.Harm.CUTS_LINK ? " and " + peer : "");
    }
  }

  /**
   * One HTTP request. A retry is another call with the same key.
   *
   * @param status 0 without an answer
   */
  record Call(
      String client,
      int machine,
      String request,
      String key,
      long start,
      long end,
      Result result,
      int status,
      String code)
      implements Line {}

  /**
   * A forced update on one object, from its first call to its last answer.
   *
   * @param object a name ({@code name-N}), one round of a dish's portions ({@code portions-N}), or
   *     a delivery (its order's id). Each begins with no holder and no portions
   */
  record Forced(
      String object,
      ForcedOperation operation,
      String by,
      int amount,
      long start,
      long end,
      Result result)
      implements Line {}

  /** What one of a customer's sessions did or saw. These lines are in the order of the events. */
  record Causal(
      String customer,
      @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "step")
          @JsonSubTypes({
            @JsonSubTypes.Type(value = HistoryEvent.WriteInvoked.class, name = "write"),
            @JsonSubTypes.Type(value = HistoryEvent.ReadInvoked.class, name = "read"),
            @JsonSubTypes.Type(value = HistoryEvent.Completed.class, name = "completed"),
            @JsonSubTypes.Type(value = HistoryEvent.HandedOver.class, name = "handed-over"),
            @JsonSubTypes.Type(value = HistoryEvent.AtTheEnd.class, name = "at-the-end")
          })
          HistoryEvent event)
      implements Line {}

  /** A machine's stream showed an order with these statuses in its history. */
  record Streamed(int machine, String order, List<String> events, long at) implements Line {}

  /** What the customer and the kitchen were told about an order for online payment. */
  record Told(JsonNode order) implements Line {}

  /** A payment, as the stand-in for Stripe had it at the end. */
  record Ledger(Payment payment) implements Line {}

  /**
   * Such an order, as one machine showed it at the end.
   *
   * @param order empty if the machine does not have it
   */
  record ReadBack(String machine, String id, JsonNode order) implements Line {}

  /** What a replica manager reported when all was over. */
  record State(String replicaManager, String digest, JsonNode timestamp) implements Line {}

  /** How often something happened that the calls do not show, such as a backup. */
  record Count(String what, long number) implements Line {}

  /** A violation that was seen during the run, such as a valid request that was refused. */
  record Finding(String what, long at) implements Line {}

  /**
   * @param loadEnd when the customers stopped
   */
  record End(long loadEnd) implements Line {}
}
