package grapevine.frontend.api.photos;

import static grapevine.frontend.fake.CraftedPictures.blownUp;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.frontend.fake.CraftedPictures;
import grapevine.frontend.fake.FakeCluster;
import grapevine.frontend.fake.Pictures;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.ordering.accounts.Role;
import java.awt.color.ColorSpace;
import java.awt.image.BufferedImage;
import java.awt.image.DataBuffer;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.imageio.ImageTypeSpecifier;
import okhttp3.RequestBody;
import okhttp3.Response;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uploads to a front end in a JVM of its own, which lacks memory or Java's graphics. */
@Tag("slow")
class PhotosInSmallJvmTest {
  @TempDir private Path folder;

  /** A real front end has 256 MB, and needs the rest for orders and streams. */
  @Test
  void the_largest_files_fit_into_a_heap_of_144_megabytes() throws Exception {
    BufferedImage small = Pictures.quarters(64, 48, BufferedImage.TYPE_3BYTE_BGR);
    byte[] progressive = Pictures.file(small, "jpeg", true);
    BufferedImage deep =
        ImageTypeSpecifier.createInterleaved(
                ColorSpace.getInstance(ColorSpace.CS_sRGB),
                new int[] {0, 1, 2, 3},
                DataBuffer.TYPE_USHORT,
                true,
                false)
            .createBufferedImage(1_500, 1_500);
    write("1-phone", blownUp(Pictures.jpeg(64, 48), 8_160, 6_120, 24_000_000));
    write("2-not-thinned", blownUp(Pictures.jpeg(64, 48), 2_440, 2_440, 24_000_000));
    write("3-progressive", blownUp(progressive, 6_000, 4_000, 0));
    write("4-deep", Pictures.file(deep, "png", false));
    write("5-webp", CraftedPictures.lossyWebp(4_032, 3_024));
    write("6-pixels", blownUp(Pictures.jpeg(64, 48), 30_000, 30_000, 0));
    write("7-scans", blownUp(progressive, 8_160, 6_120, 0));
    assertThat(answers("-Xmx144m"))
        .containsExactly(
            "200", "200", "200", "200", "200", "422 TOO_MANY_PIXELS", "422 TOO_MANY_PIXELS");
  }

  /** This also shows that a front end loads no graphics when it starts. */
  @Test
  void a_runtime_without_graphics_starts_and_says_what_is_missing() throws Exception {
    write("photo", Pictures.jpeg(64, 48));
    assertThat(
            answers(
                "--limit-modules=java.logging,java.naming,java.net.http,java.sql,jdk.crypto.ec,jdk.httpserver,jdk.management,jdk.unsupported"))
        .containsExactly("422 NO_DECODER");
    assertThat(Files.readString(folder.resolve("log"))).contains("java.desktop");
  }

  private void write(String name, byte[] file) throws IOException {
    Files.write(Files.createDirectories(folder.resolve("files")).resolve(name), file);
  }

  private List<String> answers(String flag) throws Exception {
    Process jvm =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                flag,
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                System.getProperty("java.class.path"),
                Uploader.class.getName(),
                folder.toString())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("log").toFile())
            .start();
    try {
      assertThat(jvm.waitFor(10, TimeUnit.MINUTES)).isTrue();
      assertThat(jvm.exitValue()).as(Files.readString(folder.resolve("log"))).isZero();
    } finally {
      jvm.destroyForcibly();
    }
    return Files.readAllLines(folder.resolve("answers"));
  }

  /** Starts a front end, and sends it the files from the disk. */
  static final class Uploader {
    private Uploader() {}

    public static void main(String[] arguments) {
      // The front end's threads would keep the JVM alive.
      Thread.currentThread()
          .setUncaughtExceptionHandler(
              (thread, failure) -> {
                failure.printStackTrace();
                System.exit(1);
              });
      try {
        Files.write(Path.of(arguments[0], "answers"), upload(Path.of(arguments[0], "files")));
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
      System.exit(0);
    }

    private static List<String> upload(Path files) throws Exception {
      RunningFrontEnd frontEnd = new RunningFrontEnd();
      frontEnd.beforeEach(null);
      frontEnd.cluster().raiseLevel();
      String bearer = frontEnd.bearer("boss", Role.OPERATOR);
      var http =
          frontEnd
              .uncheckedClient()
              .newBuilder()
              .readTimeout(Duration.ofMinutes(5))
              .writeTimeout(Duration.ofMinutes(5))
              .build();
      List<String> answers = new ArrayList<>();
      for (File file : Stream.of(files.toFile().listFiles()).sorted().toList()) {
        var request =
            frontEnd
                .request(
                    "/v1/restaurants/" + FakeCluster.RESTAURANT + "/photos",
                    "Authorization",
                    bearer)
                // Time is stepped only while the client waits, so it must not write before.
                .header("Expect", "100-continue")
                .post(RequestBody.create(file, null));
        try (Response response = http.newCall(request.build()).execute()) {
          JsonNode answer = Json.mapper().readTree(response.body().string());
          answers.add((response.code() + " " + answer.path("reason").asText()).strip());
        }
      }
      return answers;
    }
  }
}
