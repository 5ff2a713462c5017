package grapevine.ordering.tablets;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Answer;
import grapevine.ordering.Bounds;
import grapevine.ordering.Query;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The queries about tablets. Front ends check who may ask. */
@NullMarked
public sealed interface TabletQuery<A extends Answer> extends Query<A> {
  /** A restaurant's tablets, and the people who can sign in on them. */
  record GetTablets(String restaurantId) implements TabletQuery<FoundTablets> {
    public GetTablets {
      Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
    }
  }

  /** Both lists are sorted by name. */
  record FoundTablets(List<Paired> tablets, List<Person> people) implements Answer {
    public Optional<Paired> find(String tabletId) {
      return tablets.stream().filter(it -> it.id().equals(tabletId)).findFirst();
    }

    public boolean canApprove(String accountId) {
      return people.stream().anyMatch(it -> it.id().equals(accountId) && it.canApprove());
    }

    public boolean hasPin(String accountId) {
      return people.stream().anyMatch(it -> it.id().equals(accountId) && it.pinCheck() != null);
    }

    /** Whether at most one person works here, who is either this seller or in charge. */
    public boolean hasNoColleague(@Nullable String sellerId) {
      return people.size() <= 1
          && people.stream().allMatch(it -> it.manages() || it.id().equals(sellerId));
    }
  }

  /**
   * @param position a tablet that has not reported yet was last heard when it was paired
   */
  record Paired(String id, String name, long pairedAtMillis, RecordLogPosition position) {}

  /**
   * The owner, a manager or a cook.
   *
   * @param manages true for the owner and for managers
   * @param pinCheck as in {@link Pin}; null without a PIN
   * @param canApprove whether this person's PIN can allow a refund or a correction
   * @param pinEnded true if the table of access has ended the PIN; else null
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Person(
      String id,
      String name,
      boolean manages,
      @Nullable Integer pinCheck,
      boolean canApprove,
      boolean locked,
      @Nullable Boolean pinEnded) {}

  /** Which of these sales the cluster lacks, or has without their void. */
  record FindMissingSales(String restaurantId, List<TabletReport.Sale> sales)
      implements TabletQuery<FoundMissingSales> {
    public FindMissingSales {
      Bounds.required("restaurantId", restaurantId, Bounds.ID_CHARS);
      sales = Bounds.list("sales", sales, TabletReport.SALES_MAX);
    }
  }

  record FoundMissingSales(List<String> orderIds) implements Answer {}
}
