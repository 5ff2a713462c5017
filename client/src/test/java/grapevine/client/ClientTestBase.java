package grapevine.client;

import java.nio.file.Path;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test of a command a temporary home folder and a {@link ClientFixture}. */
abstract class ClientTestBase {
  @TempDir Path folder;
  @RegisterExtension final ClientFixture client = new ClientFixture(() -> folder);
}
