/** Checks the consistency guarantees, using only the requests and responses that clients see. */
package grapevine.simulator.history;
