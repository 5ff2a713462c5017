package grapevine.client;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Test;

/**
 * The allowed dependencies between modules. It is here because the client is built last. The
 * simulator has its own, so that its tests can run beside these.
 */
class ModuleBoundariesTest {
  private static final JavaClasses GRAPEVINE =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages("grapevine");

  @Test
  void the_front_end_does_not_know_the_database() {
    isIgnorantOf("frontend", "database", "replica", "client");
  }

  @Test
  void the_replica_does_not_know_the_front_end() {
    isIgnorantOf("replica", "frontend", "client", "menus");
  }

  @Test
  void the_client_does_not_know_the_processes() {
    isIgnorantOf("client", "frontend", "replica", "database", "menus");
  }

  @Test
  void the_database_does_not_know_the_processes() {
    isIgnorantOf("database", "frontend", "replica", "client", "menus");
  }

  @Test
  void common_does_not_know_the_processes() {
    isIgnorantOf("common", "frontend", "replica", "client", "database", "menus");
  }

  /** A mistake that both shared would pass every test. */
  @Test
  void stripes_stand_in_and_its_client_do_not_know_each_other() {
    isIgnorantOf("standin", "stripe", "ordering", "frontend", "replica");
    isIgnorantOf("stripe", "standin", "frontend", "replica", "database");
  }

  @Test
  void only_the_module_stripe_knows_stripes_library() {
    noClasses()
        .that()
        .resideOutsideOfPackage("grapevine.stripe")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("com.stripe..")
        .check(GRAPEVINE);
  }

  /** Programs of others use it, and must not get our servers with it. */
  @Test
  void the_client_library_does_not_know_any_other_module() {
    isIgnorantOf(
        "api",
        "protocol",
        "common",
        "menus",
        "ordering",
        "database",
        "replica",
        "frontend",
        "simulator",
        "client");
  }

  /**
   * The shared packages of ordering join its features. Its own ArchitectureTest has their rules.
   */
  @Test
  void no_two_packages_know_each_other() {
    slices()
        .matching("grapevine.(**)")
        .should()
        .beFreeOfCycles()
        .check(GRAPEVINE.that(resideOutsideOfPackage("grapevine.ordering..")));
  }

  private static void isIgnorantOf(String module, String... others) {
    for (String other : others) {
      noClasses()
          .that()
          .resideInAPackage("grapevine." + module + "..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("grapevine." + other + "..")
          .check(GRAPEVINE);
    }
  }
}
