package grapevine.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Keeps the real clock out of the tests of all modules, so that they pass at any hour.
 *
 * <p>The exceptions share their time with real processes, certificates, libraries that sign,
 * Firefox or WebKit. They must still pass at any hour. To try that, put this before Maven's
 * command. Choose a time within a day of the real one, because restic is not fooled. {@code
 * OtherEnginesTest} hangs under faketime.
 *
 * <pre>FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0 faketime '23:59:00'</pre>
 */
@NullMarked
class RealClockRuleTest {
  private static final Path PROJECT = Path.of("..");

  /** Architecture tests name these methods in strings, so a string matches outside the group. */
  private static final Pattern REAL_CLOCK =
      Pattern.compile(
          """
          "(?:[^"\\\\\\n]|\\\\.)*+" | (
              currentTimeMillis | HostClock\\.SYSTEM | (?:Clock|InstantSource)(?:\\.|::)system
            | \\b(?:Instant|Year|YearMonth|MonthDay|(?:Local|Zoned|Offset)(?:Date|Time|DateTime))(?:\\.|::)now\\b
            | new\\ Date\\(\\) | Calendar\\.getInstance | new\\ ThreadScheduler | ThreadScheduler::new)
          """,
          Pattern.COMMENTS);

  /** These share the time with something whose clock a test cannot set. */
  private static final List<String> WITH_REAL_CLOCK =
      List.of(
          // Real processes.
          "AccessScene",
          "BackupProcessTest",
          "BackupsPageTest",
          "FridayNightTest",
          "GuardedAccount",
          "KeepReleasedData",
          "OrderStoryTest",
          "RestoredAccessTest",
          "RevokeKitPageTest",
          "RevokeKitTest",
          "SecondFactorProcessTest",
          "TerminalTest",
          "WrongClockPageTest",
          // Browsers.
          "Browser",
          "OtherEnginesTest",
          // Certificates, which the JVM checks.
          "InvitationsTest",
          "InvitedFrontEndTest",
          "JoinTest",
          "ServedCertificateTest",
          // Libraries that write or check the time of a signature.
          "ForeignPushTest",
          "WebhookPerformerTest",
          "WebhooksInClusterTest",
          // The real scheduler, on whose threads TestClock runs.
          "TestClock",
          "ThreadSchedulerTest");

  @Test
  void only_the_listed_tests_read_the_real_clock() throws IOException {
    List<String> readers = new ArrayList<>();
    for (Path source : testSources()) {
      if (readsRealClock(Files.readString(source))) {
        readers.add(source.getFileName().toString().replace(".java", ""));
      }
    }

    assertThat(readers)
        .as("Use VirtualTime or TestClock; see \"Time in tests\" in docs/testing.md")
        .containsExactlyInAnyOrderElementsOf(WITH_REAL_CLOCK);
  }

  @ParameterizedTest
  @CsvSource({
    "long now = System.currentTimeMillis();, true",
    "provider(System::currentTimeMillis), true",
    "\"at \" + Instant.now() + \".\", true",
    "LocalDate.now(LONDON), true",
    "ZonedDateTime::now, true",
    "Clock.systemUTC(), true",
    "HostClock.SYSTEM.millis(), true",
    "TestClock.now(), false",
    "System.nanoTime(), false",
    "callMethod(\"currentTimeMillis\"), false"
  })
  void the_rule_knows_the_ways_to_read_the_real_clock(String code, boolean isReal) {
    assertThat(readsRealClock(code)).isEqualTo(isReal);
  }

  private static boolean readsRealClock(String code) {
    return REAL_CLOCK.matcher(code).results().anyMatch(found -> found.group(1) != null);
  }

  private static List<Path> testSources() throws IOException {
    List<Path> sources = new ArrayList<>();
    try (Stream<Path> modules = Files.list(PROJECT)) {
      for (Path tests : modules.map(module -> module.resolve("src/test/java")).toList()) {
        if (Files.isDirectory(tests)) {
          try (Stream<Path> files = Files.walk(tests)) {
            files.filter(Files::isRegularFile).forEach(sources::add);
          }
        }
      }
    }
    sources.removeIf(source -> source.endsWith("RealClockRuleTest.java"));
    return sources;
  }
}
