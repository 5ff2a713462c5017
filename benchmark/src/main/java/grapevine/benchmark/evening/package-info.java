/**
 * The program of {@code benchmark/evening.sh}: whole orders, while kitchens, couriers and customers
 * watch their streams. The generator shares the processors with the cluster, so everything runs on
 * the one thread of {@link grapevine.benchmark.http.Loop}, and events are searched, not parsed.
 */
package grapevine.benchmark.evening;
