package grapevine.common.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Only texts and bytes are looked at here. No name is resolved, and nothing is called. */
class OutboundDestinationTest {
  private static final OutboundDestination TILL =
      OutboundDestination.ofUrl("https://till.example/orders");

  @Test
  void special_addresses_are_not_public_in_any_form() throws UnknownHostException {
    assertThat(
            addresses(
                """
        0.0.0.0 10.255.255.255 100.64.0.0 100.127.255.255 127.0.0.1 169.254.0.1 172.16.0.0
        172.31.255.255 192.0.0.1 192.0.2.1 192.88.99.1 192.168.0.1 198.19.255.255 198.51.100.1
        203.0.113.1 224.0.0.1 240.0.0.1 255.255.255.255 :: ::1 ::127.0.0.1 ::ffff:10.0.0.1
        ::ffff:0:10.0.0.1 64:ff9b::10.0.0.1 64:ff9b:1::1 100::1 2001::1 2001:db8::1 2002:a00:1::
        3fff::1 5f00::1 fc00::1 fdff::1 fe80::1 fec0::1 ff02::1
        """))
        .noneMatch(PublicAddresses::isPublic);
    // A resolver can give a mapped address as IPv6, which Java's parser never does.
    byte[] mapped = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -1, -1, 127, 0, 0, 1};
    assertThat(PublicAddresses.isPublic(Inet6Address.getByAddress(null, mapped, -1))).isFalse();
  }

  @Test
  void their_neighbours_are_public() {
    assertThat(
            addresses(
                """
        11.0.0.0 100.63.255.255 100.128.0.0 172.15.255.255 172.32.0.0 198.20.0.0 223.255.255.255
        2001:200:: 2a00:: 64:ff9b::11.0.0.0
        """))
        .allMatch(PublicAddresses::isPublic);
  }

  @Test
  void a_name_may_be_called_only_if_all_its_addresses_are_public() {
    assertThat(TILL.refusal(List.of(), addresses("11.0.0.0 2a00::"))).isEmpty();
    assertThat(TILL.refusal(List.of(), addresses("11.0.0.0 10.0.0.1"))).isPresent();
    assertThat(TILL.refusal(List.of("till.example:443"), addresses("10.0.0.1"))).isEmpty();
    assertThat(TILL.refusal(List.of("till.example:80"), addresses("10.0.0.1"))).isPresent();
  }

  @Test
  void plain_http_and_private_hosts_need_an_exception() {
    for (String url :
        List.of(
            "http://till.example/",
            "https://LocalHost./",
            "https://a.localhost/",
            "https://10.0.0.1/",
            "https://[::FFFF:a00:1]/",
            "https://[::1]:8/")) {
      OutboundDestination to = OutboundDestination.ofUrl(url);
      assertThat(to.refusal(List.of())).as(url).isPresent();
      assertThat(to.refusal(List.of(OutboundDestination.exception(to.hostAndPort()))))
          .as(url)
          .isEmpty();
    }
    assertThat(OutboundDestination.ofUrl("HTTPS://Till.Example").refusal(List.of())).isEmpty();
  }

  @Test
  void odd_spellings_and_other_kinds_of_address_are_not_read() {
    String urls =
        """
        https://2130706433/ https://0x7f000001/ https://0177.0.0.1/ https://011.0.0.1/ https://127.1/
        https://127.0.0.1./ https://127.0.0.0x1/ https://%31%32%37.0.0.1/ https://[fe80::1%25lo]/
        https://ann:pw@till.example/ https://@till.example/ https://till.example\\@a.example/
        https://till.example/#a https://till.example:0/ https://till.example:65536/ https:///a
        https:till.example ftp://till.example/ file:///a till.example https://\uff11.0.0.1/
        """;
    for (String url : urls.strip().split("\\s+", -1)) {
      assertThatThrownBy(() -> OutboundDestination.ofUrl(url), url)
          .isInstanceOf(IllegalArgumentException.class);
    }
  }

  private static List<InetAddress> addresses(String texts) {
    return Stream.of(texts.strip().split("\\s+", -1))
        .map(text -> AddressRange.address(text).orElseThrow())
        .toList();
  }
}
