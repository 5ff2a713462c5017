package grapevine.benchmark.tier;

import java.util.Optional;

/**
 * Stores the orders of a {@link BaselineOrderService}. Calls to the store block, and all worker
 * threads call it concurrently.
 */
interface OrderStore extends AutoCloseable {
  /**
   * Stores a new order and returns its id once it is on disk, at two servers if there are three.
   *
   * @throws StoreException if that is not certain
   */
  String place(int customer, byte[] order);

  Optional<byte[]> read(String id);

  @Override
  void close();
}
