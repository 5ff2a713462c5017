package grapevine.frontend.photo;

import com.twelvemonkeys.imageio.stream.ByteArrayImageInputStream;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import javax.imageio.ImageReadParam;
import javax.imageio.ImageReader;
import javax.imageio.stream.ImageInputStream;

/** Reads the pixels of a checked file, but only as many as the largest size needs. */
final class Decoding {
  private static final long DECODED_BYTES_MAX = 18_000_000;

  private Decoding() {}

  static BufferedImage pixelsOf(PictureFile file) {
    ImageReader reader = ImageIO.getImageReadersByFormatName(file.format()).next();
    try (ImageInputStream in = streamOf(file)) {
      reader.setInput(in, false, true);
      if (reader.getWidth(0) != file.width() || reader.getHeight(0) != file.height()) {
        throw PhotoRefused.damaged();
      }
      ImageReadParam wanted = reader.getDefaultReadParam();
      // The decoder of lossless WebP saves no memory by it, and gets transparency wrong.
      if (file.losslessEnd() == 0) {
        int step = step(file, reader.getImageTypes(0).next().getColorModel().getPixelSize());
        wanted.setSourceSubsampling(step, step, 0, 0);
      }
      BufferedImage pixels = reader.read(0, wanted);
      if (file.losslessEnd() > 0 && hasLostTransparency(pixels)) {
        throw new PhotoRefused(
            PhotoRefused.Reason.OTHER_FORMAT,
            "The transparency of this WebP picture cannot be read here. Save it as a PNG, and send that.");
      }
      return pixels;
    } catch (PhotoRefused refused) {
      throw refused;
    } catch (IOException | RuntimeException e) {
      // Decoders throw all kinds of exceptions at bytes that they do not expect.
      throw PhotoRefused.damaged();
    } finally {
      reader.dispose();
    }
  }

  private static ImageInputStream streamOf(PictureFile file) {
    return file.losslessEnd() > 0
        ? new RationedInput(file)
        : new ByteArrayImageInputStream(file.picture().array(), 0, file.picture().limit());
  }

  /** One pixel of so many is read, across and down. */
  private static int step(PictureFile file, int bitsPerPixel) {
    long bytes = (long) file.width() * file.height() * Math.max(3, bitsPerPixel / 8);
    int step = Math.max(1, Math.max(file.width(), file.height()) / PhotoSize.LARGE.pixels);
    while (bytes / step / step > DECODED_BYTES_MAX) {
      step++;
    }
    return step;
  }

  /** The WebP decoder paints some transparent pictures as one opaque colour, and says nothing. */
  private static boolean hasLostTransparency(BufferedImage pixels) {
    if (!pixels.getColorModel().hasAlpha()) {
      return false;
    }
    int[] row = new int[pixels.getWidth()];
    for (int y = 0; y < pixels.getHeight(); y++) {
      if (IntStream.of(pixels.getAlphaRaster().getSamples(0, y, row.length, 1, 0, row))
          .anyMatch(alpha -> alpha < 255)) {
        return false;
      }
    }
    return true;
  }
}
