package grapevine.browser;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.jspecify.annotations.NullMarked;

/** A ticket as a printer has received it: a bit for each dot, the highest first, and 1 is black. */
@NullMarked
final class Paper {
  private static final String DRAW =
      """
      const [row, width] = [JSON.parse(arguments[0]), arguments[1]];
      return $modules.load('printing/picture.js').then(({draw, rasterOf}) => btoa(String.fromCharCode(...rasterOf(draw([row], width)).bits)));""";

  final int width;
  final boolean opensDrawer;
  final long arrivedNanos = System.nanoTime();
  private final byte[] bits;

  Paper(int width, byte[] bits, boolean opensDrawer) {
    this.width = width;
    this.bits = bits;
    this.opensDrawer = opensDrawer;
  }

  /** One row as the page draws it. A test reads a ticket by looking for such rows in its dots. */
  static Paper row(Browser browser, int width, String json) {
    String drawn = String.valueOf(browser.run(DRAW, json.replace('\'', '"'), width));
    return new Paper(width, Base64.getDecoder().decode(drawn), false);
  }

  boolean has(Paper row) {
    int length = row.bits.length;
    return IntStream.iterate(0, at -> at + length <= bits.length, at -> at + width / 8)
        .anyMatch(at -> Arrays.equals(bits, at, at + length, row.bits, 0, length));
  }

  /** Saves it among the tests' screenshots, if those are wanted. */
  void picture(String name) throws IOException {
    String folder = System.getProperty("grapevine.pictures");
    if (folder == null) {
      return;
    }
    int margin = 24;
    int height = bits.length * 8 / width;
    BufferedImage image =
        new BufferedImage(width + 2 * margin, height + 2 * margin, BufferedImage.TYPE_BYTE_BINARY);
    for (int y = -margin; y < height + margin; y++) {
      for (int x = -margin; x < width + margin; x++) {
        boolean isBlack =
            x >= 0
                && x < width
                && y >= 0
                && y < height
                && (bits[(y * width + x) / 8] & (0x80 >> (x % 8))) != 0;
        image.setRGB(x + margin, y + margin, isBlack ? 0 : 0xffffff);
      }
    }
    ImageIO.write(
        image, "png", Files.createDirectories(Path.of(folder)).resolve(name + ".png").toFile());
  }
}
