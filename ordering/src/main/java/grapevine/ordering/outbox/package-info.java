/**
 * Schedules the cluster's external calls, such as those to a payment provider: which member makes
 * each call, and when.
 */
package grapevine.ordering.outbox;
