package grapevine.ordering.orders;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonView;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.state.CommittedState;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Who has made a sale at the counter, who has voided or cancelled it, and who has allowed that.
 * Whatever is unknown, or has not happened, is null.
 *
 * @param voidedOn the tablet's name
 * @param saleStands true if the void has only stopped the cooking, and no manager has allowed it
 * @param removedDishesCount true if the order has lost dishes that its sale still counts, because
 *     no manager has allowed their removal
 */
@NullMarked
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SaleAuthors(
    @Nullable Author soldBy,
    @Nullable Author voidedBy,
    @Nullable String voidedOn,
    @Nullable Author allowedBy,
    @Nullable Boolean saleStands,
    @JsonView(FeatureLevel.Level13.class) @Nullable Boolean removedDishesCount) {

  /** Without names. Null unless the order was entered at the counter by somebody who is known. */
  public static @Nullable SaleAuthors of(OrderAccount order) {
    Counter counter = order.placed().counter();
    if (counter == null) {
      return null;
    }
    Author seller = Author.of(counter.soldBy());
    Boolean removedDishesCount = order.countsRemovedDishes() ? true : null;
    // A void outranks a cancellation, which outranks a tap that waits for a manager.
    VoidTap tap = null;
    boolean isWaiting = false;
    for (OrderEvent event : order.operations()) {
      VoidTap next = event instanceof RemoveOrderItems ? null : VoidTap.of(event);
      if (event instanceof CorrectPayments voiding && voiding.voidedBy() != null) {
        return of(
            seller,
            next == null ? new VoidTap(voiding.voidedBy(), null, null, null) : next,
            false,
            null);
      }
      if (next != null && (tap == null || isWaiting)) {
        tap = next;
        isWaiting = VoidTap.waitsForManager(event);
      }
    }
    if (tap != null) {
      return of(seller, tap, isWaiting, removedDishesCount);
    }
    return seller == null && removedDishesCount == null
        ? null
        : new SaleAuthors(seller, null, null, null, null, removedDishesCount);
  }

  private static SaleAuthors of(
      @Nullable Author seller,
      VoidTap tap,
      boolean isWaiting,
      @Nullable Boolean removedDishesCount) {
    return new SaleAuthors(
        seller,
        Author.of(tap.by()),
        tap.tablet(),
        Author.of(tap.allowedBy()),
        isWaiting ? true : null,
        removedDishesCount);
  }

  public SaleAuthors named(FactReader facts) throws CommittedState.Outdated {
    return new SaleAuthors(
        Author.named(soldBy, facts),
        Author.named(voidedBy, facts),
        voidedOn,
        Author.named(allowedBy, facts),
        saleStands,
        removedDishesCount);
  }

  List<String> accountIds() {
    return Stream.of(soldBy, voidedBy, allowedBy).filter(Objects::nonNull).map(Author::id).toList();
  }
}
