/**
 * Orders from basket to delivery. docs/code-map.md has a trail through these classes.
 *
 * <ul>
 *   <li>Before an order: {@code BasketQueryHandler} prices a basket, and makes a {@code Quote}.
 *   <li>Its updates: {@code PlaceOrder}, then {@code OrderCommand}, {@code AmendOrder} and the
 *       other {@code OrderEvent}s.
 *   <li>Its state: {@code OrderProgress} merges those updates, and {@code OrderReader} finds it.
 *   <li>Its money: {@code OrderAccount} posts them, and {@code CorrectionRules} decides refunds.
 *   <li>Limited dishes and time slots: {@code ReservationRules}.
 * </ul>
 */
package grapevine.ordering.orders;
