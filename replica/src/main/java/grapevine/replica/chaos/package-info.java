/**
 * Fault injection for teaching and for tests. It is available only in a process that was started
 * with --chaos.
 */
package grapevine.replica.chaos;
