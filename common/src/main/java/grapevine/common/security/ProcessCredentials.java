package grapevine.common.security;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.InvalidJsonException;
import grapevine.common.Json;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The credentials that an invited process has instead of the cluster key: its own certificate, and
 * only the keys that its role needs. These credentials cannot be used to act as another process or
 * as an operator.
 *
 * @param process whom it is for, such as "front end fe3"
 * @param linkDigest verifies the credential of operators, but does not reveal it
 * @param earlierLinkDigests those of the keys that were replaced, from which other keys follow
 * @param metricsDigest the same for the credential of the metrics
 * @param keys in hex digits, by their purpose
 * @param authority the certificate of the cluster's authority, as PEM
 * @param certificate of the process, as PEM
 * @param privateKey of the process, as PEM; empty in the answer that a replica manager sends
 */
public record ProcessCredentials(
    String process,
    String clusterId,
    String linkDigest,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> earlierLinkDigests,
    String metricsDigest,
    Map<KeyPurpose, String> keys,
    String authority,
    String certificate,
    String privateKey) {
  /** Tells such a file from a cluster key, which can be any text. */
  static final String BEGINNING = "{\"process\":";

  public ProcessCredentials {
    earlierLinkDigests = earlierLinkDigests == null ? List.of() : List.copyOf(earlierLinkDigests);
    keys = new TreeMap<>(keys);
  }

  @Override
  public Map<KeyPurpose, String> keys() {
    return new TreeMap<>(keys);
  }

  public ProcessCredentials with(String newPrivateKey) {
    return new ProcessCredentials(
        process,
        clusterId,
        linkDigest,
        earlierLinkDigests,
        metricsDigest,
        keys,
        authority,
        certificate,
        newPrivateKey);
  }

  static ProcessCredentials parse(String text) {
    try {
      return Json.read(text, ProcessCredentials.class);
    } catch (InvalidJsonException e) {
      throw new IllegalArgumentException(
          "the file is not a valid process key: " + e.getMessage(), e);
    }
  }

  /**
   * Writes a file that only its owner can read. After a power cut, the file has either the old or
   * the new content.
   */
  public void write(Path file) throws IOException {
    Path target = file.toAbsolutePath();
    // Such a file is open to its owner only.
    Path written = Files.createTempFile(target.getParent(), target.getFileName() + ".", ".new");
    try {
      try (FileChannel channel = FileChannel.open(written, StandardOpenOption.WRITE)) {
        ByteBuffer bytes = ByteBuffer.wrap(Json.bytes(this));
        while (bytes.hasRemaining()) {
          channel.write(bytes);
        }
        channel.force(true);
      }
      Files.move(written, target, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(written);
    }
  }

  @Override
  public String toString() {
    return "key of " + process;
  }
}
