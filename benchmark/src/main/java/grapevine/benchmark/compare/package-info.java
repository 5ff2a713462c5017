/**
 * The parts of {@code benchmark/compare.sh} and {@code benchmark/failover.sh} that are written in
 * Java: their customers, the steady load, the check of confirmed orders, and their tables.
 */
package grapevine.benchmark.compare;
