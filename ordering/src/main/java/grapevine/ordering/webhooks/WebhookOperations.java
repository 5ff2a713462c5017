package grapevine.ordering.webhooks;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.OperationType;
import java.util.List;

/** The operations of this feature. */
public final class WebhookOperations {
  public static final List<OperationType> TYPES =
      List.of(
          new OperationType("add-webhook", AddWebhook.class).since(FeatureLevel.SIXTH),
          new OperationType("switch-webhook", SwitchWebhook.class).since(FeatureLevel.SIXTH),
          new OperationType("test-webhook", TestWebhook.class).since(FeatureLevel.SIXTH),
          new OperationType("resend-delivery", ResendDelivery.class).since(FeatureLevel.SIXTH),
          new OperationType("announce", Announce.class).since(FeatureLevel.SIXTH),
          new OperationType("set-address-exceptions", SetAddressExceptions.class)
              .since(FeatureLevel.SIXTH));

  private WebhookOperations() {}
}
