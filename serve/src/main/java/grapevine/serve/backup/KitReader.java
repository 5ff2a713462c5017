package grapevine.serve.backup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads an emergency kit that was saved, or typed from paper. */
final class KitReader {
  private static final int FILE_BYTES_MAX = 64 << 10;
  private static final Pattern FIELD =
      Pattern.compile(
          "(?im)^[\\h>]*(destination|access key id|secret|region|backup password)\\h*:\\h*(.*?)\\h*$");

  private KitReader() {}

  static EmergencyKit read(Path file) throws IOException {
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file)) {
      bytes = in.readNBytes(FILE_BYTES_MAX);
    }
    boolean isUtf16 = bytes.length > 0 && (bytes[0] & 0xfe) == 0xfe;
    return parse(new String(bytes, isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8));
  }

  static EmergencyKit parse(String text) {
    Map<String, String> fields = new TreeMap<>();
    FIELD
        .matcher(text.replaceAll("\\p{Cf}", ""))
        .results()
        .filter(field -> !field.group(2).isEmpty())
        .forEach(field -> fields.put(field.group(1).toLowerCase(Locale.ROOT), field.group(2)));
    Destination destination = Destination.parse(required(fields, "Destination"));
    if (destination instanceof Destination.S3) {
      required(fields, "Access key ID");
      required(fields, "Secret");
    }
    String digits =
        required(fields, "Backup password")
            .toLowerCase(Locale.ROOT)
            .replace('o', '0')
            .replaceAll("[il]", "1")
            .replaceAll("[\\h\\p{Pd}]", "");
    if (!digits.matches("\\p{XDigit}{" + 2 * EmergencyKit.PASSWORD_BYTES + "}")) {
      throw new IllegalArgumentException(
          "The backup password must have eight groups of four characters, from 0 to 9 and a to f.");
    }
    return new EmergencyKit(
        destination,
        fields.get("access key id"),
        fields.get("secret"),
        fields.get("region"),
        EmergencyKit.grouped(digits));
  }

  private static String required(Map<String, String> fields, String label) {
    String value = fields.get(label.toLowerCase(Locale.ROOT));
    if (value == null) {
      throw new IllegalArgumentException(
          "The line '"
              + label
              + ": ...' is missing. The emergency kit is the text file from the office's Backups page.");
    }
    return value;
  }
}
