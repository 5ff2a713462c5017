package grapevine.client.text;

import com.google.zxing.BarcodeFormat;
import com.google.zxing.WriterException;
import com.google.zxing.common.BitMatrix;
import com.google.zxing.qrcode.QRCodeWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Draws a QR code with block characters, each of which is two modules high. */
@NullMarked
final class QrCodeText {
  /** Indexed by 2 for a dark upper half, plus 1 for a dark lower half. */
  private static final String BLOCKS = " ▄▀█";

  private static final String BLACK_ON_WHITE = "\u001b[30;107m";
  private static final String RESET = "\u001b[0m";

  private QrCodeText() {}

  /**
   * Empty if the screen cannot show the code. It needs colours, because a camera expects dark on
   * light, and the terminal's own background is unknown.
   */
  static List<String> lines(Screen screen, String text) {
    BitMatrix dark;
    try {
      dark = new QRCodeWriter().encode(text, BarcodeFormat.QR_CODE, 0, 0);
    } catch (WriterException tooLong) {
      return List.of();
    }
    if (!screen.colour() || screen.isAscii() || dark.getWidth() > screen.width()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    for (int y = 0; y < dark.getHeight(); y += 2) {
      StringBuilder line = new StringBuilder(BLACK_ON_WHITE);
      for (int x = 0; x < dark.getWidth(); x++) {
        boolean isLowerDark = y + 1 < dark.getHeight() && dark.get(x, y + 1);
        line.append(BLOCKS.charAt((dark.get(x, y) ? 2 : 0) + (isLowerDark ? 1 : 0)));
      }
      lines.add(line.append(RESET).toString());
    }
    return lines;
  }
}
