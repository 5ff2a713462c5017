/**
 * The operators' back office: cluster-wide searches and the audit log. Each search checks a bounded
 * number of items, and reports how far it got. Only orders have an index for searches.
 */
package grapevine.ordering.office;
