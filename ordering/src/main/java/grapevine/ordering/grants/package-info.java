/**
 * The table of access, and the facts that it is applied to: who granted an entry, which events have
 * happened since, and what was removed. The manual is docs/access.md.
 *
 * <p>To add a kind of access:
 *
 * <ol>
 *   <li>Add a row to {@code AccessKind} and to the manual, and a probe to {@code AccessTableTest}.
 *   <li>Let the forced update that makes the entry implement {@code GrantsAccess}. Wherever the
 *       entry is used, ask {@code AccessHistory.hasEnded}.
 *   <li>If an owner can remove the entry, record a {@code Removal}, and repeat it in {@code
 *       RepeatRemovals}. List it in {@code AccessReader}.
 * </ol>
 */
@NullMarked
package grapevine.ordering.grants;

import org.jspecify.annotations.NullMarked;
