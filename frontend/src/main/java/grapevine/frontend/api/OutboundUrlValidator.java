package grapevine.frontend.api;

import grapevine.common.net.OutboundDestination;
import grapevine.common.region.Phrase;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.webhooks.WebhookQuery;
import java.util.concurrent.CompletableFuture;

/**
 * Validates a URL that a user wants the cluster to call, such as a webhook's, so that the user
 * learns of a mistake early. The code that sends to the URL checks it again on each call, and also
 * resolves the host name.
 */
public final class OutboundUrlValidator {
  private OutboundUrlValidator() {}

  /**
   * @param pointer to the field of the body that has the URL
   */
  public static CompletableFuture<Void> require(ApiCallContext call, String pointer, String url) {
    return call.ask(new WebhookQuery.GetAddressAllowlist())
        .thenAccept(
            seen -> {
              try {
                OutboundDestination.ofUrl(url).requireAllowed(seen.answer().addresses());
              } catch (IllegalArgumentException e) {
                throw ProblemCode.FIELD_INVALID.refusedAt(pointer, Phrase.of(e)::in);
              }
            });
  }
}
