package grapevine.ordering;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which feature may use which. The shared packages join the features, so they may use all. */
class ArchitectureTest {
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages("grapevine.ordering");

  private static final List<String> SHARED = List.of("", "answer", "catalogue", "state", "text");

  /** A feature uses only those in the rows above its own. */
  private static final List<List<String>> FEATURES =
      List.of(
          List.of("cluster", "outbox"),
          List.of("accounts", "places"),
          List.of("contacts", "payments", "reviews", "vouchers", "webhooks"),
          List.of("restaurants"),
          List.of("orders", "shops"),
          List.of("deliveries", "messages", "office", "takings", "notifications"),
          List.of("mail"),
          List.of("erasure"));

  @Test
  void a_feature_uses_only_the_features_that_it_is_built_on() {
    List<String> later = new ArrayList<>(FEATURES.stream().flatMap(List::stream).toList());
    for (List<String> row : FEATURES) {
      for (String feature : row) {
        noClasses()
            .that()
            .resideInAPackage(packageOf(feature))
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                later.stream()
                    .filter(other -> !other.equals(feature))
                    .map(ArchitectureTest::packageOf)
                    .toArray(String[]::new))
            .check(CLASSES);
      }
      later.removeAll(row);
    }
  }

  @Test
  void the_state_and_the_catalogue_do_not_know_their_readers() {
    noClasses()
        .that()
        .resideInAnyPackage(packageOf("state"), packageOf("catalogue"), packageOf("text"))
        .should()
        .dependOnClassesThat()
        .resideInAPackage(packageOf("answer"))
        .check(CLASSES);
  }

  @Test
  void reading_text_needs_no_other_part() {
    noClasses()
        .that()
        .resideInAPackage(packageOf("text"))
        .should()
        .dependOnClassesThat(
            resideInAPackage("grapevine.ordering..").and(resideOutsideOfPackage(packageOf("text"))))
        .check(CLASSES);
  }

  @Test
  void every_package_is_a_feature_or_shared() {
    Stream<String> known = Stream.concat(SHARED.stream(), FEATURES.stream().flatMap(List::stream));

    assertThat(CLASSES.stream().map(JavaClass::getPackageName).distinct())
        .containsExactlyInAnyOrderElementsOf(known.map(ArchitectureTest::packageOf).toList());
  }

  @Test
  void every_operation_is_listed_by_its_feature() {
    assertThat(
            CLASSES.stream()
                .filter(each -> each.isRecord() && each.isAssignableTo(Operation.class))
                .map(JavaClass::getName))
        .containsExactlyInAnyOrderElementsOf(
            OperationTypes.ALL.stream().map(type -> type.type().getName()).toList());
  }

  private static String packageOf(String name) {
    return name.isEmpty() ? "grapevine.ordering" : "grapevine.ordering." + name;
  }
}
