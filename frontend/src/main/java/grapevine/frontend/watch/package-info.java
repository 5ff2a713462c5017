/**
 * Event streams. A {@link grapevine.frontend.watch.LiveStream} is one client's connection, with a
 * {@code Watcher} for each thing that it shows. All watchers of a thing share one {@code
 * Subscription}. {@link grapevine.frontend.watch.LiveStreams} reads the changed ones in rounds, on
 * one thread, which owns all of this.
 */
package grapevine.frontend.watch;
