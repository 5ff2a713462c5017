package grapevine.benchmark.compare;

/**
 * One run of the load against one system. The CPU time is the sum over all processes of the
 * measured system.
 *
 * @param requests those that succeeded, without the orders on one disk
 * @param ordersOnOneDisk orders whose answer confirmed one disk, where two were needed
 */
record Measurement(
    int round,
    String operation,
    int connections,
    String system,
    long requests,
    double seconds,
    double p50Millis,
    double p99Millis,
    long errors,
    long ordersOnOneDisk,
    double cpuSeconds,
    double idleSystemsCpuShare,
    double othersCpuShare) {
  private static final int FIELDS = 13;

  /** Reads a line with the fields in the sequence above, separated by spaces. */
  static Measurement parse(String line) {
    String[] fields = line.trim().split(" +", -1);
    if (fields.length != FIELDS) {
      throw new IllegalArgumentException("not " + FIELDS + " fields: " + line);
    }
    return new Measurement(
        Integer.parseInt(fields[0]),
        fields[1],
        Integer.parseInt(fields[2]),
        fields[3],
        Long.parseLong(fields[4]),
        Double.parseDouble(fields[5]),
        Double.parseDouble(fields[6]),
        Double.parseDouble(fields[7]),
        Long.parseLong(fields[8]),
        Long.parseLong(fields[9]),
        Double.parseDouble(fields[10]),
        Double.parseDouble(fields[11]),
        Double.parseDouble(fields[12]));
  }

  double requestsPerSecond() {
    return requests / seconds;
  }

  double cpuMicrosPerRequest() {
    return cpuSeconds * 1e6 / requests;
  }

  /** A failed request may cost less than a successful one, so a single error makes this invalid. */
  boolean isValid() {
    return errors == 0 && requests > 0;
  }
}
