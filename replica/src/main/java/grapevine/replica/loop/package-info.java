/**
 * The event loop: the one thread that steps the core and commits. This package also has the threads
 * that answer queries from committed state.
 */
package grapevine.replica.loop;
