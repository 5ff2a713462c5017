package grapevine.frontend.photo;

import grapevine.frontend.photo.PhotoRefused.Reason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ServiceConfigurationError;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts a JPEG, PNG or WebP file into a {@link PackedPhoto}. Converting a photo is CPU-heavy,
 * and its memory limits assume one photo at a time. Java's graphics libraries are loaded with the
 * first photo.
 */
public final class PhotoConverter {
  private static final Logger LOG = LoggerFactory.getLogger(PhotoConverter.class);

  private PhotoConverter() {}

  /** Throws {@link PhotoRefused} if no photo can be made from the file. */
  public static byte[] blobOf(byte[] file) {
    ValidatedImageFile checked = ValidatedImageFile.of(file);
    // If DISPLAY is set, Java would try to reach that screen.
    System.setProperty("java.awt.headless", "true");
    try {
      return PackedPhoto.pack(PhotoResizer.sizesOf(checked));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write a picture to memory", e);
    } catch (LinkageError | ServiceConfigurationError missing) {
      LOG.error(
          "this Java runtime cannot decode pictures ({}). Install one with the module java.desktop"
              + " and its libraries, such as Debian's default-jre-headless",
          missing.toString());
      throw new PhotoRefused(
          Reason.NO_DECODER,
          "This server's Java runtime cannot read pictures. Ask the operator to install a complete one; the front end's log says what is missing.");
    }
  }
}
