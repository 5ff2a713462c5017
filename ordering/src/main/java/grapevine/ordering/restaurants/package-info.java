/**
 * Restaurants as their owners run them: profile, menu, stock, hours and terms. Also the search and
 * favourites.
 */
package grapevine.ordering.restaurants;
