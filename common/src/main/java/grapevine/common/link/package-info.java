/**
 * Links between processes: WebSockets that carry batches of messages. An open link may lose
 * messages, but never repeats or reorders them. The replication protocol recovers from lost
 * messages.
 */
package grapevine.common.link;
