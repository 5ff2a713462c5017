package grapevine.frontend.photo;

import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Walks through the chunks of a PNG file. Each PNG chunk has a length, a name, data and a checksum.
 */
final class PngFile {
  private static final int FIRST_CHUNK = 8;
  private static final int FRAME_BYTES = 12;

  /** The decoder keeps some in memory. Usual ones have 8 KiB of pixels or more. */
  private static final int CHUNKS_MAX = 50_000;

  private PngFile() {}

  static ValidatedImageFile check(byte[] file) {
    ByteBuffer bytes = ByteBuffer.wrap(file);
    ByteBuffer exif = ValidatedImageFile.NO_EXIF;
    Optional<PngColourProfile> profile = Optional.empty();
    int at = FIRST_CHUNK;
    for (int chunks = 0; !ValidatedImageFile.has(file, at + 4, "IEND"); chunks++) {
      int length = bytes.getInt(at);
      if (length < 0 || chunks == CHUNKS_MAX) {
        throw PhotoRefused.damaged();
      }
      if (length > file.length - at - FRAME_BYTES) {
        throw PhotoRefused.cutOff();
      }
      if (ValidatedImageFile.has(file, at + 4, "eXIf")) {
        exif = ValidatedImageFile.exif(file, at + 8, length);
      } else if (ValidatedImageFile.has(file, at + 4, "iCCP")) {
        profile = Optional.of(new PngColourProfile(ByteBuffer.wrap(file, at + 8, length)));
      }
      at += FRAME_BYTES + length;
    }
    return new ValidatedImageFile(
        "png", bytes, bytes.getInt(FIRST_CHUNK + 8), bytes.getInt(FIRST_CHUNK + 12), exif, profile);
  }
}
