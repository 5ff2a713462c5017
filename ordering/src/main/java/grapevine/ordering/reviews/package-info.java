/** Reviews of orders, and the ratings that they give restaurants. */
package grapevine.ordering.reviews;
