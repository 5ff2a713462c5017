package grapevine.ordering.stories;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Which taxes the shop of a story adds to its prices. */
@NullMarked
enum Taxing {
  INCLUDED,
  ONE_ADDED,
  /** GST is on everything, and QST on drinks. */
  TWO_ADDED;

  enum Added {
    SALES(8_875),
    GST(5_000),
    QST(9_975);

    final int thousandths;

    Added(int thousandths) {
      this.thousandths = thousandths;
    }

    long on(long pence) {
      return (pence * thousandths + 50_000) / 100_000;
    }
  }

  List<Added> all() {
    return switch (this) {
      case INCLUDED -> List.of();
      case ONE_ADDED -> List.of(Added.SALES);
      case TWO_ADDED -> List.of(Added.GST, Added.QST);
    };
  }

  List<Added> on(Dish dish) {
    return all().stream().filter(tax -> tax != Added.QST || dish.isDrink()).toList();
  }
}
