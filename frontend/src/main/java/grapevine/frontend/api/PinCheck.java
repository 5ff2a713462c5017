package grapevine.frontend.api;

import grapevine.common.Hash128;
import grapevine.common.security.GuestIdSigner;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.orders.Order;
import grapevine.ordering.tablets.CheckPin;
import grapevine.ordering.tablets.TabletQuery;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Lets a PIN allow one refund or correction on a paired tablet (T3). */
@NullMarked
public record PinCheck(GuestIdSigner keys) {
  /** Refuses the request unless the approval has the right PIN of the owner or a manager. */
  public CompletableFuture<Void> require(
      ApiCallContext call, Tap.Approval approval, String restaurantId) {
    return requireOnce(call, approval, restaurantId, null);
  }

  /** For taking money off a sale, where its seller's PIN will do too (T9). A tap may have none. */
  public CompletableFuture<Void> requireIfGiven(ApiCallContext call, Tap tap, Order sale) {
    Tap.Approval approval = tap.approval();
    return approval == null
        ? CompletableFuture.completedFuture(null)
        : requireOnce(call, approval, sale.restaurantId(), sale.soldBy());
  }

  private CompletableFuture<Void> requireOnce(
      ApiCallContext call, Tap.Approval approval, String restaurantId, @Nullable String seller) {
    String hash = keys.pinHashOf(approval.manager(), approval.pin());
    // A retry is no new guess, but another PIN under the same key is.
    return check(
        call, approval.manager(), hash, restaurantId, seller, call.callIdOfStep("pin " + hash));
  }

  /**
   * Like {@link #require}, for a request without an idempotency key, of which each try is a guess.
   */
  public CompletableFuture<Void> requireForRead(
      ApiCallContext call, Tap.Approval approval, String restaurantId) {
    Hash128 callId = Hash128.ofText("grapevine/pin-guess/1", UUID.randomUUID().toString());
    return check(
        call,
        approval.manager(),
        keys.pinHashOf(approval.manager(), approval.pin()),
        restaurantId,
        null,
        callId);
  }

  private static CompletableFuture<Void> check(
      ApiCallContext call,
      String person,
      String hash,
      String restaurantId,
      @Nullable String seller,
      Hash128 callId) {
    return call.ask(new TabletQuery.GetTablets(restaurantId))
        .thenCompose(
            seen -> {
              TabletQuery.FoundTablets staff = seen.answer();
              if (!staff.canApprove(person) && !(person.equals(seller) && staff.hasPin(person))) {
                throw ProblemCode.NOT_ALLOWED.refused(
                    "This needs the owner or a manager, with a PIN of at least six digits.");
              }
              return call.force(callId, callId, new CheckPin(person, hash));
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
