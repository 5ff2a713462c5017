/**
 * The forced sequence (R20-R25): a log of forced commands, kept by Apache Ratis inside each replica
 * manager. Its messages use the existing links between the replica managers. Its files are in a
 * directory beside the database.
 *
 * <p>These classes work around faults of Ratis 3.2.1, and each explains how. Check them all before
 * you change its version (ADR 11).
 *
 * <ul>
 *   <li>Ratis closes the log of a member that is missing from its own list of voters, and refuses
 *       its vote after a restart. A new voter is in that state until it has the entry that adds it.
 *       {@code ForcedLogLifecycle} opens the log again, and {@code StartingVoter} casts the vote
 *       through private methods.
 *   <li>Ratis commits nothing that the leader has not synced, so a leader with a slow disk steps
 *       down ({@code SlowLeaderCheck}).
 *   <li>A candidate that cannot store its vote never tries again, so its log is opened again
 *       ({@code RatisForcedLog}). A full disk can empty the file of the vote, and an election can
 *       overwrite it. So each vote is checked and copied before it is sent ({@code RaftMetadata},
 *       {@code RpcClient}).
 *   <li>Once the log is cut, one file is the only copy of the voters. Ratis ignores a failure to
 *       write it, and lets any request for a snapshot overwrite it. So each write is checked, and
 *       outdated voters are dropped from such requests ({@code SnapshotRequests}).
 *   <li>A follower can vote or confirm entries while it is still writing others, and can commit one
 *       entry too many ({@code RpcDispatcher}).
 *   <li>A leader takes the answer to a heartbeat as proof of entries ({@code LinkLogAppender}).
 *   <li>Ratis can wait for a thread while it holds a lock that the thread needs ({@code
 *       RatisThreads}).
 * </ul>
 */
package grapevine.replica.forced;
