/** What a restaurant took, by business day. */
package grapevine.ordering.takings;
