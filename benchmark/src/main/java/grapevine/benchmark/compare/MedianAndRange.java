package grapevine.benchmark.compare;

import java.util.Collection;
import java.util.List;

/** The median, minimum and maximum of a set of measurements. */
record MedianAndRange(double median, double min, double max) {
  static MedianAndRange of(Collection<Double> figures) {
    if (figures.isEmpty()) {
      throw new IllegalArgumentException("no figures");
    }
    List<Double> sorted = figures.stream().sorted().toList();
    int size = sorted.size();
    double median = (sorted.get((size - 1) / 2) + sorted.get(size / 2)) / 2;
    return new MedianAndRange(median, sorted.get(0), sorted.get(size - 1));
  }
}
