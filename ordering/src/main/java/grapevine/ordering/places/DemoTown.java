package grapevine.ordering.places;

/** A town in which the demo has restaurants, and a postcode that finds them. */
public record DemoTown(String name, Postcode postcode) {}
