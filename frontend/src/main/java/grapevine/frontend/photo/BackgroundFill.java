package grapevine.frontend.photo;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.Transparency;
import java.awt.color.ColorSpace;
import java.awt.image.BufferedImage;
import java.awt.image.ColorModel;
import java.awt.image.ComponentColorModel;

/**
 * Fills in the background of a transparent picture, since JPEG has no transparency. The background
 * is white, unless the picture itself is white and would vanish, like a logo made for dark pages.
 */
final class BackgroundFill {
  private static final Color SLATE = new Color(0x44, 0x4b, 0x55);
  private static final int LIGHT_MIN = 225;
  private static final double LIGHT_SHARE_MAX = 0.9;
  private static final int SAMPLES_PER_SIDE = 200;

  private BackgroundFill() {}

  static BufferedImage behind(BufferedImage decoded) {
    if (!decoded.getColorModel().hasAlpha()) {
      return decoded;
    }
    BufferedImage picture = inColour(decoded);
    var opaque =
        new BufferedImage(picture.getWidth(), picture.getHeight(), BufferedImage.TYPE_3BYTE_BGR);
    Graphics2D pen = opaque.createGraphics();
    pen.drawImage(picture, 0, 0, isWhite(picture) ? SLATE : Color.WHITE, null);
    pen.dispose();
    return opaque;
  }

  /** Java takes grey with transparency for linear light, and would paint it too pale. */
  private static BufferedImage inColour(BufferedImage picture) {
    ColorModel model = picture.getColorModel();
    if (model.getColorSpace().getType() != ColorSpace.TYPE_GRAY) {
      return picture;
    }
    return new BufferedImage(
        new ComponentColorModel(
            ColorSpace.getInstance(ColorSpace.CS_sRGB),
            true,
            false,
            Transparency.TRANSLUCENT,
            model.getTransferType()),
        picture
            .getRaster()
            .createWritableChild(
                0, 0, picture.getWidth(), picture.getHeight(), 0, 0, new int[] {0, 0, 0, 1}),
        false,
        null);
  }

  private static boolean isWhite(BufferedImage picture) {
    int visible = 0;
    int light = 0;
    for (int y = 0; y < picture.getHeight(); y += 1 + picture.getHeight() / SAMPLES_PER_SIDE) {
      for (int x = 0; x < picture.getWidth(); x += 1 + picture.getWidth() / SAMPLES_PER_SIDE) {
        Color pixel = new Color(picture.getRGB(x, y), true);
        if (pixel.getAlpha() > 127) {
          visible++;
          int darkest = Math.min(pixel.getRed(), Math.min(pixel.getGreen(), pixel.getBlue()));
          light += darkest >= LIGHT_MIN ? 1 : 0;
        }
      }
    }
    return light > visible * LIGHT_SHARE_MAX;
  }
}
