package grapevine.frontend.photo;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;

/**
 * The binary format in which replica managers store a photo: one format byte, and then, for each
 * {@link PhotoSize}, a four-byte length and a JPEG file.
 */
public final class PackedPhoto {
  private static final byte FORMAT = 1;

  private PackedPhoto() {}

  static byte[] pack(Map<PhotoSize, byte[]> files) {
    int length = files.values().stream().mapToInt(file -> Integer.BYTES + file.length).sum();
    ByteBuffer blob = ByteBuffer.allocate(1 + length).put(FORMAT);
    for (PhotoSize size : PhotoSize.values()) {
      blob.putInt(files.get(size).length).put(files.get(size));
    }
    return blob.array();
  }

  /** The JPEG file of one size. */
  public static byte[] unpack(byte[] blob, PhotoSize wanted) {
    ByteBuffer rest = ByteBuffer.wrap(blob);
    if (rest.get() != FORMAT) {
      throw new IllegalArgumentException("a photo has the unknown format " + blob[0]);
    }
    for (PhotoSize size : PhotoSize.values()) {
      int length = rest.getInt();
      int from = rest.position();
      rest.position(from + length);
      if (size == wanted) {
        return Arrays.copyOfRange(blob, from, from + length);
      }
    }
    throw new AssertionError(wanted);
  }
}
