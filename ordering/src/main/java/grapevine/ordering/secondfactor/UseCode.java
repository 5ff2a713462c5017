package grapevine.ordering.secondfactor;

import grapevine.common.Hash128;
import grapevine.common.security.SecretBox;
import grapevine.ordering.Bounds;
import grapevine.ordering.Operation;

/**
 * Uses up a right code. This is a causal update, so that a login needs no majority. Its call id
 * derives from the code, so a replica manager that has it refuses another request's use of that
 * code (R6).
 *
 * @param request a hash of the request's path and idempotency key, by which a retry is recognised
 */
public record UseCode(Hash128 request, long atMillis) implements Operation {
  public UseCode {
    Bounds.present("request", request);
  }

  /**
   * Each time step has its own id. Remembering only the last step would lock the account after a
   * login under a clock that was far ahead.
   */
  public static Hash128 idOfAppCode(SecretBox.Sealed secret, long step) {
    return Hash128.ofText("grapevine/app-code/1", secret.text(), Long.toString(step));
  }

  public static Hash128 idOfRecoveryCode(Hash128 hash) {
    return Hash128.ofText("grapevine/recovery-code-use/1", hash.hex());
  }
}
