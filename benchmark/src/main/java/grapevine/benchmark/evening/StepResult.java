package grapevine.benchmark.evening;

import grapevine.benchmark.load.Latency;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The measurements at one order rate. The latency of each stream event counts from when the request
 * that caused it was sent.
 *
 * @param confirmedLate confirmed orders whose kitchen or payment page was late
 * @param deliveredPerSecond during the last two thirds of the step
 * @param streamsOpen how many of the streams that stay all evening were open at the end
 * @param failures why orders were not delivered
 * @param refusals why requests were repeated and streams opened again
 * @param paymentPages from the request that placed an online order until its stream shows the page
 * @param generatorLate how long after their time orders began
 * @param cores processors in use, by process and for "cluster", "generator", "stand-in" and
 *     "receiver"
 * @param cpuMillisPerOrder by the same names
 * @param switchesPerOrder how often a thread of the cluster was given a processor
 * @param photos null if none were uploaded
 */
record StepResult(
    double rate,
    boolean warmUp,
    boolean held,
    int orders,
    int delivered,
    int confirmed,
    int confirmedLate,
    double deliveredPerSecond,
    long streamsOpen,
    Map<String, Integer> failures,
    Map<String, Integer> refusals,
    Latency calls,
    Latency kitchensSee,
    Latency couriersSee,
    Latency customersSee,
    Latency paymentPages,
    Latency webhooks,
    Latency generatorLate,
    Map<String, Double> cores,
    Map<String, Double> cpuMillisPerOrder,
    long switchesPerOrder,
    PhotoUploads.Result photos) {
  static final String CLUSTER = "cluster";
  static final String GENERATOR = "generator";

  static StepResult of(
      double rate,
      boolean isWarmUp,
      StepStatistics statistics,
      Map<String, Double> cores,
      PhotoUploads.Result photos) {
    Map<String, Double> perOrder = new LinkedHashMap<>();
    cores.forEach((name, used) -> perOrder.put(name, 1000 * used / rate));
    return new StepResult(
        rate,
        isWarmUp,
        statistics.holds() && (photos == null || photos.stored() == photos.wanted()),
        statistics.orders,
        statistics.done,
        statistics.confirmed,
        statistics.confirmed - statistics.servedInTime,
        statistics.deliveredPerSecond,
        statistics.streamsOpen,
        new TreeMap<>(statistics.failures),
        new TreeMap<>(statistics.refusals),
        statistics.calls.summary(),
        statistics.kitchens.summary(),
        statistics.couriers.summary(),
        statistics.customers.summary(),
        statistics.pages.summary(),
        statistics.webhooks.summary(),
        statistics.late.summary(),
        cores,
        perOrder,
        statistics.switchesPerOrder,
        photos);
  }
}
