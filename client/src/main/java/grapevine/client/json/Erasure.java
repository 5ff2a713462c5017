package grapevine.client.json;

import java.util.List;

/**
 * The progress of a personal data erasure. The stage is a string, so that a stage added by a later
 * release can still be shown.
 *
 * @param missing the replica managers that the erasure is waiting for
 * @param openOrders the ids of the orders that the erasure is waiting for; empty if the caller may
 *     not see them
 */
public record Erasure(
    String id,
    String stage,
    long orders,
    List<String> missing,
    int openOrderCount,
    List<String> openOrders) {
  public boolean isComplete() {
    return stage.equals("COMPLETE");
  }
}
