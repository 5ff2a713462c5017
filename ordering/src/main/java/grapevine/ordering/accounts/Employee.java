package grapevine.ordering.accounts;

/** One of a restaurant's staff. */
public record Employee(String id, String name, StaffRole job) {}
