/** Erases and exports personal data. Erasures are the paper's immediate updates (R27 to R30). */
package grapevine.ordering.erasure;
