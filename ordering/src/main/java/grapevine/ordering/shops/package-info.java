/** A restaurant's own ordering page: its URL slug, colour and pictures. */
package grapevine.ordering.shops;
