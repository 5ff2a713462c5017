package grapevine.serve.host;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import grapevine.common.Json;
import grapevine.common.machine.MachineSettings;
import grapevine.common.security.ClusterKey;
import grapevine.database.DurableFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** The data directory of one machine. Its layout is that of {@code launch.sh}. */
public record ShopDirectory(Path path) {
  private static final String LOCK = "serve.lock";
  private static final int KEY_BYTES = 32;

  public ShopDirectory {
    path = path.toAbsolutePath().normalize();
  }

  public Optional<MachineSettings> settings() throws IOException {
    return MachineSettings.read(path);
  }

  public void save(MachineSettings settings) throws IOException {
    DurableFiles.write(settingsFile(), Json.text(settings) + "\n");
  }

  public Path settingsFile() {
    return path.resolve(MachineSettings.FILE);
  }

  Path lockFile() {
    return path.resolve(LOCK);
  }

  public Path keyFile() {
    return path.resolve(MachineSettings.KEY_FILE);
  }

  public ClusterKey key() throws IOException {
    return readKey(keyFile());
  }

  public static ClusterKey readKey(Path file) throws IOException {
    if (Files.notExists(file)) {
      throw new ServeFailure(
          file + " is missing. Copy it from another machine of the shop, or from your backup.");
    }
    try {
      return ClusterKey.read(file).requireWhole();
    } catch (IllegalArgumentException e) {
      throw new ServeFailure(file + " cannot be used: " + e.getMessage());
    }
  }

  public void createKeyIfMissing() throws IOException {
    if (Files.notExists(keyFile())) {
      byte[] secret = new byte[KEY_BYTES];
      new SecureRandom().nextBytes(secret);
      saveKey("encrypted-" + HexFormat.of().formatHex(secret) + "\n");
    }
  }

  public void saveKey(String text) throws IOException {
    DurableFiles.write(keyFile(), text);
    Files.setPosixFilePermissions(keyFile(), PosixFilePermissions.fromString("rw-------"));
  }

  /** Keeps a copy of the file that an option such as {@code --stripe-key-file} names. */
  public Path keepFileOf(String option, Path file) throws IOException {
    Path copy =
        Files.createDirectories(path.resolve("secrets"))
            .resolve(option.replaceAll("^--|-file$", ""));
    DurableFiles.write(copy, Files.readAllBytes(file));
    return copy;
  }

  public Path replica(MachineSettings settings) {
    return path.resolve(settings.replicaManager());
  }

  /** The directories of the replica managers that have a database here. */
  public List<Path> databases() throws IOException {
    return Files.isDirectory(path)
        ? DurableFiles.list(path, "*").stream().filter(ShopDirectory::hasDatabase).toList()
        : List.of();
  }

  public static boolean hasDatabase(Path replica) {
    return Files.exists(replica.resolve("replica.db"));
  }

  /**
   * Creates the directory if necessary, and keeps a second {@code serve} out of it until the result
   * is closed. Empty if another one is there.
   */
  public Optional<FileChannel> lock() throws IOException {
    Files.createDirectories(path);
    return tryLock(lockFile());
  }

  /** Whether a process holds the lock on this file. */
  public static boolean isLocked(Path file) throws IOException {
    if (Files.notExists(file)) {
      return false;
    }
    Optional<FileChannel> lock = tryLock(file);
    if (lock.isPresent()) {
      lock.get().close();
    }
    return lock.isEmpty();
  }

  public boolean isInUse() throws IOException {
    return isLocked(lockFile());
  }

  private static Optional<FileChannel> tryLock(Path file) throws IOException {
    FileChannel channel = FileChannel.open(file, CREATE, WRITE);
    boolean isMine;
    try {
      isMine = channel.tryLock() != null;
    } catch (OverlappingFileLockException e) {
      isMine = false;
    }
    if (!isMine) {
      channel.close();
    }
    return isMine ? Optional.of(channel) : Optional.empty();
  }

  @Override
  public String toString() {
    return path.toString();
  }
}
