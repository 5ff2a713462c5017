package grapevine.common;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Searches every byte of every file below a directory, whatever the file's format. */
public final class ByteSearch {
  private ByteSearch() {}

  /** The files that hold any of the texts, in UTF-8. Their owner may run meanwhile. */
  public static List<Path> filesWith(Path directory, String... texts) {
    return filesWith(
        directory, Stream.of(texts).map(text -> text.getBytes(StandardCharsets.UTF_8)).toList());
  }

  /** The same for any bytes. */
  public static List<Path> filesWith(Path directory, List<byte[]> wanted) {
    while (true) {
      try (Stream<Path> files = Files.walk(directory)) {
        return files
            .filter(Files::isRegularFile)
            .filter(file -> has(file, wanted))
            .sorted()
            .toList();
      } catch (UncheckedIOException e) {
        // A file that has gone may have been renamed, so the search begins again.
        if (!(e.getCause() instanceof NoSuchFileException)) {
          throw e;
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private static boolean has(Path file, List<byte[]> wanted) {
    try {
      String bytes = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
      return wanted.stream()
          .map(part -> new String(part, StandardCharsets.ISO_8859_1))
          .anyMatch(bytes::contains);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
