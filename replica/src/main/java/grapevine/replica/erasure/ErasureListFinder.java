package grapevine.replica.erasure;

import grapevine.ordering.Rfc3339;
import grapevine.ordering.erasure.ErasureList;
import grapevine.ordering.erasure.ErasureListFormat;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the erasure lists that a restore must apply, both those named on the command line and those
 * next to the backup, and merges them.
 */
public final class ErasureListFinder {
  private final Optional<String> clusterId;
  private final Set<Path> seen = new TreeSet<>();
  private final Set<String> clusters = new TreeSet<>();
  private final List<String> used = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private ErasureList list = ErasureList.EMPTY;

  /**
   * @param clusterId that of the cluster key, if the operator has given one
   */
  public ErasureListFinder(Optional<String> clusterId) {
    this.clusterId = clusterId;
  }

  /**
   * Adds a file that the operator has named.
   *
   * @throws IllegalArgumentException it is no whole list
   */
  public void add(Path file) {
    ErasureListFormat text;
    try {
      text = ErasureListFormat.read(file);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          cause(file, e) + ": pass a different file to --erasures", e);
    }
    if (text.damage().isPresent()) {
      throw new IllegalArgumentException(
          "%s %s: pass a complete copy to --erasures. To use the readable part of this file, put it next to the backup as %s"
              .formatted(file, text.damage().get(), ErasureListFormat.NAME));
    }
    if (isOfAnother(text)) {
      warnings.add(whose(file, text) + ". It is used, because --erasures names it.");
    }
    if (seen.add(file.toAbsolutePath().normalize())) {
      use(file, text);
    }
  }

  /**
   * Adds the lists beside the backup and beside the key. {@code launch.sh} keeps the key next to
   * the directories of the replica managers, so their lists are added too.
   *
   * @throws IllegalArgumentException they are of several clusters, and no key says which is meant
   */
  public void search(Path backup, Optional<Path> key) {
    filesBeside(backup, ErasureListFormat.NAMES).forEach(this::found);
    if (key.isPresent()) {
      filesBeside(key.get(), ErasureListFormat.NAMES).forEach(this::found);
      filesBeside(key.get(), "*").stream()
          .map(directory -> directory.resolve(ErasureListFormat.NAME))
          .filter(Files::exists)
          .forEach(this::found);
    }
    if (clusterId.isEmpty() && clusters.size() > 1) {
      throw new IllegalArgumentException(
          "the erasure lists next to "
              + backup
              + " belong to several clusters: "
              + String.join(", ", clusters)
              + ". Pass --cluster-key, or move the other clusters' lists away");
    }
  }

  public ErasureList list() {
    return list;
  }

  /** A line for each list that is used. */
  public List<String> used() {
    return List.copyOf(used);
  }

  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  /** The disaster may have damaged a copy. That must not stop the restore. */
  private void found(Path file) {
    if (!seen.add(file.normalize())) {
      return;
    }
    try {
      ErasureListFormat text = ErasureListFormat.read(file);
      // The retention of another cluster would erase orders that this one has to keep.
      if (isOfAnother(text)) {
        warnings.add(
            whose(file, text)
                + ". It is not used; pass it to --erasures if it applies to this cluster.");
        return;
      }
      clusters.add(text.clusterId());
      text.damage()
          .ifPresent(damage -> warnings.add(file + " " + damage + ", so it may lack erasures."));
      use(file, text);
    } catch (IOException e) {
      warnings.add(cause(file, e) + ". It is not used.");
    }
  }

  private void use(Path file, ErasureListFormat text) {
    List<ErasureList.Entry> entries = text.list().entries();
    String newest =
        entries.isEmpty()
            ? ""
            : ", the newest of "
                + Rfc3339.ofMillis(entries.get(entries.size() - 1).askedAtMillis());
    used.add("List of erasures: " + file + " (" + entries.size() + newest + ")");
    list = list.plus(text.list());
  }

  private boolean isOfAnother(ErasureListFormat text) {
    return clusterId.filter(id -> !id.equals(text.clusterId())).isPresent();
  }

  private static String whose(Path file, ErasureListFormat text) {
    return file
        + " belongs to cluster "
        + text.clusterId()
        + ", but --cluster-key belongs to a different cluster";
  }

  private static String cause(Path file, IOException e) {
    return e instanceof ErasureListFormat.Refused
        ? file + " " + e.getMessage()
        : file + " cannot be read (" + e + ")";
  }

  private List<Path> filesBeside(Path file, String glob) {
    Path folder = file.toAbsolutePath().resolveSibling("");
    List<Path> files = new ArrayList<>();
    try (DirectoryStream<Path> found = Files.newDirectoryStream(folder, glob)) {
      found.forEach(files::add);
    } catch (IOException | DirectoryIteratorException e) {
      warnings.add("Cannot search for erasure lists in " + folder + " (" + e + ").");
    }
    Collections.sort(files);
    return files;
  }
}
