package grapevine.faults;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Searches every byte of a running cluster's files for the marker strings that identify test
 * customers.
 */
record PersonalDataSearch(Path data) {
  /** The directories of the replica managers. */
  List<Path> members() {
    return entries(data).stream()
        .filter(entry -> entry.getFileName().toString().matches("rm\\d+"))
        .toList();
  }

  /** Returns the marks that are in any file below the path, each with one such file. */
  static SortedMap<String, Path> find(List<String> marks, Path path) {
    SortedMap<String, Path> found = new TreeMap<>();
    if (Files.isDirectory(path)) {
      entries(path).forEach(entry -> found.putAll(find(marks, entry)));
    } else {
      String bytes = bytesOf(path);
      marks.stream().filter(bytes::contains).forEach(mark -> found.put(mark, path));
    }
    return found;
  }

  private static List<Path> entries(Path directory) {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.sorted().toList();
    } catch (NoSuchFileException deletedMeanwhile) {
      return List.of();
    } catch (IOException e) {
      throw new CannotRunException("cannot search " + directory + ": " + e);
    }
  }

  private static String bytesOf(Path file) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (NoSuchFileException deletedMeanwhile) {
      return "";
    } catch (IOException e) {
      throw new CannotRunException("cannot search " + file + ": " + e);
    }
  }
}
