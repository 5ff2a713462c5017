package grapevine.ordering.orders;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Decides which choices of an option are included in the dish's price: the dearest ones. So the
 * order of taps does not matter, and a further choice never adds more than its own price. The
 * script dish-terms.js has the same rule.
 */
@NullMarked
final class FreeChoices {
  private FreeChoices() {}

  /**
   * The same selections, with so many of their choices free. Of equal prices, the earlier selection
   * is free. That matters if their tax rates differ.
   */
  static List<Selection> among(List<Selection> selections, int free) {
    List<Integer> dearestFirst =
        IntStream.range(0, selections.size())
            .boxed()
            .sorted(Comparator.comparingLong(i -> -selections.get(i).eachPence()))
            .toList();
    List<Selection> priced = new ArrayList<>(selections);
    int left = free;
    for (int i : dearestFirst) {
      Selection it = selections.get(i);
      int taken = Math.min(left, it.quantity());
      priced.set(i, new Selection(it.option(), it.choice(), it.side(), it.quantity(), taken));
      left -= taken;
    }
    return priced;
  }
}
