package grapevine.ordering.grants;

/** What an {@link Ending} does to an entry: a cell of the table of access. */
public enum Outcome {
  /** It stops working for good. */
  ENDS,
  /** It stops working after seven days, so that customers can follow their open orders. */
  FADES,
  /** It keeps working, and the owner is asked to keep or remove it. */
  ASKS,
  /** It keeps working. */
  STAYS
}
