/** A restaurant's shop: its address, its colour and its pictures. */
package grapevine.ordering.shops;
