package grapevine.benchmark.evening;

/**
 * What a prepared data directory holds. Everything in it follows from these numbers.
 *
 * @param history finished orders
 * @param open orders that stay open
 */
record Sizes(int towns, int restaurants, int couriers, int history, int open) {
  String asOptions() {
    return "--towns %s --restaurants %s --couriers %s --history %s --open %s"
        .formatted(towns, restaurants, couriers, history, open);
  }
}
