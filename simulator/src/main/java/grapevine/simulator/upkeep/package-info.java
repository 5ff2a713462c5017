/** Years of a shop's backups, restores and certificates, on the decisions of {@code serve}. */
@NullMarked
package grapevine.simulator.upkeep;

import org.jspecify.annotations.NullMarked;
