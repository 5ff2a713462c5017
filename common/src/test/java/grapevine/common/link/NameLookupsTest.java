package grapevine.common.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class NameLookupsTest {
  private static final String HOSTS = "jdk.net.hosts.file";

  @Test
  void a_name_that_was_not_found_is_found_as_soon_as_it_exists(@TempDir Path folder)
      throws Exception {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-D" + HOSTS + "=" + Files.createFile(folder.resolve("hosts")),
                "-cp",
                System.getProperty("java.class.path"),
                TwoLookups.class.getName())
            .redirectErrorStream(true)
            .start();

    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(output).contains("first unknown, then 127.0.0.9");
    assertThat(process.waitFor()).isZero();
  }

  /** Runs in a JVM of its own, whose only name server is a file. */
  static final class TwoLookups {
    private TwoLookups() {}

    public static void main(String[] arguments) throws IOException {
      NameLookups.forgetFailures();
      String first = lookUp();
      Files.writeString(Path.of(System.getProperty(HOSTS)), "127.0.0.9 peer.test\n");
      System.out.println("first " + first + ", then " + lookUp());
    }

    private static String lookUp() {
      try {
        return InetAddress.getAllByName("peer.test")[0].getHostAddress();
      } catch (UnknownHostException e) {
        return "unknown";
      }
    }
  }
}
