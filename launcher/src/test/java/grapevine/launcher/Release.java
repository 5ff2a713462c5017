package grapevine.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** A copy of the real scripts and the real launcher, with stand-ins for the other jars. */
record Release(Path root) {
  private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();

  static Release in(Path root) throws IOException {
    Files.createDirectories(root.resolve("scripts"));
    for (String script :
        List.of(
            "launch.sh",
            "grapevine",
            "scripts/java.sh",
            "scripts/jvm-flags.sh",
            "scripts/upgrade.sh",
            "scripts/build.sh")) {
      Files.copy(PROJECT.resolve(script), root.resolve(script), StandardCopyOption.COPY_ATTRIBUTES);
    }
    Release release = new Release(root.toRealPath());
    release.writeJar("launcher", LauncherMain.class.getName());
    for (String part : List.of("replica", "frontend", "standin", "client", "serve")) {
      release.writeJar(part, StandIn.class.getName());
    }
    return release;
  }

  Path jar(String part) {
    return root.resolve(part + "/target/grapevine-" + part + ".jar");
  }

  void writeJar(String part, String mainClass) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
    manifest.getMainAttributes().putValue("Main-Class", mainClass);
    manifest
        .getMainAttributes()
        .putValue(
            "Class-Path",
            Path.of("target/classes").toUri() + " " + Path.of("target/test-classes").toUri());
    Files.createDirectories(jar(part).getParent());
    Files.deleteIfExists(jar(part));
    new JarOutputStream(Files.newOutputStream(jar(part)), manifest).close();
  }

  /** Its stdout and stderr come together. */
  ProcessBuilder command(Object... words) {
    ProcessBuilder command = new ProcessBuilder(ExternalCommandRunner.command(words).command());
    command.environment().keySet().removeIf(name -> name.startsWith("GRAPEVINE_"));
    command.environment().put("GRAPEVINE_JAVA_OPTS", "-XX:+UseSerialGC -XX:TieredStopAtLevel=1");
    command.environment().put("JAVA_HOME", System.getProperty("java.home"));
    return command.directory(root.toFile()).redirectErrorStream(true);
  }

  static String run(int exitCode, ProcessBuilder command) throws Exception {
    Process process = command.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
    return output;
  }
}
