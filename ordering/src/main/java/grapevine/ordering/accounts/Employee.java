package grapevine.ordering.accounts;

/** A member of a restaurant's staff. */
public record Employee(String id, String name, StaffRole job) {}
