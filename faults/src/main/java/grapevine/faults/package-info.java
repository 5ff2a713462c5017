/**
 * Simulated customers that use a running cluster, verify all its responses, and report any
 * violations.
 */
package grapevine.faults;
