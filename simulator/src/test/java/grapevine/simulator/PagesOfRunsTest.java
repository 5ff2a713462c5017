package grapevine.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.simulator.diagram.DiagramPageRenderer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The web pages that {@code --html} writes. */
class PagesOfRunsTest {
  private static final Pattern DATA =
      Pattern.compile("(?s)<script type=\"application/json\" data-at=\"(\\d+)\">(.*?)</script>");

  @TempDir Path folder;
  private final StringWriter out = new StringWriter();

  private int run(String... arguments) {
    CommandLine line = SimulatorMain.commandLine();
    line.setOut(new PrintWriter(out, true));
    line.setErr(new PrintWriter(out, true));
    return line.execute(arguments);
  }

  private JsonNode stepsOf(Path file) throws IOException {
    String page = Files.readString(file);
    assertThat(page.getBytes(StandardCharsets.UTF_8).length)
        .isLessThan(DiagramPageRenderer.BYTES_MAX);
    assertThat(page).doesNotContain("import ", "src=", "http://127");
    Matcher data = DATA.matcher(page);
    assertThat(data.find()).isTrue();
    return Json.read(data.group(2), JsonNode.class).path("steps");
  }

  @Test
  @Tag("slow")
  void a_seed_becomes_one_file_whose_messages_arrive_after_they_were_sent() throws IOException {
    Path file = folder.resolve("seed.html");
    assertThat(run("--seed", "8", "--html", file.toString())).isZero();
    assertThat(out.toString()).contains("Open " + file);
    TreeSet<Integer> sent = new TreeSet<>();
    int arrived = 0;
    for (JsonNode step : stepsOf(file)) {
      if (step.path("do").asText().equals("send")) {
        sent.add(step.path("m").asInt());
      } else if (step.path("do").asText().equals("get")) {
        assertThat(sent).contains(step.path("m").asInt());
        arrived++;
      }
    }
    assertThat(arrived).isGreaterThan(100);
  }

  @Test
  @Tag("slow")
  void a_mutant_becomes_a_page_that_ends_with_the_broken_promise() throws IOException {
    Path file = folder.resolve("bug.html");
    String[] arguments = {
      "--mutant", "queries-ignore-their-token", "--project", "..", "--html", file.toString()
    };
    assertThat(run(arguments)).isZero();
    JsonNode steps = stepsOf(file);
    assertThat(steps.get(steps.size() - 1).path("do").asText()).isEqualTo("broke");
    assertThat(out.toString()).contains("1 of 1 mutants caught");
  }

  @Test
  void a_scenario_of_the_users_is_compared_with_what_happens() throws IOException {
    Path file = folder.resolve("own.txt");
    Files.writeString(
        file, "cluster rms=1\nupdate pie at=rm1\n----\nrm1: append rm1:1 pie\nrm1: forgets it\n");
    assertThat(run("--scenario", file.toString())).isEqualTo(1);
    assertThat(out.toString()).contains("---- expected", "---- actual", "rm1: apply rm1:1 pie");
    assertThat(run("--scenario", folder.resolve("none").toString())).isEqualTo(1);
    assertThat(out.toString()).contains("choose another file");
  }

  @Test
  void a_page_that_cannot_be_written_is_reported_in_a_line() {
    String nowhere = folder.resolve("none").resolve("x.html").toString();
    assertThat(run("--seed", "8", "--html", nowhere)).isEqualTo(2);
    assertThat(out.toString().lines()).singleElement().asString().contains("choose another file");
  }

  @Test
  void html_needs_a_single_run() {
    assertThat(run("--seeds", "1..2", "--html", "x.html")).isEqualTo(2);
    assertThat(List.of(out.toString().split("\\R"))).last().asString().contains("--html needs");
  }
}
