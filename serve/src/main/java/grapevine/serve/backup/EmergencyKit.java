package grapevine.serve.backup;

import grapevine.common.Sha256;
import grapevine.common.region.Language;
import grapevine.common.security.ClusterKey;
import grapevine.ordering.connections.Safeguards;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.util.OpenSSHPrivateKeyUtil;
import org.bouncycastle.crypto.util.OpenSSHPublicKeyUtil;
import org.jspecify.annotations.Nullable;

/**
 * All that is needed to reach and decrypt a shop's backups, and the page of text that holds it.
 * Later releases must be able to read that page.
 *
 * @param secret S3's secret key, or the SFTP password
 * @param password encrypts the backups
 */
public record EmergencyKit(
    Destination destination,
    @Nullable String accessKeyId,
    @Nullable String secret,
    @Nullable String region,
    String password) {
  static final int PASSWORD_BYTES = 16;

  /** Below the destination; see {@link RevokedKits}. */
  private static final String REVISION_FOLDER = "/key-";

  /**
   * @throws BackupFailure if the secret cannot be read
   */
  public static EmergencyKit of(Safeguards.Backups stored, ClusterKey key) throws BackupFailure {
    return of(stored, key, key);
  }

  /**
   * @param revision the key, or one that it has replaced
   */
  static EmergencyKit of(Safeguards.Backups stored, ClusterKey key, ClusterKey revision)
      throws BackupFailure {
    String secret = null;
    if (stored.secret() != null) {
      secret =
          key.secretBox()
              .open(Safeguards.Backups.secretPurpose(stored.destination()), stored.secret())
              .orElseThrow(
                  () ->
                      new BackupFailure(
                          "The cluster key has changed. Enter a new destination in the office, under Settings, Backups."));
    }
    String folder = revision.revision() == 1 ? "" : REVISION_FOLDER + revision.revision();
    return new EmergencyKit(
        Destination.parse(stored.destination() + folder),
        stored.accessKeyId(),
        secret,
        stored.region(),
        passwordOf(revision));
  }

  EmergencyKit at(Destination other) {
    return new EmergencyKit(other, accessKeyId, secret, region, password);
  }

  boolean followsRevocation() {
    return destination.text().matches(".*" + REVISION_FOLDER + "[0-9]+");
  }

  /** It follows from the cluster key, so every machine has it, and it is stored nowhere. */
  public static String passwordOf(ClusterKey key) {
    return grouped(HexFormat.of().formatHex(key.backupSecret(), 0, PASSWORD_BYTES));
  }

  static String grouped(String digits) {
    return digits.replaceAll("(.{4})(?=.)", "$1-");
  }

  /**
   * The most likely reading of a kit that was saved, or typed from paper. See {@link KitReader}.
   *
   * @throws IllegalArgumentException with a message for people
   */
  public static EmergencyKit read(Path file) throws IOException {
    return KitReader.readings(file).get(0);
  }

  /**
   * The lines that {@link #read} needs are the same in every language.
   *
   * @param shop its address
   */
  public String text(String shop, LocalDate today, Language language) {
    StringBuilder fields = new StringBuilder("Destination: " + destination.text() + "\n");
    Optional.ofNullable(accessKeyId).ifPresent(id -> fields.append("Access key ID: " + id + "\n"));
    Optional.ofNullable(secret).ifPresent(it -> fields.append("Secret: " + it + "\n"));
    Optional.ofNullable(region).ifPresent(it -> fields.append("Region: " + it + "\n"));
    Map<String, Object> values =
        Map.of(
            "shop",
            shop,
            "day",
            today,
            "revoke",
            "grapevine serve --revoke-kit",
            "install",
            "apt-get install -y ./grapevine_*_all.deb",
            "restore",
            "grapevine restore --kit kit.txt --data /var/lib/grapevine");
    return String.join(
            "\n\n",
            language.text("Grapevine emergency kit\nFor {{shop}}, made on {{day}}", values),
            language.text(
                "This page brings your shop back if its server is lost. Keep it away\nfrom that server, and as safe as a key: it gives full control of your\nshop, your customers' data and your Stripe account.",
                values),
            fields + "Backup password: " + password,
            language.text(
                "To restore the shop:\n1. Rent a server with Debian 12 or newer, and install Grapevine's package:\n     {{install}}\n2. Copy this file to the server as kit.txt. If you have only paper, type\n   the block of lines above into that file.\n3. As root, run this command, and do what it prints:\n     {{restore}}\n4. Point the shop's DNS record to the new server.",
                values),
            language.text(
                "The kit stays valid until you change the destination or its login, or\nrevoke it. If a copy may be in the wrong hands, revoke it in the office,\nunder Settings, Backups, or run this on the shop's server:\n     {{revoke}}",
                values))
        + "\n";
  }

  /** The line for an SFTP server's authorized_keys. */
  public static String sshPublicKey(String password) throws IOException {
    byte[] key = OpenSSHPublicKeyUtil.encodePublicKey(sshKey(password).generatePublicKey());
    return "ssh-ed25519 " + Base64.getEncoder().encodeToString(key) + " grapevine";
  }

  String sshPrivateKey() throws IOException {
    byte[] key = OpenSSHPrivateKeyUtil.encodePrivateKey(sshKey(password));
    String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(key);
    return "-----BEGIN OPENSSH PRIVATE KEY-----\n"
        + lines
        + "\n-----END OPENSSH PRIVATE KEY-----\n";
  }

  /** It follows from the password, so the kit stays short enough to type. */
  private static Ed25519PrivateKeyParameters sshKey(String password) {
    return new Ed25519PrivateKeyParameters(
        Sha256.newDigest()
            .digest(("grapevine/backup-ssh/1/" + password).getBytes(StandardCharsets.UTF_8)));
  }

  @Override
  public String toString() {
    return "the kit for " + destination.text();
  }
}
