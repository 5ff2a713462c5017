package grapevine.client;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Test;

/** The client must only use the public API. */
class ArchitectureTest {
  private static final JavaClasses CLIENT =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages("grapevine.client");

  @Test
  void the_client_only_depends_on_the_public_api() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "grapevine.protocol..",
            "grapevine.database..",
            "grapevine.replica..",
            "grapevine.frontend..")
        .check(CLIENT);
  }

  @Test
  void the_client_uses_the_library_like_any_other_program() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .resideInAPackage("grapevine.api.internal..")
        .check(CLIENT);
  }

  /** Replica managers have no public API, so the library cannot call them. */
  @Test
  void only_calls_to_replica_managers_go_past_the_library() {
    noClasses()
        .that()
        .resideOutsideOfPackage("grapevine.client.admin..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("okhttp3..", "java.net.http..")
        .check(CLIENT);
  }

  @Test
  void only_the_json_package_uses_jackson() {
    noClasses()
        .that()
        .resideOutsideOfPackage("grapevine.client.json..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("com.fasterxml.jackson..")
        .check(CLIENT);
  }

  @Test
  void no_field_of_an_answer_is_looked_up_by_its_name() {
    noClasses()
        .should()
        .callMethodWhere(
            target(owner(resideInAPackage("com.fasterxml.jackson.databind..")))
                .and(target(nameMatching("path|get|at|has.*|find.*|required.*|optional"))))
        .check(CLIENT);
  }

  @Test
  void no_two_packages_of_the_client_know_each_other() {
    slices().matching("grapevine.(**)").should().beFreeOfCycles().check(CLIENT);
  }

  @Test
  void only_the_terminal_package_uses_jline() {
    noClasses()
        .that()
        .resideOutsideOfPackage("grapevine.client.terminal..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.jline..")
        .check(CLIENT);
  }
}
