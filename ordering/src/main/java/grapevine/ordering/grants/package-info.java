/**
 * The table of access, and the facts that it is applied to: who granted an entry, which events have
 * happened since, and what was removed. The manual is docs/access.md.
 */
@NullMarked
package grapevine.ordering.grants;

import org.jspecify.annotations.NullMarked;
