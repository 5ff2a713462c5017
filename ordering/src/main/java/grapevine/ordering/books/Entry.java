package grapevine.ordering.books;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The postings of one event.
 *
 * @param credit null unless the event has a credit note
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Entry(
    Cause cause,
    EntryKind kind,
    List<Sale> sales,
    List<Transfer> transfers,
    @Nullable Credit credit) {

  /**
   * The event that an entry records.
   *
   * @param id unique within the order. Programs know ledger entries by it, so it must never change
   * @param atMillis null if the entry counts at the time of its order
   * @param refundId null unless the entry is about a refund
   * @param happenedMillis the time of an event whose entry counts at the time of its order; else
   *     null
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Cause(
      String id,
      @Nullable Long atMillis,
      @Nullable String refundId,
      @Nullable Long happenedMillis) {
    public Cause(String id, @Nullable Long atMillis, @Nullable String refundId) {
      this(id, atMillis, refundId, null);
    }

    public static Cause undated(String id) {
      return new Cause(id, null, null);
    }

    /** For a further entry of the same event. */
    public Cause and(String suffix) {
      return new Cause(id + "-" + suffix, atMillis, refundId, happenedMillis);
    }
  }

  public Entry {
    sales = List.copyOf(sales);
    transfers = List.copyOf(transfers);
  }

  public static Entry moving(Cause cause, EntryKind kind, List<Transfer> transfers) {
    return new Entry(cause, kind, List.of(), transfers, null);
  }

  /**
   * @param pence what was paid beyond the price
   */
  static Entry rounding(Cause cause, long pence) {
    List<Sale> sales =
        pence == 0 ? List.of() : List.of(new Sale(null, null, false, pence, 0, List.of()));
    return new Entry(cause.and("rounding"), EntryKind.CASH_ROUNDING, sales, List.of(), null);
  }

  /** Whether the order costs more or less than before. */
  public boolean changesPrice() {
    return SaleParts.of(sales).totalPence() != 0;
  }

  public boolean hasPostings() {
    return !sales.isEmpty() || !transfers.isEmpty() || credit != null;
  }
}
