/** Stores a restaurant's offers, and chooses the offers that apply to a basket. */
package grapevine.ordering.offers;
