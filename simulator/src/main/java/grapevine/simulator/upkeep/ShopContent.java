package grapevine.simulator.upkeep;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a database holds.
 *
 * @param orders a bit for each, by its number
 * @param newest the number of the last order that each machine has taken; -1 for none
 * @param others how many other updates it has, such as those of background jobs
 * @param erased a bit for each person
 */
record ShopContent(BigInteger orders, List<Integer> newest, long others, BigInteger erased) {
  private static final String ERASURE = "erasure ";

  static final ShopContent EMPTY =
      new ShopContent(
          BigInteger.ZERO, Collections.nCopies(SimulatedShop.MACHINES_MAX, -1), 0, BigInteger.ZERO);

  long updates() {
    return orders.bitCount() + others;
  }

  ShopContent withOrder(int machine, int number) {
    List<Integer> later = new ArrayList<>(newest);
    later.set(machine - 1, number);
    return new ShopContent(orders.setBit(number), later, others, erased);
  }

  List<String> newestChanges() {
    return Stream.concat(
            newest.stream().filter(number -> number >= 0).map(String::valueOf),
            erased.signum() == 0 ? Stream.empty() : Stream.of(ERASURE + (erased.bitLength() - 1)))
        .toList();
  }

  ShopContent plus(int otherUpdates) {
    return new ShopContent(orders, newest, others + otherUpdates, erased);
  }

  boolean hasChange(String name) {
    return name.startsWith(ERASURE)
        ? erased.testBit(Integer.parseInt(name.substring(ERASURE.length())))
        : orders.testBit(Integer.parseInt(name));
  }

  ShopContent erasing(int person) {
    return new ShopContent(orders, newest, others, erased.setBit(person));
  }

  ShopContent withErasuresOf(ShopContent other) {
    return new ShopContent(orders, newest, others, erased.or(other.erased));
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
        IntStream.range(0, newest.size())
            .mapToObj(i -> Math.max(newest.get(i), other.newest.get(i)))
            .toList(),
        Math.max(others, other.others),
        erased.or(other.erased));
  }

  boolean covers(ShopContent other) {
    return (orders.equals(other.orders) || other.orders.andNot(orders).signum() == 0)
        && hasErasuresOf(other);
  }
}
