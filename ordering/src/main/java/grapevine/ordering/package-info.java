/**
 * Food ordering, with a package for each feature. This package is the shared kernel: it imports no
 * feature. Records are immutable, and nothing here needs a clock or a network.
 */
package grapevine.ordering;
