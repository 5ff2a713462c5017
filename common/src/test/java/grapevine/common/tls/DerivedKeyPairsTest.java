package grapevine.common.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.security.KeyPair;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class DerivedKeyPairsTest {
  /** The key pair in RFC 6979, section A.2.5. */
  @Test
  void the_public_key_is_the_one_of_the_private_key() {
    BigInteger number =
        new BigInteger("C9AFA9D845BA75166B5C215767B1D6934E50C3DB36E89B127B8A622B120F6721", 16);
    KeyPair pair = DerivedKeyPairs.of(number.subtract(BigInteger.ONE).toByteArray());

    assertThat(((ECPrivateKey) pair.getPrivate()).getS()).isEqualTo(number);
    assertThat(((ECPublicKey) pair.getPublic()).getW().getAffineX())
        .isEqualTo(
            new BigInteger("60FED4BA255A9D31C961EB74C6356D68C049B8923B61FA6CE669622E60F29FB6", 16));
    assertThat(((ECPublicKey) pair.getPublic()).getW().getAffineY())
        .isEqualTo(
            new BigInteger("7903FE1008B8BC99A41AE9E95628BC64F2F1B20C2D7E9F5177A3C294D4462299", 16));
  }

  @Test
  void every_secret_gives_a_pair_and_always_the_same() {
    for (int i = 0; i < 256; i += 15) {
      byte[] secret = new byte[32];
      Arrays.fill(secret, (byte) i);
      assertThat(DerivedKeyPairs.of(secret).getPublic())
          .isEqualTo(DerivedKeyPairs.of(secret).getPublic());
    }
  }
}
