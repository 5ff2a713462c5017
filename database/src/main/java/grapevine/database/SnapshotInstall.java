package grapevine.database;

import grapevine.ordering.cluster.ErasureProgress;
import grapevine.protocol.DurableState;
import grapevine.protocol.DurableState.Timestamps;
import grapevine.protocol.LogRecord;
import grapevine.protocol.Member;
import grapevine.protocol.MemberId;
import grapevine.protocol.VectorTimestamp;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Replaces a database that is damaged or too far behind with a peer's snapshot (R18). The
 * replicated state is taken from the peer's snapshot. The identity, the counters and the records
 * that only this replica manager has come from the old database. The new file is complete before
 * the old one is moved aside. If a crash interrupts the swap of the two database files, the next
 * start finishes it.
 */
public final class SnapshotInstall {
  private static final String COMPLETE = DatabaseFile.NAME + ".new";
  private static final String ASIDE = DatabaseFile.NAME + ".damaged-";
  private static final String WORKSHOP = "install";
  private static final int ASIDE_MAX = 2;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);

  private final SalvagedDatabase salvage;
  private final DurableState theirs;
  private final VectorTimestamp theirLog;

  private SnapshotInstall(SalvagedDatabase salvage, DurableState theirs) {
    this.salvage = salvage;
    this.theirs = theirs;
    this.theirLog = logged(theirs);
  }

  /**
   * @param snapshot a file, which is moved away
   * @throws SnapshotRefusedException the snapshot lacks something that the old database had
   * @throws DatabaseRefusedException it is not a snapshot that this program can read
   * @throws DamagedRecordException a row of it is damaged
   */
  public static void install(SalvagedDatabase salvage, Path snapshot) {
    install(
        salvage.directory(),
        salvage.owner(),
        snapshot,
        database -> new SnapshotInstall(salvage, database.recover()).addOwnRecords(database));
  }

  /**
   * Makes the database of a joining member from a snapshot (R17, R18). It gets the new member's
   * identity and contains no record made by it.
   *
   * @param directory must not contain a database
   * @param snapshot a file, which is moved away
   * @throws SnapshotRefusedException the snapshot does not name {@code me} as a joining member
   * @throws DatabaseRefusedException it is not a snapshot that this program can read, or the
   *     directory contains a database
   * @throws DamagedRecordException a row of it is damaged
   */
  public static void join(Path directory, MemberId me, Path snapshot) {
    try {
      Files.createDirectories(directory);
      DirectoryLock lock = DirectoryLock.take(directory);
      try {
        joinInside(directory, me, snapshot);
      } finally {
        lock.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void joinInside(Path directory, MemberId me, Path snapshot) throws IOException {
    NativeLibrary.unpackInside(directory);
    finish(directory);
    Path database = directory.resolve(DatabaseFile.NAME);
    if (Files.exists(database)) {
      throw new DatabaseRefusedException(
          database + " exists: choose a different data directory; nothing was overwritten");
    }
    install(directory, me, snapshot, joining -> begin(joining, me));
  }

  private static void begin(ReplicaDatabase database, MemberId me) {
    DurableState theirs = database.recover();
    boolean isJoining =
        theirs.members().stream()
            .anyMatch(member -> member.id().equals(me) && member.state() == Member.State.JOINING);
    require(isJoining, "it does not list " + me + " as a joining member");
    if (logged(theirs).get(me) > 0) {
      throw SnapshotRefusedException.wrongDisk(me + " has already created records");
    }
    Timestamps peers = theirs.replica();
    database.save(
        theirs.members(),
        new Timestamps(
            peers.value(),
            peers.floor(),
            peers.settled(),
            0,
            0,
            peers.lamport(),
            peers.forcedIndex()));
    database.commit();
  }

  /**
   * @param completion adds the owner's own data and commits
   */
  static void install(
      Path directory, MemberId owner, Path snapshot, Consumer<ReplicaDatabase> completion) {
    DatabaseCopy.verify(snapshot);
    try {
      Path workshop = emptied(directory.resolve(WORKSHOP));
      Path file = workshop.resolve(DatabaseFile.NAME);
      Files.move(snapshot, file);
      writeIdentity(file, owner);
      try (ReplicaDatabase database =
          ReplicaDatabase.open(workshop, owner.name(), () -> MemberId.UNMET)) {
        completion.accept(database);
        database.gather();
      }
      DurableFiles.sync(file);
      DurableFiles.move(file, directory.resolve(COMPLETE));
      emptied(workshop);
      finish(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Finishes an interrupted installation. The caller has locked the directory. */
  static void finish(Path directory) {
    Path complete = directory.resolve(COMPLETE);
    if (!Files.exists(complete)) {
      return;
    }
    try {
      Path current = directory.resolve(DatabaseFile.NAME);
      Path aside = aside(directory);
      // The write-ahead log first. Otherwise SQLite would apply it to the new database.
      moveIfThere(walOf(current), walOf(aside));
      Files.deleteIfExists(DatabaseFile.beside(current, "-shm"));
      // The new database has their records, but numbers its rows differently.
      LogTailFiles.deleteBeside(current);
      Files.deleteIfExists(directory.resolve(RowAgesFile.NAME));
      Files.deleteIfExists(directory.resolve(ArrivalsFile.NAME));
      moveIfThere(current, aside);
      DurableFiles.move(complete, current);
      removeOldest(directory);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot install the snapshot in " + directory, e);
    }
  }

  /** Deletes replaced databases, and what an interrupted installation or restore has left. */
  static void deleteLeftovers(Path directory) throws IOException {
    Path workshop = directory.resolve(WORKSHOP);
    if (Files.isDirectory(workshop)) {
      Files.delete(emptied(workshop));
    }
    for (Path file :
        DurableFiles.list(directory, "{" + ASIDE + "," + DatabaseFile.NAME + ".restoring}*")) {
      Files.delete(file);
    }
    DurableFiles.syncDirectory(directory);
  }

  /** Where to move the old database: beside its write-ahead log, if that was moved already. */
  private static Path aside(Path directory) throws IOException {
    for (Path wal : DurableFiles.list(directory, ASIDE + "*Z-wal")) {
      String name = wal.getFileName().toString();
      Path database = wal.resolveSibling(name.substring(0, name.length() - "-wal".length()));
      if (!Files.exists(database)) {
        return database;
      }
    }
    return directory.resolve(ASIDE + TIME.format(Instant.now()));
  }

  private static void writeIdentity(Path file, MemberId owner) {
    try (SqliteConnection connection = SqliteConnection.openWriter(file)) {
      new IdentityTable(connection).replace(owner);
      connection.commit();
    }
  }

  private void addOwnRecords(ReplicaDatabase database) {
    MemberId me = salvage.owner();
    requireSameDisk(me);
    require(
        theirs.replica().value().forced() >= salvage.timestamps().value().forced(),
        "it lacks forced updates that were executed here");
    require(
        theirLog.covers(salvage.timestamps().floor()),
        "it lacks records that this disk has discarded, because all members had them");
    require(
        theirLog.get(me) >= salvage.hiddenOwn(),
        "it lacks records that this member created and can no longer read");
    boolean isPurged = isPurged(database);
    List<LogRecord> log = new ArrayList<>(theirs.log());
    VectorTimestamp united = theirLog;
    for (TreeMap<Long, LogRecord> run : salvage.records().values()) {
      MemberId origin = run.firstEntry().getValue().origin();
      for (LogRecord record : run.tailMap(theirLog.get(origin), false).values()) {
        require(
            record.dot().n() == united.get(origin) + 1,
            "it lacks the record before " + record.dot() + ", and so does this disk");
        database.append(record);
        log.add(record);
        united = united.with(origin, record.dot().n());
      }
    }
    require(
        united.get(me) >= salvage.lastOwn() && united.covers(salvage.timestamps().value()),
        "it lacks records that were executed here");
    Timestamps timestamps =
        timestamps(me, isPurged ? VectorTimestamp.ZERO : salvage.timestamps().floor());
    database.save(members(), timestamps);
    if (isPurged) {
      database.commit();
    } else {
      // R30: this member may have confirmed its purge already, and would not purge again.
      log.removeIf(record -> timestamps.floor().covers(record.dot()));
      database.purgeNow(log);
    }
  }

  /** Whether the snapshot's owner, whoever it was, has purged its files of all that was erased. */
  private boolean isPurged(ReplicaDatabase database) {
    try (QueryReader reader = database.newReader()) {
      ErasureProgress turns = reader.newest(state -> ErasureProgress.in(state::fact));
      return theirs.members().stream()
          .filter(Member::isIn)
          .allMatch(member -> turns.by(member.id()).purged() >= turns.toPurge());
    }
  }

  private void requireSameDisk(MemberId me) {
    for (Member member : theirs.members()) {
      boolean isMine = member.id().equals(me);
      if (isMine && !member.isIn()) {
        throw SnapshotRefusedException.wrongDisk(
            "the other members have removed " + me + ": join as a new incarnation");
      }
      boolean isNamesake = !isMine && member.id().name().equals(me.name());
      if (isNamesake && member.state() != Member.State.RETIRED) {
        throw SnapshotRefusedException.wrongDisk(
            "a peer knows this name as " + member.id() + ", but this disk belongs to " + me);
      }
    }
    if (theirLog.get(me) > salvage.lastOwn()) {
      throw SnapshotRefusedException.wrongDisk(
          "a peer holds "
              + theirLog.get(me)
              + " records of "
              + me
              + ", but this disk holds only "
              + salvage.lastOwn());
    }
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw SnapshotRefusedException.unsuitable("the snapshot cannot be used: " + otherwise);
    }
  }

  /** The members as last agreed; before that, the founders that either side knows. */
  private List<Member> members() {
    if (theirs.replica().forcedIndex() > 0) {
      return theirs.members();
    }
    TreeMap<String, Member> founders = new TreeMap<>();
    theirs.members().forEach(member -> founders.put(member.id().name(), member));
    salvage.members().forEach(member -> founders.put(member.id().name(), member));
    return List.copyOf(founders.values());
  }

  /**
   * R6a: shown records stay visible, and the peer's disk holds the records in its snapshot.
   *
   * @param discarded records to discard, as far as the peer has executed them
   */
  private Timestamps timestamps(MemberId me, VectorTimestamp discarded) {
    Timestamps mine = salvage.timestamps();
    Timestamps peers = theirs.replica();
    return new Timestamps(
        peers.value(),
        peers.floor().merge(discarded.meet(peers.value())),
        peers.settled().merge(mine.settled()),
        Math.max(mine.released(), theirLog.get(me)),
        Math.max(mine.confirmed(), theirLog.get(me)),
        Math.max(mine.lamport(), peers.lamport()),
        peers.forcedIndex());
  }

  /** All records that the snapshot contains, executed or not, and its F. */
  private static VectorTimestamp logged(DurableState state) {
    VectorTimestamp logged = state.replica().floor();
    for (LogRecord record : state.log()) {
      logged = logged.with(record.origin(), record.dot().n());
    }
    return logged.withForced(state.replica().value().forced());
  }

  private static Path walOf(Path database) {
    return DatabaseFile.beside(database, "-wal");
  }

  private static void moveIfThere(Path from, Path to) throws IOException {
    if (Files.exists(from)) {
      DurableFiles.move(from, to);
    }
  }

  private static Path emptied(Path workshop) throws IOException {
    Files.createDirectories(workshop);
    for (Path file : DurableFiles.list(workshop, "*")) {
      Files.delete(file);
    }
    return workshop;
  }

  private static void removeOldest(Path directory) throws IOException {
    List<Path> databases = DurableFiles.list(directory, ASIDE + "*Z");
    for (Path old : databases.subList(0, Math.max(0, databases.size() - ASIDE_MAX))) {
      Files.deleteIfExists(walOf(old));
      Files.delete(old);
    }
  }
}
