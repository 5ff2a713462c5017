package grapevine.frontend.photo;

import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.geom.AffineTransform;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Map;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageWriteParam;
import javax.imageio.ImageWriter;
import javax.imageio.stream.ImageOutputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;

/**
 * Produces a correctly rotated JPEG file of a photo in each size. The resized files are encoded
 * from raw pixels, so they contain no metadata.
 */
final class PhotoResizer {
  private static final int QUALITY_PERCENT = 78;
  private static final int QUALITY_STEP = 15;

  private PhotoResizer() {}

  static Map<PhotoSize, byte[]> sizesOf(ValidatedImageFile file) throws IOException {
    // Each size is made from the one before, to touch few pixels.
    BufferedImage decoded = BackgroundFill.behind(PhotoDecoder.pixelsOf(file));
    BufferedImage large = fitted(decoded, PhotoSize.LARGE, Exif.orientation(file.exif()));
    file.profile().ifPresent(profile -> profile.convertToSrgb(large));
    BufferedImage medium = fitted(large, PhotoSize.MEDIUM, Exif.UPRIGHT);
    boolean isSharp = Math.min(medium.getWidth(), medium.getHeight()) >= PhotoSize.SMALL.pixels;
    return Map.of(
        PhotoSize.SMALL, jpeg(square(isSharp ? medium : large), PhotoSize.SMALL),
        PhotoSize.MEDIUM, jpeg(medium, PhotoSize.MEDIUM),
        PhotoSize.LARGE, jpeg(large, PhotoSize.LARGE));
  }

  /** A small picture is not blown up. */
  private static BufferedImage fitted(BufferedImage picture, PhotoSize size, int orientation) {
    double scale =
        Math.min(1, (double) size.pixels / Math.max(picture.getWidth(), picture.getHeight()));
    return scaled(
        picture,
        Math.max(1, (int) Math.round(picture.getWidth() * scale)),
        Math.max(1, (int) Math.round(picture.getHeight() * scale)),
        orientation);
  }

  private static BufferedImage square(BufferedImage picture) {
    int side = Math.min(picture.getWidth(), picture.getHeight());
    BufferedImage middle =
        picture.getSubimage(
            (picture.getWidth() - side) / 2, (picture.getHeight() - side) / 2, side, side);
    return scaled(middle, PhotoSize.SMALL.pixels, PhotoSize.SMALL.pixels, Exif.UPRIGHT);
  }

  /** Scales to this size and then turns upright, both in one pass over the pixels. */
  private static BufferedImage scaled(
      BufferedImage picture, int width, int height, int orientation) {
    // Bilinear interpolation would skip pixels if it shrank a picture by more than half.
    BufferedImage source =
        picture.getWidth() > 2 * width || picture.getHeight() > 2 * height
            ? scaled(
                picture,
                Math.min(picture.getWidth(), 2 * width),
                Math.min(picture.getHeight(), 2 * height),
                Exif.UPRIGHT)
            : picture;
    AffineTransform turn = Exif.toUpright(orientation, width, height);
    boolean isOnSide = turn.getScaleX() == 0;
    var result =
        new BufferedImage(
            isOnSide ? height : width, isOnSide ? width : height, BufferedImage.TYPE_3BYTE_BGR);
    Graphics2D pen = result.createGraphics();
    pen.setRenderingHint(
        RenderingHints.KEY_INTERPOLATION, RenderingHints.VALUE_INTERPOLATION_BILINEAR);
    pen.transform(turn);
    pen.drawImage(source, 0, 0, width, height, null);
    pen.dispose();
    return result;
  }

  private static byte[] jpeg(BufferedImage picture, PhotoSize size) throws IOException {
    for (int percent = QUALITY_PERCENT; ; percent -= QUALITY_STEP) {
      byte[] file = jpeg(picture, percent);
      if (file.length <= size.bytesMax || percent <= QUALITY_STEP) {
        return file;
      }
    }
  }

  private static byte[] jpeg(BufferedImage picture, int qualityPercent) throws IOException {
    ImageWriter writer = ImageIO.getImageWritersByFormatName("jpeg").next();
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (ImageOutputStream out = new MemoryCacheImageOutputStream(file)) {
      ImageWriteParam how = writer.getDefaultWriteParam();
      how.setCompressionMode(ImageWriteParam.MODE_EXPLICIT);
      how.setCompressionQuality(qualityPercent / 100f);
      writer.setOutput(out);
      writer.write(null, new IIOImage(picture, null, null), how);
    } finally {
      writer.dispose();
    }
    return file.toByteArray();
  }
}
