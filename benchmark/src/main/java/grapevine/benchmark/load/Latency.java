package grapevine.benchmark.load;

/** Quantiles of latencies, in microseconds since the requests were due; 0 if there are none. */
public record Latency(
    long count,
    long p50Micros,
    long p90Micros,
    long p99Micros,
    long p999Micros,
    long maxMicros,
    double meanMicros) {}
