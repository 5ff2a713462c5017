package grapevine.protocol;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Opaque bytes: an operation, a query or an answer. The protocol carries and compares payloads, but
 * never parses them. Within one process, a payload can also bring the object that its bytes encode.
 */
public final class Payload {
  public static final Payload EMPTY = new Payload(new byte[0], null, null);

  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long FACTOR = 0x9e3779b97f4a7c15L;

  // Both null in a payload that was read from a link or a disk.
  private final Object decoded;
  private final Supplier<byte[]> encoder;
  private volatile byte[] encoded;

  private Payload(byte[] encoded, Object decoded, Supplier<byte[]> encoder) {
    this.encoded = encoded;
    this.decoded = decoded;
    this.encoder = encoder;
  }

  /** Takes the array over without a copy: the caller must not change it afterwards. */
  public static Payload of(byte[] bytes) {
    return bytes.length == 0 ? EMPTY : new Payload(bytes, null, null);
  }

  public static Payload of(String text) {
    return of(text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * @param decoded immutable. Receivers in this process take it, and parse nothing
   */
  public static Payload of(byte[] bytes, Object decoded) {
    return new Payload(bytes, decoded, null);
  }

  /** The same, but the object is encoded only when somebody needs the bytes. */
  public static Payload lazy(Object decoded, Supplier<byte[]> encoder) {
    return new Payload(null, decoded, encoder);
  }

  /** Empty if the payload has only bytes. */
  public <T> Optional<T> decoded(Class<T> type) {
    return Optional.ofNullable(type.cast(decoded));
  }

  public int length() {
    return bytes().length;
  }

  /** The bytes themselves, not a copy. Do not change them. */
  public byte[] bytes() {
    if (encoded == null) {
      encoded = encoder.get(); // Two threads would get equal bytes.
    }
    return encoded;
  }

  /**
   * A hash of 64 bits, for telling payloads apart. It does not resist an adversary, and need not:
   * only front ends make payloads. Hashes are stored on disks, so the algorithm must never change.
   */
  public long fingerprint(long seed) {
    byte[] bytes = bytes();
    long hash = mixed(seed + bytes.length);
    int at = 0;
    for (; at <= bytes.length - Long.BYTES; at += Long.BYTES) {
      hash = mixed(hash ^ (long) LONGS.get(bytes, at));
    }
    for (; at < bytes.length; at++) {
      hash = mixed(hash ^ bytes[at]);
    }
    return mixed(hash);
  }

  private static long mixed(long hash) {
    long product = hash * FACTOR;
    return product ^ (product >>> 32);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Payload that && Arrays.equals(bytes(), that.bytes());
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes());
  }

  @Override
  public String toString() {
    return new String(bytes(), StandardCharsets.UTF_8);
  }
}
