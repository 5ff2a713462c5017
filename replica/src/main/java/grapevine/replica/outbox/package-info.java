/** Runs the outbox of this replica manager: its job, and the threads of its performers. */
package grapevine.replica.outbox;
