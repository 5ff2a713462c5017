/**
 * Restaurants with their profiles, menus, stock, hours and terms; the search; favourites; and the
 * built-in demo catalogue.
 */
package grapevine.ordering.restaurants;
