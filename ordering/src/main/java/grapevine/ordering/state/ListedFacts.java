package grapevine.ordering.state;

import grapevine.common.Json;
import grapevine.ordering.ForcedFacts;
import grapevine.ordering.erasure.Erasure;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.payments.Comparison;
import grapevine.ordering.payments.OrderCases;
import grapevine.ordering.webhooks.Webhook;
import java.util.List;
import java.util.Map;

/** The types of {@link ListedFact}s, of all features. */
public final class ListedFacts {
  /** By the first part of their keys. */
  private static final Map<String, Class<? extends ListedFact>> TYPES =
      Map.ofEntries(
          Map.entry("action", Action.class),
          Map.entry("comparison", Comparison.class),
          Map.entry("erasure", Erasure.class),
          Map.entry("money-cases", OrderCases.class),
          Map.entry("webhook", Webhook.class));

  private ListedFacts() {}

  /** Empty for all rows but those of listed facts. */
  public static List<Listing> listingsOf(OperationRow row) {
    if (row.indexEntry().kind() != OperationKind.FACT) {
      return List.of();
    }
    String key = Fact.keyIn(row);
    Class<? extends ListedFact> type = TYPES.get(ForcedFacts.kindOf(key));
    return type == null
        ? List.of()
        : Json.readOwn(Fact.valueIn(row, key), type).listings(row.callId());
  }
}
