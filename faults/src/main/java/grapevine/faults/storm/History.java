package grapevine.faults.storm;

import grapevine.common.InvalidJsonException;
import grapevine.common.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Writes a storm's history, and keeps its time. All threads share one instance. */
public final class History {
  private final long beganNanos = System.nanoTime();
  private final Writer writer;

  /** The file stays open until the process ends, and is complete after every line. */
  public History(Path file) throws IOException {
    writer = Files.newBufferedWriter(file);
  }

  /** Throws {@link IOException} with the number of the first line that is not part of a history. */
  public static List<Line> read(Path file) throws IOException {
    List<Line> lines = new ArrayList<>();
    try (BufferedReader reader = Files.newBufferedReader(file)) {
      for (int number = 1; ; number++) {
        String text = reader.readLine();
        if (text == null) {
          return lines;
        }
        // Editors add a byte order mark and empty lines.
        String json = text.replace("\uFEFF", "");
        try {
          if (!json.isBlank()) {
            lines.add(Json.read(json, Line.class));
          }
        } catch (InvalidJsonException e) {
          throw new IOException(
              "line " + number + " is damaged or unknown. If it is the last, delete it", e);
        }
      }
    }
  }

  public static <T extends Line> List<T> only(Class<T> type, List<Line> lines) {
    return lines.stream().filter(type::isInstance).map(type::cast).toList();
  }

  public long now() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
  }

  public synchronized void add(Line line) {
    try {
      writer.write(Json.text(line) + "\n");
      writer.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public void finding(String what) {
    add(new Line.Finding(what, now()));
  }
}
