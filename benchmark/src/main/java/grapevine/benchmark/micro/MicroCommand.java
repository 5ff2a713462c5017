package grapevine.benchmark.micro;

import grapevine.benchmark.LoadOptions;
import java.util.concurrent.Callable;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code grapevine bench micro}: runs JMH, by default only for a few seconds. */
@Command(
    name = "micro",
    mixinStandardHelpOptions = true,
    description = {
      "Measure the codec, timestamps, passwords and the steps of a replica manager with JMH.",
      ""
    })
public final class MicroCommand implements Callable<Integer> {
  private static final int SECONDS_MAX = 60;
  private static final int COUNT_MAX = 100;

  @Spec private CommandSpec spec;

  @Parameters(
      arity = "0..1",
      paramLabel = "REGEX",
      defaultValue = ".*",
      description = "Benchmarks to run, by name. Default: all.")
  private String regex;

  @Option(
      names = "--forks",
      paramLabel = "N",
      defaultValue = "1",
      description = "Repeat everything in N new JVMs. Default: ${DEFAULT-VALUE}.")
  private int forks;

  @Option(
      names = "--iterations",
      paramLabel = "N",
      defaultValue = "3",
      description = "Measured iterations, after as many warm-up ones. Default: ${DEFAULT-VALUE}.")
  private int iterations;

  @Option(
      names = "--seconds",
      paramLabel = "S",
      defaultValue = "1",
      description = "Length of an iteration. Default: ${DEFAULT-VALUE}.")
  private int seconds;

  @Option(
      names = "--profiler",
      paramLabel = "NAME",
      description = "A profiler of JMH, such as gc for the bytes allocated per operation.")
  private String profiler;

  @Override
  public Integer call() throws RunnerException {
    LoadOptions.requireRange(spec, "--forks", forks, 1, COUNT_MAX);
    LoadOptions.requireRange(spec, "--iterations", iterations, 1, COUNT_MAX);
    LoadOptions.requireRange(spec, "--seconds", seconds, 1, SECONDS_MAX);
    var options =
        new OptionsBuilder()
            .include(regex)
            .forks(forks)
            // Not the arguments of this process, which runs without the second compiler.
            .jvmArgs("-Xmx512m", "-XX:+UseSerialGC")
            .warmupIterations(iterations)
            .warmupTime(TimeValue.seconds(seconds))
            .measurementIterations(iterations)
            .measurementTime(TimeValue.seconds(seconds));
    if (profiler != null) {
      options.addProfiler(profiler);
    }
    return new Runner(options.build()).run().isEmpty() ? 1 : 0;
  }
}
