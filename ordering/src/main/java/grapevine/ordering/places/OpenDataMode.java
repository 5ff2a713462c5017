package grapevine.ordering.places;

import grapevine.ordering.cluster.Settings;

/** How a replica manager uses providers of open data. */
public enum OpenDataMode {
  /** Providers are not asked. Answers use built-in data, and data that the cluster has already. */
  OFFLINE,
  /** Like {@link #OFFLINE}, but postcodes are looked up, because the cluster's settings say so. */
  POSTCODES,
  /** Providers are asked. Built-in data is used where they have not answered. */
  AUTO,
  /** Providers are asked. Nothing is used in place of a missing answer. */
  LIVE;

  /** Whether all providers are asked. */
  public boolean asks() {
    return this == AUTO || this == LIVE;
  }

  public boolean asksForPostcodes() {
    return this != OFFLINE;
  }

  public OpenDataMode with(Settings settings) {
    return this == OFFLINE && settings.postcodeLookups() ? POSTCODES : this;
  }

  public boolean showsBuiltIn() {
    return this != LIVE;
  }
}
