package grapevine.frontend.photo;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Finds the orientation in a camera's notes, which are laid out as a TIFF file. It reads nothing
 * else, and so takes no memory, whatever the notes claim.
 */
final class Exif {
  private static final int UPRIGHT = 1;
  private static final int ORIENTATION_TAG = 0x112;
  private static final int ENTRY_BYTES = 12;

  private Exif() {}

  /**
   * From 1 to 8 in sound notes. Browsers take a picture with damaged ones for upright, as we do.
   */
  static int orientation(ByteBuffer exif) {
    ByteBuffer notes = exif.slice();
    try {
      notes.order(notes.get(0) == 'I' ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN);
      int directory = notes.getInt(4);
      for (int i = 0; i < notes.getShort(directory); i++) {
        int entry = directory + 2 + i * ENTRY_BYTES;
        if (notes.getShort(entry) == ORIENTATION_TAG) {
          return notes.getShort(entry + 8);
        }
      }
      return UPRIGHT;
    } catch (IndexOutOfBoundsException missing) {
      return UPRIGHT;
    }
  }
}
