/**
 * The storm's faults, its history, and the checks that need nothing but that history. The customers
 * are in the parent package, because the other commands share them.
 */
@NullMarked
package grapevine.faults.storm;

import org.jspecify.annotations.NullMarked;
