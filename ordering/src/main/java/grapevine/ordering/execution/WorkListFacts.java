package grapevine.ordering.execution;

import grapevine.ordering.ForcedStorageSchema;
import grapevine.ordering.OperationKind;
import grapevine.ordering.erasure.Erasure;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.payments.OrderPaymentIssues;
import grapevine.ordering.payments.Reconciliation;
import grapevine.ordering.payments.SurpriseAlert;
import grapevine.ordering.state.Fact;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.WorkListEntry;
import grapevine.ordering.state.WorkListFact;
import grapevine.ordering.webhooks.Webhook;
import java.util.List;
import java.util.Map;

/**
 * Lists every type of stored fact that can appear in a list of unfinished work ({@link
 * WorkListFact}).
 */
public final class WorkListFacts {
  /** By the first part of their keys. */
  private static final Map<String, Class<? extends WorkListFact>> TYPES =
      Map.ofEntries(
          Map.entry("action", Action.class),
          Map.entry("comparison", Reconciliation.class),
          Map.entry("erasure", Erasure.class),
          Map.entry("money-cases", OrderPaymentIssues.class),
          Map.entry("surprise-alert", SurpriseAlert.class),
          Map.entry("webhook", Webhook.class));

  private WorkListFacts() {}

  /** Empty for all rows but those of listed facts. */
  public static List<WorkListEntry> listingsOf(OperationRow row) {
    if (row.indexEntry().kind() != OperationKind.FACT) {
      return List.of();
    }
    String key = Fact.keyIn(row);
    Class<? extends WorkListFact> type = TYPES.get(ForcedStorageSchema.kindOf(key));
    return type == null ? List.of() : Fact.read(row, type).listings(row.callId());
  }
}
