/**
 * The program behind {@code benchmark/evening.sh}. It takes orders from placement to delivery,
 * while kitchens, couriers and customers watch their event streams. The load generator shares the
 * CPUs with the cluster, so everything runs on the single thread of {@link
 * grapevine.benchmark.http.SelectorLoop}, and events are searched instead of parsed.
 */
package grapevine.benchmark.evening;
