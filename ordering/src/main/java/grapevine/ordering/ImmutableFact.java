package grapevine.ordering;

import org.jspecify.annotations.NullMarked;

/**
 * A stored fact that the steps of every order read, and that is therefore parsed once for all
 * threads. Nothing in it may be changeable: a change would reach later decisions of only one
 * replica manager.
 */
@NullMarked
public interface ImmutableFact {}
