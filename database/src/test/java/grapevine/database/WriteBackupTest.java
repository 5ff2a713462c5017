package grapevine.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The evening runs one file from its source, so no build notices when a change here breaks it. */
class WriteBackupTest {
  @Test
  void the_program_that_writes_the_past_of_an_evening_compiles(@TempDir Path classes) {
    StringWriter errors = new StringWriter();
    PrintWriter out = new PrintWriter(errors);
    String source = "../benchmark/evening/WriteBackup.java";

    int code =
        ToolProvider.findFirst("javac")
            .orElseThrow()
            .run(out, out, "-proc:none", "-d", classes.toString(), source);

    assertThat(code).as(errors.toString()).isZero();
  }
}
