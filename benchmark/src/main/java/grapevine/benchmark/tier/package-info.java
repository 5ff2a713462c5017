/**
 * A conventional alternative to Grapevine: an HTTP/JSON service on top of a replicated store.
 * {@code benchmark/compare.sh} compares Grapevine with it.
 */
package grapevine.benchmark.tier;
