package grapevine.ordering.webhooks;

import grapevine.ordering.OperationType;
import java.util.List;

/** The operations of this feature. */
public final class WebhookOperations {
  public static final List<OperationType> TYPES =
      List.of(
          AddWebhook.TYPE,
          SwitchWebhook.TYPE,
          TestWebhook.TYPE,
          ResendDelivery.TYPE,
          Announce.TYPE,
          SetAddressExceptions.TYPE);

  private WebhookOperations() {}
}
