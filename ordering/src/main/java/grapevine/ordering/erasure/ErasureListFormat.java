package grapevine.ordering.erasure;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import grapevine.common.InvalidJsonException;
import grapevine.common.Json;
import grapevine.ordering.grants.Removal;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * Reads and writes the file format of an {@link ErasureList}: a header, one line with a checksum
 * for each erasure, and a last line with their count. The erasure list is needed after a disaster,
 * so the intact lines of a damaged file are still read. Later releases must be able to read this
 * file format.
 *
 * <p>Removals of access have such lines too, and a count of their own. Those begin with {@code #}.
 * An older release calls a list damaged if it does not know a removal's kind. So the kinds that
 * came later have another prefix and another count, which it takes for comments.
 *
 * @param clusterId of the cluster whose list it is
 * @param damage what is wrong with the file, as in "is cut off"; empty if it is whole
 */
public record ErasureListFormat(String clusterId, ErasureList list, Optional<String> damage) {
  /** The name of the list in a replica manager's directory. */
  public static final String NAME = "erasures.txt";

  /** Matches {@link #NAME} and {@link #nameBesideBackups}. */
  public static final String NAMES = "erasures*.txt";

  /** Enough for 300,000 people. */
  public static final int BYTES_MAX = 64 << 20;

  private static final int FORMAT = 1;
  private static final Pattern HEADING =
      Pattern.compile("Grapevine erasures, format (\\d{1,4}), cluster (\\w+)");
  private static final Pattern ENTRY = Pattern.compile("(\\{.*\\})\\s+(\\p{XDigit}{8})");
  private static final Pattern REMOVAL = Pattern.compile("#(also )?removed (.*)");
  private static final Pattern REMOVALS_END =
      Pattern.compile("#End of (\\d{1,9}) (more )?removals");

  /** The kinds that every release knows which lists removals. */
  private static final Set<Removal.Kind> FIRST_KINDS =
      EnumSet.range(Removal.Kind.TABLET, Removal.Kind.CUSTOMER_BLOCK);

  private static final Pattern END = Pattern.compile("End of (\\d{1,9})");

  /**
   * The file is not an erasure list that this release can read. The message is worded to follow the
   * file's name.
   */
  public static final class Refused extends IOException {
    private static final long serialVersionUID = 1;

    Refused(String message) {
      super(message);
    }
  }

  public ErasureListFormat(String clusterId, ErasureList list) {
    this(clusterId, list, Optional.empty());
  }

  /** Several clusters can keep their backups in one folder. */
  public static String nameBesideBackups(String clusterId) {
    return "erasures-" + clusterId + ".txt";
  }

  public static ErasureListFormat read(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      throw new Refused(Files.exists(file) ? "is not a file" : "does not exist");
    }
    try (InputStream in = Files.newInputStream(file)) {
      return read(in);
    }
  }

  /** Also reads several lists that follow each other. */
  public static ErasureListFormat read(InputStream in) throws IOException {
    List<String> lines = linesOf(in.readNBytes(BYTES_MAX));
    String clusterId = clusterIn(lines);
    List<ErasureList.Entry> entries = new ArrayList<>();
    List<Removal> removals = new ArrayList<>();
    List<String> damage = new ArrayList<>();
    int counted = 0;
    int countedRemovals = 0;
    boolean hasEnded = true;
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      Matcher heading = HEADING.matcher(line);
      Matcher end = END.matcher(line);
      Matcher removed = REMOVAL.matcher(line);
      Matcher removalsEnd = REMOVALS_END.matcher(line);
      if (heading.matches()) {
        requireKnown(heading, clusterId);
        if (!hasEnded) {
          damage.add("is cut off before line " + (i + 1));
        }
        hasEnded = false;
        counted = 0;
        countedRemovals = 0;
      } else if (removed.matches()) {
        Optional<Removal> removal = valueIn(removed.group(2), Removal.class);
        removal.ifPresent(removals::add);
        if (removal.isEmpty()) {
          damage.add("is damaged in line " + (i + 1));
        }
        countedRemovals++;
      } else if (removalsEnd.matches()) {
        if (Integer.parseInt(removalsEnd.group(1)) != countedRemovals) {
          damage.add("has " + countedRemovals + " removals, but counts " + removalsEnd.group(1));
        }
        countedRemovals = 0;
      } else if (end.matches()) {
        if (Integer.parseInt(end.group(1)) != counted) {
          damage.add("has " + counted + " erasures, but its last line counts " + end.group(1));
        }
        hasEnded = true;
      } else if (!isComment(line)) {
        Optional<ErasureList.Entry> entry = valueIn(line, ErasureList.Entry.class);
        entry.ifPresent(entries::add);
        if (entry.isEmpty()) {
          damage.add("is damaged in line " + (i + 1));
        }
        counted++;
      }
    }
    return new ErasureListFormat(
        clusterId,
        new ErasureList(entries, removals),
        hasEnded ? damage.stream().findFirst() : Optional.of("is cut off"));
  }

  public byte[] bytes() {
    StringBuilder text =
        new StringBuilder("Grapevine erasures, format " + FORMAT + ", cluster " + clusterId + "\n")
            .append("# It names nobody. Keep it with the backups: a restore erases these again.\n");
    list.entries().forEach(entry -> text.append(lineOf(entry)));
    appendRemovals(text, true, "#removed ", " removals");
    appendRemovals(text, false, "#also removed ", " more removals");
    text.append("End of ").append(list.entries().size()).append('\n');
    return text.toString().getBytes(StandardCharsets.US_ASCII);
  }

  private void appendRemovals(StringBuilder text, boolean ofFirstKinds, String prefix, String end) {
    List<Removal> removals =
        list.removals().stream()
            .filter(removal -> FIRST_KINDS.contains(removal.kind()) == ofFirstKinds)
            .toList();
    removals.forEach(removal -> text.append(prefix).append(lineOf(removal)));
    if (!removals.isEmpty()) {
      text.append("#End of ").append(removals.size()).append(end).append('\n');
    }
  }

  /** A list is ASCII. So any other byte is part of a byte order mark, or of UTF-16. */
  private static List<String> linesOf(byte[] bytes) {
    StringBuilder text = new StringBuilder(bytes.length);
    for (byte symbol : bytes) {
      if (symbol > 0) {
        text.append((char) symbol);
      }
    }
    return text.toString().lines().map(String::strip).toList();
  }

  private static String clusterIn(List<String> lines) throws Refused {
    Optional<String> first = lines.stream().filter(line -> !isComment(line)).findFirst();
    Matcher heading = HEADING.matcher(first.orElseThrow(() -> new Refused("is empty")));
    if (!heading.matches()) {
      throw new Refused("is not a list of erasures, which begins with \"Grapevine erasures\"");
    }
    return heading.group(2);
  }

  private static void requireKnown(Matcher heading, String clusterId) throws Refused {
    if (Integer.parseInt(heading.group(1)) != FORMAT) {
      throw new Refused("was written by a newer release");
    }
    if (!heading.group(2).equals(clusterId)) {
      throw new Refused("holds the lists of several clusters");
    }
  }

  private static boolean isComment(String line) {
    return line.isEmpty() || line.startsWith("#");
  }

  private static <T> Optional<T> valueIn(String line, Class<T> type) {
    Matcher entry = ENTRY.matcher(line);
    try {
      return entry.matches() && entry.group(2).equals(checksum(entry.group(1)))
          ? Optional.of(Json.read(entry.group(1), type))
          : Optional.empty();
    } catch (InvalidJsonException e) {
      return Optional.empty();
    }
  }

  private static String lineOf(Record value) {
    String json = asciiJson(value);
    return json + ' ' + checksum(json) + '\n';
  }

  private static String asciiJson(Record value) {
    try {
      return Json.mapper()
          .writer()
          .with(JsonWriteFeature.ESCAPE_NON_ASCII)
          .writeValueAsString(value);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String checksum(String json) {
    CRC32C crc = new CRC32C();
    crc.update(json.getBytes(StandardCharsets.US_ASCII));
    return HexFormat.of().toHexDigits((int) crc.getValue());
  }
}
