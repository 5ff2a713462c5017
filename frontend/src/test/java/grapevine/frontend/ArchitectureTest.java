package grapevine.frontend;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which part of the front end may use which. */
@Tag("slow")
class ArchitectureTest {
  private static final String API = "grapevine.frontend.api";

  /** Each feature of the API, and the other features that it may use. */
  private static final Map<String, List<String>> MAY_USE =
      Map.ofEntries(
          Map.entry("accounts", List.of()),
          Map.entry("cluster", List.of("orders")),
          Map.entry("connections", List.of("cluster")),
          Map.entry("contacts", List.of("deliveries", "places")),
          Map.entry("deliveries", List.of("orders", "places")),
          Map.entry("erasure", List.of("accounts")),
          Map.entry("events", List.of("deliveries", "orders")),
          Map.entry("mail", List.of("accounts", "contacts")),
          Map.entry("messages", List.of()),
          Map.entry("office", List.of("accounts", "orders")),
          Map.entry("orders", List.of("places")),
          Map.entry("payments", List.of("orders")),
          Map.entry("photos", List.of()),
          Map.entry("places", List.of()),
          Map.entry("restaurants", List.of("orders", "places")),
          Map.entry("reviews", List.of()),
          Map.entry("shops", List.of()),
          Map.entry("tablets", List.of()),
          Map.entry("takings", List.of("orders")),
          Map.entry("vouchers", List.of()),
          Map.entry("webhooks", List.of()));

  private static final Pattern REAL_TIME =
      Pattern.compile(
          String.join(
              "|",
              "System.(currentTimeMillis|nanoTime)",
              "HostClock.SYSTEM",
              "(Clock|InstantSource).system.*",
              "(Instant|.*Date|.*Time).now",
              "(Thread|Timer|ThreadScheduler|.*PoolExecutor).<init>",
              "Executors.new.*",
              "(Thread|TimeUnit).sleep",
              "LockSupport.park.*",
              "CompletableFuture.(.*Async|.*Timeout|delayedExecutor)"));

  private static final JavaClasses FRONT_END =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages("grapevine.frontend");

  @Test
  void a_feature_uses_only_the_features_that_it_may() {
    assertThat(FRONT_END.getPackage(API).getSubpackages())
        .extracting(JavaPackage::getRelativeName)
        .containsExactlyInAnyOrderElementsOf(MAY_USE.keySet());
    MAY_USE.forEach(
        (feature, others) -> {
          var forbidden =
              resideInAPackage(API + ".*").and(not(resideInAPackage(API + "." + feature)));
          for (String other : others) {
            forbidden = forbidden.and(not(resideInAPackage(API + "." + other)));
          }
          noClasses()
              .that()
              .resideInAPackage(API + "." + feature)
              .should()
              .dependOnClassesThat(forbidden)
              .check(FRONT_END);
        });
  }

  @Test
  void only_the_classes_that_put_the_features_together_use_them() {
    noClasses()
        .that()
        .resideOutsideOfPackage(API + ".*")
        .and()
        .haveNameNotMatching(named("FrontEndProcess", "PublicApi"))
        .should()
        .dependOnClassesThat()
        .resideInAPackage(API + ".*")
        .check(FRONT_END);
  }

  /**
   * All others get a clock and a scheduler, which tests step. The exceptions deal with the process,
   * with real sockets and certificates, or with work that keeps a processor busy.
   */
  @Test
  void only_the_edges_read_the_system_clock_or_start_threads() {
    noClasses()
        .that()
        .haveNameNotMatching(
            named(
                "FrontEndMain",
                "WarmUp",
                "TimedConnector",
                "ServedCertificate",
                "NetworkReplicaLinks",
                "ReplicaHttpClient",
                "GloriaFoodDownload",
                "WorkerPool"))
        .should()
        .accessTargetWhere(
            describe(
                "reads the system clock, sleeps or starts a thread",
                access ->
                    REAL_TIME
                        .matcher(access.getTargetOwner().getSimpleName() + "." + access.getName())
                        .matches()))
        .check(FRONT_END);
  }

  /** Matches these classes and those nested in them. */
  private static String named(String... classes) {
    return ".*\\.(" + String.join("|", classes) + ")(\\$.*)?";
  }
}
