package grapevine.faults;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code grapevine check erase}. */
@Command(
    name = "grapevine check erase",
    description = {
      "Customers with marked names and phones order, and half of them ask to be erased. Then no "
          + "file may hold a mark of theirs, and the others must have lost nothing. It takes over "
          + "a restaurant of the demo, so use it only on a cluster for tests, as faults/erase.sh does.",
      ""
    },
    footer = {
      "",
      "Exit codes: 0 nothing is wrong; 1 something erased was found again, something else was",
      "lost, or too few were erased; 2 wrong arguments."
    })
public final class EraseMain extends CheckCommand {
  /** Long enough for hashing a password. */
  private static final Duration TRY_MAX = Duration.ofSeconds(25);

  @Mixin private final LoadOptions load = new LoadOptions();

  @Option(
      names = "--data",
      required = true,
      paramLabel = "DIRECTORY",
      description = "has cluster.key, the directories rm1, rm2, ... and the logs; all is searched")
  private Path data;

  @Option(
      names = "--rounds",
      required = true,
      paramLabel = "DIRECTORY",
      description = "a file N in it begins round N; N.STAGE appears when an erasure has that stage")
  private Path rounds;

  @Override
  boolean check() throws InterruptedException {
    require(load.control != null, "--control is required, because only it ends the load");
    require(Files.isDirectory(rounds), "--rounds must be a directory");
    Settings settings = load.settings(this, 1, 0, 0, TRY_MAX, false);
    EraseFindings findings =
        new EraseRun(settings, new MarkSearch(data), rounds, () -> Stage.in(load.control))
            .go(credential(data.resolve("cluster.key")), load.progressFile()::write);
    print(findings.lines(load.atLeast));
    return findings.isGood(load.atLeast);
  }
}
