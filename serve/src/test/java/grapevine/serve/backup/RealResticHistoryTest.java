package grapevine.serve.backup;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Sha256;
import grapevine.common.upkeep.Backup;
import grapevine.simulator.upkeep.BackupSimulation;
import grapevine.simulator.upkeep.BackupSimulation.Event;
import grapevine.simulator.upkeep.ModelRepository;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Repeats short simulated histories with the real restic. If it lists what the model lists, every
 * decision would have been the same.
 */
@NullMarked
@Tag("slow")
class RealResticHistoryTest {
  private static final int DAYS = Integer.getInteger("grapevine.restic.days", 5);

  @TempDir Path folder;

  @ParameterizedTest
  @EnumSource(names = {"RESTORE_OF_EARLIER_TIME", "WRONG_CLOCK", "UPGRADE"})
  void restic_lists_and_deletes_as_the_model_does(Event event) throws Exception {
    long seed =
        LongStream.rangeClosed(1, 10_000)
            .filter(each -> eventsOf(each).containsAll(Set.of(event, Event.EXPIRY)))
            .findFirst()
            .orElseThrow();
    RealRepository real = new RealRepository();

    new BackupSimulation(seed, real, null).run(DAYS);

    assertThat(real.comparisons).isPositive();
  }

  private static Set<Event> eventsOf(long seed) {
    BackupSimulation model = new BackupSimulation(seed, new ModelRepository.Mirror() {}, null);
    model.run(DAYS);
    return model.counts().keySet();
  }

  private final class RealRepository implements ModelRepository.Mirror {
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSSSSSSS", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private final EmergencyKit kit =
        new EmergencyKit(
            Destination.parse(folder.resolve("backups").toString()), null, null, null, "invented");
    private final BackupRepository repository = new BackupRepository(folder, kit);
    private final Restic restic = new Restic(folder, kit).withVariables(Map.of("TZ", "UTC"));
    private final Map<String, String> realIds = new TreeMap<>();
    private int comparisons;

    RealRepository() throws Exception {
      repository.createIfMissing();
    }

    @Override
    public void added(Backup backup) {
      List<String> command =
          new ArrayList<>(List.of("backup", "orders", "--time=" + TIME.format(backup.time())));
      if (backup.label() != null) {
        List<String> tags = BackupListing.tagsOf(backup.label(), ModelRepository.ZONE, 1);
        command.add("--tag=" + String.join(",", tags));
      }
      if (backup.isMarked()) {
        command.add("--tag=" + MarkedBackup.TAG);
      }
      try {
        Files.writeString(folder.resolve("orders"), backup.id());
        String output = restic.run(Restic.BRIEF, command);
        realIds.put(backup.id(), output.replaceAll("(?s).*snapshot (\\w{8}) saved.*", "$1"));
      } catch (Exception e) {
        throw new AssertionError(e);
      }
    }

    @Override
    public void deleted(List<Backup> backups, List<Backup> rest) {
      try {
        repository.forget(backups.stream().map(this::withRealId).toList());
        repository.prune();
        assertThat(repository.list().backups().stream().map(each -> withId(each, each.id())))
            .containsExactlyInAnyOrderElementsOf(rest.stream().map(this::withRealId).toList());
        assertThat(restic.run(Restic.BRIEF, List.of("list", "blobs")))
            .contains(rest.stream().map(this::blobOf).toList())
            .doesNotContain(backups.stream().map(this::blobOf).toList());
        comparisons++;
      } catch (BackupFailure | InterruptedException e) {
        throw new AssertionError(e);
      }
    }

    private Backup withRealId(Backup backup) {
      return withId(backup, realIds.getOrDefault(backup.id(), "not sent"));
    }

    private Backup withId(Backup backup, String id) {
      return new Backup(id.substring(0, 8), backup.time(), backup.label(), backup.isMarked());
    }

    /** restic names a small file's data by its hash. */
    private String blobOf(Backup backup) {
      byte[] content = backup.id().getBytes(StandardCharsets.UTF_8);
      return HexFormat.of().formatHex(Sha256.newDigest().digest(content));
    }
  }
}
