/** Postcodes, the map, and what providers of open data have said. */
package grapevine.ordering.places;
