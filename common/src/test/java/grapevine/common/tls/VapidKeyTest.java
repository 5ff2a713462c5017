package grapevine.common.tls;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.security.ClusterKey;
import java.util.Arrays;
import java.util.Base64;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VapidKeyTest {
  private static final ClusterKey KEY = ClusterKey.of("00112233445566778899aabbccddeeff");

  /** Another key would end the subscriptions of all browsers. */
  @Test
  void a_cluster_key_gives_the_same_key_in_every_release() {
    assertThat(new VapidKey(KEY).applicationServerKey())
        .isEqualTo(
            "BCBI3J0KHAf4FQ8rLwmr5kkBQWeNjczrZHtn83OVqNOp-jyCcEEGszKin0_IyHEfkyc35X0StnFPchanWILen_w");
  }

  @Test
  void an_invited_process_has_the_same_key_and_another_cluster_has_another() {
    ClusterKey invited = ClusterKey.of(KEY.shareFor("front end fe3", Set.of(), "", ""));
    ClusterKey other = ClusterKey.of("the key of another cluster");

    assertThat(new VapidKey(invited).privateKey()).isEqualTo(new VapidKey(KEY).privateKey());
    assertThat(new VapidKey(other).publicKey()).isNotEqualTo(new VapidKey(KEY).publicKey());
  }

  @Test
  void browsers_get_the_point_with_which_the_standard_encoding_ends() {
    VapidKey key = new VapidKey(KEY);
    byte[] encoded = key.publicKey().getEncoded();

    assertThat(Base64.getUrlDecoder().decode(key.applicationServerKey()))
        .isEqualTo(Arrays.copyOfRange(encoded, encoded.length - 65, encoded.length));
  }
}
