package grapevine.faults;

import grapevine.faults.storm.History;
import grapevine.faults.storm.Line;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code grapevine check history}. */
@Command(
    name = "grapevine check history",
    description = {"Checks the history that faults/storm.sh has kept. It needs no cluster.", ""},
    footer = {"", "Exit codes: 0 no violation; 1 violations; 2 the file is not a storm's history."})
@NullMarked
final class StormHistoryMain extends AbstractCheckCommand {
  @Parameters(paramLabel = "FILE", description = "the storm's history.jsonl")
  private Path file;

  @Option(names = "--json", description = "print the result as JSON")
  private boolean isJson;

  @Override
  boolean check() {
    List<Line> lines = List.of();
    String problem = "it does not begin as a storm's history does";
    try {
      lines = History.read(file);
    } catch (NoSuchFileException e) {
      problem = "there is no such file";
    } catch (CharacterCodingException e) {
      problem = "it is not text in UTF-8";
    } catch (IOException e) {
      problem = String.valueOf(e.getMessage());
    }
    require(
        !lines.isEmpty() && lines.get(0) instanceof Line.Begin,
        "cannot check " + file + ": " + problem);
    StormVerdict verdict = new StormVerdict(lines);
    print(isJson ? List.of(verdict.json()) : verdict.lines());
    return verdict.isGood();
  }
}
