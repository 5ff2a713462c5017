package grapevine.frontend.photo;

import grapevine.frontend.photo.PhotoRefused.Reason;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * An image file that has been checked to be complete and small enough to decode. The image decoders
 * check neither completeness nor size: they paint missing parts grey, and allocate as much memory
 * as the file declares.
 *
 * @param format the format's name in ImageIO
 * @param picture the bytes up to the end of the picture; phones append videos and depth maps
 * @param exif the Exif metadata, which includes the orientation; empty if there is none
 * @param profile the colour profile that the decoder does not apply itself
 */
record ValidatedImageFile(
    String format,
    ByteBuffer picture,
    int width,
    int height,
    ByteBuffer exif,
    Optional<PngColourProfile> profile) {
  /** Phones make 12 to 64 megapixels. */
  static final long PIXELS_MAX = 65_000_000;

  /** Decoders keep whole rows in memory. A phone's panorama is half as wide. */
  static final int SIDE_MAX = 32_000;

  static final ByteBuffer NO_EXIF = ByteBuffer.allocate(0);

  private static final String EXIF_MARK = "Exif\0\0";

  ValidatedImageFile {
    if (width <= 0 || height <= 0) {
      throw PhotoRefused.damaged();
    }
    if ((long) width * height > PIXELS_MAX) {
      throw PhotoRefused.tooManyPixels(
          (long) width * height, "a photo", PIXELS_MAX, "Upload a smaller version of the picture.");
    }
    if (Math.max(width, height) > SIDE_MAX) {
      throw new PhotoRefused(
          Reason.TOO_MANY_PIXELS,
          "One side of this picture has more than 32,000 pixels. Crop it, and upload the new file.");
    }
  }

  ValidatedImageFile(String format, ByteBuffer picture, int width, int height, ByteBuffer exif) {
    this(format, picture, width, height, exif, Optional.empty());
  }

  /** Finds the format by the content, and checks the file without decoding it. */
  static ValidatedImageFile of(byte[] file) {
    if (file.length == 0) {
      throw new PhotoRefused(
          Reason.EMPTY,
          "The file is empty. If the photo is in cloud storage, download it first, and upload it again.");
    }
    try {
      if (has(file, 0, "\u00ff\u00d8\u00ff")) {
        return JpegFile.check(file);
      }
      if (has(file, 0, "\u0089PNG\r\n\u001a\n")) {
        return PngFile.check(file);
      }
      if (has(file, 0, "RIFF") && has(file, 8, "WEBP")) {
        return WebpFile.check(file);
      }
    } catch (IndexOutOfBoundsException beyondTheEnd) {
      throw PhotoRefused.cutOff();
    }
    throw new PhotoRefused(Reason.OTHER_FORMAT, adviceFor(file));
  }

  /** Whether these bytes, one for each character, stand at this place. */
  static boolean has(byte[] file, int at, String mark) {
    byte[] wanted = mark.getBytes(StandardCharsets.ISO_8859_1);
    int end = at + wanted.length;
    return end <= file.length && Arrays.equals(file, at, end, wanted, 0, wanted.length);
  }

  static boolean hasExifMark(byte[] file, int at) {
    return has(file, at, EXIF_MARK);
  }

  /** The notes without their mark, which only JPEG requires. */
  static ByteBuffer exif(byte[] file, int at, int length) {
    int mark = hasExifMark(file, at) ? Math.min(length, EXIF_MARK.length()) : 0;
    return ByteBuffer.wrap(file, at + mark, length - mark);
  }

  private static String adviceFor(byte[] file) {
    String start =
        new String(file, 0, Math.min(file.length, 1024), StandardCharsets.ISO_8859_1)
            .toLowerCase(Locale.ROOT);
    if (has(file, 4, "ftyp")) {
      String brands = start.substring(0, Math.min(start.length(), 40));
      if (brands.contains("avif")) {
        return "This is an AVIF picture, which cannot be read here. Save the picture as a JPEG or PNG, and upload the new file.";
      }
      return brands.contains("hei") || brands.contains("mif1")
          ? "This is a HEIC photo, which cannot be read here. Export it as a JPEG, and upload the new file. An iPhone takes JPEG photos with Settings > Camera > Formats > Most Compatible."
          : "This is a video. Upload a still photo as a JPEG.";
    }
    if (start.startsWith("%pdf")) {
      return "This is a PDF document. Export the picture in it as a JPEG or PNG, and upload the new file.";
    }
    if (start.contains("<html") || start.contains("<!doctype html")) {
      return "This is a web page. Save the picture itself as a JPEG or PNG, and upload the new file.";
    }
    if (start.contains("<svg")) {
      return "This is an SVG drawing. Export it as a PNG, about 1,000 pixels wide, and upload the new file.";
    }
    if (start.startsWith("gif8")) {
      return "This is a GIF picture, which cannot be read here. Save the picture as a JPEG or PNG, and upload the new file.";
    }
    if (has(file, 0, "II*\0") || has(file, 0, "MM\0*")) {
      return "This is a TIFF or RAW picture, which cannot be read here. Save the picture as a JPEG or PNG, and upload the new file.";
    }
    if (start.startsWith("--") && start.contains("content-disposition")) {
      return "The request body is a form. Send only the picture's bytes, as curl --data-binary does.";
    }
    return "This file is not a JPEG, PNG or WebP picture. Choose a photo in one of these formats.";
  }
}
