package grapevine.replica;

import grapevine.common.Json;
import grapevine.common.ServerCommand;
import grapevine.common.ShellWord;
import grapevine.common.security.ClusterKey;
import grapevine.database.ClusterRestore;
import grapevine.database.DamagedRecordException;
import grapevine.database.DatabaseRefusedException;
import grapevine.database.DiskFullCheck;
import grapevine.database.StorageFailedException;
import grapevine.ordering.access.RestoredAccess;
import grapevine.ordering.erasure.ErasureListFormat;
import grapevine.protocol.DiskFullException;
import grapevine.protocol.MemberId;
import grapevine.replica.erasure.ErasureListFinder;
import grapevine.replica.opendata.ProviderOptions;
import grapevine.replica.photo.PhotoRestorer;
import grapevine.replica.process.CatalogueFlags;
import grapevine.replica.process.ExitCode;
import grapevine.replica.process.ReplicaConfiguration;
import grapevine.replica.start.LauncherSettings;
import grapevine.replica.start.RestoredCatalogue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grapevine restore}: makes the data directories of a new cluster out of a backup. */
@Command(
    name = "restore",
    description = "Creates the data directories of a new cluster from a backup.",
    sortOptions = false,
    footerHeading = "%nExample:%n",
    footer = {
      "  grapevine restore monday.db --data /srv/grapevine --cluster-key old/cluster.key",
      "  launch.sh --detach --data /srv/grapevine",
      "",
      "For automatic backups and their emergency kit, see: restore --kit FILE --help",
      "",
      "People who were erased after the backup are erased again, and access that was",
      "removed is removed again. The lists for that are the files erasures*.txt beside",
      "FILE, beside the cluster key, and in the old replica managers' directories there.",
      "Without a list, the restore is refused. A restore ends every login."
    },
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {
      "1:cannot read or write a file",
      "2:wrong arguments, or no list of erasures",
      "5:the file is damaged or is not a backup, or the directory is not empty"
    })
final class RestoreMain extends ServerCommand {
  private static final int REPLICAS_MAX = 99;
  private static final String KEY_FILE = "cluster.key";

  /** The settings of {@code launch.sh} that belong to processes, and so are not in a backup. */
  private static final List<String> PROCESS_OPTIONS =
      List.of(
          "port",
          "tls_certificate",
          "tls_key",
          "trusted_proxy",
          "stripe_key_file",
          "stripe_webhook_secret_file",
          "stripe_url",
          "mail_server",
          "mail_user",
          "mail_password_file");

  @Parameters(paramLabel = "FILE", description = "a file that grapevine backup wrote")
  private Path backup;

  @Option(
      names = "--data",
      required = true,
      paramLabel = "DIR",
      description =
          "the new cluster's directory, empty or missing; each replica manager gets DIR/NAME")
  private Path data;

  @Option(
      names = "--replicas",
      paramLabel = "N",
      description = "how many replica managers the new cluster has, rm1 to rmN (default 3)")
  private Integer replicas;

  @Option(
      names = "--name",
      split = ",",
      paramLabel = "NAME",
      description = "restore only these replica managers; use the same backup on every machine")
  private List<String> names;

  @Option(
      names = "--cluster-key",
      paramLabel = "FILE",
      description =
          "the old cluster key, which is copied into DIR so that old tokens and guest "
              + "ids stay valid")
  private Path clusterKey;

  @Option(
      names = "--erasures",
      paramLabel = "FILE",
      description = "an additional list of erasures to repeat; can be given several times")
  private List<Path> erasureLists = new ArrayList<>();

  @Option(
      names = "--no-erasure-list",
      description = "there is no list of erasures; whoever was erased after the backup is back")
  private boolean hasNoErasureList;

  @Option(
      names = "--restore-id",
      paramLabel = "ID",
      description =
          "needed with --name: any word that is the same on every machine, and that no earlier"
              + " restore has used; it ends the old logins")
  private String restoreId;

  @Option(
      names = "--catalogue",
      paramLabel = "WHICH",
      description = "demo, or none for a real shop (default: what the backup says or suggests)")
  private String catalogue;

  @Option(
      names = "--providers",
      paramLabel = "MODE",
      description =
          "offline, auto or live, as for a replica manager (default: what the backup says or "
              + "suggests)")
  private String providers;

  @SuppressWarnings("UnusedVariable") // that the option exists is enough for picocli
  @Option(names = "--help", usageHelp = true, description = "show this help")
  private boolean isHelpWanted;

  @Override
  public Integer call() {
    List<String> members = members();
    byte[] key = key();
    ErasureListFinder erasures = erasures();
    RestoredCatalogue shown = catalogue();
    try {
      refuseUsedDirectory();
      requireErasureList(erasures);
      restore(members, key, erasures, shown);
      return ExitCode.STOPPED.number();
    } catch (RestoredCatalogue.Refused e) {
      throw wrong(e.getMessage());
    } catch (DatabaseRefusedException e) {
      return failed(ExitCode.DATABASE_REFUSED, e.getMessage());
    } catch (DamagedRecordException e) {
      String where = "table " + e.table() + ", row " + e.key();
      return failed(
          ExitCode.DATABASE_REFUSED,
          backup + " is damaged (" + where + "): restore another backup");
    } catch (IOException | UncheckedIOException | DiskFullException | StorageFailedException e) {
      return failed(
          ExitCode.FAILED,
          DiskFullCheck.isMissingFor(e)
              ? "there is not enough disk space for "
                  + data
                  + ": free some space, empty that directory, and restore again"
              : "cannot read or write: " + e.getMessage());
    }
  }

  private void restore(
      List<String> members, byte[] key, ErasureListFinder erasures, RestoredCatalogue shown)
      throws IOException {
    String id = restoreId();
    Files.createDirectories(data);
    Path prepared = data.resolve("restoring.db");
    Files.deleteIfExists(prepared);
    try {
      ClusterRestore cluster =
          ClusterRestore.prepare(backup, prepared, erasures.list(), shown, 0, id);
      SecureRandom random = new SecureRandom();
      for (String member : members) {
        cluster.plant(data.resolve(member), new MemberId(member, 1 + (random.nextLong() >>> 2)));
      }
      PhotoRestorer photos = PhotoRestorer.plant(backup, data, members);
      if (key != null) {
        writeKey(key);
      }
      // launch.sh recognises the directory by this file.
      Files.writeString(
          data.resolve(LauncherSettings.NAME),
          "# Written by grapevine restore.\nformat=1\nreplicas="
              + members.size()
              + (shown.isDemo() ? "\n" : "\ndemo=0\n"));
      report(members, cluster, photos, erasures, shown);
    } finally {
      Files.deleteIfExists(prepared);
    }
  }

  private void requireErasureList(ErasureListFinder erasures) {
    if (erasures.used().isEmpty() && !hasNoErasureList) {
      erasures.warnings().forEach(warning -> say("WARNING: " + warning));
      throw wrong(
          "no list of erasures was found, so erased people and removed access would come back."
              + " Pass it with --erasures FILE: grapevine backup writes it beside the backup, and"
              + " each old replica manager has "
              + ErasureListFormat.NAME
              + " in its directory. If there is none, pass --no-erasure-list");
    }
  }

  /** Machines that restore separately must get the same state, so none can draw the id itself. */
  private String restoreId() {
    if (restoreId != null && !restoreId.isBlank()) {
      return restoreId.strip();
    }
    String drawn = HexFormat.of().toHexDigits(new SecureRandom().nextLong());
    if (names != null) {
      throw wrong(
          "--name needs an id that is new for this restore and the same on every machine, such as"
              + " --restore-id "
              + drawn);
    }
    return drawn;
  }

  /** Creates the file readable by its owner only, before the key is written to it. */
  private void writeKey(byte[] key) throws IOException {
    Path file = data.resolve(KEY_FILE);
    Files.deleteIfExists(file);
    Files.createFile(
        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Files.write(file, key);
  }

  private void report(
      List<String> members,
      ClusterRestore cluster,
      PhotoRestorer photos,
      ErasureListFinder erasures,
      RestoredCatalogue shown) {
    say("Restored " + backup + " for " + String.join(", ", members) + " in " + data);
    if (cluster.executed() > 0) {
      say(
          cluster.executed()
              + " logged records had not been executed and were executed now; "
              + cluster.incomplete()
              + " of them depend on records that the backup lacks");
    }
    shown.report().forEach(this::say);
    if (shown.isDemo() && catalogue == null && oldSettings().get("demo").equals(Optional.of("0"))) {
      say(
          "WARNING: "
              + oldSettings().file()
              + " says that this is a real shop. If it is, restore again with --catalogue none, on"
              + " every machine.");
    }
    reportAccess(cluster.access());
    reportErasures(cluster, erasures);
    if (photos.restored() > 0) {
      say("Photos restored: " + photos.restored());
    }
    if (photos.lacking() > 0) {
      say(
          "Photos that the backup lacks: "
              + photos.lacking()
              + ". The backup is damaged, or was made without its photos.");
      say(
          "Copy the folder photos of an old replica manager into "
              + data.resolve(members.get(0))
              + ", or let the owners upload them again.");
    }
    if (!Files.exists(data.resolve(KEY_FILE))) {
      say(
          "The new directory has no cluster key: tokens and guests of the old cluster "
              + "will be refused.");
      say(
          "Copy the old "
              + KEY_FILE
              + " to "
              + data.resolve(KEY_FILE)
              + " before the first start.");
    }
    say(
        "A backup does not hold the options of processes. If the old cluster had --tls-certificate,"
            + " --tls-key, --trusted-proxy, --url, --fan-out, --contact, --mail-... or --stripe-...,"
            + " give them again.");
    if (names == null) {
      if (!shown.isDemo()) {
        say(
            "Open the shop with https: grapevine serve HOST-NAME --data "
                + ShellWord.of(data)
                + " --install");
        say("Or run it on this machine only, with the next command.");
      }
      say("Start it: ./launch.sh --detach --data " + ShellWord.of(data) + optionsOfTheOldCluster());
    } else {
      // launch.sh would start a cluster without the members on other machines.
      members.forEach(member -> say("Start " + member + ": " + startOf(member)));
    }
  }

  private void reportAccess(RestoredAccess access) {
    access.removalLines().forEach(this::say);
    access
        .recoveryLines(
            name ->
                linkCommand(Json.text(new TreeMap<>(Map.of("purpose", "RESET", "account", name)))),
            this::resetFactorCommand,
            linkCommand(Json.text(Map.of("purpose", "OPERATOR"))))
        .forEach(this::say);
    say(access.requestToCheck());
  }

  private String resetFactorCommand(String name) {
    String inPath = URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    return "./grapevine api DELETE "
        + ShellWord.of("/v1/accounts/" + inPath + "/second-factor")
        + " --cluster-key "
        + ShellWord.of(data.resolve(KEY_FILE));
  }

  /** It works for a shop of {@code serve}, and for any other cluster. */
  private String linkCommand(String body) {
    return "./grapevine api POST /v1/links "
        + ShellWord.of(body)
        + " --cluster-key "
        + ShellWord.of(data.resolve(KEY_FILE));
  }

  private void reportErasures(ClusterRestore cluster, ErasureListFinder erasures) {
    erasures.used().forEach(this::say);
    erasures.warnings().forEach(warning -> say("WARNING: " + warning));
    ClusterRestore.RepeatedErasures repeated = cluster.repeated();
    if (repeated.erasures() > 0) {
      say("Erasures repeated: " + repeated.erasures() + "; orders erased: " + repeated.orders());
    } else if (!erasures.used().isEmpty()) {
      say("The backup already includes all listed erasures.");
    }
    if (erasures.used().isEmpty()) {
      say("WARNING: Without a list of erasures, people who were erased after the backup are back.");
    }
    // Members that begin with different states would never become equal.
    say(
        "State "
            + HexFormat.of().toHexDigits(cluster.digest())
            + (names == null
                ? ""
                : ". Start the cluster only if every machine prints this same state. Otherwise,"
                    + " restore all of them with the same backup, erasure lists and options."));
  }

  private String startOf(String member) {
    return "./grapevine replica --name "
        + member
        + " --listen HOST:PORT --data "
        + ShellWord.of(data.resolve(member))
        + " --peers NAME=HOST:PORT,... --cluster-key "
        + ShellWord.of(data.resolve(KEY_FILE));
  }

  /**
   * At the old port, clients and open pages find the new cluster. {@code launch.sh} keeps the
   * settings of the old one beside its key; a key from elsewhere tells nothing.
   */
  private String optionsOfTheOldCluster() {
    StringBuilder options = new StringBuilder();
    LauncherSettings old = oldSettings();
    for (String name : PROCESS_OPTIONS) {
      old.get(name)
          .ifPresent(
              value -> options.append(" --" + name.replace('_', '-') + " " + ShellWord.of(value)));
    }
    return options.toString();
  }

  private LauncherSettings oldSettings() {
    return clusterKey == null ? LauncherSettings.NONE : LauncherSettings.beside(clusterKey);
  }

  /** Machines must restore the same state, and only one of them may have the old settings. */
  private RestoredCatalogue catalogue() {
    CatalogueFlags flags =
        checked(
            () ->
                new CatalogueFlags(
                    Optional.ofNullable(catalogue).map(CatalogueFlags::isDemo),
                    Optional.ofNullable(providers).map(ProviderOptions::parseMode)));
    return new RestoredCatalogue(flags, names == null ? oldSettings() : LauncherSettings.NONE);
  }

  /** The path as a shell reads it. */
  /**
   * Refuses a directory that has data already. Otherwise, two clusters could claim to be the same
   * one.
   */
  private void refuseUsedDirectory() throws IOException {
    if (!Files.isDirectory(data)) {
      return;
    }
    try (Stream<Path> files = Files.list(data)) {
      boolean isUsed =
          files.anyMatch(
              file ->
                  !file.getFileName().toString().matches(KEY_FILE + "|serve.lock|restoring.db.*"));
      if (isUsed) {
        throw wrong(data + " is not empty: choose a different --data; nothing was overwritten");
      }
    }
  }

  private List<String> members() {
    if (names != null && replicas != null) {
      throw wrong("give --replicas or --name, not both");
    }
    if (names != null) {
      for (String name : names) {
        if (!ReplicaConfiguration.NAME.matcher(name).matches()) {
          throw wrong("--name must have 1 to 32 letters, digits, '-' and '_', not '" + name + "'");
        }
      }
      return new ArrayList<>(new LinkedHashSet<>(names));
    }
    int count = replicas == null ? 3 : replicas;
    if (count < 1 || count > REPLICAS_MAX) {
      throw wrong("--replicas must be a number from 1 to " + REPLICAS_MAX);
    }
    return Stream.iterate(1, n -> n + 1).limit(count).map(n -> "rm" + n).toList();
  }

  private byte[] key() {
    if (clusterKey == null) {
      return null;
    }
    try {
      ClusterKey.read(clusterKey);
      return Files.readAllBytes(clusterKey);
    } catch (IOException | IllegalArgumentException e) {
      throw wrong("cannot read the cluster key " + clusterKey + ": " + e.getMessage());
    }
  }

  private ErasureListFinder erasures() {
    try {
      ErasureListFinder found =
          new ErasureListFinder(
              clusterKey == null
                  ? Optional.empty()
                  : Optional.of(ClusterKey.read(clusterKey).clusterId()));
      erasureLists.forEach(found::add);
      found.search(backup, Optional.ofNullable(clusterKey));
      return found;
    } catch (IOException | IllegalArgumentException e) {
      throw wrong(e.getMessage());
    }
  }

  private int failed(ExitCode exitCode, String message) {
    spec.commandLine().getErr().println("restore: " + message);
    return exitCode.number();
  }

  private void say(String line) {
    spec.commandLine().getOut().println(line);
  }
}
