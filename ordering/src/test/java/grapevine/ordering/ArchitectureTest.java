package grapevine.ordering;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keeps the packages in layers, so that no imports form a cycle. */
@Tag("slow")
class ArchitectureTest {
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages("grapevine.ordering");

  /**
   * From the bottom to the top. The empty name is the shared kernel, {@code grapevine.ordering}.
   */
  private static final List<List<String>> LAYERS =
      List.of(
          List.of("text"),
          List.of(""),
          List.of("state"),
          List.of("grants"),
          List.of("cluster", "marketplace", "outbox"),
          List.of("accounts", "connections"),
          List.of("books", "places"),
          List.of("contacts", "limits", "payments", "reviews", "vouchers", "webhooks"),
          List.of("offers", "restaurants"),
          List.of("orders", "shops"),
          List.of("watch"),
          List.of("deliveries", "messages", "notifications", "office", "tablets", "takings"),
          List.of("mail"),
          List.of("access", "erasure", "kitchens", "secondfactor"),
          List.of("audit", "execution"),
          List.of("answer"),
          List.of("registry"));

  @Test
  void a_package_uses_only_the_layers_below_its_own() {
    List<String> notBelow = new ArrayList<>(LAYERS.stream().flatMap(List::stream).toList());
    for (List<String> layer : LAYERS) {
      for (String name : layer) {
        noClasses()
            .that()
            .resideInAPackage(packageOf(name))
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                notBelow.stream()
                    .filter(other -> !other.equals(name))
                    .map(ArchitectureTest::packageOf)
                    .toArray(String[]::new))
            .check(CLASSES);
      }
      notBelow.removeAll(layer);
    }
  }

  @Test
  void every_package_is_in_a_layer() {
    // Any feature asks the migration, which reads the old data of any feature.
    Stream<String> known =
        Stream.concat(LAYERS.stream().flatMap(List::stream), Stream.of("migration"));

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
