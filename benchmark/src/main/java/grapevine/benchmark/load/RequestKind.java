package grapevine.benchmark.load;

/** The kinds of requests that the load generator sends. */
public enum RequestKind {
  PLACE,
  READ
}
