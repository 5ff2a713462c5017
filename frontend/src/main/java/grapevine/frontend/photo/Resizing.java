package grapevine.frontend.photo;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageWriteParam;
import javax.imageio.ImageWriter;
import javax.imageio.stream.ImageOutputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;
import net.coobird.thumbnailator.Thumbnails;
import net.coobird.thumbnailator.util.exif.ExifFilterUtils;
import net.coobird.thumbnailator.util.exif.Orientation;

/**
 * Makes the upright JPEG files of all sizes. They are written from pixels, so no metadata stays.
 */
final class Resizing {
  private static final int QUALITY_PERCENT = 78;
  private static final int QUALITY_STEP = 15;

  private Resizing() {}

  static Map<PhotoSize, byte[]> sizesOf(PictureFile file) throws IOException {
    // Each size is made from the one before, and the turn comes late, to touch few pixels.
    BufferedImage large =
        upright(fitted(Backdrop.behind(Decoding.pixelsOf(file)), PhotoSize.LARGE), file.exif());
    BufferedImage medium = fitted(large, PhotoSize.MEDIUM);
    boolean isSharp = Math.min(medium.getWidth(), medium.getHeight()) >= PhotoSize.SMALL.pixels;
    return Map.of(
        PhotoSize.SMALL, jpeg(square(isSharp ? medium : large), PhotoSize.SMALL),
        PhotoSize.MEDIUM, jpeg(medium, PhotoSize.MEDIUM),
        PhotoSize.LARGE, jpeg(large, PhotoSize.LARGE));
  }

  /** A small picture is not blown up. */
  private static BufferedImage fitted(BufferedImage picture, PhotoSize size) throws IOException {
    double scale =
        Math.min(1, (double) size.pixels / Math.max(picture.getWidth(), picture.getHeight()));
    return scaled(
        picture,
        Math.max(1, (int) Math.round(picture.getWidth() * scale)),
        Math.max(1, (int) Math.round(picture.getHeight() * scale)));
  }

  private static BufferedImage square(BufferedImage picture) throws IOException {
    int side = Math.min(picture.getWidth(), picture.getHeight());
    BufferedImage middle =
        picture.getSubimage(
            (picture.getWidth() - side) / 2, (picture.getHeight() - side) / 2, side, side);
    return scaled(middle, PhotoSize.SMALL.pixels, PhotoSize.SMALL.pixels);
  }

  private static BufferedImage scaled(BufferedImage picture, int width, int height)
      throws IOException {
    return Thumbnails.of(picture)
        .forceSize(width, height)
        .imageType(BufferedImage.TYPE_3BYTE_BGR)
        .asBufferedImage();
  }

  private static BufferedImage upright(BufferedImage picture, ByteBuffer exif) {
    Orientation top = Orientation.typeOf(Exif.orientation(exif));
    if (top == null || top == Orientation.TOP_LEFT) {
      return picture;
    }
    return ExifFilterUtils.getFilterForOrientation(top).apply(picture);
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
