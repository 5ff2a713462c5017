package grapevine.benchmark.load;

/** Counts the non-2xx responses that have the same status and problem code. */
public record RefusalCount(int status, String code, long count, Latency latency) {}
