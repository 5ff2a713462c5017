package grapevine.serve;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.serve.host.NewDirectory;
import grapevine.serve.host.ShopDirectory;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A first start that is refused changes nothing. */
@NullMarked
class RefusedStartTest {
  @TempDir Path folder;

  @Test
  void a_refused_first_start_leaves_no_folder_behind() {
    StringWriter errors = new StringWriter();
    int exitCode =
        ServeMain.serve()
            .setErr(new PrintWriter(errors, true))
            .execute("--data", folder.resolve("shops/first").toString(), "--join", "nonsense");

    assertThat(exitCode).isEqualTo(2);
    assertThat(errors.toString()).contains("not a complete code");
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void a_key_that_no_shop_has_used_goes_with_its_folder() throws IOException {
    ShopDirectory directory = new ShopDirectory(folder.resolve("shop"));
    NewDirectory made = new NewDirectory(directory);
    directory.lock().orElseThrow().close();
    directory.createKeyIfMissing();

    made.close();

    assertThat(folder).isEmptyDirectory();
  }

  @Test
  @SuppressWarnings("try") // the lock is only held
  void a_folder_that_is_in_use_or_holds_data_or_was_there_before_stays() throws IOException {
    ShopDirectory directory = new ShopDirectory(folder.resolve("shop"));
    NewDirectory made = new NewDirectory(directory);
    try (FileChannel unused = directory.lock().orElseThrow()) {
      directory.createKeyIfMissing();
      made.close();
    }
    new NewDirectory(directory).close();
    Files.createDirectory(directory.path().resolve("rm1"));
    made.close();

    assertThat(directory.keyFile()).exists();
  }
}
