package grapevine.simulator.upkeep;

import java.math.BigInteger;

/**
 * What a database holds.
 *
 * @param orders a bit for each, by its number
 * @param newestOrder the one that has arrived last; empty if it has none
 * @param others how many other updates it has, such as those of background jobs
 * @param erased a bit for each person
 */
record ShopContent(BigInteger orders, String newestOrder, long others, BigInteger erased) {
  static final ShopContent EMPTY = new ShopContent(BigInteger.ZERO, "", 0, BigInteger.ZERO);

  long updates() {
    return orders.bitCount() + others;
  }

  ShopContent withOrder(int number) {
    return new ShopContent(orders.setBit(number), Integer.toString(number), others, erased);
  }

  ShopContent plus(int otherUpdates) {
    return new ShopContent(orders, newestOrder, others + otherUpdates, erased);
  }

  boolean hasOrder(String number) {
    return orders.testBit(Integer.parseInt(number));
  }

  ShopContent erasing(int person) {
    return new ShopContent(orders, newestOrder, others, erased.setBit(person));
  }

  ShopContent withErasuresOf(ShopContent other) {
    return new ShopContent(orders, newestOrder, others, erased.or(other.erased));
  }

  boolean hasErasuresOf(ShopContent other) {
    return other.erased.andNot(erased).signum() == 0;
  }

  ShopContent merge(ShopContent other) {
    if (covers(other)) {
      return others >= other.others ? this : plus((int) (other.others - others));
    }
    return new ShopContent(
        orders.or(other.orders),
        Integer.toString(other.orders.andNot(orders).bitLength() - 1),
        Math.max(others, other.others),
        erased.or(other.erased));
  }

  boolean covers(ShopContent other) {
    return orders.equals(other.orders) || other.orders.andNot(orders).signum() == 0;
  }
}
