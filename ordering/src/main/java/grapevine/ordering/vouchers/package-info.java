/** Issues, finds, redeems and releases vouchers. */
package grapevine.ordering.vouchers;
