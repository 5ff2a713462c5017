package grapevine.ordering.orders;

import grapevine.ordering.books.PostingRules;
import grapevine.ordering.books.Sale;
import grapevine.ordering.books.SaleParts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Numbers an order's lines in the sequence in which they are posted. A concurrent amendment can
 * move a line to another place in the order, but a posting must keep naming the same dish.
 */
@NullMarked
final class LineNumbers {
  /** The number of the first line of each amendment. */
  private final Map<String, Integer> firstLines = new HashMap<>();

  private int addedLines;

  /** Numbers the lines that are new. */
  PostingRules.Goods goodsOf(OrderContents contents) {
    for (Amendment amendment : contents.amendments()) {
      if (firstLines.putIfAbsent(amendment.id(), contents.placedLineCount() + addedLines) == null) {
        addedLines += amendment.lines().size();
      }
    }
    List<Sale> sales = new ArrayList<>();
    for (PriceBreakdown.Line line : contents.breakdown().lines()) {
      Integer place =
          line.kind() == PriceBreakdown.Kind.DELIVERY_FEE
              ? Integer.valueOf(SaleParts.DELIVERY_FEE)
              : line.line();
      Integer number = place == null ? null : Integer.valueOf(numberOf(place, contents));
      boolean isTip = line.kind() == PriceBreakdown.Kind.TIP;
      sales.add(
          new Sale(number, line.rate(), isTip, line.grossPence(), line.taxPence(), line.taxes()));
    }
    Map<Integer, Integer> portions = new HashMap<>();
    for (int place = 0; place < contents.lines().size(); place++) {
      portions.put(numberOf(place, contents), contents.lines().get(place).quantity());
    }
    if (contents.deliveryFeePence() > 0) {
      portions.put(SaleParts.DELIVERY_FEE, 1);
    }
    return new PostingRules.Goods(SaleParts.of(sales), portions);
  }

  int numberOf(int place, OrderContents contents) {
    for (Amendment amendment : contents.amendments()) {
      if (amendment.lines().contains(place)) {
        return Objects.requireNonNull(firstLines.get(amendment.id()))
            + amendment.lines().indexOf(place);
      }
    }
    return place;
  }

  int placeOf(int number, OrderContents contents) {
    return IntStream.range(0, contents.lines().size())
        .filter(place -> numberOf(place, contents) == number)
        .findFirst()
        .orElse(number);
  }
}
