package grapevine.ordering.orders;

/**
 * When an order is expected at the customer's door, or can be collected.
 *
 * @param from in RFC 3339, as is {@code to}
 * @param preparationMinutes how long the kitchen usually takes
 * @param travelMinutes how long the way takes; 0 if the customer collects the order
 */
public record Arrival(String from, String to, int preparationMinutes, int travelMinutes) {}
