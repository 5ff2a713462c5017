/** Keeps calls to addresses that users give out of private networks. */
package grapevine.replica.outside;
