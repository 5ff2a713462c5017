package grapevine.simulator;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Forbids everything that could make two runs of one seed differ, and says what may use what. */
@Tag("slow")
class ArchitectureTest {
  private static final JavaClasses SIMULATOR =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages("grapevine.simulator");

  @Test
  void a_run_reads_no_clock_and_starts_no_thread() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "..simulator.world..",
            "..simulator.client..",
            "..simulator.check..",
            "..simulator.history..",
            "..simulator.disk..",
            "..simulator.scenario..")
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(Thread.class, ThreadLocal.class)
        .orShould()
        .callMethod(System.class, "currentTimeMillis")
        .orShould()
        .callMethod(System.class, "nanoTime")
        .check(SIMULATOR);
  }

  @Test
  void only_dice_are_random() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(Random.class, ThreadLocalRandom.class, UUID.class)
        .orShould()
        .callMethod(Math.class, "random")
        .check(SIMULATOR);
  }

  @Test
  void only_collections_with_a_fixed_sequence_are_used() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(HashMap.class, HashSet.class, IdentityHashMap.class)
        .check(SIMULATOR);
  }

  /** It runs the same protocol code as the processes, in virtual time. */
  @Test
  void the_simulator_does_not_know_the_processes() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("grapevine.frontend..", "grapevine.replica..", "grapevine.client..")
        .check(SIMULATOR);
  }

  @Test
  void no_two_packages_know_each_other() {
    slices().matching("grapevine.(**)").should().beFreeOfCycles().check(SIMULATOR);
  }
}
