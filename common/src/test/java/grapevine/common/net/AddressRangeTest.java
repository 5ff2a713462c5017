package grapevine.common.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class AddressRangeTest {
  @Test
  void a_range_has_all_addresses_with_the_same_first_bits() {
    assertThat(has("10.0.0.5", "10.0.0.5")).isTrue();
    assertThat(has("10.0.0.5", "10.0.0.4")).isFalse();
    assertThat(has("10.32.0.0/11", "10.63.255.255")).isTrue();
    assertThat(has("10.32.0.0/11", "10.64.0.0")).isFalse();
    assertThat(has("0.0.0.0/0", "203.0.113.7")).isTrue();
    assertThat(has("0.0.0.0/0", "::1")).isFalse();
    assertThat(has("2001:db8::/32", "2001:db8:ffff::1")).isTrue();
    assertThat(has("2001:db8::/32", "2001:db9::1")).isFalse();
  }

  /** A name would be looked up, and could lead elsewhere later. */
  @Test
  void names_and_nonsense_are_refused() {
    for (String wrong :
        new String[] {
          "",
          "proxy.example",
          "10.0.0",
          "10.0.0.256",
          "10.0.0.1.",
          "10.0.0.0/33",
          "10.0.0.0/",
          "1:2",
          "::1/129",
          "10.0.0.0/-1",
          "fe80::1%lo"
        }) {
      assertThatThrownBy(() -> AddressRange.parse(wrong))
          .as(wrong)
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("10.0.0.0/8");
    }
  }

  private static boolean has(String range, String address) {
    return AddressRange.parse(range).contains(AddressRange.address(address).orElseThrow());
  }
}
