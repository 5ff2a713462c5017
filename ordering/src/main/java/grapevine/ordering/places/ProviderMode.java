package grapevine.ordering.places;

/** How a replica manager uses providers of open data. */
public enum ProviderMode {
  /** Providers are not asked. Answers use built-in data, and data that the cluster has already. */
  OFFLINE,
  /** Providers are asked. Built-in data is used where they have not answered. */
  AUTO,
  /** Providers are asked. Nothing is used in place of a missing answer. */
  LIVE;

  public boolean asks() {
    return this != OFFLINE;
  }

  public boolean showsBuiltIn() {
    return this != LIVE;
  }
}
