/** Postcodes, map tiles, and the data fetched from open data providers. */
package grapevine.ordering.places;
