package grapevine.replica.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import grapevine.common.region.Language;
import grapevine.common.security.SecretBox;
import grapevine.common.time.VirtualTime;
import grapevine.ordering.connections.StripeChange;
import grapevine.ordering.connections.StripeConnection;
import grapevine.replica.StateInMemory;
import grapevine.replica.TestCluster;
import grapevine.replica.input.InputQueue;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Refusals that come before any call to Stripe. {@code StripeKeyTest} has the stand-in. */
@NullMarked
class StripeConnectorTest {
  private final VirtualTime time = new VirtualTime();
  private final StripeConnector connector =
      new StripeConnector(
          new OutsideServices(
              TestCluster.KEY, Optional.empty(), Optional.empty(), Optional.empty()),
          TestCluster.KEY,
          new StateInMemory(),
          new InputQueue(1, 1, 1, time),
          time);

  @Test
  void a_refusal_and_its_reason_are_in_the_operators_language() {
    assertThat(refusalOfUnreadableKey("en"))
        .isEqualTo(
            "This key cannot be used: the key was stored with another cluster key, so paste it again.");
    assertThat(refusalOfUnreadableKey("es"))
        .isEqualTo(
            "No se puede usar esta clave: se guardó con otra clave del clúster, así que pégala de nuevo.");
  }

  private String refusalOfUnreadableKey(String tag) {
    Language language = Language.find(tag).orElseThrow();
    SecretBox.Sealed key =
        TestCluster.KEY.secretBox().seal(StripeConnection.SECRET_PURPOSE, "sk_test_a");
    StripeChange change = new StripeChange(StripeChange.Kind.CONNECT, key, null, false, 0, null);
    return catchThrowableOfType(
            StripeConnector.Refused.class, () -> connector.carryOut(change, "", language))
        .problem(language)
        .detail();
  }
}
