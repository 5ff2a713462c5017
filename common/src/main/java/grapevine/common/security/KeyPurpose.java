package grapevine.common.security;

import java.util.EnumSet;
import java.util.Set;

/**
 * The purposes for which keys are derived from the cluster key. Each purpose's text is an input to
 * the key derivation, so it must never change.
 */
public enum KeyPurpose {
  AUTHORITY("grapevine/authority/1"),
  INVITATION("grapevine/invitation/1"),
  MACHINE_INVITATION("grapevine/machine-invitation/1"),
  ACME_ACCOUNT("grapevine/acme-account/1"),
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

  /** Whether its key stays when the cluster key is replaced, because stored ids follow from it. */
  boolean isPermanent() {
    return this == GUEST_OF_KEY;
  }

  /** What a front end needs to know its customers again. */
  public static Set<KeyPurpose> ofFrontEnds() {
    return EnumSet.of(SESSION, GUEST_SIGNATURE, GUEST_OF_KEY, TOKEN);
  }
}
