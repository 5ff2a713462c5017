package grapevine.frontend.api;

import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.Operation;
import java.util.concurrent.CompletableFuture;

/** Makes a forced update for a request, and turns its refusal into a problem. */
public final class ForcedCall {
  private ForcedCall() {}

  /**
   * @param body the parsed body; a retry must have an equal one
   */
  public static CompletableFuture<Void> decide(ClusterCall call, Object body, Operation operation) {
    return call.force(call.callId(), call.requestHash(body), operation)
        .thenAccept(ruled -> requireDone(ruled.result()));
  }

  public static void requireDone(ForcedResult result) {
    if (!(result instanceof ForcedResult.Done)) {
      throw problem(result).refused();
    }
  }

  private static Problem problem(ForcedResult result) {
    if (result instanceof ForcedResult.NameTaken) {
      return Problem.of(ProblemCode.NAME_TAKEN);
    }
    if (result instanceof ForcedResult.ClaimLost) {
      // Strangers must not learn which courier has it.
      return Problem.of(ProblemCode.CLAIM_LOST);
    }
    if (result instanceof ForcedResult.SoldOut soldOut) {
      return soldOut(soldOut);
    }
    if (result instanceof ForcedResult.VoucherUsedUp) {
      return Problem.of(ProblemCode.VOUCHER_USED_UP);
    }
    if (result instanceof ForcedResult.VoucherTaken) {
      return Problem.of(ProblemCode.VOUCHER_TAKEN);
    }
    if (result instanceof ForcedResult.VoucherChanged) {
      return Problem.of(
          ProblemCode.PRICE_CHANGED, "The voucher's discount has changed. Ask for a new quote.");
    }
    if (result instanceof ForcedResult.AccountGone) {
      return Problem.of(ProblemCode.ACCOUNT_UNKNOWN);
    }
    if (result instanceof ForcedResult.LinkGone) {
      return Problem.of(ProblemCode.LINK_GONE);
    }
    if (result instanceof ForcedResult.StaffFull) {
      return Problem.of(ProblemCode.STAFF_FULL);
    }
    if (result instanceof ForcedResult.PasswordChanged) {
      return Problem.of(ProblemCode.CREDENTIALS_WRONG, "The password has just been changed.");
    }
    // Not the client's fault: replica manager and front end run different releases.
    throw new IllegalStateException("a forced update was decided as " + result);
  }

  private static Problem soldOut(ForcedResult.SoldOut soldOut) {
    String detail =
        soldOut.left() == 0
            ? "This dish is sold out. No order was placed. Order again without it."
            : "Only " + soldOut.left() + " left. No order was placed. Order again with fewer.";
    return Problem.of(ProblemCode.SOLD_OUT, detail)
        .with("itemId", soldOut.itemId())
        .with("portionsLeft", soldOut.left());
  }
}
