/**
 * The operators' back office: cluster-wide searches and the audit log. The searches have no index,
 * because an index would slow down every order. So each search scans a bounded number of items, and
 * reports how far it got.
 */
package grapevine.ordering.office;
