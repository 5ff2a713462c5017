/**
 * Types that all parts of the replica manager process share: configuration, failures, exit codes
 * and shutdown.
 */
package grapevine.replica.process;
