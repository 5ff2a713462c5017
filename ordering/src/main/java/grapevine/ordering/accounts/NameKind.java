package grapevine.ordering.accounts;

/**
 * A namespace for unique names. An account and a restaurant can have the same name, because their
 * namespaces differ.
 */
public enum NameKind {
  ACCOUNT,
  RESTAURANT
}
