/** Vouchers: issuing, finding, using and giving back. */
package grapevine.ordering.vouchers;
