/**
 * The inputs that other threads pass to the event loop, and the state that the event loop publishes
 * to them.
 */
package grapevine.replica.input;
