package grapevine.frontend.photo;

import java.awt.color.CMMException;
import java.awt.color.ColorSpace;
import java.awt.color.ICC_Profile;
import java.awt.image.BufferedImage;
import java.awt.image.ColorConvertOp;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.zip.InflaterInputStream;

/**
 * The colour profile of a PNG file, which Java's decoder ignores. Without it, a picture in Display
 * P3, such as an iPhone's screenshot, would look dull.
 *
 * @param chunk the data of the chunk iCCP: a name, two zero bytes, and the compressed profile
 */
record PngColourProfile(ByteBuffer chunk) {
  /** Those of phones and screens have a few kilobytes. */
  private static final int BYTES_MAX = 1_000_000;

  /** Changes the pixels in place, unless the profile is damaged or not for red, green and blue. */
  void convertToSrgb(BufferedImage picture) {
    try {
      ICC_Profile profile = ICC_Profile.getInstance(unpacked());
      if (profile.getColorSpaceType() == ColorSpace.TYPE_RGB) {
        ICC_Profile[] steps = {profile, ICC_Profile.getInstance(ColorSpace.CS_sRGB)};
        picture.setData(new ColorConvertOp(steps, null).filter(picture.getRaster(), null));
      }
    } catch (IOException | IllegalArgumentException | CMMException damaged) {
      // Browsers too show such a picture as if it had no profile.
    }
  }

  private byte[] unpacked() throws IOException {
    int start = chunk.arrayOffset() + chunk.position();
    InputStream in = new ByteArrayInputStream(chunk.array(), start, chunk.remaining());
    int letter;
    do {
      letter = in.read();
    } while (letter > 0);
    in.skipNBytes(1);
    try (InputStream profile = new InflaterInputStream(in)) {
      return profile.readNBytes(BYTES_MAX);
    }
  }
}
