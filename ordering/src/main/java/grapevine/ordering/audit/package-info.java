/**
 * Decides which operations of all features are privileged actions, and writes their audit entries.
 */
package grapevine.ordering.audit;
