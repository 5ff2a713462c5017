package grapevine.common.security;

import grapevine.common.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The secret that all processes of a cluster share. The cluster key is never used directly. A
 * separate key is derived from the cluster key for each purpose, so that a leaked key is useless
 * for any other purpose.
 *
 * <p>A key is replaced by adding a line with a new secret to its file. Whatever gives power comes
 * from the newest secret. Whatever identifies something comes from the first, and so never changes.
 */
public final class ClusterKey {
  public static final int KEY_BYTES_MIN = 16;
  public static final int FILE_BYTES_MAX = 16 << 10;

  /** So many lines fit into a file. */
  public static final int REVISION_MAX = 100;

  /** For so long, guests and the links to orders are still known by a key that was replaced. */
  public static final Duration GRACE = Duration.ofDays(7);

  private static final int SECRET_BYTES = 32;
  private static final int FINGERPRINT_BYTES = 16;
  private static final Logger LOG = LoggerFactory.getLogger(ClusterKey.class);
  private static final Pattern HEX = Pattern.compile("(?:[0-9a-fA-F]{2})+");
  private static final String BEARER = "Bearer ";
  private static final int CLUSTER_ID_BYTES = 4;
  private static final Set<PosixFilePermission> OWNER_ONLY =
      EnumSet.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);

  /** An old key file can have this word behind the key. It is not part of the secret. */
  private static final Pattern MARKED = Pattern.compile("(\\p{XDigit}+)\\s+encrypted");

  /** The key as it was, and a line with the number, time and secret of the next revision. */
  private static final Pattern REVISED =
      Pattern.compile("(?s)(.+)\\nrevision (\\d{1,3}) (\\S+) (\\p{XDigit}{64})");

  private final String clusterId;
  private final Function<KeyPurpose, Optional<byte[]>> keys;
  private final String linkCredential;
  private final String metricsCredential;
  private final String linkDigest;
  private final List<String> earlierLinkDigests;
  private final String metricsDigest;
  private final ProcessCredentials ofProcess;
  private final Path file;
  private final ClusterKey previous;
  private final Instant revisedAt;

  private ClusterKey(byte[] secret) {
    MacKey root = new MacKey(secret);
    clusterId =
        HexFormat.of()
            .formatHex(Arrays.copyOf(root.mac("grapevine/cluster-id/1"), CLUSTER_ID_BYTES));
    keys = purpose -> Optional.of(root.mac(purpose.text()));
    linkCredential = linkCredential(root);
    metricsCredential = HexFormat.of().formatHex(root.mac("grapevine/metrics/1"));
    linkDigest = digest(linkCredential);
    earlierLinkDigests = List.of();
    metricsDigest = digest(metricsCredential);
    ofProcess = null;
    file = null;
    previous = null;
    revisedAt = null;
  }

  private ClusterKey(ClusterKey previous, Instant revisedAt, byte[] secret) {
    ClusterKey newest = new ClusterKey(secret);
    clusterId = previous.clusterId;
    keys = purpose -> (purpose.isPermanent() ? previous : newest).keys.apply(purpose);
    linkCredential = newest.linkCredential;
    metricsCredential = newest.metricsCredential;
    linkDigest = newest.linkDigest;
    earlierLinkDigests = previous.linkDigests();
    metricsDigest = newest.metricsDigest;
    ofProcess = null;
    file = null;
    this.previous = previous;
    this.revisedAt = revisedAt;
  }

  private ClusterKey(ProcessCredentials key, Path file) {
    clusterId = key.clusterId();
    keys = purpose -> Optional.ofNullable(key.keys().get(purpose)).map(HexFormat.of()::parseHex);
    linkCredential = null;
    metricsCredential = null;
    linkDigest = key.linkDigest();
    earlierLinkDigests = key.earlierLinkDigests();
    metricsDigest = key.metricsDigest();
    ofProcess = key;
    this.file = file;
    previous = null;
    revisedAt = null;
  }

  /**
   * Reads a key from a file: hex digits, or any text, of at least {@value #KEY_BYTES_MIN} bytes.
   * White space around it is ignored. A file with the {@linkplain ProcessCredentials key of a
   * process} is read, too.
   */
  public static ClusterKey read(Path file) throws IOException {
    byte[] content;
    try (InputStream in = Files.newInputStream(file)) {
      content = in.readNBytes(FILE_BYTES_MAX + 1);
    }
    if (content.length > FILE_BYTES_MAX) {
      throw new IllegalArgumentException(
          file + " is not a cluster key: it has more than " + FILE_BYTES_MAX + " bytes");
    }
    warnWhenOthersMayRead(file);
    String text = new String(content, StandardCharsets.UTF_8).strip();
    return text.startsWith(ProcessCredentials.BEGINNING)
        ? new ClusterKey(ProcessCredentials.parse(text), file)
        : of(text, file.toString());
  }

  public static ClusterKey of(String text) {
    return of(text, "the cluster key");
  }

  public static ClusterKey of(ProcessCredentials key) {
    return new ClusterKey(key, null);
  }

  private static ClusterKey of(String text, String source) {
    String trimmed = text.strip();
    Matcher revised = REVISED.matcher(trimmed);
    if (revised.matches()) {
      return revised(revised, source);
    }
    Matcher marked = MARKED.matcher(trimmed);
    byte[] secret = secret(marked.matches() ? marked.group(1) : trimmed);
    if (secret.length < KEY_BYTES_MIN) {
      throw new IllegalArgumentException(
          source
              + " is too short for a cluster key: put at least "
              + 2 * KEY_BYTES_MIN
              + " random hex digits in it (openssl rand -hex 32)");
    }
    return new ClusterKey(secret);
  }

  private static ClusterKey revised(Matcher line, String source) {
    ClusterKey previous = of(line.group(1), source);
    if (Integer.parseInt(line.group(2)) != previous.revision() + 1) {
      throw new IllegalArgumentException(
          source + " is damaged: revision " + (previous.revision() + 1) + " is missing");
    }
    try {
      return new ClusterKey(previous, Instant.parse(line.group(3)), secret(line.group(4)));
    } catch (DateTimeParseException e) {
      throw new IllegalArgumentException(source + " is damaged: " + e.getMessage(), e);
    }
  }

  /** The text of the key file that replaces the one with this text. */
  public static String nextText(String text, Instant now) {
    int revision = of(text).revision() + 1;
    if (revision > REVISION_MAX) {
      throw new IllegalArgumentException(
          "a cluster key cannot have more than " + REVISION_MAX + " revisions");
    }
    byte[] secret = new byte[SECRET_BYTES];
    new SecureRandom().nextBytes(secret);
    return String.join(
            " ",
            text.strip() + "\nrevision",
            Integer.toString(revision),
            now.truncatedTo(ChronoUnit.SECONDS).toString(),
            HexFormat.of().formatHex(secret))
        + "\n";
  }

  /** 1 for a key that was never replaced. */
  public int revision() {
    return previous == null ? 1 : previous.revision() + 1;
  }

  /** The whole key as it was one revision earlier. */
  public Optional<ClusterKey> previous() {
    return Optional.ofNullable(previous);
  }

  /** When this key replaced the previous one. */
  public Optional<Instant> revisedAt() {
    return Optional.ofNullable(revisedAt);
  }

  /** This key, and those that were replaced less than {@link #GRACE} ago. */
  public List<ClusterKey> withThoseInGrace(long nowMillis) {
    List<ClusterKey> found = new ArrayList<>(List.of(this));
    if (previous != null && nowMillis < revisedAt.plus(GRACE).toEpochMilli()) {
      found.addAll(previous.withThoseInGrace(nowMillis));
    }
    return found;
  }

  /** Tells this key from every other, also from its other revisions, and reveals nothing. */
  public String fingerprint() {
    byte[] mac = macKey(linkCredential()).mac("grapevine/fingerprint/1");
    return HexFormat.of().formatHex(mac, 0, FINGERPRINT_BYTES);
  }

  /** Those of all revisions, the oldest first. */
  private List<String> linkDigests() {
    return Stream.concat(earlierLinkDigests.stream(), Stream.of(linkDigest)).toList();
  }

  private static MacKey macKey(String text) {
    return new MacKey(text.getBytes(StandardCharsets.UTF_8));
  }

  private static byte[] secret(String text) {
    return HEX.matcher(text).matches()
        ? HexFormat.of().parseHex(text)
        : text.getBytes(StandardCharsets.UTF_8);
  }

  private static void warnWhenOthersMayRead(Path file) throws IOException {
    PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
    if (view != null && !OWNER_ONLY.containsAll(view.readAttributes().permissions())) {
      LOG.warn("the cluster key {} is accessible to other users: run chmod 600 on it", file);
    }
  }

  /** The key of one process, if this is no more than that. */
  public Optional<ProcessCredentials> ofProcess() {
    return Optional.ofNullable(ofProcess);
  }

  /** The file of the key of one process. */
  public Optional<Path> file() {
    return Optional.ofNullable(file);
  }

  /** Throws an exception if this is the key of another process than this one. */
  public ClusterKey requireFor(String process) {
    if (ofProcess != null && !ofProcess.process().equals(process)) {
      throw new IllegalArgumentException(
          "the key file holds only the " + ofProcess + ", not the key of " + process);
    }
    return this;
  }

  /** For commands and answers that need the whole key. */
  public ClusterKey requireWhole() {
    if (ofProcess != null) {
      throw new IllegalArgumentException(
          "the key file holds only the " + ofProcess + ", but the full cluster key is required");
    }
    return this;
  }

  /**
   * Every process has this key. It is no {@link KeyPurpose}, because the stored key of an invited
   * process cannot gain one.
   */
  public MacKey webhookKey() {
    return new MacKey(permanent("grapevine/webhook/1"));
  }

  /** What the key for push messages is made from. Every process has it, as it has the webhooks'. */
  public byte[] pushSecret() {
    return permanent("grapevine/push/1");
  }

  private byte[] permanent(String purpose) {
    return macKey(linkDigests().get(0)).mac(purpose);
  }

  /** For the hashes of addresses. Derived as {@link #webhookKey} is. */
  public MacKey mailKey() {
    return new MacKey(permanent("grapevine/mail/1"));
  }

  /** For the links in mails. It is the {@link #mailKey} until the cluster key is replaced. */
  public MacKey mailLinkKey() {
    return new MacKey(macKey(linkDigest).mac("grapevine/mail/1"));
  }

  /** What the recovery codes of second factors are made from. Checking one needs no key. */
  public MacKey recoveryCodeKey() {
    return new MacKey(macKey(linkDigest).mac("grapevine/recovery-codes/1"));
  }

  /** For the secrets that operators enter in the office. Derived as {@link #webhookKey} is. */
  public SecretBox secretBox() {
    SecretBox box = null;
    for (String digest : linkDigests()) {
      MacKey root = new MacKey(macKey(digest).mac("grapevine/secrets/1"));
      box = new SecretBox(clusterId, root, Optional.ofNullable(box));
    }
    return box;
  }

  /** What the password of the backups is made from. Only the whole key has it. */
  public byte[] backupSecret() {
    return macKey(linkCredential()).mac("grapevine/backup/1");
  }

  /** The credential that a process sends to open a link. */
  public String linkCredential() {
    return requireWhole().linkCredential;
  }

  private static String linkCredential(MacKey root) {
    return HexFormat.of().formatHex(root.mac("grapevine/link/1"));
  }

  public boolean isLinkCredential(String credential) {
    return isSame(linkDigest, credential);
  }

  /** Compares in constant time, so that the delay does not reveal how much was right. */
  private static boolean isSame(String expectedDigest, String shown) {
    return shown != null
        && MessageDigest.isEqual(
            expectedDigest.getBytes(StandardCharsets.UTF_8),
            digest(shown).getBytes(StandardCharsets.UTF_8));
  }

  private static String digest(String credential) {
    byte[] digest = Sha256.newDigest().digest(credential.getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().formatHex(digest);
  }

  /** The value of the {@code Authorization} header that carries the credential. */
  public String linkAuthorization() {
    return BEARER + linkCredential();
  }

  /**
   * @param header the value of the {@code Authorization} header, null when there is none
   */
  public boolean isLinkAuthorization(String header) {
    return isLinkCredential(bearerToken(header));
  }

  /** The credential that opens the metrics and nothing else. */
  public String metricsCredential() {
    return requireWhole().metricsCredential;
  }

  /**
   * Whether the caller may read the metrics, by their own credential or the cluster's.
   *
   * @param header the value of the {@code Authorization} header, null when there is none
   */
  public boolean isMetricsAuthorization(String header) {
    String shown = bearerToken(header);
    return isSame(metricsDigest, shown) || isLinkCredential(shown);
  }

  private static String bearerToken(String header) {
    return header != null && header.regionMatches(true, 0, BEARER, 0, BEARER.length())
        ? header.substring(BEARER.length()).strip()
        : null;
  }

  /** Identifies the cluster without revealing anything of its key: eight hex digits. */
  public String clusterId() {
    return clusterId;
  }

  byte[] clusterIdBytes() {
    return HexFormat.of().parseHex(clusterId);
  }

  public MacKey keyFor(KeyPurpose purpose) {
    return new MacKey(
        keys.apply(purpose)
            .orElseThrow(() -> new IllegalArgumentException(this + " has no key for " + purpose)));
  }

  /**
   * The part of the cluster key that a process needs.
   *
   * @param process whom it is for
   * @param purposes of the keys that it gets
   */
  public ProcessCredentials shareFor(
      String process, Set<KeyPurpose> purposes, String authority, String certificate) {
    requireWhole();
    Map<KeyPurpose, String> shared = new TreeMap<>();
    for (KeyPurpose purpose : purposes) {
      keys.apply(purpose).ifPresent(key -> shared.put(purpose, HexFormat.of().formatHex(key)));
    }
    return new ProcessCredentials(
        process,
        clusterId,
        linkDigest,
        earlierLinkDigests,
        metricsDigest,
        shared,
        authority,
        certificate,
        "");
  }

  @Override
  public String toString() {
    return ofProcess == null ? "key of cluster " + clusterId : ofProcess.toString();
  }
}
