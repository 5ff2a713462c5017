/**
 * What operators look for in the whole cluster. There is no index for it, which every order would
 * pay for. So each query looks at a bounded part, and says how far it came.
 */
package grapevine.ordering.office;
