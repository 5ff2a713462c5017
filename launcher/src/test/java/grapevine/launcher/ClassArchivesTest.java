package grapevine.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import jdk.jfr.Recording;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
@Tag("slow")
class ClassArchivesTest {
  @TempDir private Path folder;

  /** Makes Java generate classes for a method handle; with an argument, while it records. */
  public static final class Program {
    private Program() {}

    public static void main(String[] arguments) {
      if (arguments.length > 0) {
        new Recording().start();
      }
      MethodType type = MethodType.methodType(void.class, double.class, float.class, long.class);
      System.out.println(MethodHandles.insertArguments(MethodHandles.empty(type), 0, 1.0, 2f, 3L));
    }
  }

  @Test
  void the_flight_recorder_does_not_crash_a_process_with_an_archive() throws IOException {
    String name = Program.class.getName();
    String file = name.replace('.', '/') + ".class";
    try (JarOutputStream jar =
        new JarOutputStream(Files.newOutputStream(folder.resolve("p.jar")))) {
      jar.putNextEntry(new JarEntry(file));
      Files.copy(Path.of("target/test-classes", file), jar);
    }
    java("-XX:DumpLoadedClassList=classes", name);

    ClassArchives.leaveOutGeneratedClasses(folder.resolve("classes"));

    java("-Xshare:dump", "-XX:SharedClassListFile=classes", "-XX:SharedArchiveFile=p.jsa");
    java("-Xshare:on", "-XX:SharedArchiveFile=p.jsa", name, "record");
  }

  /** Fails unless Java ends with exit code 0. */
  private void java(String... arguments) throws IOException {
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    Path log = folder.resolve("log");
    int exitCode =
        ExternalCommandRunner.run(
            ExternalCommandRunner.command(
                    java, "-Djava.io.tmpdir=" + folder, "-cp", "p.jar", List.of(arguments))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile()));
    assertThat(exitCode).as(Files.readString(log)).isZero();
  }
}
