package grapevine.common.upkeep;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
@Tag("slow")
class UpkeepIsPureTest {
  @Test
  void the_decisions_of_serve_use_no_clock_file_network_thread_or_chance() {
    JavaClasses decisions =
        new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("grapevine.common.upkeep");

    noClasses()
        .should()
        .dependOnClassesThat()
        .haveNameMatching(
            "java\\.(nio\\.file|net|security)\\..*|grapevine\\.common\\.time\\..*|org\\.slf4j\\..*"
                + "|java\\.lang\\.(System|Thread)|java\\.time\\.Clock|.*Random|.*Executor.*")
        .orShould()
        .callMethodWhere(
            DescribedPredicate.describe(
                "it reads the time",
                call ->
                    call.getName().equals("now")
                        && call.getTargetOwner().getPackageName().equals("java.time")))
        .check(decisions);
  }
}
