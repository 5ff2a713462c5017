package grapevine.common.security;

import java.util.EnumSet;
import java.util.Set;

/**
 * What keys are derived from the cluster key for. Their texts decide the keys, so they must never
 * change.
 */
public enum KeyPurpose {
  AUTHORITY("grapevine/authority/1"),
  INVITATION("grapevine/invitation/1"),
  SESSION("grapevine/session/1"),
  GUEST_SIGNATURE("grapevine/guest-signature/1"),
  GUEST_OF_KEY("grapevine/guest-of-key/1"),
  TOKEN("grapevine/token/1");

  private final String text;

  KeyPurpose(String text) {
    this.text = text;
  }

  String text() {
    return text;
  }

  /** What a front end needs to know its customers again. */
  public static Set<KeyPurpose> ofFrontEnds() {
    return EnumSet.of(SESSION, GUEST_SIGNATURE, GUEST_OF_KEY, TOKEN);
  }
}
