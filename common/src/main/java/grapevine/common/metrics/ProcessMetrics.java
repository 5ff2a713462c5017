package grapevine.common.metrics;

import grapevine.common.link.LinkCounters;
import grapevine.protocol.ReplicaStatus;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The metrics of one process, including those that every process has: its JVM, its version, its
 * links. Store each Micrometer meter in a field, because looking it up by name costs more than
 * updating it. Histograms have few buckets, with fixed bounds, so that the histograms of all
 * processes can be summed. Thread-safe.
 */
public final class ProcessMetrics implements AutoCloseable {
  public static final String PATH = "/metrics";
  public static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

  /** Bounds of the buckets of every timer. */
  private static final Duration[] TIMES = {
    Duration.ofNanos(500_000),
    Duration.ofMillis(1),
    Duration.ofMillis(2),
    Duration.ofMillis(5),
    Duration.ofMillis(10),
    Duration.ofMillis(25),
    Duration.ofMillis(50),
    Duration.ofMillis(100),
    Duration.ofMillis(250),
    Duration.ofSeconds(1),
    Duration.ofSeconds(5)
  };

  /** Bounds of the buckets for sizes of batches, the largest of which is 1024. */
  private static final double[] SIZES = {1, 4, 16, 64, 256, 1024};

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final List<Runnable> postponed = new ArrayList<>();
  private JvmGcMetrics collections;

  public ProcessMetrics() {
    String version = ProcessMetrics.class.getPackage().getImplementationVersion();
    gauge(
        "grapevine.build",
        "always 1; the labels name the build and the version of Java",
        () -> 1,
        "version",
        version == null ? "unpackaged" : version,
        "java",
        Runtime.version().toString());
  }

  /**
   * @param labels names and values in turn, as in all that follow
   */
  public Counter counter(String name, String meaning, String... labels) {
    return Counter.builder(name).description(meaning).tags(labels).register(registry);
  }

  /** A counter of what is counted elsewhere already. Read at each scrape. */
  public void counted(String name, String meaning, LongSupplier count, String... labels) {
    // The meter holds its object weakly, but the function strongly.
    FunctionCounter.builder(name, this, ignored -> count.getAsLong())
        .description(meaning)
        .tags(labels)
        .register(registry);
  }

  /** Read at each scrape, on the thread that scrapes. */
  public void gauge(String name, String meaning, Supplier<Number> value, String... labels) {
    Gauge.builder(name, value).description(meaning).tags(labels).register(registry);
  }

  public Timer timer(String name, String meaning, String... labels) {
    return Timer.builder(name)
        .description(meaning)
        .tags(labels)
        .serviceLevelObjectives(TIMES)
        .register(registry);
  }

  public DistributionSummary sizes(String name, String meaning) {
    return DistributionSummary.builder(name)
        .description(meaning)
        .serviceLevelObjectives(SIZES)
        .register(registry);
  }

  /**
   * The number that stands for a status in metrics. Operators rely on it, so it must not change.
   */
  public static int number(ReplicaStatus status) {
    return switch (status) {
      case ACTIVE -> 0;
      case OVERLOADED -> 1;
      case OFFLINE -> 2;
    };
  }

  public void links(LinkCounters links) {
    String frames = "frames sent or received on links";
    counted("grapevine.link.frames", frames, links::framesSent, "direction", "sent");
    counted("grapevine.link.frames", frames, links::framesReceived, "direction", "received");
    String bytes = "bytes sent or received on links";
    counted("grapevine.link.bytes", bytes, links::bytesSent, "direction", "sent");
    counted("grapevine.link.bytes", bytes, links::bytesReceived, "direction", "received");
  }

  /** Postpones the registration of meters until the next scrape, so that the start is quicker. */
  public synchronized void beforeScrape(Runnable registration) {
    postponed.add(registration);
  }

  /** All metrics, in Prometheus's text format. */
  public synchronized byte[] scrape() {
    if (collections == null) {
      addJvm();
    }
    postponed.forEach(Runnable::run);
    postponed.clear();
    return registry.scrape(CONTENT_TYPE).getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public synchronized void close() {
    if (collections != null) {
      collections.close();
    }
    registry.close();
  }

  // Done at the first scrape and not at the start, because it is half of the work of setting up.
  private void addJvm() {
    collections = new JvmGcMetrics();
    collections.bindTo(registry);
    new JvmMemoryMetrics().bindTo(registry);
    new JvmThreadMetrics().bindTo(registry);
    new ProcessorMetrics().bindTo(registry);
    new UptimeMetrics().bindTo(registry);
  }
}
