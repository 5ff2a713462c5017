/**
 * What a restaurant has chosen against false orders: its limits on unpaid orders, and the people
 * whom it has blocked. The package {@code orders} applies both.
 */
package grapevine.ordering.limits;
