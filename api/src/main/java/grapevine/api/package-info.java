/**
 * A client library for ordering food from a Grapevine cluster, and for running a restaurant's
 * kitchen.
 *
 * <p>Start with {@link grapevine.api.Grapevine#connect(String...)}. This package is stable:
 * programs that use it work with all later releases, which can add methods, classes and order
 * statuses. The library's other packages are internal.
 */
package grapevine.api;
