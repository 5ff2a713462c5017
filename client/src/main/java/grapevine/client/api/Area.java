package grapevine.client.api;

/** Where a courier works: at the restaurants within this distance of a postcode. */
public record Area(String postcode, int withinMetres) {}
