/**
 * Records who grants access, lists who has it, and lets an owner keep an entry. The table of access
 * is in the package {@code grants}.
 */
@NullMarked
package grapevine.ordering.access;

import org.jspecify.annotations.NullMarked;
