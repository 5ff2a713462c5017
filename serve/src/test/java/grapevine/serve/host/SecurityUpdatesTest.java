package grapevine.serve.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class SecurityUpdatesTest {
  private static final String ON =
      """
      APT::Periodic "";
      APT::Periodic::Update-Package-Lists "1";
      APT::Periodic::Unattended-Upgrade "always";
      """;

  @Test
  void updates_are_automatic_only_if_apt_both_fetches_and_installs_them() {
    assertThat(SecurityUpdates.areTurnedOn(ON)).isTrue();
    assertThat(SecurityUpdates.areTurnedOn("")).isFalse();
    assertThat(SecurityUpdates.areTurnedOn(ON.replace("always", "0"))).isFalse();
    assertThat(SecurityUpdates.areTurnedOn(ON.replace("1", "0"))).isFalse();
    assertThat(SecurityUpdates.areTurnedOn(ON + "APT::Periodic::Enable \"0\";")).isFalse();
  }
}
