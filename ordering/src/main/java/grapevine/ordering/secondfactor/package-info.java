/**
 * Sets up and removes an account's second factor, and records which of its codes were used. The
 * factor itself is a part of the account. Front ends compute and check the codes.
 */
@NullMarked
package grapevine.ordering.secondfactor;

import org.jspecify.annotations.NullMarked;
