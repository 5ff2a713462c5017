package grapevine.client.json;

import java.util.List;

/**
 * An erasure, and how far it is. Its stage is a string, so that one of a later release can be
 * shown.
 *
 * @param missing the replica managers that it waits for
 * @param openOrders the ids of the orders that it waits for; empty for strangers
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
