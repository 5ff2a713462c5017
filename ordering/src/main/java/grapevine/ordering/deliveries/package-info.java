/** The work of couriers: offers and claims. */
package grapevine.ordering.deliveries;
