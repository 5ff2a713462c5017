package grapevine.serve.backup;

import grapevine.database.Folders;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads an emergency kit that was saved, mailed, or typed from paper. A curly quote in a secret may
 * come from a word processor or belong there, so a file can have several readings. Wrong input is
 * refused with an {@link IllegalArgumentException}, whose message is for people.
 */
public final class KitReader {
  /** Word puts some 40 KB of styles before the text. */
  private static final int FILE_BYTES_MAX = 256 << 10;

  private static final String DESTINATION = "destination";
  private static final String PASSWORD = "backup password";
  private static final String LABELS = "Destination|Access key ID|Secret|Region|Backup password";
  private static final Pattern FIELD =
      Pattern.compile(
          "(?i)(?:[-*\u2022]\\h+)?(" + LABELS.replace(" ", "\\h+") + ")\\h*[:\uff1a]\\h*(.*)");
  private static final Pattern OTHER_FIELD = Pattern.compile("\\p{L}[\\p{L} ]*:\\h.*");
  private static final Pattern FIELD_INSIDE_LINE = Pattern.compile("\\h(?=(" + LABELS + "):)");
  private static final Pattern ADDED_LINK = Pattern.compile("(?<=[^: ]) ?<(https?|mailto):[^>]*>");
  private static final Pattern DIGITS =
      Pattern.compile("([ -]*\\p{XDigit}){" + 2 * EmergencyKit.PASSWORD_BYTES + "}(?![\\w-])");

  private KitReader() {}

  /**
   * The reading that opens the backups, or else the most likely one. The destination is asked only
   * if there are several.
   */
  public static EmergencyKit readAndTry(Path file) throws IOException {
    Path home = Files.createTempDirectory("grapevine-kit");
    try {
      return choose(readings(file), kit -> opens(kit, home));
    } finally {
      Folders.delete(home);
    }
  }

  static EmergencyKit choose(List<EmergencyKit> readings, Predicate<EmergencyKit> opens) {
    return readings.stream()
        .filter(kit -> readings.size() == 1 || opens.test(kit))
        .findFirst()
        .orElse(readings.get(0));
  }

  private static boolean opens(EmergencyKit kit, Path home) {
    try {
      new Restic(home, kit).run(Restic.BRIEF, List.of("cat", "config", "--no-lock"));
      return true;
    } catch (BackupFailure e) {
      return false; // The restore reports why the most likely reading fails.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  static List<EmergencyKit> readings(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return readings(in.readNBytes(FILE_BYTES_MAX));
    }
  }

  /** At least one and at most five, the most likely first. */
  static List<EmergencyKit> readings(byte[] file) {
    List<String> texts = SavedText.decode(file);
    List<Map<String, String>> candidates = new ArrayList<>();
    texts.forEach(text -> candidates.add(mended(text, true)));
    candidates.add(1, asWritten(texts.get(0)));
    candidates.add(mended(texts.get(0), false));
    List<EmergencyKit> kits = new ArrayList<>();
    List<IllegalArgumentException> refusals = new ArrayList<>();
    for (Map<String, String> fields : candidates) {
      try {
        kits.add(kit(fields));
      } catch (IllegalArgumentException e) {
        refusals.add(e);
      }
    }
    if (kits.isEmpty()) {
      throw refusals.get(0);
    }
    return kits.stream().distinct().toList();
  }

  private static Map<String, String> asWritten(String text) {
    Map<String, String> fields = new HashMap<>();
    linesByLabel(text).forEach((label, lines) -> fields.put(label, lines.get(0)));
    return fields;
  }

  /**
   * @param isLikely whether each doubt is settled in the more likely way, or in the other
   */
  private static Map<String, String> mended(String text, boolean isLikely) {
    Map<String, List<String>> found =
        linesByLabel(FIELD_INSIDE_LINE.matcher(text).replaceAll("\n"));
    String start = found.getOrDefault(DESTINATION, List.of("")).get(0);
    // A program that has written "Sftp:" has put a capital after the other labels too.
    boolean isCapitalised = start.matches("(S3|Sftp):.*");
    Map<String, String> fields = new HashMap<>();
    found.forEach(
        (label, lines) -> {
          boolean canHaveSpaces =
              label.equals(DESTINATION)
                  ? start.startsWith("/")
                  : label.equals("secret") && !found.containsKey("access key id");
          String whole =
              label.equals(PASSWORD)
                  ? String.join(" ", lines)
                  : joined(lines, canHaveSpaces, isLikely);
          String value = SavedText.asTyped(whole, isLikely ? "--" : "-");
          if (isCapitalised && isLikely && value.matches("[A-Z].*[a-z].*")) {
            value = Character.toLowerCase(value.charAt(0)) + value.substring(1);
          }
          fields.put(label, ADDED_LINK.matcher(value).replaceAll(""));
        });
    return fields;
  }

  /** Programs wrap a line at a space, after a hyphen or a slash, or else wherever it is full. */
  private static String joined(List<String> lines, boolean canHaveSpaces, boolean isLikely) {
    StringBuilder whole = new StringBuilder(lines.get(0));
    for (int i = 1; i < lines.size(); i++) {
      boolean isAtSpace = !lines.get(i - 1).matches(".*[/\\p{Pd}]");
      whole.append(canHaveSpaces && isAtSpace == isLikely ? " " : "").append(lines.get(i));
    }
    return whole.toString();
  }

  /**
   * A value goes on until an empty line or the next label. Of two equal labels, the last counts.
   */
  private static Map<String, List<String>> linesByLabel(String text) {
    Map<String, List<String>> found = new HashMap<>();
    String label = "";
    List<String> value = new ArrayList<>();
    for (String quoted : text.split("\\R", -1)) {
      String line = quoted.replaceAll("^[\\h>]+|(?<!\\h)\\h+$", "");
      Matcher field = FIELD.matcher(line);
      if (field.matches()) {
        label = field.group(1).toLowerCase(Locale.ROOT).replaceAll("\\h+", " ");
        value = new ArrayList<>();
        line = field.group(2);
      } else if (line.isEmpty() ? !value.isEmpty() : OTHER_FIELD.matcher(line).matches()) {
        label = "";
      }
      if (!label.isEmpty() && !line.isEmpty()) {
        value.add(line);
        found.put(label, value);
      }
    }
    return found;
  }

  private static EmergencyKit kit(Map<String, String> fields) {
    Destination destination = Destination.parse(required(fields, "Destination"));
    if (destination instanceof Destination.S3) {
      required(fields, "Access key ID");
      required(fields, "Secret");
    }
    return new EmergencyKit(
        destination,
        fields.get("access key id"),
        fields.get("secret"),
        fields.get("region"),
        password(required(fields, "Backup password")));
  }

  private static String password(String typed) {
    Matcher digits =
        DIGITS.matcher(
            SavedText.asTyped(typed, "-")
                .toLowerCase(Locale.ROOT)
                .replace('o', '0')
                .replaceAll("[il]", "1"));
    if (!digits.lookingAt()) {
      throw new IllegalArgumentException(
          "The backup password must have eight groups of four characters, from 0 to 9 and a to f.");
    }
    return EmergencyKit.grouped(digits.group().replaceAll("[ -]", ""));
  }

  private static String required(Map<String, String> fields, String label) {
    String value = fields.get(label.toLowerCase(Locale.ROOT));
    if (value == null) {
      throw new IllegalArgumentException(
          "The line '"
              + label
              + ": ...' is missing. The emergency kit is the text file from the office's Backups page. If you have it in another format, save it as plain text.");
    }
    return value;
  }
}
