package grapevine.frontend.api.tablets;

import grapevine.common.InvalidFieldException;
import grapevine.common.security.GuestIdSigner;
import grapevine.frontend.api.ApiCallContext;
import grapevine.frontend.api.CallerPermissions;
import grapevine.frontend.api.ClusterEndpointWrapper;
import grapevine.frontend.api.ForcedCall;
import grapevine.frontend.http.Reply;
import grapevine.frontend.http.Router;
import grapevine.ordering.tablets.Pin;
import grapevine.ordering.tablets.SetPin;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** {@code PUT /v1/pin}: sets the PIN with which the caller signs in on paired tablets. */
@NullMarked
public record PinApi(ClusterEndpointWrapper calls, GuestIdSigner keys) {
  public void addTo(Router router) {
    router.bind("setPin", calls.repeatableWrite(this::set));
  }

  record PinRequest(String pin) {
    PinRequest {
      if (pin == null || !pin.matches("[0-9]{4,12}")) {
        throw new InvalidFieldException("pin", "A PIN has 4 to 12 digits.");
      }
      if (pin.chars().distinct().count() == 1 || "01234567890 09876543210".contains(pin)) {
        throw new InvalidFieldException("pin", "This PIN is too easy to guess. Choose another.");
      }
    }

    @Override
    public String toString() {
      return "a PIN";
    }
  }

  private CompletableFuture<Reply> set(ApiCallContext call) {
    String accountId = CallerPermissions.requireAccount(call);
    String pin = call.body(PinRequest.class).pin();
    SetPin set =
        new SetPin(
            accountId,
            keys.pinHashOf(accountId, pin),
            Pin.checkOf(accountId, pin),
            pin.length() >= Pin.APPROVAL_DIGITS);
    return ForcedCall.decide(call, call.salted(set), set)
        .thenApply(done -> Reply.json(200, Map.of("longEnoughToApprove", set.canApprove())));
  }
}
