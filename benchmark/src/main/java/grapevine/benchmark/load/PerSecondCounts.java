package grapevine.benchmark.load;

/**
 * The counts of one second of a step. A request counts in the second in which it was due, except in
 * {@code good}.
 *
 * @param second number of the second after the warm-up, from 0
 * @param good 2xx answers that arrived in this second
 * @param p50Micros of the requests due in this second and answered with 2xx
 */
public record PerSecondCounts(
    int second,
    long offered,
    long succeeded,
    long good,
    long refused,
    long timedOut,
    long broken,
    long notSent,
    long p50Micros,
    long p99Micros,
    long maxMicros,
    long refusedMaxMicros) {}
