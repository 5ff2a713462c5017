package grapevine.ordering.orders;

/** Selects which of a restaurant's orders a list shows: open ones, those for later, or all. */
public enum KitchenFilter {
  OPEN,
  LATER,
  ALL
}
