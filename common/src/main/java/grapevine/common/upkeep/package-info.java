/**
 * The decisions of {@code serve} that can lose data or close a shop: backups, restores,
 * certificates, upgrades and restarts. Nothing here reads a clock, a file or the network, so the
 * simulator can run years of them in seconds.
 */
@NullMarked
package grapevine.common.upkeep;

import org.jspecify.annotations.NullMarked;
