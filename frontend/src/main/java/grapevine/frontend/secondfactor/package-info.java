/** Computes and reads the codes of a second factor, without I/O and without a clock. */
@NullMarked
package grapevine.frontend.secondfactor;

import org.jspecify.annotations.NullMarked;
