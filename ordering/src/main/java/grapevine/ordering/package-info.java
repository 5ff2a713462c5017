/**
 * Food ordering, with a package for each feature. This one has what the features share, and what
 * joins them. Records are immutable, and nothing here needs a clock or a network.
 */
package grapevine.ordering;
