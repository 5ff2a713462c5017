package grapevine.simulator.history;

/**
 * Counts the operations in a client history. A checker finds no violation in an empty history, so a
 * run must reach minimum counts to pass.
 *
 * @param readsOfOthers successful reads that showed a write of another session
 * @param finalStates replicas compared at the end
 */
public record HistoryCounts(int okWrites, int okReads, int readsOfOthers, int finalStates) {}
