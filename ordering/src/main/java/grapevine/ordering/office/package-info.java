/**
 * What operators look for in the whole cluster, and the record of what was done with special
 * rights. The searches have no index, which every order would pay for. So each looks at a bounded
 * part, and says how far it came.
 */
package grapevine.ordering.office;
