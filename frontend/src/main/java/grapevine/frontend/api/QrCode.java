package grapevine.frontend.api;

import com.google.zxing.WriterException;
import com.google.zxing.qrcode.decoder.ErrorCorrectionLevel;
import com.google.zxing.qrcode.encoder.ByteMatrix;
import com.google.zxing.qrcode.encoder.Encoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.NullMarked;

/** Draws a link as a QR code in SVG. */
@NullMarked
public final class QrCode {
  /** The white border that ISO 18004 demands, in modules. */
  private static final int QUIET_ZONE = 4;

  private QrCode() {}

  public static String svg(String link) {
    ByteMatrix modules = encode(link);
    StringBuilder dark = new StringBuilder();
    for (int y = 0; y < modules.getHeight(); y++) {
      for (int x = 0; x < modules.getWidth(); x++) {
        if (modules.get(x, y) == 1) {
          dark.append('M')
              .append(x + QUIET_ZONE)
              .append(' ')
              .append(y + QUIET_ZONE)
              .append("h1v1h-1z");
        }
      }
    }
    return """
        <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %1$s %1$s" shape-rendering="crispEdges">
        <rect width="%1$s" height="%1$s" fill="#fff"/>
        <path d="%2$s"/>
        </svg>
        """
        .formatted(modules.getWidth() + 2 * QUIET_ZONE, dark);
  }

  /** The same as the address of an image, which a page can show without another request. */
  public static String dataUrl(String link) {
    return "data:image/svg+xml;base64,"
        + Base64.getEncoder().encodeToString(svg(link).getBytes(StandardCharsets.UTF_8));
  }

  /** With level Q, a code can still be read when a quarter of it is creased or stained. */
  private static ByteMatrix encode(String link) {
    try {
      return Encoder.encode(link, ErrorCorrectionLevel.Q).getMatrix();
    } catch (WriterException e) {
      throw new IllegalStateException("a link does not fit into a QR code", e);
    }
  }
}
