/** The clock and the scheduler that a process gets as arguments, so that a test can step them. */
package grapevine.common.time;
