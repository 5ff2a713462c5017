package grapevine.frontend.api.vouchers;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.FieldRefused;
import grapevine.frontend.api.CallHandler;
import grapevine.frontend.api.ClusterCall;
import grapevine.frontend.api.ClusterCall.Seen;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.api.OperatorRights;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.Operation;
import grapevine.ordering.text.TypedVoucher;
import grapevine.ordering.vouchers.GetVoucher;
import grapevine.ordering.vouchers.IssueVoucher;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** {@code POST /v1/vouchers}: operators issue vouchers with a limited number of uses. */
public record VoucherApi(CallHandler calls, OperatorRights operators) {
  public void addTo(Router router) {
    router.post("/v1/vouchers", calls.firstWrite(this::issue));
  }

  /** Also the reply, in which the code has its normal spelling. */
  record VoucherRequest(
      String code,
      long discountPence,
      int limit,
      @JsonInclude(JsonInclude.Include.NON_NULL) Integer limitPerCustomer) {
    VoucherRequest {
      code = new IssueVoucher(TypedVoucher.clean(code), discountPence, limit).code();
      if (limitPerCustomer != null && (limitPerCustomer < 1 || limitPerCustomer > limit)) {
        throw new FieldRefused("limitPerCustomer", "limitPerCustomer must be from 1 to limit");
      }
    }

    Operation toOperation(int level) {
      Boolean spelled = level >= IssueVoucher.SPELLED_LEVEL ? true : null;
      return new IssueVoucher(code, discountPence, limit, limitPerCustomer, spelled);
    }
  }

  private CompletableFuture<Reply> issue(ClusterCall call) {
    operators.require(call);
    VoucherRequest body = call.body(VoucherRequest.class);
    return call.askIfKnown(new GetVoucher(body.code()))
        .thenAccept(known -> requireFree(body.code(), known))
        .thenCompose(free -> ForcedCall.decide(call, body, body.toOperation(call.level())))
        .thenApply(done -> Reply.json(201, body));
  }

  /**
   * Built-in vouchers cannot be replaced. Their list never changes, so no race is possible. Nor can
   * a code differ from another one only by dashes, because people leave them out. Before feature
   * level 6, two such codes that are issued in the same moment can both succeed; then each is found
   * by its exact spelling.
   */
  private static void requireFree(String code, Optional<Seen<GetVoucher.FoundVoucher>> known) {
    boolean isTaken =
        known.isPresent()
            && (known.get().answer().builtIn() || !known.get().answer().code().equals(code));
    if (isTaken) {
      throw ProblemCode.VOUCHER_TAKEN.refused();
    }
  }
}
