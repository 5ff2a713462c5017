package grapevine.ordering.accounts;

/** Each kind has its own names, so an account and a restaurant can have the same name. */
public enum NameKind {
  ACCOUNT,
  RESTAURANT
}
