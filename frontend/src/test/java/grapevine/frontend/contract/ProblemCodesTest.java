package grapevine.frontend.contract;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.frontend.http.ProblemCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that code, contract and documentation have the same problem codes. */
class ProblemCodesTest {
  private static final Path TABLE = Path.of("..", "docs", "api.md");

  @Test
  void the_table_has_every_code_with_its_status() throws IOException {
    Pattern row = Pattern.compile("\\| ([0-9]{3}) \\| `(.*)` \\|");
    List<String> rows =
        Files.readAllLines(TABLE).stream()
            .map(row::matcher)
            .filter(Matcher::matches)
            .flatMap(
                found ->
                    Stream.of(found.group(2).split("`, `"))
                        .map(code -> code + " " + found.group(1)))
            .toList();
    assertThat(rows)
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(ProblemCode.values()).map(code -> code + " " + code.status()).toList());
  }

  @Test
  void the_contract_knows_exactly_these_codes() {
    Part codes = components().child("schemas").child("ProblemCode").child("enum");
    assertThat(codes.words()).containsExactlyInAnyOrderElementsOf(names());
  }

  /** Otherwise clients could not know when to expect it. */
  @Test
  void every_code_is_declared_for_some_operation_with_its_status() {
    TreeSet<String> told = new TreeSet<>();
    for (Operation operation : Contract.shipped().operations()) {
      for (String status : operation.statuses()) {
        for (String code : operation.codes(status)) {
          told.add(code);
          if (!status.equals("default")) {
            assertThat(ProblemCode.valueOf(code).status())
                .as("%s %s %s", operation, status, code)
                .isEqualTo(Integer.parseInt(status));
          }
        }
      }
    }
    // These are for paths and methods that are not in the contract.
    told.addAll(List.of("NOT_FOUND", "METHOD_NOT_ALLOWED"));
    assertThat(told).containsExactlyElementsOf(new TreeSet<>(names()));
  }

  private static Part components() {
    return Contract.shipped().root().child("components");
  }

  private static List<String> names() {
    return Stream.of(ProblemCode.values()).map(ProblemCode::name).toList();
  }
}
