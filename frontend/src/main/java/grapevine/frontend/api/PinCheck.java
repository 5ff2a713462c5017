package grapevine.frontend.api;

import grapevine.common.Hash128;
import grapevine.common.security.GuestIdSigner;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.tablets.CheckPin;
import grapevine.ordering.tablets.TabletQuery;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** Lets a manager's PIN allow one refund or correction on a paired tablet (T3). */
@NullMarked
public record PinCheck(GuestIdSigner keys) {
  /** Refuses the request unless the tap has the right PIN of the owner or a manager. */
  public CompletableFuture<Void> require(ApiCallContext call, Tap tap, String restaurantId) {
    String hash = keys.pinHashOf(tap.author(), Objects.requireNonNull(tap.pin()));
    // A retry is no new guess, but another PIN under the same key is.
    Hash128 callId = call.callIdOfStep("pin " + hash);
    return call.ask(new TabletQuery.GetTablets(restaurantId))
        .thenCompose(
            seen -> {
              if (seen.answer().people().stream()
                  .noneMatch(it -> it.id().equals(tap.author()) && it.canApprove())) {
                throw ProblemCode.NOT_ALLOWED.refused(
                    "This needs the owner or a manager, with a PIN of at least six digits.");
              }
              return call.force(callId, callId, new CheckPin(tap.author(), hash));
            })
        .thenAccept(
            ruled -> {
              if (ruled.result() instanceof ForcedResult.PinRefused refused) {
                throw ProblemCode.NOT_ALLOWED.refused(
                    refused.guessesLeft() > 0
                        ? "The PIN is wrong, so nothing was done. Five wrong PINs lock it."
                        : "This PIN is locked after five wrong guesses. Log in with your password, and choose a new one.");
              }
              ForcedCall.requireDone(ruled.result());
            });
  }
}
