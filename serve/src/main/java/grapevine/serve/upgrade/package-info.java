/** Upgrades that can be undone, and the restarts after an update of Java or of the package. */
@NullMarked
package grapevine.serve.upgrade;

import org.jspecify.annotations.NullMarked;
