package grapevine.serve.host;

import grapevine.database.DurableFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Notes which folders of a shop's directory do not exist yet. Closing it removes them again, unless
 * a shop has come into them, so that a refused first start changes nothing.
 */
public final class NewDirectory implements Closeable {
  private final ShopDirectory directory;

  /** The innermost first. */
  private final List<Path> missing = new ArrayList<>();

  public NewDirectory(ShopDirectory directory) {
    this.directory = directory;
    for (Path folder = directory.path();
        folder != null && Files.notExists(folder, LinkOption.NOFOLLOW_LINKS);
        folder = folder.getParent()) {
      missing.add(folder);
    }
  }

  @Override
  @SuppressWarnings("try") // the lock is only held
  public void close() throws IOException {
    if (missing.isEmpty() || !Files.isDirectory(directory.path())) {
      return;
    }
    Optional<FileChannel> lock = directory.lock();
    if (lock.isEmpty()) {
      return;
    }
    try (FileChannel unused = lock.get()) {
      List<Path> files = DurableFiles.list(directory.path(), "*");
      if (List.of(directory.lockFile(), directory.keyFile()).containsAll(files)) {
        for (Path file : files) {
          Files.delete(file);
        }
        for (Path folder : missing) {
          Files.delete(folder);
        }
      }
    } catch (DirectoryNotEmptyException e) {
      // Something else has been put there meanwhile, so the folder is needed.
    }
  }
}
