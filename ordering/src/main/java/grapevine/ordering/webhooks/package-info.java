/**
 * Webhooks for tills and delivery fleets: their registration, and the events that each one
 * receives.
 */
package grapevine.ordering.webhooks;
