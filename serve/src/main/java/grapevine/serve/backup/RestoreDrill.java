package grapevine.serve.backup;

import grapevine.common.region.Phrase;
import grapevine.database.Folders;
import grapevine.replica.RunningReplica;
import grapevine.serve.host.ShopDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/**
 * Proves that a backup restores: fetches it from the destination, restores it beside the shop, and
 * compares it with the shop. It starts nothing, so it sends no mail and calls nobody.
 */
record RestoreDrill(Path data, RunningReplica replica) {
  /** The fetched snapshot, the prepared state and the planted one, two at a time. */
  private static final int COPIES = 3;

  /**
   * The restore itself compares the digest.
   *
   * @param expected the shop's takings at the commit where the backup ends
   */
  void run(BackupRepository repository, String id, RecentTakings expected)
      throws BackupFailure, IOException, InterruptedException {
    if (!replica.space().canSpare(COPIES * Folders.bytes(new BackupFiles(data).staged()))) {
      throw new BackupFailure(
          "This machine's disk has no room for three copies of the database. Free some space.");
    }
    try {
      compare(
          RestoredShop.from(
              repository,
              id,
              new BackupFiles(folder().resolve("fetched")),
              RestoredShop.Updates.NONE,
              new ShopDirectory(folder().resolve("shop"))),
          expected);
    } finally {
      deleteFiles();
    }
    repository.verify();
  }

  /** A drill that was killed leaves its copies of the database behind. */
  void deleteFiles() throws IOException {
    Folders.delete(folder());
  }

  private static void compare(RestoredShop shop, RecentTakings expected) throws BackupFailure {
    RecentTakings found =
        shop.read(restored -> restored.newest(it -> RecentTakings.of(it, expected.atMillis())));
    // A restore also executes the records that were still held back, which can add to the takings.
    if (!found.equals(expected) && shop.lateRecords() == 0) {
      throw new BackupFailure(
          Phrase.of(
              "The restored takings differ ({{found}} for {{expected}}). Save a copy with 'grapevine backup FILE', and report this as a defect.",
              Map.of("found", found, "expected", expected)));
    }
  }

  private Path folder() {
    return data.resolve("backup/drill");
  }
}
