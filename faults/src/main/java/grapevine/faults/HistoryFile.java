package grapevine.faults;

import grapevine.common.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Writes every event as a line of JSON, in the same sequence as the checker gets them. */
final class HistoryFile implements AutoCloseable {
  private final Writer writer;

  HistoryFile(Optional<Path> file) {
    writer = file.map(HistoryFile::open).orElseGet(Writer::nullWriter);
  }

  /**
   * @param token the file gets only its hash, which shows which operations had the same token
   */
  synchronized void add(
      String type, String session, int position, String what, Optional<String> token) {
    Map<String, Object> line = new LinkedHashMap<>();
    line.put("atMillis", System.currentTimeMillis());
    line.put("type", type);
    line.put("session", session);
    line.put("position", position);
    line.put("what", what);
    token.ifPresent(text -> line.put("token", Integer.toHexString(text.hashCode())));
    try {
      writer.write(Json.text(line) + System.lineSeparator());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public synchronized void close() {
    try {
      writer.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Writer open(Path file) {
    try {
      return Files.newBufferedWriter(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
