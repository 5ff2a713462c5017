package grapevine.ordering.marketplace;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedStorageSchema;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The stored terms of one restaurant, or the cluster's default terms, each from its first day.
 *
 * @param periods the oldest first
 */
@NullMarked
public record TermsSchedule(List<Period> periods) {
  public static final TermsSchedule EMPTY = new TermsSchedule(List.of());

  /** A change in every week of ten years. */
  static final int PERIODS_MAX = 520;

  /**
   * @param from a business day, such as 2027-02-01
   * @param terms null if the restaurant has the default terms from then on
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Period(String from, @Nullable MarketplaceTerms terms) {
    public Period {
      // Days are compared as texts.
      if (!Bounds.required("from", from, Bounds.ID_CHARS).matches("[0-9]{4}-[0-9]{2}-[0-9]{2}")) {
        throw new IllegalArgumentException("from must be a date like 2027-02-01");
      }
    }
  }

  public TermsSchedule {
    periods = List.copyOf(periods);
  }

  /**
   * @param restaurantId null for the default terms
   */
  public static String key(@Nullable String restaurantId) {
    return restaurantId == null
        ? ForcedStorageSchema.key("marketplace-terms")
        : ForcedStorageSchema.key("marketplace-terms", restaurantId);
  }

  /** Empty before the first period, and in one without terms. */
  Optional<MarketplaceTerms> on(LocalDate day) {
    return periods.stream()
        .filter(period -> period.from.compareTo(day.toString()) <= 0)
        .reduce((earlier, later) -> later)
        .map(Period::terms);
  }

  /** Whether a period begins after this one's first day. */
  public boolean hasPeriodAfter(Period period) {
    return periods.stream().anyMatch(it -> it.from.compareTo(period.from) > 0);
  }

  /** The period replaces one with the same first day. */
  TermsSchedule with(Period next, boolean keepsLater) {
    Stream<Period> earlier = periods.stream().filter(it -> it.from.compareTo(next.from) < 0);
    Stream<Period> later =
        periods.stream().filter(it -> keepsLater && it.from.compareTo(next.from) > 0);
    return new TermsSchedule(
        Stream.concat(Stream.concat(earlier, Stream.of(next)), later).toList());
  }
}
