package grapevine.serve;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
@Tag("slow")
class ArchitectureTest {
  @Test
  void no_two_packages_know_each_other() {
    JavaClasses serve = ArchConfiguration.withThreadLocalScope(ArchitectureTest::importServe);

    slices().matching("grapevine.(**)").should().beFreeOfCycles().check(serve);
  }

  /** Reading the classes of other modules and of libraries too would take most of the time. */
  private static JavaClasses importServe(ArchConfiguration configuration) {
    configuration.setResolveMissingDependenciesFromClassPath(false);
    return new ClassFileImporter()
        .withImportOption(new ImportOption.DoNotIncludeTests())
        .importPackages("grapevine.serve");
  }
}
