package grapevine.ordering;

import grapevine.ordering.orders.BooksBehind;
import grapevine.ordering.outbox.Cause;
import grapevine.ordering.telling.Unannounced;
import java.util.List;

/** The causes of all features. The outbox of each member works through them. */
public final class Causes {
  public static final List<Cause> ALL = List.of(new BooksBehind(), new Unannounced());

  private Causes() {}
}
