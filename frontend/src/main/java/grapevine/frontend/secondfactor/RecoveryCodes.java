package grapevine.frontend.secondfactor;

import grapevine.common.Hash128;
import grapevine.common.security.MacKey;
import grapevine.ordering.accounts.SecondFactor;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.commons.codec.binary.Base32;

/**
 * One set of recovery codes. Each has 80 bits, so nobody can guess one, even from its fast hash.
 * The hashes need no key, so they outlast any change of the cluster key.
 *
 * @param shown like ABCD-EFGH-JKLM-NPQR
 */
public record RecoveryCodes(String accountId, List<String> shown) {
  private static final int BYTES = 10;

  /**
   * The same seed gives the same codes, so that a retry can show them again although only their
   * hashes are stored.
   */
  public static RecoveryCodes derive(MacKey key, String accountId, String seed) {
    return new RecoveryCodes(
        accountId,
        IntStream.range(0, SecondFactor.RECOVERY_CODES)
            .mapToObj(place -> key.mac(place + " " + accountId + " " + seed))
            .map(mac -> new Base32().encodeToString(Arrays.copyOf(mac, BYTES)))
            .map(code -> code.replaceAll("(.{4})(?=.)", "$1-"))
            .toList());
  }

  public List<Hash128> hashes() {
    return shown.stream()
        .map(code -> hashOf(new TypedCode(TypedCode.clean(code)), accountId))
        .toList();
  }

  /** Base32 has no 0, 1 or 8, so whoever copies those from paper means O, I and B. */
  public static Hash128 hashOf(TypedCode code, String accountId) {
    String meant = code.text().replace('0', 'O').replace('1', 'I').replace('8', 'B');
    return Hash128.ofText("grapevine/recovery-code/1", accountId, meant);
  }

  @Override
  public String toString() {
    return "recovery codes";
  }
}
