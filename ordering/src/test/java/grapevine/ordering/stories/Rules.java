package grapevine.ordering.stories;

import grapevine.common.release.FeatureLevel;
import org.jspecify.annotations.NullMarked;

/** The rules that a story's order has. Today's program carries out all its events either way. */
@NullMarked
enum Rules {
  CURRENT,
  /** The cluster is at feature level 12 until the story upgrades it. */
  LEVEL_12,
  /** The same, but release 0.7.0 has placed the order, and has opened its payment record. */
  LEVEL_11;

  int level() {
    return this == CURRENT ? FeatureLevel.KNOWN : 12;
  }
}
