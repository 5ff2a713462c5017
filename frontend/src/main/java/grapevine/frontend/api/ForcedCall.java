package grapevine.frontend.api;

import grapevine.common.region.Region;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.Operation;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Submits a forced update (one that all replica managers apply in the same order) for a request. If
 * the cluster rejects the update, this class turns the rejection into an error response.
 */
public final class ForcedCall {
  /** The refusals that need no detail. Strangers must not learn which courier has a claim. */
  private static final Map<Class<? extends ForcedResult>, ProblemCode> CODES =
      Map.of(
          ForcedResult.NameTaken.class,
          ProblemCode.NAME_TAKEN,
          ForcedResult.ClaimLost.class,
          ProblemCode.CLAIM_LOST,
          ForcedResult.VoucherUsedUp.class,
          ProblemCode.VOUCHER_USED_UP,
          ForcedResult.VoucherTaken.class,
          ProblemCode.VOUCHER_TAKEN,
          ForcedResult.AccountGone.class,
          ProblemCode.ACCOUNT_UNKNOWN,
          ForcedResult.LinkGone.class,
          ProblemCode.LINK_GONE,
          ForcedResult.StaffFull.class,
          ProblemCode.STAFF_FULL,
          ForcedResult.BlocksFull.class,
          ProblemCode.BLOCKS_FULL);

  private ForcedCall() {}

  /**
   * @param body the parsed body; a retry must have an equal one
   */
  public static CompletableFuture<Void> decide(
      ApiCallContext call, Object body, Operation operation) {
    return call.force(call.callId(), call.requestHash(body), operation)
        .thenAccept(ruled -> requireDone(ruled.result()));
  }

  public static void requireDone(ForcedResult result) {
    if (!(result instanceof ForcedResult.Done)) {
      throw problem(result).refused();
    }
  }

  private static Problem problem(ForcedResult result) {
    if (CODES.containsKey(result.getClass())) {
      return Problem.of(CODES.get(result.getClass()));
    }
    if (result instanceof ForcedResult.SoldOut soldOut) {
      return soldOut(soldOut);
    }
    if (result instanceof ForcedResult.RegionFixed fixed) {
      return regionFixed(fixed.region());
    }
    if (result instanceof ForcedResult.VoucherChanged) {
      return Problem.of(
          ProblemCode.PRICE_CHANGED, "The voucher's discount has changed. Ask for a new quote.");
    }
    if (result instanceof ForcedResult.AccessEnded) {
      return Problem.of(
          ProblemCode.NOT_ALLOWED,
          "Your session or your role has just ended, so nothing was done. Log in again.");
    }
    if (result instanceof ForcedResult.PasswordChanged) {
      return Problem.of(
          ProblemCode.CREDENTIALS_WRONG,
          "The password has just been changed. Log in with the new password.");
    }
    // Not the client's fault: replica manager and front end run different releases.
    throw new IllegalStateException("a forced update was decided as " + result);
  }

  public static Problem regionFixed(Region region) {
    return Problem.of(
        ProblemCode.REGION_FIXED,
        "This cluster's region is %s (%s, %s). A region can be chosen only once, in a new cluster without the demo, before its first restaurant, voucher or service fee."
            .formatted(region.country(), region.currency(), region.timeZone()));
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
