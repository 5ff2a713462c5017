package grapevine.replica.photo;

import grapevine.common.photo.BackupPhotos;
import grapevine.database.DatabaseCopy;
import grapevine.database.ReplicaDatabase;
import grapevine.protocol.MemberId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Restores the photos from a backup.
 *
 * @param lacking how many the restored state uses that the backup does not hold intact
 */
public record PhotoRestorer(int restored, int lacking) {
  /**
   * Gives each member the photos that its state uses.
   *
   * @param data has a directory for each member, with its restored database
   */
  public static PhotoRestorer plant(Path backup, Path data, List<String> members)
      throws IOException {
    Set<String> wanted = used(data, members.get(0));
    int used = wanted.size();
    List<PhotoFiles> disks = members.stream().map(data::resolve).map(PhotoFiles::new).toList();
    BackupPhotos.read(
        backup,
        DatabaseCopy.databaseBytes(backup),
        (hash, blob) -> {
          if (wanted.remove(hash)) {
            for (PhotoFiles disk : disks) {
              disk.write(hash, blob);
            }
          }
        });
    return new PhotoRestorer(used - wanted.size(), wanted.size());
  }

  /**
   * The same for one member, from a folder of photos.
   *
   * @param copy has the folder, as a replica manager's directory does
   */
  public static PhotoRestorer plantFromFiles(Path copy, Path data, String member)
      throws IOException {
    Set<String> wanted = used(data, member);
    PhotoFiles from = new PhotoFiles(copy);
    PhotoFiles to = new PhotoFiles(data.resolve(member));
    int restored = 0;
    for (String hash : wanted) {
      Optional<byte[]> blob = from.read(hash);
      if (blob.isPresent()) {
        to.write(hash, blob.get());
        restored++;
      }
    }
    return new PhotoRestorer(restored, wanted.size() - restored);
  }

  private static Set<String> used(Path data, String member) {
    try (ReplicaDatabase database =
            ReplicaDatabase.open(data.resolve(member), member, () -> MemberId.UNMET);
        PhotoReferenceScan scan = new PhotoReferenceScan(database.newReader())) {
      return scan.used();
    }
  }
}
